/**
 * A host that loses its power: nobody hears anything of it any more, its processes are gone all at once, what was not
 * synced is lost. And all that brings a broken lab back: power restored, faults ended, paused roles resumed, dead ones
 * started.
 */
import { isOfLostPower, powerLossFaults } from '../base/fault-parties.js';
import type { FaultInForce } from '../base/fault.js';
import { control, resumePaused } from './process/control.js';
import { healFaults, inflictFaults, readFaults } from './faults/faults.js';
import { announcePowerLoss, keepPorts, keptHosts, releasePorts } from './faults/kept-ports.js';
import { readPidFile } from './process/pid-file.js';
import { hostOf, rolesOfPlan, type Lab, type PlannedHost, type PlannedRole } from './plan/plan.js';
import { whyUnsupported } from './plan/runtime-traits.js';
import { RUNTIMES } from './runtime/select.js';
import { startRoles, type StartOptions } from './start.js';
import { pidFile } from './state/state-dir.js';

/** Resolves when their processes are gone. Rejects LabError `UNKNOWN_TARGET`, `NOT_RUNNING`, `NOT_READY`. */
export async function losePower(lab: Lab, hosts: readonly string[]): Promise<readonly FaultInForce[]> {
  const planned = hosts.map((name) => hostOf(lab.plan, name));
  const kept = keptHosts(lab.dir);
  const added = planned.map(({ name }) => name).filter((name) => !kept.includes(name));
  try {
    for (const name of added) announcePowerLoss(lab.dir, name);
    const faults = await cutAndKill(lab, planned);
    await Promise.all(planned.map((host) => keepPorts(lab, host)));
    return faults;
  } catch (error) {
    await releasePorts(lab.dir, added);
    throw error;
  }
}

async function cutAndKill(lab: Lab, planned: readonly PlannedHost[]): Promise<readonly FaultInForce[]> {
  const faults = await inflictFaults(
    lab,
    planned.flatMap(({ name, roles }) => powerLossFaults(name).filter(({ type }) => !whyUnsupported(type, roles))),
  );
  const alive = planned.flatMap(({ roles }) =>
    roles.filter((role) => ['alive', 'paused'].includes(stateOf(lab, role))),
  );
  if (alive.length > 0) await control(lab, alive, 'kill', { cause: 'power' });
  return faults;
}

/** Its links heal and its roles start. Rejects as startRoles does. */
export async function restorePower(lab: Lab, hosts: readonly string[], options: StartOptions = {}): Promise<void> {
  const planned = hosts.map((name) => hostOf(lab.plan, name));
  const names = planned.map(({ name }) => name);
  const ids = readFaults(lab)
    .filter(({ fault }) => names.some((name) => isOfLostPower(fault, name)))
    .map(({ id }) => id);
  if (ids.length > 0) await endFaults(lab, ids);
  await startRoles(
    lab,
    planned.flatMap(({ roles }) => roles.filter((role) => stateOf(lab, role) !== 'stopped')),
    options,
  );
}

/** Ends these faults, or all. Every running role must follow, so what applies faults for it must be running. */
export function endFaults(lab: Lab, ids?: readonly string[]): Promise<readonly FaultInForce[]> {
  for (const runtime of RUNTIMES) runtime.restoreFaultPath?.(lab);
  return healFaults(lab, ids);
}

export interface Healed {
  readonly faults: readonly FaultInForce[];
  readonly resumed: readonly PlannedRole[];
  readonly started: readonly PlannedRole[];
}

/** Ends every fault, resumes what is paused, starts what is dead; what was stopped in order stays so. */
export async function healAll(lab: Lab, options: StartOptions = {}): Promise<Healed> {
  const faults = await endFaults(lab);
  const all = rolesOfPlan(lab.plan);
  const paused = await resumePaused(lab, all);
  const dead = all.filter((role) => stateOf(lab, role) === 'dead');
  if (dead.length > 0) await startRoles(lab, dead, options);
  return { faults, resumed: paused, started: dead };
}

function stateOf(lab: Lab, { id }: PlannedRole): 'alive' | 'paused' | 'dead' | 'stopped' {
  const found = readPidFile(pidFile(lab.dir, id));
  if (found.kind === 'absent') return 'stopped';
  if (found.kind === 'stale') return 'dead';
  return found.facts.paused ? 'paused' : 'alive';
}
