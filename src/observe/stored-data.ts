/** Reads which namespace each role's directories belong to, and whether they hold anything that a user wrote. */
import { orElse } from '../base/or-else.js';
import { opName } from '../wire/edits/ops/op-names.js';
import { SEGMENT_HEADER_SIZE } from '../wire/edits/segment/header.js';
import { scanOps } from '../wire/edits/segment/scan.js';
import { decodeMessages, md5Of, parseMd5File, readImageFile } from '../wire/fsimage/container.js';
import { INodeSection } from '../wire/hadoop/gen/fsimage.js';
import type { RoleState, StoredData } from './cluster-state.js';
import { isDown } from './lab-facts.js';

/** A role's storage directories, on this machine or a simulated one. */
export interface RoleStorage {
  readonly role: RoleState;
  /** For a JournalNode, the directory of the journal. */
  readonly directories: readonly string[];
  /** Empty unless the path is a directory. */
  list(path: string): readonly string[];
  /** Undefined if the file does not exist. */
  read(path: string): Buffer | undefined;
}

const IMAGE = /^fsimage_(?:rollback_)?\d+$/;
const SEGMENT_MARKERS: readonly string[] = ['OP_START_LOG_SEGMENT', 'OP_END_LOG_SEGMENT'];

export function readStoredData(storages: readonly RoleStorage[]): Map<string, StoredData> {
  const stored = new Map(storages.map((each) => [each.role.id, idsOf(each)]));
  const hdfs = storages.filter(({ role }) => role.kind !== 'zookeeper');
  if (agree(hdfs.map(({ role }) => ({ role, ...stored.get(role.id) })))) return stored;
  const blocks = new Map(hdfs.map((each) => [each, each.role.kind === 'datanode' ? blocksOf(each) : []]));
  const copies = new Map<string, number>();
  for (const { key } of [...blocks.values()].flat()) copies.set(key, (copies.get(key) ?? 0) + 1);
  for (const [storage, own] of blocks) {
    const { id, kind } = storage.role;
    const ids = stored.get(id);
    const contents =
      kind === 'datanode'
        ? {
            dataOf: [...new Set(own.map(({ namespaceId }) => namespaceId))],
            hasOnlyCopy: own.some(({ key }) => copies.get(key) === 1),
          }
        : { dataOf: hasMetadata(storage) ? [ids?.namespaceId ?? 'unknown'] : [] };
    const hasCorruptImage = kind === 'namenode' && isNewestImageCorrupt(storage);
    stored.set(id, { ...ids, ...contents, ...(hasCorruptImage && { hasCorruptImage }) });
  }
  return stored;
}

/** A new DataNode needs no formatting. */
function agree(all: readonly (StoredData & { readonly role: RoleState })[]): boolean {
  const metadata = all.filter(({ role }) => role.kind !== 'datanode');
  const uuids = all.flatMap(({ uuid }) => uuid ?? []);
  const [first] = metadata;
  return (
    metadata.every(({ namespaceId }) => namespaceId !== undefined && namespaceId === first?.namespaceId) &&
    metadata.every(
      ({ role, blockPoolId, isDamaged }) => !isDamaged && (role.blockPoolId ?? blockPoolId) === blockPoolId,
    ) &&
    all.every(({ clusterId }) => clusterId === undefined || clusterId === first?.clusterId) &&
    new Set(uuids).size === uuids.length
  );
}

function versionField({ read }: RoleStorage, directories: readonly string[], name: string): string | undefined {
  const texts = directories.map((directory) => read(`${directory}/current/VERSION`)?.toString() ?? '');
  return new RegExp(`^${name}=(.+)$`, 'm').exec(texts.join('\n'))?.[1];
}

