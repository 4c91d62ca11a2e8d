/**
 * `hdfs --workers ... --daemon start|stop|status NAME`: the same on several hosts, each line behind the host's name.
 * Hadoop's script goes there by ssh; the hosts of a lab are all here.
 */
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { namesIn, workersOn } from '../../cluster/by-hand/workers.js';
import { type Here, whereAmI, withRole } from '../../cluster/here.js';
import { reviewScripts } from '../../cluster/lab.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { hostsIn } from '../../config/hadoop/host-list.js';
import {
  daemonEnvironment,
  daemonOf,
  locked,
  notRunning,
  start,
  status,
  stop,
  type Daemon,
  type DaemonKind,
  type Spoken,
} from '../daemon/daemon.js';
import { BOTH_WORKER_LISTS, type DaemonMode, ScriptFault, type WorkerOptions } from './hdfs-script.js';
import { consentOf } from '../shared/script-consent.js';
import { notice } from '../shared/terminal.js';
import { hostsReached, printFrom, unresolved, warningsOf } from './worker-mode.js';

export async function doDaemon(daemon: Daemon, mode: DaemonMode): Promise<Spoken> {
  switch (mode) {
    case 'start':
      if (daemon.place !== undefined) await reviewScripts(daemon.place.here.lab, consentOf());
      return start(daemon);
    case 'stop':
      return locked(daemon, () => stop(daemon));
    case 'status':
      return status(daemon);
  }
}

/** In a lab that is not built by hand, the default is the hosts that run DataNodes. */
function plannedWorkers({ plan }: Lab, { file, confDir }: WorkerOptions): readonly string[] {
  // The file that comes with Hadoop says `localhost`, which names no host of a lab.
  const listed = orElse(() => hostsIn(file ?? join(confDir, 'workers')), []).filter((name) => name !== 'localhost');
  if (listed.length > 0) return listed;
  return plan.hosts.flatMap(({ name, roles }) => (roles.some(({ kind }) => kind === 'datanode') ? name : []));
}

/** Throws ScriptFault. */
function workerNames({ lab, host }: Here, options: WorkerOptions): readonly string[] {
  const { names, file, confDir } = options;
  if (!lab.plan.byHand) return names ?? plannedWorkers(lab, options);
  const list = workersOn(lab, host.name, confDir);
  if (names !== undefined && list.variable !== undefined) throw new ScriptFault(BOTH_WORKER_LISTS);
  if (names !== undefined || file !== undefined) return names ?? namesIn(file ?? '') ?? [];
  for (const line of warningsOf(list)) notice(line);
  return list.names ?? [];
}

/** Resolves with 0 whatever happens on the hosts, as Hadoop's script does. */
export async function onHosts(
  options: WorkerOptions,
  kind: DaemonKind,
  mode: DaemonMode,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  told: Readonly<Record<string, string>>,
): Promise<number> {
  const here = whereAmI(env);
  if (here === undefined)
    throw new LabError('NO_LAB', '--workers requires a shell on a lab host', {
      remedy: 'run it in `halab shell`, or run it without --workers on each host',
    });
  const known = await daemonEnvironment(here, env, told);
  for (const { name, host } of hostsReached(here, workerNames(here, options))) {
    if (host === undefined) {
      printFrom(name, unresolved(name));
      continue;
    }
    const daemon = daemonOf(kind, args, withRole({ lab: here.lab, host }, kind), known, told);
    const absent = mode === 'status' ? notRunning(kind) : { out: [], error: [`there is no ${kind} on ${host.name}`] };
    printFrom(name, daemon === undefined ? absent : await doDaemon(daemon, mode));
  }
  return 0;
}
