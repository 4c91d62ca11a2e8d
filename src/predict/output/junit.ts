/** A prediction as JUnit XML: a test case for each failure, and one for the findings. */
import { suitesXml, type Case } from '../../report/junit.js';
import type { Report } from '../prediction.js';
import * as words from './words.js';

function adviceText({ advice }: Report): string {
  if (advice === undefined) return '';
  if (advice.isPossible) return `${words.adviceHeadline(advice)}\n${words.adviceXml(advice)}`;
  return [words.OBSTACLE_HEADLINE, ...advice.obstacles.flatMap(words.obstacleTexts)].join('\n');
}

export function predictionJunit(report: Report, startedAtMs: number, durationMs: number): string {
  const { source, nameservice = '', hadoop, budget, predicted, findings } = report;
  const judged = (budget?.failures ?? []).map((each): Case => {
    const message = `${each.failure} ${words.missText(report, each)}`;
    const fault = {
      element: 'failure',
      type: 'budget',
      message,
      details: `${message}\n${adviceText(report)}`,
    } as const;
    return { name: each.failure, atMs: 0, ...(!each.isMet && { fault }) };
  });
  const others = predicted
    .filter(({ failure }) => words.judgedOf(report, failure) === undefined)
    .map(({ failure }): Case => ({ name: failure, atMs: 0, skipped: true, reason: 'it has no budget' }));
  const errors = findings.filter(({ severity }) => severity === 'error');
  const message = errors.map(({ title }) => title).join('; ');
  const details = errors.map(({ title, remedy }) => `${title}\n${remedy}`).join('\n\n');
  const ofFindings: Case = {
    name: 'no finding is an error',
    atMs: 0,
    ...(errors.length > 0 && { fault: { element: 'failure', type: 'finding', message, details } }),
  };
  return suitesXml([
    {
      name: `outage budget of ${nameservice || source}`,
      classname: 'halab.predict',
      startedAtMs,
      durationMs,
      properties: [
        ['source', source],
        ['hadoop', hadoop],
        ...predicted.map(({ failure, withoutWrites }) => [failure, words.waitText(withoutWrites)] as const),
      ],
      cases: [...judged, ...others, ofFindings],
      output: words.verdictSentences(report).join('\n'),
    },
  ]);
}
