/** The truth about acknowledged data, from a search of the simulated disks. It shares no code with the advice. */
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { directoriesOf } from '../../../src/arena/sim-roles.js';

const META_HEADER_BYTES = 7;

function filesIn(node, path) {
  if (node?.kind === 'file') return [{ path, bytes: node.read(0, node.size) }];
  return [...(node?.children ?? [])].flatMap(([name, child]) => filesIn(child, `${path}/${name}`));
}

/** A segment has a header of 8 bytes. Each edit has its opcode, its length, its txid and fields, and then a CRC. */
function isIntact(segment) {
  // A segment in progress is padded with 0xff.
  for (let at = 8; at < segment.length && segment[at] !== 0xff;) {
    const end = at + 5 > segment.length ? Infinity : at + 1 + segment.readUInt32BE(at + 1);
    if (end + 4 > segment.length || crc32(segment.subarray(at, end)) !== segment.readUInt32BE(end)) return false;
    at = end + 4;
  }
  return true;
}

function disksOf(arena, kind) {
  return [...arena.lab.roles.values()]
    .filter((each) => each.kind === kind)
    .map((each) => {
      const { files } = arena.world.machine(each.role.host);
      const found = directoriesOf(each).flatMap((directory) => filesIn(files.find(directory), directory));
      const versions = found.filter(({ path }) => path.endsWith('/VERSION')).map(({ bytes }) => bytes);
      const checksumsOf = (block) => found.find(({ path }) => path.startsWith(`${block}_`))?.bytes.length ?? 0;
      return {
        paths: found.map(({ path }) => path),
        committedTxid: found
          .find(({ path, bytes }) => path.endsWith('/committed-txid') && bytes.length >= 8)
          ?.bytes.readBigInt64BE(),
        segments: found.flatMap(({ path, bytes }) => {
          const [, first, last] = /edits_(?:inprogress_)?(\d+)(-\d+)?$/.exec(path) ?? [];
          return first === undefined ? [] : { first, isFinalized: last !== undefined, bytes };
        }),
        hasReplica: (text) =>
          found.some(({ path, bytes }) => bytes.includes(text) && checksumsOf(path) > META_HEADER_BYTES),
        hasChecksumOf: (image) => {
          const digest = createHash('md5').update(found.find(({ path }) => path === image).bytes);
          return found.find(({ path }) => path === `${image}.md5`)?.bytes.includes(digest.digest('hex'));
        },
        has: (text) => found.some(({ bytes }) => bytes.includes(text)),
        field: (name) => new RegExp(`${name}=(.+)`).exec(versions.join('\n'))?.[1],
      };
    });
}

/** Copies the directories of one role over those of another, as `scp -r` does after `rm -rf`. */
export function copyDirectories(arena, from, to) {
  const [source, target] = [from, to].map((id) => arena.lab.roles.get(id));
  const [sourceFiles, targetFiles] = [source, target].map(({ role }) => arena.world.machine(role.host).files);
  const copy = (node, path) => {
    if (node.kind === 'file') return targetFiles.put(path, node.constructor.of(node.read(0, node.size)));
    targetFiles.directory(path);
    for (const [name, child] of node.children) if (name !== 'in_use.lock') copy(child, `${path}/${name}`);
  };
  for (const [index, directory] of directoriesOf(target).entries()) {
    targetFiles.take(directory);
    const node = sourceFiles.find(directoriesOf(source)[index]);
    if (node !== undefined) copy(node, directory);
  }
}

/** Whether a JournalNode has the file's edit, and its namespace is that of a majority of them and of a NameNode. */
export function isServable(arena, { name }) {
  const [journals, nameNodes] = [disksOf(arena, 'journalnode'), disksOf(arena, 'namenode')];
  const namespace = journals.find((disk) => disk.has(name))?.field('namespaceID');
  const sharing = (disks) => disks.filter((disk) => namespace && disk.field('namespaceID') === namespace);
  return sharing(journals).length > journals.length / 2 && sharing(nameNodes).length > 0;
}

/** Whether the file's edit is in two namespaces, as after a client's retry at a NameNode that was formatted again. */
export function isInTwoNamespaces(arena, { name }) {
  const disks = [...disksOf(arena, 'journalnode'), ...disksOf(arena, 'namenode')].filter((disk) => disk.has(name));
  return new Set(disks.map((disk) => disk.field('namespaceID'))).size > 1;
}

/** `safe`: it is servable, and a DataNode has its block. `gone`: no disk has a trace of it. Otherwise `at stake`. */
export function fateOf(arena, file) {
  const hasName = [...disksOf(arena, 'journalnode'), ...disksOf(arena, 'namenode')].some((it) => it.has(file.name));
  if (!hasContent(arena, file)) return hasName ? 'at stake' : 'gone';
  return isServable(arena, file) ? 'safe' : 'at stake';
}

/** Whether a DataNode still has the content with its checksums. No advice can bring back a file without it. */
export const hasContent = (arena, { content }) => disksOf(arena, 'datanode').some((disk) => disk.hasReplica(content));

/** Whether there are images, and every NameNode's newest one is corrupt. */
export function hasOnlyCorruptImages(arena) {
  const results = disksOf(arena, 'namenode').flatMap((disk) => {
    const images = disk.paths.filter((path) => /fsimage_\d+$/.test(path));
    return images.sort().slice(-1).map(disk.hasChecksumOf);
  });
  return results.length > 0 && !results.some(Boolean);
}

/** Whether committed transactions are on no JournalNode, so that a restarted NameNode cannot get past them. */
export function hasJournalGap(arena) {
  const disks = disksOf(arena, 'journalnode');
  const names = disks.flatMap(({ paths }) => paths);
  const ranges = names.map((path) => /edits_(?:inprogress_)?(\d+)(?:-(\d+))?$/.exec(path)?.slice(1).map(Number) ?? []);
  const end = Math.max(...ranges.flatMap(([first, last]) => (first === undefined ? [] : last || Infinity)));
  if (end > 0 && disks.some(({ committedTxid }) => committedTxid > end)) return true;
  return ranges.some(([first]) => first > 1 && !ranges.some(([, last]) => last === first - 1));
}

/** Whether every copy of a segment is corrupt. Once it is finalized, a copy in progress does not count. */
export function hasCorruptSegment(arena) {
  const copies = disksOf(arena, 'journalnode').flatMap(({ segments }) => segments);
  return [...Map.groupBy(copies, ({ first }) => first).values()].some((same) => {
    const finalized = same.filter(({ isFinalized }) => isFinalized);
    return !(finalized.length > 0 ? finalized : same).some(({ bytes }) => isIntact(bytes));
  });
}
