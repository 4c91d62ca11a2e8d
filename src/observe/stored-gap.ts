/** Finds edits that a NameNode needs at its start and that no JournalNode stores, from the names of their files. */
import { parseEditsName } from '../journal/names.js';

/** The first missing transaction after the newest image. A segment in progress may hold any later transaction. */
export function firstMissingTxid(nameFiles: readonly string[], journalFiles: readonly string[]): string | undefined {
  const images = nameFiles.flatMap((name) => /^fsimage_(\d+)$/.exec(name)?.[1] ?? []).map(BigInt);
  if (images.length === 0) return undefined;
  let next = images.reduce((a, b) => (a > b ? a : b)) + 1n;
  const segments = journalFiles.flatMap((name) => parseEditsName(name) ?? []).filter(({ kind }) => kind !== 'aside');
  const finalized = new Set(segments.flatMap(({ kind, firstTxid }) => (kind === 'finalized' ? firstTxid : [])));
  for (const segment of segments.sort((a, b) => Number(a.firstTxid - b.firstTxid))) {
    if (segment.firstTxid > next) return String(next);
    if (!finalized.has(segment.firstTxid)) return undefined;
    if (segment.kind === 'finalized' && segment.lastTxid >= next) next = segment.lastTxid + 1n;
  }
  return undefined;
}
