/**
 * What `halab heal` does once the faults have ended. A replaced active NameNode aborts only when it learns that its
 * epoch is stale, so this waits for the cluster to settle, starts such a NameNode again, and reports what remains.
 */
import type { Arena } from '../arena/arena.js';
import { mappedRoles, serves } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import { sleep } from '../host/host.js';
import { rolesOf, servicesOf, type ClusterState, type RoleState } from '../observe/cluster-state.js';
import { assessReadiness } from '../readiness/assess.js';
import type { ReadinessFinding } from '../readiness/readiness.js';

/** Something that keeps the cluster from being whole. */
export interface Remaining {
  readonly summary: string;
  readonly roles: readonly string[];
  /** The next step, without the leading `halab`. */
  readonly command: string;
}

interface RecoveryOptions {
  readonly probe: () => Promise<ClusterState>;
  readonly limitMs: number;
  /** The roles that may be started again if they exit. */
  readonly restartable: readonly string[];
  readonly onRestart: (id: string) => void;
}

const POLL_MS = 200;
const MAX_RESTARTS = 2;
/** Findings with which a cluster looks settled, but rejects writes or loses a NameNode at the next edit. */
const LATENT: readonly ReadinessFinding['id'][] = ['active-rejects-writes', 'journal-quorum', 'edits-gap'];

function about(roles: readonly RoleState[], one: string, several: string, command: string): readonly Remaining[] {
  const ids = roles.map(({ id }) => id);
  return ids.length === 0
    ? []
    : [{ summary: `${ids.join(', ')} ${ids.length === 1 ? one : several}`, roles: ids, command }];
}

/** The processes that are not running. It relies on no answer of a role. */
export function downIn(state: ClusterState, { map }: Arena): readonly Remaining[] {
  const roles = rolesOf(state).filter(({ kind }) => kind !== 'zkfc' || map.automaticFailover);
  const inState = (wanted: RoleState['state']): readonly RoleState[] => roles.filter((role) => role.state === wanted);
  const stopped = inState('stopped');
  const ids = stopped.map(({ id }) => id);
  if (stopped.length === roles.length) return [{ summary: 'every role is stopped', roles: ids, command: 'up' }];
  return [
    ...about(inState('dead'), 'is down', 'are down', 'heal'),
    ...about(inState('paused'), 'is paused', 'are paused', 'heal'),
    ...about(stopped, 'is stopped', 'are stopped', `start ${ids.join(' ')}`),
  ];
}

const isServing = ({ haState, isDemoting }: RoleState): boolean =>
  !isDemoting && ['ACTIVE', 'STANDBY', 'OBSERVER'].includes(haState ?? '');

/** The running NameNodes that may still abort, and the nameservices without an active NameNode. */
function nameNodeProblems(state: ClusterState): Record<'unsettled' | 'inactive', readonly Remaining[]> {
  const running = rolesOf(state).filter((role) => role.kind === 'namenode' && role.state === 'running');
  const notServing = running.filter((role) => !isServing(role));
  const unsettled = [...about(notServing, 'is neither active nor standby', 'are neither active nor standby', 'check')];
  const inactive: Remaining[] = [];
  for (const { nameservice, lockHolder } of servicesOf(state)) {
    const actives = running.filter((role) => role.haState === 'ACTIVE' && serves(role, nameservice));
    const of = servicesOf(state).length > 1 ? ` of ${nameservice}` : '';
    if (actives.length === 0) inactive.push({ summary: `no NameNode${of} is active`, roles: [], command: 'check' });
    else if (actives.length > 1) unsettled.push(...about(actives, '', 'each report being active', 'check'));
    else if (lockHolder !== undefined && lockHolder.id !== actives[0]?.id)
      unsettled.push(...about(actives, 'is active without the lock', '', 'check'));
  }
  return { unsettled, inactive };
}

/** The other running roles that do not take part yet. */
function otherProblems(state: ClusterState): readonly Remaining[] {
  const roles = rolesOf(state);
  const running = roles.filter((role) => role.kind !== 'namenode' && role.state === 'running');
  const isObserved = (zkfc: RoleState): boolean =>
    roles.some((role) => role.host === zkfc.host && role.haState === 'OBSERVER');
  const outside = running.filter(
    (role) =>
      role.kind === 'zkfc' &&
      role.answers &&
      !isObserved(role) &&
      !(role.inElection !== false && role.hasSession !== false),
  );
  const silent = running.filter(({ answers }) => !answers);
  // A ZooKeeper server can still abort when it synchronizes with the leader.
  const looking = running.filter(({ mode }) => mode === 'looking');
  return [
    ...about(looking, 'is looking for a leader', 'are looking for a leader', 'check'),
    ...about(silent, 'does not respond', 'do not respond', 'check'),
    ...about(outside, 'is not in the election', 'are not in the election', 'check'),
  ];
}

/** `isFinal`: waiting would change nothing. */
export function assess(state: ClusterState, arena: Arena): { remaining: readonly Remaining[]; isFinal: boolean } {
  const down = downIn(state, arena);
  const { unsettled, inactive } = nameNodeProblems(state);
  // Without the roles that are down, there may never be a quorum or an election.
  if (down.length > 0) return { remaining: [...down, ...unsettled], isFinal: unsettled.length === 0 };
  const remaining = [...unsettled, ...inactive, ...otherProblems(state)];
  if (remaining.length === 0) return { remaining: latentProblems(state, arena), isFinal: true };
  return { remaining, isFinal: !arena.map.automaticFailover && remaining.length === inactive.length };
}

const latentProblems = (state: ClusterState, { map }: Arena): readonly Remaining[] =>
  assessReadiness(map, state)
    .findings.filter(({ id }) => LATENT.includes(id))
    .map(({ summary }) => ({ summary: summary.replace(/\.$/, ''), roles: [], command: 'check' }));

/** Resolves with what remains. It gives up as soon as the user injects another fault. */
export async function recover(arena: Arena, options: RecoveryOptions): Promise<readonly Remaining[]> {
  const { probe, limitMs, onRestart } = options;
  const deadlineMs = arena.clock.nowMs() + limitMs;
  const restartsLeft = new Map(options.restartable.map((id) => [id, MAX_RESTARTS]));
  // A probe is not atomic, so a failover can begin unseen during a single one.
  let wasFinal = false;
  for (;;) {
    const state = await probe();
    const { remaining, isFinal } = assess(state, arena);
    if (arena.faults().length > 0) return downIn(state, arena);
    if (arena.clock.nowMs() >= deadlineMs) return remaining;
    const exited = rolesOf(state).find(
      (role) => role.kind === 'namenode' && role.state === 'dead' && (restartsLeft.get(role.id) ?? 0) > 0,
    );
    if (exited !== undefined) {
      restartsLeft.set(exited.id, (restartsLeft.get(exited.id) ?? 0) - 1);
      if (await started(arena, exited.id)) onRestart(exited.id);
      wasFinal = false;
      continue;
    }
    if (isFinal && wasFinal) return remaining;
    wasFinal = isFinal;
    // The rightful active has no reason to abort, so its death would be the user's next fault.
    for (const { active, lockHolder } of servicesOf(state))
      if (active !== undefined && active === lockHolder?.id) restartsLeft.delete(active);
    await sleep(arena.clock, POLL_MS);
  }
}

/** A role that fails to start stays down, which the next probe reports. */
async function started(arena: Arena, id: string): Promise<boolean> {
  try {
    await arena.start(mappedRoles(arena.map).filter((role) => role.id === id));
    return true;
  } catch (error) {
    if (error instanceof LabError) return false;
    throw error;
  }
}