function idsOf(storage: RoleStorage): StoredData {
  const { role, directories } = storage;
  const field = (name: string): string | undefined => versionField(storage, directories, name);
  if (role.kind === 'zookeeper')
    return {
      isEmpty: !directories.some((at) => filesBelow(storage, at).some((it) => /\/(log|snapshot)\.\w+/.test(it))),
    };
  if (role.kind === 'datanode') return { clusterId: field('clusterID'), uuid: field('datanodeUuid') };
  const ids = { namespaceId: field('namespaceID'), clusterId: field('clusterID') };
  if (role.kind === 'journalnode') return ids;
  // Reading an image is expensive, so it takes a reason to suspect it.
  const isSuspect = role.exit !== undefined || (isDown(role) && role.corruptedFiles !== undefined);
  const isDamaged = isSuspect && ids.namespaceId !== undefined && !hasValidImage(storage);
  return { ...ids, blockPoolId: field('blockpoolID'), ...(isDamaged && { isDamaged }) };
}

function filesBelow(storage: RoleStorage, path: string): readonly string[] {
  return storage.list(path).flatMap((name) => {
    const below = name.startsWith('blk_') ? [] : filesBelow(storage, `${path}/${name}`);
    return below.length > 0 ? below : `${path}/${name}`;
  });
}

const filesNamed = (storage: RoleStorage, name: RegExp, directories = storage.directories): readonly string[] =>
  directories
    .flatMap((at) => filesBelow(storage, at))
    .filter((path) => name.test(path.slice(path.lastIndexOf('/') + 1)));

const matchesChecksum = ({ read }: RoleStorage, path: string): boolean =>
  parseMd5File(read(`${path}.md5`)?.toString() ?? '') === md5Of(read(path) ?? Buffer.of());

const hasValidImage = (storage: RoleStorage): boolean =>
  filesNamed(storage, IMAGE).some((path) => matchesChecksum(storage, path));

/** The newest image is the one that a NameNode sends to `-bootstrapStandby`. */
function isNewestImageCorrupt(storage: RoleStorage): boolean {
  const txidOf = (path: string): number => Number(path.slice(path.lastIndexOf('_') + 1));
  const [newest] = filesNamed(storage, /^fsimage_\d+$/).toSorted((a, b) => txidOf(b) - txidOf(a));
  return newest !== undefined && !matchesChecksum(storage, newest);
}

/** A file that cannot be understood counts as data. */
function hasMetadata(storage: RoleStorage): boolean {
  const holds = (name: RegExp, test: (bytes: Buffer) => boolean): boolean =>
    filesNamed(storage, name).some((path) => {
      const bytes = storage.read(path);
      return bytes !== undefined && orElse(() => test(bytes), true);
    });
  return holds(/^edits_/, hasEdits) || holds(IMAGE, hasFiles);
}

function hasEdits(segment: Buffer): boolean {
  const ops = scanOps(segment, Math.min(SEGMENT_HEADER_SIZE, segment.length));
  for (;;) {
    const next = ops.next();
    if (next.done) return next.value.tail.kind === 'corrupt';
    if (!SEGMENT_MARKERS.includes(opName(next.value.opcode))) return true;
  }
}

function hasFiles(image: Buffer): boolean {
  const [header] = decodeMessages(INodeSection, readImageFile(image).get('INODE') ?? Buffer.of());
  return header?.numInodes !== 1n;
}

/** `key` is the pool and the name of the checksum file, which has the generation stamp. */
function blocksOf(storage: RoleStorage): readonly { readonly namespaceId: string; readonly key: string }[] {
  const blocks = storage.directories.flatMap((directory) =>
    storage.list(`${directory}/current`).flatMap((pool) => {
      const root = [`${directory}/current/${pool}`];
      const namespaceId = versionField(storage, root, 'namespaceID') ?? 'unknown';
      const names = filesNamed(storage, /^blk_.*\.meta$/, root).map((path) => path.slice(path.lastIndexOf('/')));
      return names.map((name) => ({ namespaceId, key: pool + name }));
    }),
  );
  return [...new Map(blocks.map((each) => [each.key, each])).values()];
}
