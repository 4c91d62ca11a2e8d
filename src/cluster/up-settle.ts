/** The end of a start: every role answers and, if requested, one NameNode is active and the others can take over. */
import { controllerOf, mappedServices, probedPort } from '../base/cluster-map.js';
import { hasCode, messageOf } from '../base/errors.js';
import { isSettled, rolesOf, type RoleState } from '../observe/cluster-state.js';
import { accepts } from './plan/addresses.js';
import { hostOf, mapOfPlan, nameNodesOfPlan, rolesToRun, type PlannedRole } from './plan/plan.js';
import { removeRolePids } from './process/role-pid-files.js';
import { runtimeOf } from './runtime/select.js';
import type { LabStatus } from './status.js';
import type { Launcher } from './up-launcher.js';

/**
 * On a busy machine, a standby may take over before the lab has settled, so that the first active is fenced or loses
 * its journal. A ZKFC may also lose its session. Such a role is started again, once.
 */
export async function settle(launcher: Launcher, firstIsActive: boolean): Promise<LabStatus> {
  const { lab, options } = launcher;
  const all = rolesToRun(lab.plan);
  const needsActive = options.wait === 'active' && mappedServices(lab.plan).every((it) => it.automaticFailover);
  const what = needsActive ? 'one NameNode to become active' : 'every role to respond';
  const settled = async (): Promise<LabStatus | undefined> => {
    const status = await answering(launcher, false);
    if (needsActive && !(isSettled(status) && haveJoined(launcher, status))) return undefined;
    await checkStates(launcher, status, firstIsActive);
    return options.memory === false ? status : answering(launcher, true);
  };
  const restarted = new Set<PlannedRole>();
  for (;;) {
    try {
      return await launcher.waitFor(what, all, settled);
    } catch (error) {
      const ended = all.find(({ id }) => hasCode(error, 'ROLE_DIED') && error.data.role === id);
      const isUsual =
        ended?.kind === 'namenode' ||
        (ended?.kind === 'zkfc' && runtimeOf(ended).ready.mayHaveLostZooKeeper(lab, ended));
      if (ended === undefined || !isUsual || restarted.has(ended)) throw error;
      restarted.add(ended);
      options.notice?.(`${messageOf(error)}; starting it again`);
      removeRolePids(lab, ended);
      launcher.launch([ended]);
    }
  }
}

/** Rejects with the roles that do not answer yet, which is the reason if the start times out. */
async function answering(launcher: Launcher, memory: boolean): Promise<LabStatus> {
  const { plan } = launcher.lab;
  const all = rolesToRun(plan);
  // DataNodes start last, and probing the whole lab meanwhile would only take processor time from them.
  for (const role of all.filter(({ kind }) => kind === 'datanode'))
    if (!(await accepts(hostOf(plan, role.host).address, probedPort(role, plan.kerberos !== undefined))))
      throw new Error(`${role.id} does not answer`);
  // A DataNode that has not registered with every NameNode would be missing after the next failover.
  const isRegistered = ({ kind, liveAt }: RoleState): boolean =>
    kind !== 'datanode' || nameNodesOfPlan(plan).every(({ id }) => liveAt?.includes(id) === true);
  const status = await (await launcher.prober()).probe({ memory });
  const silent = rolesOf(status)
    .filter(({ id }) => all.some((role) => role.id === id))
    .filter((role) => !role.answers || role.mode === 'looking' || !isRegistered(role));
  if (silent.length === 0) return status;
  throw new Error(silent.map(({ id, detail }) => `${id} ${detail ? `(${detail})` : 'does not answer'}`).join(', '));
}

/** A standby cannot take over before its ZKFC is in the election. */
function haveJoined({ lab, started }: Launcher, status: LabStatus): boolean {
  return rolesOf(status)
    .filter(({ haState, health }) => haState === 'STANDBY' && health === 'healthy')
    .map(({ id }) => rolesOf(status).find((role) => role.id === controllerOf(mapOfPlan(lab.plan), id)?.id))
    .every((state) => {
      const zkfc = started.find(({ id }) => id === state?.id);
      return state === undefined || zkfc === undefined || runtimeOf(zkfc).ready.hasJoined(lab, zkfc, state);
    });
}

/** Rejects while a NameNode is not in the state that the lab promises, after requesting the transition. */
async function checkStates(launcher: Launcher, status: LabStatus, firstIsActive: boolean): Promise<void> {
  const { lab, options, signal, observers } = launcher;
  if (signal.aborted) return;
  const { approachStates } = await import('./initial-states.js');
  const promotes = (options.promotes ?? lab.plan.shape?.manualFailover === true) && options.wait === 'active';
  const pending = await approachStates(lab, status, { firstIsActive, promotes, observers }, launcher.callMs);
  if (pending !== undefined) throw new Error(pending);
}
