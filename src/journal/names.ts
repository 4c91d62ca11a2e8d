/** File names below a journal's directory, as NNStorage, JNStorage and FileJournalManager have them. */
import { LabError } from '../base/errors.js';

const padded = (txid: bigint): string => txid.toString().padStart(19, '0');

export const inProgressName = (firstTxid: bigint): string => `edits_inprogress_${padded(firstTxid)}`;
export const finalizedName = (firstTxid: bigint, lastTxid: bigint): string =>
  `edits_${padded(firstTxid)}-${padded(lastTxid)}`;
/** A segment on its way from another node, for a recovery of this epoch. */
export const syncName = (firstTxid: bigint, epoch: bigint): string => `${inProgressName(firstTxid)}.epoch=${epoch}`;

/** Below the journal's root: where JournalNodeSyncer's segments are until they are whole. */
export const SYNC_DIRECTORY = 'edits.sync';

export type EditsName =
  | { readonly kind: 'finalized'; readonly firstTxid: bigint; readonly lastTxid: bigint }
  | { readonly kind: 'inProgress'; readonly firstTxid: bigint }
  /** Moved aside (`.empty`, `.corrupt`, `.stale`, `.trash`) or an unfinished download. */
  | { readonly kind: 'aside'; readonly firstTxid: bigint };

export interface ParsedName {
  readonly name: string;
  readonly parsed: EditsName | undefined;
}

/** undefined for what is not an edit log file. */
export function parseEditsName(name: string): EditsName | undefined {
  if (!name.startsWith('edits_')) return undefined;
  const finalized = /^edits_(\d{1,19})-(\d{1,19})$/.exec(name);
  if (finalized !== null) {
    const firstTxid = BigInt(finalized[1]!);
    const lastTxid = BigInt(finalized[2]!);
    return lastTxid < firstTxid ? undefined : { kind: 'finalized', firstTxid, lastTxid };
  }
  const inProgress = /^edits_inprogress_(\d{1,19})(\..+)?$/.exec(name);
  if (inProgress === null) return undefined;
  return { kind: inProgress[2] === undefined ? 'inProgress' : 'aside', firstTxid: BigInt(inProgress[1]!) };
}

/** Of these paths in `directories` the one of the finalized segment that ends last. Throws LabError `NOT_FOUND`. */
export function newestSegment(paths: readonly string[], directories: readonly string[]): string {
  let newest: { readonly path: string; readonly lastTxid: bigint } | undefined;
  for (const path of paths) {
    const parsed = parseEditsName(path.slice(path.lastIndexOf('/') + 1));
    if (parsed?.kind !== 'finalized' || (newest !== undefined && newest.lastTxid >= parsed.lastTxid)) continue;
    newest = { path, lastTxid: parsed.lastTxid };
  }
  if (newest !== undefined) return newest.path;
  throw new LabError('NOT_FOUND', `${directories.join(', ')}: there is no finalized edit log segment`);
}

/** Only a JournalNode's segments are there once; a NameNode's own are a copy. */
export function noSegments(role: string): LabError {
  return new LabError('UNSUPPORTED', `${role} is not a JournalNode, so it has no shared edit log segments`, {
    remedy: 'name JournalNodes: jn1, or journalnode for all of them',
  });
}

/** QuorumJournalManager#checkJournalId: the id names a directory. */
export function isJournalId(id: string): boolean {
  return id !== '' && !id.includes('/') && !id.startsWith('.') && !id.includes('\0');
}
