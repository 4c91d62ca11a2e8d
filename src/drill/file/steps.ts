/** The steps of a drill: when each comes, and the one thing that it does. */
import type { Arena } from '../../arena/arena.js';
import type { Fault } from '../../base/fault.js';
import { ROLE_SIGNALS, type RoleSignal } from '../../host/role-signals.js';
import {
  eventClaim,
  eventFields,
  eventName,
  states,
  type EventClaim,
  type LogClaim,
  type StateClaim,
} from './claims.js';
import { FAULT_STEPS, faultOfStep } from './fault-shape.js';
import { refuse, type Place } from './reading.js';
import {
  either,
  listOf,
  mapOf,
  may,
  must,
  object,
  oneOrMore,
  scalar,
  turned,
  word,
  type ObjectOf,
  type Shape,
  type ValueOf,
} from './shape.js';
import { storm, type StormAction } from './storm.js';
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
  /** `argv` is a line for bash, in which the drill's variables are not substituted. */
  readonly shell?: boolean;
  readonly env?: readonly (readonly [name: string, value: string])[];
  readonly timeoutMs?: number;
}

/** A step that a program adds, such as a runbook's command. It rejects LabError `UNEXPECTED_RESULT` to fail the run. */
export interface CallAction {
  readonly does: 'call';
  readonly text: string;
  /** The role whose storage it wipes. */
  readonly wipes?: string | undefined;
  perform(arena: Arena): Promise<unknown>;
}

export type Action =
  | CallAction
  | StormAction
  /** `signal` replaces the SIGKILL of `kill`. */
  | { readonly does: RoleVerb | HostVerb; readonly targets: readonly string[]; readonly signal?: RoleSignal }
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
      /** Undefined: the runner's default, which depends on the cluster's timers. */
      readonly limitMs: number | undefined;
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

/** A step that performs `action` as soon as the previous step is done. It has no line in a drill file. */
export const callStep = (action: CallAction): Step => ({
  ...{ line: 0, name: undefined, when: { when: 'next' }, action },
  ...{ forMs: undefined, as: undefined, fails: undefined },
});

export const stepName = scalar(
  'a name of letters, digits and -',
  { type: 'string', pattern: '^[A-Za-z][A-Za-z0-9-]*$' },
  (value) => (/^[A-Za-z][A-Za-z0-9-]*$/.test(value) ? value : undefined),
);

const afterShape: Shape<Exclude<When, { when: 'next' | 'at' }>> = turned(
  either(
    object(
      'a condition to wait for',
      {
        event: may(eventName, 'Wait for this event.'),
        role: may(oneTarget, 'The role that emits the event or log line. Default: any role.'),
        where: may(eventFields, "Required values of the event's fields."),
        log: may(pattern, 'Wait for a log line that contains this text.'),
        state: may(states, 'Wait until the roles are in these states.'),
        step: may(stepName, 'Wait until this step has started.'),
        plus: may(time, 'Additional delay after the condition is met.'),
        limit: may(
          time,
          'Timeout for the condition, after which the drill aborts. Default: 30s, plus the time by which the ' +
            'failover timers exceed those of the fast profile.',
        ),
      },
      { oneOf: ['event', 'log', 'state', 'step'] },
    ),
    stepName,
  ),
  (given, place, node) => {
    if (typeof given === 'string') return { when: 'step', step: given, plusMs: 0 };
    const { event, role, where, log, state, step, plus: plusMs = 0, limit: limitMs } = given;
    if (where !== undefined && event === undefined) refuse(place, node, '"where" requires event', 'Add `event: NAME`.');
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
  command: must(
    oneOrMore(text),
    'The command, which runs without a shell. Variables are substituted: $active as a whole word, ${active} within ' +
      'a word.',
  ),
  on: may(oneTarget, 'The host to run the command on, or `client` for an outside client. Default: the first host.'),
  stdin: may(text, 'Standard input of the command.'),
  exit: may(oneOrMore(count(0, 255)), 'Expected exit code, or a list of them. Default: 0.'),
  stdout: may(pattern, 'Text that standard output must contain.'),
  stderr: may(pattern, 'Text that standard error must contain.'),
  background: may(flag, 'Start the next step without waiting for the command to exit.'),
  shell: may(flag, "Run the command as a line of the host's bash. The drill's variables are substituted only in env."),
  env: may(mapOf({ what: 'a name' }, text), 'Further environment variables. Variables are substituted in the values.'),
  timeout: may(time, 'Fail the step after this time, and kill the command with the processes that it started.'),
});

const run: Shape<RunAction> = turned(
  either(
    commandFields,
    turned(oneOrMore(text), (command): ValueOf<typeof commandFields> => ({ command, line: 0 })),
  ),
  ({ command, on, stdin, exit, stdout, stderr, background, shell, env, timeout }): RunAction => ({
    does: 'run',
    argv: command.length === 1 && !shell ? wordsOf(command[0]!) : command,
    host: on,
    stdin,
    exit: exit ?? [0],
    stdout,
    stderr,
    background: background ?? false,
    ...(shell && { shell }),
    ...(env && { env }),
    ...(timeout !== undefined && { timeoutMs: timeout }),
  }),
);

