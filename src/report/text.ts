/** A run as text for a terminal: the verdict and the outage, what failed, a bar per phase, then the details. */
import { durationText } from '../base/duration.js';
import { notTestedLines } from '../base/not-tested.js';
import { commandFacts } from './command.js';
import { outsideFacts } from './outside.js';
import { addPhaseBars } from './phase-bars.js';
import { outageLines } from './run-outages.js';
import type { Recorded } from './recorded.js';
import type { RunResult } from './result.js';
import { PLAIN_STYLE, TextPage, type TextStyle, type Tone } from './text-page.js';
import { momentText, plural } from './words.js';
import {
  acknowledgedText,
  failureReasons,
  lossCauseTexts,
  lostText,
  notCheckedItems,
  openOutageText,
  outageHeadline,
  safeModeText,
  uncountedText,
  verdictWord,
  writeCounts,
  zooKeeperText,
} from './outcome.js';
import { replacedLines } from '../base/replaced-keys.js';
import { table } from '../base/table.js';
import { detailHeading, failureLines, NUMBERED_COLUMNS, numberedCells, seriesSentence, type Series } from './rounds.js';

export interface ReportOptions {
  readonly style?: TextStyle;
  /** Adds the passed expectations, the steps and the lesson. */
  readonly verbose?: boolean | undefined;
  /** Leaves out the explanation of a run that passed, unless `verbose` is set. */
  readonly brief?: boolean;
  readonly state?: Recorded['state'];
  /** The `halab show` command for this run, if it was recorded. */
  readonly show?: string | undefined;
  /** All rounds, if the run is one of several. */
  readonly series?: Series | undefined;
}

const TONES: Readonly<Record<string, Tone>> = { passed: 'good', failed: 'bad' };
const SHOWN_LOST = 10;
const SHOWN_OUTPUT = { lines: 5, characters: 400 };

export function addHeadline(page: TextPage, verdict: string, figure: string | undefined, title: string): void {
  const lead = [`${verdict.toUpperCase()}  `, TONES[verdict] ?? 'warn'] as const;
  page.paragraph(lead, ...(figure === undefined ? [] : [[figure, 'strong'] as const, ' - ']), title);
}

export function plainReport(result: RunResult, notes: readonly string[] = [], options: ReportOptions = {}): string {
  const { style = PLAIN_STYLE, verbose = false, brief = false, state } = options;
  const { client, failovers, explanation } = result;
  const page = new TextPage(style);
  if (options.series !== undefined) addSeries(page, options.series, result);
  const outage = client && outageHeadline(client);
  addHeadline(page, verdictWord(result, state), outage, result.title);
  if (result.error !== undefined && state !== 'running') page.paragraph('', result.error);
  for (const line of [...replacedLines(result.profile, result.replacedByProfile), ...notTestedLines(result.notTested)])
    page.paragraph('', [line, 'warn']);
  for (const note of result.adapted?.notes ?? []) page.paragraph('', note);
  for (const remark of [openOutageText(result), uncountedText(result)])
    if (remark !== undefined) page.paragraph('', remark);
  for (const note of notes) page.paragraph('note: ', note);
  addFailures(page, result);
  for (const [index, text] of lossCauseTexts(result).entries())
    page.paragraph([index === 0 ? '  cause     ' : '  exposed   ', 'warn'], text);
  for (const { of, text, reason } of result.notChecked ?? [])
    if (of === 'expectation') page.paragraph(['  not checked  ', 'warn'], `${text}: ${reason}`);
  for (const { text, reason } of result.adapted?.leftOut ?? [])
    page.paragraph(['  left out  ', 'warn'], `${text}: ${reason}`);
  addCommand(page, result, verbose);
  for (const [name, text] of outsideFacts(result.outside)) page.paragraph([name.padEnd(11), 'warn'], text);
  for (const [index, failover] of failovers.entries())
    addPhaseBars(page, failover, failovers.length === 1 ? 'Failover' : `Failover ${index + 1}:`);
  if (explanation.length > 0 && (verbose || !brief || result.verdict !== 'passed')) {
    page.gap();
    page.line(['What happened', 'strong']);
    for (const sentence of explanation) page.paragraph('  - ', sentence);
  }
  if (verbose || result.verdict === 'broken') addDetails(page, result, verbose);
  addTotals(page, result, verbose);
  if (result.replay !== undefined)
    page.line(
      'Faults     ',
      options.show ? `${options.show} --drill FILE` : 'listed as a drill by --json, in "replay"',
    );
  return page.toString();
}

const inAscii = (cell: string): string => cell.replace('→', '->');

export const roundsTable = (columns: readonly string[], rows: readonly (readonly string[])[]): string =>
  table([columns.map((name) => name.toUpperCase()), ...rows.map((row) => row.map(inAscii))]);

function addSeries(page: TextPage, series: Series, shown: RunResult): void {
  addHeadline(page, series.verdict, undefined, seriesSentence(series));
  page.gap();
  page.line(roundsTable(NUMBERED_COLUMNS, numberedCells(series)));
  for (const line of failureLines(series)) page.paragraph('', [line, 'bad']);
  page.gap();
  page.line([detailHeading(shown), 'strong']);
}

