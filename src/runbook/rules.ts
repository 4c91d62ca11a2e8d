/** The rules that every runbook follows. One that breaks a rule is not read. */
import { type Copyable, copyCommand } from './backups.js';
import { asideOf, controlIn, DAEMONS, isStopped, STORAGE, stopCommand } from './idioms.js';
import { type Effect, useOf } from './programs.js';
import { commandsOf, numberedSteps, type Runbook, type RunbookCommand, type RunbookStep } from './runbook.js';
import { HOST_CHECKS } from './safeguards.js';
import { type ConsentVariable, type HostGroup, includesGroup, type Proof } from './vocabulary.js';

/** A command with its place. A step without commands has one line, whose command is empty. */
interface Line extends RunbookCommand {
  readonly number: number;
  readonly step: RunbookStep;
}

type Checks = readonly (readonly [isBroken: boolean, rule: string])[];

const broken = (checks: Checks): readonly string[] => checks.filter(([isBroken]) => isBroken).map(([, rule]) => rule);

const does = ({ command }: RunbookCommand, effect: Effect): boolean => useOf(command).effects.has(effect);

const ASIDE_COMMANDS = (Object.keys(STORAGE) as (keyof typeof STORAGE)[]).map((each) => asideOf(each).command);

const rewritesNames = (line: Line): boolean => does(line, 'restores') || does(line, 'rolls-back');

/** What Hadoop or the operator changes in place, on these hosts if not where the line runs. */
const NEEDS_COPY: readonly (readonly [applies: (line: Line) => boolean, directory: Copyable, on?: HostGroup])[] = [
  [rewritesNames, 'NAME_DIRS'],
  [(line): boolean => does(line, 'rolls-back'), 'JOURNAL_DIR', 'journalnodes'],
  [({ step }): boolean => step.kind === 'configure', 'CONF_DIR'],
];

const linesOf = (runbook: Runbook): readonly Line[] =>
  numberedSteps(runbook).flatMap(({ number, step }) =>
    ('commands' in step ? step.commands : [{ command: '' }]).map((each) => ({ ...each, number, step })),
  );

/** Every line for bash in the script, in `--full` and on the page. */
const textsOf = ({ command, shows, done, step }: Line): readonly string[] =>
  [command, shows, done, 'condition' in step ? step.condition : '', 'done' in step ? step.done : ''].filter(
    (text) => text !== undefined,
  );

/** A runbook renames and never erases. */
function storageErrors(line: Line, before: readonly Line[], inStep: readonly Line[]): readonly string[] {
  const { command, step, setsAside } = line;
  const daemon = setsAside?.daemon ?? (rewritesNames(line) ? 'namenode' : undefined);
  const isCopied = (directory: Copyable, on: HostGroup): boolean =>
    before.some(
      // The configuration is the same everywhere, so one host's copy is enough.
      (each) =>
        each.command === copyCommand(directory) && (directory === 'CONF_DIR' || includesGroup(each.step.on, on)),
    );
  const [refused] = textsOf(line).flatMap((text) => useOf(text).refused);
  // The script repeats these checks if the operator or an interruption has come between them and the rename.
  const sinceQuestion = inStep.slice(inStep.findLastIndex(({ consent }) => consent) + 1);
  return broken([
    [refused !== undefined, `has a command that can erase, or that programs.ts does not know: ${refused}`],
    [
      setsAside !== undefined && !sinceQuestion.some(({ proves, changes }) => proves === 'dispensable' && !changes),
      'does not show why the storage is dispensable',
    ],
    [
      does(line, 'moves-storage') && !(setsAside && ASIDE_COMMANDS.includes(command)),
      'moves storage without saying where to',
    ],
    [
      daemon !== undefined && !inStep.some((each) => each.command === isStopped(daemon).command),
      `does not check that the ${daemon} is stopped`,
    ],
    ...NEEDS_COPY.map(
      ([applies, directory, on = step.on]) =>
        [applies(line) && !isCopied(directory, on), `changes ${directory} without a copy of it`] as const,
    ),
  ]);
}

/**
 * A step that discards data reads its evidence afresh, and is confirmed in the same invocation. The script repeats the
 * checks before a step's first change and then asks, and the page and `--full` put a question before the command.
 */
function discardingErrors(line: Line, before: readonly Line[], inStep: readonly Line[]): readonly string[] {
  if (!does(line, 'discards')) return [];
  const isFirst = !before.some(({ discards }) => discards);
  return broken([
    [!line.discards || !line.step.irreversible || !isFirst, 'is not marked as the one irreversible step'],
    [
      inStep.some(({ changes }) => changes) || inStep.every(({ checksHost }) => checksHost),
      'discards data without fresh evidence',
    ],
    [
      does(line, 'rolls-back') && !before.some(({ consent }) => consent === 'DISCARD_WRITES'),
      'discards writes without a confirmation',
    ],
  ]);
}

/** Whether the line is right only for an active NameNode, or only for one that is not active. */
function dependsOnHaState({ command, step, blocksWrites = false }: Line): boolean {
  if (command === stopCommand('zkfc')) return step.on !== 'active';
  return command === stopCommand('namenode') || blocksWrites;
}

