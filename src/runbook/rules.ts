/** The rules that every runbook follows. One that breaks a rule is not read. */
import { type Copyable, confirmed, copyCommand, type Daemon, DAEMONS, isStopped, stopCommand } from './idioms.js';
import { commandsOf, numberedSteps, type Runbook, type RunbookCommand, type RunbookStep } from './runbook.js';
import { HOST_CHECKS } from './safeguards.js';
import { type HostGroup, includesGroup } from './vocabulary.js';

/** A command, or a step that has none, with its place. */
interface Line {
  readonly number: number;
  readonly step: RunbookStep;
  readonly text: string;
}

interface Eraser {
  readonly pattern: RegExp;
  readonly directory: Copyable;
  /** Whose directory it erases, if not that of the host where it runs. */
  readonly on?: HostGroup;
  /** The daemon of that host that would not notice. */
  readonly daemon?: Daemon;
}

/** It discards acknowledged writes. */
const ROLLBACK = /-rollingUpgrade rollback\b/;
const CONSENT = confirmed('test "$DISCARD_WRITES" = yes').command;

const ERASERS: readonly Eraser[] = [
  { pattern: ROLLBACK, directory: 'NAME_DIRS', daemon: 'namenode' },
  { pattern: ROLLBACK, directory: 'JOURNAL_DIR', on: 'journalnodes' },
  { pattern: /-bootstrapStandby\b.* -force\b/, directory: 'NAME_DIRS', daemon: 'namenode' },
  { pattern: /-initializeSharedEdits\b/, directory: 'JOURNAL_DIR', on: 'journalnodes', daemon: 'namenode' },
  { pattern: /^manual: replace-journal-disk$/, directory: 'JOURNAL_DIR' },
  { pattern: /\b(mv|cp|scp) .* "\$JOURNAL_DIR\/current\/[^"]*"$/s, directory: 'JOURNAL_DIR' },
  { pattern: /^configure$/, directory: 'CONF_DIR' },
];

/** No copy makes these safe. */
const FORBIDDEN = /\brm |\bnamenode\b.* -(format|recover|importCheckpoint)\b|--force(active|fence)\b/;

/** Moving the data of these daemons away is safe only while they are stopped. */
const MOVED: Readonly<Record<string, Daemon>> = {
  JOURNAL_DIR: 'journalnode',
  ZK_DATA_DIR: 'zookeeper',
  ZK_LOG_DIR: 'zookeeper',
};
const MOVE_TO_BACKUP = /\bmv "\$(\w+)(?:\/current|\/version-2)?" "\$(?:copy|BACKUP_DIR)/;

function linesOf(runbook: Runbook): readonly Line[] {
  return numberedSteps(runbook).flatMap(({ number, step }) => {
    const without = step.kind === 'manual' ? `manual: ${step.action}` : step.kind;
    const texts = 'commands' in step ? step.commands.map(({ command }) => command) : [without];
    return texts.map((text) => ({ number, step, text }));
  });
}

const keeps = ({ text }: Line, directory: Copyable): boolean =>
  text === copyCommand(directory) || MOVE_TO_BACKUP.exec(text)?.[1] === directory;

/** Whether the line is right only for an active NameNode, or only for one that is not active. */
function dependsOnHaState({ text, step }: Line): boolean {
  if (text === stopCommand('zkfc')) return step.on !== 'active';
  return text === stopCommand('namenode') || /-safemode enter\b/.test(text);
}

function violationsAt(line: Line, before: readonly Line[], next: Line | undefined, runbook: Runbook): string[] {
  const { text, step } = line;
  const inStep = before.filter(({ number }) => number === line.number).map((each) => each.text);
  const erasers = ERASERS.filter(({ pattern }) => pattern.test(text));
  const stopped = DAEMONS.find((daemon) => text.includes(stopCommand(daemon)));
  const mustBeStopped = erasers[0]?.daemon ?? MOVED[MOVE_TO_BACKUP.exec(text)?.[1] ?? ''];
  const isCopied = ({ directory, on = step.on }: Eraser): boolean =>
    before.some((each) => {
      // The configuration is the same everywhere, so one host's copy is enough.
      const isThere = directory === 'CONF_DIR' || includesGroup(each.step.on, on);
      return isThere && keeps(each, directory);
    });
  const checks: readonly (readonly [isBroken: boolean, rule: string])[] = [
    [FORBIDDEN.test(text), 'has a command that no runbook may have'],
    ...erasers.map((eraser) => [!isCopied(eraser), `erases ${eraser.directory} without a copy of it`] as const),
    [ROLLBACK.test(text) && !before.some((each) => each.text === CONSENT), 'discards writes without a confirmation'],
    [/-rollingUpgrade (rollback|finalize)\b/.test(text) && !step.irreversible, 'is not marked as irreversible'],
    [stopped !== undefined && next?.text !== isStopped(stopped).command, `does not verify the stop of the ${stopped}`],
    [
      mustBeStopped !== undefined && !inStep.includes(isStopped(mustBeStopped).command),
      `does not check that the ${mustBeStopped} is stopped`,
    ],
    [
      runbook.limits.writes !== 'outage' &&
        dependsOnHaState(line) &&
        !inStep.some((each) => each.includes('-getServiceState')),
      'does not check the HA state',
    ],
  ];
  return checks.filter(([isBroken]) => isBroken).map(([, rule]) => `step ${line.number} ${rule}`);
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
  const checks: readonly (readonly [isBroken: boolean, rule: string])[] = [
    [some(({ fails }) => fails === true), 'takes a failure for evidence'],
    [some(({ command, changes }) => CHANGE.test(command) && !changes), 'changes something in a check'],
    [some(({ command, shows }) => CHANGE.test(command) && !CHANGE.test(shows ?? '')), 'hides a change from the page'],
    [some(({ command, shows = '' }) => !command.includes(shows)), 'shows a command that it does not run'],
    [
      step.kind === 'conditional' && some(({ changes }) => changes === true) && !step.only,
      'does not say when it applies',
    ],
    [
      limits.writes !== 'outage' && some(({ command }) => /-safemode enter/.test(command)) && !commands.at(-1)?.always,
      'can leave writes blocked',
    ],
  ];
  return checks.filter(([isBroken]) => isBroken).map(([, rule]) => rule);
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
    ...(runbook.backup[0]?.title === undefined ? ['the first step of the backup has no title'] : []),
    ...lines.flatMap((line, index) => violationsAt(line, lines.slice(0, index), lines[index + 1], runbook)),
  ];
}
