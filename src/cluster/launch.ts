/**
 * Prepares, launches and stops the roles of a lab, each by its runtime. A role is a detached process with a log and a
 * pid file; whether it serves, process/ready.ts finds out.
 */
import { existsSync } from 'node:fs';
import { LabError } from '../base/errors.js';
import { diskError } from '../host/live/errors.js';
import { endsProcess, type RoleSignal } from '../host/role-signals.js';
import { forgetState } from './container-state.js';
import { followOriginals } from './follow-originals.js';
import type { Described } from './plan/draft.js';
import type { Lab, PlannedRole } from './plan/plan.js';
import { goneWithin, signalAll, stopProcess, type Controlled } from './process/control.js';
import { nameLog } from './process/installations.js';
import { readEventFile, rotateLabEvents, writeLabEvent } from './process/lab-events.js';
import { readPidFile } from './process/pid-file.js';
import { markLog } from './process/ready.js';
import { removeRolePids, writeRolePids } from './process/role-pid-files.js';
import { withLaunchMark } from './process/unrecorded.js';
import { ownSettingsFile, pidFile } from './state/state-dir.js';
import type { LaunchOptions, Prepared, PrepareOptions, Progress, RoleProcess } from './runtime/runtime.js';
import { byRuntime, runtimeOf } from './runtime/select.js';
import { startArguments } from './upgrade/progress.js';
import { prepareHostFiles } from './host-conf/before-start.js';
import { moveTaggedVolumes } from './migrations/tagged-volumes.js';

/** Called under the lab's lock before roles start. Rejects LabError if the lab cannot apply a host's own files. */
export async function prepareHosts(lab: Lab, roles: readonly PlannedRole[], described?: Described): Promise<void> {
  await followOriginals(lab);
  if (lab.plan.byHand) await (await import('./by-hand-lab.js')).recordStart(lab, roles);
  else await prepareHostFiles(lab, roles, described);
}

/** Called once by a command that starts these roles, before it stops any. Rejects LabError `UNSUPPORTED`. */
export async function checkRuntimes(lab: Lab, roles: readonly PlannedRole[], progress: Progress): Promise<void> {
  for (const [runtime, its] of byRuntime(roles)) await runtime.check?.(lab, its, progress);
}

/** For roles that do not run. Rejects LabError of the runtime or the configuration. */
export async function prepareRoles(
  lab: Lab,
  roles: readonly PlannedRole[],
  options: PrepareOptions,
): Promise<readonly Prepared[]> {
  await prepareHosts(lab, roles, options.described);
  for (const role of roles) await moveTaggedVolumes(lab, role);
  return Promise.all(byRuntime(roles).flatMap(([runtime, its]) => runtime.prepare?.(lab, its, options) ?? []));
}

/** `up` reports the keys that a runtime drops from the lab's files. A host's own files arrive later. */
export function warnOfOwnKeys(
  lab: Lab,
  role: PlannedRole,
  prepared: Prepared | undefined,
  notice?: (text: string) => void,
): void {
  if (prepared?.warning !== undefined && existsSync(ownSettingsFile(lab.dir, role.host, role.id)))
    notice?.(`warning: ${prepared.warning}`);
}

/** Starts a prepared role. Throws LabError `ALREADY_RUNNING` (with `data.pid`), `LAUNCH_FAILED`, `DISK_FULL`. */
export function launch(
  lab: Lab,
  role: PlannedRole,
  options: LaunchOptions,
  notice?: (text: string) => void,
): RoleProcess {
  const path = pidFile(lab.dir, role.id);
  const before = readPidFile(path);
  if (before.kind === 'alive') {
    throw new LabError('ALREADY_RUNNING', `${role.id} is running as process ${before.pid}`, {
      remedy: `stop it first: halab stop ${role.id}`,
      data: { pid: before.pid },
    });
  }
  if (before.kind === 'stale') removeRolePids(lab, role);
  forgetState(lab, role);
  nameLog(lab, role);
  rotateLabEvents(lab.dir);
  markLog(lab, role);
  const started = withLaunchMark(lab, role, () => {
    const child = runtimeOf(role).launch(lab, role, { ...options, args: options.args ?? startArguments(lab, role) });
    try {
      writeRolePids(lab, role, child.pid);
    } catch (error) {
      // Without a pid file, no command could stop it.
      process.kill(child.pid, 'SIGKILL');
      throw diskError(error, path);
    }
    return child;
  });
  const { pid } = started;
  writeLabEvent(lab, { type: 'RoleLaunched', target: role.id, pid });
  // Every killed role leaves its pid file, so only that of an unknown process is reported.
  if (before.kind === 'stale' && before.pid !== undefined && !wasLaunched(lab, before.pid))
    notice?.(`${role.id}: removed the stale pid file of process ${before.pid}`);
  return started;
}

const wasLaunched = (lab: Lab, pid: number): boolean =>
  readEventFile(lab.dir, 'lab').some((event) => event.type === 'RoleLaunched' && event.pid === pid);

/** How long an orderly stop may take before it is a kill. */
const STOP_LIMIT_MS = 8000;

/**
 * SIGTERM, and SIGKILL to what does not go in time; paused ones are woken to hear it. In waves, so that no role exits
 * because it has lost its quorum. Pid files are removed. Resolves with those that had to be killed.
 * The caller holds the lab's lock.
 */
export async function stopRoles(
  lab: Lab,
  roles: readonly PlannedRole[],
  limitMs = STOP_LIMIT_MS,
): Promise<readonly PlannedRole[]> {
  const killed: PlannedRole[] = [];
  for (const wave of [['zkfc', 'datanode'], ['namenode'], ['journalnode', 'zookeeper'], ['kdc']]) {
    await Promise.all(
      roles
        .filter((role) => wave.includes(role.kind))
        .map(async (role) => {
          const found = readPidFile(pidFile(lab.dir, role.id));
          if (found.kind === 'alive') {
            const isOrderly = await stopProcess(found.pid, limitMs);
            if (!isOrderly) killed.push(role);
            runtimeOf(role).afterStop?.(lab, role, { pid: found.pid, isOrderly });
          }
          removeRolePids(lab, role);
        }),
    );
  }
  return killed;
}

/** As `kill -s` does, which leaves the pid files. Resolves when the processes that the signal ends are gone. */
export async function signalRoles(
  lab: Lab,
  roles: readonly PlannedRole[],
  signal: RoleSignal,
): Promise<readonly Controlled[]> {
  const done = signalAll(lab, roles, signal);
  for (const { role, pid, wasPaused } of done)
    if (pid !== undefined && !wasPaused && endsProcess(signal) && (await goneWithin(pid, STOP_LIMIT_MS)))
      runtimeOf(role).afterStop?.(lab, role, { pid, isOrderly: true });
  return done;
}
