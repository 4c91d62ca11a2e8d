/** What clients saw over time: acknowledged writes and failures a bucket, and the gaps. Pure. */
import type { Entry } from '../recorder/entry.js';
import { CALM_MS } from './outcome.js';

/** So many acknowledgements, evenly from one moment to the other (the same one for a single operation). */
interface Acks {
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
  /** The duration of a single operation. */
  readonly tookMs?: number;
}

export interface ClientStory {
  /** The service whose writes these are, if the result names it. */
  readonly service?: string | undefined;
  readonly acks: readonly Acks[];
  readonly failuresMs: readonly number[];
  /** The outages, the longest first. */
  readonly gaps: readonly Gap[];
}

export interface Gap {
  readonly fromMs: number;
  readonly toMs: number;
  /** The run ended at `toMs`, and the outage did not. */
  readonly open?: boolean;
}

/** Gaps worth a mark, so many. */
const LEAST_GAP_MS = 100;
const GAPS = 5;
/** The longest outage, and those of failovers, are worth one sooner. */
const LEAST_TOLD_MS = 20;

/**
 * `told`: the longest outage as the result has it; the gap that it is about is drawn as it was told. `spans`: where
 * gaps are looked for more closely. The acknowledgements within `uncounted` are not drawn, and end no gap.
 */
export function clientStory(
  entries: readonly Entry[],
  startedAtMs: number,
  told: Gap | undefined,
  spans: readonly Gap[] = [],
  uncounted: readonly Gap[] = [],
): ClientStory {
  const acks: Acks[] = [];
  const failuresMs: number[] = [];
  const gaps: Gap[] = [];
  const isCounted = (gap: Gap): boolean => !uncounted.some((period) => overlaps(period, gap));
  /** When writes that failed or were retried were under way. */
  const troubles: Gap[] = [];
  for (const entry of ofMeasuredClients(entries)) {
    const atMs = entry.wallMs - startedAtMs;
    if (entry.kind === 'operation') {
      const { outcome, retries, tookMs } = entry.operation;
      if (outcome === 'failed' || retries > 0) troubles.push({ fromMs: atMs - tookMs, toMs: atMs });
      if (outcome === 'failed') failuresMs.push(atMs);
      else if (isCounted({ fromMs: atMs, toMs: atMs })) acks.push({ fromMs: atMs, toMs: atMs, count: 1, tookMs });
    } else if (entry.kind === 'operations') {
      const { acknowledged, failed, firstAckMs, lastAckMs, longestPauseMs, longestPauseAtMs } = entry.operations;
      const { retries, firstMs, slowestMs } = entry.operations;
      if (failed + retries > 0)
        troubles.push({
          fromMs: firstMs - slowestMs - startedAtMs,
          toMs: Math.max(atMs, (lastAckMs ?? 0) - startedAtMs),
        });
      if (failed > 0) failuresMs.push(atMs);
      if (firstAckMs === undefined || lastAckMs === undefined) continue;
      const [fromMs, toMs] = [firstAckMs - startedAtMs, lastAckMs - startedAtMs];
      if (!uncounted.some((period) => fromMs > period.fromMs && toMs < period.toMs))
        acks.push({ fromMs, toMs, count: acknowledged });
      const pauseMs = longestPauseAtMs - startedAtMs;
      if (longestPauseMs >= LEAST_TOLD_MS) gaps.push({ fromMs: pauseMs, toMs: pauseMs + longestPauseMs });
    }
  }
  acks.sort((a, b) => a.fromMs - b.fromMs);
  let lastMs: number | undefined;
  for (const { fromMs, toMs, tookMs = Infinity } of acks) {
    const gap = { fromMs: lastMs ?? fromMs, toMs: fromMs };
    if (gap.toMs - gap.fromMs >= LEAST_TOLD_MS && isWait(gap, tookMs, failuresMs)) gaps.push(gap);
    lastMs = Math.max(lastMs ?? toMs, toMs);
  }
  // As in `isUninterrupted`, a write that is merely slow is no outage.
  const causes = [...spans, ...troubles];
  const outages = gaps.filter((gap) => gap.toMs - gap.fromMs > CALM_MS || causes.some((each) => overlaps(gap, each)));
  const periods = uncounted.map(({ fromMs, toMs }) => ({ fromMs, toMs }));
  return { acks, failuresMs, gaps: chosen([...outages.filter(isCounted), ...periods], told, spans) };
}

/** A gap is only the writer's own pause, unless a write failed in it or waited for most of it. */
function isWait({ fromMs, toMs }: Gap, waitedMs: number, failuresMs: readonly number[]): boolean {
  return waitedMs >= (toMs - fromMs) / 2 || failuresMs.some((atMs) => atMs >= fromMs && atMs <= toMs);
}

/** A drill's ZooKeeper writer continues during an HDFS outage and would hide it. It is drawn only if it is alone. */
function ofMeasuredClients(entries: readonly Entry[]): readonly Entry[] {
  const zooKeeperWriter = entries.find(
    (entry) => entry.kind === 'operation' && entry.operation.operation === 'setData',
  )?.role;
  const others = entries.filter(({ role }) => role !== zooKeeperWriter);
  return others.some(({ kind }) => kind === 'operation') ? others : entries;
}

const overlaps = (a: Gap, b: Gap): boolean => a.toMs > b.fromMs && a.fromMs < b.toMs;

function chosen(gaps: readonly Gap[], told: Gap | undefined, spans: readonly Gap[]): readonly Gap[] {
  const others = gaps
    .filter((gap) => told === undefined || !overlaps(gap, told))
    .sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
  const isWorth = told !== undefined && told.toMs - told.fromMs >= LEAST_TOLD_MS;
  const long = others.filter(({ fromMs, toMs }) => toMs - fromMs >= LEAST_GAP_MS).slice(0, GAPS - (isWorth ? 1 : 0));
  const near = spans.flatMap((span) => others.find((gap) => overlaps(gap, span)) ?? []);
  return [...(isWorth ? [told] : []), ...new Set([...long, ...near])];
}

/** How many acknowledgements fall into each of `count` buckets from `fromMs` to `toMs`. */
export function bucketsOf(acks: readonly Acks[], fromMs: number, toMs: number, count: number): readonly number[] {
  const out = Array.from({ length: count }, () => 0);
  const widthMs = (toMs - fromMs) / count;
  if (!(widthMs > 0)) return out;
  const at = (ms: number): number => Math.floor((ms - fromMs) / widthMs);
  for (const ack of acks) {
    if (ack.toMs < fromMs || ack.fromMs >= toMs) continue;
    const [first, last] = [at(ack.fromMs), at(ack.toMs)];
    for (let bucket = Math.max(first, 0); bucket <= Math.min(last, count - 1); bucket++)
      out[bucket]! += ack.count / (last - first + 1);
  }
  return out;
}
