/** Records faults and lost processes, each with the step that injected it. */
import { concerned, describeFault } from '../base/fault-text.js';
import type { FaultInForce } from '../base/fault.js';
import { threatOf } from './cause.js';
import { memberOf, withRunning, type Account, type Disturbance } from './state.js';

const KEPT_ENDED = 32;
/** A live lab reports a signal after sending it, so the first symptom can precede its cause by this much. */
const REPORT_LAG_MS = 1000;

/** `isInjected` is false for what the cluster did by itself, such as an abort or a kill by sshfence. */
export function withDisturbance(account: Account, seen: Disturbance, isInjected: boolean): Account {
  const { injection } = account;
  const parties = seen.fault === undefined ? [seen.role, memberOf(account, seen.role)?.host] : concerned(seen.fault);
  const isOfStep = isInjected && injection && (injection.targets?.some((target) => parties.includes(target)) ?? true);
  const added = isOfStep ? { ...seen, step: injection.text, atMs: injection.atMs } : seen;
  const next = { ...(isOfStep ? withStepSeen(account) : account), disturbances: [...account.disturbances, added] };
  return withRunning(next, (running) => {
    const isLate = running.cause.isSymptom && Math.abs(seen.atMs - running.beganMs) < REPORT_LAG_MS;
    const { text, step } = added;
    return isLate && isInjected && threatOf(next) === added
      ? { ...running, cause: { text, step, atMs: running.beganMs } }
      : running;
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
  return withDisturbance(without, { kind: 'fault', fault, atMs, text: describeFault(fault.fault) }, true);
}

/** A live lab cuts a host's links just before it kills the processes. That cut is part of the power loss. */
export function withPowerCut(account: Account, host: string, text: string): Account {
  const cut = account.disturbances.findLast(({ fault: inForce, endedMs }) => {
    const fault = inForce?.fault;
    return endedMs === undefined && fault?.type === 'cut' && fault.from.includes(host) && fault.to.includes('*');
  });
  return { ...account, disturbances: account.disturbances.map((each) => (each === cut ? { ...each, text } : each)) };
}
