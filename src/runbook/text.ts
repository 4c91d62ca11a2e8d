/** A runbook with all its checks, for `--full`. Commands are not wrapped and remarks are comments, for pasting. */
import { xmlText } from '../base/xml-text.js';
import { TextPage, type TextStyle } from '../report/text-page.js';
import { CONFIRMATION } from './idioms.js';
import {
  numberedSteps,
  type Runbook,
  type RunbookCommand,
  type RunbookSection,
  type RunbookStep,
  selectorOf,
  wayBackOf,
} from './runbook.js';
import type { HostGroup } from './vocabulary.js';

export const SECTION_TITLES: Readonly<Record<RunbookSection, string>> = {
  preconditions: 'Preconditions',
  backup: 'Backup',
  repair: 'Procedure',
  check: 'Final check',
};

const CONVENTIONS =
  'Work in bash as the user that runs the daemons, and set these variables on each host where a step uses them. ' +
  'Run one command at a time, and stop if one fails, prints an error or does not print what it must. If a service ' +
  'manager runs the daemons, stop and start them through it. Hadoop 2 has hadoop-daemon.sh for `hdfs --daemon start` ' +
  'and `stop`, and nothing for `status`. With Kerberos, run kinit, and add `--negotiate -u :` to curl. Write the ' +
  'values of variables out in configuration files. Skip the stop of a daemon that is down: it would kill whichever ' +
  'process now has the id in its pid file.';

const INDENT = ' '.repeat(6);

function remarkOn({ prints, wait, checksHost, always, repeatsPrevious }: RunbookCommand): string | undefined {
  if (repeatsPrevious) return 'If this does not finish, repeat the previous step with another RUN_ID first';
  if (always) return 'Run this also if a command has failed since safe mode was entered';
  if (checksHost) return `Must print: ${prints}. Otherwise this step is not for this host`;
  if (wait) return `Repeat until it ${prints === undefined ? 'succeeds' : `prints: ${prints}`}`;
  return prints === undefined ? undefined : `Must print: ${prints}`;
}

/** What `--cluster` adds to the text. */
export interface Filling {
  /** Lines for bash that set the variables, with comments. */
  readonly assignments: readonly string[];
  readonly hosts: Readonly<Partial<Record<HostGroup, readonly string[]>>>;
  /** Fills in a text that no shell reads. */
  expand(text: string): string;
}

function placeText({ kind, on, where }: RunbookStep, hosts: readonly string[] | undefined): string {
  const place = hosts === undefined ? where : `${where} (${hosts.join(', ') || 'there is none'})`;
  if (kind !== 'configure') return `On ${place}:`;
  return on === 'any' ? 'In the configuration of every host:' : `In the configuration of every host, for ${place}:`;
}

const commandLines = (commands: readonly RunbookCommand[]): readonly string[] =>
  commands.flatMap((each) => {
    const remark = remarkOn(each);
    return [...(remark === undefined ? [] : [`# ${remark}`]), ...(each.discards ? [CONFIRMATION] : []), each.command];
  });

export const propertyLines = (
  settings: Readonly<Record<string, string>>,
  expand: Filling['expand'],
): readonly string[] =>
  Object.entries(settings).map(
    ([key, value]) =>
      `<property><name>${xmlText(expand(key))}</name><value>${xmlText(expand(value))}</value></property>`,
  );

function linesOf(step: RunbookStep, expand: Filling['expand']): readonly string[] {
  switch (step.kind) {
    case 'commands':
      return commandLines(step.commands);
    case 'conditional':
      return [
        ...commandLines(step.commands.filter(({ checksHost }) => checksHost)),
        '# If this prints nothing, skip the rest of the step on this host',
        step.condition,
        ...commandLines(step.commands.filter(({ checksHost }) => !checksHost)),
      ];
    case 'configure':
      return propertyLines(step.settings, expand);
    case 'manual':
      return step.done === undefined ? [] : ['# Must then succeed', step.done];
  }
}

/** Returns a function that adds commands and their comments to the page. */
export const codeWriter =
  (page: TextPage, indent: string) =>
  (lines: readonly string[]): void => {
    for (const line of lines.flatMap((each) => each.split('\n')))
      page.line(indent, [line, line.startsWith('#') ? 'plain' : 'accent']);
  };

export function runbookText(runbook: Runbook, style: TextStyle, filling?: Filling): string {
  const page = new TextPage(style);
  const expand = filling?.expand ?? ((text: string): string => text);
  const code = codeWriter(page, INDENT);
  const heading = (title: string): void => {
    page.gap();
    page.line([title, 'strong']);
  };
  const block = (title: string, text: string): void => {
    heading(title);
    page.paragraph('  ', text);
  };
  heading(`${selectorOf(runbook)}: ${runbook.title}`);
  block('When', runbook.when);
  block('Impact', runbook.impact);
  block('Variables', CONVENTIONS);
  page.gap();
  const width = Math.max(...runbook.variables.map(({ name }) => name.length));
  for (const { name, meaning } of runbook.variables) page.paragraph(`  ${name.padEnd(width)}  `, meaning);
  page.gap();
  code(filling?.assignments ?? []);
  for (const { section, number, step } of numberedSteps(runbook)) {
    if (step === runbook[section][0]) heading(SECTION_TITLES[section]);
    const place = expand(placeText(step, filling?.hosts[step.on]));
    const warning = step.irreversible ? ' This step cannot be undone.' : '';
    page.paragraph(`${String(number).padStart(2)}. `, [place, 'strong'], [warning, 'warn'], ` ${expand(step.text)}`);
    code(linesOf(step, expand));
    page.gap();
  }
  const wayBack = wayBackOf(runbook);
  if (wayBack !== undefined) block('Way back', wayBack);
  for (const step of runbook.standing ?? []) {
    page.gap();
    page.paragraph('  ', [expand(placeText(step, filling?.hosts[step.on])), 'strong'], ` ${expand(step.text)}`);
    code(linesOf(step, expand));
  }
  if (runbook.afterwards !== undefined) block('Afterwards', runbook.afterwards);
  block('Rehearsal', runbook.rehearsal);
  const releases = runbook.variables.some(({ name }) => name === 'OLD_VERSION') ? ' --hadoop 3.4.3 --to 3.5.0' : '';
  page.line(INDENT, [`halab runbook ${selectorOf(runbook)} --rehearse /etc/hadoop/conf${releases}`, 'accent']);
  return page.toString();
}
