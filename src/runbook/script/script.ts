/** Writes a runbook as one bash script: its settings, its steps, and the parts of lab/runbooks/script that run them. */
import { createHash } from 'node:crypto';
import wrapAnsi from 'wrap-ansi';
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import { controlIn } from '../idioms.js';
import {
  allCommands,
  type NumberedStep,
  numberedSteps,
  pageSteps,
  type Runbook,
  type RunbookStep,
  scriptNameOf,
  selectorOf,
} from '../runbook.js';
import { SECTION_TITLES } from '../text.js';
import { expand, type Variable, variablesIn } from '../vocabulary.js';
import { libraryFor } from './library.js';
import { stagesOf } from './stages.js';
import { quotedText, settingsFunction, stepFunctions } from './step-functions.js';
import { meaningOf, SETTINGS, type Setting, usedVariables, variablesFrom } from './variables.js';

/** What a script knows of its cluster in advance. */
export interface ScriptTarget {
  /** The `written` variables, and whatever the operator has specified. */
  readonly values: Readonly<Partial<Record<Variable | Setting, string>>>;
  /** In the order of NAMENODE_IDS. */
  readonly nameNodeHosts: readonly string[];
  readonly journalNodeHosts: readonly string[];
  readonly zooKeeperHosts: readonly string[];
  /** The certificates against which HTTPS is verified, as PEM. Without any, those of the host. */
  readonly certificates?: readonly string[] | undefined;
}

const comment = (text: string): string =>
  wrapAnsi(text, 116, { trim: false })
    .split('\n')
    .map((line) => `# ${line}`.trimEnd())
    .join('\n');

const assignment = (name: string, value: string): string => `${name}=${value === '' ? "''" : shellWord(value)}`;

const plain = (text: string): string => expand(text, (name) => name);

function header(runbook: Runbook, { values }: ScriptTarget): string {
  const script = `bash ${scriptNameOf(runbook)}.sh`;
  const open = runbook.choices.filter(({ name }) => values[name] === undefined);
  const text = [
    `${runbook.title}, for the nameservice ${printableLine(values.NAMESERVICE ?? '')}.`,
    `Written by \`halab runbook ${selectorOf(runbook)} --script\`.`,
    '',
    'EXPERIMENTAL. It is meant for installations without Cloudera Manager, Ambari or a Kubernetes operator, and it ' +
      "has not run with Hadoop's own start scripts. Rehearse it first.",
    '',
    'Copy this file to the hosts, and run it on any of them as the user that runs the daemons. It runs the steps ' +
      'that belong there, each right after its checks, and then says where to go on. It keeps a log in ~/.runbook.',
    '',
    `  ${[script, ...open.map(({ name }) => `${name}=...`)].join(' ')}`,
    '',
    ...open.map(({ name, meaning }) => `  ${name}: ${plain(meaning)}`),
    '  --check          Only check this host. It changes nothing, apart from rolling the edit log',
    '  --yes            Do not ask before the first change. An irreversible step still asks',
    '  --pause          Wait for Enter before each command',
    '  --continue WORD  Go on with an unfinished run. The script prints the word; "last" is the last run here',
    '  --abandon        End an unfinished run, and list what is still stopped or set aside',
    '  --again          Begin a new run',
    '  NAME=VALUE       Change one of the settings at the top of this file',
    '',
    'Exit codes: 0 complete, 1 stopped, 2 wrong usage, 3 go on elsewhere, 4 waiting for you.',
  ];
  return [
    '#!/usr/bin/env bash',
    comment(text.join('\n')),
    '',
    '# Functions are called, and variables are read, by computed names.',
    '# shellcheck disable=SC2317,SC2034',
  ].join('\n');
}

const mentionedIn = <T extends string>(text: string, names: readonly T[]): readonly T[] =>
  names.filter((name) => new RegExp(`\\b${name}\\b`).test(text));

