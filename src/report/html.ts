/**
 * A run as one page that needs nothing else: it opens from a file, loads nothing, and its own policy allows no more
 * than the style and the script that it holds.
 */
import { createHash } from 'node:crypto';
import { durationText } from '../base/duration.js';
import { xmlText } from '../base/xml-text.js';
import type { Entry } from '../recorder/entry.js';
import type { Recorded } from './recorded.js';
import type { RunResult } from './result.js';
import { commandFacts } from './command.js';
import { eventsSection } from './html-events.js';
import { timelineSection } from './html-timeline.js';
import { PAGE_SCRIPT } from './page-script.js';
import { PAGE_STYLE } from './page-style.js';
import { dateText, handoverText, momentText, plural } from './words.js';
import {
  failureText,
  gapName,
  lostCount,
  notCheckedItems,
  outageText,
  remarks,
  verdictWord,
  writeCounts,
} from './outcome.js';
import {
  countText,
  detailHeading,
  failureLines,
  NUMBERED_COLUMNS,
  numberedCells,
  seriesFigures,
  type Series,
} from './rounds.js';

export function htmlReport(
  result: RunResult,
  entries: readonly Entry[],
  notes: readonly string[] = [],
  state?: Recorded['state'],
  series?: Series,
): string {
  const verdict = verdictWord(result, state);
  const failure = failureText(result);
  const overall = series?.verdict ?? verdict;
  return htmlPage(`${overall}: ${result.title}`, [
    head(result, overall),
    ...(series === undefined ? [] : [rounds(series), `<h2>${detailHeading(result)}: ${verdict}</h2>`]),
    figures(result),
    result.error === undefined || state === 'running' ? '' : `<p class="error">${xmlText(result.error)}</p>`,
    failure === undefined ? '' : `<p class="error">${xmlText(failure)}</p>`,
    ...[...remarks(result), ...notes].map((note) => `<p class="note">${xmlText(note)}</p>`),
    testedCommand(result),
    timelineSection(result, entries),
    explanation(result),
    lesson(result),
    expectations(result),
    notChecked(result),
    violations(result),
    lost(result),
    steps(result),
    `<h2>Repeat it</h2>\n<pre><code>${xmlText(result.repeat)}</code></pre>`,
    eventsSection(result, entries),
    `<footer>Run ${xmlText(result.id)}, from ${xmlText(result.source)}.</footer>`,
  ]);
}

