/** A readiness verdict in one line. */
import { groupFindings, isExplainedBy } from './groups.js';
import type { Readiness, Unverified } from './readiness.js';

/** `not ready: no standby (nn2 is down)`. Further reasons are added as long as the line fits in `width`. */
export const readinessLine = (readiness: Readiness, width = 68): string => headlineOf(readiness, width).line;

/** The line, and the summaries that it states. */
export function headlineOf(
  { verdict, findings, unverified, successors }: Readiness,
  width: number,
): { readonly line: string; readonly stated: readonly string[] } {
  if (verdict === 'ready') return { line: `ready: ${successors.join(', ')} can take over`, stated: [] };
  // An active NameNode that rejects writes can be ranked above the reasons for the verdict.
  const groups = groupFindings(findings).filter(
    ({ severity }, at) => severity === verdict || (at === 0 && verdict === 'not-ready'),
  );
  const explained = groups.filter((group) => isExplainedBy(groups[0], group));
  const reasons =
    verdict === 'unknown'
      ? unverified.filter(({ decisive }) => decisive)
      : groups.filter((group) => !explained.includes(group));
  const summaries = [...new Set(reasons.map(({ summary }) => summary))];
  const lineOf = (count: number): string =>
    `${verdict.replace('-', ' ')}: ${summaries.slice(0, count).join('; ')}` +
    (count < summaries.length ? ` (+${summaries.length - count} more)` : '');
  let count = summaries.length;
  while (count > 1 && lineOf(count).length > width) count--;
  return { line: lineOf(count), stated: [...summaries.slice(0, count), ...explained.map(({ summary }) => summary)] };
}

/** The links that qualify the verdict. They add nothing to one that is already `not-ready` or `unknown`. */
export function qualifyingLinks({ verdict, unverified }: Readiness): readonly Unverified[] {
  const isDecided = verdict === 'not-ready' || unverified.some(({ decisive, link }) => decisive && !link);
  return isDecided ? [] : unverified.filter(({ link }) => link);
}

export const revealLines = (readiness: Readiness): readonly string[] => [
  ...new Set(qualifyingLinks(readiness).flatMap(({ reveal }) => reveal ?? [])),
];

/** The same for a real cluster. It names every link that was not seen, even if the line then exceeds `width`. */
export function watchedLine(readiness: Readiness, width = 68): string {
  const links = qualifyingLinks(readiness).map(({ link }) => link);
  const line = readinessLine({ ...readiness, unverified: readiness.unverified.filter(({ link }) => !link) }, width);
  if (links.length === 0) return line;
  const caveat = `not seen: ${links.join(', ')}`;
  const isBare =
    readiness.verdict === 'unknown' || (readiness.verdict === 'ready' && line.length + caveat.length + 2 > width);
  return `${isBare ? readiness.verdict : line}; ${caveat}`;
}
