/** A cluster that can be simulated, and the runs that each of its failures gets. */
import type { Drafted } from '../cluster/plan/draft.js';
import type { FailureName } from './failure-name.js';
import { failureOf, type Failure } from './failure.js';
import type { Pool } from './runs.js';
import type { Job } from './sample.js';
import type { Scale } from './scale.js';
import type { Subject } from './subject.js';
import { timingOf, type Timing } from './timing.js';

export interface Simulation {
  readonly subject: Subject;
  readonly drafted: Drafted;
  readonly scale: Scale;
  /** Those of the requested failures that can occur in this cluster. */
  readonly failures: readonly FailureName[];
  readonly pool: Pool;
  jobsOf(failure: Failure['name']): readonly Job[];
}

/** A pause begins at the worst moment. Only the session can differ between the NameNodes, which then take turns. */
function timingsOf(failure: Failure['name'], runs: number, nameNodes: number): readonly Timing[] {
  const { measured, timer } = failureOf(failure);
  if (measured !== 'pause') return Array.from({ length: runs }, (_, index) => timingOf(failure, index, runs));
  const turns = timer === 'session' ? nameNodes : 1;
  return Array.from({ length: turns }, (_, turn) => ({ quantile: 0, turn, hitsLeader: false, backOff: 0.75 }));
}

/** The first job has the seed of `common`, and the others follow. */
export function jobsOf(
  common: Omit<Job, 'failure' | 'timing'>,
  failure: Failure['name'],
  runs: number,
  nameNodes: number,
): readonly Job[] {
  const omitsClient = failure === 'zkfc-pause' || failure === 'network-pause';
  return timingsOf(failure, runs, nameNodes).map((timing, index) => ({
    ...common,
    failure,
    timing,
    seed: common.seed + index,
    omitsClient,
  }));
}
