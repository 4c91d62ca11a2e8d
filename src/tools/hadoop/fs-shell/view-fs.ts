/**
 * `viewfs://TABLE/`: the file systems of several nameservices as one tree, by the links of fs.viewfs.mounttable.TABLE.
 * What lies above the links is read-only, but for what linkFallback shows there. The same may lie over `hdfs://TABLE/`.
 * Mirrors ViewFileSystem, ViewFileSystemOverloadScheme and InodeTree.
 */
import type { Configuration } from '../../../config/hadoop/contract.js';
import { parseBoolean } from '../../../config/hadoop/values.js';
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import type { FileData } from '../../../hdfs-client/file-data.js';
import {
  HdfsFileStatusProto_FileType as FileType,
  type ContentSummaryProto,
  type HdfsFileStatusProto,
} from '../../../wire/hadoop/gen/hdfs.js';
import { CommandFault } from './fault.js';
import type { FileSystem } from './file-systems.js';
import { tableOf } from './homes.js';

interface Link {
  /** Without a slash at its end: the root is empty. */
  readonly at: string;
  /** `hdfs://ns1/warehouse` */
  readonly target: string;
  /** The configuration key that defines it. */
  readonly key: string;
}

export interface ViewFsOptions {
  /** `viewfs://TABLE`, the default one where none is named; `hdfs://TABLE` where that is overloaded. */
  readonly uri: string;
  readonly conf: Configuration;
  readonly user: string;
  readonly startedMs: number;
  readonly newDirectory: FileSystem['newDirectory'];
  /** The file system of a link's target; `key` defines the link. */
  readonly open: (uri: string, key: string) => Promise<FileSystem>;
}

/** Where a request names files. */
const PATHS = ['src', 'dst', 'path', 'trg', 'snapshotRoot'] as const;

