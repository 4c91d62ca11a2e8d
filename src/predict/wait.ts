/** The worst of a failure's runs: for how long HDFS accepts no write, and for how long a client waits. */
import { PHASES, type Phase } from '../account/failover.js';
import type { Addition } from './apache.js';
import type { FailureName } from './failure-name.js';
import { failureOf } from './failure.js';
import type { Answer } from './runs.js';
import { CLIENT_LIMIT_MS, type Sample } from './sample.js';

/** `longer`: it had not ended after `ms`. `repair`: no timer ends it. `unknown`: a run failed. */
export type Wait =
  | { readonly kind: 'ends' | 'longer'; readonly ms: number }
  | { readonly kind: 'repair' | 'unknown'; readonly ms?: undefined };

/** The times include the most that Apache's daemons add. */
export interface WorstCase {
  readonly failure: FailureName;
  readonly withoutWrites: Wait;
  /** Of a connected client with the settings of the files. */
  readonly clientWait: Wait;
  /** The parts of `withoutWrites`, in order. Empty unless it ends. */
  readonly worstPhases: readonly { readonly phase: Phase; readonly ms: number }[];
}

const RANKS: Readonly<Record<Wait['kind'], number>> = { ends: 0, unknown: 1, longer: 2, repair: 3 };

/** Sorts the worst first. */
export const byWorst = (a: Wait, b: Wait): number => RANKS[b.kind] - RANKS[a.kind] || (b.ms ?? 0) - (a.ms ?? 0);

export const isWithin = ({ kind, ms }: Wait, budgetMs: number): boolean => kind === 'ends' && ms <= budgetMs;

/** An election of ZooKeeper takes longer on Apache too, but HDFS does not wait for it. */
const delaying = (failure: FailureName, additions: readonly Addition[]): readonly Addition[] =>
  failureOf(failure).measured === 'ensemble' ? [] : additions;

export const addedMs = (failure: FailureName, additions: readonly Addition[]): number =>
  delaying(failure, additions).reduce((sum, { mostMs }) => sum + mostMs, 0);

/** Times are shown and judged in tenths of a second. */
const ending = (ms: number): Wait => ({ kind: 'ends', ms: 100 * Math.round(ms / 100) });

/** The time without writes of one run. */
export function waitOf(answer: Answer, moreMs = 0): Wait {
  if ('error' in answer) return { kind: 'unknown' };
  const { outageMs, needsRepair, limitMs } = answer.sample;
  if (outageMs !== undefined) return ending(outageMs + moreMs);
  return needsRepair === true ? { kind: 'repair' } : { kind: 'longer', ms: limitMs };
}

function clientWaitOf(answer: Answer, moreMs: number): Wait {
  const outage = waitOf(answer, moreMs);
  if ('error' in answer || outage.kind !== 'ends') return outage;
  const { application, outageMs = 0 } = answer.sample;
  if (application === undefined) return { kind: 'unknown' };
  if (application.ms === undefined) return { kind: 'longer', ms: Math.round(outageMs) + CLIENT_LIMIT_MS };
  // The client of a run can miss a short outage between two writes.
  return ending(Math.max(application.ms, outageMs) + moreMs);
}

/** The old active can serve during the first phases of a failover. That time is left out. */
function phasesOf({ phases, outageMs = 0 }: Sample, additions: readonly Addition[]): WorstCase['worstPhases'] {
  let leftMs = outageMs;
  const lengths = PHASES.toReversed().map((phase) => {
    const ownMs = Math.min(leftMs, phases[phase] ?? 0);
    leftMs -= ownMs;
    const added = additions.filter((addition) => addition.phase === phase);
    return { phase, ms: Math.round(added.reduce((sum, { mostMs }) => sum + mostMs, ownMs)) };
  });
  return lengths.filter(({ ms }) => ms > 0).reverse();
}

export function worstCaseOf(
  failure: FailureName,
  answers: readonly Answer[],
  additions: readonly Addition[],
): WorstCase {
  const moreMs = addedMs(failure, additions);
  const [slowest] = answers.toSorted((a, b) => byWorst(waitOf(a), waitOf(b)));
  const [clientWait = { kind: 'unknown' }] = answers.map((answer) => clientWaitOf(answer, moreMs)).sort(byWorst);
  const withoutWrites: Wait = slowest === undefined ? { kind: 'unknown' } : waitOf(slowest, moreMs);
  const hasPhases = slowest !== undefined && 'sample' in slowest && withoutWrites.kind === 'ends';
  const worstPhases = hasPhases ? phasesOf(slowest.sample, delaying(failure, additions)) : [];
  return { failure, withoutWrites, clientWait, worstPhases };
}
