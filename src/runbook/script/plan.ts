/** The part of a script that tells its engine the order of the steps, their hosts and the runbook's features. */
import wrapAnsi from 'wrap-ansi';
import { controlIn } from '../idioms.js';
import {
  allCommands,
  type NumberedStep,
  numberedSteps,
  pageSteps,
  type Runbook,
  type RunbookStep,
  scriptNameOf,
} from '../runbook.js';
import { SECTION_TITLES } from '../text.js';
import { expand, variablesIn } from '../vocabulary.js';
import { stagesOf } from './stages.js';
import { quotedText } from './step-functions.js';
import { meaningOf, SETTINGS, usedVariables, variablesFrom } from './variables.js';

export const plain = (text: string): string => expand(text, (name) => name);

export const mentionedIn = <T extends string>(text: string, names: readonly T[]): readonly T[] =>
  names.filter((name) => new RegExp(`\\b${name}\\b`).test(text));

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
export const groupOf = ({ step }: NumberedStep): string => (step.kind === 'configure' ? 'any' : step.on);

const wrappedWords = (words: readonly string[]): string => wrapAnsi(words.join(' '), 116).replaceAll('\n', '\n  ');

/** The variables with which the library follows this runbook. One that is empty stands for an unused feature. */
export function planOf(runbook: Runbook): Readonly<Record<string, string>> {
  const used = usedVariables(runbook);
  const own = (source: Parameters<typeof variablesFrom>[0]): string =>
    variablesFrom(source)
      .filter((name) => used.includes(name))
      .join(' ');
  const numbered = numberedSteps(runbook);
  const numbers = (has: (step: RunbookStep) => boolean | undefined): string =>
    numbered.flatMap(({ number, step }) => (has(step) ? number : [])).join(' ');
  const starts = numbered
    .flatMap(({ step }) => (step.kind === 'commands' ? step.commands : []))
    .flatMap(({ command }) => controlIn(command, 'start')?.options || []);
  const configures = numbered.find(({ step }) => step.kind === 'configure');
  const wanted = variablesIn(JSON.stringify(configures?.step ?? {})).filter((name) => !name.startsWith('THIS_'));
  return {
    NAME: scriptNameOf(runbook),
    FIRST_CHANGE: String(stagesOf(runbook).findIndex(([first]) => first?.section !== 'preconditions')),
    IRREVERSIBLE: numbers(({ irreversible }) => irreversible),
    CONFIGURES: String(configures?.number ?? ''),
    DECIDED_ANYWHERE: numbers(({ decidedAnywhere }) => decidedAnywhere),
    STANDING: stepsOf(runbook)
      .flatMap(({ number }) => (number > numbered.length ? number : []))
      .join(' '),
    SETTINGS_NEED: [...new Set(wanted)].join(' '),
    VARIABLES: used.filter((name) => !variablesFrom('none').includes(name)).join(' '),
    CHOICES: runbook.choices.map(({ name }) => name).join(' '),
    AT_START: own('start'),
    NOTED: own('noted'),
    SETTINGS: [...Object.keys(SETTINGS), 'BACKUP_DIR'].join(' '),
    MAY_BE_LOST: runbook.mayBeLost ?? '',
    FOLLOWS_ACTIVE: used.includes('ACTIVE_ID') && !runbook.toleratesFailover ? 'yes' : '',
    START_OPTIONS: starts[0] ?? '',
    UNKNOWN_RESTART: starts.length > 0 || allCommands(runbook).some(({ staysDown }) => staysDown) ? 'never' : '',
    IMPACT: runbook.impact,
    AFTERWARDS: runbook.afterwards ?? '',
  };
}

export function planPart(runbook: Runbook, plan: Readonly<Record<string, string>>, library: string): string {
  const used = usedVariables(runbook);
  const isChoice = (name: string): boolean => runbook.choices.some((each) => each.name === name);
  // These are for the values that the script may have to ask for.
  const meanings = [
    ...[...variablesFrom('start'), ...variablesFrom('noted')]
      .filter(
        (name) =>
          used.includes(name) &&
          (isChoice(name) || !library.includes(`find_${name}(`) || library.includes(`lacks ${name} `)),
      )
      .map((name) => [name, meaningOf(runbook, name)] as const),
    ...(used.includes('ZK_HOST') ? [['ZOO_CFG', SETTINGS.ZOO_CFG[1]] as const] : []),
  ];
  const stages = stagesOf(runbook).map((stage) => `'${stage.map(({ number }) => number).join(' ')}'`);
  const words = { ...plan, OF_HOST: mentionedIn(library, variablesFrom('host')).join(' ') };
  return [
    '# ---- The order. Each host performs its steps of a stage in one visit, and all do so before the next stage.',
    "# GROUP is each step's hosts.",
    `STAGES=(${stages.join(' ')})`,
    `GROUP=(${wrappedWords(stepsOf(runbook).map((each) => `[${each.number}]=${groupOf(each)}`))})`,
    ...headingsOf(runbook).map(([number, heading]) => `HEADING[${number}]=${quotedText(heading)}`),
    ...Object.entries(words)
      .filter(([name]) => mentionedIn(library, [name]).length > 0)
      .map(([name, value]) => `${name}=${/^\w+$/.test(value) ? value : quotedText(value)}`),
    'meaning_of() {\n  case $1 in',
    ...meanings.map(([name, meaning]) => `    ${name}) echo ${quotedText(`${name}: ${plain(meaning)}.`)} ;;`),
    '  esac\n}',
  ].join('\n');
}
