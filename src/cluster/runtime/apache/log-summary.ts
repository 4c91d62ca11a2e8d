/** What the summary of an Apache daemon's log keeps: the last records of each message that is translated. */
import type { MappedRole } from '../../../base/cluster-map.js';
import type { Summarized } from '../../../host/live/summary.js';
import { recordsIn, subjectOfRecord } from '../../../logs/events/daemon-log.js';
import { logFile, logSummaryFile } from '../../state/state-dir.js';

const KEPT_OF_SUBJECT = 32;

export const summarizedLog = (dir: string, { id, kind }: Pick<MappedRole, 'id' | 'kind'>): Summarized => ({
  path: logFile(dir, id),
  summaryFile: logSummaryFile(dir, id),
  condense: (lines) => condense(kind, lines),
});

function condense(kind: MappedRole['kind'], lines: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  const isKept = (record: readonly string[], age: number): boolean => {
    // The last record may continue, and its time shows the log's zone.
    if (age === 0) return true;
    const subject = subjectOfRecord(kind, record);
    const count = (counts.get(subject) ?? 0) + 1;
    counts.set(subject, count);
    return subject !== '' && count <= KEPT_OF_SUBJECT;
  };
  return recordsIn(lines).toReversed().filter(isKept).reverse().flat();
}
