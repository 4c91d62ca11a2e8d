/** Kills, pauses, resumes and stops processes of a lab: what a person does to a machine, by signals. */
import { setTimeout as sleep } from 'node:timers/promises';
import { wholeHostOf } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { writeLabEvent } from './lab-events.js';
import { readPidFile } from './pid-file.js';
import { processFacts } from './processes.js';
import { pidFile } from '../state/state-dir.js';

export type ControlAction = 'kill' | 'pause' | 'resume';

export interface Controlled {
  readonly role: PlannedRole;
  /** Undefined: it was not running. */
  readonly pid: number | undefined;
  readonly wasPaused: boolean;
}

const SIGNALS = { kill: 'SIGKILL', pause: 'SIGSTOP', resume: 'SIGCONT' } as const;
/** Nobody can refuse SIGKILL, but on a busy machine a process takes its time to go, and holds its ports till then. */
const DYING_LIMIT_MS = 60_000;
const EVENTS = { kill: 'RoleKilled', pause: 'RolePaused', resume: 'RoleResumed' } as const;

/**
 * Sends the signal to each at once (a host dies as a whole). A role that does not run is left alone, unless none does:
 * then LabError `NOT_RUNNING`. Resolves when the system has done it. The pid file of a killed process stays, as after a
 * real crash. `told` goes into the events. Needs no lock of the lab.
 */
export async function control(
  lab: Lab,
  roles: readonly PlannedRole[],
  action: ControlAction,
  told: { readonly cause?: 'power' } = {},
): Promise<readonly Controlled[]> {
  if (process.platform === 'win32' && action !== 'kill')
    throw new LabError('UNSUPPORTED', `${action} needs SIGSTOP, which Windows lacks`, { remedy: 'run the lab in WSL' });
  const done = signalAll(lab, roles, SIGNALS[action]);
  for (const { role, pid, wasPaused } of done) {
    if (pid === undefined || (action !== 'kill' && wasPaused === (action === 'pause'))) continue;
    const whole = action === 'resume' ? {} : wholeHostOf(lab.plan.hosts, roles, role.id);
    writeLabEvent(lab, { type: EVENTS[action], target: role.id, pid, ...told, ...whole });
  }
  for (const { pid } of done) {
    if (pid === undefined) continue;
    if (action === 'kill') await goneWithin(pid, DYING_LIMIT_MS);
    else await pausedWithin(pid, action === 'pause', 5000);
  }
  return done;
}

/** Resumes those of the roles that are paused, and resolves with them. */
export async function resumePaused(lab: Lab, roles: readonly PlannedRole[]): Promise<readonly PlannedRole[]> {
  const paused = roles.filter(({ id }) => {
    const found = readPidFile(pidFile(lab.dir, id));
    return found.kind === 'alive' && found.facts.paused;
  });
  if (paused.length > 0) await control(lab, paused, 'resume');
  return paused;
}

/** Signals the roles that run. Throws LabError `NOT_RUNNING` if none does. */
export function signalAll(lab: Lab, roles: readonly PlannedRole[], signal: NodeJS.Signals): readonly Controlled[] {
  const done = roles.map((role): Controlled => {
    const found = readPidFile(pidFile(lab.dir, role.id));
    const isAlive = found.kind === 'alive';
    return { role, pid: isAlive ? found.pid : undefined, wasPaused: isAlive && found.facts.paused };
  });
  if (done.every(({ pid }) => pid === undefined)) {
    throw new LabError('NOT_RUNNING', `${roles.map((role) => role.id).join(', ')}: not running`, {
      remedy: `start it with \`halab start ${roles.map((role) => role.id).join(' ')}\``,
    });
  }
  // A host is lost all at once: nothing comes between the signals, and the ZKFC, which could still tell of the
  // NameNode's death, gets the first.
  const zkfcFirst = [...done].sort((a, b) => Number(b.role.kind === 'zkfc') - Number(a.role.kind === 'zkfc'));
  for (const { pid } of zkfcFirst) {
    try {
      if (pid !== undefined) process.kill(pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error; // ended by itself just now
    }
  }
  return done;
}

/** False if it had to be killed. */
export async function stopProcess(pid: number, limitMs: number): Promise<boolean> {
  send(pid, 'SIGTERM');
  send(pid, 'SIGCONT');
  if (await goneWithin(pid, limitMs)) return true;
  await killProcess(pid);
  return false;
}

export async function killProcess(pid: number): Promise<void> {
  send(pid, 'SIGKILL');
  await goneWithin(pid, DYING_LIMIT_MS);
}

export function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Gone meanwhile.
  }
}

/** Resolves once it is stopped by SIGSTOP, or goes on, or is gone. */
async function pausedWithin(pid: number, paused: boolean, limitMs: number): Promise<void> {
  const deadline = Date.now() + limitMs;
  while (Date.now() < deadline && (processFacts(pid)?.paused ?? paused) !== paused) await sleep(1);
}

/** True once there is no such process (or another has its pid). */
export async function goneWithin(pid: number, limitMs: number): Promise<boolean> {
  const birth = processFacts(pid)?.birth;
  if (birth === undefined) return true;
  const deadline = Date.now() + limitMs;
  for (let waitMs = 4; ; waitMs = Math.min(waitMs * 2, 50)) {
    if (processFacts(pid)?.birth !== birth) return true;
    if (Date.now() >= deadline) return false;
    await sleep(waitMs);
  }
}
