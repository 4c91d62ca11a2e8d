/** The active NameNode waited for a majority of the JournalNodes, and got their answer before its timeout. */
import { durationText } from '../../base/duration.js';
import { mayBeActive } from '../episodes.js';
import {
  beganAt,
  between,
  type Daemon,
  groupBy,
  isTimed,
  lengthMs,
  logsAfter,
  messagesOf,
  named,
  type Observation,
} from '../observation.js';
import { duringIncidents } from './periods.js';
import type { Finding, ProblemRule } from './problem.js';

/** The calls that block every write while they last. */
const WRITING_CALLS = ['sendEdits', 'startLogSegment', 'finalizeLogSegment'];
/** A waiting NameNode reports its wait at this interval. */
const REPORT_MS = 1000;

interface Stall {
  readonly waits: readonly Observation[];
  /** The JournalNodes' late answers, if the NameNode has logged them. */
  readonly answers: readonly Observation[];
  readonly lengthMs: number;
}

function waitsOf(nameNode: Daemon): readonly (readonly Observation[])[] {
  const waits: Observation[][] = [];
  for (const seen of messagesOf(nameNode, 'journal-waiting')) {
    if (!isTimed(seen) || !mayBeActive(seen) || !WRITING_CALLS.includes(seen.values.word ?? '')) continue;
    const last = waits.at(-1);
    if (last?.[0] !== undefined && beganAt(seen) < last[0].at) last.push(seen);
    else waits.push([seen]);
  }
  return waits;
}

/** Undefined if the NameNode itself paused, or if its log does not show that it went on. */
function stallOf(waits: readonly Observation[]): Stall | undefined {
  const last = waits.at(-1);
  if (last === undefined) return undefined;
  const { daemon, at, values } = last;
  const near = between(daemon.observations, beganAt(last), at + 2 * REPORT_MS);
  const isPause = (seen: Observation): boolean =>
    named('pause', 'quorum-pause', 'full-gc')(seen) && lengthMs(seen) >= lengthMs(last) / 2;
  const hasEnded = ({ pattern }: Observation): boolean => pattern.alarm === 'fatal' || pattern.alarm === 'loss';
  if (near.some((seen) => isPause(seen) || hasEnded(seen) || seen.name === 'quorum-timeout')) return undefined;
  const answers = near.filter((seen) => seen.name === 'journal-slow' && seen.at >= at);
  const deadlineMs = beganAt(last) + Number(values.timeout) + REPORT_MS;
  const next = between(daemon.observations, at, deadlineMs);
  const wentOn = logsAfter(daemon, at + 2 * REPORT_MS) && !next.some(({ pattern }) => pattern.enters === 'starting');
  if (answers.length === 0 && !wentOn) return undefined;
  return { waits, answers, lengthMs: (answers[0]?.at ?? at) - beganAt(last) };
}

export const journalStalls: ProblemRule = ({ daemons, entries, incidents }) => {
  const isInIncident = duringIncidents(incidents, 0);
  return daemons.flatMap((nameNode): Finding | [] => {
    const stalls = waitsOf(nameNode)
      .filter((waits) => !waits.some(({ at }) => isInIncident(at)))
      .flatMap((waits) => stallOf(waits) ?? [])
      .sort((a, b) => b.lengthMs - a.lengthMs);
    const [longest] = stalls;
    if (longest === undefined) return [];
    const byRecord = groupBy(entries, ({ record }) => record);
    const entriesOf = (records: readonly Observation[]): Finding['entries'] =>
      records.flatMap(({ record }) => byRecord.get(record) ?? []);
    const length = durationText(longest.lengthMs);
    const extent = stalls.length > 1 ? `${stalls.length} times, for up to ${length}` : `for ${length}`;
    return {
      cause: 'journal-stalled',
      summary:
        `A majority of the JournalNodes did not answer ${nameNode.displayName}, so writes stopped ${extent}. ` +
        'They resumed before the timeout.',
      entries: stalls.flatMap(({ waits, answers }) =>
        entriesOf([...waits.slice(-1), ...answers, ...waits.slice(0, -1)]),
      ),
    };
  });
};