function addCommand(page: TextPage, { command, verdict }: RunResult, verbose: boolean): void {
  if (command === undefined) return;
  page.gap();
  for (const [name, text] of commandFacts(command)) page.paragraph(name.padEnd(11), text);
  const { output } = command;
  if (output === '' || (verdict === 'passed' && !verbose)) return;
  const end = output.split('\n').slice(-SHOWN_OUTPUT.lines).join('\n').slice(-SHOWN_OUTPUT.characters);
  page.paragraph('Output     ', verbose || end === output ? output : `...\n${end}`);
}

function addFailures(
  page: TextPage,
  { verdict, steps, expectations, violations, client, explanation }: RunResult,
): void {
  page.gap();
  for (const { error } of steps)
    if (verdict === 'failed' && error !== undefined) page.paragraph(['  failed    ', 'bad'], error);
  for (const { held, text, detail } of expectations)
    if (!held) page.paragraph(['  failed    ', 'bad'], text, detailText(detail, explanation));
  for (const { check, atMs, message } of violations)
    page.paragraph(['  violated  ', 'bad'], `${check} at ${momentText(atMs)} s: ${message}`);
  for (const lost of client?.lost.slice(0, SHOWN_LOST) ?? []) page.paragraph(['  lost      ', 'bad'], lost);
}

/** An expectation's detail, without an error message that the explanation quotes already. */
function detailText(detail: string, explanation: readonly string[]): string {
  const quoted = [...detail.matchAll(/: (?=(.{40}))/g)].find(([, start = '']) =>
    explanation.some((sentence) => sentence.includes(start)),
  );
  return detail === '' ? '' : `: ${detail.slice(0, quoted?.index)}`;
}

function addDetails(page: TextPage, { expectations, steps, lesson, explanation }: RunResult, verbose: boolean): void {
  page.gap();
  for (const { text, begunMs, doneMs, error } of steps) {
    const end = error !== undefined ? `: failed: ${error}` : doneMs === undefined ? ': not done' : '';
    page.paragraph(`${`${momentText(begunMs)} s`.padStart(10)}  `, text, end);
  }
  if (!verbose) return;
  page.gap();
  for (const { held, text, detail } of expectations)
    if (held) page.paragraph(['  passed    ', 'good'], text, detailText(detail, explanation));
  page.gap();
  if (lesson.trim() !== '') page.paragraph('', lesson.trim().replace(/(?<=\S)\n(?=\S)/g, ' '));
}

/** A run that did not pass counts what failed, and not what passed. */
function checksText(result: RunResult, skipped: number): string | undefined {
  const { verdict, expectations, violations } = result;
  const total = expectations.length + skipped;
  if (total === 0 && verdict !== 'failed') return undefined;
  if (verdict !== 'passed' && verdict !== 'inconclusive')
    return [
      ...failureReasons(result),
      ...(skipped === 0 ? [] : [`${plural(skipped, 'expectation')} not checked`]),
    ].join(', ');
  const passed = `${expectations.filter(({ held }) => held).length} of ${plural(total, 'expectation')} passed`;
  const leftOut = result.adapted?.leftOut.length ?? 0;
  const rest = `${skipped === 0 ? '' : `, ${skipped} not checked`}${leftOut === 0 ? '' : `, ${leftOut} left out`}`;
  return `${passed}${rest}, ${plural(violations.length, 'invariant violation')}`;
}

function addTotals(page: TextPage, result: RunResult, verbose: boolean): void {
  const { client, seed, safeMode = [] } = result;
  page.gap();
  for (const [index, line] of outageLines(result).entries())
    page.paragraph((index === 0 ? 'Outage' : '').padEnd(11), line);
  if (client !== undefined) {
    const { failed, retried } = writeCounts(client);
    page.paragraph(
      'Writes     ',
      `${acknowledgedText(client)}, ${lostText(client)}, ${failed} failed, ${retried} retried`,
    );
    const zooKeeper = zooKeeperText(client);
    if (zooKeeper !== undefined) page.paragraph('ZooKeeper  ', zooKeeper);
  }
  if (safeMode.length > 0) page.paragraph('Safe mode  ', safeMode.map(safeModeText).join('; '));
  const skipped = result.notChecked?.filter(({ of }) => of === 'expectation').length ?? 0;
  const checks = checksText(result, skipped);
  if (checks !== undefined) page.paragraph('Checks     ', checks);
  for (const { text, reason } of notCheckedItems(result, !verbose).slice(skipped))
    page.paragraph(checks !== undefined ? '           ' : 'Checks     ', `not checked: ${text} (${reason})`);
  const how = `${result.mode === 'sim' ? 'simulated' : 'live'}${seed === undefined ? '' : `, seed ${seed}`}`;
  page.paragraph('Run        ', `${result.id} (${how}, profile ${result.profile}, ${durationText(result.durationMs)})`);
  page.line('Repeat     ', result.repeat);
}
