/** Writes a runbook as one bash script: its settings, its steps, and the parts of lab/runbooks/script that run them. */
import { createHash } from 'node:crypto';
import wrapAnsi from 'wrap-ansi';
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import { numberedSteps, type Runbook, scriptNameOf, selectorOf } from '../runbook.js';
import type { Variable } from '../vocabulary.js';
import { scriptLibrary } from './library.js';
import { plain, planPart, stepsOf } from './plan.js';
import { settingsFunction, stepFunctions } from './step-functions.js';
import { SETTINGS, type Setting, usedVariables, variablesFrom } from './variables.js';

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

function header(runbook: Runbook, { values }: ScriptTarget): string {
  const script = `bash ${scriptNameOf(runbook)}.sh`;
  const open = runbook.choices.filter(({ name }) => values[name] === undefined);
  const text = [
    `${runbook.title}, for the nameservice ${printableLine(values.NAMESERVICE ?? '')}.`,
    `Written by \`halab runbook ${selectorOf(runbook)} --script\`.`,
    '',
    'EXPERIMENTAL. It is meant for installations without Cloudera Manager, Ambari or a Kubernetes operator. ' +
      'Rehearse it first.',
    '',
    'Copy this file to the hosts, and run it on any of them as the user that runs the daemons. It runs the steps ' +
      'that belong there, each right after its checks, and then says where to go on. It keeps a log in ~/.runbook.',
    '',
    `  ${[script, ...open.map(({ name }) => `${name}=...`)].join(' ')}`,
    '',
    ...open.map(({ name, meaning }) => `  ${name}: ${plain(meaning)}`),
    '  --check          Only check this host. It changes nothing, apart from rolling the edit log',
    '  --yes            Do not ask before the first change. A step that discards data still asks',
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
    '# Functions are called, and variables are set and read, by name. Not every script uses every argument.',
    '# shellcheck disable=SC2317,SC2034,SC2153,SC2154,SC2119,SC2120',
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
  const offered = Object.entries(SETTINGS).filter(([name]) => name !== 'ZOO_CFG' || used.includes('ZK_HOST'));
  const settings = offered.map(([name, [fallback, meaning]]) => {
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

const stepsPart = (runbook: Runbook): string =>
  [
    comment(
      `---- The steps, numbered as in \`halab runbook ${selectorOf(runbook)} --full\`. The next parts explain them.`,
    ),
    ...stepFunctions(stepsOf(runbook)),
    settingsFunction(numberedSteps(runbook).find(({ step }) => step.kind === 'configure')?.step),
  ].join('\n\n');

export function runbookScript(runbook: Runbook, target: ScriptTarget): string {
  const procedure = [stepsPart(runbook), planPart(runbook), scriptLibrary()].join('\n\n');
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
