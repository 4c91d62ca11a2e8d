/** The root causes that the evidence can show: a process, a whole host, or an injected fault. */
import { kindOf } from '../base/fault-kinds/kinds.js';
import { isolatedParty, isOfLostPower } from '../base/fault-parties.js';
import { sidesOf } from '../base/fault-text.js';
import type { FaultInForce, Party } from '../base/fault.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { cheapestOf } from '../takeover/repairs.js';
import { repairSets } from '../takeover/tree.js';
import { statementsText, type Cause, type Need } from './problem.js';
import type { RootCause } from './readiness.js';
import { repairOf, type Repair } from './repair.js';

interface Observed {
  readonly roles: readonly RoleState[];
  readonly faults: readonly FaultInForce[];
}

/** `target` is a role or a host. */
export const processCause = (type: 'down' | 'paused', target: string): Cause => ({
  type,
  target,
  phrase: `{} {is|are} ${type}`,
  role: target,
  roles: [target],
  repair: repairOf(type === 'down' ? 'start' : 'resume', [{ id: target }]),
});

export const hostCause = (host: string, isPowerless: boolean): Cause => ({
  ...processCause('down', host),
  type: 'host',
  roles: [],
  ...(isPowerless && { phrase: '{} {has|have} no power' }),
  repair: repairOf('power', [{ id: host }]),
});

const named = (parties: readonly Party[]): string => (parties.includes('*') ? 'all hosts' : parties.join(', '));

function faultCause({ id, fault, untilMs }: FaultInForce): Cause {
  const isolated = isolatedParty(fault);
  const phrase = isolated ? `${isolated} is isolated` : kindOf(fault).clause(...sidesOf(fault, named), fault);
  const repair = { ...repairOf('heal', [{ id, description: phrase }]), transient: untilMs !== undefined };
  return { type: 'fault', target: id, phrase, role: '', roles: [], repair };
}

/** In a live lab, a host without power is one that is isolated and runs nothing. */
export function lostHost({ roles, faults }: Observed, host: string | undefined): Cause | undefined {
  const own = roles.filter((role) => role.host === host);
  if (host === undefined || !own.some(({ state }) => state === 'dead')) return undefined;
  if (own.some(({ powerless }) => powerless)) return hostCause(host, true);
  const isPowerless = faults.some(({ fault }) => fault.type === 'unsyncedLost' && isOfLostPower(fault, host));
  const isIsolated = faults.some(({ fault }) => isolatedParty(fault) === host);
  return own.every(isDown) && isIsolated ? hostCause(host, isPowerless) : undefined;
}

/** The fault itself, or the lost host that it is part of. */
export function causeBehind(observed: Observed, inForce: FaultInForce): Cause {
  const { fault } = inForce;
  const host = fault.type === 'unsyncedLost' ? fault.on.join() : isolatedParty(fault);
  return lostHost(observed, host) ?? faultCause(inForce);
}

/** The one step that ends these faults. */
export function healingOf(observed: Observed, faults: readonly FaultInForce[]): Repair {
  const repairs = faults.map((each) => causeBehind(observed, each).repair);
  const kind = repairs.some((each) => each.kind === 'power') ? 'power' : 'heal';
  return repairOf(
    kind,
    repairs.flatMap((each) => (each.kind === kind && each.targets) || []),
  );
}

export const causeKey = ({ type, target }: Pick<Cause, 'type' | 'target'>): string => `${type} ${target}`;

/** Returns a function that gives one object for all equal causes, after `widen` has been applied to them. */
export function identifier(widen: (cause: Cause) => Cause = (cause) => cause): (cause: Cause) => Cause {
  const known = new Map<string, Cause>();
  return (cause) => {
    const seen = known.get(causeKey(cause));
    if (seen !== undefined) return seen;
    const wide = widen(cause);
    const found = known.get(causeKey(wide)) ?? wide;
    known.set(causeKey(cause), found).set(causeKey(wide), found);
    return found;
  };
}

/** The first repair of a requirement that has failed. */
export const firstRepairOf = (need: Need): Repair | undefined =>
  cheapestOf(repairSets(need, 'failed', identifier()))[0]?.repair;

export const rootCauseOf = ({ type, target, ...statement }: Cause): readonly RootCause[] =>
  type === 'state' ? [] : [{ type, target, summary: statementsText([statement]) }];
