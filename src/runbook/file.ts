/** Reads the runbooks in lab/runbooks. The format extends that of a drill with steps that are both printed and run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMap } from 'yaml';
import { assert, LabError } from '../base/errors.js';
import { nearestWord } from '../base/nearest.js';
import { RUNBOOK_GOALS, type RunbookId } from '../base/runbooks.js';
import { packageRoot } from '../config/package-root.js';
import { parseShaped } from '../drill/file/drill.js';
import { refuse } from '../drill/file/reading.js';
import { either, listOf, mapOf, may, must, object, oneOrMore, type Shape, turned, word } from '../drill/file/shape.js';
import { step as drillStep, type Step } from '../drill/file/steps.js';
import { count, text, yes } from '../drill/file/words.js';
import { COPYABLE, confirmed, copyOf, DAEMONS, isStopped, stopOf } from './idioms.js';
import { violationsOf } from './rules.js';
import { type Runbook, type RunbookCommand, type RunbookStep, SECTIONS } from './runbook.js';
import { withSafeguards } from './safeguards.js';
import {
  FACTS,
  HOST_GROUPS,
  type HostGroup,
  isVariable,
  MANUAL_ACTIONS,
  VARIABLES,
  variablesIn,
} from './vocabulary.js';

export type Settings = Readonly<Record<string, string>>;

/** A rehearsal causes its problem with the steps of runbooks and of drills. */
export type RehearsalStep = RunbookStep | Step;

export interface Scenario {
  /** The kind of server of which the cluster must be able to lose one. The proof then depends on the repaired one. */
  readonly repairs: 'journalnode' | 'zookeeper' | undefined;
  /** Set if it needs two releases. For `back`, the cause begins with the upgrade up to its irreversible step. */
  readonly upgrade: 'forward' | 'back' | undefined;
  /** Keys that name every daemon which runs at some time. They decide the lab's hosts and roles. */
  readonly plan: Settings;
  /** Keys with which the lab starts. */
  readonly start: Settings;
  readonly cause: readonly RehearsalStep[];
  /** Replaces `cause` if that has a fault which Apache's daemons cannot receive. */
  readonly causeOnApache: readonly RehearsalStep[] | undefined;
  /** Steps between the final check and the failover that ends every rehearsal. */
  readonly proof: readonly RehearsalStep[];
}

export interface RunbookFile {
  readonly file: string;
  readonly runbook: Runbook;
  readonly scenario: Scenario;
}

export const RUNBOOK_IDS = Object.keys(RUNBOOK_GOALS) as readonly RunbookId[];

const DIRECTORY = join(packageRoot, 'lab', 'runbooks');

/** A text whose variables are all defined. An undefined one would be empty in a command. */
const template = turned(text, (value, place, node) => {
  const unknown = variablesIn(value).find((name) => !isVariable(name));
  if (unknown !== undefined)
    refuse(place, node, `unknown variable $${unknown}`, `Use one of ${Object.keys(VARIABLES).join(', ')}.`);
  return value.trim();
});

const settings = turned(mapOf({ what: 'keys' }, template), (entries): Settings => Object.fromEntries(entries));
const hostGroup = word('group of hosts', Object.keys(HOST_GROUPS) as readonly HostGroup[]);

const daemon = word('daemon', DAEMONS);

const plainCommand: Shape<RunbookCommand> = either(
  turned(
    object('a mapping with command', {
      command: must(template, 'A line for bash.'),
      prints: may(template, 'Text that standard output must contain.'),
      fails: may(yes, 'The command must fail.'),
      wait: may(yes, 'Repeat the command until it has the expected result.'),
    }),
    ({ line: _line, ...given }) => given,
  ),
  turned(template, (line) => ({ command: line })),
);

