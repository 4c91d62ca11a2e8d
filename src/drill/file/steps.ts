/** The steps of a drill: when each comes, and the one thing that it does. */
import type { Fault } from '../../base/fault.js';
import { RANDOM_FAULT_KINDS, type RandomFaultKind } from '../../base/random-fault.js';
import {
  eventClaim,
  eventFields,
  eventName,
  states,
  type EventClaim,
  type LogClaim,
  type StateClaim,
} from './claims.js';
import { clock, disk, hold, net } from './fault-shape.js';
import { refuse, type Place } from './reading.js';
import {
  either,
  listOf,
  may,
  must,
  object,
  oneOrMore,
  scalar,
  turned,
  type ObjectOf,
  word,
  type Shape,
  type ValueOf,
} from './shape.js';
import { count, flag, oneTarget, pattern, targets, text, time, type Pattern } from './words.js';

/** Done to roles at one moment, by their names in the Arena. */
export const ROLE_VERBS = [
  'kill',
  'stop',
  'start',
  'restart',
  'pause',
  'resume',
  'expire',
  'wipe',
  'corrupt',
  'dropSegment',
] as const;
export const HOST_VERBS = ['powerLoss', 'restorePower'] as const;
export type RoleVerb = (typeof ROLE_VERBS)[number];
export type HostVerb = (typeof HOST_VERBS)[number];

export interface RunAction {
  readonly does: 'run';
  readonly argv: readonly string[];
  readonly host: string | undefined;
  readonly stdin: string | undefined;
  /** Exit codes that are right. */
  readonly exit: readonly number[];
  readonly stdout: Pattern | undefined;
  readonly stderr: Pattern | undefined;
  /** The next step does not wait for its end. */
  readonly background: boolean;
}

/** The kinds that a storm without `of` draws from. Their order decides what a seed draws. */
const DEFAULT_STORM_KINDS: readonly RandomFaultKind[] = [
  'kill',
  'pause',
  'powerLoss',
  'cut',
  'isolate',
  'delay',
  'loss',
  'bandwidth',
  'refuse',
  'halfOpen',
  'slowDisk',
  'fullDisk',
  'readOnlyDisk',
  'failingSync',
];

export interface StormAction {
  readonly does: 'storm';
  /** Mean time between two faults. */
  readonly everyMs: number;
  readonly longestMs: number;
  readonly kinds: readonly RandomFaultKind[];
}

export type Action =
  | StormAction
  | { readonly does: RoleVerb | HostVerb; readonly targets: readonly string[] }
  /** Parties as the drill names them. */
  | { readonly does: 'fault'; readonly fault: Fault }
  /** Names of steps; empty: everything. */
  | { readonly does: 'heal'; readonly steps: readonly string[] }
  | { readonly does: 'wait'; readonly forMs: number }
  | RunAction;

export type When =
  /** As soon as the step before is done. */
  | { readonly when: 'next' }
  /** So long after the beginning of the run. */
  | { readonly when: 'at'; readonly atMs: number }
  /** So long after another step began. */
  | { readonly when: 'step'; readonly step: string; readonly plusMs: number }
  /** So long after something was seen that happened after the step before began. */
  | {
      readonly when: 'seen';
      readonly claim: EventClaim | LogClaim | StateClaim;
      readonly plusMs: number;
      readonly limitMs: number;
    };

export interface Step {
  readonly line: number;
  readonly name: string | undefined;
  readonly when: When;
  readonly action: Action;
  /** Then it is undone: what was killed starts, what was paused resumes, a fault is healed. */
  readonly forMs: number | undefined;
  /** Under this name, as `$name`, the roles meant stay known. */
  readonly as: string | undefined;
  /** It cannot be done, and is refused with this. */
  readonly fails: Pattern | undefined;
}

export const stepName = scalar(
  'a name of letters, digits and -',
  { type: 'string', pattern: '^[A-Za-z][A-Za-z0-9-]*$' },
  (value) => (/^[A-Za-z][A-Za-z0-9-]*$/.test(value) ? value : undefined),
);

