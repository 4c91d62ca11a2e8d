/** Which processes a fault's parties name. */
import { OUTSIDE } from './client-commands.js';
import type { Fault, Party } from './fault.js';

/** Somebody on the network. A client or probe outside all hosts has an id of its own and no host. */
export interface Place {
  readonly role: string;
  readonly host: string | undefined;
}

export const partiesOfFault = (fault: Fault): readonly Party[] =>
  'on' in fault ? fault.on : [...fault.from, ...fault.to];

/** A client, of which a lab may have any number. */
export const CLIENT: Place = { role: 'client-', host: undefined };

/** The ids under which halab observes, controls and verifies a cluster. The empty one is a peer that is not known. */
const NOT_CLIENTS: readonly string[] = ['probe', 'arena', 'client-arena', 'client-check', ''];

/** Whether the party `client` includes this place. In the simulator, each client has a machine named `client-*`. */
const isClient = ({ role, host }: Place): boolean =>
  (host === undefined || host.startsWith('client-')) && !NOT_CLIENTS.includes(role);

/** How a list of parties names somebody: by role, by host, as one of a group, or not at all. */
export function namedBy(parties: readonly Party[], place: Place): 'role' | 'host' | 'all' | undefined {
  const { role, host } = place;
  if (parties.includes(role)) return 'role';
  if (host !== undefined && parties.includes(host)) return 'host';
  return parties.includes('*') || (parties.includes(OUTSIDE) && isClient(place)) ? 'all' : undefined;
}

/** Whether the process at this place is one of the fault's parties. */
export const involves = (fault: Fault, place: Place): boolean => namedBy(partiesOfFault(fault), place) !== undefined;

/** A fault between hosts does not part what shares a host; one that names a role does. */
export function covers(from: readonly Party[], to: readonly Party[], a: Place, b: Place): boolean {
  const first = namedBy(from, a);
  const second = namedBy(to, b);
  if (first === undefined || second === undefined || a.role === b.role) return false;
  return a.host === undefined || a.host !== b.host || first === 'role' || second === 'role';
}

/** Whether the fault lies between two processes, in either direction. */
export const isBetween = (fault: Fault, a: Place, b: Place): boolean =>
  'from' in fault && (covers(fault.from, fault.to, a, b) || covers(fault.from, fault.to, b, a));

/** An Isolation is a cut between some parties and everything else, as `halab net isolate` injects it. */
export interface Isolation {
  readonly parties: readonly Party[];
  /** Only what the parties send is dropped. */
  readonly isOneWay: boolean;
}

export function isolationOf(fault: Fault): Isolation | undefined {
  if (fault.type !== 'cut') return undefined;
  const [isFromAll, isToAll, isOneWay] = [fault.from.includes('*'), fault.to.includes('*'), fault.oneWay === true];
  if (isFromAll === isToAll || (isOneWay && isFromAll)) return undefined;
  return { parties: [...new Set(isToAll ? fault.from : fault.to)], isOneWay };
}

/** The role or host that the fault isolates in both directions, if it is exactly one. */
export function isolatedParty(fault: Fault): Party | undefined {
  const isolation = isolationOf(fault);
  return isolation?.parties.length === 1 && !isolation.isOneWay ? isolation.parties[0] : undefined;
}

/** The faults with which a live lab cuts a host's power. */
export const powerLossFaults = (host: string): readonly Fault[] => [
  { type: 'unsyncedLost', on: [host] },
  { type: 'cut', from: [host], to: ['*'] },
];

/** Whether this is one of `powerLossFaults(host)`. */
export const isOfLostPower = (fault: Fault, host: string): boolean =>
  fault.type === 'unsyncedLost'
    ? fault.on.join() === host
    : isolatedParty(fault) === host && partiesOfFault(fault).join() === `${host},*`;
