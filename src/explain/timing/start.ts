/** When the fault occurred. Few faults are logged as they happen, so most are dated from a timer that they started. */
import { beganAt, byTime, firstFrom, isTimed, lastBefore, lengthMs, named, type Observation } from '../observation.js';
import { oldDaemon, restartedSilently, sessionDropped } from '../rules/conditions.js';
import { TICK_MS, tickFor } from '../rules/ensemble.js';
import { leaderLost, restartOfTimeout } from '../rules/leader.js';
import type { Scene } from '../scene.js';

export interface Start {
  readonly at: number;
  readonly uncertaintyMs: number | null;
  readonly note?: string;
}

/** Apache's default for the health check interval, which the logs rarely show. */
const CHECK_INTERVAL_MS = 1000;
const FIRST_SYMPTOM = 'Times count from the first logged symptom. The fault itself occurred earlier.';
const FIRST_EDIT = 'Times count from the first edit that had to wait. The fault itself occurred earlier.';
const LEADER_FAILED =
  'The ZooKeeper leader was failing when it expired the session. The fault may have occurred earlier.';

const isJournalWait = named('quorum-timeout', 'journal-waiting');

/** `cited` is the evidence for the trigger. `sessionTimeoutMs` is given if the lock's session expired. */
export function startOf(scene: Scene, cited: readonly Observation[], sessionTimeoutMs: number | undefined): Start {
  const start = startOfTrigger(scene, cited, sessionTimeoutMs);
  const { expiry } = scene;
  // ZooKeeper can notice the end of a ZKFC later than its successor starts.
  const [restart] = restartedSilently('zkfc')(scene) ?? [];
  if (restart !== undefined && restart.at < Math.min(start.at, expiry?.at ?? Infinity))
    return { at: restart.at, uncertaintyMs: null, note: FIRST_SYMPTOM };
  if (expiry === undefined || sessionTimeoutMs === undefined) return start;
  // Another fault has silenced the ZKFC before. A session outlasts that by more than half of its timeout, and a ZKFC
  // that was frozen counts its waits back from the moment when it woke up.
  const isLate = expiry.at - (start.uncertaintyMs ? sessionTimeoutMs / 2 : 0) < start.at;
  return isLate ? startOfSilence(scene, undefined, sessionTimeoutMs) : start;
}

function startOfTrigger(scene: Scene, cited: readonly Observation[], sessionTimeoutMs: number | undefined): Start {
  const { symptom, attempt } = scene;
  const marks = [...cited, ...(sessionDropped(scene) ?? [])].filter(
    (seen) => isTimed(seen) && beganAt(seen) <= symptom.at,
  );
  const exact = marks
    .toSorted(byTime)
    .find(named('signal', 'admin-call', 'transition-forced', 'cede-asked', 'cede-requested', 'session-dropped'));
  // A server that lost its leadership afterwards may have been frozen, and so have noticed the closed connection late.
  if (exact?.name === 'session-dropped' && leaderLost(scene) !== undefined)
    return { at: exact.at, uncertaintyMs: null, note: FIRST_SYMPTOM };
  if (exact !== undefined) return { at: exact.at, uncertaintyMs: 0 };

  if (cited.some(named('out-of-memory')))
    return { at: Math.min(symptom.at, ...marks.map(beganAt)), uncertaintyMs: null, note: FIRST_SYMPTOM };

  const waits = marks
    .filter(named('pause', 'full-gc', 'slow-groups', 'lock-held', 'health-failed', 'quorum-timeout', 'journal-waiting'))
    .filter((seen) => lengthMs(seen) > 0);
  const [first] = waits.toSorted((a, b) => beganAt(a) - beganAt(b));
  if (first !== undefined) {
    const at = beganAt(first);
    // Unlike a health check, an edit can come at any time after the fault.
    const isEdit = waits.every((seen) => beganAt(seen) > at + CHECK_INTERVAL_MS || isJournalWait(seen));
    if (isEdit) return { at, uncertaintyMs: null, note: FIRST_EDIT };
    return mayFollowFreeze(scene, first)
      ? { at, uncertaintyMs: null, note: FIRST_SYMPTOM }
      : { at, uncertaintyMs: CHECK_INTERVAL_MS };
  }

  const isSilent = symptom === attempt || named('session-expired', 'session-rejected')(symptom);
  const silence = marks.find(named('session-silent'));
  if (isSilent && sessionTimeoutMs !== undefined) return startOfSilence(scene, silence, sessionTimeoutMs);

  if (named('health-failed', 'health-refused', 'no-resources')(symptom))
    return {
      at: beganAt(symptom),
      uncertaintyMs: null,
      note: 'Times count from the failed health check. The fault occurred up to one check interval earlier.',
    };
  if (silence !== undefined && sessionTimeoutMs !== undefined) return startOfSilence(scene, silence, sessionTimeoutMs);
  return {
    at: silence === undefined ? symptom.at : beganAt(silence),
    uncertaintyMs: null,
    note: FIRST_SYMPTOM,
  };
}

