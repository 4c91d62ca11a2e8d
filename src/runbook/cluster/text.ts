/** The text of `halab runbook ID --cluster`: the preconditions, and the procedure unless one of them is false. */
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import { TextPage, type TextStyle, type Tone } from '../../report/text-page.js';
import { runbookPage } from '../page.js';
import type { Runbook } from '../runbook.js';
import { runbookText } from '../text.js';
import { expand, expandCommand } from '../vocabulary.js';
import type { Inspection, Precondition } from './inspect.js';
import type { Settled } from './view.js';

const assigned = (values: Settled): readonly string[] =>
  Object.entries(values).map(([name, value]) => `${name}=${shellWord(value)}`);

function assignmentsOf({ values, valuesByHost, unset }: Inspection): readonly string[] {
  return [
    '# On every host',
    ...assigned(values),
    ...(unset.length === 0 ? [] : [`# Set these yourself: ${unset.join(', ')}`]),
    ...Object.entries(valuesByHost).flatMap(([host, own]) => [`# Only on ${printableLine(host)}`, ...assigned(own)]),
  ];
}

/** The first sentence says what is checked. The others say what to do if it is false. */
const subjectOf = (text: string): string => text.replace(/\. .*/s, '.');

/** `options` select the cluster on the short page. Without them, the full form is printed. */
export function inspectionText(runbook: Runbook, inspection: Inspection, style: TextStyle, options?: string): string {
  const page = new TextPage(style);
  const list = (result: Precondition['result'], title: string, tone: Tone): void => {
    const matching = inspection.preconditions.filter((each) => each.result === result);
    if (matching.length === 0) return;
    page.gap();
    page.paragraph('', [title, tone]);
    for (const { step, text, evidence, needsShell } of matching) {
      page.paragraph(`${String(step).padStart(2)}. `, result === 'false' ? text : subjectOf(text));
      if (result === 'false') page.paragraph('    ', [`Found: ${evidence}`, 'bad']);
      else if (needsShell !== true) page.paragraph('    ', evidence);
    }
  };
  const { nameservice, mayProceed, values, hosts } = inspection;
  if (!mayProceed) {
    list('false', `Do not follow ${runbook.id} on ${nameservice} now. These preconditions are false:`, 'bad');
    page.gap();
    page.paragraph(
      '',
      'Correct them and run this command again; `halab check --cluster` reports what is wrong. A firewall can make a ' +
        'daemon look down. In that case, add --script, and run the script with --check on the hosts.',
    );
    return page.toString();
  }
  const fill = (text: string): string => expand(text, (name) => values[name]);
  if (options !== undefined) {
    const { length } = inspection.preconditions.filter(({ result }) => result === 'true');
    page.paragraph('', `On ${nameservice}, ${length} preconditions were verified from outside, and none is false.`);
    const inCommand = (command: string): string => expandCommand(command, (name) => values[name]);
    return `${page}\n\n${runbookPage(runbook, style, { options, expand: fill, expandCommand: inCommand })}`;
  }
  list('true', `Verified on ${nameservice} just now. Run these steps too, because the state can change:`, 'good');
  list('unknown', 'Not verified from outside. These steps must pass when you run them:', 'warn');
  const filling = { assignments: assignmentsOf(inspection), hosts, expand: fill };
  return `${page}\n\n${runbookText(runbook, style, filling)}`;
}
