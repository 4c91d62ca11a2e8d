/** A readiness verdict in one line. */
import { groupFindings } from './groups.js';
import type { Readiness } from './readiness.js';

/** `not ready: no standby (nn2 is down)`. Further reasons are added as long as the line fits in `width`. */
export function readinessLine({ verdict, findings, unverified, successors }: Readiness, width = 68): string {
  if (verdict === 'ready') return `ready: ${successors.join(', ')} can take over`;
  const reasons =
    verdict === 'unknown'
      ? unverified.filter(({ decisive }) => decisive)
      : groupFindings(findings).filter(({ severity }) => severity === verdict);
  const summaries = [...new Set(reasons.map(({ summary }) => summary))];
  const lineOf = (count: number): string =>
    `${verdict.replace('-', ' ')}: ${summaries.slice(0, count).join('; ')}` +
    (count < summaries.length ? ` (+${summaries.length - count} more)` : '');
  let count = summaries.length;
  while (count > 1 && lineOf(count).length > width) count--;
  return lineOf(count);
}

/** The same for a real cluster, of which more is unverified than of a lab. */
export function watchedLine(readiness: Readiness, width = 68): string {
  const { verdict, unverified } = readiness;
  const caveat = verdict === 'ready' && unverified.length > 0 ? ` (${unverified.length} not verified)` : '';
  return readinessLine(readiness, width) + caveat;
}
