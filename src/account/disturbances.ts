/** Records faults and lost processes, each with the step that injected it. */
import { isolationOf } from '../base/fault-parties.js';
import { concerned } from '../base/fault-text.js';
import type { FaultInForce } from '../base/fault.js';
import { REPORT_LAG_MS, threatOf } from './cause.js';
import { withParts, type Change, type Part } from './parts.js';
import { inForce, SAME_COMMAND_MS } from './reach.js';
import {
  activeZkfcOf,
  memberOf,
  nextDisturbanceIds,
  partsOf,
  withRunning,
  type Account,
  type Disturbance,
  type Injected,
} from './state.js';
import { isPast, newTakeover, withStart, type Takeover } from './takeover.js';

const KEPT_ENDED = 32;
/** A live power loss waits for every role to apply the cut before it kills any. */
const POWER_LAG_MS = 5000;

const isCommand = (part: Part): part is Injected =>
  'verb' in part && ['killed', 'paused', 'lost power'].includes(part.verb);

/** `isInjected` is false for what the cluster did by itself, such as an abort or a kill by sshfence. */
export function withDisturbance(
  account: Account,
  seen: Pick<Disturbance, 'kind' | 'role' | 'fault' | 'atMs' | 'isAbort' | 'origins'> & { readonly part: Part },
  isInjected: boolean,
): Account {
  const { injection } = account;
  const parties = seen.fault === undefined ? [seen.role, memberOf(account, seen.role)?.host] : concerned(seen.fault);
  const isOfStep = isInjected && injection && (injection.targets?.some((target) => parties.includes(target)) ?? true);
  // As for the account itself, one shape keeps the many searches of the disturbances fast.
  const added: Disturbance = {
    kind: seen.kind,
    role: seen.role,
    fault: seen.fault,
    parts: [seen.part],
    atMs: isOfStep ? injection.atMs : seen.atMs,
    step: isOfStep ? injection.text : undefined,
    endedMs: undefined,
    isAbort: seen.isAbort,
    origins: seen.origins,
    injected: isCommand(seen.part) ? seen.part : undefined,
    disturbanceIds: nextDisturbanceIds(account),
    isEffect: !isInjected && seen.kind === 'down',
    leader: account.leader,
  };
  const next = { ...(isOfStep ? withStepSeen(account) : account), disturbances: [...account.disturbances, added] };
  return isInjected && seen.kind === 'down' ? withPartnerLost(withLateCause(next, added, seen.atMs), added) : next;
}

/** A peer can notice the end of a process before that end is reported, and can even take over first. */
function withLateCause(account: Account, end: Disturbance, reportedMs: number): Account {
  const { running, last } = account;
  const revised = <T extends Takeover>(takeover: T, isAnySymptom: boolean): T => {
    const { guessedFrom: first } = takeover.cause;
    if (first === undefined || Math.abs(reportedMs - first.atMs) >= REPORT_LAG_MS) return takeover;
    if (first.of !== 'health' && !isAnySymptom) return takeover;
    // Unlike the report of an end, the step that injected it is dated before its effects.
    if (end.step !== undefined && end.atMs > first.atMs + SAME_COMMAND_MS) return takeover;
    const { parts, step, disturbanceIds } = end;
    const cause = { parts, step, disturbanceIds, atMs: Math.min(end.atMs, first.atMs) };
    return withStart(takeover, newTakeover(takeover.from, cause, Math.max(takeover.beganMs, cause.atMs)));
  };
  if (running !== undefined)
    return threatOf(account) === end
      ? { ...account, running: revised(running, running.cause.isSymptom === true) }
      : account;
  const isOfLast = last !== undefined && end.role === last.from && last.from !== last.to;
  return isOfLast ? { ...account, last: revised(last, false) } : account;
}

/** If the active and its ZKFC both end while that holds the lock, the cause names both, whichever ended first. */
function withPartnerLost(account: Account, end: Disturbance): Account {
  const pair = [activeZkfcOf(account), account.active].flatMap((id) =>
    inForce(account).filter(({ kind, role }) => kind === 'down' && role === id),
  );
  return withRunning(account, (running) => {
    const parts = partsOf(account, running.cause);
    const isOfPair = parts.length > 0 && [end, ...parts].every((each) => pair.includes(each));
    if (!isOfPair || isPast(running, 'detect')) return running;
    return { ...running, cause: { ...withParts(running.cause, pair), lastPartMs: end.atMs } };
  });
}

export function withStepSeen(account: Account): Account {
  return { ...account, injection: account.injection && { ...account.injection, isSeen: true } };
}

export function withEnded(account: Account, atMs: number, matches: (each: Disturbance) => boolean): Account {
  const all = account.disturbances.map((each) =>
    each.endedMs === undefined && matches(each) ? { ...each, endedMs: atMs } : each,
  );
  const dropped = all.filter(({ endedMs }) => endedMs !== undefined).slice(0, -KEPT_ENDED);
  return { ...account, disturbances: all.filter((each) => !dropped.includes(each)) };
}

export function withFault(account: Account, fault: FaultInForce, phase: 'begun' | 'ended', atMs: number): Account {
  const without = withEnded(account, atMs, (each) => each.fault?.id === fault.id);
  if (phase === 'ended') return fault.untilMs === undefined ? withStepSeen(without) : without;
  return withDisturbance(without, { kind: 'fault', fault, atMs, part: { fault: fault.fault } }, true);
}

/** Renames what a live lab shows before it reports an end: the death itself, and the cut that starts a power loss. */
export function withEndReported(account: Account, role: string, part: Change, atMs: number): Account {
  const host = part.verb === 'lost power' ? part.target : undefined;
  const shown = inForce(account).filter((each) => {
    const isolation = each.fault && isolationOf(each.fault.fault);
    if (isolation) return host !== undefined && isolation.parties.includes(host) && atMs - each.atMs < POWER_LAG_MS;
    return each.kind === 'down' && each.role === role && !each.isAbort && atMs - each.atMs < REPORT_LAG_MS;
  });
  if (shown.length === 0) return account;
  const name = { parts: [part], injected: isCommand(part) ? part : undefined };
  const disturbances = account.disturbances.map((each) => (shown.includes(each) ? { ...each, ...name } : each));
  const renamed = { ...account, disturbances };
  const revised = <T extends Takeover>(takeover: T): T =>
    partsOf(account, takeover.cause).some((each) => shown.includes(each))
      ? { ...takeover, cause: withParts(takeover.cause, partsOf(renamed, takeover.cause)) }
      : takeover;
  // A fast failover can be over before the report arrives.
  return withRunning({ ...renamed, last: account.last && revised(account.last) }, revised);
}
