/** An explanation for a terminal: the verdict, the causes with their log lines, a bar per phase, and the advice. */
import { durationText } from '../../base/duration.js';
import { addPhaseRows } from '../../report/phase-bars.js';
import { PLAIN_STYLE, TextPage, type TextStyle } from '../../report/text-page.js';
import { cut, plural } from '../../report/words.js';
import { table } from '../../tools/shared/terminal.js';
import type { Evidence } from '../incident.js';
import type { Problem } from '../problems/problem.js';
import { rootExceptionOf } from '../../logs/quote.js';
import { actionItems, incidentActions } from './action-items.js';
import type { ExplainedIncident, Explanation } from './explanation.js';
import { phaseRows } from './phase-rows.js';
import * as words from './wording.js';

const SHOWN_INCIDENTS = 3;
const LISTED_INCIDENTS = 50;
const SHOWN_PROBLEMS = 8;
const SHOWN_EVIDENCE = 3;
const SHOWN_UNREAD = 5;
/** These can hide evidence, the last most likely, so they are listed before files that are not logs. */
const UNREAD_ORDER = ['unknown-layout', 'unsupported', 'long-line', 'unreadable'];
const QUOTED_LINES = 3;
const QUOTE_COLUMNS = 160;
const QUOTED_CONSEQUENCES: readonly words.Statement['name'][] = [
  'namenode-aborted',
  'zkfc-exited',
  'writes-failed',
  'reads-failed',
];

interface View {
  readonly page: TextPage;
  readonly cite: words.Cite;
  readonly verbose: boolean;
}

export function explanationText(explanation: Explanation, style: TextStyle = PLAIN_STYLE, verbose = false): string {
  const { incidents } = explanation;
  const problems = explanation.problems.filter((problem) => verbose || !isInIncident(problem, incidents));
  const page = new TextPage(style);
  const view = { page, cite: words.citer(explanation), verbose };
  const quiet = words.quietSummary(explanation);
  if (quiet !== undefined) page.paragraph([`${quiet.word.toUpperCase()}  `, quiet.tone], quiet.text);
  for (const reason of quiet?.reasons ?? []) page.paragraph('  - ', reason);
  addIncidents(view, incidents);
  const shown = verbose ? problems : problems.slice(0, SHOWN_PROBLEMS);
  for (const problem of shown) addProblem(view, problem);
  page.gap();
  if (shown.length < problems.length)
    page.paragraph('', `Use --verbose for ${plural(problems.length - shown.length, 'more problem')}.`);
  addInput(view, explanation);
  return page.toString();
}

/** Whether the problem is a known bug that a printed incident names, with the same advice. */
const isInIncident = ({ knownBug }: Problem, incidents: readonly ExplainedIncident[]): boolean =>
  knownBug?.match === 'identified' &&
  incidents
    .slice(-SHOWN_INCIDENTS)
    .some(({ claims }) =>
      claims.some((claim) => claim.knownBug?.id === knownBug.id && claim.knownBug.match === 'identified'),
    );

function addIncidents(view: View, incidents: readonly ExplainedIncident[]): void {
  const { page, verbose } = view;
  const listed = verbose ? incidents : incidents.slice(-LISTED_INCIDENTS);
  const shown = verbose ? incidents : incidents.slice(-SHOWN_INCIDENTS);
  if (incidents.length > 1) {
    page.line(
      [`${incidents.length} INCIDENTS`, 'warn'],
      listed.length < incidents.length ? `  The last ${listed.length}:` : '',
    );
    addTable(page, words.OVERVIEW_COLUMNS, listed.map(words.overviewRow));
  }
  if (shown.length < incidents.length)
    page.paragraph('', `The last ${shown.length} follow. Use --incident N for another, or --verbose for all.`);
  for (const incident of shown) addIncident(view, incident, incidents.length > 1 ? `#${incident.number} ` : '');
}

function addIncident(view: View, incident: ExplainedIncident, number: string): void {
  const { page, cite, verbose } = view;
  const { word, tone, figure } = words.verdictOf(incident);
  page.gap();
  page.paragraph(
    [`${number}${word.toUpperCase()}  `, tone],
    [figure, 'strong'],
    figure === '' ? '' : ' - ',
    words.causesText(incident),
  );
  if (incident.startMs !== null) page.paragraph('', `Began ${words.startText(incident)}`);
  for (const { part, title } of words.PARTS) {
    const claims = words.statementsOf(incident, part);
    if (claims.length > 0) addHeading(page, title);
    for (const claim of claims) addClaim(view, claim, incident);
  }
  for (const failure of words.unquotedFailure(incident, verbose ? Infinity : SHOWN_EVIDENCE)) {
    addHeading(page, words.FAILURE_TITLE);
    addQuote(view, failure);
  }
  addPhases(view, incident);
  const advice = incidentActions(incident);
  if (advice.length > 0) addHeading(page, 'What to change');
  for (const text of advice) page.paragraph('  - ', text);
  page.gap();
  for (const note of incident.notes) page.paragraph('note: ', note);
  if (!verbose) return;
  addHeading(page, 'Timeline');
  const width = Math.max(...incident.evidence.map(({ daemon }) => daemon.length));
  for (const each of incident.evidence)
    page.paragraph(`  ${words.clockText(each.atMs)}  ${each.daemon.padEnd(width)}  `, `${each.meaning} `, [
      cite(each),
      'accent',
    ]);
}

