/** A fault as one short phrase for people: `m1 isolated`. The words come from its descriptor. */
import { durationText } from './duration.js';
import { kindOf } from './fault-kinds/kinds.js';
import { isolationOf, partiesOfFault } from './fault-parties.js';
import type { Fault, FaultInForce, Party } from './fault.js';

const named = (parties: readonly Party[]): string =>
  parties.includes('*') ? 'all' : parties.length <= 4 ? parties.join(', ') : `${parties.length} targets`;

/** The description without its targets: `200 ms latency`. */
export function faultName(fault: Fault): string {
  const isolation = isolationOf(fault);
  if (isolation === undefined) return kindOf(fault).name(fault);
  return isolation.isOneWay ? 'isolated one way' : 'isolated';
}

export function describeFault(fault: Fault): string {
  const isolation = isolationOf(fault);
  if (isolation !== undefined) return `${named(isolation.parties)} ${faultName(fault)}`;
  return `${faultName(fault)}: ${kindOf(fault).targets(fault, named)}`;
}

/** The arguments of a descriptor's clause and sentence. */
export const sidesOf = (fault: Fault, list: (parties: readonly Party[]) => string): [a: string, b: string] =>
  'on' in fault ? [list(fault.on), ''] : [list(fault.from), list(fault.to)];

/** Whom it is about: everybody is nobody in particular, unless it is about everybody alone. */
export function concerned({ fault }: Pick<FaultInForce, 'fault'>): readonly Party[] {
  const some = [...new Set(partiesOfFault(fault))].filter((party) => party !== '*');
  return some.length === 0 ? ['*'] : some;
}

/** `27 s left`; empty for a fault that lasts until it is healed. */
export const timeLeftText = ({ untilMs }: FaultInForce, nowMs: number): string =>
  untilMs === undefined ? '' : `${durationText(Math.max(0, Math.ceil((untilMs - nowMs) / 1000)) * 1000)} left`;

/** A fault in force, as the commands and the dashboard print it. */
export const faultLine = (inForce: FaultInForce, nowMs: number): string =>
  `${inForce.id}  ${describeFault(inForce.fault)} (${timeLeftText(inForce, nowMs) || 'until it is healed'})`;