/** Throws CommandFault where there is no such table. */
export function viewFs(options: ViewFsOptions): FileSystem {
  const { uri, conf, user, startedMs, open } = options;
  const isOverloaded = uri.startsWith('hdfs:');
  const named = uri.replace(isOverloaded ? /^hdfs:\/\/|:\d+$/g : 'viewfs://', '');
  const table = tableOf(conf, named);
  const written = linksOf(conf, table);
  const { links } = written;
  // Without a table what is overloaded stays what it was.
  const fallback =
    written.fallback ?? (isOverloaded && links.length === 0 ? { at: '', target: uri, key: 'fs.hdfs.impl' } : undefined);
  const asSymlinks = parseBoolean(conf.get('fs.viewfs.mount.links.as.symlinks') ?? '') ?? !isOverloaded;
  const first = links[0] ?? fallback;
  if (first === undefined)
    throw new CommandFault(`ViewFs: Cannot initialize: Empty Mount table in config for viewfs://${table}/`);

  const isMount = (path: string): boolean => links.some(({ at }) => (at || '/') === path);
  const mayMove = renaming(conf);
  const linkOf = (path: string): Link | undefined =>
    links.find(({ at }) => path === at || path.startsWith(`${at}/`)) ??
    (path === '/' || childrenOf(path).length > 0 ? undefined : fallback);
  const beyond = async ({ at, target, key }: Link, path: string): Promise<{ fs: FileSystem; path: string }> => {
    const [, uri, base] = /^(\w+:\/\/[^/]*)(.*?)\/*$/.exec(target) ?? [];
    if (uri === undefined) throw new CommandFault(`${key}: write the target ${target} as scheme://authority/path`);
    return { fs: await open(uri, key), path: `${base}${path.slice(at.length)}`.replace(/\/$/, '') || '/' };
  };
  const statusOf = (name: string, fileType: FileType): HdfsFileStatusProto => ({
    fileType,
    path: Buffer.from(name),
    length: 0n,
    permission: { perm: 0o555 },
    owner: user,
    group: user,
    modification_time: BigInt(startedMs),
    access_time: BigInt(startedMs),
    block_replication: 0,
    blocksize: 0n,
  });
  /** What lies between the root and the links. */
  const childrenOf = (path: string): readonly string[] => {
    const above = path === '/' ? '/' : `${path}/`;
    const names = links.filter(({ at }) => at.startsWith(above)).map(({ at }) => at.slice(above.length).split('/')[0]!);
    return [...new Set(names)].sort();
  };
  /** What the fallback has beside the links there. */
  const fallbackChildren = async (path: string, without: readonly string[]): Promise<HdfsFileStatusProto[]> => {
    if (fallback === undefined) return [];
    const at = await beyond(fallback, path);
    const found: HdfsFileStatusProto[] = [];
    for (let more = true; more;) {
      const startAfter = found.at(-1)?.path ?? Buffer.alloc(0);
      const { dirList } = await at.fs.call('getListing', { src: at.path, startAfter, needLocation: false });
      found.push(...(dirList?.partialListing ?? []));
      more = (dirList?.remainingEntries ?? 0) > 0;
    }
    return found.filter(({ path: name }) => !without.includes(String(name)));
  };
  const listing = async (path: string): Promise<HdfsFileStatusProto[]> => {
    const children = childrenOf(path);
    const statuses = children.map(async (name) => {
      const child = below(path, name);
      if (!isMount(child)) return statusOf(name, FileType.IS_DIR);
      // Nobody goes through these with -R.
      if (asSymlinks) return statusOf(name, FileType.IS_SYMLINK);
      const target = await fs.call('getFileInfo', { src: child });
      if (target.fs === undefined) throw new CommandFault(`File does not exist: ${child}`);
      return { ...target.fs, path: Buffer.from(name) };
    });
    return [...(await Promise.all(statuses)), ...(await fallbackChildren(path, children))];
  };
  /** All that its children hold, wherever they are. */
  const summaryOf = async (path: string): Promise<ContentSummaryProto> => {
    const none = BigInt.asUintN(64, -1n);
    const sum = { length: 0n, fileCount: 0n, directoryCount: 1n, quota: none, spaceConsumed: 0n, spaceQuota: none };
    for (const child of await listing(path)) {
      const { summary } = await fs.call('getContentSummary', { path: below(path, String(child.path)) });
      sum.length += summary.length;
      sum.fileCount += summary.fileCount;
      sum.directoryCount += summary.directoryCount;
    }
    return sum;
  };
  /** Of what lies above the links. */
  const answer = async (method: ClientMethod, path: string): Promise<object> => {
    const isThere = path === '/' || childrenOf(path).length > 0;
    switch (method) {
      case 'getFileInfo':
      case 'getFileLinkInfo':
        return isThere ? { fs: statusOf('', FileType.IS_DIR) } : {};
      case 'getListing':
        return isThere ? { dirList: { partialListing: await listing(path), remainingEntries: 0 } } : {};
      case 'getContentSummary':
        return { summary: await summaryOf(path) };
      case 'getAclStatus':
        return { result: { owner: user, group: user, sticky: false, entries: [] } };
      case 'getXAttrs':
      case 'listXAttrs':
      case 'getQuotaUsage':
        throw new CommandFault(`${method} on path \`/' is not within a mount point`);
      default:
        throw readOnly(method, isThere ? '/' : path);
    }
  };
  const dataAt = async (path: string, what: string): Promise<{ data: FileData; path: string }> => {
    const link = linkOf(path);
    if (link === undefined || (what === 'create' && isMount(path))) throw readOnly(what, `${uri}${path}`);
    const found = await beyond(link, path);
    return { data: await found.fs.data(), path: found.path };
  };

  const fs: FileSystem = {
    uri,
    nameservice: undefined,
    host: `viewfs ${table}`,
    newDirectory: options.newDirectory,
    async call<M extends ClientMethod>(method: M, request: ClientRequest<M>): Promise<ClientResponse<M>> {
      const named = request as Readonly<Record<string, unknown>>;
      const keys = PATHS.filter((key) => typeof named[key] === 'string');
      const paths = keys.map((key) => named[key] as string);
      // A link itself can neither go nor be replaced: only what lies behind it.
      const operation = method === 'rename2' ? 'rename' : method;
      const mount = operation === 'delete' || operation === 'rename' ? paths.find(isMount) : undefined;
      if (mount !== undefined) throw readOnly(operation, `${uri}${mount}`);
      const ways = paths.map(linkOf);
      const way = paths.length === 0 ? first : ways[0];
      if (way === undefined) return (await answer(method, paths[0]!)) as ClientResponse<M>;
      if (!ways.every((other) => other !== undefined && mayMove(way, other)))
        throw new CommandFault('Renames across Mount points not supported');
      const targets = await Promise.all(paths.map((path, index) => beyond(ways[index]!, path)));
      const moved = Object.fromEntries(keys.map((key, index) => [key, targets[index]!.path]));
      const target = targets[0] ?? (await beyond(way, '/'));
      return target.fs.call(method, { ...request, ...moved });
    },
    async resolve(path) {
      const link = linkOf(path);
      return link === undefined ? undefined : beyond(link, path);
    },
    async mounts(path) {
      const above = linkOf(path);
      const found =
        above === undefined ? links.filter(({ at }) => at.startsWith(path === '/' ? path : `${path}/`)) : [above];
      return Promise.all(
        found.map(async (link) => ({ ...link, at: link.at || '/', fs: (await beyond(link, link.at)).fs })),
      );
    },
    async data() {
      const { clientName } = await (await beyond(first, first.at)).fs.data();
      return {
        clientName,
        open: (path, more) => dataAt(path, 'open').then((at) => at.data.open(at.path, more)),
        create: (path, more) => dataAt(path, 'create').then((at) => at.data.create(at.path, more)),
        append: (path, more) => dataAt(path, 'append').then((at) => at.data.append(at.path, more)),
        checksum: (path) => dataAt(path, 'getFileChecksum').then((at) => at.data.checksum(at.path)),
      };
    },
  };
  return fs;
}

const below = (path: string, name: string): string => `${path === '/' ? '' : path}/${name}`;

/** Whether a file may be renamed from behind one link to behind another. */
function renaming(conf: Configuration): (from: Link, to: Link) => boolean {
  switch (conf.get('fs.viewfs.rename.strategy')) {
    case 'SAME_TARGET_URI_ACROSS_MOUNTPOINT':
      return (from, to) => from.target === to.target;
    case 'SAME_FILESYSTEM_ACROSS_MOUNTPOINT':
      return (from, to) => /^\w+:\/\/[^/]*/.exec(from.target)?.[0] === /^\w+:\/\/[^/]*/.exec(to.target)?.[0];
    default:
      return (from, to) => from === to;
  }
}

function readOnly(operation: string, path: string): CommandFault {
  return new CommandFault(
    `InternalDir of ViewFileSystem is readonly, operation ${operation} not permitted on path ${path}.`,
  );
}

/** Throws CommandFault for what is neither: nobody should find files missing without a word. */
function linksOf(conf: Configuration, table: string): { links: readonly Link[]; fallback?: Link } {
  const elsewhere = conf.get('fs.viewfs.mounttable.path');
  if (elsewhere)
    throw new CommandFault(`fs.viewfs.mounttable.path: ${elsewhere}: not supported; define the links in core-site.xml`);
  const prefix = `fs.viewfs.mounttable.${table}.`;
  const links: Link[] = [];
  let fallback: Link | undefined;
  for (const [key, target] of conf.entries()) {
    if (!key.startsWith(prefix)) continue;
    const entry = key.slice(prefix.length);
    if (entry.startsWith('link.')) links.push({ at: entry.slice('link.'.length).replace(/\/+$/, ''), target, key });
    else if (entry === 'linkMergeSlash') links.push({ at: '', target, key });
    else if (entry === 'linkFallback') fallback = { at: '', target, key };
    else if (entry.startsWith('link'))
      throw new CommandFault(`${key}: only link, linkFallback and linkMergeSlash are supported`);
    else if (entry !== 'homedir')
      throw new CommandFault(`ViewFs: Cannot initialize: Invalid entry in Mount table in config: ${entry}`);
  }
  if (links.length > 1 && links.some(({ at }) => at === ''))
    throw new CommandFault(
      `Mount table ${table} has already been configured with a merge slash link. A regular link should not be added.`,
    );
  return { links, ...(fallback === undefined ? {} : { fallback }) };
}
