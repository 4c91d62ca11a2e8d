/** The phases of an incident, as the failover account decides them from the events in the logs. */
import { foldEntry } from '../../account/account.js';
import type { Phase } from '../../account/failover.js';
import { progressOf } from '../../account/progress.js';
import type { Account } from '../../account/state.js';
import { endPhase, isPast, type EndedPhase } from '../../account/takeover.js';
import { SESSION_TIMEOUT } from '../../base/timer-keys.js';
import type { Incident, IncidentPhase } from '../incident.js';
import { evidenceOf, type Observation } from '../observation.js';
import type { Scene } from '../scene.js';
import { accountAt, entriesOf, type Period } from './entries.js';
import { isReleaseShown, unknownPhasesOf } from './unknown.js';

interface Phases extends Pick<Incident, 'phases' | 'unknownPhases' | 'failedPromotions'> {
  /** The records that end the phases. */
  readonly marks: readonly Observation[];
}

export function phasesOf(scene: Scene, period: Period): Phases {
  let account = accountAt(scene, period);
  const ends = new Map<Phase, Observation>();
  for (const { entry, seen } of entriesOf(scene, period, account.lock?.session)) {
    const before = account.running?.phases;
    account = foldEntry(account, entry);
    for (const ended of (account.running ?? account.last)?.phases ?? [])
      if (!before?.includes(ended)) ends.set(ended.phase, seen);
    if (account.last !== undefined) break;
  }
  const takeover = account.running ?? account.last;
  for (const phase of ends.keys()) if (!takeover?.phases.some((each) => each.phase === phase)) ends.delete(phase);
  const all = scene.to === undefined ? unfinishedPhases(account, period.end.at) : (takeover?.phases ?? []);
  // If no ZKFC took the lock, then it may never have been released.
  const ended = ends.has('elect') || isReleaseShown(scene, ends) ? all : all.filter(({ phase }) => phase !== 'expire');
  const hasExpired = takeover?.release === 'expired' || period.expiredAfterMs !== undefined;
  const unknownPhases = unknownPhasesOf(scene, ended, ends, hasExpired);
  const phases = ended.map(
    ({ phase, beganMs, endedMs, waits, unexplainedMs }): IncidentPhase => ({
      phase,
      durationMs: endedMs - beganMs,
      waits: waits.map(({ key, valueMs, count }) => ({ key, valueMs: valueMs || null, count })),
      unexplainedMs,
      evidence: [evidenceOf(ends.get(phase) ?? period.end)],
    }),
  );
  const failedPromotions = (takeover?.failedPromotions ?? [])
    .filter(({ phase }) => ended.some((each) => each.phase === phase))
    .map(({ phase, candidates, fromMs, toMs }) => ({ phase, daemons: candidates, durationMs: toMs - fromMs }));
  return {
    phases: phases.map((phase) => withSessionWait(phase, period)),
    ...(unknownPhases.length > 0 && { unknownPhases }),
    ...(failedPromotions.length > 0 && { failedPromotions }),
    marks: [...ends.values()],
  };
}

/** Only ZooKeeper logs the expiry of a session, but the diagnosis can establish it without that record. */
function withSessionWait(phase: IncidentPhase, { expiredAfterMs: valueMs }: Period): IncidentPhase {
  if (phase.phase !== 'expire' || valueMs === undefined || phase.waits.some(({ key }) => key === SESSION_TIMEOUT))
    return phase;
  return {
    ...phase,
    waits: [...phase.waits, { key: SESSION_TIMEOUT, valueMs: valueMs || null, count: 1 }],
    unexplainedMs: Math.max(0, (phase.unexplainedMs ?? 0) - valueMs),
  };
}

/** The phase in which a takeover got stuck lasts until its last record. */
function unfinishedPhases(account: Account, endMs: number): readonly EndedPhase[] {
  const progress = progressOf(account);
  if (progress === undefined) return [];
  const { takeover, phase, phaseBeganMs } = progress;
  const isStuck = endMs > phaseBeganMs && (isPast(takeover, 'elect') || takeover.ledger.waits.length > 0);
  return (isStuck ? endPhase(takeover, phase, endMs) : takeover).phases;
}