const afterShape: Shape<Exclude<When, { when: 'next' | 'at' }>> = turned(
  either(
    object(
      'what is waited for',
      {
        event: may(eventName, 'An event happens.'),
        role: may(oneTarget, 'Whose event or log line; anybody’s without it.'),
        where: may(eventFields, 'What fields of the event hold.'),
        log: may(pattern, 'A line of a log holds this.'),
        state: may(states, 'Roles are found in these states.'),
        step: may(stepName, 'Another step has begun.'),
        plus: may(time, 'And so much later.'),
        limit: may(time, 'How long to wait for it (30 s); then the drill is broken.'),
      },
      { oneOf: ['event', 'log', 'state', 'step'] },
    ),
    stepName,
  ),
  (given, place, node) => {
    if (typeof given === 'string') return { when: 'step', step: given, plusMs: 0 };
    const { event, role, where, log, state, step, plus: plusMs = 0, limit: limitMs = 30_000 } = given;
    if (where !== undefined && event === undefined) refuse(place, node, 'where without event', 'add event: NAME');
    if (step !== undefined) return { when: 'step', step, plusMs };
    if (event !== undefined)
      return { when: 'seen', claim: eventClaim({ ...given, event }, place, node), plusMs, limitMs };
    if (log !== undefined) return { when: 'seen', claim: { claims: 'log', log, role }, plusMs, limitMs };
    return { when: 'seen', claim: { claims: 'state', states: state! }, plusMs, limitMs };
  },
);

/** Words of a command line; quotes keep blanks together. There is no shell behind it. */
function wordsOf(line: string): readonly string[] {
  return [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, bare]) => double ?? single ?? bare!);
}

const commandFields = object('a mapping with command', {
  command: must(oneOrMore(text), 'The command, without a shell; $active and, within a word, ${active} are put in.'),
  on: may(oneTarget, 'On which host (the first).'),
  stdin: may(text, 'What it reads.'),
  exit: may(oneOrMore(count(0, 255)), 'The exit code that is right, or several (0).'),
  stdout: may(pattern, 'What its output holds.'),
  stderr: may(pattern, 'What its errors hold.'),
  background: may(flag, 'The next step does not wait for its end.'),
});

const run: Shape<RunAction> = turned(
  either(
    commandFields,
    turned(oneOrMore(text), (command): ValueOf<typeof commandFields> => ({ command, line: 0 })),
  ),
  ({ command, on, stdin, exit, stdout, stderr, background }): RunAction => ({
    does: 'run',
    argv: command.length === 1 ? wordsOf(command[0]!) : command,
    host: on,
    stdin,
    exit: exit ?? [0],
    stdout,
    stderr,
    background: background ?? false,
  }),
);

const verbs = {
  kill: may(targets, 'SIGKILL. With `for`: started again then.'),
  stop: may(targets, 'In order. With `for`: started again then.'),
  start: may(targets, 'What does not run.'),
  restart: may(targets, 'Stop, then start.'),
  pause: may(targets, 'SIGSTOP: frozen. With `for`: resumed then.'),
  resume: may(targets, 'SIGCONT.'),
  expire: may(targets, 'Ends the ZooKeeper session of these ZKFCs, as the ensemble would.'),
  wipe: may(targets, 'Removes what roles that do not run keep on disk.'),
  corrupt: may(targets, 'Damages the newest file of data.'),
  dropSegment: may(targets, 'Removes the newest finalized segment of edits that each of these JournalNodes keeps.'),
  powerLoss: may(
    targets,
    'Whole hosts at once: processes gone, nobody told, unsynced data lost. With `for`: back then.',
  ),
  restorePower: may(targets, 'Its links heal and its roles start.'),
} as const satisfies Record<RoleVerb | HostVerb, unknown>;

