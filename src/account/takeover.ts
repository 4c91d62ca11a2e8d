/** A takeover is one failover while it is being recorded. Its phases are only ever appended. */
import { PHASES, type Failover, type FailoverTimes, type FencingRun, type Phase } from './failover.js';
import { newLedger, type Delay, type ExpiredTimer, type Ledger } from './ledger.js';
import type { Named } from './parts.js';

export interface Symptom {
  /**
   * `request` is an orderly transition or the closing of a session, which a command or a hold prompts. `lock` is a lost
   * lock whose session no leader has expired: either a request, or a ZKFC that has given up on ZooKeeper.
   */
  readonly of: 'health' | 'abort' | 'session' | 'request' | 'lock';
  /** The step of a handover that it is: the ZKFC's request to its NameNode, and so on to the successor's lock. */
  readonly handover?: 'cede' | 'demotion' | 'close' | 'acquisition';
  readonly text: string;
  readonly atMs: number;
  /** The symptom that has produced it can be reported this much later. */
  readonly leadMs?: number;
  /** Set if the symptom is itself a disturbance: the end of a process. */
  readonly disturbanceIds?: readonly number[];
}

export interface Cause extends Named {
  readonly atMs: number;
  /** When its last part began, if that was after the failover had. */
  readonly lastPartMs?: number;
  /** When it took effect, if it lay dormant until then. */
  readonly effectMs?: number | undefined;
  /** The step of a drill or campaign that injected it. */
  readonly step?: string | undefined;
  /** No fault is known, and its one part is the first symptom. */
  readonly isSymptom?: boolean;
  /** The symptom for which it was chosen, if nothing known had to produce that. The true cause may yet be reported. */
  readonly guessedFrom?: Symptom | undefined;
}

export interface EndedPhase {
  readonly phase: Phase;
  readonly beganMs: number;
  readonly endedMs: number;
  readonly waits: readonly ExpiredTimer[];
  readonly delays: readonly Delay[];
  readonly unexplainedMs: number;
}

/** The last failed attempt to take over, unless a later attempt has got further. */
export interface Setback {
  readonly step: 'fencing' | 'promotion';
  readonly target: string;
  readonly reason: string;
  readonly count: number;
}

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The part of a phase that went to attempts which failed, until a later attempt had come as far. */
export interface FailedPromotion extends Period {
  readonly phase: Phase;
  /** The NameNodes that did not become active. */
  readonly candidates: readonly string[];
}

/** Times are those of the wall clock. */
export interface Takeover {
  /** Undefined if no NameNode was known to be active. */
  readonly from: string | undefined;
  /** The latest candidate, until `promotedMs` is set. */
  readonly to?: string | undefined;
  /** The last candidate whose ZKFC has written its breadcrumb. */
  readonly breadcrumb?: string | undefined;
  readonly beganMs: number;
  readonly cause: Cause;
  readonly phases: readonly EndedPhase[];
  /** The waits since the end of the last phase. */
  readonly ledger: Ledger;
  /** How the session that held the lock ended, if ZooKeeper reported it. */
  readonly release?: 'expired' | 'closed';
  readonly fencing: readonly FencingRun[];
  /** The NameNode to be fenced had no process when the latest attempt to fence it began. */
  readonly isTargetDown?: boolean;
  /** The active's ZKFC was asked to cede, and so far nothing has failed or needed fencing. */
  readonly graceful?: boolean;
  readonly leftHealthy?: boolean;
  /** When the old active ended or became standby. */
  readonly vacantMs?: number;
  readonly stoppedZkfc?: Failover['stoppedZkfc'];
  readonly setback?: Setback | undefined;
  /** At most one for each phase. */
  readonly failedPromotions: readonly FailedPromotion[];
  /** The NameNodes whose ZKFCs have had the lock and lost it, since the last entry of `failedPromotions`. */
  readonly abandoned?: readonly string[] | undefined;
  readonly promotedMs?: number;
  /** When the new active first acknowledged a write. */
  readonly servedMs?: number;
}

export function newTakeover(from: string | undefined, cause: Cause, beganMs: number): Takeover {
  return { from, cause, beganMs, phases: [], ledger: newLedger(beganMs), fencing: [], failedPromotions: [] };
}

/** Whether `phase` has ended or was skipped. */
export function isPast(takeover: Takeover | undefined, phase: Phase): boolean {
  return takeover?.phases.some((ended) => PHASES.indexOf(ended.phase) >= PHASES.indexOf(phase)) ?? false;
}

