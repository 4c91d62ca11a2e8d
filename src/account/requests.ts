/**
 * Apache's ZooKeeper logs the request to end a session, but not its commit. The request counts as the release of the
 * lock until an event shows that the session has outlived it.
 */
import { newLedger, withSpan } from './ledger.js';
import { sessionEnded, type SessionEnd } from './phases.js';
import { withRunning, type Account } from './state.js';

/** A leader that was replaced while it was frozen still expires sessions, but it can commit nothing. */
const isDeposed = ({ leader }: Account, { type, role }: SessionEvent): boolean =>
  (type === 'SessionExpired' || type === 'EphemeralsDeleted') && role !== (leader ?? role);

type SessionEvent = SessionEnd & { readonly type: string };

export function endRequested(account: Account, event: SessionEvent): Account {
  if (isDeposed(account, event)) return account;
  const kept = withLockKept(account, event);
  const next = sessionEnded(kept, event);
  const { lock } = kept;
  return lock && !next.lock ? { ...next, unconfirmed: { ...lock, session: event.session, expiry: undefined } } : next;
}

/** Resumes the phase `expire` if the event concerns the session whose end was requested. */
export function withLockKept(account: Account, event: SessionEvent): Account {
  const { unconfirmed: lock, spans } = account;
  if (account.lock !== undefined || lock === undefined || lock.session !== event.session) return account;
  if (isDeposed(account, event)) return account;
  return withRunning({ ...account, lock, unconfirmed: undefined, unlockedMs: undefined }, (running) => {
    const { phase, beganMs = 0 } = running.phases.at(-1) ?? {};
    if (phase !== 'expire') return running;
    const ledger = spans.filter(({ toMs }) => toMs > beganMs).reduce(withSpan, newLedger(beganMs));
    return { ...running, phases: running.phases.slice(0, -1), ledger, release: undefined };
  });
}
