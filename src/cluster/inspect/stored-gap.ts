/** Finds edits that a NameNode needs at its start and that no JournalNode stores, from the names of their files. */
import { parseEditsName } from '../../journal/names.js';
import type { StoredData } from '../../observe/cluster-state.js';
import type { RoleStorage } from '../../observe/stored-data.js';

export function addGaps(stored: Map<string, StoredData>, storages: readonly RoleStorage[]): void {
  const namesOf = (each: RoleStorage): readonly string[] =>
    each.directories.flatMap((at) => each.list(`${at}/current`));
  for (const storage of storages) {
    const own = stored.get(storage.role.id);
    if (own === undefined || storage.role.kind !== 'namenode') continue;
    const journals = storages.filter(
      ({ role }) => role.kind === 'journalnode' && stored.get(role.id)?.namespaceId === own.namespaceId,
    );
    const missingTxid = firstMissingTxid(namesOf(storage), journals.flatMap(namesOf));
    if (missingTxid !== undefined) stored.set(storage.role.id, { ...own, missingTxid });
  }
}

/** The first missing transaction after the newest image. A segment in progress may hold any later transaction. */
export function firstMissingTxid(nameFiles: readonly string[], journalFiles: readonly string[]): string | undefined {
  const images = nameFiles.flatMap((name) => /^fsimage_(\d+)$/.exec(name)?.[1] ?? []).map(BigInt);
  const [newest] = images.sort((a, b) => Number(b - a));
  if (newest === undefined) return undefined;
  let next = newest + 1n;
  const segments = journalFiles.flatMap((name) => parseEditsName(name) ?? []).filter(({ kind }) => kind !== 'aside');
  const finalized = new Set(segments.flatMap(({ kind, firstTxid }) => (kind === 'finalized' ? firstTxid : [])));
  for (const segment of segments.sort((a, b) => Number(a.firstTxid - b.firstTxid))) {
    if (segment.firstTxid > next) return String(next);
    if (!finalized.has(segment.firstTxid)) return undefined;
    if (segment.kind === 'finalized' && segment.lastTxid >= next) next = segment.lastTxid + 1n;
  }
  return undefined;
}