/** A command, or an abbreviation for those of idioms.ts. */
const command: Shape<readonly RunbookCommand[]> = byKey(
  ['stop', 'stopped', 'copy', 'confirm'],
  turned(
    object(
      'an abbreviated command',
      {
        stop: may(daemon, 'Stop this daemon, and verify that its process has ended.'),
        stopped: may(daemon, 'Check that this daemon has no process.'),
        copy: may(word('directory', COPYABLE), 'Copy this into a new directory below BACKUP_DIR.'),
        confirm: may(template, 'A check that prints nothing by itself. It is made to print OK.'),
      },
      { oneOf: ['stop', 'stopped', 'copy', 'confirm'] },
    ),
    ({ stop, stopped, copy, confirm = '' }): readonly RunbookCommand[] => {
      if (stop !== undefined) return stopOf(stop);
      if (stopped !== undefined) return [isStopped(stopped)];
      return copy === undefined ? [confirmed(confirm)] : copyOf(copy);
    },
  ),
  turned(plainCommand, (each) => [each]),
);

const placed = (on: HostGroup): Pick<RunbookStep, 'on' | 'where'> => ({ on, where: HOST_GROUPS[on] });

const ownStep: Shape<RunbookStep> = turned(
  object(
    'a step',
    {
      do: must(template, 'What the step does, and why.'),
      on: may(hostGroup, 'Where it runs. Default: any host.'),
      fact: may(word('fact', FACTS), 'What it checks, if that can be observed from outside.'),
      irreversible: may(yes, 'No runbook can undo it.'),
      if: may(template, 'A line for bash. The commands run only where it succeeds.'),
      run: may(oneOrMore(command), 'The commands.'),
      set: may(settings, 'Keys to set in the configuration of every host.'),
      manual: may(word('manual action', MANUAL_ACTIONS), 'Work that has no command.'),
    },
    { oneOf: ['run', 'set', 'manual'] },
  ),
  (given): RunbookStep => {
    const { on = 'any', fact, irreversible } = given;
    const common = { text: given.do, ...placed(on), ...(fact && { fact }), ...(irreversible && { irreversible }) };
    if (given.set !== undefined) return { ...common, kind: 'configure', settings: given.set };
    if (given.manual !== undefined) return { ...common, kind: 'manual', action: given.manual };
    const commands = given.run?.flat() ?? [];
    if (given.if !== undefined) return { ...common, kind: 'conditional', condition: given.if, commands };
    return { ...common, kind: 'commands', commands };
  },
);

/** Reads a mapping that has one of `keys` with one shape, and anything else with the other. */
function byKey<A, B>(keys: readonly string[], withKey: Shape<A>, otherwise: Shape<B>): Shape<A | B> {
  return {
    ...otherwise,
    read: (node, place) => (isMap(node) && keys.some((key) => node.has(key)) ? withKey : otherwise).read(node, place),
  };
}

/** A list of `item`, in which `use` inserts shared steps. */
function stepList<T>(shared: ReadonlyMap<string, readonly RunbookStep[]>, item: Shape<T>): Shape<(T | RunbookStep)[]> {
  const use = turned(
    object('a reference to shared steps', {
      use: must(word('shared step', [...shared.keys()]), 'A name in shared/steps.yaml.'),
      on: may(hostGroup, 'Where they run, in place of their own hosts.'),
    }),
    ({ use: name, on }) => (shared.get(name) ?? []).map((each) => ({ ...each, ...(on && placed(on)) })),
  );
  const alone = turned(item, (each): (T | RunbookStep)[] => [each]);
  return turned(listOf(byKey(['use'], use, alone)), (lists) => lists.flat());
}

