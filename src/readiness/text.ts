/** A readiness verdict in one line. */
import { groupFindings, isExplainedBy } from './groups.js';
import type { Readiness } from './readiness.js';

/** `not ready: no standby (nn2 is down)`. Further reasons are added as long as the line fits in `width`. */
export const readinessLine = (readiness: Readiness, width = 68): string => headlineOf(readiness, width).line;

/** The line, and the summaries that it states. */
export function headlineOf(
  { verdict, findings, unverified, successors }: Readiness,
  width: number,
): { readonly line: string; readonly stated: readonly string[] } {
  if (verdict === 'ready') return { line: `ready: ${successors.join(', ')} can take over`, stated: [] };
  const groups = groupFindings(findings).filter(({ severity }) => severity === verdict);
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

/** The same for a real cluster, of which more is unverified than of a lab. */
export function watchedLine(readiness: Readiness, width = 68): string {
  const { verdict, unverified } = readiness;
  const caveat = verdict === 'ready' && unverified.length > 0 ? ` (${unverified.length} not verified)` : '';
  return readinessLine(readiness, width) + caveat;
}