/** The page around `parts`, which are HTML. `title` is text. */
export function htmlPage(title: string, parts: readonly string[]): string {
  const policy = `default-src 'none'; style-src '${digest(PAGE_STYLE)}'; script-src '${digest(PAGE_SCRIPT)}'`;
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${xmlText(title)}</title>`,
    `<style>${PAGE_STYLE}</style>`,
    '</head>',
    '<body>',
    '<main>',
    ...parts,
    '</main>',
    `<script>${PAGE_SCRIPT}</script>`,
    '</body>',
    '</html>',
    '',
  ]
    .filter((part, index, all) => part !== '' || index === all.length - 1)
    .join('\n');
}

const digest = (text: string): string => `sha256-${createHash('sha256').update(text).digest('base64')}`;

function head({ drill, mode, seed, profile, title, startedAtMs }: RunResult, verdict: string): string {
  const how = mode === 'sim' ? `simulated${seed === undefined ? '' : `, seed ${seed}`}` : 'live';
  // A simulated run has no date.
  const facts = [`drill ${drill}`, how, `profile ${profile}`, ...(mode === 'live' ? [dateText(startedAtMs)] : [])];
  return [
    '<header>',
    `<div class="over">${facts.map((fact) => `<span>${xmlText(fact)}</span>`).join('')}</div>`,
    `<h1>${xmlText(title)}</h1>`,
    `<span class="badge ${verdict}">${verdict}</span>`,
    '</header>',
  ].join('\n');
}

type FigureItem = readonly [name: string, value: string, isBad?: boolean];

function figures({ client, failovers, durationMs }: RunResult): string {
  const items: FigureItem[] = [];
  if (client !== undefined) {
    const { acknowledged, retried, failed, of = 'acknowledged' } = writeCounts(client);
    const lostWrites = lostCount(client);
    items.push([gapName(client), outageText(client), client.outageOpen === true]);
    items.push([`${of} writes`, acknowledged.toLocaleString('en-US')]);
    items.push(['retried / failed', `${retried} / ${failed}`]);
    items.push(['lost', String(lostWrites ?? 'unknown'), lostWrites !== 0]);
  }
  const [only] = failovers;
  if (failovers.length > 1) items.push(['failovers', String(failovers.length)]);
  else items.push(['failover', only === undefined ? 'none' : handoverText(only)]);
  items.push(['duration', durationText(durationMs)]);
  return figureList(items);
}

function rounds(series: Series): string {
  const { name, value, range } = seriesFigures(series);
  const failed = series.rounds.filter(({ passed }) => !passed).length;
  const classes = (result: string): readonly string[] => ['name', result === 'passed' ? 'held' : 'not-held'];
  const rows = numberedCells(series).map((cells) =>
    row(cells.map((text, index) => [text, classes(cells[1] ?? '')[index] ?? 'unbroken'])),
  );
  return [
    figureList([
      [name.toLowerCase(), value, range === undefined],
      ...(range === undefined ? [] : [['range', range] as const]),
      ['completed', countText(series)],
      ['failed rounds', String(failed), failed > 0],
    ]),
    ...failureLines(series).map((line) => `<p class="error">${xmlText(line)}</p>`),
    section('Rounds', NUMBERED_COLUMNS, rows),
  ].join('\n');
}

export function figureList(items: readonly FigureItem[]): string {
  const cells = items.map(
    ([name, value, isBad]) =>
      `<div><dt>${xmlText(name)}</dt><dd${isBad === true ? ' class="bad"' : ''}>${xmlText(value)}</dd></div>`,
  );
  return `<dl class="figures">\n${cells.join('\n')}\n</dl>`;
}

/** Prose is wrapped where its author's file was: an empty line parts paragraphs, no other does. */
function lesson({ lesson: text }: RunResult): string {
  const paragraphs = text.split(/\n\s*\n/).filter((each) => each.trim() !== '');
  if (paragraphs.length === 0) return '';
  return `<div class="lesson">${paragraphs.map((each) => `<p>${xmlText(each.trim())}</p>`).join('')}</div>`;
}

function testedCommand({ command, steps: [first], verdict }: RunResult): string {
  if (command === undefined) return '';
  return [
    '<h2>Your command</h2>',
    ...(verdict === 'failed' && first?.error ? [`<p class="error">Failed: ${xmlText(first.error)}</p>`] : []),
    ...commandFacts(command).map(([name, text]) => `<p><strong>${name}:</strong> ${xmlText(text)}</p>`),
    `<pre><code>${xmlText(`$ ${command.line}\n${command.output}`.trimEnd())}</code></pre>`,
  ].join('\n');
}

function explanation({ explanation: sentences }: RunResult): string {
  if (sentences.length === 0) return '';
  const items = sentences.map((each) => `<li>${xmlText(each)}</li>`);
  return ['<h2>What happened</h2>', '<ol class="why">', ...items, '</ol>'].join('\n');
}

function expectations({ expectations: all }: RunResult): string {
  if (all.length === 0) return '';
  const rows = all.map(({ held, text, atMs, detail }) =>
    row([
      [held ? 'passed' : 'failed', held ? 'held' : 'not-held'],
      [text, ''],
      [detail, 't-dim'],
      [`${momentText(atMs)} s`, 'number'],
    ]),
  );
  return section('Expectations', ['', 'expectation', 'observed', 'at'], rows);
}

function notChecked(result: RunResult): string {
  const rows = notCheckedItems(result).map(({ text, reason }) =>
    row([
      [text, 't-wait'],
      [reason, 't-dim'],
    ]),
  );
  return rows.length === 0 ? '' : section('Not checked', ['what', 'reason'], rows);
}

function violations({ violations: all }: RunResult): string {
  if (all.length === 0) return '';
  const rows = all.map(({ check, atMs, message }) =>
    row([
      [check, 'not-held'],
      [message, ''],
      [`${momentText(atMs)} s`, 'number'],
    ]),
  );
  return section(plural(all.length, 'invariant violation'), ['invariant', 'observed', 'at'], rows);
}

const SHOWN_LOST = 50;

function lost({ client }: RunResult): string {
  if (client === undefined || client.lost.length === 0) return '';
  const more = (lostCount(client) ?? 0) - SHOWN_LOST;
  const rows = [
    ...client.lost.slice(0, SHOWN_LOST).map((each) => row([[each, 't-bad']])),
    ...(more > 0 ? [row([[`… and ${more} more`, 't-dim']])] : []),
  ];
  return section('Lost writes', ['what'], rows);
}

function steps({ steps: all }: RunResult): string {
  if (all.length === 0) return '';
  const rows = all.map(({ text, begunMs, doneMs, error }) =>
    row([
      [`${momentText(begunMs)} s`, 'number'],
      [text, ''],
      error !== undefined
        ? [error, 't-bad']
        : doneMs === undefined
          ? ['not done', 't-wait']
          : [`done in ${durationText(doneMs - begunMs)}`, 't-dim'],
    ]),
  );
  return section('Steps', ['at', 'step', ''], rows);
}

export function row(cells: readonly (readonly [text: string, name: string])[]): string {
  return `<tr>${cells
    .map(([text, name]) => `<td${name === '' ? '' : ` class="${name}"`}>${xmlText(text)}</td>`)
    .join('')}</tr>`;
}

/** `rows` are HTML. Each cell gets its column's name, which a phone shows in place of the header. */
export function section(title: string, columns: readonly string[], rows: readonly string[]): string {
  const heads = columns.map((name) => `<th${name === 'at' ? ' class="number"' : ''}>${xmlText(name)}</th>`);
  const labeled = rows.map((html) => {
    let index = 0;
    return html.replaceAll('<td', () => `<td data-label="${xmlText(columns[index++] ?? '')}"`);
  });
  return [
    `<h2>${title}</h2>`,
    `<div class="scroll"><table class="labeled"><thead><tr>${heads.join('')}</tr></thead><tbody>`,
    ...labeled,
    '</tbody></table></div>',
  ].join('\n');
}
