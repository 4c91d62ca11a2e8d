/** The result of `halab kill-active` as text and as JSON. */
import { notTestedLines, stubGaps, type NotTested } from '../../base/not-tested.js';
import { effectText } from '../../report/command.js';
import { notCheckedItems } from '../../report/outcome.js';
import { outsideLines } from '../../report/outside.js';
import { addPhaseBars } from '../../report/phase-bars.js';
import { TextPage, type TextStyle } from '../../report/text-page.js';
import { addHeadline, plainReport, roundsTable } from '../../report/text.js';
import { plural } from '../../report/words.js';
import type { RoundsSummary } from './result.js';
import type { Round, Rounds } from './rounds.js';
import { replacedKeys, replacedLines } from '../../base/replaced-keys.js';
import { ROUND_COLUMNS, roundCells, rowOf, seriesFigures, seriesOf, spreadOf } from '../../report/rounds.js';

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
  if (middle === undefined || (rounds.length === 1 && !isCutShort)) return rounds.map(report).join('');
  const page = new TextPage(style);
  const rows = rounds.map(({ run, result }) => ({
    ...rowOf(run, result.from),
    to: result.failedOver ? result.to : result.from,
  }));
  const { figure, range } = seriesFigures(seriesOf(rows, rows.length));
  const count = `${plural(rounds.length, 'round')}${middle.result.manual ? ' with manual failover' : ''}`;
  if (range === undefined) addHeadline(page, 'failed', figure, count);
  else {
    addHeadline(page, isCutShort ? 'incomplete' : passed ? 'passed' : 'failed', figure, `${count}, ${range}`);
    for (const failover of middle.run.failovers) addPhaseBars(page, failover, 'Median round: failover');
  }
  page.gap();
  page.line(roundsTable(ROUND_COLUMNS, rows.map(roundCells)));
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
    outageMs: spreadOf(results.flatMap((each) => (each.outageOpen ? [] : each.outageMs))),
    zooKeeperOutageMs: spreadOf(results.flatMap((each) => (each.zooKeeperOutageOpen ? [] : each.zooKeeperOutageMs))),
    rounds: results,
    error: error?.message,
    ...stubGaps(notTestedOf(rounds)),
    ...replacedKeys(rounds[0]?.run.replacedByProfile),
    ...(warningsOf(rounds).length > 0 && { warnings: warningsOf(rounds) }),
  };
}
