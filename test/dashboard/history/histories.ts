/** Histories that begin with one probe of a healthy cluster, at 1 ms. nn1 is active, and zkfc1 has session 7. */
import { foldEntries, foldProbe, newHistory } from '../../../src/dashboard/history/history.js';
import { emptyStatus } from '../../../src/dashboard/history/status.js';
import { event } from '../../account/sequences.js';
import { stateAfter } from '../../readiness/rules/states.js';

/** `changes` are those of states.ts. A status has a directory only in a live lab. */
export function statusOf(changes = [], probedAt = 1, dir = '/lab') {
  const { state } = stateAfter(changes);
  return { name: 'lab', dir, others: [], ...state, faults: state.faults ?? [], probedAt };
}

export function historyOf(changes = [], { dir = '/lab', isRecording = false } = {}) {
  const { map } = stateAfter(changes);
  const empty = newHistory(map, emptyStatus(map, { name: 'lab', dir }), 1000, isRecording);
  return foldProbe(empty, statusOf(changes, 1, dir), []);
}

export const after = (history, ...entries) => foldEntries(history, entries.flat(Infinity));
export const probed = (history, atMs, changes, since = []) => foldProbe(history, statusOf(changes, atMs), since);

export const changed = (wallMs, role, from, to, txid = 30n) =>
  event(wallMs, role, 'HaStateChanged', { from, to, txid });
export const promoted = (wallMs, role) => changed(wallMs, role, 'STANDBY', 'ACTIVE');
export const launched = (wallMs, target) => event(wallMs, 'lab', 'RoleLaunched', { target, pid: 42 });
export const acknowledged = (wallMs, by, tookMs = 0, role = 'client-1') => ({
  kind: 'operation',
  wallMs,
  role,
  operation: { outcome: 'acknowledged', by, tookMs },
});
