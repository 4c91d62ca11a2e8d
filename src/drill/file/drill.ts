/**
 * A drill file: what cluster, what is done to it and when, what is to come of it, and what is to be learned. Read whole
 * before anything runs; what only a running cluster can say (whether `nn7` is there) is said then.
 */
import { resolve } from 'node:path';
import { isMap, isSeq } from 'yaml';
import { LabError } from '../../base/errors.js';
import { checkLimit } from '../../base/limits.js';
import { refuseNewerFormat } from '../../base/stored-format.js';
import { readInputFile } from '../../config/input-file.js';
import { PROFILES, type Profile } from '../../config/profile.js';
import { textIn } from '../../config/text-file.js';
import { readYaml, type ParsedYaml, type YamlErrorFactory } from '../../config/yaml.js';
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
import { either, may, must, object, scalar, turned, word, type Shape } from './shape.js';
import { stepName, steps, type Step } from './steps.js';
import { count, flag, overrides, text, time } from './words.js';

export type DrillTopology =
  /** `book`, `fast`, or a path: from the drill's file where it is relative. */
  | { readonly kind: 'named'; readonly name: string }
  /** So many of each, one a host. */
  | {
      readonly kind: 'counted';
      readonly zookeepers: number;
      readonly journalNodes: number;
      readonly nameNodes: number;
    };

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

