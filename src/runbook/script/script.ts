/** Writes a runbook as one bash script: its settings, its steps, and the parts of lab/runbooks/script that run them. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import wrapAnsi from 'wrap-ansi';
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import { RUNBOOKS_DIRECTORY } from '../file.js';
import { controlIn } from '../idioms.js';
import { commandsOf, numberedSteps, pageSteps, type Runbook, scriptNameOf, selectorOf } from '../runbook.js';
import { SECTION_TITLES } from '../text.js';
import { expand, type Variable, variablesIn } from '../vocabulary.js';
import { stagesOf } from './stages.js';
import { quotedText, settingsFunction, stepFunction } from './step-functions.js';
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

const part = (name: string): string => readFileSync(join(RUNBOOKS_DIRECTORY, 'script', `${name}.bash`), 'utf8').trim();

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
    'Copy this file to the hosts, and run it on any of them as the user that runs the daemons. It runs the steps ' +
      'that belong there, each right after its checks, and then says where to go on. It keeps a log in ~/.runbook.',
    '',
    `  ${[script, ...open.map(({ name }) => `${name}=...`)].join(' ')}`,
    '',
    ...open.map(({ name, meaning }) => `  ${name}: ${plain(meaning)}`),
    '  --check     Only check this host. It changes nothing, apart from rolling the edit log',
    '  --yes       Do not ask before the first change. An irreversible step still asks',
    '  --pause     Wait for Enter before each command',
    '  --again     Begin a new run. Without it, the script goes on where it was stopped or interrupted',
    '  NAME=VALUE  Change one of the settings at the top of this file',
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

function settingsPart(runbook: Runbook, target: ScriptTarget): string {
  const { values } = target;
  const used = usedVariables(runbook);
  const lists = {
    NAMENODE_HOSTS: target.nameNodeHosts,
    JOURNALNODE_HOSTS: target.journalNodeHosts,
    ZOOKEEPER_HOSTS: used.includes('ZK_HOST') ? target.zooKeeperHosts : [],
  };
  const settings = Object.entries(SETTINGS).map(([name, [fallback, meaning]]) => {
    const value = values[name as Setting] ?? fallback;
    const isLiteral = /[$`]/.test(value) ? '# shellcheck disable=SC2016\n' : '';
    return `${comment(meaning)}\n${isLiteral}${assignment(name, value)}`;
  });
  const all = (['written', 'start', 'noted', 'host'] as const).flatMap(variablesFrom);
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

function stepsPart(runbook: Runbook): string {
  const pages = pageSteps(runbook);
  const numbered = numberedSteps(runbook);
  const steps = numbered
    .filter(({ step }) => !step.byHand)
    .map(({ number, section, step }) => {
      const page = pages.find(({ parts }) => parts.some((each) => each.number === number));
      const heading = page ? `Step ${page.number} of ${pages.length}. ${page.title}` : SECTION_TITLES[section];
      return stepFunction(number, step, section, heading);
    });
  const standing = (runbook.standing ?? []).map((step, index) =>
    stepFunction(numbered.length + index + 1, step, 'preconditions', 'The way back'),
  );
  return [
    comment(
      `---- The steps, numbered as in \`halab runbook ${selectorOf(runbook)} --full\`. GROUP is their hosts. ` +
        '"What a step is made of", below, explains their words.',
    ),
    ...steps,
    ...standing,
    settingsFunction(numbered.find(({ step }) => step.kind === 'configure')?.step),
  ].join('\n\n');
}

function planPart(runbook: Runbook): string {
  const used = usedVariables(runbook);
  const own = (source: Parameters<typeof variablesFrom>[0]): readonly string[] =>
    variablesFrom(source).filter((name) => used.includes(name));
  const numbered = numberedSteps(runbook);
  const stages = stagesOf(runbook);
  const commands = numbered.flatMap(({ step }) => commandsOf(step).map(({ command }) => command));
  const starts = commands.flatMap((command) => controlIn(command, 'start') ?? []);
  const configures = numbered.find(({ step }) => step.kind === 'configure');
  const wanted = variablesIn(JSON.stringify(configures?.step ?? {})).filter((name) => !name.startsWith('THIS_'));
  const words = {
    NAME: scriptNameOf(runbook),
    FIRST_CHANGE: String(stages.findIndex(([first]) => first?.section !== 'preconditions')),
    IRREVERSIBLE: String(numbered.find(({ step }) => step.irreversible)?.number ?? 0),
    CONFIGURES: String(configures?.number ?? 0),
    SETTINGS_NEED: [...new Set(wanted)].join(' '),
    VARIABLES: used.filter((name) => !variablesFrom('none').includes(name)).join(' '),
    CHOICES: runbook.choices.map(({ name }) => name).join(' '),
    AT_START: own('start').join(' '),
    NOTED: own('noted').join(' '),
    OF_HOST: variablesFrom('host').join(' '),
    SETTINGS: [...Object.keys(SETTINGS), 'BACKUP_DIR'].join(' '),
    MAY_BE_LOST: runbook.mayBeLost ?? '',
    USES_HADOOP: commands.some((command) => command.includes('hdfs ')) ? 'yes' : '',
    START_OPTIONS: starts.find(({ options }) => options !== '')?.options ?? '',
    STARTS_DATANODES: starts.some(({ daemon }) => daemon === 'datanode') ? 'yes' : '',
  };
  const meanings = [
    ...own('start').map((name) => [name, meaningOf(runbook, name as Variable)] as const),
    ...own('noted').map((name) => [name, meaningOf(runbook, name as Variable)] as const),
    ['ZOO_CFG', SETTINGS.ZOO_CFG[1]] as const,
  ];
  return [
    '# ---- The order. Each host performs its steps of a stage in one visit, and all do so before the next stage.',
    `STAGES=(${stages.map((stage) => `'${stage.map(({ number }) => number).join(' ')}'`).join(' ')})`,
    `STANDING=(${(runbook.standing ?? []).map((_, index) => numbered.length + index + 1).join(' ')})`,
    ...Object.entries(words).map(([name, value]) => assignment(name, value)),
    `IMPACT=${quotedText(runbook.impact)}`,
    `AFTERWARDS=${quotedText(runbook.afterwards ?? '')}`,
    'meaning_of() {\n  case $1 in',
    ...meanings.map(([name, meaning]) => `    ${name}) echo ${quotedText(`${name}: ${plain(meaning)}.`)} ;;`),
    '  esac\n}',
  ].join('\n');
}

/** The functions that find these variables, and those that they need in turn. */
function valuesPart(names: readonly string[]): string {
  const [introduction, ...functions] = part('values').split('\n\n');
  const nameOf = (text: string): string => /^find_(\w+)/m.exec(text)?.[1] ?? '';
  const needed = new Set(['CONF_DIR', ...names]);
  for (const name of needed) {
    const text = functions.find((each) => nameOf(each) === name) ?? '';
    for (const other of /^ +need (.*)/m.exec(text)?.[1]?.split(' ') ?? []) needed.add(other);
  }
  return [introduction, ...functions.filter((text) => needed.has(nameOf(text)))].join('\n\n');
}

export function runbookScript(runbook: Runbook, target: ScriptTarget): string {
  const library = [
    ...['steps', 'main', 'state', 'hosts', 'configuration'].map(part),
    valuesPart(usedVariables(runbook)),
    ...['hadoop', 'output'].map(part),
  ].map((text) => text.replace(/^# /, '# ---- '));
  const procedure = [stepsPart(runbook), planPart(runbook), ...library].join('\n\n');
  // Settings may differ between the copies of one run.
  const choices = Object.entries(target.values).filter(([name]) => !(name in SETTINGS));
  const id = createHash('sha256').update(procedure).update(JSON.stringify(choices)).digest('hex').slice(0, 8);
  const text = [
    `${header(runbook, target)}\n${settingsPart(runbook, target)}`,
    procedure,
    `SCRIPT_ID=${id}\nCERTIFICATES='${(target.certificates ?? []).join('\n').replaceAll("'", '')}'`,
    'main "$@"\n',
  ].join('\n\n');
  return text.replace(/\n{3,}/g, '\n\n');
}
