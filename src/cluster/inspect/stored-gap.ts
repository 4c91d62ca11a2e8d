/** Finds edits that a NameNode needs at its start and that no JournalNode stores in a readable form. */
import { parseEditsName, type EditsName } from '../../journal/names.js';
import type { StoredData } from '../../observe/cluster-state.js';
import type { RoleStorage } from '../../observe/stored-data.js';
import { SegmentScanner } from '../../wire/edits/segment/scan.js';

export function addGaps(stored: Map<string, StoredData>, storages: readonly RoleStorage[]): void {
  const namesOf = (each: RoleStorage): readonly string[] =>
    each.directories.flatMap((at) => each.list(`${at}/current`));
  for (const storage of storages) {
    const own = stored.get(storage.role.id);
    if (own === undefined || storage.role.kind !== 'namenode') continue;
    const journals = storages.filter(
      ({ role }) => role.kind === 'journalnode' && stored.get(role.id)?.namespaceId === own.namespaceId,
    );
    const names = namesOf(storage);
    const listings = journals.map(namesOf);
    const last = storage.role.exit && segmentsIn(listings.flat()).at(-1);
    if (last?.kind === 'finalized')
      for (const { role } of journals) stored.set(role.id, { ...stored.get(role.id), lastTxid: String(last.lastTxid) });
    const missingTxid = firstMissingTxid(names, listings.flat()) ?? firstCorruptedTxid(names, journals);
    if (missingTxid !== undefined) {
      stored.set(storage.role.id, { ...own, missingTxid });
      continue;
    }
    const soleHolders = journals
      .filter((_, at) => firstMissingTxid(names, listings.toSpliced(at, 1).flat()) !== undefined)
      .map(({ role }) => role.id);
    const isWhole =
      storage.role.exit?.condition === 'edits-gap' && hasAllEdits(names, listings.flat(), seenTxidOf(storage));
    stored.set(storage.role.id, {
      ...own,
      ...(soleHolders.length > 0 && { soleHolders }),
      ...(isWhole && { hasAllEdits: true }),
      ...(journals.length === 0 && { localEdits: localEditsOf(names, seenTxidOf(storage)) }),
    });
  }
}

/** An open segment has at least the transaction that starts it. */
function localEditsOf(names: readonly string[], seenTxid: number): NonNullable<StoredData['localEdits']> {
  const ends = segmentsIn(names).map((each) => (each.kind === 'finalized' ? each.lastTxid : each.firstTxid) + 1n);
  const [txid] = [...ends, (newestImageOf(names) ?? 0n) + 1n, BigInt(seenTxid)].sort(ascending).slice(-1);
  return { txid: String(txid), isComplete: hasAllEdits(names, names, seenTxid) };
}

/** The transaction that a NameNode must reach at its start. */
const seenTxidOf = ({ directories, read }: RoleStorage): number =>
  Math.max(0, ...directories.map((at) => Number(read(`${at}/current/seen_txid`)?.toString() ?? 0)));

/** Whether finalized segments lead from the newest image to the last segment, and that is not older than `seenTxid`. */
export function hasAllEdits(nameFiles: readonly string[], journalFiles: readonly string[], seenTxid: number): boolean {
  const newest = newestImageOf(nameFiles);
  const segments = segmentsIn(journalFiles);
  const last = segments.at(-1)?.firstTxid;
  if (newest === undefined || last === undefined || !(last >= seenTxid)) return false;
  const continued = (next: bigint, each: EditsName): bigint =>
    each.kind === 'finalized' && each.firstTxid <= next && next <= each.lastTxid ? each.lastTxid + 1n : next;
  return segments.reduce(continued, newest + 1n) >= last;
}

const ascending = (a: bigint, b: bigint): number => Number(a - b);

