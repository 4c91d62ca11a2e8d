/** What one disturbance does to a role or to a link. world.ts combines them. */
import { kindOf } from '../base/fault-kinds/kinds.js';
import { involves } from '../base/fault-parties.js';
import { obstaclesOn, SHORT_TIMEOUT_MS, type Level, type LinkUse, type Peer } from '../base/reachability.js';
import { rememberLast } from '../base/remember-last.js';
import type { Account, Disturbance, Member } from './state.js';

/** One command sends its signals within this time. */
export const SAME_COMMAND_MS = 50;

/** An account knows neither the roles' timeouts nor the age of their connections. */
export const useOf = ({ ports }: Member): LinkUse => ({ ports, looksUp: true, timeoutMs: SHORT_TIMEOUT_MS });

const unended = rememberLast((all: readonly Disturbance[]) => all.filter(({ endedMs }) => endedMs === undefined));

export const inForce = ({ disturbances }: Account): readonly Disturbance[] => unended(disturbances);

/** Those in force, and those that ended at `sinceMs` or later. */
export const since = ({ disturbances }: Account, sinceMs: number): readonly Disturbance[] =>
  disturbances.filter(({ endedMs = Infinity }) => endedMs >= sinceMs);

/** Silence does not count: it shows only that an observer cannot reach the role. */
export const isHalted = (disturbances: readonly Disturbance[], id: string | undefined): boolean =>
  disturbances.some(({ kind, role }) => role === id && (kind === 'down' || kind === 'paused'));

export const linkLevel = ({ fault }: Disturbance, from: Peer, to: Member): Level | undefined =>
  fault && obstaclesOn([fault], from, to, useOf(to))[0]?.level;

/** Whether the disturbance affects a role's process or disk. */
export function affectsRole({ role, fault: inForce }: Disturbance, { id, host, kind }: Member): boolean {
  const fault = inForce?.fault;
  if (fault === undefined) return role === id;
  return kindOf(fault).impairs.includes(kind) && involves(fault, { role: id, host });
}

/** Whether the disturbance affects one of `peers`, or the link to it. */
export const affectsPath = (disturbance: Disturbance, from: Peer, peers: readonly Member[]): boolean =>
  peers.some((peer) => affectsRole(disturbance, peer) || linkLevel(disturbance, from, peer) !== undefined);
