/** Records faults and lost processes, each with the step that injected it. */
import { isolationOf } from '../base/fault-parties.js';
import { concerned, describeFault } from '../base/fault-text.js';
import type { FaultInForce } from '../base/fault.js';
import { REPORT_LAG_MS, threatOf } from './cause.js';
import { inForce } from './reach.js';
import { memberOf, withRunning, type Account, type Disturbance, type Injected } from './state.js';

const KEPT_ENDED = 32;
/** A live power loss waits for every role to apply the cut before it kills any. */
const POWER_LAG_MS = 5000;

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
    return isLate && isInjected && seen.kind === 'down' && threatOf(next) === added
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

interface Kill {
  readonly role: string;
  /** Set if the host lost power. */
  readonly host: string | undefined;
  readonly injected: Injected;
  readonly text: string;
  readonly atMs: number;
}

/** Renames what a live lab shows before it reports a kill: the death itself, and the cut that starts a power loss. */
export function withKillReported(account: Account, { role, host, injected, text, atMs }: Kill): Account {
  const parts = inForce(account).filter((each) => {
    const isolation = each.fault && isolationOf(each.fault.fault);
    if (isolation) return host !== undefined && isolation.parties.includes(host) && atMs - each.atMs < POWER_LAG_MS;
    return each.kind === 'down' && each.role === role && !each.isAbort && atMs - each.atMs < REPORT_LAG_MS;
  });
  const disturbances = account.disturbances.map((each) => (parts.includes(each) ? { ...each, injected, text } : each));
  return withRunning({ ...account, disturbances }, (running) =>
    parts.some((each) => each.text === running.cause.text)
      ? { ...running, cause: { ...running.cause, text } }
      : running,
  );
}