const segmentsIn = (journalFiles: readonly string[]): readonly EditsName[] =>
  journalFiles
    .flatMap((name) => parseEditsName(name) ?? [])
    .filter(({ kind }) => kind !== 'aside')
    .sort((a, b) => ascending(a.firstTxid, b.firstTxid));

const newestImageOf = (nameFiles: readonly string[]): bigint | undefined =>
  nameFiles
    .flatMap((name) => /^fsimage_(\d+)$/.exec(name)?.[1] ?? [])
    .map(BigInt)
    .sort(ascending)
    .at(-1);

/** One JournalNode's copy of a segment. Its end is unknown if it is in progress on one that does not answer. */
interface Copy {
  readonly firstTxid: bigint;
  readonly lastTxid: bigint | undefined;
  readonly isFinalized: boolean;
  readonly firstUnreadable?: bigint;
}

/** Only the segments that the lab has corrupted are read. They may have been finalized since. */
function copiesOf(journal: RoleStorage): readonly Copy[] {
  const { txid, corruptedFiles = [] } = journal.role;
  const corrupted = corruptedFiles.map((name) => parseEditsName(name)?.firstTxid);
  return journal.directories.flatMap((at) =>
    journal.list(`${at}/current`).flatMap((name): Copy[] => {
      const segment = parseEditsName(name);
      if (segment === undefined || segment.kind === 'aside') return [];
      const { firstTxid } = segment;
      const lastTxid = segment.kind === 'finalized' ? segment.lastTxid : txid === undefined ? undefined : BigInt(txid);
      const bytes = corrupted.includes(firstTxid) ? journal.read(`${at}/current/${name}`) : undefined;
      const copy = { firstTxid, lastTxid, isFinalized: segment.kind === 'finalized' };
      if (bytes === undefined || lastTxid === undefined) return [copy];
      const scanner = new SegmentScanner();
      scanner.push(bytes);
      const next = (scanner.finish().lastTxid ?? firstTxid - 1n) + 1n;
      return [{ ...copy, ...(next <= lastTxid && { firstUnreadable: next }) }];
    }),
  );
}

/** The first transaction after the newest image that is corrupt in every copy. */
function firstCorruptedTxid(nameFiles: readonly string[], journals: readonly RoleStorage[]): string | undefined {
  const newest = newestImageOf(nameFiles);
  if (newest === undefined || !journals.some(({ role }) => role.corruptedFiles?.length)) return undefined;
  const all = journals.flatMap(copiesOf);
  // Once a segment is finalized, neither a reader nor a recovery uses a copy that is still in progress.
  const finalized = all.flatMap(({ isFinalized, firstTxid }) => (isFinalized ? firstTxid : []));
  const copies = all.filter(({ isFinalized, firstTxid }) => isFinalized || !finalized.includes(firstTxid));
  const isReadable = (txid: bigint): boolean =>
    copies.some(
      ({ firstTxid, lastTxid = txid, firstUnreadable = lastTxid + 1n }) => firstTxid <= txid && txid < firstUnreadable,
    );
  const lost = copies.flatMap((each) => each.firstUnreadable ?? []).filter((it) => it > newest && !isReadable(it));
  return lost.sort(ascending)[0]?.toString();
}

/** The first missing transaction after the newest image. A segment in progress may hold any later transaction. */
export function firstMissingTxid(nameFiles: readonly string[], journalFiles: readonly string[]): string | undefined {
  const newest = newestImageOf(nameFiles);
  if (newest === undefined) return undefined;
  let next = newest + 1n;
  const segments = segmentsIn(journalFiles);
  const finalized = new Set(segments.flatMap(({ kind, firstTxid }) => (kind === 'finalized' ? firstTxid : [])));
  for (const segment of segments) {
    if (segment.firstTxid > next) return String(next);
    if (!finalized.has(segment.firstTxid)) return undefined;
    if (segment.kind === 'finalized' && segment.lastTxid >= next) next = segment.lastTxid + 1n;
  }
  return undefined;
}
