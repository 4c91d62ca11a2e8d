/** The result of `halab kill-active` as text and as JSON. */
import { durationText } from '../../base/duration.js';
import { notTestedLines, stubGaps, type NotTested } from '../../base/not-tested.js';
import { table } from '../../base/table.js';
import { effectText } from '../../report/command.js';
import { isUninterrupted, lostCount, notCheckedItems, outageText, STILL_OPEN } from '../../report/outcome.js';
import { outsideLines } from '../../report/outside.js';
import { addPhaseBars } from '../../report/phase-bars.js';
import { TextPage, type TextStyle } from '../../report/text-page.js';
import { addHeadline, plainReport } from '../../report/text.js';
import { handoverText, plural } from '../../report/words.js';
import type { RoundsSummary, Spread } from './result.js';
import type { Round, Rounds } from './rounds.js';
import { replacedKeys, replacedLines } from '../../base/replaced-keys.js';

export function roundsText(outcome: Rounds, style: TextStyle, verbose: boolean): string {
  const page = new TextPage(style);
  for (const warning of warningsOf(outcome.rounds)) page.paragraph(['Warning: ', 'warn'], warning);
  const [results, warnings] = [resultsText(outcome, style, verbose), page.toString()];
  return warnings === '' ? results : `${results.trimEnd()}\n\n${warnings}\n`;
}

const warningsOf = (rounds: readonly Round[]): readonly string[] => rounds[0]?.warnings ?? [];

const notTestedOf = (rounds: readonly Round[]): readonly NotTested[] =>
  rounds.flatMap(({ run }) => run.notTested ?? []);

function resultsText({ passed, rounds }: Rounds, style: TextStyle, verbose: boolean): string {
  const report = ({ run }: Round): string => plainReport(run, [], { style, verbose, brief: true });
  const isCutShort = !passed && rounds.every(({ result }) => result.passed);
  const middle = rounds.toSorted((a, b) => a.result.outageMs - b.result.outageMs)[rounds.length >> 1];
  const outages = spread(rounds.map(({ result }) => result.outageMs));
  if (middle === undefined || outages === null || (rounds.length === 1 && !isCutShort))
    return rounds.map(report).join('');
  const page = new TextPage(style);
  const count = `${plural(rounds.length, 'round')}${middle.result.manual ? ' with manual failover' : ''}`;
  if (rounds.some(({ result }) => result.outageOpen)) addHeadline(page, 'failed', `Outage ${STILL_OPEN}`, count);
  else {
    const { median, least, most } = outages;
    const verdict = isCutShort ? 'incomplete' : passed ? 'passed' : 'failed';
    const isCalm = rounds.every(({ run }) => isUninterrupted(run.client));
    addHeadline(
      page,
      verdict,
      `${isCalm ? 'No write failed, median pause' : 'Median outage'} ${durationText(median)}`,
      `${count}, ${durationText(least)} to ${durationText(most)}`,
    );
    for (const failover of middle.run.failovers) addPhaseBars(page, failover, 'Median round: failover');
  }
  page.gap();
  const rows = rounds.map(({ result, run }) => [
    result.failedOver ? handoverText(result).replace('→', '->') : result.from,
    outageText(run.client),
    String(result.hdfsAcknowledged),
    String(lostCount(run.client) ?? 'unknown'),
    run.id,
  ]);
  page.line(table([['ACTIVE', 'OUTAGE', 'WRITES', 'LOST', 'RUN'], ...rows]));
  for (const [index, { run }] of rounds.entries())
    if (run.command !== undefined) page.paragraph(`Round ${index + 1}: `, `the command ${effectText(run.command)}`);
  const replaced = replacedLines(middle.run.profile, middle.run.replacedByProfile);
  for (const line of [...replaced, ...notTestedLines(notTestedOf(rounds))]) page.paragraph('', [line, 'warn']);
  for (const line of outsideLines(rounds.flatMap(({ run }) => run.outside ?? []))) page.paragraph('', line);
  for (const { text, reason } of notCheckedItems(middle.run, true))
    page.paragraph('not checked: ', `${text} (${reason})`);
  const detailed = rounds.filter(({ result }) => verbose || !result.passed);
  return [page.toString(), ...detailed.map(report)].join('\n\n');
}

/** The statistics leave out open outages, whose length is unknown. */
export function roundsJson({ rounds, error }: Rounds): RoundsSummary {
  const results = rounds.map(({ result }) => result);
  const passed = results.filter((result) => result.passed).length;
  return {
    passed,
    failed: results.length - passed,
    outageMs: spread(results.flatMap((each) => (each.outageOpen ? [] : each.outageMs))),
    zooKeeperOutageMs: spread(results.flatMap((each) => (each.zooKeeperOutageOpen ? [] : each.zooKeeperOutageMs))),
    rounds: results,
    error: error?.message,
    ...stubGaps(notTestedOf(rounds)),
    ...replacedKeys(rounds[0]?.run.replacedByProfile),
    ...(warningsOf(rounds).length > 0 && { warnings: warningsOf(rounds) }),
  };
}

function spread(values: readonly number[]): Spread | null {
  const sorted = values.toSorted((a, b) => a - b);
  const median = sorted[sorted.length >> 1];
  return median === undefined ? null : { median, least: sorted[0] ?? median, most: sorted.at(-1) ?? median };
}
