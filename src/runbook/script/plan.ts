/** The part of a script that tells its engine the order of the steps, their hosts and the runbook's features. */
import wrapAnsi from 'wrap-ansi';
import { controlIn } from '../idioms.js';
import { useOf } from '../programs.js';
import {
  allCommands,
  commandsOf,
  type NumberedStep,
  numberedSteps,
  pageSteps,
  type Runbook,
  type RunbookCommand,
  type RunbookStep,
  scriptNameOf,
} from '../runbook.js';
import { SECTION_TITLES } from '../text.js';
import { expand, variablesIn } from '../vocabulary.js';
import { stagesOf } from './stages.js';
import { quotedText } from './step-functions.js';
import { meaningOf, SETTINGS, usedVariables, variablesFrom } from './variables.js';

export const plain = (text: string): string => expand(text, (name) => name);

/** The steps of the script. The checks of the way back come after those of `--full`. */
export function stepsOf(runbook: Runbook): readonly NumberedStep[] {
  const numbered = numberedSteps(runbook);
  const standing = (runbook.standing ?? []).map(
    (step, index) => ({ step, section: 'preconditions', number: numbered.length + index + 1 }) as const,
  );
  return [...numbered.filter(({ step }) => !step.byHand), ...standing];
}

/** By the number of the first step that each applies to. */
function headingsOf(runbook: Runbook): readonly (readonly [number, string])[] {
  const numbered = numberedSteps(runbook);
  const pages = pageSteps(runbook);
  return [
    [0, SECTION_TITLES.preconditions],
    ...pages.map(
      ({ number, title, parts }) => [parts[0]?.number ?? 0, `Step ${number} of ${pages.length}. ${title}`] as const,
    ),
    [numbered.length - runbook.check.length + 1, SECTION_TITLES.check],
    ...(runbook.standing === undefined ? [] : [[numbered.length + 1, 'The way back'] as const]),
  ];
}

// The script changes a configuration for all NameNodes at once.
const groupOf = ({ step }: NumberedStep): string => (step.kind === 'configure' ? 'any' : step.on);

const wrappedWords = (words: readonly string[]): string => wrapAnsi(words.join(' '), 116).replaceAll('\n', '\n  ');

/** The variables with which the library follows this runbook. One that is empty stands for an unused feature. */
function planOf(runbook: Runbook): Readonly<Record<string, string>> {
  const used = usedVariables(runbook);
  const own = (source: Parameters<typeof variablesFrom>[0]): string =>
    variablesFrom(source)
      .filter((name) => used.includes(name))
      .join(' ');
  const numbered = numberedSteps(runbook);
  const numbers = (has: (step: RunbookStep) => boolean | undefined): string =>
    numbered.flatMap(({ number, step }) => (has(step) ? number : [])).join(' ');
  const ifAny = (has: (each: RunbookCommand) => boolean): string => (allCommands(runbook).some(has) ? 'yes' : '');
  const starts = numbered
    .flatMap(({ step }) => (step.kind === 'commands' ? step.commands : []))
    .flatMap(({ command }) => controlIn(command, 'start')?.options || []);
  const configures = numbered.find(({ step }) => step.kind === 'configure');
  const wanted = variablesIn(JSON.stringify(configures?.step ?? {})).filter((name) => !name.startsWith('THIS_'));
  return {
    NAME: scriptNameOf(runbook),
    FIRST_CHANGE: String(stagesOf(runbook).findIndex(([first]) => first?.section !== 'preconditions')),
    DISCARDS: numbers((step) => commandsOf(step).some(({ discards }) => discards)),
    CONFIGURES: String(configures?.number ?? ''),
    DECIDED_ANYWHERE: numbers(({ decidedAnywhere }) => decidedAnywhere),
    STANDING: stepsOf(runbook)
      .flatMap(({ number }) => (number > numbered.length ? number : []))
      .join(' '),
    SETTINGS_NEED: [...new Set(wanted)].filter((name) => name !== 'FENCING_METHODS').join(' '),
    VARIABLES: used.filter((name) => !variablesFrom('none').includes(name)).join(' '),
    CHOICES: runbook.choices.map(({ name }) => name).join(' '),
    AT_START: own('start'),
    NOTED: own('noted'),
    OF_HOST: variablesFrom('host').join(' '),
    USES_HDFS: ifAny(({ command }) => useOf(command).programs.has('hdfs')),
    REPLACES_NAME_DIRS: ifAny(({ setsAside }) => setsAside?.daemon === 'namenode'),
    STARTS_DATANODE: ifAny(({ command }) => controlIn(command, 'start')?.daemon === 'datanode'),
    SETTINGS: [...Object.keys(SETTINGS), 'BACKUP_DIR'].join(' '),
    MAY_BE_LOST: runbook.mayBeLost ?? '',
    FOLLOWS_ACTIVE: used.includes('ACTIVE_ID') && !runbook.toleratesFailover ? 'yes' : '',
    START_OPTIONS: starts[0] ?? '',
    UNKNOWN_RESTART: starts.length > 0 || allCommands(runbook).some(({ staysDown }) => staysDown) ? 'never' : '',
    IMPACT: runbook.impact,
    AFTERWARDS: runbook.afterwards ?? '',
  };
}

export function planPart(runbook: Runbook): string {
  const used = usedVariables(runbook);
  // These are for the values that the script may have to ask for.
  const meanings = [
    ...[...variablesFrom('start'), ...variablesFrom('noted')]
      .filter((name) => used.includes(name))
      .map((name) => [name, meaningOf(runbook, name)] as const),
    ...(used.includes('ZK_HOST') ? [['ZOO_CFG', SETTINGS.ZOO_CFG[1]] as const] : []),
  ];
  const stages = stagesOf(runbook).map((stage) => `'${stage.map(({ number }) => number).join(' ')}'`);
  return [
    '# ---- The order. Each host performs its steps of a stage in one visit, and all do so before the next stage.',
    "# GROUP is each step's hosts.",
    `STAGES=(${stages.join(' ')})`,
    `GROUP=(${wrappedWords(stepsOf(runbook).map((each) => `[${each.number}]=${groupOf(each)}`))})`,
    ...headingsOf(runbook).map(([number, heading]) => `HEADING[${number}]=${quotedText(heading)}`),
    ...Object.entries(planOf(runbook)).map(
      ([name, value]) => `${name}=${/^\w+$/.test(value) ? value : quotedText(value)}`,
    ),
    'meaning_of() {\n  case $1 in',
    ...meanings.map(([name, meaning]) => `    ${name}) echo ${quotedText(`${name}: ${plain(meaning)}.`)} ;;`),
    '  esac\n}',
  ].join('\n');
}
