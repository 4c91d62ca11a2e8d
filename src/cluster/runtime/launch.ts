/**
 * Starts a role as a process of its own, detached from whoever started it: its output goes to its log, its pid to its
 * pid file. What the role then does is its own affair; whether it serves, ready.ts finds out.
 */
import { closeSync, existsSync, mkdirSync, openSync, statSync } from 'node:fs';
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import type { Profile } from '../../config/profile.js';
import { diskError } from '../../host/live/errors.js';
import type { Lab } from '../plan/plan.js';
import { roleEnvironment, zooFileOf } from '../process/environment.js';
import { packageRoot } from '../../config/package-root.js';
import { closeGate, gateEnvironment } from '../process/gate.js';
import { spawnJvm, type JvmProcess } from './apache/jvm-process.js';
import { nameLog } from '../process/installations.js';
import { chosenProfile, envOf, isApache, type PlannedRole } from '../plan/plan.js';
import { readPidFile, removePidFile, writePidFile } from '../process/pid-file.js';
import { LineTail } from '../state/line-tail.js';
import { eventsFile, logFile, pidFile } from '../state/state-dir.js';
import { parseEvent } from './events.js';
import { writeLabEvent } from '../process/lab-events.js';

export type RoleKindName = PlannedRole['kind'];

/** Small heaps, since thirteen processes share one machine: each collects its garbage a little sooner. */
export function nodeFlags(kind: RoleKindName | 'secondarynamenode', profile: Profile = 'production'): string[] {
  const oldSpaceMb = /namenode$/.test(kind) ? 1024 : kind === 'zookeeper' ? 512 : 256;
  // These two keep next to nothing of a call beyond its answer: there is little to collect, and one helper is enough.
  const isLight = kind === 'zkfc' || kind === 'journalnode';
  // Node starts four helpers on any machine. Each takes memory, and one without a core of its own gains nothing.
  const helpers = isLight ? 1 : Math.max(1, Math.min(4, availableParallelism() - 1));
  // Labs with the fast profile serve tests and lessons, often many at once: memory matters more than throughput.
  const isLean = profile === 'fast';
  return [
    `--max-old-space-size=${oldSpaceMb}`,
    `--max-semi-space-size=${isLight || isLean ? 1 : 4}`,
    ...(isLean ? ['--no-sparkplug'] : []),
    `--v8-pool-size=${helpers}`,
  ];
}

export const roleProgram = join(packageRoot, 'dist', 'bundle', 'role.js');

export interface Launched extends JvmProcess {
  readonly role: PlannedRole;
  /** The process in a stale pid file, unless the lab launched it: every killed role leaves such a file. */
  readonly stale: number | undefined;
}

const logOffsets = new WeakMap<PlannedRole, number>();

/** The size of a role's log when this process last launched it. What comes before belongs to earlier processes. */
export const logOffsetOf = (role: PlannedRole): number => logOffsets.get(role) ?? 0;

export interface LaunchOptions {
  /** Up to its gate only. */
  readonly gated?: boolean;
  /** Words behind those that every such role gets. */
  readonly args?: readonly string[] | undefined;
  /** Over what every such role is told. */
  readonly env?: Readonly<Record<string, string>> | undefined;
}

/**
 * Starts it unless it runs. One of Apache's daemons must have been prepared (apache/prepare.ts). Throws LabError
 * `ALREADY_RUNNING` (with `data.pid`), `NOT_BUILT`, `LAUNCH_FAILED`, `DISK_FULL`.
 */
export function launch(lab: Lab, role: PlannedRole, options: LaunchOptions = {}): Launched {
  const path = pidFile(lab.dir, role.id);
  const before = readPidFile(path);
  if (before.kind === 'alive') {
    throw new LabError('ALREADY_RUNNING', `${role.id} is running as process ${before.pid}`, {
      remedy: `stop it first: halab stop ${role.id}`,
      data: { pid: before.pid },
    });
  }
  if (before.kind === 'stale') removePidFile(path);
  nameLog(lab, role);
  const log = logFile(lab.dir, role.id);
  logOffsets.set(role, existsSync(log) ? statSync(log).size : 0);
  const started = isApache(role) ? spawnJvm(lab, role, options) : { pid: spawnOwn(lab, role, options) };
  const { pid } = started;
  try {
    writePidFile(path, pid);
  } catch (error) {
    // Nobody could find it again.
    process.kill(pid, 'SIGKILL');
    throw diskError(error, path);
  }
  writeLabEvent(lab, { type: 'RoleLaunched', target: role.id, pid });
  const stale = before.kind === 'stale' && !wasLaunched(lab, before.pid) ? before.pid : undefined;
  return { ...started, role, stale };
}

function spawnOwn(lab: Lab, role: PlannedRole, options: LaunchOptions): number {
  const env = {
    // glibc's heaps for other threads are a megabyte a process that is hardly used; Hadoop's scripts set this as well.
    MALLOC_ARENA_MAX: envOf(lab)['MALLOC_ARENA_MAX'] ?? '2',
    ...roleEnvironment(lab, role),
    ...(options.gated === true ? gateEnvironment(lab.dir, role.id) : {}),
    ...options.env,
  };
  if (options.gated === true) closeGate(lab.dir, role.id);
  return spawnDetached(
    nodeFlags(role.kind, chosenProfile(lab.plan)),
    [...roleArguments(lab, role), ...(options.args ?? [])],
    env,
    logFile(lab.dir, role.id),
    envOf(lab),
  );
}

function wasLaunched(lab: Lab, pid: number | undefined): boolean {
  const events = new LineTail(eventsFile(lab.dir, 'lab')).read().map(parseEvent);
  return events.some((event) => event?.type === 'RoleLaunched' && event.pid === pid);
}

export function roleArguments(lab: Lab, role: PlannedRole): string[] {
  return role.kind === 'zookeeper' ? ['zookeeper', zooFileOf(lab, role.host, role.sid)] : [role.kind];
}

/** Returns the pid. Its standard output and error go behind what the log holds already. */
export function spawnDetached(
  flags: readonly string[],
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  log: string,
  inherited: NodeJS.ProcessEnv = process.env,
): number {
  if (!existsSync(roleProgram)) {
    throw new LabError('NOT_BUILT', `${roleProgram} is missing`, { remedy: 'run `npm ci && npm run build`' });
  }
  mkdirSync(join(log, '..'), { recursive: true });
  const output = openSync(log, 'a');
  try {
    // The one child that execa does not start: it goes on when its parent has ended, and writes to a file of its own.
    const child = spawn(process.execPath, [...flags, roleProgram, ...args], {
      detached: true,
      stdio: ['ignore', output, output],
      // Reading a machine's certificates doubles the start of a Node that never speaks TLS.
      env: { ...inherited, NODE_EXTRA_CA_CERTS: undefined, UV_THREADPOOL_SIZE: '4', ...env },
      cwd: '/',
    });
    // Without a listener a failed spawn would throw out of nowhere; the pid tells.
    child.on('error', () => {});
    if (child.pid === undefined)
      throw new LabError('LAUNCH_FAILED', `cannot start ${process.execPath}`, {
        remedy: 'Check the available memory and the process limit (ulimit -u).',
      });
    child.unref();
    return child.pid;
  } finally {
    closeSync(output);
  }
}
