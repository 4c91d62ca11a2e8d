/** The format of a runbook's steps and commands. */
import { isMap } from 'yaml';
import { refuse } from '../drill/file/reading.js';
import { either, listOf, mapOf, may, must, object, oneOrMore, type Shape, turned, word } from '../drill/file/shape.js';
import { text, yes } from '../drill/file/words.js';
import { COPYABLE, copyOf, hasRoomForImage } from './backups.js';
import {
  asideOf,
  CONDITIONS,
  confirmed,
  DAEMONS,
  type Daemon,
  isAbsent,
  isStopped,
  STORAGE,
  stopOf,
} from './idioms.js';
import { useOf } from './programs.js';
import { commandsOf, type RunbookCommand, type RunbookStep } from './runbook.js';
import {
  CONSENTS,
  FACTS,
  HOST_GROUPS,
  type HostGroup,
  isVariable,
  MANUAL_ACTIONS,
  PROOFS,
  VARIABLES,
  variablesIn,
} from './vocabulary.js';

/** The steps in lab/runbooks/shared, by name. */
export type Shared = ReadonlyMap<string, readonly RunbookStep[]>;

const keysOf = <T extends object>(table: T): readonly (keyof T & string)[] =>
  Object.keys(table) as (keyof T & string)[];

/** Without the fields that are undefined, so that spreading it replaces nothing with them. */
const defined = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as T;

/** A text whose variables are all defined. An undefined one would be empty in a command. */
export const template = turned(text, (value, place, node) => {
  const unknown = variablesIn(value).find((name) => !isVariable(name));
  if (unknown !== undefined)
    refuse(place, node, `unknown variable $${unknown}`, `Use one of ${keysOf(VARIABLES).join(', ')}.`);
  return value.trim();
});

export const settings = turned(
  mapOf({ what: 'keys' }, template),
  (entries): Readonly<Record<string, string>> => Object.fromEntries(entries),
);
export const variable = word('variable', keysOf(VARIABLES));
const hostGroup = word('group of hosts', keysOf(HOST_GROUPS));
const flag = turned(word('value', ['true', 'false']), (value) => value === 'true');
const daemon = word('daemon', DAEMONS);

/** Reads a mapping that has one of `keys` with one shape, and anything else with the other. */
export function byKey<A, B>(keys: readonly string[], withKey: Shape<A>, otherwise: Shape<B>): Shape<A | B> {
  return {
    ...otherwise,
    read: (node, place) => (isMap(node) && keys.some((key) => node.has(key)) ? withKey : otherwise).read(node, place),
  };
}

const condition = byKey(
  ['is'],
  turned(
    object('a shared condition', { is: must(word('condition', keysOf(CONDITIONS)), 'A name in idioms.ts.') }),
    ({ is }): string => CONDITIONS[is],
  ),
  template,
);

/** The effects are derived here, so that no author can forget one. */
function asChange(given: RunbookCommand): RunbookCommand {
  const { command, shows = command } = given;
  const { effects } = useOf(command);
  return defined({
    ...given,
    changes: true,
    shows,
    summary: given.scope && given.summary ? `${given.scope}, ${given.summary}` : given.summary,
    movesActive: effects.has('moves-active') || undefined,
    blocksWrites: effects.has('enters-safe-mode') || undefined,
  });
}

/** The commands of a shared check, within another step. */
function inlined(shared: Shared): Shape<readonly RunbookCommand[]> {
  const checks = [...shared].filter(([, steps]) =>
    steps.every((step) => step.kind === 'commands' && step.commands.every(({ changes }) => !changes)),
  );
  return turned(word('shared check', [...new Map(checks).keys()]), (name) =>
    (shared.get(name) ?? []).flatMap((step) =>
      commandsOf(step).map((each) => defined({ ...each, checks: step.checks, fact: step.fact })),
    ),
  );
}

const DAEMON_NAMES: Readonly<Record<Daemon, string>> = {
  namenode: 'NameNode',
  zkfc: 'ZKFC',
  journalnode: 'JournalNode',
  datanode: 'DataNode',
  zookeeper: 'server',
};

const FORMS = ['command', 'check', 'confirm', 'use', 'stop', 'stopped', 'absent', 'copy', 'aside', 'room', 'consent'];