function addProblem(view: View, problem: Problem): void {
  const { page, verbose } = view;
  const { cause, summary, evidence } = problem;
  const extent = words.extentText(problem);
  page.gap();
  page.paragraph(['PROBLEM  ', 'bad'], cause === null ? '' : [`${cause}: `, 'strong'], summary);
  if (extent !== '') page.paragraph('  ', extent);
  const withoutNumbers = ({ file, text }: Evidence): string => file + text.replace(/\d+/g, '');
  const distinct = evidence.filter(
    (each, index) => evidence.findIndex((other) => withoutNumbers(other) === withoutNumbers(each)) === index,
  );
  for (const each of verbose ? evidence : distinct.slice(0, SHOWN_EVIDENCE)) addQuote(view, each, true);
  for (const remark of words.remarksOf(problem)) page.paragraph('  ', remark);
  for (const text of actionItems([problem])) page.paragraph('  - ', text);
}

function addClaim(view: View, claim: words.Statement, { claims, failure }: ExplainedIncident): void {
  const { page, cite, verbose } = view;
  const [first] = claim.evidence;
  const name = [claim.name, claim.name === 'cannot-tell' ? 'warn' : 'strong'] as const;
  page.paragraph('  ', name, `: ${claim.summary}`);
  const quoted = claims.flatMap(({ part, evidence }) =>
    part === 'consequence' ? [] : words.quotesOf(evidence).slice(0, SHOWN_EVIDENCE),
  );
  // The exception with which a daemon ended, or a client failed, is never left out.
  const endings = claim.evidence.filter(
    (each) =>
      QUOTED_CONSEQUENCES.includes(claim.name) &&
      ![...quoted, failure ?? []].flat().some((other) => words.isSameRecord(each, other)),
  );
  const quotes = claim.part === 'consequence' && !verbose ? endings : claim.evidence;
  for (const each of words.quotesOf(quotes).slice(0, verbose ? undefined : SHOWN_EVIDENCE)) addQuote(view, each);
  if (quotes.length === 0 && first !== undefined)
    page.line('    ', [cite(first), 'accent'], `  ${words.clockText(first.atMs)}`);
  for (const remark of words.remarksOf(claim)) page.paragraph('  ', remark);
}

/** Unless the quotation is whole, lines other than the root exception are cut to fit. */
function addQuote({ page, cite, verbose }: View, evidence: Evidence, isWhole = false): void {
  page.line('    ', [cite(evidence), 'accent'], `  ${words.clockText(evidence.atMs)}`);
  const lines = evidence.text.split('\n').map((line) => line.trim());
  const room = Math.min(QUOTE_COLUMNS, page.style.width - (page.style.unicode ? 6 : 8));
  const root = rootExceptionOf(evidence.text)?.text;
  const rootAt = root === undefined ? -1 : lines.findLastIndex((line) => line.includes(root));
  if (verbose) page.paragraph('      ', lines.join('\n'));
  else
    for (const [index, line] of lines.entries())
      if (isWhole || index === rootAt) page.paragraph('      ', withoutLink(line));
      else if (index < QUOTED_LINES) page.line('      ', cut(withoutCaller(withoutLink(line)), room));
}

const withoutLink = (line: string): string => line.replace(/; For more details see: +\S+/, '');

/** Hadoop's RPC client puts a long preamble first, which would push the underlying error off the screen. */
const withoutCaller = (line: string): string =>
  line.replace(/Call From \S+ to (\S+) failed .*?exception: \S+Exception: /, '… $1: ');

function addPhases({ page, cite, verbose }: View, incident: ExplainedIncident): void {
  const { prediction, durationMs } = incident;
  const rows = phaseRows(incident).map((row) =>
    verbose ? { ...row, waits: [...row.waits, ...row.evidence.map(cite)] } : row,
  );
  if (rows.length > 0 || prediction !== null) addHeading(page, 'Time by phase');
  addPhaseRows(
    page,
    rows,
    incident.phases.reduce((sum, phase) => sum + phase.durationMs, 0),
  );
  if (prediction === null) return;
  if (durationMs !== null) page.line('  measured  ', [durationText(durationMs), 'strong']);
  page.paragraph('  predicted ', words.predictionText(prediction));
}

function addInput({ page, cite, verbose }: View, explanation: Explanation): void {
  const list = (label: string, texts: readonly string[]): void => {
    for (const [index, text] of texts.entries()) page.paragraph((index === 0 ? label : '').padEnd(9), text);
  };
  const unread = explanation.input.unread
    .toSorted((a, b) => UNREAD_ORDER.indexOf(b.kind) - UNREAD_ORDER.indexOf(a.kind))
    .map((each) => words.unreadText(each, cite));
  const hidden = verbose ? 0 : unread.length - SHOWN_UNREAD;
  page.gap();
  list('Read', [words.inputText(explanation)]);
  list('Hosts', words.hostTexts(explanation));
  list('Notes', words.inputNotes(explanation, cite));
  list('Skipped', hidden > 1 ? [...unread.slice(0, SHOWN_UNREAD), `and ${hidden} more; --verbose lists all`] : unread);
  page.gap();
  if (verbose) addTable(page, words.LOG_COLUMNS, words.logRows(explanation, cite));
}

function addHeading(page: TextPage, title: string): void {
  page.gap();
  page.line([title, 'strong']);
}

function addTable(page: TextPage, columns: readonly string[], rows: readonly string[][]): void {
  for (const line of table([columns.map((name) => name.toUpperCase()), ...rows]).split('\n')) page.line(line);
}
