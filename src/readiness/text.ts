/** A readiness verdict in one line. */
import { groupFindings, isExplainedBy } from './groups.js';
import { distinct } from './problem.js';
import type { Readiness, ReadinessFinding, Unverified } from './readiness.js';

/** `not ready: no standby (nn2 is down)`. Further reasons are added as long as the line fits in `width`. */
export const readinessLine = (readiness: Readiness, width = 68): string => headlineOf(readiness, width).line;

/** The line, and what it states. */
type Headline = { readonly line: string; readonly stated: readonly (ReadinessFinding | Unverified)[] };

export function headlineOf(readiness: Readiness, width: number): Headline {
  const { verdict, findings, unverified, successors } = readiness;
  if (verdict === 'ready') return { line: `ready: ${successors.join(', ')} can take over`, stated: [] };
  // An active NameNode that rejects writes can be ranked above the reasons for the verdict.
  const groups = groupFindings(findings).filter(
    ({ severity }, at) => severity === verdict || (at === 0 && verdict === 'not-ready'),
  );
  const explained = groups.filter((group) => isExplainedBy(groups[0], group));
  const doubts = [...unverified.filter(({ decisive, link }) => decisive && !link), ...decidingLinks(readiness)];
  const reasons =
    verdict === 'unknown'
      ? doubts.map((each) => ({ summary: each.summary, findings: [each] }))
      : groups.filter((group) => !explained.includes(group));
  const lineOf = (count: number): string =>
    `${verdict.replace('-', ' ')}: ${distinct(reasons.slice(0, count).map(({ summary }) => summary)).join('; ')}` +
    (count < reasons.length ? ` (+${reasons.length - count} more)` : '');
  let count = reasons.length;
  while (count > 1 && lineOf(count).length > width) count--;
  const stated = [...reasons.slice(0, count), ...explained].flatMap((each): Headline['stated'] => each.findings);
  return { line: lineOf(count), stated };
}

/** The unseen links, if they alone make the verdict `unknown`. */
export function decidingLinks({ verdict, unverified }: Readiness): readonly Unverified[] {
  const reasons = verdict === 'unknown' ? unverified.filter(({ decisive }) => decisive) : [];
  return reasons.every(({ link }) => link) ? reasons : [];
}

export const revealLines = (readiness: Readiness): readonly string[] => [
  ...new Set(decidingLinks(readiness).flatMap(({ reveal }) => reveal ?? [])),
];

/** The same for a real cluster. It names every link that was not seen, even if the line then exceeds `width`. */
export function watchedLine(readiness: Readiness, width = 68): string {
  const links = decidingLinks(readiness).map(({ link }) => link);
  if (links.length === 0) return readinessLine(readiness, width);
  const atBest = `, at best ${readinessLine({ ...readiness, verdict: 'at-risk' }, width)}`;
  return `unknown${readiness.findings.length > 0 ? atBest : ''}; not seen: ${links.join(', ')}`;
}
