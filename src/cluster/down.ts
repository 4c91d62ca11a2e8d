/** `halab down`: no process of the lab is left, whatever state they were in; with `wipe`, nothing else either. */
import { dirname } from 'node:path';
import { hasCode } from '../base/errors.js';
import { forgetClientHosts } from './client-host.js';
import { release } from './plan/reservation.js';
import { killProcess, stopProcess } from './process/control.js';
import { recordLabBoundary } from './state/fault-history.js';
import { forgetFaults } from './faults/fault-store.js';
import { releasePorts } from './faults/kept-ports.js';
import { stopRoles } from './launch.js';
import { byRuntime, RUNTIMES } from './runtime/select.js';
import { openLab, type Lab } from './lab.js';
import { isLabDirectory, removeLab } from './directory/lab-directory.js';
import { ownedPaths, staysInside } from './directory/ownership.js';
import { trashSupplied, type Trashed } from './directory/supplied.js';
import { takeLabLock } from './process/lab-lock.js';
import { rolesOfPlan, type PlannedRole } from './plan/plan.js';
import { unregisterLab } from './registry.js';
import { shutDownRoles } from './shut-down.js';
import { strayProcesses } from './process/strays.js';
import { killUnrecorded } from './process/unrecorded.js';

export interface Downed {
  /** Ids of those that had to be killed. */
  readonly killed: readonly string[];
  /** Processes that no pid file spoke of. */
  readonly strays: readonly number[];
  /** What a wipe has left, since it is somebody's own. */
  readonly kept: readonly string[];
  /** The data that a wipe has moved to the trash, since the user may have supplied it. */
  readonly trashed: readonly Trashed[];
}

export interface DownedAt extends Downed {
  /** Undefined if the plan is lost or damaged. */
  readonly name: string | undefined;
  readonly dir: string;
  readonly wiped: boolean;
}

/** Brings down whatever is left of the lab in `dir`. Rejects LabError `NEWER_FORMAT`, `BAD_LAB`. */
export async function bringDownAt(
  dir: string,
  options: { readonly wipe: boolean; readonly kill?: boolean; readonly notice?: (text: string) => void },
): Promise<DownedAt> {
  const isLab = isLabDirectory(dir);
  const wipe = options.wipe && isLab;
  let lab: Lab | undefined;
  try {
    lab = openLab({ dir, name: undefined });
  } catch (error) {
    if (!hasCode(error, 'NO_LAB') && !(isLab && hasCode(error, 'BAD_LAB'))) throw error;
  }
  const downed = lab === undefined ? await bringDownUnplanned(dir, wipe) : await bringDown(lab, { ...options, wipe });
  return { ...downed, name: lab?.plan.name, dir, wiped: wipe };
}

/** The same where the plan is lost or damaged: processes outlive the directory that somebody has removed. */
export async function bringDownUnplanned(dir: string, wipe: boolean): Promise<Downed> {
  const strays = await stopStrays(dir);
  return { killed: [], strays, ...(wipe ? remove(dir) : NOT_WIPED) };
}

const NOT_WIPED = { kept: [], trashed: [] } as const;

function remove(dir: string, env?: NodeJS.ProcessEnv): Pick<Downed, 'kept' | 'trashed'> {
  const owned = (ownedPaths(dir) ?? []).filter((path) => staysInside(dir, dirname(path)));
  const trashed = trashSupplied(dir, owned, env ?? process.env);
  const kept = removeLab(dir);
  unregisterLab(dir, env);
  return { kept, trashed };
}

async function stopStrays(dir: string): Promise<readonly number[]> {
  await releasePorts(dir);
  for (const runtime of RUNTIMES) await runtime.afterDown?.(dir);
  const strays = strayProcesses(dir);
  await Promise.all(strays.map((pid) => stopProcess(pid, 1500)));
  return strays;
}

const UNDO_LIMIT_MS = 2000;

/** Stops the roles of a start that has failed or died, and what ran only for them. The caller holds the lab's lock. */
export async function undoStart(lab: Lab, roles: readonly PlannedRole[]): Promise<void> {
  await killUnrecorded(lab, roles);
  await shutDownRoles(lab, roles, UNDO_LIMIT_MS);
  for (const [runtime, its] of byRuntime(roles)) await runtime.afterFailedStart?.(lab, its);
}

/** SIGKILL to every process of the lab at once. */
async function killAll(dir: string): Promise<void> {
  await Promise.all(strayProcesses(dir).map(killProcess));
}

/** How long another command may go on. */
const LOCK_WAIT_MS = 5000;

export async function bringDown(
  lab: Lab,
  options: { wipe?: boolean; kill?: boolean; notice?: (text: string) => void } = {},
): Promise<Downed> {
  const lock = await takeLabLock(lab, { waitMs: LOCK_WAIT_MS, notice: options.notice }).catch((error: unknown) => {
    if (!hasCode(error, 'LOCKED', 'DISK_FULL', 'DISK_FAILED')) throw error;
    // The way out must be open, on a full disk, too: a command that hangs, or is paused, gives up when it finds its
    // roles gone.
    options.notice?.(`${(error as Error).message}; the roles were stopped anyway`);
    return undefined;
  });
  try {
    recordLabBoundary(lab, 'down');
    if (options.kill === true) await killAll(lab.dir);
    const roles = rolesOfPlan(lab.plan);
    const killed = await (options.wipe === true ? stopRoles(lab, roles, 1500) : shutDownRoles(lab, roles));
    const strays = await stopStrays(lab.dir);
    forgetFaults(lab);
    const left = options.wipe === true ? remove(lab.dir, lab.env) : NOT_WIPED;
    return { killed: killed.map((role) => role.id), strays, ...left };
  } finally {
    forgetClientHosts(lab.dir);
    await release(lab.dir);
    await lock?.release();
  }
}
