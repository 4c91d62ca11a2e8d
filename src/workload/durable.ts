/**
 * Which acknowledgements end an outage: those that show that the service made a write durable. A write that was lost
 * does not. Neither does a repeated mkdirs that Apache's NameNode may have answered from memory. Pure.
 */
import type { Acknowledged, Handover } from './writer.js';

/** An acknowledgement as evidence of service. Times are those of the wall clock. */
export interface JudgedAck {
  readonly ackedAtMs: number;
  readonly isLost: boolean;
  /** When it ends an outage. Undefined if it does not. */
  readonly countsAtMs: number | undefined;
}

export const judgedAck = (ackedAtMs: number, isLost: boolean): JudgedAck => ({
  ackedAtMs,
  isLost,
  countsAtMs: isLost ? undefined : ackedAtMs,
});

/** The times at which `acks` end an outage, in ascending order. */
export const countedTimes = (acks: readonly JudgedAck[]): readonly number[] =>
  acks.flatMap(({ countsAtMs }) => countsAtMs ?? []).sort((a, b) => a - b);

/** The release of each NameNode that is one of Apache's daemons. halab's own sync the journal before they answer. */
export type ApacheNameNodes = ReadonlyMap<string, string>;

export const mayBeFromMemory = ({ by, repeatedAfterMs }: Acknowledged, apache: ApacheNameNodes): boolean =>
  repeatedAfterMs !== undefined && apache.has(by);

export interface JudgedWrite extends JudgedAck {
  readonly write: Acknowledged;
}

/**
 * `writes` are in the order of their acknowledgements. A write that may have been answered from memory, and was not
 * lost, counts when the same NameNode next acknowledges a durable one.
 */
export function judgeWrites(
  writes: readonly Acknowledged[],
  lost: ReadonlySet<Acknowledged>,
  apache: ApacheNameNodes,
): readonly JudgedWrite[] {
  const nextDurableMs = new Map<string, number>();
  const judge = (write: Acknowledged): JudgedWrite => {
    const { by, ackedAtMs } = write;
    const isLost = lost.has(write);
    if (!isLost && !mayBeFromMemory(write, apache)) nextDurableMs.set(by, ackedAtMs);
    return { write, ackedAtMs, isLost, countsAtMs: isLost ? undefined : nextDurableMs.get(by) };
  };
  return writes.toReversed().map(judge).reverse();
}

/** A time without a durable write, in which writes were acknowledged nevertheless. */
export interface UncountedPeriod {
  readonly fromMs: number;
  readonly toMs: number;
  /** How many of those writes were lost. */
  readonly lost: number;
  /** How many others there were. Each is a repeated mkdirs that may have been answered from memory. */
  readonly repeated: number;
}

/** A repeated call that a durable write follows within this time is an ordinary end of an outage. */
const PROMPT_MS = 500;

/** `acks` are in the order of time. Only those between `sinceMs` and `untilMs` are considered. */
export function uncountedPeriods(
  acks: readonly JudgedAck[],
  sinceMs: number,
  untilMs: number,
): readonly UncountedPeriod[] {
  const ends = [sinceMs, ...countedTimes(acks).filter((atMs) => atMs > sinceMs && atMs < untilMs), untilMs];
  const periods = new Map<number, UncountedPeriod>();
  let next = 1;
  for (const { ackedAtMs, countsAtMs, isLost } of acks) {
    if (countsAtMs === ackedAtMs || ackedAtMs < sinceMs || ackedAtMs > untilMs) continue;
    while ((ends[next] ?? untilMs) < ackedAtMs) next++;
    const [fromMs = sinceMs, toMs = untilMs] = ends.slice(next - 1, next + 1);
    if (!isLost && toMs - ackedAtMs < PROMPT_MS) continue;
    const { lost = 0, repeated = 0 } = periods.get(next) ?? {};
    periods.set(next, { fromMs, toMs, lost: lost + Number(isLost), repeated: repeated + Number(!isLost) });
  }
  return [...periods.values()];
}

/** A lost mkdirs that a NameNode acknowledged on a repeated call, and after which it made no write durable. */
export interface LostRepeat {
  readonly by: string;
  readonly release: string;
  readonly repeatedAfterMs: number;
}

/**
 * The lost writes that an answer from memory explains. If the journal has lost a write that was durable, it may have
 * lost these in the same way, and none is returned.
 */
export function lostRepeats(
  judged: readonly JudgedWrite[],
  apache: ApacheNameNodes,
  handovers: readonly Handover[],
): readonly LostRepeat[] {
  const lost = judged.flatMap(({ write, isLost }) => (isLost ? write : []));
  if (!lost.every((write) => mayBeFromMemory(write, apache))) return [];
  return lost.flatMap(({ by, ackedAtMs, repeatedAfterMs = 0 }) => {
    const activeAgainMs = handovers.find(({ nameNode, atMs }) => nameNode === by && atMs > ackedAtMs)?.atMs ?? Infinity;
    // Edits are synced in order, so a later durable write of the same active shows that this one was durable too.
    const wasSynced = judged.some(
      ({ write }) =>
        write.by === by &&
        write.issuedAtMs > ackedAtMs &&
        write.ackedAtMs < activeAgainMs &&
        !mayBeFromMemory(write, apache),
    );
    return wasSynced ? [] : { by, release: apache.get(by) ?? '', repeatedAfterMs };
  });
}