/**
 * A frozen ZKFC checks nothing, and logs the timeout of a pending check late. When it wakes up, it reports how long it
 * has received nothing from ZooKeeper.
 */
function mayFollowFreeze(scene: Scene, wait: Observation): boolean {
  const silences = oldDaemon(scene, 'zkfc')?.observations.filter(named('session-silent')) ?? [];
  return silences.some((silence) => {
    const fromMs = wait.name === 'health-failed' ? beganAt(silence) : silence.at - CHECK_INTERVAL_MS;
    return fromMs <= beganAt(wait) && beganAt(wait) <= silence.at + CHECK_INTERVAL_MS;
  });
}

/** A frozen server expires a session only when it wakes up. Another ZKFC then returns from a long disconnection. */
function outageUntil({ daemons, from }: Scene, expiryMs: number, timeoutMs: number): Observation | undefined {
  return daemons
    .filter(({ kind, member }) => kind === 'zkfc' && member !== from)
    .map(({ observations }) => lastBefore(observations, expiryMs - TICK_MS, named('connected', 'disconnected')))
    .find((seen) => {
      if (seen?.name !== 'disconnected' || seen.at > expiryMs - timeoutMs) return false;
      const back = firstFrom(seen.daemon.observations, seen.at, named('connected'));
      return back !== undefined && Math.abs(back.at - expiryMs) <= TICK_MS;
    });
}

/** A leader that steps down at once has been frozen or without its followers, so its expiry can be late or early. */
const wasLosingLead = ({ daemon, at }: Observation): boolean =>
  (firstFrom(daemon.observations, at, named('zk-looking'))?.at ?? Infinity) <= at + TICK_MS;

/** The silence after which the old ZKFC never connected again. A frozen server can renew a session after that. */
function lastingSilence(scene: Scene, expiryMs: number, timeoutMs: number): Observation | undefined {
  const records = oldDaemon(scene, 'zkfc')?.observations ?? [];
  const last = lastBefore(records, expiryMs, named('session-silent', 'connected', 'session-established'));
  // After a longer time, its log may have a gap.
  return last?.name === 'session-silent' && expiryMs - last.at < 2 * timeoutMs ? last : undefined;
}

/** `silence` is the ZKFC's own record of how long it has received nothing from ZooKeeper. */
function startOfSilence(scene: Scene, silence: Observation | undefined, timeoutMs: number): Start {
  const expiryMs = (scene.expiry ?? scene.symptom).at;
  const restart = silence === undefined ? restartOfTimeout(scene, expiryMs, timeoutMs) : undefined;
  if (restart !== undefined) {
    const event = restart.name === 'zk-elected' ? 'elected a new leader' : 'was started';
    const note = `ZooKeeper ${event}, which restarted the session timeout. The fault occurred earlier.`;
    return { at: restart.at, uncertaintyMs: null, note };
  }
  const outage = silence === undefined ? outageUntil(scene, expiryMs, timeoutMs) : undefined;
  if (outage !== undefined) return { at: outage.at, uncertaintyMs: null, note: FIRST_SYMPTOM };
  if (silence === undefined && scene.expiry !== undefined && wasLosingLead(scene.expiry))
    return { at: Math.round(expiryMs - (timeoutMs * 2) / 3), uncertaintyMs: null, note: LEADER_FAILED };
  // The last heartbeat is up to a third of the timeout before the fault, and the expiry up to a tick late.
  // A follower that is lost too can also have withheld the heartbeats of half a tick from its leader.
  const own = silence ?? lastingSilence(scene, expiryMs, timeoutMs);
  const tickMs = own === undefined ? tickFor(timeoutMs) : 0;
  const heartbeat = own === undefined ? expiryMs - timeoutMs - tickMs / 2 : beganAt(own);
  return {
    at: Math.round(heartbeat + timeoutMs / 6),
    uncertaintyMs: Math.round(timeoutMs / 6 + tickMs),
    note: 'No log marks the fault itself. Its time is estimated from the ZooKeeper session timeout.',
  };
}
