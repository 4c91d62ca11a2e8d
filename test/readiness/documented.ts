/** The verdicts that lab/guide/check.md gives for each finding, for the tests that produce the findings. */
import type { FindingId, Readiness, ReadinessVerdict } from '../../src/readiness/readiness.js';
import { readPage } from '../lab/pages.js';

const codeIn = (cell: string): string[] => [...cell.matchAll(/`([\w-]+)`/g)].map(([, word]) => word);

const [, section] = readPage('lab/guide/check.md').split(/^## (?:Findings|What it cannot know)$/m);

export const DOCUMENTED_VERDICTS: ReadonlyMap<string, readonly string[]> = new Map(
  [...section.matchAll(/^\| (`[^|]*) \| ([^|]*) \|/gm)].flatMap(([, ids, verdicts]) =>
    codeIn(ids).map((id) => [id, codeIn(verdicts)] as const),
  ),
);

/** The verdict, unless only another finding makes it `not-ready`. */
export function verdictFor(id: FindingId, { findings, verdict }: Readiness): ReadinessVerdict {
  if (findings.some((each) => each.id === id && each.severity === 'not-ready')) return 'not-ready';
  return verdict === 'not-ready' ? 'at-risk' : verdict;
}
