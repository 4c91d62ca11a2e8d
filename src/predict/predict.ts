/** Runs what a prediction needs and puts it together. Printing is the command line's business. */
import { noNameservice, seenBy } from '../base/cluster-map.js';
import { hasCode, LabError } from '../base/errors.js';
import { checkOptionLimit } from '../base/limits.js';
import { draftPlan, type Drafted, type KeyOverrides } from '../cluster/plan/draft.js';
import { nameNodesOfPlan, observersOfPlan } from '../cluster/plan/plan.js';
import { PRODUCTS } from '../cluster/plan/releases.js';
import { unknownClasses } from '../config/hadoop/class-names.js';
import { JOURNAL_RESOLUTION, resolvesJournalNames } from '../config/hadoop/later-settings.js';
import { suffixesOf } from '../config/hadoop/names.js';
import { withoutHa } from '../config/hadoop/without-ha.js';
import type { Profile } from '../config/profile.js';
import { judge, type Budget } from './budget.js';
import type { FailureName } from './failure-name.js';
import { failureOf } from './failure.js';
import { findingsOf } from './findings.js';
import { chosenVersion, knownBugsOf } from './known-bugs.js';
import {
  errorOf,
  predictedOf,
  samplesOf,
  type Predicted,
  type Report,
  type Varied,
  type VariedPoint,
} from './prediction.js';
import { refusalsOf } from './refusals.js';
import { keysInEffect } from './roles.js';
import { Pool, type Measurer } from './runs.js';
import { outcomeOf } from './sample.js';
import { slowActivation } from './rules/health.js';
import { commandsNotRun, runsSshFence } from './rules/fencing.js';
import { hasOnlyObservers, laterZooKeys } from './rules/later-releases.js';
import { scaleOf } from './scale.js';
import { jobsOf, type Simulation } from './simulation.js';
import { readSubject, type Subject } from './subject.js';
import { parseVariation, withValue, type Variation } from './vary.js';
import { replacedLines } from '../base/replaced-keys.js';
import { replacedByProfile } from '../cluster/replaced-by-profile.js';

/** Callbacks that receive the parts of a prediction as soon as they are known. */
export interface PredictListener {
  /** Receives the findings and notes before the first simulated run. */
  readonly onFindings?: (report: Report) => void;
  /** Receives the number of runs that the search for advice has made. */
  readonly onSearch?: (runs: number) => void;
  /** Receives a line about each step of a measurement. */
  readonly onMeasure?: (text: string) => void;
}

export interface PredictOptions extends PredictListener {
  /** Topology, or directory. */
  readonly source: string;
  readonly profile?: Profile | undefined;
  /** The release whose defaults apply. */
  readonly hadoop?: string | undefined;
  /** Selects the known bugs, and the keys of zoo.cfg that have an effect. */
  readonly zookeeper?: string | undefined;
  /** Supplies `${env.NAME}` and the JVM flags. */
  readonly env: NodeJS.ProcessEnv;
  readonly namespaceSize?: number | undefined;
  readonly editRate?: number | undefined;
  /** Of several, the one that fails; default: the first with a second NameNode. */
  readonly nameservice?: string | undefined;
  readonly failures: readonly FailureName[];
  /** Of each failure; 0: findings alone. */
  readonly runs: number;
  /** Of the first run; the others follow. */
  readonly seed: number;
  readonly threads: number;
  /** `KEY=a..b[:steps]` */
  readonly vary?: string | undefined;
  /** Values that override the files. */
  readonly keys?: KeyOverrides | undefined;
  readonly budget?: Budget | undefined;
  /** Adds the times of live labs to the report. */
  readonly measure?: ((report: Report) => Promise<Report>) | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly begin: () => Measurer;
  readonly onProgress?: (done: number, all: number) => void;
}

