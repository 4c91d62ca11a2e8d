/** A run as Markdown: for an issue, a pull request's summary, a wiki. */
import { durationText } from '../base/duration.js';
import { printableLine } from '../base/printable.js';
import { commandFacts } from './command.js';
import type { Recorded } from './recorded.js';
import type { RunResult } from './result.js';
import { PHASES } from '../account/failover.js';
import { handoverText, momentText, PHASE_WORDS, phaseWords, plural } from './words.js';
import {
  acknowledgedText,
  failoverTimeText,
  failureText,
  lostCount,
  lostText,
  notCheckedItems,
  gapName,
  outageText,
  remarks,
  verdictWord,
  writeCounts,
} from './outcome.js';
import { waitTexts } from './phase-bars.js';
import { detailHeading, failureLines, NUMBERED_COLUMNS, numberedCells, seriesSentence, type Series } from './rounds.js';

const MARKS = {
  passed: '✅ passed',
  failed: '❌ failed',
  broken: '⚠️ broken',
  inconclusive: '⚠️ inconclusive',
  running: '⏳ running',
  unfinished: '⚠️ unfinished',
  watched: 'watched',
  incomplete: '⚠️ incomplete',
} as const;

export function markdown(
  result: RunResult,
  notes: readonly string[] = [],
  state?: Recorded['state'],
  series?: Series,
): string {
  return [
    `# ${inline(result.title)}`,
    ...(series === undefined ? [] : rounds(series, result)),
    head(result, verdictWord(result, state)),
    result.error === undefined || state === 'running' ? '' : `> ${inline(result.error)}`,
    inline(failureText(result) ?? ''),
    ...notes.map((note) => `> Note: ${inline(note)}`),
    ...(result.command ? commandFacts(result.command) : []).map(([name, text]) => `**${name}:** ${inline(text)}`),
    result.lesson.trim().split(/\r?\n/).map(inline).join('\n'),
    result.explanation.length === 0 ? '' : result.explanation.map((sentence) => `- ${inline(sentence)}`).join('\n'),
    client(result),
    ...remarks(result).map(inline),
    failovers(result),
    waits(result),
    expectations(result),
    notChecked(result),
    violations(result),
    steps(result),
    `Repeat it: ${code(result.repeat)}`,
  ]
    .filter((part) => part !== '')
    .join('\n\n')
    .concat('\n');
}

function rounds(series: Series, shown: RunResult): readonly string[] {
  return [
    `**${MARKS[series.verdict]}** · ${inline(seriesSentence(series))}`,
    [row(NUMBERED_COLUMNS), `|${' --- |'.repeat(NUMBERED_COLUMNS.length)}`, ...numberedCells(series).map(row)].join(
      '\n',
    ),
    ...failureLines(series).map(inline),
    `## ${detailHeading(shown)}`,
  ];
}

function head({ drill, mode, seed, profile, id, durationMs }: RunResult, verdict: keyof typeof MARKS): string {
  const how = mode === 'sim' ? `simulated${seed === undefined ? '' : `, seed ${seed}`}` : 'live';
  const facts = [
    `drill ${code(drill)}`,
    how,
    `profile ${inline(profile)}`,
    durationText(durationMs),
    `run ${code(id)}`,
  ];
  return [`**${MARKS[verdict]}**`, ...facts].join(' · ');
}

function client({ client: view }: RunResult): string {
  if (view === undefined) return '';
  const { retried, failed } = writeCounts(view);
  const lost = lostCount(view) === 0 ? lostText(view) : `**${lostText(view)}**`;
  const more = (lostCount(view) ?? 0) - 10;
  const lines = [
    `Client: ${gapName(view)} **${outageText(view)}**, ${acknowledgedText(view)}, ` +
      `${retried} retried, ${failed} failed, ${lost}.`,
    ...view.lost.slice(0, 10).map((lost) => `- lost: ${inline(lost)}`),
    ...(more > 0 ? [`- … and ${more} more`] : []),
  ];
  return lines.join('\n');
}

function failovers({ failovers: all }: RunResult): string {
  if (all.length === 0) return '';
  return [
    `## ${plural(all.length, 'failover')}`,
    '',
    row(['', 'at', 'total', ...PHASES.map((phase) => PHASE_WORDS[phase].name)]),
    `| --- |${' ---: |'.repeat(PHASES.length + 2)}`,
    ...all.map((failover) =>
      row([
        handoverText(failover),
        `${momentText(failover.beganMs)} s`,
        failoverTimeText(failover),
        ...PHASES.map((phase) => {
          const length = failover.times.phases[phase];
          if (failover.unknownPhases?.includes(phase)) return 'unknown';
          return length === undefined ? '–' : durationText(length);
        }),
      ]),
    ),
  ].join('\n');
}

function waits({ failovers: all }: RunResult): string {
  const lines = all.flatMap((failover, index) =>
    PHASES.flatMap((phase) =>
      waitTexts(failover, phase).map(
        (text) => `- Failover ${index + 1}, ${phaseWords(failover, phase).name}: ${inline(text)}`,
      ),
    ),
  );
  return lines.join('\n');
}

function expectations({ expectations: all }: RunResult): string {
  if (all.length === 0) return '';
  return [
    '## Expectations',
    '',
    row(['', 'expectation', 'at', 'observed']),
    '| --- | --- | ---: | --- |',
    ...all.map(({ held, text, atMs, detail }) => row([held ? '✅' : '❌', text, `${momentText(atMs)} s`, detail])),
  ].join('\n');
}

function notChecked(result: RunResult): string {
  const items = notCheckedItems(result).map(({ text, reason }) => `- ${inline(text)}: ${inline(reason)}`);
  return items.length === 0 ? '' : ['## Not checked', '', ...items].join('\n');
}

function violations({ violations: all }: RunResult): string {
  if (all.length === 0) return '';
  return [
    '## Invariant violations',
    '',
    ...all.map(({ check, atMs, message }) => `- **${inline(check)}** at ${momentText(atMs)} s: ${inline(message)}`),
  ].join('\n');
}

function steps({ steps: all }: RunResult): string {
  if (all.length === 0) return '';
  return [
    '## Steps',
    '',
    ...all.map(({ text, begunMs, doneMs, error }) => {
      const end = error !== undefined ? `: ❌ ${inline(error)}` : doneMs === undefined ? ': not done' : '';
      return `1. \`${momentText(begunMs)} s\` ${inline(text)}${end}`;
    }),
  ].join('\n');
}

export const row = (cells: readonly string[]): string => `| ${cells.map((cell) => inline(cell)).join(' | ')} |`;

/** Between more backticks than it holds in a row. */
export function code(given: string): string {
  const text = printableLine(given);
  const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map((run) => run.length));
  if (longest === 0) return `\`${text}\``;
  const fence = '`'.repeat(longest + 1);
  return `${fence} ${text} ${fence}`;
}

/** On one line, and nothing of it taken for markup. */
export function inline(text: string): string {
  const words = text.split(/[\n\t]/).map((piece) => piece.trim());
  return (
    printableLine(words.filter((piece) => piece !== '').join(' '))
      .replace(/[\\|*_`[\]#~$]/g, '\\$&')
      .replace(/&(?=\\?#?\w+;)/g, '&amp;')
      .replaceAll('<', '&lt;')
      .replaceAll('>', '&gt;')
      // At the start of a line these would begin a list or a rule, or underline a heading.
      .replace(/^(?=[-+=]+(\s|$))/, '\\')
      .replace(/^(\d+)(?=[.)](\s|$))/, '$1\\')
  );
}
