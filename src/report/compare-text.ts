/** Two runs as text for a terminal: the change in the outage, the phases of each, and what else differs. */
import { compareRuns } from './compare.js';
import { addPhaseBars } from './phase-bars.js';
import type { ReportedRun } from './recorded.js';
import { TextPage, type TextStyle } from './text-page.js';
import { addHeadline } from './text.js';
import { verdictWord } from './outcome.js';

/** The JSON rows keep their first names; these are the words that people read. */
const LABELS: ReadonlyMap<string, string> = new Map([
  ['tried again', 'retried'],
  ['broken promises', 'invariant violations'],
  ['held', 'passed'],
  ['not held', 'failed'],
]);
const label = (text: string): string => LABELS.get(text) ?? text;

/** Rows that the headline or the bars show. */
const SHOWN_ABOVE = /^(verdict$|longest outage$|failover \d| )/;

export function compareText(a: ReportedRun, b: ReportedRun, style: TextStyle, verbose: boolean): string {
  const page = new TextPage(style);
  const rows = compareRuns(a, b);
  const outage = rows.find(({ what }) => what === 'longest outage');
  if (outage !== undefined && outage.difference !== '') {
    const change = `${outage.difference}${outage.percent === '' ? '' : ` (${outage.percent})`}`;
    addHeadline(page, change.startsWith('+') ? 'slower' : 'faster', `Outage ${outage.a} → ${outage.b}`, change);
  } else if (outage !== undefined) page.paragraph('', [`Outage ${outage.a} → ${outage.b}`, 'strong']);
  const runs = Object.entries({ A: a, B: b });
  for (const [name, run] of runs) page.paragraph(`${name}  `, `${verdictWord(run, run.state)}  ${run.id}`);
  const scaleMs = Math.max(...[...a.failovers, ...b.failovers].map(({ times }) => times.totalMs));
  for (const [name, { failovers }] of runs)
    for (const failover of failovers) addPhaseBars(page, failover, `${name}: failover`, scaleMs);
  page.gap();
  const isSplit = a.client?.hdfs !== undefined && b.client?.hdfs !== undefined;
  for (const row of rows) {
    if (isSplit && row.what === 'acknowledged') continue;
    if (SHOWN_ABOVE.test(row.what) || (row.a === row.b && !verbose)) continue;
    const change = /^[+-]/.test(row.difference) ? ` (${row.difference})` : '';
    page.paragraph('  ', `${label(row.what)}: ${label(row.a)} → ${label(row.b)}${change}`);
  }
  return page.toString();
}