/** Rejects LabError: `USAGE` of the variation, `BAD_CONFIG` without HA, and what readSubject rejects with. */
export async function predict(options: PredictOptions): Promise<Report> {
  const { source, profile, seed, namespaceSize = 0, editRate = 0 } = options;
  const subject = await readSubject(source, options.hadoop, options.env, options.keys);
  const { version: hadoop, defaults } = subject.release;
  const variation = options.vary === undefined ? undefined : parseVariation(options.vary, suffixesOf(subject.conf));
  const total = options.runs * options.failures.length * (variation?.values.length ?? 1);
  checkOptionLimit('runs', total, `--runs ${options.runs} for every failure and value makes ${total} runs`);
  const tooLarge = subject.refused.find((error) => hasCode(error, 'TOO_LARGE'));
  if (tooLarge !== undefined) throw tooLarge;
  const withHa = subject.services.find(({ nameNodeIds }) => nameNodeIds.length > 1);
  const nameservice = options.nameservice ?? (withHa ?? subject.services[0])?.id;
  const known = subject.services.map(({ id }) => id);
  if (nameservice !== undefined && !known.includes(nameservice)) throw noNameservice(nameservice, known.join(', '));
  // The simulated NameNodes would start as standbys.
  const neverServes = subject.services.some(
    (service) => service.id === nameservice && service.automaticFailover && hasOnlyObservers(subject, service),
  );
  const runs = neverServes ? 0 : options.runs;
  const zooKeeper = chosenVersion(subject, options, 'zookeeper') ?? PRODUCTS.zookeeper.example;
  const refused: LabError[] = [];
  const draftWith = (overrides: KeyOverrides): Promise<Drafted | undefined> =>
    draftPlan(source, { profile, keys: overrides, defaults, env: options.env }).catch((error: unknown) => {
      if (!(error instanceof LabError) || error.code === 'TOO_LARGE') throw error;
      refused.push(error);
      return undefined;
    });
  const whole = await draftWith(options.keys ?? {});
  const only = whole === undefined ? onlyOf(subject, nameservice) : undefined;
  const keys = { ...options.keys, hadoop: { ...options.keys?.hadoop, ...only } };
  const usable = only === undefined ? whole : await draftWith(keys);
  const drafted = usable && { ...usable, draft: seenBy(usable.draft, nameservice ?? usable.draft.nameservice) };
  if (whole !== undefined) refused.push(...(await refusalsOf(whole)));
  const standby = subject.roles.nameNodes.find(({ nameserviceId }) => nameserviceId === nameservice);
  const scale = scaleOf({ namespaceSize, editRate }, standby?.config);
  if (drafted?.cluster.nameservices.find(({ id }) => id === drafted.draft.nameservice)?.nameNodes.length === 1)
    throw withoutHa(subject.conf);
  const automatic = options.failures.filter(
    (name) => drafted?.draft.automaticFailover === true || !failureOf(name).needsZkfc,
  );
  const isStandalone = drafted !== undefined && drafted.ensemble.servers.length < 2;
  const failures = automatic.filter((name) => !isStandalone || name !== 'zookeeper-leader-killed');
  const profileInForce = drafted?.draft.profile ?? profile ?? 'production';
  const overridden = Object.keys({ ...options.keys?.hadoop, ...options.keys?.zoo });
  const notes = [
    ...(overridden.length === 0 ? [] : [`the results assume the values of --set for ${overridden.join(', ')}`]),
    ...subject.notes,
    ...(runs < options.runs ? ['no times are predicted, because no NameNode becomes active with these files'] : []),
    ...(runs > 0 && resolvesJournalNames(subject.conf)
      ? [`each name in the journal's address is simulated as one JournalNode, despite ${JOURNAL_RESOLUTION}`]
      : []),
    ...replacedLines(profileInForce, replacedByProfile(profileInForce, { topology: source })),
    ...(/^\d+\.\d+\./.test(options.hadoop ?? '') && options.hadoop !== hadoop
      ? [`the defaults of Hadoop ${hadoop} are used for ${options.hadoop}`]
      : []),
    ...(runs > 0 && subject.release.gaps !== undefined
      ? [`the roles are simulated as 3.3.6: the code of ${hadoop} and its ZooKeeper 3.4 client are not modelled`]
      : []),
    ...(runs > 0 && unknownClasses(subject.conf).some(({ failsInLab }) => failsInLab)
      ? ['the configured proxy provider is unknown: application times assume ConfiguredFailoverProxyProvider']
      : []),
    ...(runs === 0 ? [] : commandsNotRun(subject)).map(
      (command) => `shell(${command}) is not run: it is assumed to succeed immediately, so add its duration`,
    ),
    ...(runsSshFence(subject)
      ? ["sshfence fails without fuser: it is assumed that the NameNodes' hosts have it (package psmisc)"]
      : []),
    ...(drafted !== undefined && automatic.length < options.failures.length
      ? ['automatic failover is disabled, so failures that need a manual failover are omitted']
      : []),
    ...(runs > 0 && failures.length < automatic.length
      ? ['zookeeper-leader-killed is left out: with fewer than two ZooKeeper servers there is no leader election']
      : []),
  ];
  const head: Report = {
    source,
    nameservice,
    hadoop,
    scale,
    profile: profileInForce,
    hosts: drafted?.draft.hosts.length ?? 0,
    runs,
    seed,
    notes,
    predicted: [],
    varied: undefined,
    findings: findingsOf(subject, refused, [slowActivation(scale), laterZooKeys(zooKeeper)]),
    knownBugs: knownBugsOf(subject, options),
  };
  options.onFindings?.(head);
  // A failure that cannot occur in this cluster is within any budget. One that needs an operator is not.
  const isJudged = (failure: FailureName): boolean => failures.includes(failure) || !automatic.includes(failure);
  const budget = options.budget && new Map([...options.budget].filter(([failure]) => isJudged(failure)));
  let report = head;
  if (drafted !== undefined && runs > 0) {
    const nameNodes = nameNodesOfPlan(drafted.draft).length - observersOfPlan(drafted.draft).length;
    const common = { source, profile, keys, seed, hadoop, nameservice };
    const jobs: Simulation['jobsOf'] = (failure) => jobsOf(common, failure, runs, nameNodes);
    const simulation = { subject, drafted, scale, failures, jobsOf: jobs };
    report = { ...head, ...(await simulateAll(simulation, variation, { ...options, budget })) };
    report = (await options.measure?.(report)) ?? report;
  }
  return budget === undefined ? report : { ...report, budget: judge(budget, report.predicted, report.findings) };
}

