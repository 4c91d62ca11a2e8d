/** For a missed budget: the change of the timers that meets it and its price, or what prevents that. */
import { PHASES, type Phase } from '../account/failover.js';
import { CHECK_INTERVAL, isInTicks } from '../base/timer-keys.js';
import { additionsOf, type Addition } from './apache.js';
import type { Budget } from './budget.js';
import type { FailureName } from './failure-name.js';
import { PAUSE_NAMES, type PauseName } from './failure.js';
import { governingOf, samplesOf, type Governing } from './prediction.js';
import type { Answer } from './runs.js';
import type { Job } from './sample.js';
import { floorsOf, smallestChange, type Misses, type Values } from './search.js';
import type { Simulation } from './simulation.js';
import { timersOf, type Timer } from './timers.js';
import { addedMs, byWorst, isWithin, waitOf, worstCaseOf, type Wait, type WorstCase } from './wait.js';

export interface Change {
  /** The key with its present value and place. */
  readonly from: Governing;
  readonly value: string;
  readonly risk: string;
}

/** The longest pause that causes no failover, whenever it begins. */
export interface SurvivedPause {
  readonly pause: PauseName;
  readonly before: Wait;
  readonly after: Wait;
}

/** A failure that misses its budget even with every timer at its floor. The times are those at the floors. */
export interface Obstacle extends Omit<WorstCase, 'clientWait'> {
  readonly timers: readonly { readonly key: string; readonly value: string; readonly whyNoLower: string }[];
  /** What Apache's daemons add, which no timer changes. */
  readonly addedMs: number;
  /** The phase that does not end, if that is known. */
  readonly stopsIn: Phase | undefined;
}

export type Advice =
  | {
      readonly isPossible: true;
      readonly changes: readonly Change[];
      readonly after: readonly WorstCase[];
      readonly pauses: readonly SurvivedPause[];
    }
  | { readonly isPossible: false; readonly obstacles: readonly Obstacle[] };

interface Run {
  readonly failure: FailureName;
  readonly job: Job;
}

/** Apache's ZooKeeper client waits up to this long before it reconnects. So can TCP, before it sends again. */
const RECONNECT_MS = 1000;

class Adviser {
  readonly #simulation: Simulation;
  readonly #budget: Budget;
  readonly #timers: readonly Timer[];

  constructor(simulation: Simulation, budget: Budget, timers: readonly Timer[]) {
    this.#simulation = simulation;
    this.#budget = budget;
    this.#timers = timers;
  }