/** A stop is verified. Unless HDFS is down anyway, it must not take the service with it. */
function serviceErrors(
  line: Line,
  inStep: readonly Line[],
  next: Line | undefined,
  { limits }: Runbook,
): readonly string[] {
  const stopped = DAEMONS.find((daemon) => line.command.includes(stopCommand(daemon)));
  const isServing = limits.writes !== 'outage';
  return broken([
    [
      stopped !== undefined && next?.command !== isStopped(stopped).command,
      `does not verify the stop of the ${stopped}`,
    ],
    [
      isServing && dependsOnHaState(line) && !inStep.some((each) => does(each, 'reads-ha-state')),
      'does not check the HA state',
    ],
    [
      isServing && stopped === 'journalnode' && inStep.at(-1)?.proves !== 'quorum',
      'does not check the quorum immediately before it stops a JournalNode',
    ],
  ]);
}

/**
 * A NameNode has the DataNodes delete the blocks that it does not know, unless it is a standby or in safe mode. A
 * restored namespace is therefore held in both until it is known not to be outdated. What no check can see needs a
 * confirmation.
 */
function restoringErrors(line: Line, before: readonly Line[], after: readonly Line[]): readonly string[] {
  if (!does(line, 'restores')) return [];
  const release = after.find((each) => does(each, 'leaves-safe-mode'));
  const held = release === undefined ? after : after.slice(0, after.indexOf(release));
  const [start, enter, ...others] = held.filter(({ changes }) => changes);
  const zkfc = before.findLast(
    ({ command }) => controlIn(command, 'start')?.daemon === 'zkfc' || command === stopCommand('zkfc'),
  );
  const inSafeMode = enter === undefined ? [] : held.slice(held.indexOf(enter));
  const lacks = (proof: Proof, on: HostGroup): Checks[number] => [
    !inSafeMode.some(({ proves, step }) => proves === proof && step.on === on),
    `releases a restored namespace without the check ${proof}`,
  ];
  const unasked = (wanted: ConsentVariable, lines: readonly Line[]): Checks[number] => [
    !lines.some(({ consent }) => consent === wanted),
    `releases a restored namespace without the confirmation ${wanted}`,
  ];
  return broken([
    [!before.some(({ proves }) => proves === 'no-later-active'), 'restores a namespace without reading the breadcrumb'],
    unasked('WAS_LAST_ACTIVE', before),
    unasked('UNSEEN_MAY_BE_LOST', inSafeMode),
    unasked('NO_FURTHER_DATANODE', inSafeMode),
    [!zkfc?.staysDown || zkfc.step.on !== 'namenodes', 'restores a namespace while a ZKFC may run'],
    [
      !enter?.blocksWrites || enter.step !== start?.step || others.length > 0,
      'does not hold a restored namespace in safe mode',
    ],
    lacks('no-newer-block', 'datanodes'),
    lacks('reported', 'datanodes'),
    lacks('no-newer-image', 'other-namenodes'),
    [!release?.step.irreversible, 'does not mark the end of that safe mode as irreversible'],
  ]);
}

/** The page and the script are made from these fields. */
function markingErrors(step: RunbookStep, { limits }: Runbook): readonly string[] {
  const commands = commandsOf(step);
  const some = (isWrong: (each: RunbookCommand) => boolean): boolean => commands.some(isWrong);
  return broken([
    [some(({ fails }) => fails === true), 'takes a failure for evidence'],
    [some((each) => does(each, 'changes-hdfs') && !each.changes), 'changes something in a check'],
    [
      some(
        ({ changes = false, command, shows }) =>
          changes && (!shows || useOf(shows).effects.size < useOf(command).effects.size),
      ),
      'hides a change from the page',
    ],
    [some(({ command, shows = '' }) => !command.includes(shows)), 'shows a command that it does not run'],
    [
      step.kind === 'conditional' && some(({ changes }) => changes === true) && !step.only,
      'does not say when it applies',
    ],
    [
      limits.writes !== 'outage' && some(({ blocksWrites = false }) => blocksWrites) && !commands.at(-1)?.always,
      'can leave writes blocked',
    ],
  ]);
}

/** Each as "step 7 does not verify the stop of the namenode". */
export function violationsOf(runbook: Runbook): readonly string[] {
  const unguarded = numberedSteps(runbook).filter(
    ({ section, step }) =>
      section !== 'check' && step.on in HOST_CHECKS && 'commands' in step && !commandsOf(step)[0]?.checksHost,
  );
  const lines = linesOf(runbook);
  return [
    ...unguarded.map(({ number }) => `step ${number} does not check the host`),
    ...numberedSteps(runbook).flatMap(({ number, step }) =>
      markingErrors(step, runbook).map((rule) => `step ${number} ${rule}`),
    ),
    ...broken([
      [(runbook.backup[0] ?? runbook.repair[0])?.title === undefined, 'the first change has no title'],
      [
        runbook.limits.writes !== 'continue' && !/writes fail/i.test(runbook.impact),
        'the impact omits that writes fail',
      ],
    ]),
    ...lines.flatMap((line, index) => {
      const before = lines.slice(0, index);
      const inStep = before.filter(({ number }) => number === line.number);
      return [
        ...storageErrors(line, before, inStep),
        ...discardingErrors(line, before, inStep),
        ...restoringErrors(line, before, lines.slice(index + 1)),
        ...serviceErrors(line, inStep, lines[index + 1], runbook),
      ].map((rule) => `step ${line.number} ${rule}`);
    }),
  ];
}
