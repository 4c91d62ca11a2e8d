/** The rules that every runbook follows. One that breaks a rule is not read. */
import { type Copyable, copyCommand } from './backups.js';
import { asideOf, confirmed, DAEMONS, isStopped, STORAGE, stopCommand } from './idioms.js';
import { commandsOf, numberedSteps, type Runbook, type RunbookCommand, type RunbookStep } from './runbook.js';
import { HOST_CHECKS } from './safeguards.js';
import { type HostGroup, includesGroup } from './vocabulary.js';

/** A command with its place. A step without commands has one line, whose command is its kind. */
interface Line extends RunbookCommand {
  readonly number: number;
  readonly step: RunbookStep;
}

type Checks = readonly (readonly [isBroken: boolean, rule: string])[];

const broken = (checks: Checks): readonly string[] => checks.filter(([isBroken]) => isBroken).map(([, rule]) => rule);

/**
 * The ways in which a line for bash can destroy a file. The election znode is exempt: it holds only the name of the
 * last active NameNode, and cannot be renamed.
 */
const ERASING: readonly RegExp[] = [
  /\b(rm|unlink|shred|truncate|dd|tee|rsync|tar|deleteall) | -delete\b|\bsed -\w*i/,
  /\bmv (?!-n )/,
  /\bln -(?!sfn )\w*f/,
  /\bcp (?![^;&|]*"\$copy(\/current)?"( |;|$))/m,
  /\bscp (?![^;&|]*\/incoming\/"$)/m,
  /> ?["$]/,
  /\bnamenode\b.* -(format|recover|importCheckpoint)\b|--force(active|fence)\b/,
  /(?<!-formatZK) -force\b/,
  // Without this option, Hadoop offers to erase.
  /-(bootstrapStandby|initializeSharedEdits)\b(?! -nonInteractive)/,
];

/** It moves something out of a daemon's storage. */
const MOVES_STORAGE = /\bmv -n "\$(?!BACKUP_DIR)(?![^"]*\/incoming\b)/;
const ASIDE_COMMANDS = (Object.keys(STORAGE) as (keyof typeof STORAGE)[]).map((each) => asideOf(each).command);

/** These discard data by nature. A rollback also discards acknowledged writes. */
const DISCARDING = /-rollingUpgrade (rollback|finalize)\b|-finalizeUpgrade\b/;
const ROLLBACK = /-rollingUpgrade rollback\b/;
const CONSENT = confirmed('test "$DISCARD_WRITES" = yes').command;

/** What Hadoop or the operator changes in place, on these hosts if not where the line runs. */
const NEEDS_COPY: readonly (readonly [pattern: RegExp, directory: Copyable, on?: HostGroup])[] = [
  [/-rollingUpgrade rollback\b|-initializeSharedEdits\b/, 'NAME_DIRS'],
  [ROLLBACK, 'JOURNAL_DIR', 'journalnodes'],
  [/^configure$/, 'CONF_DIR'],
];

const linesOf = (runbook: Runbook): readonly Line[] =>
  numberedSteps(runbook).flatMap(({ number, step }) =>
    ('commands' in step ? step.commands : [{ command: step.kind }]).map((each) => ({ ...each, number, step })),
  );

/** Every line for bash in the script, in `--full` and on the page. */
const textsOf = ({ command, shows, done, step }: Line): readonly string[] =>
  [command, shows, done, 'condition' in step ? step.condition : '', 'done' in step ? step.done : ''].filter(
    (text) => text !== undefined,
  );

/** A runbook renames and never erases. */
function storageErrors(line: Line, before: readonly Line[], inStep: readonly Line[]): readonly string[] {
  const { command, step, setsAside } = line;
  const daemon =
    setsAside?.daemon ?? (/-initializeSharedEdits|-rollingUpgrade rollback/.test(command) ? 'namenode' : undefined);
  const isCopied = (directory: Copyable, on: HostGroup): boolean =>
    before.some(
      // The configuration is the same everywhere, so one host's copy is enough.
      (each) =>
        each.command === copyCommand(directory) && (directory === 'CONF_DIR' || includesGroup(each.step.on, on)),
    );
  return broken([
    [textsOf(line).some((text) => ERASING.some((pattern) => pattern.test(text))), 'has a command that can erase'],
    [
      MOVES_STORAGE.test(command) && !(setsAside && ASIDE_COMMANDS.includes(command)),
      'moves storage without saying where to',
    ],
    [
      daemon !== undefined && !inStep.some((each) => each.command === isStopped(daemon).command),
      `does not check that the ${daemon} is stopped`,
    ],
    ...NEEDS_COPY.map(
      ([pattern, directory, on = step.on]) =>
        [pattern.test(command) && !isCopied(directory, on), `changes ${directory} without a copy of it`] as const,
    ),
  ]);
}

/**
 * A step that discards data reads its evidence afresh, and is confirmed in the same invocation. The script repeats the
 * checks before a step's first change and then asks, and the page and `--full` put a question before the command.
 */
function discardingErrors(line: Line, before: readonly Line[], inStep: readonly Line[]): readonly string[] {
  if (!DISCARDING.test(line.command)) return [];
  const isFirst = !before.some(({ discards }) => discards);
  return broken([
    [!line.discards || !line.step.irreversible || !isFirst, 'is not marked as the one irreversible step'],
    [
      inStep.some(({ changes }) => changes) || inStep.every(({ checksHost }) => checksHost),
      'discards data without fresh evidence',
    ],
    [
      ROLLBACK.test(line.command) && !before.some(({ command }) => command === CONSENT),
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
      isServing && dependsOnHaState(line) && !inStep.some(({ command }) => command.includes('-getServiceState')),
      'does not check the HA state',
    ],
    [
      isServing && stopped === 'journalnode' && !inStep.at(-1)?.command.includes('NameJournalStatus'),
      'does not check the quorum immediately before it stops a JournalNode',
    ],
  ]);
}

/** What Hadoop's commands change, apart from a roll of the edit log. */
const CHANGE = new RegExp(
  '(--daemon|zkServer.sh) st(art|op)|-(safemode (enter|leave)|saveNamespace|failover |transitionTo|bootstrapStandby|' +
    'initializeSharedEdits|formatZK|rollingUpgrade (prepare|finalize)|shutdownDatanode|refresh|restoreFailedStorage|' +
    'triggerBlockReport)',
);

/** The page and the script are made from these fields. */
function markingErrors(step: RunbookStep, { limits }: Runbook): readonly string[] {
  const commands = commandsOf(step);
  const some = (isWrong: (each: RunbookCommand) => boolean): boolean => commands.some(isWrong);
  return broken([
    [some(({ fails }) => fails === true), 'takes a failure for evidence'],
    [some(({ command, changes }) => CHANGE.test(command) && !changes), 'changes something in a check'],
    [some(({ command, shows }) => CHANGE.test(command) && !CHANGE.test(shows ?? '')), 'hides a change from the page'],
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
        ...serviceErrors(line, inStep, lines[index + 1], runbook),
      ].map((rule) => `step ${line.number} ${rule}`);
    }),
  ];
}
