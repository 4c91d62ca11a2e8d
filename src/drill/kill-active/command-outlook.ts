/** Decides whether a failover can still follow after a user's command has ended. Pure. */
import type { RoleEffect } from '../../account/effects.js';
import { controllerOf, type ClusterMap } from '../../base/cluster-map.js';
import { rolesOf, type ClusterState, type RoleState } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
import type { RoundPlan } from './plan.js';

/**
 * - `open`: a failover is under way, or cannot be ruled out.
 * - `undisturbed`: the same NameNode is active, and nothing will change that if it acknowledges writes.
 * - `safe-mode`: the active NameNode, whichever it is, will stay in the safe mode that a command has requested.
 * - `no-successor`: no other NameNode runs, and the old active does not run either if it was replaced.
 * - `vacant`, `unfenced`: failover is manual, and the old active has stepped down or ended, or else is only paused.
 */
export type Outlook = 'open' | 'undisturbed' | 'safe-mode' | 'no-successor' | 'vacant' | 'unfenced';

export function outlookOf(
  map: ClusterMap,
  plan: RoundPlan,
  state: ClusterState,
  { effects, wasReplaced }: { readonly effects: readonly RoleEffect[]; readonly wasReplaced: boolean },
): Outlook {
  const nameNodes = rolesOf(state).filter(({ kind }) => kind === 'namenode');
  const old = nameNodes.find(({ id }) => id === plan.active);
  const others = nameNodes.filter((role) => role !== old);
  const active = nameNodes.find(({ id }) => id === state.active);
  const hasNewFault = state.faults?.some(({ id }) => !plan.before.faults?.some((fault) => fault.id === id));
  const staysActive =
    active !== undefined &&
    active.health !== 'unhealthy' &&
    !hasNewFault &&
    (!map.automaticFailover || keepsLock(map, { ...plan, active: active.id }, state, effects));
  if (staysActive && active.safeModeReason === 'manual') return 'safe-mode';
  if (old === undefined || others.some(({ haState }) => haState === 'ACTIVE')) return 'open';
  const isHalted = (role: RoleState): boolean => isDown(role) || role.state === 'paused';
  if (wasReplaced && (staysActive || (map.automaticFailover && !isHalted(old)))) return 'open';
  if (staysActive) return 'undisturbed';
  if (others.every(isHalted)) return 'no-successor';
  if (map.automaticFailover) return 'open';
  if (old.state === 'paused') return 'unfenced';
  return isDown(old) || old.haState === 'STANDBY' || old.haState === 'OBSERVER' ? 'vacant' : 'open';
}

function keepsLock(
  map: ClusterMap,
  { active, before }: RoundPlan,
  state: ClusterState,
  effects: readonly RoleEffect[],
): boolean {
  const roles = rolesOf(state);
  const zkfc = roles.find(({ id }) => id === controllerOf(map, active)?.id);
  if (zkfc?.state !== 'running' || zkfc.hasSession === false) return false;
  if (roles.some((role) => role.kind === 'zookeeper' && role.state === 'paused')) return false;
  // The lock of a ZKFC's earlier process remains until its session expires.
  const isOldLock = state.lockHolder?.session === before.lockHolder?.session;
  if (isOldLock && effects.some(({ role, effect }) => role === zkfc.id && effect === 'started')) return false;
  return state.lockHolder?.id === active || state.electionUnreadable?.closed === true;
}
