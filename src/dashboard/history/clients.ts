/** The acknowledged writes of one nameservice, as far as they show how long a failover kept its clients waiting. */
import { foldWrite } from '../../account/account.js';
import type { Account } from '../../account/state.js';
import type { OperationFact } from '../../recorder/entry.js';
import type { Tally } from './load.js';

export interface Acks {
  readonly firstMs: number;
  readonly lastMs: number;
}

export interface Service {
  readonly account: Account;
  /** Those of the current writer. */
  readonly acks?: Acks | undefined;
  /** The gap before the write that ended `account.last`. It applies only if that has a `servedMs`. */
  readonly waitedMs?: number;
}

/** Clients that have had no answer for this long count as waiting. */
const STALLED_MS = 500;

export function withAcks(service: Service, { fromMs, toMs }: Tally, operation: OperationFact | undefined): Service {
  const { account: before, acks } = service;
  const next = { ...service, acks: { firstMs: acks?.firstMs ?? fromMs, lastMs: toMs } };
  // A writer that started after the promotion says nothing about the failover.
  if (acks === undefined || acks.firstMs > (before.last?.promotedMs ?? -Infinity)) return next;
  const account = foldWrite(before, operation?.by, fromMs);
  if (account.last?.servedMs === before.last?.servedMs) return next;
  return { ...next, account, waitedMs: Math.min(fromMs - acks.lastMs, operation?.tookMs || Infinity) };
}

/** How long the writer has been waiting in a failover that began at `beganMs`. Undefined if it is not waiting. */
export function waitingMs({ acks }: Service, beganMs: number, nowMs: number): number | undefined {
  if (acks === undefined) return undefined;
  // The client's usual pause before the fault is not part of the wait.
  const ms = nowMs - (beganMs - acks.lastMs < STALLED_MS ? Math.max(beganMs, acks.lastMs) : acks.lastMs);
  return ms > STALLED_MS ? ms : undefined;
}