const verbs = {
  kill: may(targets, 'Kill the roles with SIGKILL. With `for`, restart them after that time.'),
  stop: may(targets, 'Stop the roles with SIGTERM, the ZKFCs first. With `for`, restart them after that time.'),
  start: may(targets, 'Start the roles that are not running.'),
  restart: may(targets, 'Stop the roles, then start them.'),
  pause: may(targets, 'Freeze the roles with SIGSTOP. With `for`, resume them after that time.'),
  resume: may(targets, 'Resume paused roles with SIGCONT.'),
  expire: may(targets, 'Expire the ZooKeeper sessions of these ZKFCs, or with `client` those of the clients.'),
  wipe: may(targets, 'Delete the on-disk data of these roles, which must not be running.'),
  corrupt: may(targets, 'Corrupt the newest data file of these roles.'),
  dropSegment: may(targets, 'Delete the newest finalized edit log segment on each of these JournalNodes.'),
  powerLoss: may(
    targets,
    'Cut power to whole hosts: processes die, peers are not notified, and unsynced data is lost. With `for`, ' +
      'restore power after that time.',
  ),
  restorePower: may(targets, 'Restore power to hosts: their links recover and their roles start.'),
} as const satisfies Record<RoleVerb | HostVerb, unknown>;

const others = {
  ...FAULT_STEPS,
  heal: may(oneOrMore(stepName), 'Heal `all` faults, or those of the named steps.'),
  run: may(run, "Run one of the lab's commands, such as hdfs, haadmin or zkCli.sh."),
  wait: may(time, 'Wait for this duration.'),
  storm: may(storm, 'Inject random or listed faults for the time in `for`. Roles that exit are restarted.'),
};

const ACTIONS = [...Object.keys(verbs), ...Object.keys(others)];

const fields = {
  name: may(stepName, 'Name by which expectations and later steps refer to this step.'),
  at: may(time, 'Start time, measured from the start of the run.'),
  after: may(afterShape, 'The name of an earlier step, or a condition to wait for.'),
  for: may(time, 'Duration of the fault.'),
  as: may(stepName, 'Save the selected roles in a variable, for later use as `$name`.'),
  signal: may(word('signal', ROLE_SIGNALS), 'With `kill`: send this signal instead of SIGKILL.'),
  fails: may(
    pattern,
    'The step is expected to fail with an error that contains this text, for example when a role cannot start.',
  ),
  ...verbs,
  ...others,
};

type Given = ObjectOf<typeof fields>;

/** What can be undone. */
const LASTING: readonly string[] = ['kill', 'stop', 'pause', 'powerLoss', ...Object.keys(FAULT_STEPS), 'storm'];

export const step: Shape<Step> = turned(
  object('a step', fields, { oneOf: ACTIONS, atMostOne: [['at', 'after']] }),
  (given, place, node): Step => {
    const verb = ACTIONS.find((name) => Object.hasOwn(given, name))!;
    if (given.for !== undefined && !LASTING.includes(verb))
      refuse(place, node, `"for" cannot be used with ${verb}`, `Use it only with ${LASTING.join(', ')}.`);
    if (verb === 'storm' && given.for === undefined)
      refuse(place, node, 'storm requires "for"', 'Add a duration, such as `for: 60s`.');
    if (given.storm?.faults?.some(({ atMs }) => atMs > (given.for ?? 0)))
      refuse(place, node, 'a fault begins after the end of its storm', 'Increase `for`, or remove the fault.');
    if (given.signal !== undefined && verb !== 'kill')
      refuse(place, node, `"signal" cannot be used with ${verb}`, 'Use it only with kill.');
    if (given.as !== undefined && !Object.hasOwn(verbs, verb))
      refuse(place, node, `"as" cannot be used with ${verb}`, `Use it only with ${Object.keys(verbs).join(', ')}.`);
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
  },
);

export const steps: Shape<readonly Step[]> = listOf(step);

function actionOf(given: Given, place: Place, node: unknown): Action {
  for (const verb of [...ROLE_VERBS, ...HOST_VERBS]) {
    const meant = given[verb];
    if (meant !== undefined) return { does: verb, targets: meant, ...(given.signal && { signal: given.signal }) };
  }
  const { heal, run: command, wait } = given;
  if (given.storm !== undefined) return given.storm;
  const fault = faultOfStep(given);
  if (fault !== undefined) return { does: 'fault', fault };
  if (heal !== undefined) {
    if (heal.includes('all') && heal.length > 1)
      refuse(place, node, '"all" cannot be combined with step names', 'Use `heal: all`, or list only step names.');
    return { does: 'heal', steps: heal[0] === 'all' ? [] : heal };
  }
  return command ?? { does: 'wait', forMs: wait! };
}