  async advise(): Promise<Advice | undefined> {
    const { failures } = this.#simulation;
    const floors = floorsOf(this.#timers);
    const runs: Run[] = [];
    // The search follows only each failure's slowest run. If another one misses afterwards, it is repeated with that.
    for (let values: Values = new Map(); ;) {
      const missed = await this.#slowestMisses(values);
      if (missed.length === 0 && runs.length === 0) return undefined;
      if (missed.length === 0)
        return {
          isPossible: true,
          changes: this.#changesOf(values),
          after: await Promise.all(failures.map((failure) => this.#worstCase(failure, values))),
          pauses: await Promise.all(PAUSE_NAMES.map((pause) => this.#survived(pause, values))),
        };
      const isRepeated = missed.every(({ job }) => runs.some((run) => JSON.stringify(run.job) === JSON.stringify(job)));
      runs.push(...missed);
      const hopeless = await this.#misses(floors, runs, 0);
      if (hopeless.length > 0) return { isPossible: false, obstacles: await this.#obstacles(hopeless, floors) };
      if (isRepeated) throw new Error(`the search does not converge for ${missed.map(({ failure }) => failure)}`);
      values = await smallestChange(this.#timers, runs, this.#misses, Math.max(...this.#budget.values()));
    }
  }

  #additions(failure: FailureName, values: Values): readonly Addition[] {
    const { drafted, scale } = this.#simulation;
    return additionsOf(failure, values.get(CHECK_INTERVAL) ?? drafted.cluster.conf.getTimeMs(CHECK_INTERVAL), scale);
  }

  #answer(job: Job, values: Values): Promise<Answer> {
    const changed = Object.fromEntries([...values].map(([key, value]) => [key, String(value)]));
    const keys = values.size === 0 ? job.keys : { ...job.keys, hadoop: { ...job.keys.hadoop, ...changed } };
    return this.#simulation.pool.run({ ...job, keys });
  }

  async #wait({ failure, job }: Run, values: Values): Promise<Wait> {
    return waitOf(await this.#answer(job, values), addedMs(failure, this.#additions(failure, values)));
  }

  readonly #misses: Misses<Run> = async (values, runs, marginMs) => {
    const waits = await Promise.all(
      runs.map(({ failure, job }) => this.#wait({ failure, job: { ...job, omitsClient: true } }, values)),
    );
    return runs.filter(({ failure }, index) => {
      const wait = waits[index] ?? { kind: 'unknown' };
      return !isWithin(wait, (this.#budget.get(failure) ?? Infinity) - marginMs);
    });
  };

  /** The slowest run of each failure that misses its budget. */
  async #slowestMisses(values: Values): Promise<readonly Run[]> {
    const judged = [...this.#budget].filter(([failure]) => this.#simulation.failures.includes(failure));
    const slowest = judged.map(async ([failure, budgetMs]) => {
      const timed = this.#simulation.jobsOf(failure).map(async (job) => ({
        failure,
        job,
        wait: await this.#wait({ failure, job }, values),
      }));
      const missed = (await Promise.all(timed)).filter(({ wait }) => !isWithin(wait, budgetMs));
      return missed.sort((a, b) => byWorst(a.wait, b.wait)).slice(0, 1);
    });
    return (await Promise.all(slowest)).flat();
  }

  async #worstCase(failure: FailureName, values: Values): Promise<WorstCase> {
    const answers = await Promise.all(this.#simulation.jobsOf(failure).map((job) => this.#answer(job, values)));
    return worstCaseOf(failure, answers, this.#additions(failure, values));
  }

  #changesOf(values: Values): readonly Change[] {
    const { drafted, subject } = this.#simulation;
    return this.#timers
      .filter(({ key }) => values.has(key))
      .map(({ key, risk }) => ({ from: governingOf(drafted, subject, key, false), value: `${values.get(key)}`, risk }));
  }

  async #survived(pause: PauseName, values: Values): Promise<SurvivedPause> {
    const shortest = async (changed: Values): Promise<Wait> => {
      const answers = await Promise.all(this.#simulation.jobsOf(pause).map((job) => this.#answer(job, changed)));
      if (answers.some((answer) => 'error' in answer)) return { kind: 'unknown' };
      const samples = samplesOf(answers);
      const ms = Math.min(...samples.map(({ totalMs }) => totalMs ?? Infinity));
      if (ms === Infinity) return { kind: 'longer', ms: Math.min(...samples.map(({ limitMs }) => limitMs)) };
      return { kind: 'ends', ms: Math.max(0, pause === 'gc-pause' ? ms : ms - RECONNECT_MS) };
    };
    const [before, after] = await Promise.all([shortest(new Map()), shortest(values)]);
    return { pause, before, after };
  }

  async #obstacles(runs: readonly Run[], floors: Values): Promise<readonly Obstacle[]> {
    const obstacles = [...Map.groupBy(runs, ({ failure }) => failure)].map(async ([failure, own]) => {
      const answers = await Promise.all(own.map(({ job }) => this.#answer({ ...job, omitsClient: true }, floors)));
      const additions = this.#additions(failure, floors);
      const { withoutWrites, worstPhases } = worstCaseOf(failure, answers, additions);
      const governed = samplesOf(answers).flatMap(({ keys }) => keys ?? []);
      const keys = new Set(governed.flatMap((byPhase) => Object.values(byPhase).flat()));
      const ends = withoutWrites.kind === 'ends';
      return {
        failure,
        withoutWrites,
        worstPhases,
        timers: ends ? [...keys].flatMap((key) => this.#atFloor(key)) : [],
        addedMs: addedMs(failure, additions),
        stopsIn: ends ? undefined : PHASES.findLast((phase) => governed.some((byPhase) => phase in byPhase)),
      };
    });
    return (await Promise.all(obstacles)).sort((a, b) => byWorst(a.withoutWrites, b.withoutWrites));
  }

  #atFloor(plainKey: string): Obstacle['timers'] {
    const own = this.#timers.filter((timer) => timer.plainKey === plainKey);
    if (own.length > 0) return own.map(({ key, floor, whyNoLower }) => ({ key, value: `${floor}`, whyNoLower }));
    const { value = '' } = governingOf(this.#simulation.drafted, this.#simulation.subject, plainKey, false);
    const whyNoLower =
      plainKey === 'tickTime' || isInTicks(plainKey)
        ? 'it affects every client of ZooKeeper, so it is not searched; try a value with --set'
        : 'it is not searched; try a value with --set';
    return [{ key: plainKey, value, whyNoLower }];
  }
}

/** Undefined if every simulated failure is within its budget. */
export async function advise(simulation: Simulation, budget: Budget): Promise<Advice | undefined> {
  return new Adviser(simulation, budget, await timersOf(simulation.subject, simulation.drafted)).advise();
}
