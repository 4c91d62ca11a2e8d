/**
 * GET /fsck: goes through files and tells which of their blocks are missing, corrupt, or have too few replicas. The
 * last line is what `hdfs fsck` makes its exit code of. Mirrors NamenodeFsck; -move is refused.
 */
import { messageOf } from '../../../base/errors.js';
import { javaDate } from '../../../base/java-date.js';
import { DatanodeReportTypeProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import { HdfsFileStatusProto_FileType as FileType } from '../../../wire/hadoop/gen/hdfs.js';
import type { HttpRequest, HttpResponse } from '../../../wire/http/server.js';
import { NO_SLOT } from '../../blocks/block-map.js';
import { corruptFiles } from '../../blocks/corrupt-files.js';
import type { NameNodeCore } from '../../core.js';
import { pathOf } from '../../namespace/inode.js';
import { effectivePolicy } from '../../namespace/storage-policies.js';
import type { LocalCalls } from '../../rpc/local-calls.js';
import { checkFile } from './check-file.js';
import { fsckOptions, type FsckOptions } from './options.js';
import { replicasOf, statusText } from './replicas.js';
import { StorageSummary } from './storage-summary.js';
import { Tally } from './tally.js';

export function fsckAnswer(core: NameNodeCore, calls: LocalCalls, request: HttpRequest): HttpResponse {
  const { query, remoteAddress } = request;
  const { properties } = core.config;
  const user = query.get('ugi') ?? query.get('user.name') ?? properties.get('hadoop.http.staticuser.user') ?? 'dr.who';
  const fsck = new Fsck(core, calls, fsckOptions(query), { user, remoteAddress });
  return { status: 200, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body: bytesOf(fsck.run()) };
}

async function* bytesOf(texts: AsyncIterable<string>): AsyncGenerator<Buffer> {
  for await (const text of texts) if (text !== '') yield Buffer.from(text, 'utf8');
}

class Fsck {
  readonly #core: NameNodeCore;
  readonly #calls: LocalCalls;
  readonly #options: FsckOptions;
  readonly #caller: { readonly user: string; readonly remoteAddress: string };
  readonly #replicated = new Tally(false);
  readonly #striped = new Tally(true);
  readonly #storage = new StorageSummary();
  #directories = 0;
  #symlinks = 0;
  #failed = false;
  #snapshottable: ReadonlySet<string> = new Set();

  constructor(
    core: NameNodeCore,
    calls: LocalCalls,
    options: FsckOptions,
    caller: { readonly user: string; readonly remoteAddress: string },
  ) {
    this.#core = core;
    this.#calls = calls;
    this.#options = options;
    this.#caller = caller;
  }

  async *run(): AsyncGenerator<string> {
    const { clock } = this.#core.host;
    const { path, blockIds, showProgress } = this.#options;
    const { user, remoteAddress } = this.#caller;
    const startedMs = clock.nowMs();
    const started = `FSCK started by ${user} (auth:SIMPLE) from /${remoteAddress}`;
    if (showProgress)
      yield 'The fsck switch -showprogress is deprecated and no longer has any effect. ' +
        'Progress is now shown by default.\n';
    const ended = (): string =>
      `FSCK ended at ${javaDate(clock.wallMs())} in ${Math.round(clock.nowMs() - startedMs)} milliseconds\n`;
    try {
      if (blockIds !== undefined) {
        // Only the superuser may, as with this call.
        await this.#calls('getDatanodeReport', { type: DatanodeReportTypeProto.LIVE }, this.#caller);
        yield `${started} at ${javaDate(clock.wallMs())}\n`;
        for (const id of blockIds) yield this.#block(id);
        return;
      }
      yield `${started} for path ${path} at ${javaDate(clock.wallMs())}\n`;
      yield* this.#path(path, ended);
    } catch (error) {
      yield `${ended()}${messageOf(error)}\n\n\nFsck on path '${path}' FAILED`;
    }
  }

  async *#path(path: string, ended: () => string): AsyncGenerator<string> {
    const { corruptFileBlocks, move, storagePolicies, snapshots } = this.#options;
    const { fs } = await this.#calls('getFileInfo', { src: path }, this.#caller);
    if (fs === undefined) {
      yield `\n\nPath '${path}' does not exist`;
      return;
    }
    if (snapshots) {
      const { snapshottableDirList } = await this.#calls('getSnapshottableDirListing', {}, this.#caller);
      this.#snapshottable = new Set(
        snapshottableDirList?.snapshottableDirListing.map(({ dirStatus, parent_fullpath: parent }) =>
          joined(parent.toString('utf8') || '/', dirStatus.path.toString('utf8')),
        ),
      );
    }
    if (corruptFileBlocks) {
      yield await this.#corruptFiles(path);
      return;
    }
    if (move) throw new Error('-move is not supported by this NameNode');
    yield* this.#check(path, fs.fileType, Number(fs.fileId ?? 0n));
    const { blocks, config } = this.#core;
    const healthy = this.#replicated.healthy && this.#striped.healthy;
    const replication = Number(config.properties.get('dfs.replication') ?? 3);
    const tell = (tally: Tally): string => tally.text(replication, blocks.parts.config.minReplication);
    yield `\nStatus: ${healthy ? 'HEALTHY' : 'CORRUPT'}\n` +
      ` Number of data-nodes:\t${blocks.nodes.liveCount}\n Number of racks:\t\t${blocks.nodes.racks.size}\n` +
      ` Total dirs:\t\t\t${this.#directories}\n Total symlinks:\t\t${this.#symlinks}\n` +
      `\nReplicated Blocks:\n${tell(this.#replicated)}\n` +
      `\nErasure Coded Block Groups:\n${tell(this.#striped)}\n${storagePolicies ? this.#storage.text : ''}${ended()}`;
    if (this.#failed) throw new Error('fsck encountered internal errors!');
    yield `\n\nThe filesystem under path '${path}' is ${healthy ? 'HEALTHY' : 'CORRUPT'}`;
  }

  async *#check(path: string, type: number, id: number): AsyncGenerator<string> {
    const { files } = this.#options;
    const seen = this.#directories + this.#symlinks + this.#replicated.files + this.#striped.files;
    if (seen % 1000 === 0) yield '\n';
    if (type === FileType.IS_DIR) {
      yield* this.#directory(path);
      return;
    }
    if (type === FileType.IS_SYMLINK) {
      this.#symlinks++;
      if (files) yield `${path} <symlink>\n`;
      return;
    }
    const { namespace, blocks } = this.#core;
    const file = namespace.inode(id);
    if (file?.kind !== 'file') return;
    const tally = file.isStriped ? this.#striped : this.#replicated;
    const { text, broken, misplaced, storageTypes } = checkFile(this.#core, path, file, tally, this.#options);
    yield text;
    for (const types of storageTypes) this.#storage.add(types, effectivePolicy(file));
    if (this.#options.replicate) {
      for (const slot of misplaced) blocks.redundancy.review(slot);
      tally.queued += misplaced.length;
    }
    if (broken && this.#options.delete)
      await this.#calls('delete', { src: path, recursive: true }, this.#caller).catch(() => (this.#failed = true));
  }

  async *#directory(path: string): AsyncGenerator<string> {
    if (this.#options.files) yield `${path} <dir>\n`;
    this.#directories++;
    if (this.#snapshottable.has(path)) yield* this.#directory(joined(path, '.snapshot'));
    for (let startAfter: Buffer = Buffer.alloc(0); ;) {
      const { dirList } = await this.#calls('getListing', { src: path, startAfter, needLocation: false }, this.#caller);
      const entries = dirList?.partialListing ?? [];
      for (const entry of entries)
        yield* this.#check(joined(path, entry.path.toString('utf8')), entry.fileType, Number(entry.fileId ?? 0n));
      const last = entries.at(-1);
      if (last === undefined || dirList!.remainingEntries === 0) return;
      startAfter = Buffer.from(last.path);
    }
  }

  /** In pieces: the client asks again with the cookie until there are no more. */
  async #corruptFiles(path: string): Promise<string> {
    // Only the superuser may, as with this call.
    await this.#calls('listCorruptFileBlocks', { path }, this.#caller);
    const from = this.#options.startBlockAfter;
    const { found, cookie } = corruptFiles(this.#core.files, path, from);
    const lines: string[] = [];
    for (const { blockId, path: name } of found)
      for (const src of [name, ...(await this.#inSnapshots(name))])
        if ((await this.#calls('getFileInfo', { src }, this.#caller)).fs !== undefined)
          lines.push(`blk_${blockId}\t${src}`);
    const count = lines.length > 0 ? String(lines.length) : from === 0 ? 'no' : 'no more';
    return (
      `Cookie:\t${cookie}\n${lines.map((line) => `${line}\n`).join('')}` +
      `\n\nThe filesystem under path '${path}' has ${count} CORRUPT files\n\n`
    );
  }

  /** What a file is called in each snapshot of a directory above it, if it is there. */
  async #inSnapshots(path: string): Promise<string[]> {
    const names: string[] = [];
    for (const root of this.#snapshottable) {
      if (!path.startsWith(joined(root, ''))) continue;
      const src = joined(root, '.snapshot');
      const listing = { src, startAfter: Buffer.alloc(0), needLocation: false };
      const { dirList } = await this.#calls('getListing', listing, this.#caller);
      for (const snapshot of dirList?.partialListing ?? [])
        names.push(joined(joined(src, snapshot.path.toString('utf8')), path.slice(joined(root, '').length)));
    }
    return names;
  }

  #block(typed: string): string {
    const id = /^blk_(-?\d+)/.exec(typed)?.[1];
    if (id === undefined) return `Incorrect blockId format: ${typed}\n`;
    const { blocks, namespace } = this.#core;
    const slot = blocks.map.find(BigInt(id));
    const file = slot === NO_SLOT ? undefined : namespace.inode(blocks.map.fileOf(slot));
    if (file?.kind !== 'file') return `\nBlock ${typed} does not exist\n`;
    const block = file.blocks.find(({ blockId }) => blockId === BigInt(id))!;
    const counts = replicasOf(blocks, block);
    const { maintenance } = this.#options;
    const rows: readonly (readonly [string, number])[] = [
      ['Expected', file.replication],
      ['live', counts.live],
      ['excess', counts.excess],
      ['stale', counts.stale],
      ['decommissioned', counts.decommissioned],
      ['decommissioning', counts.decommissioning],
      ...(maintenance
        ? ([
            ['entering maintenance', counts.enteringMaintenance],
            ['in maintenance', counts.inMaintenance],
          ] as const)
        : []),
      ['corrupted', counts.corrupt],
    ];
    return (
      `\nBlock Id: ${typed}\nBlock belongs to: ${pathOf(file)}\n` +
      rows.map(([name, count]) => `No. of ${name} Replica: ${count}\n`).join('') +
      [...counts.storages]
        .reverse()
        .map(
          ({ node }) =>
            `Block replica on datanode/rack: ${node.id.hostName}${node.rack} ` +
            `${statusText(blocks, slot, node, maintenance)}\n`,
        )
        .join('')
    );
  }
}

const joined = (parent: string, name: string): string => (parent.endsWith('/') ? parent : `${parent}/`) + name;
