/**
 * `--daemon start|stop|status`: a role in the background under a pid file, with the wording and exit codes of Hadoop's
 * scripts. In a lab the pid file is on the role's host and the log is the lab's. Outside they are
 * where HADOOP_PID_DIR and HADOOP_LOG_DIR say.
 */
import { hostname, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { releasePorts } from '../../cluster/faults/kept-ports.js';
import { accepts, checkPortsOf } from '../../cluster/plan/addresses.js';
import { blankVariables } from '../../cluster/plan/blank-variables.js';
import { stopProcess } from '../../cluster/process/control.js';
import { withHadoopEnv } from '../../cluster/plan/hadoop-env.js';
import { whereAmI, roleHere, type Here } from '../../cluster/here.js';
import { underLabLock } from '../../cluster/process/lab-lock.js';
import { launch, prepareHosts, warnOfOwnKeys } from '../../cluster/launch.js';
import { spawnOwn } from '../../cluster/runtime/own.js';
import { runtimeOf } from '../../cluster/runtime/select.js';
import { scriptPidFile } from '../../cluster/process/installations.js';
import { readPidFile, removePidFile, writePidFile, type PidFileState } from '../../cluster/process/pid-file.js';
import { readScriptPid, removeRolePids } from '../../cluster/process/role-pid-files.js';
import { killUnrecorded } from '../../cluster/process/unrecorded.js';
import { withStoredReleases } from '../../cluster/lab.js';
import { rolesOfPlan, type PlannedRole } from '../../cluster/plan/plan.js';
import { lastError } from '../../cluster/process/ready.js';
import { isUnsolved, logFile, pidFile } from '../../cluster/state/state-dir.js';
import { LineTail } from '../../host/live/line-tail.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { roleContext } from '../shared/role-context.js';
import { notice } from '../shared/terminal.js';
import { isCopyDir } from '../shared/host-files.js';
import { daemonWords } from './daemon-words.js';

const STOP_TIMEOUT_S = 5;

/** A SecondaryNameNode is no role of a lab: it belongs to a NameNode without HA. */
export type DaemonKind = PlannedRole['kind'] | 'secondarynamenode';

export interface Daemon {
  /** As the scripts call it: `namenode`. */
  readonly name: string;
  readonly kind: DaemonKind;
  readonly pidFile: string;
  readonly logFile: string;
  /** In a lab. */
  readonly place: { readonly here: Here; readonly role: PlannedRole } | undefined;
  readonly args: readonly string[];
  /** What its process is told besides: a configuration directory or log level asked for. */
  readonly env?: Readonly<Record<string, string>>;
  /** HADOOP_STOP_TIMEOUT */
  readonly stopSeconds?: number;
}

/** Outside a lab and on a blank host, hadoop-env.sh also counts. */
export function daemonEnvironment(
  here: Here | undefined,
  env: NodeJS.ProcessEnv,
  told: Readonly<Record<string, string>>,
): Promise<NodeJS.ProcessEnv> {
  if (here !== undefined) return Promise.resolve({ ...env, ...blankVariables(here.lab, here.host.name) });
  const { confDir, scripts } = roleContext({ env: { ...env, ...told } });
  return withHadoopEnv(confDir, env, scripts);
}

/** Undefined if the lab's host has no such role. */
export function daemonOf(
  kind: DaemonKind,
  args: readonly string[] = [],
  here: Here | undefined = whereAmI(),
  env: NodeJS.ProcessEnv = process.env,
  told: Readonly<Record<string, string>> = {},
): Daemon | undefined {
  const stopSeconds = Number(env['HADOOP_STOP_TIMEOUT'] ?? STOP_TIMEOUT_S) || STOP_TIMEOUT_S;
  if (here !== undefined) {
    const said = args.flatMap((word) => {
      const [, key, value] = /^(?:-D)?(dfs\.[^=]+)=(.+)$/.exec(word) ?? [];
      return key === undefined ? [] : ([[key, value!]] as const);
    });
    const asked = told['HADOOP_CONF_DIR'] ?? env['HADOOP_CONF_DIR'];
    const confDir = isCopyDir(env, 'hadoop', asked) ? undefined : asked;
    const role =
      kind === 'secondarynamenode' ? undefined : roleHere(here, kind, { properties: new Map(said), confDir });
    if (role === undefined) return undefined;
    // The lab's own files hold what this copy of them says, and what the others do.
    const { hasCopies = false, source } = here.lab.plan;
    const isCopy = hasCopies && confDir !== undefined && resolve(confDir).startsWith(source);
    const { HADOOP_CONF_DIR: _copy, ...others } = told;
    return {
      name: kind,
      kind,
      pidFile: scriptPidFile(here.lab, role),
      logFile: logFile(here.lab.dir, role.id),
      place: { here, role },
      args,
      env: isCopy || confDir === undefined ? others : told,
      stopSeconds,
    };
  }
  const ident = env['HADOOP_IDENT_STRING'] ?? userName();
  const pids = env['HADOOP_PID_DIR'] ?? tmpdir();
  const logs =
    env['HADOOP_LOG_DIR'] ?? (env['HADOOP_HOME'] === undefined ? tmpdir() : join(env['HADOOP_HOME'], 'logs'));
  return {
    name: kind,
    kind,
    pidFile: join(pids, `hadoop-${ident}-${kind}.pid`),
    logFile: join(logs, `hadoop-${ident}-${kind}-${hostname()}.log`),
    place: undefined,
    args,
    env: told,
    stopSeconds,
  };
}

export interface Spoken {
  readonly code: number;
  /** What to print, each a line; `error` on standard error. */
  readonly out: readonly string[];
  readonly error: readonly string[];
}

const silent = (code: number): Spoken => ({ code, out: [], error: [] });

/** What the script finds in its pid file. */
export const scriptPid = ({ place, pidFile: path }: Daemon): PidFileState =>
  place === undefined ? readPidFile(path) : readScriptPid(place.here.lab, place.role);

/** The daemon's process, which a lab knows even if the script's pid file is lost. */
export function runningPid({ place, pidFile: path }: Daemon): number | undefined {
  const found = readPidFile(place === undefined ? path : pidFile(place.here.lab.dir, place.role.id));
  return found.kind === 'alive' ? found.pid : undefined;
}

/** Removes the script's pid file, and the lab's too unless the process is running. */
function forgetPid(daemon: Daemon): void {
  const { place } = daemon;
  if (place === undefined || runningPid(daemon) !== undefined) removePidFile(daemon.pidFile);
  else removeRolePids(place.here.lab, place.role);
}

/** Why a second process cannot start. Undefined if none is running. */
export function alreadyRunning(daemon: Daemon): string | undefined {
  const { name, pidFile: path } = daemon;
  const pid = runningPid(daemon);
  if (pid === undefined) return undefined;
  return scriptPid(daemon).kind === 'alive'
    ? `${name} is running as process ${pid}.  Stop it first and ensure ${path} file is empty before retry.`
    : `ERROR: ${name} cannot start: process ${pid} still has its ports, although ${path} does not name it.`;
}

/** By the pid file alone. 0: its process runs; 1: it is stale; 3: there is none. */
export function status(daemon: Daemon): Spoken {
  const found = scriptPid(daemon);
  if (found.kind !== 'alive' && runningPid(daemon) !== undefined) {
    const [code, state] = found.kind === 'stale' ? [1, 'stale'] : [3, 'missing'];
    return { code, out: [`${daemon.name}'s pid file ${daemon.pidFile} is ${state}.`], error: [] };
  }
  switch (found.kind) {
    case 'alive':
      return { code: 0, out: [`${daemon.name} is running as process ${found.pid}.`], error: [] };
    case 'stale':
      return {
        code: 1,
        out: [
          `${daemon.name} is not running, but process ${found.pid ?? '?'} left the stale pid file ` +
            `${daemon.pidFile}.`,
        ],
        error: [],
      };
    case 'absent':
      return notRunning(daemon.name);
  }
}

/** Also where no such daemon belongs. */
export const notRunning = (name: string): Spoken => ({ code: 3, out: [`${name} is not running.`], error: [] });

/** How long a role may take to open its port, or to say anything; one that takes longer lives all the same. */
const LIMIT_MS = 15_000;
/**
 * Outside a lab nothing says which port: from its first word on it is watched for as long as Hadoop's scripts do, and a
 * little.
 */
const WATCH_MS = 1500;

/** Starts it and sees that it lives. In a lab, under its lock until it is launched. */
export async function start(daemon: Daemon): Promise<Spoken> {
  const logged = LineTail.atEnd(daemon.logFile);
  const launched = await locked(daemon, () => launchOnce(daemon));
  if ('refused' in launched) return launched.refused;
  const { notes } = launched;
  if (await livesOn(daemon, logged)) return { code: 0, out: [], error: notes };
  const why = lastError(logged.peek()) ?? 'it logged no error';
  await locked(daemon, async () => {
    if (runningPid(daemon) === undefined) forgetPid(daemon);
  });
  // The error's own remedy is meant for a cluster in production.
  const reason = daemon.place?.here.lab.plan.byHand
    ? `${why.split('\n')[0]}${isUnsolved(daemon.place.here.lab.dir) ? '' : '\n  For the repair, type: halab check'}`
    : why;
  return {
    code: 1,
    out: [],
    error: [...notes, `ERROR: ${daemon.name} exited during startup: ${reason}`, `  See its log, ${daemon.logFile}`],
  };
}

/** Outside a lab there is no lock: there, as with Hadoop's scripts, the pid file is all. */
export function locked<T>(daemon: Daemon, work: () => Promise<T>): Promise<T> {
  return daemon.place === undefined ? work() : underLabLock(daemon.place.here.lab, { notice }, work);
}

async function launchOnce(
  daemon: Daemon,
): Promise<{ readonly refused: Spoken } | { readonly notes: readonly string[] }> {
  const found = scriptPid(daemon);
  const refuse = (...error: string[]): { readonly refused: Spoken } => ({ refused: { code: 1, out: [], error } });
  const obstacle = alreadyRunning(daemon);
  if (obstacle !== undefined) return refuse(obstacle);
  const notes =
    found.kind === 'stale' ? [`removed the stale pid file ${daemon.pidFile} of process ${found.pid ?? '?'}`] : [];
  forgetPid(daemon);
  if (daemon.place !== undefined) {
    const { here, role } = daemon.place;
    await killUnrecorded(here.lab, [role]);
    await releasePorts(here.lab.dir, [role.host]);
    try {
      await checkPortsOf(here.lab.plan, role);
      // A refusal is this daemon's result, so that a script goes on to the other hosts.
      await prepareHosts(here.lab, [role]);
    } catch (error) {
      return refuse(...notes, `ERROR: ${String(error)}`);
    }
  }
  await begin(daemon);
  return { notes };
}

async function begin({ kind, place, args, env, logFile: log, pidFile: path }: Daemon): Promise<void> {
  if (place === undefined) return writePidFile(path, spawnOwn(kind, args, { env: { ...process.env, ...env }, log }));
  const lab = withStoredReleases(place.here.lab);
  const role = rolesOfPlan(lab.plan).find(({ id }) => id === place.role.id) ?? place.role;
  const prepared = await runtimeOf(role).prepare?.(lab, [role], { notice });
  warnOfOwnKeys(lab, role, prepared, notice);
  const confDir = env?.HADOOP_CONF_DIR;
  const mapped = await runtimeOf(role).argumentsFor?.(lab, role, { ...daemonWords(args), confDir, notice });
  launch(lab, role, mapped === undefined ? { args, env } : { args: mapped });
}

/** `logged`: what it has logged since its launch. */
async function livesOn(daemon: Daemon, logged: LineTail): Promise<boolean> {
  const port =
    daemon.place === undefined
      ? undefined
      : { host: daemon.place.here.host.address, port: daemon.place.role.ports[0]! };
  let deadline = Date.now() + LIMIT_MS;
  let hasSpoken = false;
  while (Date.now() < deadline) {
    if (runningPid(daemon) === undefined) return false;
    if (port !== undefined && (await accepts(port.host, port.port))) return true;
    if (port === undefined && !hasSpoken && logged.unreadBytes() > 0) {
      hasSpoken = true;
      deadline = Date.now() + WATCH_MS;
    }
    await sleep(20);
  }
  return runningPid(daemon) !== undefined;
}

/**
 * Like Hadoop's script, it succeeds silently and stops nothing if the pid file is missing or stale. In a lab, the
 * caller holds its lock: several may be stopped at once (`locked`).
 */
export async function stop(daemon: Daemon): Promise<Spoken> {
  const found = scriptPid(daemon);
  if (found.kind !== 'alive') {
    forgetPid(daemon);
    return silent(0);
  }
  const { stopSeconds: seconds = STOP_TIMEOUT_S } = daemon;
  const orderly = await stopProcess(found.pid, seconds * 1000);
  const { here, role } = daemon.place ?? {};
  if (here && role) runtimeOf(role).afterStop?.(here.lab, role, { pid: found.pid, isOrderly: orderly });
  forgetPid(daemon);
  return {
    code: 0,
    out: [],
    error: orderly
      ? []
      : [`WARNING: ${daemon.name} did not stop gracefully after ${seconds} seconds: Trying to kill with kill -9`],
  };
}