async function simulateAll(
  cluster: Omit<Simulation, 'pool'>,
  variation: Variation | undefined,
  options: PredictOptions,
): Promise<Partial<Report>> {
  const { failures } = cluster;
  const all = failures.flatMap(cluster.jobsOf).length * (variation?.values.length ?? 1);
  const pool = new Pool(options.begin, options.threads, (done) => {
    options.signal?.throwIfAborted();
    if (done <= all) options.onProgress?.(done, all);
    else options.onSearch?.(done - all);
  });
  const simulation = { ...cluster, pool };
  try {
    if (variation !== undefined) return { varied: await variedOf(simulation, variation) };
    const rowOf = async (failure: FailureName): Promise<Predicted> =>
      predictedOf(simulation, failure, await Promise.all(cluster.jobsOf(failure).map((job) => pool.run(job))));
    const predicted = await Promise.all(failures.map(rowOf));
    if (options.budget === undefined || predicted.some(({ error }) => error !== undefined)) return { predicted };
    return { predicted, advice: await (await import('./advice.js')).advise(simulation, options.budget) };
  } finally {
    await pool.close();
  }
}

async function variedOf(simulation: Simulation, variation: Variation): Promise<Varied> {
  const { subject, drafted, failures, pool } = simulation;
  const inEffect = keysInEffect(subject.roles, variation.key, drafted.draft.nameservice);
  const pointOf = async (failure: FailureName, value: string): Promise<VariedPoint> => {
    const jobs = simulation.jobsOf(failure);
    const answers = await Promise.all(
      jobs.map((job) => pool.run({ ...job, keys: withValue(job.keys, variation, value, inEffect) })),
    );
    return { value, outcome: outcomeOf(samplesOf(answers)), error: errorOf(answers) };
  };
  // A thread reads the files again whenever the value changes.
  const byValue = await Promise.all(
    variation.values.map((value) => Promise.all(failures.map((failure) => pointOf(failure, value)))),
  );
  return {
    key: variation.key,
    failures: failures.map((failure, index) => ({
      failure,
      title: failureOf(failure).title,
      points: byValue.flatMap((points) => points[index] ?? []),
    })),
  };
}

/** Whether runs were requested, and one of them failed or the cluster could not be simulated at all. */
export function hasFailedRuns({ runs, hosts, predicted, varied }: Report): boolean {
  const results = [...predicted, ...(varied?.failures.flatMap(({ points }) => points) ?? [])];
  const isUnmeasured = predicted.some(({ measureError }) => measureError !== undefined);
  return (runs > 0 && hosts === 0) || isUnmeasured || results.some(({ error }) => error !== undefined);
}

/** Leaves out the other nameservices, so that a mistake in one of them does not prevent the runs. */
function onlyOf({ nameserviceIds }: Subject, nameservice: string | undefined): KeyOverrides['hadoop'] {
  if (nameserviceIds.length < 2 || nameservice === undefined) return undefined;
  return { 'dfs.internal.nameservices': nameservice };
}
