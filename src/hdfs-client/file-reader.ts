/**
 * A file that is read: block after block from the nearest DataNode, from the next one where that fails, from what the
 * NameNode says anew when all have failed. Mirrors DFSInputStream.
 */
import { LabError, messageOf } from '../base/errors.js';
import { readBlock } from './blocks/block-reader.js';
import {
  blockText,
  targetsOf,
  targetText,
  transferAddress,
  type DataClientOptions,
  type Target,
} from './blocks/options.js';
import { sleep, type Host } from '../host/host.js';
import type { DatanodeInfoProto, LocatedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import { remoteException } from '../wire/hadoop/rpc/exceptions.js';
import type { NameNodeCall } from './call.js';
import type { OpenFile } from './file-data.js';
import { locate, type Located } from './locate.js';

export interface ReaderOptions extends DataClientOptions {
  readonly user: string;
  readonly maxReadFailures: number;
  readonly verifyChecksum: boolean;
}

/** After all DataNodes of a block have failed, for each time. */
const WAIT_MS = 3000;

export class FileReader implements OpenFile {
  readonly #host: Host;
  readonly #call: NameNodeCall;
  readonly #src: string;
  readonly #options: ReaderOptions;
  #located: Located;
  readonly #dead = new Set<string>();
  /** Blocks by id -> what DataNodes gave that is not what it should be, and how many there are. */
  readonly #corrupt = new Map<bigint, { readonly replicas: Map<string, LocatedBlockProto>; readonly of: number }>();
  readonly length: number;

  private constructor(host: Host, call: NameNodeCall, src: string, options: ReaderOptions, located: Located) {
    this.#host = host;
    this.#call = call;
    this.#src = src;
    this.#options = options;
    this.#located = located;
    this.length = located.length;
  }

  static async open(host: Host, call: NameNodeCall, src: string, options: ReaderOptions): Promise<FileReader> {
    return new FileReader(host, call, src, options, await locate(host, call, src, 0, options));
  }

  async *read(from = 0, to = Infinity): AsyncGenerator<Buffer> {
    try {
      yield* this.#read(from, to);
    } finally {
      await this.#reportCorrupt();
    }
  }

  async *#read(from: number, to: number): AsyncGenerator<Buffer> {
    const end = Math.min(to, this.length);
    let failures = 0;
    for (let at = from; at < end;) {
      const block = this.#blockAt(at) ?? (await this.#locateAgain(at));
      if (block === undefined) throw this.#missing(undefined);
      const node = this.#nodeFor(block);
      if (node === undefined) {
        if (failures >= this.#options.maxReadFailures) throw this.#missing(block);
        await this.#pause(block, failures++);
        await this.#locateAgain(at);
        this.#dead.clear();
        continue;
      }
      try {
        for await (const piece of this.#pieces(block, node, at, end)) {
          at += piece.length;
          yield piece;
        }
        failures = 0;
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        this.#dead.add(node.id.datanodeUuid);
        const place = blockText(block.b);
        const at = transferAddress(node);
        if (error.code === 'CORRUPT') {
          this.#warn(`Found Checksum error for ${place} from ${at}: ${error.message}`);
          this.#foundCorrupt(block, node);
        } else {
          const next = 'add to deadNodes and continue.';
          this.#warn(`Failed to connect to /${at} for file ${this.#src} for block ${place}, ${next} ${error.message}`);
        }
      }
    }
  }

  #foundCorrupt(block: LocatedBlockProto, node: DatanodeInfoProto): void {
    const { blockId } = block.b;
    const found = this.#corrupt.get(blockId) ?? {
      replicas: new Map<string, LocatedBlockProto>(),
      of: block.locs.length,
    };
    found.replicas.set(node.id.datanodeUuid, only(block, node));
    this.#corrupt.set(blockId, found);
  }

  close(): void {
    this.#dead.clear();
  }

  #pieces(located: LocatedBlockProto, node: DatanodeInfoProto, at: number, end: number): AsyncIterable<Buffer> {
    const offset = at - Number(located.offset);
    const length = Math.min(Number(located.b.numBytes ?? 0n) - offset, end - at);
    const { verifyChecksum } = this.#options;
    const range = { block: located.b, token: located.blockToken, node, offset, length, verifyChecksum };
    return readBlock(this.#host, range, this.#options);
  }

  #blockAt(at: number): LocatedBlockProto | undefined {
    return this.#located.blocks.find(
      ({ offset, b }) => at >= Number(offset) && at < Number(offset) + Number(b.numBytes ?? 0n),
    );
  }

  #nodeFor({ locs, corrupt }: LocatedBlockProto): DatanodeInfoProto | undefined {
    return corrupt ? undefined : locs.find(({ id }) => !this.#dead.has(id.datanodeUuid));
  }

  async #locateAgain(at: number): Promise<LocatedBlockProto | undefined> {
    this.#located = await locate(this.#host, this.#call, this.#src, at, this.#options);
    return this.#blockAt(at);
  }

  /** In the words of Hadoop's client, for those who watch it. */
  #warn(text: string): void {
    this.#host.log.warn(`hdfs.DFSClient: ${text}`);
  }

  #pause(block: LocatedBlockProto, failures: number): Promise<void> {
    const next = 'Will get new block locations from namenode and retry...';
    this.#host.log.info(
      `hdfs.DFSClient: Could not obtain ${blockText(block.b)} from any node: ${this.#whereFrom(block)}. ${next}`,
    );
    const delayMs = WAIT_MS * failures + WAIT_MS * (failures + 1) * this.#host.random.unit();
    this.#warn(`DFS chooseDataNode: got # ${failures + 1} IOException, will wait for ${delayMs} msec.`);
    return sleep(this.#host.clock, delayMs);
  }

  /** Who should have it, and who of them failed. */
  #whereFrom(block: LocatedBlockProto): string {
    const all = targetsOf(block);
    const dead = all.filter(({ node }) => this.#dead.has(node.id.datanodeUuid));
    const text = (targets: readonly Target[]): string => targets.map((target) => ` ${targetText(target)}`).join('');
    return ` No live nodes contain current block Block locations:${text(all)} Dead nodes: ${text(dead)}`;
  }

  #missing(block: LocatedBlockProto | undefined): LabError {
    const what = block === undefined ? '' : `${blockText(block.b)} `;
    const where = block === undefined ? '' : this.#whereFrom(block);
    return remoteException(
      'org.apache.hadoop.hdfs.BlockMissingException',
      `Could not obtain block: ${what}file=${this.#src}${where}`,
    );
  }

  /**
   * When it is over, so that whoever reads does not wait for it. Where all of several replicas look bad, it may well be
   * this machine that is.
   */
  async #reportCorrupt(): Promise<void> {
    const found = [...this.#corrupt.values()].filter(({ replicas, of }) => of === 1 || replicas.size < of);
    this.#corrupt.clear();
    if (found.length === 0) return;
    const blocks = found.flatMap(({ replicas }) => [...replicas.values()]);
    await this.#call('reportBadBlocks', { blocks }).catch((error: unknown) =>
      this.#warn(`${this.#src}: its bad replicas could not be reported: ${messageOf(error)}`),
    );
  }
}

/** The block as if this DataNode alone had it. */
function only(block: LocatedBlockProto, node: DatanodeInfoProto): LocatedBlockProto {
  const at = block.locs.indexOf(node);
  const here = <T>(all: readonly T[]): T[] => all.slice(at, at + 1);
  const { storageIDs, storageTypes, isCached } = block;
  return {
    ...block,
    locs: [node],
    storageIDs: here(storageIDs),
    storageTypes: here(storageTypes),
    isCached: here(isCached),
  };
}
