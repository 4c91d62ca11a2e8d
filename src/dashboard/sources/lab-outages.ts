/**
 * Reads the outages of a lab from all the events that its files still hold. The lab need not be running. After many
 * events it stores its state, so that the next call begins there.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { StampedEvent } from '../../base/events.js';
import type { FaultInForce } from '../../base/fault.js';
import { DamageList } from '../../base/file-damage.js';
import { partitionPoint } from '../../base/partition-point.js';
import { mapOfPlan, rolesOfPlan, type Lab } from '../../cluster/plan/plan.js';
import { readPidFile } from '../../cluster/process/pid-file.js';
import { isStillValid, retainedEvents, type Position } from '../../cluster/runtime/retained-events.js';
import { readCacheFile, writeCacheFile } from '../../cluster/state/cache-file.js';
import { FaultHistory } from '../../cluster/state/fault-history.js';
import { followOutageLog } from '../../cluster/state/outage-log.js';
import { outageCacheFile, pidFile } from '../../cluster/state/state-dir.js';
import type { OutageList } from '../../report/outages.js';
import { LabFold, type FoldState, type LabInput } from '../history/lab-fold.js';
import { listedWithObserved, outagesOf } from '../history/outages.js';

interface Checkpoint {
  readonly position: Position;
  readonly state: FoldState;
}

/** Folding fewer inputs takes less time than storing the state. */
const CHECKPOINT_INPUTS = 10_000;
/** An event has reached its file this long after its time. */
const SETTLED_MS = 10_000;
/** The number of inputs to fold before the event loop runs again. */
const BATCH = 1000;

/** Within a millisecond, a change of the faults precedes the events. */
function* inOrder(changes: LabInput[], batches: Iterable<readonly StampedEvent[]>): Generator<LabInput> {
  const byTime = (a: LabInput, b: LabInput): number => a.wallMs - b.wallMs;
  changes.sort(byTime);
  for (const events of batches) {
    const untilMs = events.at(-1)?.wallMs ?? -Infinity;
    const dueCount = partitionPoint(changes, ({ wallMs }) => wallMs <= untilMs);
    yield* changes.splice(0, dueCount).concat(events).sort(byTime);
  }
  yield* changes;
}

/** `faults` are those in force. */
export async function readLabOutages(
  lab: Lab,
  faults: readonly FaultInForce[],
  signal?: AbortSignal,
): Promise<OutageList> {
  const damage = new DamageList();
  const map = mapOfPlan(lab.plan);
  const [cacheFile, cacheKey] = [outageCacheFile(lab.dir), JSON.stringify(map)];
  const stored = readCacheFile<Checkpoint>(cacheFile, cacheKey);
  const { position: from, state } = stored && isStillValid(stored.position) ? stored : {};
  const settledMs = Math.max(Date.now() - SETTLED_MS, from?.untilMs ?? -Infinity);
  const { sinceMs, batches, position } = retainedEvents(lab, { from, settledMs, onDamage: damage.report });
  const changes = new FaultHistory(lab, 'all', damage.report).read(faults);
  const fold = new LabFold(map, state);
  let [count, isSettled] = [0, true];
  const settle = (): void => {
    isSettled = false;
    // The next reader must meet the damage too.
    if (count < CHECKPOINT_INPUTS || damage.all.length > 0) return;
    fold.forgetBefore(sinceMs ?? -Infinity);
    writeCacheFile(cacheFile, cacheKey, { position, state: fold.state } satisfies Checkpoint);
  };
  const unfolded = changes.filter(({ wallMs }) => wallMs > (from?.untilMs ?? -Infinity));
  for (const input of inOrder(unfolded, batches)) {
    if (isSettled && input.wallMs > settledMs) settle();
    fold.add(input);
    if (++count % BATCH === 0) await nextTurn(undefined, { ...(signal && { signal }) });
  }
  if (isSettled) settle();
  // After a reboot, nothing has recorded that the processes are gone.
  const hasProcess = rolesOfPlan(lab.plan).some(({ id }) => readPidFile(pidFile(lab.dir, id)).kind === 'alive');
  if (lab.startedAt !== undefined && !hasProcess) fold.stop();
  const nowMs = Date.now();
  const outages = listedWithObserved(outagesOf(fold.services(), nowMs), followOutageLog(lab, damage.report)()).filter(
    ({ outage }) => outage.beganMs >= (sinceMs ?? 0),
  );
  return { outages, nowMs, isPolled: false, sinceMs, damage: damage.all };
}
