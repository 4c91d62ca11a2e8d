/** Failed reads and writes. They are a consequence of the takeover that they follow, and otherwise a problem. */
import { durationText } from '../../base/duration.js';
import { adviceFor, conditionRefOf } from '../../logs/problems/advice.js';
import type { ProblemCause } from '../../logs/problems/causes.js';
import { summaryOf } from '../../logs/problems/match.js';
import { quoteOf } from '../../logs/quote.js';
import type { Claim, ConsequenceName, Evidence, Incident } from '../incident.js';
import { groupBy, MINUTE_MS } from '../observation.js';
import { isClient } from './circumstances.js';
import { type Marked, markedLogs } from './marks.js';
import type { Entry, Finding, ProblemInput } from './problem.js';
import { subjectOf } from './unexplained.js';

/** A NameNode takes about this long to declare a silent DataNode dead, which is reported by itself. */
const AFTER_TAKEOVER_MS = 10 * MINUTE_MS;
const MISSING_LOGS = ["the DataNodes' logs"];

const EFFECTS: readonly { readonly cause: ProblemCause; readonly name: ConsequenceName; readonly what: string }[] = [
  { cause: 'no-datanodes', name: 'writes-failed', what: 'A write' },
  { cause: 'missing-blocks', name: 'reads-failed', what: 'A read' },
];

interface DataFailure {
  readonly entry: Entry;
  readonly cause: ProblemCause;
  readonly variant: string | undefined;
  readonly text: string;
  readonly positions: readonly number[];
}

const unreportedIn = (log: readonly Marked[]): readonly DataFailure[] =>
  log.flatMap(({ entry }) => {
    if (entry.record.blockWaitMs === undefined) return [];
    const text = `no DataNode had reported a block ${durationText(entry.record.blockWaitMs)} after it was written`;
    return { entry, cause: 'no-datanodes', variant: 'unreported', text, positions: [] };
  });

/** A command's last line has no timestamp, but the retries just before it have. */
const dated = (entry: Entry, previous: Entry | undefined): Entry => ({ ...entry, at: entry.at ?? previous?.at });

const errorsIn = (log: readonly Marked[]): readonly DataFailure[] =>
  log.flatMap(({ entry, known }, index) =>
    known
      .filter(({ row }) => EFFECTS.some(({ cause }) => cause === row.cause) && (!row.client || isClient(entry)))
      .slice(0, 1)
      .map(({ row, hit }) => ({
        entry: dated(entry, log[index - 1]?.entry),
        cause: row.cause,
        variant: row.variant,
        text: summaryOf(row, hit),
        positions: hit.positions,
      })),
  );

/** The failures that a new active or a client logged soon after each takeover. `incidents` are in order. */
export function failuresAfter(
  incidents: readonly Incident[],
  entries: readonly Entry[],
): ReadonlyMap<Incident | undefined, readonly DataFailure[]> {
  const failures = markedLogs(entries).flatMap((log) => [...unreportedIn(log), ...errorsIn(log)]);
  return groupBy(failures, ({ entry: { at = -Infinity, daemon } }) => {
    const service = daemon?.member?.nameservice;
    const last = incidents.findLast(
      ({ startMs, nameservice }) =>
        startMs !== null && startMs <= at && (!service || !nameservice || service === nameservice),
    );
    if (last?.to == null || last.endMs === null || (daemon !== undefined && daemon.id !== last.to)) return undefined;
    return at >= last.endMs && at - last.endMs <= AFTER_TAKEOVER_MS ? last : undefined;
  });
}

export function withDataFailures(incident: Incident, failures: readonly DataFailure[] = []): Incident {
  const claims = EFFECTS.flatMap(({ cause, name, what }): (Claim & { readonly name: ConsequenceName }) | [] => {
    const [first] = failures.filter((it) => it.cause === cause).sort((a, b) => (a.entry.at ?? 0) - (b.entry.at ?? 0));
    if (first === undefined) return [];
    const { record, daemon, at = 0 } = first.entry;
    const evidence: Evidence = {
      ...{ file: record.file, line: record.line, daemon: daemon?.id ?? 'unknown', atMs: at, message: cause },
      text: quoteOf(record.message, [0, ...first.positions]),
      meaning: `${what} failed.`,
    };
    return {
      ...{ part: 'consequence', name, variant: null, evidence: [evidence], candidates: [], missingLogs: MISSING_LOGS },
      summary: `${what} failed after the takeover: ${first.text}.`,
      ...adviceFor(conditionRefOf(cause, first.variant)),
    };
  });
  if (claims.length === 0) return incident;
  return {
    ...incident,
    consequences: [...incident.consequences, ...claims.map(({ name }) => name)],
    claims: [...incident.claims, ...claims],
    evidence: [...incident.evidence, ...claims.flatMap(({ evidence }) => evidence)].sort(
      (a, b) => (a.atMs ?? 0) - (b.atMs ?? 0),
    ),
  };
}

export function unreportedBlocks({ entries, isExplained }: ProblemInput): readonly Finding[] {
  const open = markedLogs(entries)
    .flatMap(unreportedIn)
    .filter(({ entry }) => !isExplained(entry));
  const own = open.map(({ entry }) => entry);
  return open.slice(0, 1).map(({ cause, variant, text }) => ({
    ...{ cause, variant, entries: own, missingLogs: MISSING_LOGS },
    summary: `According to ${subjectOf(own)}, ${text}.`,
  }));
}
