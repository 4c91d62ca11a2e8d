/**
 * A drill file: what cluster, what is done to it and when, what is to come of it, and what is to be learned. Read whole
 * before anything runs; what only a running cluster can say (whether `nn7` is there) is said then.
 */
import { isMap, isSeq } from 'yaml';
import { LabError } from '../../base/errors.js';
import { checkLimit } from '../../base/limits.js';
import type { ReplacedKeys } from '../../base/replaced-keys.js';
import { refuseNewerFormat } from '../../base/stored-format.js';
import type { ClusterTopology } from '../../cluster/cluster-files.js';
import { PROFILES, type Profile } from '../../config/profile.js';
import { readYaml, type ParsedYaml, type YamlErrorFactory } from '../../config/yaml.js';
import type { Adaptation } from '../../report/result.js';
import { expectations, type Expectation } from './expect.js';
import {
  attempt,
  Reading,
  refuse,
  refuseWord,
  TooManyProblemsError,
  top,
  type Place,
  type Problem,
} from './reading.js';
import { either, may, must, object, scalar, turned, word, type ObjectOf, type Shape } from './shape.js';
import { stepName, steps, type Step } from './steps.js';
import { count, flag, overrides, text, time } from './words.js';

export interface HdfsWorkload {
  /** Writes outstanding at a time. */
  readonly lanes: number;
  /** Pause of a lane between two writes. */
  readonly everyMs: number;
  /**
   * `patient`: asks again at once, for ever, so that an outage is measured; `configured`: with the patience of the
   * cluster's own configuration; else the NameNode that it is hard-wired to.
   */
  readonly client: string;
  /** In a Kerberized lab. Default: a ticket. */
  readonly credentials?: 'ticket' | 'token';
}

export interface FilesWorkload {
  /** Files written at a time. */
  readonly lanes: number;
  /** Mean pause between two pieces of a file. */
  readonly everyMs: number;
  readonly pieces: number;
  /** Mean length of a piece. */
  readonly bytes: number;
}

export interface DrillWorkload {
  readonly hdfs: HdfsWorkload | undefined;
  readonly files: FilesWorkload | undefined;
  readonly ensemble: { readonly everyMs: number } | undefined;
}

/** How a bundled drill runs on the user's files (own-files/adapt.ts). */
export interface Adapted extends Adaptation {
  /** How long the drill's clock may stand still after each step. 0: its time limits apply. */
  readonly graceMs: number;
  /** A command names the standby, so `$standby` means only the first of several. */
  readonly choosesStandby: boolean;
}

export interface Drill extends ReplacedKeys {
  /** The file, as messages name it. */
  readonly file: string;
  /** The contents of the file, if it holds nothing but this drill. */
  readonly text?: string;
  readonly name: string;
  readonly title: string;
  readonly lesson: string;
  readonly topology: ClusterTopology;
  /** As in `ClusterSource`. */
  readonly observers?: number;
  readonly adapted?: Adapted;
  readonly overrides: {
    readonly hadoop: readonly (readonly [string, string])[];
    readonly zoo: readonly (readonly [string, string])[];
    /** Taken out of the Hadoop files. */
    readonly unset: readonly string[];
  };
  readonly profile: Profile;
  /** Absent if `profile` is the default for its topology. */
  readonly namesProfile?: true;
  /** It needs a Kerberized lab. */
  readonly kerberos?: true;
  readonly seed: number | undefined;
  /** `settled`: up, one active. `started`: up, whoever is active. `bare`: nothing is formatted, nothing runs. */
  readonly begin: 'settled' | 'started' | 'bare';
  readonly workload: DrillWorkload;
  readonly steps: readonly Step[];
  readonly expectations: readonly Expectation[];
  /** The run lasts at least so long. */
  readonly lengthMs: number;
  /** In the end everything is healed, and the cluster has to settle. */
  readonly heals: boolean;
}

const topology: Shape<ClusterTopology> = turned(
  either(
    object('a mapping with zookeepers, journalNodes, nameNodes, dataNodes', {
      zookeepers: may(count(1, 9), 'Number of ZooKeeper servers. Default: 3.'),
      journalNodes: may(count(1, 9), 'Number of JournalNodes. Default: 3.'),
      nameNodes: may(count(2, 9), 'Number of NameNodes, each with a ZKFC. Default: 2.'),
      dataNodes: may(count(0, 9), 'Number of DataNodes. Default: 0.'),
    }),
    scalar('book, fast, or a path to a topology', { type: 'string' }, (value) => value),
  ),
  (given): ClusterTopology => {
    if (typeof given === 'string') return { kind: 'named', name: given };
    const { zookeepers = 3, journalNodes = 3, nameNodes = 2, dataNodes } = given;
    return { kind: 'counted', zookeepers, journalNodes, nameNodes, ...(dataNodes ? { dataNodes } : {}) };
  },
);

