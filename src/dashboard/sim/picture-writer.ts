/** The dashboard's writer in the picture: which NameNode it reaches, from the outcomes of its own calls. */
import type { FailedAttempt } from '../../workload/steady-writer.js';
import { waitingMs, type Service } from '../history/clients.js';

/** `pending`: the NameNode acknowledged the last write, and no later attempt has ended yet. */
export type Contact = 'acknowledged' | 'pending' | FailedAttempt;

export interface Attempts {
  /** The NameNode that acknowledged the last write. */
  readonly by?: string | undefined;
  /** How the latest attempt at each NameNode has failed since then. */
  readonly failures: Readonly<Record<string, FailedAttempt>>;
}

export interface PictureWriter {
  /** By NameNode. One that the writer is not calling has none. */
  readonly contacts: Readonly<Record<string, Contact>>;
  readonly waitingMs: number | undefined;
}

/** `serving` is the NameNode that serves clients, and `beganMs` the start of the running failover. */
export function writerOf(
  { by, failures }: Attempts,
  service: Service,
  { serving, beganMs = -Infinity, nowMs }: { serving: string | undefined; beganMs: number | undefined; nowMs: number },
): PictureWriter {
  const waiting = waitingMs(service, beganMs, nowMs);
  const isWriting = by === serving && waiting === undefined;
  const contacts: Record<string, Contact> = by === undefined ? {} : { [by]: isWriting ? 'acknowledged' : 'pending' };
  // A standby's answer is out of date once it has been promoted.
  for (const [id, failure] of Object.entries(failures))
    contacts[id] = id === serving && failure === 'standby' ? 'pending' : failure;
  return { contacts, waitingMs: waiting };
}
