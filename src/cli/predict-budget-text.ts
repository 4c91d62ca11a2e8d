/** The verdict against a budget, and the advice, for a terminal. */
import * as words from '../predict/output/words.js';
import type { Report } from '../predict/prediction.js';
import { PLAIN_STYLE, TextPage } from '../report/text-page.js';
import { table } from '../tools/shared/terminal.js';

export const tableText = ([titles = [], ...rows]: readonly (readonly string[])[]): string =>
  table([titles.map((title) => title.toUpperCase()), ...rows]);

function addAdvice(page: TextPage, report: Report, advice: words.Changes): void {
  const addLines = (text: string): void => {
    page.gap();
    for (const line of text.split('\n')) page.line(line === '' ? '' : `  ${line}`);
    page.gap();
  };
  page.paragraph('', words.adviceHeadline(advice));
  addLines(words.adviceXml(advice));
  addLines(tableText(words.afterCells(report, advice)));
  page.paragraph('', `${words.PAUSE_HEADING}:`);
  addLines(tableText(words.pauseCells(advice)));
  for (const change of advice.changes) page.paragraph('  - ', words.changeText(change));
}

/** Empty without a budget. */
export function budgetText(report: Report, width: number): string {
  const { budget, advice } = report;
  if (budget === undefined) return '';
  const page = new TextPage({ ...PLAIN_STYLE, width });
  page.paragraph('', words.verdictSentences(report).join(' '));
  page.gap();
  if (advice?.isPossible === true) addAdvice(page, report, advice);
  if (advice?.isPossible === false) {
    page.paragraph('', words.OBSTACLE_HEADLINE);
    for (const [first, ...rest] of advice.obstacles.map(words.obstacleTexts)) {
      page.paragraph('  ', first);
      for (const text of rest) page.paragraph('    - ', text);
    }
    page.paragraph('', words.reachableText(advice.obstacles) ?? '');
  }
  return page.toString();
}