/** Whether a drill runs on halab's default cluster, and not on files that the user names. */
export const isBundledCluster = (cluster: ClusterTopology): boolean =>
  cluster.kind === 'counted' || cluster.name === 'book' || cluster.name === 'fast';

const DEFAULT_HDFS: HdfsWorkload = { lanes: 2, everyMs: 20, client: 'patient' };
const every = may(time, 'Interval between writes.');

const workload: Shape<DrillWorkload> = turned(
  either(
    object('a mapping with hdfs, files and ensemble', {
      hdfs: may(
        object('a mapping with lanes, every, client, credentials', {
          lanes: may(count(1, 64), 'Number of concurrent writes. Default: 2.'),
          every,
          client: may(
            text,
            "Retry policy: patient (retries indefinitely), configured (follows the cluster's configuration), or a " +
              'NameNode such as $active (uses only that NameNode).',
          ),
          credentials: may(
            word('kind of credentials', ['ticket', 'token']),
            'With Kerberos: authenticate with a ticket, or with a delegation token. Default: ticket.',
          ),
        }),
        'A client that creates directories in HDFS.',
      ),
      files: may(
        object('a mapping with lanes, every, pieces, bytes', {
          lanes: may(count(1, 16), 'Number of files written concurrently. Default: 2.'),
          every: may(time, 'Mean interval between chunks. Default: 100ms.'),
          pieces: may(
            count(1, 10_000),
            'Number of chunks per file. Each is acknowledged before the next is written. Default: 10.',
          ),
          bytes: may(count(1, 1 << 24), 'Mean chunk size in bytes. Default: 20000.'),
        }),
        'A client that writes, appends to, reads and deletes files. All acknowledged data is verified at the end.',
      ),
      ensemble: may(object('a mapping with every', { every }), 'A client that writes directly to ZooKeeper.'),
    }),
    word('workload', ['none']),
  ),
  (given): DrillWorkload => {
    if (given === 'none') return { hdfs: undefined, files: undefined, ensemble: undefined };
    const { hdfs, files, ensemble } = given;
    return {
      hdfs:
        hdfs === undefined
          ? undefined
          : {
              lanes: hdfs.lanes ?? DEFAULT_HDFS.lanes,
              everyMs: hdfs.every ?? DEFAULT_HDFS.everyMs,
              client: hdfs.client ?? DEFAULT_HDFS.client,
              ...(hdfs.credentials && { credentials: hdfs.credentials }),
            },
      files:
        files === undefined
          ? undefined
          : {
              lanes: files.lanes ?? 2,
              everyMs: files.every ?? 100,
              pieces: files.pieces ?? 10,
              bytes: files.bytes ?? 20_000,
            },
      ensemble: ensemble === undefined ? undefined : { everyMs: ensemble.every ?? DEFAULT_HDFS.everyMs },
    };
  },
);

/** The newest format that this release reads. */
const VERSION = 1;

export const DRILL_FIELDS = {
  $schema: may(text, "Location of this file's JSON Schema, for completion in editors."),
  version: may(count(1, VERSION), 'Version of the file format. Default: 1.'),
  drill: must(stepName, 'Name of the drill.'),
  title: must(text, 'One-line summary of what happens.'),
  lesson: must(text, 'What the drill demonstrates.'),
  topology: may(topology, 'The cluster to run on. Default: book, the default cluster.'),
  config: may(overrides, 'Configuration keys that override those of the topology.'),
  profile: may(
    word('profile', PROFILES),
    'Timer profile: production (the timers of the files) or fast (short timers). Default: fast on the default ' +
      "cluster; on your own files, the topology's profile or else production.",
  ),
  kerberos: may(flag, "Run on a Kerberized cluster of Apache's daemons, as with --kerberos. Default: false."),
  seed: may(count(0), 'Random seed for a simulated run, and for the faults of a live storm.'),
  begin: may(
    word('beginning', ['settled', 'started', 'bare']),
    'Initial state: settled (running, with one active NameNode), started (running, without waiting for an active) or ' +
      'bare (nothing formatted or started). Default: settled.',
  ),
  workload: may(
    workload,
    'Clients that write during the drill, or none. Default: an HDFS client that retries indefinitely, if the drill ' +
      'begins settled.',
  ),
  steps: must(steps, 'The steps, which run in order.'),
  expect: must(expectations, 'The expected results.'),
  length: may(time, 'Minimum duration of the run.'),
  heal: may(
    flag,
    'Whether to heal all faults at the end and require the cluster to settle. Default: true if the drill begins ' +
      'settled.',
  ),
};

const whole: Shape<Omit<Drill, 'file'>> = turned(object('a drill', DRILL_FIELDS), drillOf);

