/** What is predicted of a configuration: its failures with their times and keys, a varied key, and the findings. */
import type { ReleaseBugs } from '../bugs/release-bugs.js';
import { CHECK_INTERVAL } from '../base/timer-keys.js';
import type { Drafted } from '../cluster/plan/draft.js';
import { zooFileFor } from '../config/ensemble.js';
import { PHASES, type Phase } from '../account/failover.js';
import type { FailureName } from './failure-name.js';
import { failureOf } from './failure.js';
import type { Finding, Where } from './finding.js';
import type { Advice } from './advice.js';
import type { Verdict } from './budget.js';
import type { Answer } from './runs.js';
import type { Simulation } from './simulation.js';
import { worstCaseOf, type Wait, type WorstCase } from './wait.js';
import { additionsOf, APPLICATION_KEYS, unseenKeys, type Addition } from './apache.js';
import { keysInEffect } from './roles.js';
import { outcomeOf, type Outcome, type Sample } from './sample.js';
import type { Scale } from './scale.js';
import { hadoopWhere, shownWhere, zooWhere, type Subject } from './subject.js';

/** A key with what it says here. `unseen`: not in a simulated run. */
export interface Governing extends Where {
  readonly unseen: boolean;
  /** What else than a file says it: a profile, the command line. */
  readonly source: string;
}

export interface PhaseGoverned {
  readonly phase: Phase;
  readonly keys: readonly Governing[];
}

export interface Predicted extends WorstCase {
  readonly title: string;
  /** What the time means, where it is not the time to the next write. */
  readonly meaning: string | undefined;
  /** No timer ends this outage. If the active NameNode aborts, `outcome.total` has the time until then. */
  readonly lastsUntilRepair: boolean;
  readonly outcome: Outcome;
  readonly governed: readonly PhaseGoverned[];
  /** For how long an application waits beyond that. */
  readonly applicationKeys: readonly Governing[];
  /** What Apache's programs add. */
  readonly additions: readonly Addition[];
  /** Why there is no time: the first error of a run. */
  readonly error: string | undefined;
  /** The time without writes in a live lab, if that was requested. */
  readonly measured?: Wait | undefined;
  /** Why `measured` is unknown. */
  readonly measureError?: string | undefined;
}

export interface VariedPoint {
  readonly value: string;
  readonly outcome: Outcome;
  readonly error: string | undefined;
}

export interface Varied {
  readonly key: string;
  readonly failures: readonly {
    readonly failure: FailureName;
    readonly title: string;
    readonly points: readonly VariedPoint[];
  }[];
}

export interface Report {
  readonly source: string;
  readonly nameservice: string | undefined;
  /** The release of Hadoop whose defaults are assumed, such as `3.3.6`. */
  readonly hadoop: string;
  /** The namespace size and edit rate that are assumed. What grows with them is in `additions`, not in `outcome`. */
  readonly scale: Scale;
  readonly profile: string;
  readonly hosts: number;
  readonly runs: number;
  readonly seed: number;
  /** What was left out of the simulation, and why. */
  readonly notes: readonly string[];
  readonly predicted: readonly Predicted[];
  readonly varied: Varied | undefined;
  readonly findings: readonly Finding[];
  /** One entry for each release that was specified. These are not findings. */
  readonly knownBugs: readonly ReleaseBugs[];
  /** Present if a budget was specified. */
  readonly budget?: Verdict | undefined;
  /** Present if a simulated outage is longer than its budget. */
  readonly advice?: Advice | undefined;
  /** What ran the roles of the measurements, such as `Hadoop 3.5.0`. */
  readonly measuredOn?: string | undefined;
}

export const samplesOf = (answers: readonly Answer[]): readonly Sample[] =>
  answers.flatMap((answer) => ('sample' in answer ? answer.sample : []));

/** The first error, with its remedy. */
export function errorOf(answers: readonly Answer[]): string | undefined {
  const [error] = answers.flatMap((answer) => ('error' in answer ? answer.error : []));
  return error && [error.text, error.remedy ?? []].flat().join('; ');
}

export function predictedOf(
  { drafted, subject, scale }: Simulation,
  failure: FailureName,
  answers: readonly Answer[],
): Predicted {
  const { title, meaning } = failureOf(failure);
  const { conf } = drafted.cluster;
  const samples = samplesOf(answers);
  const additions = additionsOf(failure, conf.getTimeMs(CHECK_INTERVAL), scale);
  const worst = worstCaseOf(failure, answers, additions);
  const isPingTimeout = !conf.getBoolean('ipc.client.ping');
  return {
    ...worst,
    title,
    meaning,
    lastsUntilRepair: worst.withoutWrites.kind === 'repair',
    outcome: outcomeOf(samples),
    governed: PHASES.flatMap((phase) => {
      const seen = new Set(samples.flatMap(({ keys }) => keys?.[phase] ?? []));
      const keys = [...seen, ...unseenKeys(failure, phase)].flatMap((key) =>
        keysInEffect(subject.roles, key, drafted.draft.nameservice).map((inEffect) =>
          governingOf(drafted, subject, inEffect, !seen.has(key)),
        ),
      );
      return keys.length === 0 ? [] : { phase, keys };
    }),
    applicationKeys: [...APPLICATION_KEYS, ...(isPingTimeout ? ['ipc.client.ping', 'ipc.ping.interval'] : [])].map(
      (key) => governingOf(drafted, subject, key, false),
    ),
    additions,
    error: errorOf(answers),
  };
}

export function governingOf(
  { cluster: { conf }, ensemble, draft }: Drafted,
  { zoo }: Subject,
  key: string,
  unseen: boolean,
): Governing {
  if (!Object.hasOwn(ZOO_DEFAULTS, key))
    return { ...shownWhere(hadoopWhere(conf, key)), unseen, source: conf.sourceOf(key) };
  const host = ensemble.servers[0]?.host ?? draft.hosts[0]!.name;
  const file = zooFileFor(ensemble, host)!;
  const where = zooWhere(file, key, ZOO_DEFAULTS[key]);
  const own = file.properties.get(key);
  // The lab fills in what the user's zoo.cfg lacks, and writes one where there is none.
  if (own !== undefined && own.line > 0 && !zoo.some((written) => written.file.properties.has(key)))
    return { ...where, file: undefined, line: undefined, unseen, source: 'default' };
  return {
    ...where,
    file: where.line === undefined ? undefined : where.file,
    unseen,
    source: own === undefined ? 'default' : own.line === 0 ? own.file : `${own.file}: line ${own.line}`,
  };
}

const ZOO_DEFAULTS: Readonly<Record<string, string>> = { tickTime: '3000', initLimit: '10', syncLimit: '5' };
