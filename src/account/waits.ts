/** Decides which of the roles' waits hold up the failover, and books them when they end. */
import { awaitedText } from '../base/event-text.js';
import type { TimerName } from '../base/events.js';
import { CONNECT_RETRY_INTERVAL, isInTicks } from '../base/timer-keys.js';
import { withSpan, type Span } from './ledger.js';
import { inForce, isHalted } from './reach.js';
import {
  activeZkfcOf,
  factsOf,
  formQuorum,
  memberOf,
  votersOf,
  withFacts,
  withRunning,
  type Account,
  type RunningTimer,
} from './state.js';
import { isPast } from './takeover.js';
import { fails, faultModelOf, lockSilentSince } from './world.js';

const KEPT_SPANS = 16;

/** A role can run several timers at once. The innermost comes first. */
const NESTING: readonly TimerName[] = [
  'thread-dump',
  'health-check',
  'journal-quorum',
  'fence-method',
  'graceful-fence',
  'activation',
  'rejoin-election',
  'safe-mode',
];

/** Whether the ZooKeeper server runs and reaches a quorum. */
export function mayLead(account: Account, id: string): boolean {
  const server = memberOf(account, id);
  return server !== undefined && !fails(faultModelOf(account).ledBy(server));
}

/** Whether the nameservice is waiting for this timer. An old active that was cut off runs timers that delay nothing. */
function isBlocking(account: Account, { timer, role }: RunningTimer): boolean {
  const { running, active, lock } = account;
  const isDetecting = !isPast(running, 'detect') && lockSilentSince(account) === undefined;
  switch (timer) {
    case 'health-check':
    case 'thread-dump':
      return role === (lock?.zkfc ?? activeZkfcOf(account)) && isDetecting;
    case 'journal-quorum':
      return (
        role === running?.to || (role === active ? isDetecting : running !== undefined && running.to === undefined)
      );
    case 'graceful-fence':
    case 'fence-method':
    case 'activation':
      return running !== undefined && role === (lock?.zkfc ?? role);
    case 'rejoin-election':
      return running !== undefined && lock === undefined;
    case 'safe-mode':
      return running === undefined && role === active;
    case 'leader-contact':
      return needsZooKeeper(account) && mayLead(account, role);
  }
}

/** The innermost running timer that the nameservice is waiting for. */
export function blockingTimer(account: Account): RunningTimer | undefined {
  return NESTING.flatMap((name) => account.timers.filter(({ timer }) => timer === name)).find(
    (timer) => isBlocking(account, timer) && !isHalted(inForce(account), timer.role),
  );
}

const needsZooKeeper = (account: Account): boolean => account.isAutomatic && blockingTimer(account) === undefined;

/** Books a wait for the running failover, and keeps it for one whose first symptom is still to come. */
export function book(account: Account, span: Span): Account {
  const next = { ...account, spans: [...account.spans, span].slice(-KEPT_SPANS) };
  return withRunning(next, (running) => ({ ...running, ledger: withSpan(running.ledger, span) }));
}

/** Books a wait of the active NameNode itself, which also delays the first write after its promotion. */
export function bookForActive(account: Account, span: Span): Account {
  const { last, running } = account;
  if (last === undefined || running !== undefined || last.servedMs !== undefined) return account;
  return { ...account, last: { ...last, ledger: withSpan(last.ledger, span) } };
}

export function startTimer(account: Account, started: RunningTimer): Account {
  const others = account.timers.filter(({ role, timer }) => role !== started.role || timer !== started.timer);
  const next = { ...account, timers: [...others, started] };
  return started.timer === 'activation' ? withFacts(next, started.role, { answeredMs: undefined }) : next;
}

export function endTimer(account: Account, ended: RunningTimer, toMs: number, hasExpired: boolean): Account {
  const { role, timer, key, timeoutMs: valueMs, startedMs: fromMs } = ended;
  let next: Account = { ...account, timers: account.timers.filter((each) => each !== ended) };
  if (timer === 'graceful-fence' || timer === 'fence-method')
    next = withFacts(next, role, { hasTimedOut: hasExpired && key !== CONNECT_RETRY_INTERVAL });
  if (timer === 'activation' && !hasExpired) next = withFacts(next, role, { answeredMs: toMs });
  // That a promotion was answered in time says nothing about why it took so long.
  if (!isBlocking(account, ended) || (timer === 'activation' && !hasExpired)) return next;
  // All followers time out on a lost leader together.
  const isRepeat = account.spans.some((span) => isInTicks(span.expired?.key ?? '') && span.toMs > fromMs);
  if (timer === 'leader-contact' && isRepeat) return next;
  const text = `${role} waited for ${awaitedText({ ...ended, attempt: undefined })}`;
  const span = { fromMs, toMs, text, expired: hasExpired && key !== undefined ? { key, valueMs } : undefined };
  if (role === account.active) next = bookForActive(next, span);
  return timer === 'safe-mode' ? next : book(next, span);
}

/** Notes when the ensemble has lost its leader. */
export function checkEnsemble(account: Account, atMs: number): Account {
  const servers = votersOf(account);
  const lost = servers.filter(({ id }) => factsOf(account, id).isLooking || isHalted(inForce(account), id));
  const isLeaderless = lost.length > 0 && !formQuorum(account, (server) => !lost.includes(server));
  if (isLeaderless) return { ...account, leaderlessMs: account.leaderlessMs ?? atMs };
  const { leaderlessMs: fromMs } = account;
  if (fromMs === undefined) return account;
  const next = { ...account, leaderlessMs: undefined, lastLeaderless: { fromMs, toMs: atMs } };
  return needsZooKeeper(account) ? book(next, { fromMs, toMs: atMs, text: 'ZooKeeper had no leader' }) : next;
}
