/** Reads a whole namespace through the client protocol, in a form that is the same for every release. */
import { createHash } from 'node:crypto';
import { hasCode, messageOf } from '../../../base/errors.js';
import type { NameNodeCall } from '../../../hdfs-client/call.js';
import type { DfsClient } from '../../../hdfs-client/dfs-client.js';
import { listDirectory } from '../../../hdfs-client/list-directory.js';
import { aclEntryText, attributeName } from '../../../wire/hadoop/attribute-text.js';
import { type HdfsFileStatusProto, HdfsFileStatusProto_FileType as FileType } from '../../../wire/hadoop/gen/hdfs.js';
import { DATA_KINDS, type DataKind, type Difference } from './report.js';

/** What a path has of each kind, as text. */
type Entry = { [Kind in DataKind]?: string | undefined };

export type Namespace = ReadonlyMap<string, Entry>;

export interface ReadOptions {
  /** A directory that changes meanwhile. */
  readonly except: string;
  /** Only the files below this directory have blocks on the lab's DataNodes. */
  readonly contentBelow: string;
  /** Kinds that the old release does not store. */
  readonly without: readonly DataKind[];
}

const CONCURRENT_PATHS = 32;
/** Hadoop 2 marks an ACL in the permission, and Hadoop 3 also in the flags. */
const HAS_ACL = { permission: 1 << 12, flags: 1 };

const join = (parent: string, name: Buffer): string => `${parent === '/' ? '' : parent}/${name.toString('utf8')}`;

/** An error is a value too, so that a path which can no longer be read is a difference. */
const orError = (reading: Promise<string | undefined>): Promise<string | undefined> =>
  reading.catch((error: unknown) => {
    if (hasCode(error, 'REMOTE')) return `unreadable: ${messageOf(error).split('\n')[0]}`;
    throw error;
  });

/** The NameNodes learn the length of an open file's last block at different times, so it is left out. */
function statusText(status: HdfsFileStatusProto): string {
  const { fileType, locations, symlink } = status;
  const isOpen = locations?.underConstruction === true;
  const blocks = locations?.blocks.map(({ b }) => `blk_${b.blockId}${isOpen ? '' : `_${b.generationStamp}`}`);
  const fields = {
    type: fileType === FileType.IS_DIR ? 'directory' : fileType === FileType.IS_FILE ? 'file' : 'symlink',
    id: status.fileId,
    mode: (status.permission.perm & 0o1777).toString(8),
    owner: `${status.owner}:${status.group}`,
    mtime: status.modification_time,
    atime: status.access_time,
    length: isOpen ? undefined : status.length,
    replication: status.block_replication,
    blockSize: status.blocksize,
    storagePolicy: status.storagePolicy,
    erasureCoding: status.ecPolicy?.id,
    target: symlink?.toString('utf8'),
    blocks: blocks?.join(','),
  };
  return Object.entries(fields)
    .flatMap(([name, value]) => (value ? `${name}=${value}` : []))
    .join(' ');
}

async function aclText(call: NameNodeCall, src: string): Promise<string> {
  return (await call('getAclStatus', { src })).result.entries.map(aclEntryText).join(',');
}

async function attributesText(call: NameNodeCall, src: string): Promise<string | undefined> {
  const { xAttrs } = await call('getXAttrs', { src, xAttrs: [] });
  const texts = xAttrs.map((each) => `${attributeName(each)}=0x${each.value?.toString('hex') ?? ''}`);
  return texts.sort().join(',') || undefined;
}

/** The limits, without the usage, which the rehearsal's writer changes. */
async function quotaText(call: NameNodeCall, path: string): Promise<string | undefined> {
  const { quota, spaceQuota, typeQuotaInfos } = (await call('getQuotaUsage', { path })).usage;
  const ofTypes = typeQuotaInfos?.typeQuotaInfo.map((each) => [`type${each.type}`, each.quota] as const) ?? [];
  const limits = [['names', quota] as const, ['bytes', spaceQuota] as const, ...ofTypes];
  const set = limits.filter(([, limit]) => BigInt.asIntN(64, limit) >= 0n);
  return set.map((pair) => pair.join('=')).join(' ') || undefined;
}