/** Checks the references between the fields, and applies their defaults. */
export function drillOf(given: ObjectOf<typeof DRILL_FIELDS>, place: Place, node: unknown): Omit<Drill, 'file'> {
  const known = given.steps.flatMap(({ name }) => (name === undefined ? [] : [name]));
  const double = known.find((name, index) => known.indexOf(name) !== index);
  if (double !== undefined) refuse(place, node, `duplicate step name ${double}`, 'Give each step a unique name.');
  checkReferences(given.steps, given.expect, known, place);
  const cluster = given.topology ?? { kind: 'named', name: 'book' };
  return {
    name: given.drill,
    title: given.title,
    lesson: given.lesson.trim(),
    topology: cluster,
    overrides: { hadoop: given.config?.hadoop ?? [], zoo: given.config?.zoo ?? [], unset: given.config?.unset ?? [] },
    profile: given.profile ?? (isBundledCluster(cluster) ? 'fast' : 'production'),
    ...(given.profile !== undefined && { namesProfile: true }),
    ...(given.kerberos === true && { kerberos: true }),
    seed: given.seed,
    begin: given.begin ?? 'settled',
    workload: given.workload ?? {
      hdfs: (given.begin ?? 'settled') === 'settled' ? DEFAULT_HDFS : undefined,
      files: undefined,
      ensemble: undefined,
    },
    steps: given.steps,
    expectations: given.expect,
    lengthMs: given.length ?? 0,
    heals: given.heal ?? (given.begin ?? 'settled') === 'settled',
  };
}

/** Names of steps that somebody refers to. */
function checkReferences(
  all: readonly Step[],
  expected: readonly Expectation[],
  known: readonly string[],
  { reading }: Place,
): void {
  const check = (line: number, path: string, name: string, allowed: readonly string[]): void => {
    if (!allowed.includes(name))
      attempt(() => refuseWord({ reading, path, line }, undefined, { kind: 'step', word: name }, allowed));
  };
  const before: string[] = [];
  all.forEach(({ line, name, when, action }, index) => {
    if (when.when === 'step') check(line, `steps[${index}].after`, when.step, before);
    if (action.does === 'heal') for (const step of action.steps) check(line, `steps[${index}].heal`, step, before);
    if (name !== undefined) before.push(name);
  });
  const commands = all.flatMap(({ name, action }) => (action.does === 'run' ? (name ?? []) : []));
  expected.forEach(({ line, after, claim }, index) => {
    const names = claim.claims === 'output' ? commands : known;
    if (after !== undefined) check(line, `expect[${index}].after`, after, ['start', ...names]);
  });
}

/** Throws LabError `BAD_DRILL` that names file, line and key of all that is wrong. */
export function parseDrill(source: string, file: string): Drill {
  return { file, text: source, ...parseShaped(source, file, whole) };
}

/** As `parseDrill`, for a format that is built from the shapes of a drill. */
export function parseShaped<T>(source: string, file: string, shape: Shape<T>): T {
  const invalid: YamlErrorFactory = (line, message, remedy) => badDrill(file, [{ line, path: '', message, remedy }]);
  return readYaml(source, file, invalid, (yaml) => valueFrom(yaml, file, shape));
}

function valueFrom<T>({ document: { contents }, lines }: ParsedYaml, file: string, shape: Shape<T>): T {
  const reading = new Reading(lines);
  if (isMap(contents)) {
    refuseNewerFormat(file, contents.get('version'), VERSION);
    for (const key of ['steps', 'expect']) {
      const list = contents.get(key);
      if (isSeq(list)) checkLimit('drillSteps', list.items.length, `${file}: line ${reading.lineOf(list)}: ${key}`);
    }
  }
  let read: T | undefined;
  try {
    read = attempt(() => shape.read(reading.resolve(contents), top(reading)));
  } catch (error) {
    if (!(error instanceof TooManyProblemsError)) throw error;
  }
  if (read === undefined || reading.problems.length > 0) throw badDrill(file, reading.problems);
  return read;
}

function badDrill(file: string, problems: readonly Problem[]): LabError {
  const sorted = [...problems].sort((a, b) => a.line - b.line);
  const text = ({ line, path, message }: Problem): string =>
    `${file}: line ${line}: ${path === '' ? '' : `${path}: `}${message}`;
  const [first, ...more] = sorted;
  // One has its remedy where every error has it; of many, each has its own below it.
  const message =
    more.length === 0 ? text(first!) : sorted.map((problem) => `${text(problem)}\n    ${problem.remedy}`).join('\n');
  const remedy = more.length === 0 ? first!.remedy : `Fix these ${sorted.length} errors.`;
  return new LabError('BAD_DRILL', message, { remedy, data: { file, problems: sorted } });
}

/** The format as JSON Schema: lab/drills/schema.json. */
export function drillSchema(): object {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'halab drill',
    ...whole.schema,
  };
}