export interface Drill {
  /** The file, as messages name it. */
  readonly file: string;
  readonly name: string;
  readonly title: string;
  readonly lesson: string;
  readonly topology: DrillTopology;
  readonly overrides: {
    readonly hadoop: readonly (readonly [string, string])[];
    readonly zoo: readonly (readonly [string, string])[];
    /** Taken out of the Hadoop files. */
    readonly unset: readonly string[];
  };
  readonly profile: Profile;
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

const topology: Shape<DrillTopology> = turned(
  either(
    object('a mapping with zookeepers, journalNodes, nameNodes', {
      zookeepers: may(count(1, 9), 'How many ZooKeeper servers (3).'),
      journalNodes: may(count(1, 9), 'How many JournalNodes (3).'),
      nameNodes: may(count(2, 9), 'How many NameNodes, each with a ZKFC (2).'),
    }),
    scalar('book, fast, or a path to a topology', { type: 'string' }, (value) => value),
  ),
  (given): DrillTopology => {
    if (typeof given === 'string') return { kind: 'named', name: given };
    const { zookeepers = 3, journalNodes = 3, nameNodes = 2 } = given;
    return { kind: 'counted', zookeepers, journalNodes, nameNodes };
  },
);

const DEFAULT_HDFS: HdfsWorkload = { lanes: 2, everyMs: 20, client: 'patient' };
const every = may(time, 'Pause between two writes.');

const workload: Shape<DrillWorkload> = turned(
  either(
    object('a mapping with hdfs, files and ensemble', {
      hdfs: may(
        object('a mapping with lanes, every, client', {
          lanes: may(count(1, 64), 'Writes outstanding at a time (2).'),
          every,
          client: may(
            text,
            'patient (asks for ever), configured (as the cluster’s configuration says), or a NameNode, such as ' +
              '$active: hard-wired.',
          ),
        }),
        'Somebody makes directories in HDFS.',
      ),
      files: may(
        object('a mapping with lanes, every, pieces, bytes', {
          lanes: may(count(1, 16), 'Files written at a time (2).'),
          every: may(time, 'Mean pause between two pieces (100 ms).'),
          pieces: may(count(1, 10_000), 'Pieces of a file, each acknowledged before the next (10).'),
          bytes: may(count(1, 1 << 24), 'Mean length of a piece (20000).'),
        }),
        'Somebody writes, appends to, reads and deletes files; in the end what was acknowledged has to be there.',
      ),
      ensemble: may(object('a mapping with every', { every }), 'Somebody writes to ZooKeeper itself.'),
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

const drillShape = object('a drill', {
  $schema: may(text, 'Where the JSON Schema of this file lies: editors complete from it.'),
  version: may(count(1, VERSION), 'Version of the file format (default: 1).'),
  drill: must(stepName, 'Its name.'),
  title: must(text, 'One line: what happens.'),
  lesson: must(text, 'What is to be learned.'),
  topology: may(topology, 'The cluster (book).'),
  config: may(overrides, 'Keys over those of the topology.'),
  profile: may(word('profile', PROFILES), 'Timers: Apache’s (production), or short ones (fast, the default).'),
  seed: may(count(0), 'Of a simulated run.'),
  begin: may(
    word('beginning', ['settled', 'started', 'bare']),
    'Up with one active (settled), up (started), or nothing is there yet (bare).',
  ),
  workload: may(
    workload,
    'Who writes meanwhile; none: nobody. Without it, a patient client of HDFS if it begins settled.',
  ),
  steps: must(steps, 'What is done, in this order.'),
  expect: must(expectations, 'What is to come of it.'),
  length: may(time, 'The run lasts at least so long.'),
  heal: may(flag, 'Whether everything is healed in the end and the cluster has to settle (true, if it began settled).'),
});

const whole: Shape<Omit<Drill, 'file'>> = turned(drillShape, (given, place, node) => {
  const known = given.steps.flatMap(({ name }) => (name === undefined ? [] : [name]));
  const double = known.find((name, index) => known.indexOf(name) !== index);
  if (double !== undefined) refuse(place, node, `two steps are named ${double}`, 'give each a name of its own');
  checkReferences(given.steps, given.expect, known, place);
  return {
    name: given.drill,
    title: given.title,
    lesson: given.lesson.trim(),
    topology: given.topology ?? { kind: 'named', name: 'book' },
    overrides: { hadoop: given.config?.hadoop ?? [], zoo: given.config?.zoo ?? [], unset: given.config?.unset ?? [] },
    profile: given.profile ?? 'fast',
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
});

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
  expected.forEach(({ line, after }, index) => {
    if (after !== undefined) check(line, `expect[${index}].after`, after, ['start', ...known]);
  });
}

/** Throws LabError `BAD_DRILL` that names file, line and key of all that is wrong. */
export function parseDrill(source: string, file: string): Drill {
  const invalid: YamlErrorFactory = (line, message, remedy) => badDrill(file, [{ line, path: '', message, remedy }]);
  return readYaml(source, file, invalid, (yaml) => drillFrom(yaml, file));
}

function drillFrom({ document: { contents }, lines }: ParsedYaml, file: string): Drill {
  const reading = new Reading(lines);
  if (isMap(contents)) {
    refuseNewerFormat(file, contents.get('version'), VERSION);
    for (const key of ['steps', 'expect']) {
      const list = contents.get(key);
      if (isSeq(list)) checkLimit('drillSteps', list.items.length, `${file}: line ${reading.lineOf(list)}: ${key}`);
    }
  }
  let read: Omit<Drill, 'file'> | undefined;
  try {
    read = attempt(() => whole.read(reading.resolve(contents), top(reading)));
  } catch (error) {
    if (!(error instanceof TooManyProblemsError)) throw error;
  }
  if (read === undefined || reading.problems.length > 0) throw badDrill(file, reading.problems);
  return { file, ...read };
}

/** Throws LabError `CONFIG_MISSING`, `BAD_DRILL`. */
export function readDrill(file: string): Drill {
  const bytes = readInputFile(file, {
    limit: 'yamlBytes',
    allowPipe: true,
    remedy: 'give the name of a shipped drill (halab drill list) or a drill file',
  });
  return parseDrill(textIn(bytes, file), resolve(file));
}

function badDrill(file: string, problems: readonly Problem[]): LabError {
  const sorted = [...problems].sort((a, b) => a.line - b.line);
  const text = ({ line, path, message }: Problem): string =>
    `${file}: line ${line}: ${path === '' ? '' : `${path}: `}${message}`;
  const [first, ...more] = sorted;
  // One has its remedy where every error has it; of many, each has its own below it.
  const message =
    more.length === 0 ? text(first!) : sorted.map((problem) => `${text(problem)}\n    ${problem.remedy}`).join('\n');
  const remedy = more.length === 0 ? first!.remedy : `mend these ${sorted.length} places`;
  return new LabError('BAD_DRILL', message, { remedy, data: { file, problems: sorted } });
}

/** The format as JSON Schema: lab/drills/schema.json. */
export function drillSchema(): object {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A drill of halab',
    ...whole.schema,
  };
}