function runbookShape(
  id: RunbookId,
  shared: ReadonlyMap<string, readonly RunbookStep[]>,
): Shape<Omit<RunbookFile, 'file'>> {
  const printed = stepList(shared, ownStep);
  const unprinted = stepList(shared, byKey(['do'], ownStep, drillStep));
  const fields = object('a runbook', {
    title: must(text, 'One line.'),
    when: must(template, 'The situation that it is for.'),
    impact: must(template, 'What clients notice.'),
    limits: must(
      object('limits', {
        writes: must(word('effect', ['continue', 'blocked', 'outage']), 'What may happen to writes.'),
        promotions: must(count(0), 'How often a NameNode may become active.'),
      }),
      'The impact as a rehearsal checks it.',
    ),
    hostChecks: may(mapOf({ what: 'groups of hosts' }, template), 'Commands that succeed only on the right host.'),
    variables: may(settings, 'Other wordings for the meaning of variables.'),
    preconditions: must(printed, 'Checks that the runbook fits.'),
    backup: must(printed, 'What to save first.'),
    repair: must(printed, 'The procedure.'),
    check: must(printed, 'The final check, which fails without the repair.'),
    afterwards: may(template, 'What remains to be done.'),
    rehearsal: must(
      object('a rehearsal', {
        about: must(text, 'How the problem is caused, and what is only imitated.'),
        repairs: may(word('kind of server', ['journalnode', 'zookeeper']), 'The kind of server that is repaired.'),
        upgrade: may(word('direction', ['forward', 'back']), 'It makes an upgrade, or rolls one back.'),
        plan: may(settings, 'Keys that name every daemon which runs at some time.'),
        start: may(settings, 'Keys with which the lab starts.'),
        cause: may(unprinted, 'The steps that cause the problem.'),
        causeOnApache: may(unprinted, "The same on Apache's daemons, if they cannot receive a fault of `cause`."),
        proof: may(unprinted, 'Steps after the final check.'),
      }),
      'The drill that executes the runbook.',
    ),
  });
  return turned(fields, (given) => {
    const { title, when, impact, afterwards } = given;
    const limits = { writes: given.limits.writes, promotions: given.limits.promotions };
    const sections = withSafeguards(given, new Map(given.hostChecks));
    const { about, repairs, upgrade, plan = {}, start = {}, cause = [], causeOnApache, proof = [] } = given.rehearsal;
    const variables = variablesOf(
      SECTIONS.flatMap((section) => sections[section]),
      given.variables,
    );
    return {
      runbook: {
        id,
        title,
        when,
        impact,
        limits,
        variables,
        ...sections,
        afterwards,
        rehearsal: about.trim(),
      },
      scenario: { repairs, upgrade, plan, start, cause, causeOnApache, proof },
    };
  });
}

/** The variables that the steps use, and those to which their meanings refer. */
function variablesOf(steps: readonly RunbookStep[], reworded: Settings = {}): Runbook['variables'] {
  const all = Object.entries({ ...VARIABLES, ...reworded }).map(([name, meaning]) => ({ name, meaning }));
  const direct = variablesIn(JSON.stringify(steps));
  const indirect = all.filter(({ name }) => direct.includes(name)).flatMap(({ meaning }) => variablesIn(meaning));
  return all.filter(({ name }) => direct.includes(name) || indirect.includes(name));
}

function read<T>(file: string, shape: Shape<T>): T {
  return parseShaped(readFileSync(file, 'utf8'), file, shape);
}

/** Throws LabError `UNKNOWN_TARGET`. */
export function readRunbook(name: string): RunbookFile {
  const id = RUNBOOK_IDS.find((known) => known === name);
  if (id === undefined) {
    const near = nearestWord(name, RUNBOOK_IDS) ?? RUNBOOK_IDS.find((known) => known.includes(name));
    throw new LabError('UNKNOWN_TARGET', `unknown runbook ${name}${near ? `; did you mean ${near}?` : ''}`, {
      remedy: 'Run `halab runbook` to list the runbooks.',
    });
  }
  const shared = read(join(DIRECTORY, 'shared', 'steps.yaml'), mapOf({ what: 'names' }, oneOrMore(ownStep)));
  const file = join(DIRECTORY, `${id}.yaml`);
  const { runbook, scenario } = read(file, runbookShape(id, new Map(shared)));
  const violations = violationsOf(runbook);
  assert(violations.length === 0, `${file} follows the rules of runbooks: ${violations.join('; ')}`);
  return { file, runbook, scenario };
}
