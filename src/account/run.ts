/** The account of a whole run, from evidence that was collected from several sources. */
import type { ClusterMap } from '../base/cluster-map.js';
import { isProgressEvent, type StampedEvent } from '../base/events.js';
import type { Entry } from '../recorder/entry.js';
import type { Acknowledged } from '../workload/writer.js';
import { foldEntry, foldObservation, foldWrite, type Observation } from './account.js';
import type { Outage } from './outage.js';
import { foldOutages, NO_OUTAGES, openOutageOf, withWriterGap } from './outages.js';
import { progressOf, type Progress } from './progress.js';
import { activeZkfcOf, newAccount, type Account, type Injection } from './state.js';
import type { Promoted } from './takeover.js';

export type Evidence =
  | Entry
  | ({ readonly kind: 'injection'; readonly wallMs: number } & Omit<Injection, 'atMs'>)
  /** An HDFS write that the NameNode `by` acknowledged. */
  | { readonly kind: 'write'; readonly wallMs: number; readonly by: string | undefined }
  /** A writer has had no acknowledgement since `fromMs`. */
  | { readonly kind: 'gap'; readonly wallMs: number; readonly fromMs: number };

export interface RunFailovers {
  readonly finished: readonly Promoted[];
  readonly unfinished: Progress | undefined;
  /** Including one that is not over. */
  readonly outages: readonly Outage[];
}

export const eventEvidence = (event: StampedEvent): Evidence => ({
  kind: 'event',
  event,
  role: event.role,
  wallMs: event.wallMs,
});

export const writeEvidence = ({ by, ackedAtMs }: Acknowledged): Evidence => ({ kind: 'write', by, wallMs: ackedAtMs });

export interface RunStart {
  readonly startedAtMs: number;
  /** The state in which the run began. */
  readonly before?: Observation | undefined;
  /** ZooKeeper's voters and groups, where `before` does not have them. */
  readonly ensemble?: Pick<Account, 'voters' | 'groups'> | undefined;
  /** The ZKFCs' timeouts. They have reported them before the run began. */
  readonly timeouts?: Account['timeouts'];
}

/** Evidence with equal times keeps its order. Of the time before the run, only faults and timers count. */
export function accountOfRun(
  map: ClusterMap,
  { startedAtMs, before, ensemble, timeouts }: RunStart,
  evidence: readonly Evidence[],
): RunFailovers {
  let account: Account = { ...newAccount(map), settledMs: startedAtMs, timeouts };
  if (before !== undefined) account = foldObservation(account, before);
  if (account.voters === undefined) account = { ...account, voters: ensemble?.voters, groups: ensemble?.groups };
  const zkfc = account.isAutomatic ? activeZkfcOf(account) : undefined;
  // A slow probe can miss the lock, which the active's ZKFC holds when a run begins.
  if (zkfc !== undefined && account.lock === undefined) account = { ...account, lock: { zkfc, session: undefined } };
  const finished = new Map<number, Promoted>();
  let [outages, endMs] = [NO_OUTAGES, startedAtMs];
  for (const each of evidence.toSorted((a, b) => a.wallMs - b.wallMs)) {
    const earlier = account;
    if (each.wallMs < startedAtMs && each.kind === 'event' && !isProgressEvent(each.event)) continue;
    if (each.kind === 'injection') account = { ...account, injection: { ...each, atMs: each.wallMs } };
    else if (each.kind === 'write') account = foldWrite(account, each.by, each.wallMs);
    else if (each.kind === 'gap') outages = withWriterGap(outages, account, each.fromMs, each.wallMs);
    else account = foldEntry(account, each);
    outages = foldOutages(outages, earlier, account, each.wallMs);
    endMs = each.wallMs;
    if (account.last !== undefined) finished.set(account.last.promotedMs, account.last);
  }
  const open = openOutageOf(outages, account, endMs);
  return {
    finished: [...finished.values()],
    unfinished: progressOf(account),
    outages: [...outages.ended, ...(open ? [open] : [])],
  };
}

/** The outage that this failover was the last of. */
export const outageOf = ({ outages }: Pick<RunFailovers, 'outages'>, { promotedMs }: Promoted): Outage | undefined =>
  outages.find(({ takeovers }) => takeovers.at(-1)?.promotedMs === promotedMs);
