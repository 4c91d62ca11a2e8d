/** What has become of a NameNode that was replaced while it still believed that it was active. */
import type { RoleStatus } from '../../cluster/status.js';
import type { History } from '../history/history.js';
import { answersClients } from '../history/reach.js';
import { isStale } from '../history/service.js';
import { rolesOfKind } from '../protocol/roles.js';

export type PictureReplaced = { readonly id: string } & (
  | { readonly fate: 'stale' }
  /** It aborted because the JournalNodes rejected its `epoch`. */
  | { readonly fate: 'rejected'; readonly epoch: string; readonly promised: string }
  /** It aborted because no majority acknowledged its last write. */
  | { readonly fate: 'unanswered' }
);

/** A writer aborts as soon as it knows that a write has failed. An older failure is not the reason. */
const ABORT_MS = 5000;

export const replacedOf = (history: History): readonly PictureReplaced[] =>
  rolesOfKind(history.status, 'namenode', history.status.nameservice).flatMap((role) => fateOf(history, role) ?? []);

function fateOf(history: History, role: RoleStatus): PictureReplaced | undefined {
  const { id, state } = role;
  if (isStale(history, role) && answersClients(role, history.status.faults)) return { id, fate: 'stale' };
  const { nameNodes, rejections } = history.protocol.journal;
  const { recovery, quorumLost } = nameNodes.get(id) ?? {};
  const end = history.notes.get(id)?.interrupted;
  if (state !== 'dead' || end?.how !== 'aborted' || recovery === undefined) return undefined;
  const { epoch } = recovery;
  const isJustBefore = ({ wallMs }: { readonly wallMs: number }): boolean =>
    wallMs <= end.atMs && end.atMs - wallMs <= ABORT_MS;
  const rejection = rejections.find((each) => each.epoch === epoch && isJustBefore(each));
  if (rejection) return { id, fate: 'rejected', epoch: String(epoch), promised: String(rejection.promised) };
  const wasReplaced = [...nameNodes.values()].some(
    ({ recovery: other }) => other !== undefined && other.epoch > epoch && other.startedMs <= end.atMs,
  );
  return wasReplaced && quorumLost !== undefined && isJustBefore(quorumLost) ? { id, fate: 'unanswered' } : undefined;
}
