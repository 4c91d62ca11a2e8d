/** Separates the time that a failover waited for an operator from the time that its phases took. */
import { hasQuorum, progressOf, stageOf } from './progress.js';
import { affectsRole, inForce } from './reach.js';
import { memberOf, type Account, type Disturbance } from './state.js';
import type { Period } from './takeover.js';

const KEPT_WAITS = 32;

/** Whether the current phase cannot end by itself. The loss of the old lock needs no successor, only ZooKeeper. */
function isHeldUp(account: Account): boolean {
  const phase = stageOf(account)?.phase ?? 'detect';
  if (phase === 'detect') return false;
  if (phase === 'expire' && !hasQuorum(account)) return true;
  const progress = phase === 'expire' && account.leaderlessMs === undefined ? undefined : progressOf(account);
  if (progress === undefined || phase === 'expire') return progress?.mayResume === true;
  return !progress.isUnderWay || progress.chance === 'no' || progress.takeover.setback !== undefined;
}

/** A second repair extends the wait that the first has ended. */
function extended(waits: readonly Period[] = [], fromMs: number, toMs: number): readonly Period[] {
  const last = waits.at(-1);
  if (toMs <= Math.max(fromMs, last?.toMs ?? fromMs)) return waits;
  if (last !== undefined && fromMs <= last.toMs) return [...waits.slice(0, -1), { fromMs: last.fromMs, toMs }];
  return [...waits, { fromMs, toMs }].slice(-KEPT_WAITS);
}

/** A disturbance that has ended is replaced by a copy with its end. */
function repairedBy(before: Account, after: Account): readonly Disturbance[] {
  if (before.disturbances === after.disturbances) return [];
  const remaining = inForce(after);
  return inForce(before).filter(({ role, fault }) =>
    remaining.every((each) => each.role !== role || each.fault?.id !== fault?.id),
  );
}

/** Records the wait that ends between `before` and `after` with a repair or a manual transition, if there is one. */
export function withRepairWait(before: Account, after: Account, atMs: number): Account {
  const { running, last } = after;
  if (!after.isAutomatic && running?.to !== undefined && before.running !== undefined && !before.running.to)
    return { ...after, repairWaits: extended(after.repairWaits, running.ledger.beganMs, atMs) };
  const repaired = repairedBy(before, after);
  if (repaired.length === 0) return after;
  const stage = stageOf(before);
  if (stage === undefined) {
    // The new active cannot acknowledge its first write until its own fault has ended.
    const active = memberOf(before, last?.to);
    const obstacle = active && repaired.find((each) => affectsRole(each, active));
    if (last === undefined || last.servedMs !== undefined || obstacle === undefined) return after;
    const repairWaits = extended(last.repairWaits, Math.max(last.promotedMs, obstacle.atMs), atMs);
    return { ...after, last: { ...last, repairWaits } };
  }
  if (!isHeldUp(before)) return after;
  const obstacle = inForce(before).find((_, at, all) => isHeldUp({ ...before, disturbances: all.slice(0, at + 1) }));
  const fromMs = Math.max(stage.phaseBeganMs, obstacle?.atMs ?? -Infinity);
  return { ...after, repairWaits: extended(after.repairWaits, fromMs, atMs) };
}

/** How much of the period was spent waiting for an operator. */
export const repairMsIn = (waits: readonly Period[] | undefined, fromMs: number, toMs = Infinity): number =>
  (waits ?? []).reduce((sum, wait) => sum + Math.max(0, Math.min(toMs, wait.toMs) - Math.max(fromMs, wait.fromMs)), 0);