function settingsPart(runbook: Runbook, target: ScriptTarget, procedure: string): string {
  const { values } = target;
  const used = usedVariables(runbook);
  const lists = {
    NAMENODE_HOSTS: target.nameNodeHosts,
    JOURNALNODE_HOSTS: target.journalNodeHosts,
    ZOOKEEPER_HOSTS: used.includes('ZK_HOST') ? target.zooKeeperHosts : [],
  };
  const offered = Object.entries(SETTINGS).filter(([name]) => name !== 'ZOO_CFG' || used.includes('ZK_HOST'));
  const settings = offered.map(([name, [fallback, meaning]]) => {
    const value = values[name as Setting] ?? fallback;
    const isLiteral = /[$`]/.test(value) ? '# shellcheck disable=SC2016\n' : '';
    return `${comment(meaning)}\n${isLiteral}${assignment(name, value)}`;
  });
  const all = mentionedIn(procedure, (['written', 'start', 'noted', 'host'] as const).flatMap(variablesFrom));
  return [
    '# Values come only from this file, its arguments and the configuration, never from the environment.',
    `${wrapAnsi(`unset THIS_HOST ${all.join(' ')}`, 116).replaceAll('\n', ' \\\n  ')}\n`,
    '# ---- The cluster',
    ...used.flatMap((name) => (values[name] === undefined ? [] : assignment(name, values[name]))),
    ...Object.entries(lists).map(([name, hosts]) => assignment(name, hosts.join(','))),
    '\n# ---- Settings',
    ...settings,
  ].join('\n');
}

/** The steps of the script. The checks of the way back come after those of `--full`. */
function stepsOf(runbook: Runbook): readonly NumberedStep[] {
  const numbered = numberedSteps(runbook);
  const standing = (runbook.standing ?? []).map(
    (step, index) => ({ step, section: 'preconditions', number: numbered.length + index + 1 }) as const,
  );
  return [...numbered.filter(({ step }) => !step.byHand), ...standing];
}

const stepsPart = (runbook: Runbook): string =>
  [
    comment(
      `---- The steps, numbered as in \`halab runbook ${selectorOf(runbook)} --full\`. Their words are explained below.`,
    ),
    ...stepFunctions(stepsOf(runbook)),
    settingsFunction(numberedSteps(runbook).find(({ step }) => step.kind === 'configure')?.step),
  ].join('\n\n');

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

function planPart(runbook: Runbook, plan: Readonly<Record<string, string>>, library: string): string {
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
    '# ---- The order. Each host performs its steps of a stage in one visit, and all do so before the next stage. GROUP',
    "# is each step's hosts.",
    `STAGES=(${stages.join(' ')})`,
    `GROUP=(${wrappedWords(stepsOf(runbook).map((each) => `[${each.number}]=${groupOf(each)}`))})`,
    ...headingsOf(runbook).map(([number, heading]) => `HEADING[${number}]=${quotedText(heading)}`),
    ...Object.entries(words)
      .filter(([name]) => mentionedIn(library, [name]).length > 0)
      .map(([name, value]) => `${name}=${/^[\w-]+$/.test(value) ? value : quotedText(value)}`),
    'meaning_of() {\n  case $1 in',
    ...meanings.map(([name, meaning]) => `    ${name}) echo ${quotedText(`${name}: ${plain(meaning)}.`)} ;;`),
    '  esac\n}',
  ].join('\n');
}

export function runbookScript(runbook: Runbook, target: ScriptTarget): string {
  const steps = stepsPart(runbook);
  const plan = planOf(runbook);
  const library = libraryFor(steps, usedVariables(runbook), [
    ...Object.entries(plan).flatMap(([name, value]) => (value === '' ? [] : name)),
    ...stepsOf(runbook).map((each) => `on:${groupOf(each)}`),
    ...(target.certificates?.length ? ['CERTIFICATES'] : []),
  ]);
  const procedure = [steps, planPart(runbook, plan, library), library].join('\n\n');
  // Settings may differ between the copies of one run.
  const choices = Object.entries(target.values).filter(([name]) => !(name in SETTINGS));
  const id = createHash('sha256').update(procedure).update(JSON.stringify(choices)).digest('hex').slice(0, 8);
  const text = [
    `${header(runbook, target)}\n${settingsPart(runbook, target, procedure)}`,
    procedure,
    `SCRIPT_ID=${id}\nCERTIFICATES='${(target.certificates ?? []).join('\n').replaceAll("'", '')}'`,
    'main "$@"\n',
  ].join('\n\n');
  return text.replace(/\n{3,}/g, '\n\n');
}
