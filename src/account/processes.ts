/** Follows the processes of a nameservice as they end, freeze and return. */
import type { FaultInForce } from '../base/fault.js';
import { REPORT_LAG_MS } from './cause.js';
import { withDisturbance, withEnded } from './disturbances.js';
import { names, partText, type Change } from './parts.js';
import { begin, vacated } from './phases.js';
import { inForce } from './reach.js';
import { memberOf, nextDisturbanceIds, withFacts, type Account } from './state.js';
import { book, bookForActive, checkEnsemble, endTimer } from './waits.js';
import { blockersOf, culpritsOf, modelOf } from './world.js';

/** What a role that has aborted was lacking. */
function originsOf(account: Account, id: string): readonly number[] | undefined {
  const [model, role] = [modelOf(account), memberOf(account, id)];
  if (role?.kind === 'zkfc') return culpritsOf(model, model.session(role)).flatMap((each) => each.disturbanceIds);
  const need = role && (role.kind === 'namenode' ? model.journalOf(role) : model.is('writable', role));
  return need && blockersOf(model, need).flatMap((each) => each.disturbanceIds);
}

export function processEnded(account: Account, role: string, part: Change, atMs: number): Account {
  // A process that aborts ends by itself, so the cause is elsewhere.
  const [isAbort, text] = [part.verb === 'aborted', partText(part)];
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
    { kind: 'down', role, part, atMs, isAbort, origins: isAbort ? originsOf(account, role) : undefined },
    isInjected,
  );
  next = checkEnsemble(noticed(next), atMs);
  // A killed process can no longer be resumed, so from now on only the kill is awaited.
  if (isInjected) next = withEnded(next, atMs, (each) => each.role === role && each.kind === 'paused');
  if (role === active) return vacated(next, atMs);
  return role === lock?.zkfc
    ? { ...next, lock: { orphanedMs: atMs, isStopped: part.verb === 'stopped', ...lock } }
    : next;
}

const powerFaultOf = (host: string): string => `power of ${host}`;

/** If no process of the host was left to end, what remains of the fault is that the host answers nothing. */
export function powerLost(account: Account, host: string, atMs: number): Account {
  const roles = account.members.filter((each) => each.host === host);
  const part: Change = { verb: 'lost power', target: host };
  const next = roles.reduce((each, { id }) => processEnded(each, id, part, atMs), account);
  if (roles.length === 0 || inForce(next).some((each) => names(each, { parts: [part] }))) return next;
  const fault: FaultInForce = {
    id: powerFaultOf(host),
    fault: { type: 'cut', from: [host], to: ['*'] },
    sinceMs: atMs,
  };
  return withDisturbance(next, { kind: 'fault', fault, part, atMs }, true);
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
  const part: Change = { verb: kind === 'paused' ? kind : 'stopped answering', target: host ?? role };
  return checkEnsemble(withDisturbance(account, { kind, role, part, atMs }, kind === 'paused'), atMs);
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
