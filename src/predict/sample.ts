/** One measured failure, and what many of them say together. */
import { percentile } from '../base/percentile.js';
import type { KeyOverrides } from '../cluster/plan/draft.js';
import type { Profile } from '../config/profile.js';
import { PHASES, type Phase } from '../account/failover.js';
import type { Failure } from './failure.js';
import type { Timing } from './timing.js';

/** How long a run waits for the application after HDFS serves again. */
export const CLIENT_LIMIT_MS = 120_000;

export interface Job {
  /** Topology, or directory. */
  readonly source: string;
  readonly profile: Profile | undefined;
  readonly keys: KeyOverrides;
  readonly failure: Failure['name'];
  readonly seed: number;
  readonly timing: Timing;
  /** The release whose defaults apply. */
  readonly hadoop: string;
  /** The one that fails. No other is simulated. */
  readonly nameservice?: string | undefined;
  /** Saves the time that it takes to wait for an application. */
  readonly omitsClient?: boolean | undefined;
}

export interface Sample {
  /** Undefined: not within the limit. */
  readonly totalMs: number | undefined;
  /** So long it was waited. */
  readonly limitMs: number;
  /** The time in which no NameNode acknowledged a write. Absent if that did not end. */
  readonly outageMs?: number | undefined;
  /** Set for an outage that did not end, although no timer and no command was still running. */
  readonly needsRepair?: boolean | undefined;
  /** Of a pause: when a failover became certain, counted from its start. Absent if it caused none. */
  readonly failsOverAfterMs?: number | undefined;
  /** Undefined where it left no trace: it is counted into the next one. */
  readonly phases: Readonly<Partial<Record<Phase, number>>>;
  /** The keys that governed each phase, also of a failover that did not finish. */
  readonly keys?: Readonly<Partial<Record<Phase, readonly string[]>>>;
  /**
   * How long after it was stopped a connected application, with the client settings of the configuration, wrote again;
   * `ms` undefined: not within two minutes. Absent: there is nothing to wait for.
   */
  readonly application?: { readonly ms: number | undefined };
}

export interface Spread {
  readonly count: number;
  readonly least: number;
  readonly p5: number;
  readonly median: number;
  readonly mean: number;
  readonly p95: number;
  readonly most: number;
}

/** Undefined of nothing. Between two values the percentile lies between them. */
export function spreadOf(values: readonly number[]): Spread | undefined {
  if (values.length === 0) return undefined;
  const sorted = [...values].sort((a, b) => a - b);
  const at = (share: number): number => percentile(sorted, share);
  return {
    count: sorted.length,
    least: sorted[0]!,
    p5: at(0.05),
    median: at(0.5),
    mean: sorted.reduce((sum, value) => sum + value, 0) / sorted.length,
    p95: at(0.95),
    most: sorted.at(-1)!,
  };
}

/** Of one failure under one configuration. */
export interface Outcome {
  readonly runs: number;
  /** Runs that came to an end within the limit. */
  readonly ended: number;
  readonly limitMs: number;
  /** Undefined: none ended. */
  readonly total: Spread | undefined;
  /** The time without writes, in the runs in which it ended. */
  readonly outage: Spread | undefined;
  readonly phases: readonly { readonly phase: Phase; readonly spread: Spread }[];
  /** Of `waited` runs in which an application had to wait, it wrote again in those that `spread` counts. */
  readonly application: { readonly waited: number; readonly spread: Spread | undefined };
}

export function outcomeOf(samples: readonly Sample[]): Outcome {
  const total = samples.flatMap(({ totalMs }) => totalMs ?? []);
  const waited = samples.flatMap(({ application }) => application ?? []);
  return {
    runs: samples.length,
    ended: total.length,
    limitMs: Math.max(0, ...samples.map(({ limitMs }) => limitMs)),
    total: spreadOf(total),
    outage: spreadOf(samples.flatMap(({ outageMs }) => outageMs ?? [])),
    phases: PHASES.flatMap((phase) => {
      const spread = spreadOf(samples.flatMap(({ phases }) => phases[phase] ?? []));
      return spread === undefined ? [] : [{ phase, spread }];
    }),
    application: { waited: waited.length, spread: spreadOf(waited.flatMap(({ ms }) => ms ?? [])) },
  };
}
