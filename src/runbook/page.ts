/** A runbook as one page: the changes and the waits between them, and in words what the script checks. */
import { TextPage, type TextStyle } from '../report/text-page.js';
import { CONFIRMATION } from './idioms.js';
import {
  commandsOf,
  type PageStep,
  pageSteps,
  type Runbook,
  type RunbookCommand,
  type RunbookStep,
  scriptNameOf,
  selectorOf,
  wayBackOf,
} from './runbook.js';
import { codeWriter, propertyLines } from './text.js';
import type { HostGroup } from './vocabulary.js';

/** As they continue "On ...". */
export const PLACES: Readonly<Record<HostGroup, string | undefined>> = {
  'any': 'any host',
  'active': '$ACTIVE_ID',
  'standby': '$STANDBY_ID',
  'namenode': 'the affected NameNode',
  'namenodes': 'each NameNode',
  'other-namenodes': 'each NameNode but $ACTIVE_ID',
  'journalnode': '$JN_HOST',
  'good-journalnode': '$GOOD_JN_HOST',
  'journalnodes': 'each JournalNode',
  'other-journalnodes': 'each other JournalNode',
  'datanode': 'a DataNode',
  'datanodes': 'each DataNode',
  'zookeeper': 'the affected server',
  'other-zookeepers': 'each other server',
  'new': '$NEW_HOST',
  'all': 'every host',
};

/** What `--cluster` adds to the page. */
export interface PageFilling {
  /** The options that select the cluster. */
  readonly options: string;
  /** Replaces the variables that are known in a text. */
  expand(text: string): string;
  /** The same for a command. */
  expandCommand(command: string): string;
}

const UNFILLED: PageFilling = {
  options: '--cluster /etc/hadoop/conf',
  expand: (text) => text,
  expandCommand: (command) => command,
};

const INDENT = ' '.repeat(5);

function checksOf(steps: readonly RunbookStep[]): string {
  const phrases = steps.flatMap((step) => step.checks ?? commandsOf(step).flatMap(({ checks }) => checks ?? []));
  return [...new Set(phrases)].join('; ');
}

/** The lines work as they are pasted: a wait is a loop. */
function typedLines({ shows, wait, prints, notes, changes, discards }: RunbookCommand): readonly string[] {
  if (shows === undefined) return [];
  if (discards) return [CONFIRMATION, shows];
  if (wait) {
    const expected = prints === undefined || prints === 'OK' ? '' : ` | grep -F "${prints}"`;
    return [`until ${shows}${expected}; do sleep 1; done`];
  }
  if (notes !== undefined) return [`# Set ${notes} to what this prints, on every host`, shows];
  return changes ? [shows] : [`# Stop unless this prints ${prints}`, shows];
}

function commandLines({ parts }: PageStep, { expand, expandCommand }: PageFilling): readonly string[] {
  let last: string | undefined;
  return parts.flatMap(({ step }) => {
    if (step.kind === 'configure') return propertyLines(step.settings, expand);
    const shown = commandsOf(step).flatMap(typedLines).map(expandCommand);
    const place = `# On ${PLACES[step.on]}${step.only === undefined ? '' : `, if ${step.only}`}`;
    if (shown.length === 0 || place === last) return shown;
    last = place;
    return [expand(place), ...shown];
  });
}

export function runbookPage(runbook: Runbook, style: TextStyle, filling = UNFILLED): string {
  const page = new TextPage(style);
  const { expand } = filling;
  const code = codeWriter(page, INDENT);
  const labelled = (label: string, text: string | undefined): void => {
    if (!text) return;
    page.gap();
    page.paragraph('', [`${label}: `, 'strong'], expand(text));
  };
  const script = `${scriptNameOf(runbook)}.sh`;
  const steps = pageSteps(runbook);
  page.line([`${selectorOf(runbook)}: ${runbook.title}`, 'strong']);
  page.gap();
  page.paragraph('', 'Run the script on your hosts. It checks each step; the commands below lack most of its guards.');
  code([
    `halab runbook ${selectorOf(runbook)} ${filling.options} --script ${script}`,
    ['bash', script, ...runbook.choices.map(({ name }) => `${name}=...`)].join(' '),
  ]);
  labelled('When', runbook.when);
  labelled('Impact', runbook.impact);
  labelled('Checked first', `${checksOf(runbook.preconditions)}.`);
  for (const step of steps) {
    const checks = checksOf(step.parts.map((part) => part.step));
    page.gap();
    page.paragraph(
      `${String(step.number).padStart(2)}. `,
      [`${expand(step.title)}.`, 'strong'],
      checks === '' ? '' : ` Checked: ${expand(checks)}.`,
    );
    code(commandLines(step, filling));
  }
  const last = steps.find(({ parts }) => parts.some(({ step }) => step.irreversible));
  labelled('Point of no return', last === undefined ? 'None.' : `Step ${last.number}.`);
  labelled('Way back', wayBackOf(runbook));
  labelled('Afterwards', runbook.afterwards);
  page.gap();
  page.paragraph(
    '',
    'By hand, take one host at a time, and stop only a daemon that runs. --full explains the variables, and prints ' +
      'every check. --rehearse tries the script in a lab.',
  );
  return page.toString();
}
