/** Which roles can still talk to each other under a set of disturbances. */
import { kindOf } from '../base/fault-kinds/kinds.js';
import { involves } from '../base/fault-parties.js';
import { diskState } from '../base/fault-policy.js';
import type { FaultInForce } from '../base/fault.js';
import {
  latencyLevel,
  obstaclesOn,
  placeOf,
  reachOf,
  SHORT_TIMEOUT_MS,
  type LinkUse,
  type Peer,
  type Reach,
} from '../base/reachability.js';
import { rememberLast } from '../base/remember-last.js';
import { formQuorum, memberOf, membersOf, type Account, type Disturbance, type Member } from './state.js';

/** A fold asks about the same disturbances hundreds of times. */
export const faultsOf = rememberLast((disturbances: readonly Disturbance[]): readonly FaultInForce[] =>
  disturbances.map(({ fault }) => fault).filter((fault) => fault !== undefined),
);

/** An account knows neither the roles' timeouts nor the age of their connections. */
const useOf = ({ ports }: Member): LinkUse => ({ ports, looksUp: true, timeoutMs: SHORT_TIMEOUT_MS });

const unended = rememberLast((all: readonly Disturbance[]) => all.filter(({ endedMs }) => endedMs === undefined));

export const inForce = ({ disturbances }: Account): readonly Disturbance[] => unended(disturbances);

/** Those in force, and those that ended at `sinceMs` or later. */
export const since = ({ disturbances }: Account, sinceMs: number): readonly Disturbance[] =>
  disturbances.filter(({ endedMs = Infinity }) => endedMs >= sinceMs);

/** Silence does not count: it shows only that an observer cannot reach the role. */
export const isHalted = (disturbances: readonly Disturbance[], id: string | undefined): boolean =>
  disturbances.some(({ kind, role }) => role === id && (kind === 'down' || kind === 'paused'));

/** `least` is the weakest answer of the model that counts. */
export function reaches(disturbances: readonly Disturbance[], a: Peer, b: Member, least: Reach = 'maybe'): boolean {
  if (isHalted(disturbances, b.id)) return false;
  const faults = faultsOf(disturbances);
  return faults.length === 0 || ['yes', least].includes(reachOf(faults, a, b, useOf(b)));
}

export function canWrite(disturbances: readonly Disturbance[], member: Member, least: Reach = 'maybe'): boolean {
  const faults = faultsOf(disturbances);
  if (faults.length === 0) return true;
  const disk = diskState(faults, placeOf(member));
  const isSlow = latencyLevel(disk.delayMs + disk.jitterMs, SHORT_TIMEOUT_MS) === 'unknown';
  return disk.failure === undefined && !disk.failingSync && (least === 'maybe' || !isSlow);
}

/** Whether the disturbance affects the link between two roles in any way. */
export const affectsLink = (disturbance: Disturbance, a: Peer, b: Member): boolean =>
  disturbance.fault !== undefined && obstaclesOn([disturbance.fault], a, b, useOf(b)).length > 0;

/** Whether the disturbance affects a role's process or disk. */
export function affectsRole({ role, fault: inForce }: Disturbance, { id, host, kind }: Member): boolean {
  const fault = inForce?.fault;
  if (fault === undefined) return role === id;
  return kindOf(fault).impairs.includes(kind) && involves(fault, { role: id, host });
}

/** Whether the disturbance affects one of `peers`, or the link to it. */
export const affectsPath = (disturbance: Disturbance, from: Member, peers: readonly Member[]): boolean =>
  peers.some((peer) => affectsRole(disturbance, peer) || affectsLink(disturbance, from, peer));

/** The ZooKeeper servers that run and reach a quorum. */
export function quorumOf(account: Account, disturbances: readonly Disturbance[] = inForce(account)): readonly Member[] {
  return membersOf(account, 'zookeeper').filter(
    (server) =>
      !isHalted(disturbances, server.id) && formQuorum(account, (peer) => reaches(disturbances, server, peer)),
  );
}

/** The disturbance with which `holds` became true, if it is true of all of them together. */
export function tippingPoint(
  disturbances: readonly Disturbance[],
  holds: (some: readonly Disturbance[]) => boolean,
): Disturbance | undefined {
  return holds(disturbances) ? disturbances.find((_, index) => holds(disturbances.slice(0, index + 1))) : undefined;
}

/** One command sends its signals within this time. */
export const SAME_COMMAND_MS = 50;

/** The first disturbances that together make `holds` true, without any that it does not need. */
export function reasonsFor(
  disturbances: readonly Disturbance[],
  holds: (some: readonly Disturbance[]) => boolean,
): readonly Disturbance[] {
  const last = tippingPoint(disturbances, holds);
  if (last === undefined) return [];
  const distanceMs = ({ atMs }: Disturbance): number => Math.abs(atMs - last.atMs);
  const isWithLast = (each: Disturbance): boolean => each.role !== undefined && distanceMs(each) <= SAME_COMMAND_MS;
  const found = disturbances.filter((each, index) => index <= disturbances.indexOf(last) || isWithLast(each));
  const farthestFirst = found.toReversed().sort((a, b) => distanceMs(b) - distanceMs(a));
  return farthestFirst.reduce((needed, each) => {
    const rest = needed.filter((other) => other !== each);
    return holds(rest) ? rest : needed;
  }, found);
}

/** Whether a working ensemble gets no heartbeats from the ZKFC. */
export function isCutOff(account: Account, zkfc: Member, some: readonly Disturbance[]): boolean {
  if (isHalted(some, zkfc.id)) return true;
  const quorum = quorumOf(account, some);
  return quorum.length > 0 && !quorum.some((server) => reaches(some, zkfc, server));
}

/** What keeps a ZKFC's heartbeats from a working ensemble, so that its session will expire. */
export function heartbeatBlocker(account: Account, id: string | undefined): Disturbance | undefined {
  const zkfc = memberOf(account, id);
  const disturbances = inForce(account);
  if (zkfc === undefined || disturbances.length === 0) return undefined;
  return tippingPoint(disturbances, (some) => isCutOff(account, zkfc, some));
}

/** Since when the lock's session has had no heartbeats, if that is known. */
export function lockSilentSince(account: Account): number | undefined {
  return account.lock?.orphanedMs ?? heartbeatBlocker(account, account.lock?.zkfc)?.atMs;
}
