/** The acknowledged writes of one nameservice, as far as they show how long a failover kept its clients waiting. */
import { foldWrite } from '../../account/account.js';
import { isFromMemory, withServed, withWriterGap, type Outages } from '../../account/outages.js';
import type { Account } from '../../account/state.js';
import type { OperationFact } from '../../recorder/entry.js';
import type { Tally } from './load.js';

export interface Acks {
  readonly firstMs: number;
  readonly lastMs: number;
}

export interface Service {
  /** The nameservice. */
  readonly name: string;
  readonly account: Account;
  readonly outages: Outages;
  /** Those of the current writer. */
  readonly acks?: Acks | undefined;
}

/** Clients that have had no answer for this long count as waiting. */
const STALLED_MS = 500;

export function withAcks(service: Service, { fromMs, toMs }: Tally, operation: OperationFact | undefined): Service {
  if (isFromMemory(service.outages, service.account, fromMs, operation?.by)) return service;
  const { account: before, acks = { firstMs: fromMs, lastMs: fromMs } } = service;
  const ms = Math.min(fromMs - acks.lastMs, operation?.tookMs || Infinity);
  const outages = service.acks ? withWriterGap(service.outages, before, fromMs - ms, fromMs) : service.outages;
  const next = { ...service, outages, acks: { ...acks, lastMs: toMs } };
  const { last } = before;
  // A writer that started after the promotion says nothing about the failover.
  if (last === undefined || acks.firstMs >= last.promotedMs) return next;
  const account = foldWrite(before, operation?.by, fromMs);
  if (account.last?.servedMs === last.servedMs) return next;
  return { ...next, account, outages: withServed(outages, account) };
}

/** How long the writer has been waiting in a failover that began at `beganMs`. Undefined if it is not waiting. */
export function waitingMs({ acks }: Service, beganMs: number, nowMs: number): number | undefined {
  if (acks === undefined) return undefined;
  // The client's usual pause before the fault is not part of the wait.
  const ms = nowMs - (beganMs - acks.lastMs < STALLED_MS ? Math.max(beganMs, acks.lastMs) : acks.lastMs);
  return ms > STALLED_MS ? ms : undefined;
}
