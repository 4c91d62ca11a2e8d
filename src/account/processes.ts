/** Follows the processes of a nameservice as they end, freeze and return. */
import type { FaultInForce } from '../base/fault.js';
import { REPORT_LAG_MS } from './cause.js';
import { withDisturbance, withEnded } from './disturbances.js';
import { begin, vacated } from './phases.js';
import { inForce } from './reach.js';
import { injectedText, memberOf, nextDisturbanceIds, withFacts, type Account, type Injected } from './state.js';
import { book, bookForActive, checkEnsemble, endTimer } from './waits.js';

export interface ProcessEnd {
  readonly text: string;
  readonly atMs: number;
  /** The process ended by itself, so the cause is elsewhere. */
  readonly isAbort?: boolean;
  /** It reported a signal such as SIGTERM. */
  readonly isStop?: boolean;
  readonly injected?: Injected;
}

export function processEnded(account: Account, role: string, end: ProcessEnd): Account {
  const { text, atMs, isAbort = false, isStop = false, injected } = end;
  const isDown = inForce(account).some((each) => each.role === role && each.kind === 'down');
  if (isDown && isAbort) return withFacts(account, role, { failedStartMs: atMs });
  if (memberOf(account, role) === undefined || isDown) return account;
  const { active, lock, running } = account;
  const disturbanceIds = nextDisturbanceIds(account);
  const noticed = (each: Account): Account =>
    role === active || role === lock?.zkfc
      ? begin(each, { of: !isAbort ? 'health' : role === active ? 'abort' : 'session', text, atMs, disturbanceIds })
      : each;
  // If nothing else explains the failover, the process had ended before the fence, and only its report is late.
  const isLate =
    running?.cause.isSymptom === true &&
    running.cause.guessedFrom?.of === 'health' &&
    atMs - running.beganMs < REPORT_LAG_MS;
  const isTarget = (target: string): boolean => role === active || target === memberOf(account, role)?.nameNodeId;
  const isFenced =
    running !== undefined &&
    !isLate &&
    account.timers.some(({ timer, target }) => timer === 'fence-method' && isTarget(target));
  const isInjected = !isAbort && !isFenced;
  let next = forgetProcess(account, role, atMs);
  next = withDisturbance(
    isAbort ? noticed(next) : next,
    { kind: 'down', role, text, atMs, isAbort, injected },
    isInjected,
  );
  next = checkEnsemble(noticed(next), atMs);
  // A killed process can no longer be resumed, so from now on only the kill is awaited.
  if (isInjected) next = withEnded(next, atMs, (each) => each.role === role && each.kind === 'paused');
  if (role === active) return vacated(next, atMs);
  return role === lock?.zkfc ? { ...next, lock: { orphanedMs: atMs, isStopped: isStop, ...lock } } : next;
}

const powerFaultOf = (host: string): string => `power of ${host}`;

/** If no process of the host was left to end, what remains of the fault is that the host answers nothing. */
export function powerLost(account: Account, host: string, atMs: number): Account {
  const roles = account.members.filter((each) => each.host === host);
  const injected: Injected = { verb: 'lost power', target: host };
  const end = { injected, text: injectedText(injected), atMs };
  const next = roles.reduce((each, { id }) => processEnded(each, id, end), account);
  if (roles.length === 0 || inForce(next).some(({ text }) => text === end.text)) return next;
  const fault: FaultInForce = {
    id: powerFaultOf(host),
    fault: { type: 'cut', from: [host], to: ['*'] },
    sinceMs: atMs,
  };
  return withDisturbance(next, { kind: 'fault', fault, ...end }, true);
}

export const powerRestored = (account: Account, host: string, atMs: number): Account =>
  withEnded(account, atMs, ({ fault }) => fault?.id === powerFaultOf(host));

function forgetProcess(account: Account, role: string, atMs: number): Account {
  const next = account.timers
    .filter((timer) => timer.role === role)
    .reduce((each, timer) => endTimer(each, timer, atMs, false), account);
  return { ...next, facts: new Map(next.facts).set(role, {}) };
}

/** `host` is set if the role was paused with its whole host. */
export function processStalled(
  account: Account,
  role: string,
  kind: 'paused' | 'silent',
  atMs: number,
  host?: string,
): Account {
  if (memberOf(account, role) === undefined || inForce(account).some((each) => each.role === role)) return account;
  const injected: Injected | undefined = kind === 'paused' ? { verb: kind, target: host ?? role } : undefined;
  const text = injected === undefined ? `${role} stopped answering` : injectedText(injected);
  return checkEnsemble(withDisturbance(account, { kind, role, text, atMs, injected }, kind === 'paused'), atMs);
}

export function processRuns(account: Account, role: string, atMs: number): Account {
  const absence = inForce(account).find((each) => each.role === role);
  if (absence === undefined) return account;
  const next = withEnded(account, atMs, (each) => each.role === role);
  if (absence.kind !== 'paused') return next;
  const span = { fromMs: absence.atMs, toMs: atMs, text: `${role} was paused` };
  if (role === account.running?.to || role === account.lock?.zkfc) return book(next, span);
  return checkEnsemble(role === account.active ? bookForActive(next, span) : next, atMs);
}
