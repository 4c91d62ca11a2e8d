/** The overall answer. Only input that was understood and is clean is `healthy`. */
import { fileList } from './doubts.js';
import { type Analysis, type Incident, isDataFailure } from './incident.js';
import type { LogSet, Unread } from './input/record.js';
import type { TimeRange } from './input/repeats.js';

export type ExplainVerdict = 'incident' | 'problem' | 'cannot-tell' | 'healthy';

/** Skipping these hides no record. */
const HARMLESS: readonly Unread['kind'][] = ['duplicate', 'empty', 'not-a-log'];

/** `selected` are the incidents of the analysis that are in the range. */
export function judge(
  analysis: Analysis,
  selected: readonly Incident[],
  { unread, period }: LogSet,
  { sinceMs = -Infinity, untilMs = Infinity }: TimeRange,
): Pick<Analysis, 'doubts'> & { readonly verdict: ExplainVerdict } {
  if (selected.length > 0) return { verdict: 'incident', doubts: [] };
  if (analysis.problems.length > 0) return { verdict: 'problem', doubts: [] };
  const skipped = unread.filter(({ kind }) => !HARMLESS.includes(kind)).map(({ file }) => file);
  const isCut = period !== undefined && (period.sinceMs > sinceMs || period.untilMs < untilMs);
  const before = analysis.incidents.findLast(({ endMs }) => endMs !== null && endMs < sinceMs);
  const doubts = [
    ...analysis.doubts,
    ...(skipped.length > 0 ? [`All or part of ${fileList(skipped)} was skipped or not understood.`] : []),
    ...(isCut ? ['Part of the period was dropped for lack of memory.'] : []),
    ...(before?.to === null ? ['The last incident before the specified period ended without a takeover.'] : []),
    ...(before?.consequences.some(isDataFailure)
      ? ['Reads or writes failed after the last takeover before the specified period.']
      : []),
  ];
  return { verdict: doubts.length > 0 ? 'cannot-tell' : 'healthy', doubts };
}
