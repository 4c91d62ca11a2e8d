/**
 * Segments as a view of the disk shows them: which file a call means, what a recovery is told of it, and what a purge
 * drops. Pure. Mirrors FileJournalManager and Journal#getSegmentInfo.
 */
import { finalizedName, inProgressName } from '../names.js';
import { illegalState, ioException } from './refusal.js';
import type { DiskView, JournalEffect, RemoteEditLog, SegmentFile, SegmentState } from './types.js';

/** A SegmentState as Hadoop's logs show it. */
export const segmentText = (s: SegmentState): string =>
  `startTxId: ${s.startTxid} endTxId: ${s.endTxid} isInProgress: ${s.isInProgress}`;

export const moveAside = (file: SegmentFile): JournalEffect => ({
  type: 'rename',
  from: file.name,
  to: `${file.name}${file.corruptHeader ? '.corrupt' : '.empty'}`,
});

/** `directory`: for the message. Throws Refused where there is more than one. */
export function fileAt(firstTxid: bigint, view: DiskView, directory: string): SegmentFile | undefined {
  const found = view.segments.filter((file) => file.firstTxid === firstTxid);
  if (found.length > 1) {
    throw illegalState(
      `More than one log segment in ${directory}/current starting at txid ${firstTxid}: ` +
        `${found.map((f) => f.name).join(', ')}`,
    );
  }
  return found[0];
}

/**
 * The state of a segment for a recovery. The effects make it true on disk: an acceptance that was only half done is
 * rolled forward, an empty file goes aside, and what was written at another time is synced before it is told.
 */
export function segmentInfo(
  segmentTxid: bigint,
  view: DiskView,
  directory: string,
  effects: JournalEffect[],
): SegmentState | undefined {
  let file = fileAt(segmentTxid, view, directory);
  if (view.halfDone !== undefined) {
    if (file !== undefined && !file.inProgress) {
      // Beside a finalized segment it would be a second file of the same range; it was accepted with the same end.
      effects.push({ type: 'remove', name: view.halfDone.name });
    } else {
      const to = inProgressName(segmentTxid);
      effects.push({ type: 'rename', from: view.halfDone.name, to });
      file = { ...view.halfDone, name: to, inProgress: true };
    }
  }
  if (file === undefined) return undefined;
  if (file.lastTxid === undefined) {
    effects.push(moveAside(file));
    return undefined;
  }
  if (file.inProgress) effects.push({ type: 'syncFile', name: file.name });
  return { startTxid: segmentTxid, endTxid: file.lastTxid, isInProgress: file.inProgress };
}

/** Segments that hold `sinceTxid` or begin later. */
export function logsSince(sinceTxid: bigint, inProgressOk: boolean, view: DiskView): RemoteEditLog[] {
  return view.segments
    .filter((file) => file.lastTxid !== undefined && file.lastTxid >= sinceTxid && (inProgressOk || !file.inProgress))
    .map((file) => ({ startTxid: file.firstTxid, endTxid: file.lastTxid!, isInProgress: file.inProgress }));
}

/**
 * A copy of a finalized segment that was missed. Its end is decided and on a majority, so it may stand in place of what
 * is here. False: it is here already. Mirrors Journal#moveTmpSegmentToCurrent.
 */
export function takeSegment(
  { startTxid, endTxid }: SegmentState,
  openTxid: bigint | undefined,
  view: DiskView,
  journal: { readonly journalId: string; readonly directory: string; readonly committedTxid: bigint | undefined },
  effects: JournalEffect[],
): boolean {
  const suffix = ` ; journal id: ${journal.journalId}`;
  const { committedTxid = 0n } = journal;
  if (endTxid > committedTxid)
    throw ioException(
      `segment ${startTxid}-${endTxid} ends after ${committedTxid}, the last txid known to be committed${suffix}`,
    );
  if (openTxid === startTxid) throw illegalState(`${inProgressName(startTxid)} is being written${suffix}`);
  const existing = fileAt(startTxid, view, journal.directory);
  if (existing?.inProgress === false) return false;
  effects.push({ type: 'moveIn', name: finalizedName(startTxid, endTxid) });
  // Both are there if the power goes now: then the finalized one counts.
  if (existing !== undefined) effects.push({ type: 'remove', name: existing.name });
  effects.push({ type: 'removePaxos', segmentTxid: startTxid });
  return true;
}

/** What is put aside when a namespace goes back to before `startTxid`. Throws Refused where a segment holds both. */
export function discard(startTxid: bigint, view: DiskView): JournalEffect[] {
  const effects: JournalEffect[] = [{ type: 'forgetEdits' }];
  for (const { name, firstTxid, lastTxid } of view.segments) {
    if (firstTxid >= startTxid) effects.push({ type: 'rename', from: name, to: `${name}.trash` });
    else if (lastTxid !== undefined && lastTxid >= startTxid)
      throw illegalState(`${name} holds transactions from before ${startTxid}, too: no segment begins there`);
  }
  for (const segmentTxid of view.decided)
    if (segmentTxid >= startTxid) effects.push({ type: 'removePaxos', segmentTxid });
  return effects;
}

/**
 * What goes when all before `minTxidToKeep` may go. `openTxid`: the segment being written, which stays. Unlike Hadoop,
 * this never marks the newest segment as stale: after a restart it is not open, but it holds acknowledged edits.
 */
export function purge(minTxidToKeep: bigint, openTxid: bigint | undefined, view: DiskView): JournalEffect[] {
  const effects: JournalEffect[] = [];
  for (const file of view.segments) {
    if (file.inProgress && file.firstTxid === openTxid) continue;
    if ((file.lastTxid ?? file.firstTxid) < minTxidToKeep) {
      effects.push({ type: 'remove', name: file.name });
    } else if (file.inProgress && file.firstTxid >= minTxidToKeep && file !== view.segments.at(-1)) {
      effects.push({ type: 'rename', from: file.name, to: `${file.name}.stale` });
    }
  }
  for (const { name, firstTxid } of view.aside) if (firstTxid < minTxidToKeep) effects.push({ type: 'remove', name });
  for (const segmentTxid of view.decided)
    if (segmentTxid < minTxidToKeep) effects.push({ type: 'removePaxos', segmentTxid });
  return effects;
}
