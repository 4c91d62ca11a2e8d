/** What happened to the roles while a user's command was tested, and whether that command caused it. Pure. */
import { controllerOf, mappedRoles, type ClusterMap } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import { isObservedByLog } from '../cluster/plan/runtime-traits.js';

export interface RoleEffect {
  readonly role: string;
  /** `stopped`: by a signal such as SIGTERM. `exited`: the process has ended, and nothing shows how. */
  readonly effect: 'killed' | 'stopped' | 'exited' | 'aborted' | 'paused' | 'resumed' | 'demoted' | 'started';
  readonly by: 'command' | 'fencing' | 'itself' | 'unknown';
  /** Milliseconds since the run began. */
  readonly atMs: number;
  /** A running NameNode's state just before, such as `active`. Absent from older recordings. */
  readonly state?: string;
}

/** A period in milliseconds since the run began. Without `toMs`, it lasted until halab restored the lab. */
export interface AllDown {
  readonly fromMs: number;
  readonly toMs?: number;
}

export interface EffectEvidence {
  readonly map: ClusterMap;
  readonly events: readonly StampedEvent[];
  /** Each NameNode's state at first. */
  readonly before: Readonly<Record<string, string>>;
  readonly startedAtMs: number;
  /** When the last process of the command ended, by the wall clock. */
  readonly commandEndedAtMs: number;
}

/** A process can take this long to react to a signal. */
export const SIGNAL_LAG_MS = 1000;
/** Between two possible senders, the one that ended longer ago than this is ruled out. */
const USUAL_LAG_MS = 100;
/** RoleGone has the time of the last poll that found the process, which can be this much too early. */
const POLL_LEAD_MS = 50;

/** One attempt to fence a NameNode. */
interface Fence {
  readonly target: string;
  readonly beganMs: number;
  /** When the request to become standby had failed, and the fencing methods began. */
  methodsMs: number;
  endedMs: number;
}

export function effectsOf(evidence: EffectEvidence): readonly RoleEffect[] {
  const { map, before, startedAtMs, commandEndedAtMs } = evidence;
  const events = inOrder(evidence);
  const roles = new Map(mappedRoles(map).map((role) => [role.id, role]));
  const fences = fencesOf(events).map((fence) => ({
    ...fence,
    // A ZKFC knows its target by the id in the configuration.
    target:
      mappedRoles(map).find(({ kind, nameNodeId }) => kind === 'namenode' && nameNodeId === fence.target)?.id ??
      fence.target,
  }));
  const byTime = (wallMs: number): RoleEffect['by'] =>
    wallMs <= commandEndedAtMs + SIGNAL_LAG_MS ? 'command' : 'unknown';

  /** A signal does not name its sender. A fencing method can reach every role on its target's host. */
  const sender = (role: string, wallMs: number, leadMs = 0): RoleEffect['by'] => {
    const isDuringCommand = wallMs <= commandEndedAtMs + USUAL_LAG_MS;
    const isFenced = fences.some(
      ({ target, beganMs, methodsMs, endedMs }) =>
        roles.get(target)?.host === roles.get(role)?.host &&
        wallMs >= Math.max(beganMs, methodsMs - leadMs) &&
        wallMs <= endedMs + (isDuringCommand ? USUAL_LAG_MS : SIGNAL_LAG_MS),
    );
    if (!isFenced) return byTime(wallMs);
    return isDuringCommand ? 'unknown' : 'fencing';
  };

  const demoter = (role: string, wallMs: number): RoleEffect['by'] => {
    const fence = fences.findLast(({ target, beganMs }) => target === role && beganMs <= wallMs);
    // A request that failed may or may not have been carried out.
    if (fence !== undefined) return fence.methodsMs === Infinity ? 'fencing' : 'unknown';
    const zkfc = controllerOf(map, role)?.id;
    const hadReason = events.some((event) => event.role === zkfc && event.wallMs <= wallMs && promptsDemotion(event));
    return hadReason ? 'unknown' : byTime(wallMs);
  };

  const judge = (event: StampedEvent, role: string): Pick<RoleEffect, 'effect' | 'by'> | undefined => {
    const { wallMs } = event;
    switch (event.type) {
      case 'RoleKilled':
        return { effect: 'killed', by: sender(role, wallMs) };
      case 'RoleGone': {
        const by = sender(role, wallMs, POLL_LEAD_MS);
        return { effect: by !== 'unknown' && reportsEveryExit(map, role) ? 'killed' : 'exited', by };
      }
      case 'RoleStopped':
        return event.code === 0 ? { effect: 'stopped', by: sender(role, wallMs) } : { effect: 'aborted', by: 'itself' };
      case 'RolePaused':
        return { effect: 'paused', by: sender(role, wallMs, POLL_LEAD_MS) };
      case 'RoleResumed':
        return { effect: 'resumed', by: byTime(wallMs) };
      case 'RoleLaunched':
        return { effect: 'started', by: byTime(wallMs) };
      case 'HaStateChanged':
        if (event.from !== 'ACTIVE' || event.to === 'STOPPING') return undefined;
        return { effect: 'demoted', by: demoter(role, wallMs) };
      default:
        return undefined;
    }
  };

  const states = new Map(Object.entries(before));
  return events.flatMap((event) => {
    const role = subjectOf(event);
    const state = states.get(role);
    if (event.type === 'HaStateChanged') states.set(role, event.to.toLowerCase());
    else if (event.type === 'RoleLaunched' && roles.get(role)?.kind === 'namenode') states.set(role, 'initializing');
    else if (isEnd(event)) states.delete(role);
    const judged = roles.has(role) ? judge(event, role) : undefined;
    if (judged === undefined) return [];
    return { role, ...judged, atMs: Math.round(event.wallMs - startedAtMs), ...(state !== undefined && { state }) };
  });
}

