/** Reads the runbooks in lab/runbooks. The format extends that of a drill with steps that are both printed and run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, LabError } from '../base/errors.js';
import { nearestWord } from '../base/nearest.js';
import { RUNBOOK_GOALS, type RunbookId } from '../base/runbooks.js';
import { packageRoot } from '../config/package-root.js';
import { parseShaped } from '../drill/file/drill.js';
import { listOf, mapOf, may, must, object, oneOrMore, type Shape, turned, word } from '../drill/file/shape.js';
import { step as drillStep, type Step } from '../drill/file/steps.js';
import { count, text, yes } from '../drill/file/words.js';
import { violationsOf } from './rules.js';
import { type Runbook, type RunbookStep, SECTIONS } from './runbook.js';
import { withSafeguards } from './safeguards.js';
import { byKey, ownStep, type Shared, settings, stepList, template, variable } from './step-shapes.js';
import { VARIABLES, variablesIn } from './vocabulary.js';

export type Settings = Readonly<Record<string, string>>;

/** A rehearsal causes its problem with the steps of runbooks and of drills. */
export type RehearsalStep = RunbookStep | Step;

export interface Scenario {
  /** The kind of server of which the cluster must be able to lose one. The proof then depends on the repaired one. */
  readonly repairs: 'journalnode' | 'zookeeper' | undefined;
  /** Set if it needs two releases. For `back` and `down`, the cause begins with an unfinalized upgrade. */
  readonly upgrade: 'forward' | 'back' | 'down' | undefined;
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

export const RUNBOOKS_DIRECTORY = join(packageRoot, 'lab', 'runbooks');

function runbookShape(identity: Pick<Runbook, 'id' | 'variant'>, shared: Shared): Shape<Omit<RunbookFile, 'file'>> {
  const own = ownStep(shared);
  const printed = stepList(shared, own);
  const reading = stepList(shared, ownStep(shared, true));
  const unprinted = stepList(shared, byKey(['do'], own, drillStep));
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
    choices: may(listOf(variable), 'The variables that only the operator can know.'),
    mayBeLost: may(variable, 'The variable that names a host whose steps may be skipped.'),
    toleratesFailover: may(yes, 'Its steps work whichever NameNode is active.'),
    wayBack: may(template, 'How to return, until the irreversible step.'),
    standing: may(reading, 'Checks that the way back is open.'),
    preconditions: must(reading, 'Checks that the runbook fits.'),
    backup: may(printed, 'What to copy first, because Hadoop or the operator will change it.'),
    repair: must(printed, 'The procedure.'),
    check: must(reading, 'The final check, which fails without the repair.'),
    afterwards: may(template, 'What remains to be done.'),
    rehearsal: must(
      object('a rehearsal', {
        about: must(text, 'How the problem is caused, and what is only imitated.'),
        repairs: may(word('kind of server', ['journalnode', 'zookeeper']), 'The kind of server that is repaired.'),
        upgrade: may(word('direction', ['forward', 'back', 'down']), 'An upgrade, a rollback or a downgrade.'),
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
    const { title, when, impact, afterwards, mayBeLost, toleratesFailover, wayBack, standing, backup = [] } = given;
    const limits = { writes: given.limits.writes, promotions: given.limits.promotions };
    const sections = withSafeguards({ ...given, backup }, new Map(given.hostChecks));
    const { about, repairs, upgrade, plan = {}, start = {}, cause = [], causeOnApache, proof = [] } = given.rehearsal;
    const variables = variablesOf(
      SECTIONS.flatMap((section) => sections[section]),
      given.variables,
    );
    return {
      runbook: {
        ...identity,
        title,
        when,
        impact,
        limits,
        variables,
        choices: (given.choices ?? []).map((name) => ({ name, meaning: given.variables?.[name] ?? VARIABLES[name] })),
        mayBeLost,
        toleratesFailover,
        ...sections,
        wayBack,
        standing,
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
  const used = new Set(direct);
  for (const each of used)
    for (const other of variablesIn(all.find(({ name }) => name === each)?.meaning ?? '')) used.add(other);
  return all.filter(({ name }) => used.has(name));
}

function read<T>(file: string, shape: Shape<T>): T {
  return parseShaped(readFileSync(file, 'utf8'), file, shape);
}

let shared: Shared | undefined;

/** The steps may use the checks. */
function readShared(): Shared {
  const stepsIn = (name: string, known: Shared): Shared =>
    new Map([
      ...known,
      ...read(
        join(RUNBOOKS_DIRECTORY, 'shared', name),
        mapOf({ what: 'names' }, oneOrMore(ownStep(known, known.size === 0))),
      ),
    ]);
  shared ??= stepsIn('steps.yaml', stepsIn('checks.yaml', new Map()));
  return shared;
}

/** Throws LabError `UNKNOWN_TARGET`, or `USAGE` if it has no downgrade. */
export function readRunbook(
  name: string,
  { downgrade = false }: { readonly downgrade?: boolean | undefined } = {},
): RunbookFile {
  const id = RUNBOOK_IDS.find((known) => known === name);
  if (id === undefined) {
    const near = nearestWord(name, RUNBOOK_IDS) ?? RUNBOOK_IDS.find((known) => known.includes(name));
    throw new LabError('UNKNOWN_TARGET', `unknown runbook ${name}${near ? `; did you mean ${near}?` : ''}`, {
      remedy: 'Run `halab runbook` to list the runbooks.',
    });
  }
  if (downgrade && id !== 'rolling-upgrade')
    throw new LabError('USAGE', `--downgrade does not apply to ${id}`, {
      remedy: 'Run `halab runbook rolling-upgrade --downgrade`.',
    });
  const file = join(RUNBOOKS_DIRECTORY, downgrade ? 'variants/downgrade.yaml' : `${id}.yaml`);
  const identity = downgrade ? ({ id, variant: 'downgrade' } as const) : { id };
  const { runbook, scenario } = read(file, runbookShape(identity, readShared()));
  const violations = violationsOf(runbook);
  assert(violations.length === 0, `${file} follows the rules of runbooks: ${violations.join('; ')}`);
  return { file, runbook, scenario };
}
