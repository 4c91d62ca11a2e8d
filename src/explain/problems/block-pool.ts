/** A DataNode serves each NameNode in a thread of its own, and keeps running while one of them does. */
import { MINUTE_MS } from '../observation.js';
import { type Marked, milestone } from './marks.js';

export const endsService = (marked: Marked): boolean => !!milestone(marked, 'service-failed', 'service-ended');

const nameNodeOf = ({ entry }: Marked): string | undefined => /service to (\S+?:\d+)/.exec(entry.record.message)?.[1];

/**
 * Whether the DataNode still serves another NameNode a minute after the record `end`, with which it gave up on one.
 * `run` has the records of that run of the process.
 */
export function servesAnother(run: readonly Marked[], end: Marked): boolean {
  const untilMs = (end.entry.at ?? Infinity) + MINUTE_MS;
  const served = new Set<string | undefined>();
  for (const marked of run) {
    if ((marked.entry.at ?? 0) > untilMs) break;
    if (milestone(marked, 'registered')) served.add(nameNodeOf(marked));
    else if (endsService(marked)) served.delete(nameNodeOf(marked));
  }
  return [...served].some((each) => each !== undefined && each !== nameNodeOf(end));
}