const storm: Shape<StormAction> = turned(
  object('a mapping with every, longest, of', {
    every: may(time, 'Mean time between two faults (2 s).'),
    longest: may(time, 'How long one lasts at the most (6 s).'),
    of: may(
      oneOrMore(word('a kind of fault', RANDOM_FAULT_KINDS)),
      'Of these kinds alone; one that is named twice comes twice as often.',
    ),
  }),
  ({ every = 2000, longest = 6000, of: kinds = DEFAULT_STORM_KINDS }): StormAction => ({
    does: 'storm',
    everyMs: every,
    longestMs: Math.max(longest, 200),
    kinds,
  }),
);

const others = {
  net: may(net, 'A fault of the network. With `for`: healed then.'),
  disk: may(disk, 'A fault of disks.'),
  clock: may(clock, 'A wall clock that stands off.'),
  hold: may(hold, 'Holds NameNodes in a state until it is healed, or for the time in `for`.'),
  heal: may(oneOrMore(stepName), '`all`, or the steps whose faults end.'),
  run: may(run, "One of the lab's commands: hdfs, haadmin, zkCli.sh, …"),
  wait: may(time, 'Nothing, for so long.'),
  storm: may(storm, 'Faults by chance, for as long as `for` says; what ends by itself is started again.'),
};

const ACTIONS = [...Object.keys(verbs), ...Object.keys(others)];

const fields = {
  name: may(stepName, 'By which expectations and later steps know it.'),
  at: may(time, 'So long after the beginning.'),
  after: may(afterShape, 'The name of a step, or what is waited for.'),
  for: may(time, 'How long it lasts.'),
  as: may(stepName, 'Remembers the roles meant: `$name` later.'),
  fails: may(pattern, 'It cannot be done, and this is what is said: a role that does not start.'),
  ...verbs,
  ...others,
};

type Given = ObjectOf<typeof fields>;

/** What can be undone. */
const LASTING: readonly string[] = ['kill', 'stop', 'pause', 'powerLoss', 'net', 'disk', 'clock', 'hold', 'storm'];

export const steps: Shape<readonly Step[]> = listOf(
  turned(object('a step', fields, { oneOf: ACTIONS, atMostOne: [['at', 'after']] }), (given, place, node): Step => {
    const verb = ACTIONS.find((name) => Object.hasOwn(given, name))!;
    if (given.for !== undefined && !LASTING.includes(verb))
      refuse(place, node, `for does not go with ${verb}`, `it goes with ${LASTING.join(', ')}`);
    if (verb === 'storm' && given.for === undefined) refuse(place, node, 'storm without for', 'add for: 60s');
    if (given.as !== undefined && !Object.hasOwn(verbs, verb))
      refuse(place, node, `as does not go with ${verb}`, `it goes with ${Object.keys(verbs).join(', ')}`);
    return {
      line: given.line,
      name: given.name,
      when:
        given.at !== undefined
          ? { when: 'at', atMs: given.at }
          : given.after !== undefined
            ? given.after
            : { when: 'next' },
      action: actionOf(given, place, node),
      forMs: given.for,
      as: given.as,
      fails: given.fails,
    };
  }),
);

function actionOf(given: Given, place: Place, node: unknown): Action {
  for (const verb of [...ROLE_VERBS, ...HOST_VERBS]) {
    const meant = given[verb];
    if (meant !== undefined) return { does: verb, targets: meant };
  }
  const { net: network, disk: disks, clock: clocks, heal, run: command, wait } = given;
  if (given.storm !== undefined) return given.storm;
  const fault = network ?? disks ?? clocks ?? given.hold;
  if (fault !== undefined) return { does: 'fault', fault };
  if (heal !== undefined) {
    if (heal.includes('all') && heal.length > 1) refuse(place, node, 'all and more', 'write heal: all');
    return { does: 'heal', steps: heal[0] === 'all' ? [] : heal };
  }
  return command ?? { does: 'wait', forMs: wait! };
}