/** The times in which no NameNode had a process that listened. */
export function allDownOf(evidence: EffectEvidence, downBefore: readonly string[]): readonly AllDown[] {
  const nameNodes = mappedRoles(evidence.map).flatMap(({ id, kind }) => (kind === 'namenode' ? id : []));
  const up = new Set(nameNodes.filter((id) => !downBefore.includes(id)));
  const periods: { fromMs: number; toMs?: number }[] = [];
  for (const event of inOrder(evidence)) {
    const [role, last] = [subjectOf(event), periods.at(-1)];
    const atMs = Math.round(event.wallMs - evidence.startedAtMs);
    if (isEnd(event) && up.delete(role) && up.size === 0) periods.push({ fromMs: atMs });
    if (event.type !== 'RoleStarted' || !nameNodes.includes(role)) continue;
    if (last !== undefined) last.toMs ??= atMs;
    up.add(role);
  }
  return periods;
}

const inOrder = ({ events, startedAtMs }: EffectEvidence): readonly StampedEvent[] =>
  events.filter(({ wallMs }) => wallMs >= startedAtMs).sort((a, b) => a.wallMs - b.wallMs);

const subjectOf = (event: StampedEvent): string => ('target' in event ? event.target : event.role);

const isEnd = ({ type }: StampedEvent): boolean =>
  type === 'RoleKilled' || type === 'RoleGone' || type === 'RoleStopped';

/** If so, an end without a report is a kill. Apache's ZooKeeper and the KDC do not log SIGTERM. */
const reportsEveryExit = (map: ClusterMap, id: string): boolean =>
  !mappedRoles(map).some((role) => role.id === id && isObservedByLog(role) && ['zookeeper', 'kdc'].includes(role.kind));

/** After such an event, a ZKFC demotes its NameNode without being asked. */
const promptsDemotion = (event: StampedEvent): boolean =>
  event.type === 'RoleStarted' ||
  event.type === 'HealthChanged' ||
  (event.type === 'ZooKeeperSessionChanged' && event.to === 'expired');

function fencesOf(events: readonly StampedEvent[]): readonly Fence[] {
  const fences: Fence[] = [];
  for (const event of events) {
    if (!('target' in event)) continue;
    const { type, target, wallMs } = event;
    if (type === 'FencingStarted') fences.push({ target, beganMs: wallMs, methodsMs: Infinity, endedMs: Infinity });
    const fence = fences.findLast((each) => each.target === target);
    if (fence === undefined) continue;
    if (type === 'FencingAttempted' && !event.succeeded) fence.methodsMs = Math.min(fence.methodsMs, wallMs);
    if (type === 'ActiveFenced' || type === 'FencingFailed') fence.endedMs = wallMs;
  }
  return fences;
}