/** The length and the digest of a file's bytes. */
export async function contentText(client: DfsClient, path: string): Promise<string | undefined> {
  const read = async (): Promise<string> => {
    const hash = createHash('sha256');
    let length = 0;
    const file = await client.open(path);
    try {
      for await (const piece of file.read()) {
        hash.update(piece);
        length += piece.length;
      }
    } finally {
      file.close();
    }
    return `${length} bytes, SHA-256 ${hash.digest('hex').slice(0, 16)}`;
  };
  return orError(read());
}

async function snapshottableDirectories(call: NameNodeCall): Promise<ReadonlySet<string>> {
  const { snapshottableDirList } = await call('getSnapshottableDirListing', {});
  const all = snapshottableDirList?.snapshottableDirListing ?? [];
  return new Set(all.map(({ parent_fullpath, dirStatus }) => join(`${parent_fullpath}` || '/', dirStatus.path)));
}

async function entryOf(
  client: DfsClient,
  path: string,
  status: HdfsFileStatusProto,
  { contentBelow, without }: ReadOptions,
): Promise<Entry> {
  const { call } = client;
  const { fileType, permission, flags = 0, locations } = status;
  const entry: Entry = { files: statusText(status) };
  // The other calls would follow the link.
  if (fileType === FileType.IS_SYMLINK) return entry;
  const hasAcl = (permission.perm & HAS_ACL.permission) !== 0 || (flags & HAS_ACL.flags) !== 0;
  if (hasAcl && !without.includes('acls')) entry.acls = await orError(aclText(call, path));
  if (!without.includes('xattrs')) entry.xattrs = await orError(attributesText(call, path));
  if (fileType === FileType.IS_DIR) entry.quotas = await orError(quotaText(call, path));
  else if (locations?.underConstruction === true) entry['open-files'] = 'open';
  else if (path.startsWith(`${contentBelow}/`)) {
    entry.content = await contentText(client, path);
    // Reading changes the access time.
    entry.files = statusText({ ...status, access_time: 0n });
  }
  return entry;
}

/** Whatever is in a snapshot counts as that one kind. */
const inSnapshot = (entry: Entry): Entry => ({ snapshots: DATA_KINDS.flatMap((kind) => entry[kind] ?? []).join(' ') });

/** Rejects LabError if a directory cannot be listed. */
export async function readNamespace(client: DfsClient, options: ReadOptions): Promise<Namespace> {
  const { call } = client;
  const snapshottable = await snapshottableDirectories(call);
  const entries = new Map<string, Entry>();
  const { fs: root } = await call('getFileInfo', { src: '/' });
  const pending = root === undefined ? [] : [{ path: '/', status: root, isInSnapshot: false }];
  const enqueue = async (directory: string, isInSnapshot: boolean): Promise<void> => {
    const listed = await listDirectory((page) => call('getListing', { ...page, needLocation: true }), directory);
    for (const status of listed ?? []) pending.push({ path: join(directory, status.path), status, isInSnapshot });
  };
  const visit = async ({ path, status, isInSnapshot }: (typeof pending)[number]): Promise<void> => {
    if (path === options.except) return;
    const hasSnapshotTime = snapshottable.has(path) || /\/\.snapshot\/[^/]+$/.test(path);
    const own = await entryOf(client, path, hasSnapshotTime ? { ...status, modification_time: 0n } : status, options);
    const entry = isInSnapshot ? inSnapshot(own) : own;
    if (hasSnapshotTime && !options.without.includes('snapshot-times'))
      entry['snapshot-times'] = `mtime=${status.modification_time}`;
    if (snapshottable.has(path)) {
      entry.snapshots = 'allowed';
      await enqueue(join(path, Buffer.from('.snapshot')), true);
    }
    entries.set(path, entry);
    if (status.fileType === FileType.IS_DIR) await enqueue(path, isInSnapshot);
  };
  while (pending.length > 0) await Promise.all(pending.splice(-CONCURRENT_PATHS).map(visit));
  return entries;
}

/** In the order of the paths. */
export function differencesOf(before: Namespace, after: Namespace): readonly Difference[] {
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((path) => {
    const pairs = DATA_KINDS.map((kind) => ({
      kind,
      path,
      before: before.get(path)?.[kind],
      after: after.get(path)?.[kind],
    }));
    return pairs.filter((pair) => pair.before !== pair.after);
  });
}