/** A command, or an abbreviation for those of idioms.ts. In a step that `onlyReads`, `command` is a check too. */
function commands(shared: Shared, onlyReads: boolean): Shape<readonly RunbookCommand[]> {
  const marked = (each: RunbookCommand): RunbookCommand => (onlyReads ? { fails: false, ...each } : asChange(each));
  const fields = object(
    'a command',
    {
      command: may(template, 'A line for bash.'),
      check: may(template, 'A line for bash that only reads.'),
      confirm: may(template, 'A check that prints nothing by itself. It is made to print OK.'),
      use: may(inlined(shared), 'A name in shared/checks.yaml.'),
      stop: may(daemon, 'Stop this daemon, and verify that its process has ended.'),
      stopped: may(daemon, 'Check that this daemon has no process.'),
      absent: may(template, 'Check that this path does not exist.'),
      copy: may(word('directory', COPYABLE), 'Copy this into a new directory below BACKUP_DIR.'),
      aside: may(word('storage', keysOf(STORAGE)), 'Rename this, so that something else can take its place.'),
      room: may(word('file', ['image']), "Check that the name directory's volume can take one more."),
      consent: may(word('consent', keysOf(CONSENTS)), 'The operator must agree.'),
      prints: may(template, 'Text that standard output must contain.'),
      fails: may(yes, 'The command must fail. Only for the cause of a rehearsal.'),
      wait: may(yes, 'Repeat the command until it has the expected result.'),
      notes: may(variable, 'It prints the value of this variable.'),
      checks: may(template, 'What it establishes.'),
      renews: may(yes, 'That value replaces an earlier one.'),
      proves: may(word('proof', PROOFS), 'What it establishes, for the rules.'),
      shown: may(yes, 'The page prints this check, because the next command must not come before it has passed.'),
      shows: may(template, 'The part of a change that the page prints. Default: all of it.'),
      scope: may(template, 'When or how often it acts. It precedes the summary.'),
      summary: may(template, 'What it does, in words.'),
      done: may(template, 'A line for bash that succeeds if the change has been made.'),
      always: may(yes, 'It also runs if the step fails after entering safe mode.'),
      discards: may(yes, 'It discards data by nature.'),
      staysDown: may(yes, 'Only a later step may start the daemon that it stops.'),
      repeatsPrevious: may(yes, 'If it does not finish, the previous step is repeated.'),
    },
    { oneOf: FORMS },
  );
  const expanded = (given: ReturnType<typeof fields.read>): readonly RunbookCommand[] => {
    const {
      line: _line,
      shown: _shown,
      command,
      check,
      confirm,
      use,
      stop,
      stopped,
      absent,
      copy,
      aside,
      room,
      consent,
      ...rest
    } = given;
    const details = { ...rest, ...(rest.notes && { prints: `$${rest.notes}` }) };
    if (use !== undefined) return use.map((each) => ({ ...each, ...defined(rest) }));
    if (stop !== undefined) return stopOf(stop, rest);
    if (aside !== undefined) return [asideOf(aside)];
    if (room !== undefined) return [hasRoomForImage()];
    if (copy !== undefined) return copyOf(copy);
    if (stopped !== undefined) return [{ ...isStopped(stopped), checks: `the ${DAEMON_NAMES[stopped]} is stopped` }];
    if (absent !== undefined) return [isAbsent(absent)];
    if (consent !== undefined) return [{ ...confirmed(`test "$${consent}" = yes`), consent }];
    if (confirm !== undefined) return [{ ...confirmed(confirm), ...details }];
    return [check === undefined ? marked({ command: command ?? '', ...details }) : { command: check, ...details }];
  };
  const long = turned(fields, (given) =>
    expanded(given).map((each) => (given.shown ? { ...each, shows: each.command } : each)),
  );
  return either(
    long,
    turned(template, (command) => [marked({ command })]),
  );
}

const placed = (on: HostGroup): Pick<RunbookStep, 'on' | 'where'> => ({ on, where: HOST_GROUPS[on] });

/** The fields that a step has, and that `use` can replace. */
const PLACING = {
  on: may(hostGroup, 'Where it runs. Default: any host.'),
  title: may(template, 'A step of the page begins here.'),
  together: may(flag, 'A host may do it right after the previous step. Default: only in the checks.'),
  if: may(condition, 'A line for bash. The commands run only where it succeeds.'),
  only: may(template, 'That condition in words.'),
};

export function ownStep(shared: Shared, onlyReads = false): Shape<RunbookStep> {
  const fields = object(
    'a step',
    {
      do: must(template, 'What the step does, and why.'),
      ...PLACING,
      checks: may(template, 'What it establishes, for the page and the script.'),
      fact: may(word('fact', FACTS), 'What it checks, if that can be observed from outside.'),
      byHand: may(yes, 'It checks typed values, which the script does not have.'),
      decidedAnywhere: may(yes, 'Its condition is the same on every host.'),
      irreversible: may(yes, 'No runbook can undo it.'),
      run: may(oneOrMore(commands(shared, onlyReads)), 'The commands.'),
      set: may(settings, 'Keys to set in the configuration of every host.'),
      manual: may(word('manual action', MANUAL_ACTIONS), 'Work that has no command.'),
      done: may(template, 'A line for bash that succeeds once that work is done.'),
    },
    { oneOf: ['run', 'set', 'manual'] },
  );
  return turned(fields, (given): RunbookStep => {
    const { line: _line, do: text, on = 'any', if: condition, run = [], set, manual, done, ...rest } = given;
    const common = { text, ...placed(on), ...rest };
    if (set !== undefined) return { ...common, kind: 'configure', settings: set };
    if (manual !== undefined) return defined({ ...common, kind: 'manual', action: manual, done });
    if (condition !== undefined) return { ...common, kind: 'conditional', condition, commands: run.flat() };
    return { ...common, kind: 'commands', commands: run.flat() };
  });
}

/** A list of `item`, in which `use` inserts shared steps. */
export function stepList<T>(shared: Shared, item: Shape<T>): Shape<(T | RunbookStep)[]> {
  const fields = object('a reference to shared steps', {
    use: must(word('shared step', [...shared.keys()]), 'A name in shared/.'),
    ...PLACING,
    first: may(oneOrMore(inlined(shared)), 'Shared checks that come before its commands.'),
  });
  const use = turned(fields, ({ line: _line, use: name, on, if: condition, first = [], ...rest }) =>
    (shared.get(name) ?? []).map((each, index): RunbookStep => {
      const step = { ...each, ...(on && placed(on)), ...(index === 0 && rest) };
      if (index > 0 || !('commands' in step)) return step;
      const commands = [...first.flat(), ...step.commands];
      if (condition === undefined) return { ...step, commands };
      const both = step.kind === 'conditional' ? `${condition} &&\n  ${step.condition}` : condition;
      return { ...step, kind: 'conditional', condition: both, commands };
    }),
  );
  const alone = turned(item, (each): (T | RunbookStep)[] => [each]);
  return turned(listOf(byKey(['use'], use, alone)), (lists) => lists.flat());
}
