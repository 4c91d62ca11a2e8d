/**
 * Faults of a lab on this machine: begun, listed, ended. They are one file that all its processes follow
 * (fault-store.ts). Whole hosts lose their power in power.ts.
 */
import { hasCode, LabError } from '../../base/errors.js';
import { checkFault, faultsNamed, namesClients } from '../../base/fault-check.js';
import { kindOf } from '../../base/fault-kinds/kinds.js';
import { CLIENT } from '../../base/fault-parties.js';
import { inForceAt, linkState } from '../../base/fault-policy.js';
import { refuseFault, type Unsupported } from '../../base/fault-support.js';
import type { Fault, FaultInForce } from '../../base/fault.js';
import { recognizesClients } from '../../host/live/client-address.js';
import { changeFaults, readFaultFile } from './fault-store.js';
import { keptHosts, releasePorts } from './kept-ports.js';
import { checkRotatable, rotateKey } from '../kerberos/realm.js';
import { checkRuntimes } from '../plan/runtime-traits.js';
import { readPidFile } from '../process/pid-file.js';
import { mapOfPlan, rolesOfPlan, type Lab } from '../plan/plan.js';
import { pidFile } from '../state/state-dir.js';

const CLIENTS_UNRECOGNIZED: Unsupported = {
  reason: "this lab cannot tell a client's connection from a role's, because they come from the same address",
  remedy: 'Use a lab on Linux whose hosts have their own addresses, or pause or kill the servers instead.',
};

/** Those in force now. Throws LabError `MALFORMED`. */
export function readFaults(lab: Lab): readonly FaultInForce[] {
  return inForceAt(readFaultFile(lab).faults, Date.now());
}

/**
 * Resolves when every running role carries it. Rejects LabError `NOT_RUNNING`, `UNKNOWN_TARGET`, `UNSUPPORTED`,
 * `USAGE`, and `NOT_READY` where it is in force and some role has not taken it up in time.
 */
export async function inflictFault(
  lab: Lab,
  fault: Fault,
  options: { readonly forMs?: number | undefined } = {},
): Promise<FaultInForce> {
  return (await inflictFaults(lab, [fault], options))[0]!;
}

/** All of them at one moment. */
export async function inflictFaults(
  lab: Lab,
  faults: readonly Fault[],
  { forMs }: { readonly forMs?: number | undefined } = {},
): Promise<readonly FaultInForce[]> {
  for (const fault of faults) {
    checkFault(mapOfPlan(lab.plan), fault, forMs);
    checkRuntimes(lab.plan, fault);
    if (namesClients(mapOfPlan(lab.plan), fault) && !lab.plan.hosts.every(({ address }) => recognizesClients(address)))
      refuseFault(fault, CLIENTS_UNRECOGNIZED);
  }
  if (!rolesOfPlan(lab.plan).some(({ id }) => readPidFile(pidFile(lab.dir, id)).kind === 'alive')) {
    throw new LabError('NOT_RUNNING', `cannot inject a fault: lab ${lab.plan.name} is not running`, {
      remedy: 'Start it with `halab up`. A lab always starts without faults.',
    });
  }
  const rotatesKey = faults.some((fault) => kindOf(fault).effect === 'keytab');
  if (rotatesKey) checkRotatable(lab);
  const sinceMs = Date.now();
  let made: readonly FaultInForce[] = [];
  await changeFaults(lab, (before) => {
    made = faults.map((fault, index) => ({
      id: `f${before.lastFault + index + 1}`,
      fault,
      sinceMs,
      ...(forMs === undefined ? {} : { untilMs: sinceMs + forMs }),
    }));
    return { faults: [...before.faults, ...made], lastFault: before.lastFault + made.length };
  });
  if (rotatesKey) rotateKey(lab, readFaults(lab));
  return made;
}

/**
 * Ends these, or all. Resolves with what was ended when every running role has followed. Rejects LabError `NOT_FOUND`
 * for an id that is not in force, `NOT_READY`.
 */
export async function healFaults(lab: Lab, ids?: readonly string[]): Promise<readonly FaultInForce[]> {
  // First, so that no role connects to a port that is merely kept.
  await releasePorts(lab.dir, ids && reachableWithout(lab, ids));
  if (ids === undefined && hasNothingToHeal(lab)) return [];
  let ended: readonly FaultInForce[] = [];
  await changeFaults(lab, ({ faults, lastFault }) => {
    ended = faultsNamed(faults, ids);
    return { faults: faults.filter((fault) => !ended.includes(fault)), lastFault };
  });
  return ended;
}

/** The hosts with kept ports that a client can reach once these faults have ended. */
function reachableWithout(lab: Lab, ids: readonly string[]): readonly string[] {
  const hosts = keptHosts(lab.dir);
  if (hosts.length === 0) return [];
  const faults = readFaults(lab);
  // The caller rejects an unknown id and ends nothing.
  if (!ids.every((id) => faults.some((fault) => fault.id === id))) return [];
  const remaining = faults.filter(({ id }) => !ids.includes(id));
  return hosts.filter((host) => !linkState(remaining, CLIENT, { role: '', host }).cut);
}

/** False for a damaged file, which healing replaces. */
function hasNothingToHeal(lab: Lab): boolean {
  try {
    return readFaultFile(lab).faults.length === 0;
  } catch (error) {
    if (hasCode(error, 'MALFORMED')) return false;
    throw error;
  }
}