/** Gives the time since the last phase to `phase`. A retry of an earlier step counts into the current phase. */
export function endPhase(takeover: Takeover, phase: Phase, atMs: number): Takeover {
  if (isPast(takeover, phase)) return withAttemptAt(takeover, phase, atMs);
  const { beganMs, lastMs, waits, delays, explainedMs } = takeover.ledger;
  const endedMs = Math.max(lastMs, atMs);
  const unexplainedMs = Math.max(0, endedMs - beganMs - explainedMs);
  const ended = { phase, beganMs, endedMs, waits, delays, unexplainedMs };
  return { ...takeover, phases: [...takeover.phases, ended], ledger: newLedger(endedMs) };
}

/** A new attempt has ended `step`. If that is the step at which an earlier one was abandoned, it has caught up. */
function withAttemptAt(takeover: Takeover, step: Phase, atMs: number): Takeover {
  const { abandoned, phases, failedPromotions, ledger } = takeover;
  const phase = PHASES[PHASES.indexOf(step) + 1];
  if (abandoned === undefined || phase === undefined || phases.at(-1)?.phase !== step) return takeover;
  const earlier = failedPromotions.find((each) => each.phase === phase);
  const candidates = [...new Set([...(earlier?.candidates ?? []), ...abandoned])];
  const failed = { phase, candidates, fromMs: ledger.beganMs, toMs: Math.max(ledger.beganMs, atMs) };
  return {
    ...takeover,
    abandoned: undefined,
    failedPromotions: [...failedPromotions.filter((each) => each !== earlier), failed],
  };
}

/** Gives a takeover the cause and the beginning of `start`, which has no phases yet. */
export function withStart<T extends Takeover>(takeover: T, start: Takeover): T {
  const [first, ...rest] = takeover.phases;
  const { cause, beganMs, ledger } = start;
  if (beganMs === takeover.beganMs) return { ...takeover, cause };
  if (first === undefined) return { ...takeover, cause, beganMs, ledger };
  return { ...takeover, cause, beganMs, phases: [...endPhase(start, first.phase, first.endedMs).phases, ...rest] };
}

/** The lengths of the phases that have ended. */
export function timesOf({ beganMs, phases, ledger }: Takeover): FailoverTimes {
  const lengths = PHASES.map((name) => {
    const ended = phases.find(({ phase }) => phase === name);
    return [name, ended && ended.endedMs - ended.beganMs];
  });
  return { totalMs: ledger.beganMs - beganMs, phases: Object.fromEntries(lengths) };
}

export interface Promoted extends Takeover {
  readonly to: string;
  readonly promotedMs: number;
  /** The phases include these periods, in which nothing could happen until an operator acted. */
  readonly repairWaits?: readonly Period[] | undefined;
}

/** The stored form. `sourceOf` says where a timer's value comes from. */
export function failoverOf(
  takeover: Promoted,
  startedAtMs: number,
  sourceOf: (timer: ExpiredTimer) => string,
): Failover {
  const failedPromotions = takeover.failedPromotions.map(({ phase, candidates, fromMs, toMs }) => ({
    phase,
    candidates,
    ms: Math.round(toMs - fromMs),
  }));
  const { from, to, beganMs, cause, phases, fencing, servedMs, graceful, leftHealthy, stoppedZkfc } = takeover;
  return {
    from,
    to,
    beganMs: beganMs - startedAtMs,
    cause: cause.step,
    times: timesOf(takeover),
    waits: phases.flatMap(({ phase, waits }) =>
      waits.map((wait) => ({ phase, ...wait, waitedMs: Math.round(wait.waitedMs), source: sourceOf(wait) })),
    ),
    writeAcknowledged: servedMs !== undefined,
    delays: phases.flatMap(({ phase, delays }) => delays.map(({ text, ms }) => ({ phase, text, ms: Math.round(ms) }))),
    unexplainedMs: Object.fromEntries(phases.map(({ phase, unexplainedMs }) => [phase, Math.round(unexplainedMs)])),
    fencing,
    ...(failedPromotions.length > 0 && { failedPromotions }),
    ...(graceful && { graceful }),
    ...(leftHealthy && { leftHealthy }),
    ...(stoppedZkfc && { stoppedZkfc }),
  };
}
