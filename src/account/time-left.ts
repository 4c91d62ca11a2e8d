/** What may be said about the rest of a timer. The dashboard and the playground each word it. */
import type { Wait } from './progress.js';

export type Bound = 'exactly' | 'about' | 'atMost';

/** `leftMs` is rounded up to seconds. */
export type TimeLeft = { readonly bound: Bound; readonly leftMs: number } | 'due' | 'overdue';

/** A timer that has run this much longer than its timeout is overdue: delayed packets or a slow disk prolong it. */
const OVERDUE_MS = 2000;

export function timeLeftOf(
  { kind, isApproximate }: Pick<Wait, 'kind' | 'isApproximate'>,
  elapsedMs: number,
  timeoutMs: number,
): TimeLeft {
  if (elapsedMs >= timeoutMs) return elapsedMs > timeoutMs + OVERDUE_MS ? 'overdue' : 'due';
  // A NameNode gives up sooner if the JournalNodes refuse its connections.
  const bound = isApproximate ? 'about' : kind === 'journal-quorum' ? 'atMost' : 'exactly';
  return { bound, leftMs: Math.ceil((timeoutMs - elapsedMs) / 1000) * 1000 };
}
