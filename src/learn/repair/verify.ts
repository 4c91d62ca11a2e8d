/** The final test of a repair. It reports only what failed, never why. */
import { hash } from 'node:crypto';
import { killActiveIn } from '../../api/kill-active.js';
import { LabError } from '../../base/errors.js';
import type { Lab } from '../../cluster/plan/plan.js';
import type { Solution } from '../player/progress.js';
import { reopened } from './build.js';
import { failedReads, settledStates } from './examine.js';
import type { Exercise } from './exercise.js';

export type Failure =
  | { readonly failed: 'daemons'; readonly running: number; readonly all: number }
  | { readonly failed: 'serving' | 'failover' }
  | { readonly failed: 'files'; readonly hosts: readonly string[] };

const FAILOVER_LIMIT_MS = 60_000;

async function failureOf(lab: Lab, exercise: Exercise, signal: AbortSignal): Promise<Failure | undefined> {
  const states = await settledStates(lab, exercise, signal);
  const running = states.filter(({ isRunning }) => isRunning).length;
  if (running < states.length) return { failed: 'daemons', running, all: states.length };
  if (states.some(({ isWell }) => !isWell)) return { failed: 'serving' };
  const hosts = (await failedReads(lab, exercise)).map(({ host }) => host);
  return hosts.length > 0 ? { failed: 'files', hosts } : undefined;
}

/** Kills the active twice, because a mistake on one host shows only when its NameNode has to take over. */
async function failoversOf(lab: Lab, signal: AbortSignal): Promise<Solution['failovers'] | undefined> {
  const quiet = { say: () => {}, onRecording: () => {} };
  const request = { target: 'active', rounds: 2, limitMs: FAILOVER_LIMIT_MS, ns: undefined, signal } as const;
  try {
    const { rounds, error } = await killActiveIn(reopened(lab), { ...request, ...quiet });
    const results = rounds.map(({ result }) => result);
    if (error !== undefined || !results.every(({ passed, failedOver }) => passed && failedOver)) return undefined;
    return results.map(({ from, to, outageMs, hdfsAcknowledged, missing, times }) => ({
      from,
      to,
      outageMs: Math.round(outageMs),
      acknowledged: hdfsAcknowledged,
      lost: missing.length,
      phasesMs: times?.phases ?? {},
    }));
  } catch (error) {
    // Its message would name the cause.
    if (error instanceof LabError && !signal.aborted) return undefined;
    throw error;
  }
}

/** `onFailover` is called before the active is killed. */
export async function verify(
  lab: Lab,
  exercise: Exercise,
  onFailover: () => void,
  signal: AbortSignal,
): Promise<Failure | Solution> {
  const before = await failureOf(lab, exercise, signal);
  if (before !== undefined) return before;
  onFailover();
  const failovers = await failoversOf(lab, signal);
  if (failovers === undefined) return { failed: 'failover' };
  return (
    (await failureOf(lab, exercise, signal)) ?? {
      at: new Date().toISOString(),
      mistakes: exercise.mistakes.map(({ truth }) => truth.description),
      failovers,
      files: Object.entries(exercise.data).map(([path, text]) => ({ path, sha256: hash('sha256', text) })),
    }
  );
}
