/** A host whose roles are all down or paused is one cause, with one step. */
import { isolatedParty, isOfLostPower } from '../base/fault-parties.js';
import type { FaultInForce } from '../base/fault.js';
import { isDown } from '../observe/lab-facts.js';
import { faultCause, hostCause, type RemovableCause } from './causes.js';
import type { Cluster } from './cluster.js';
import type { RootCause } from './readiness.js';

type Observed = Pick<Cluster, 'roles' | 'faults'>;

/** In a live lab, a host without power is one that is isolated and runs nothing. */
export function lostHost({ roles, faults }: Observed, host: string | undefined): RemovableCause | undefined {
  const own = roles.filter((role) => role.host === host);
  if (host === undefined || !own.some(({ state }) => state === 'dead')) return undefined;
  if (own.some(({ powerless }) => powerless)) return hostCause(host, true);
  const isSilent = own.every(isDown);
  const isPowerless = faults.some(({ fault }) => fault.type === 'unsyncedLost' && isOfLostPower(fault, host));
  return isSilent && faults.some(({ fault }) => isolatedParty(fault) === host)
    ? hostCause(host, isPowerless)
    : undefined;
}

/** The fault itself, or the lost host that it is part of. */
export function causeBehind(observed: Observed, inForce: FaultInForce): RemovableCause {
  const { fault } = inForce;
  const host = fault.type === 'unsyncedLost' ? fault.on.join() : isolatedParty(fault);
  return lostHost(observed, host) ?? faultCause(inForce);
}

/** The host of a role that is down or paused, if the same was done to all its roles, and not to the whole cluster. */
export function wholeHostOf(cluster: Cluster, { type, target }: RootCause): string | undefined {
  const role = cluster.role(target);
  if (role === undefined || cluster.isWatched || (type !== 'down' && type !== 'paused')) return undefined;
  const own = cluster.everyRole.filter(({ host }) => host === role.host);
  const isWhole = own.length > 1 && own.every(({ state, exit }) => state === role.state && exit === undefined);
  return isWhole && cluster.roles.some(({ state }) => state === 'running') ? role.host : undefined;
}
