/**
 * What pages and scripts call by its whole path, in a shell on a lab's host: `$HADOOP_HOME/bin/hdfs`,
 * `sbin/start-dfs.sh`, `$ZOOKEEPER_HOME/bin/zkCli.sh`. Launchers of what the lab has in their place. And the
 * names of the hosts, for curl: no other program of the machine knows them.
 */
import { existsSync, mkdirSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { staysInside } from '../directory/ownership.js';
import { blankPath, blankVariables } from '../plan/blank-variables.js';
import { containersOf } from '../plan/containers.js';
import { envOf, hostOf, hostsTable, type Lab, type PlannedHost, type PlannedRole } from '../plan/plan.js';
import { namesOf, portsByName, SHARED_ADDRESS, sharesAddress } from '../plan/shared-address.js';
import { hostHome, isPathComponent, logFile } from '../state/state-dir.js';
import { userName } from '../plan/surroundings.js';
import { writeLaunchers } from './launchers.js';

const ZOOKEEPER_PID_FILE = 'zookeeper_server.pid';

/** Makes them, and tells the variables that name them. */
export function installationsOn(lab: Lab, hostName: string, bin: string, isInside = true) {
  const home = hostHome(lab.dir, hostOf(lab.plan, hostName).name);
  const hadoop = join(home, 'hadoop');
  const zookeeper = join(home, 'zookeeper');
  for (const directory of [join(hadoop, 'bin'), join(hadoop, 'sbin'), join(zookeeper, 'bin')])
    writeLaunchers(lab.dir, directory, bin);
  for (const logs of [join(hadoop, 'logs'), join(zookeeper, 'logs')]) mkdirSync(logs, { recursive: true });
  const published = isInside ? '' : publishedPorts(lab);
  const curlHome = published === '' ? home : join(home, '.published');
  const curlFile = join(curlHome, '.curlrc');
  const curlText = published + curlSettings(lab, hostName);
  mkdirSync(curlHome, { recursive: true });
  if (!existsSync(curlFile) || readFileSync(curlFile, 'utf8') !== curlText) writeFileSync(curlFile, curlText);
  return {
    HADOOP_HOME: hadoop,
    HADOOP_COMMON_HOME: hadoop,
    HADOOP_HDFS_HOME: hadoop,
    ZOOKEEPER_HOME: zookeeper,
    ZK_HOME: zookeeper,
    HADOOP_PID_DIR: join(hadoop, 'pids'),
    ZOOPIDFILE: join(zookeeper, ZOOKEEPER_PID_FILE),
    CURL_HOME: curlHome,
    HALAB_BIN: bin,
  };
}

const hasSeveral = (lab: Lab, { kind, host }: PlannedRole): boolean =>
  hostOf(lab.plan, host).roles.filter((role) => role.kind === kind).length > 1;

/** HADOOP_IDENT_STRING, which is part of the names of a daemon's files. */
function identOf(lab: Lab, role: PlannedRole, given: string | undefined): string {
  const ident = given !== undefined && isPathComponent(given) ? given : userName(envOf(lab));
  return hasSeveral(lab, role) ? `${ident}-${role.id}` : ident;
}

/** The directory that a blank host's env file names. Undefined if a link leads from there out of the lab. */
function configuredDir(lab: Lab, host: string, given: string | undefined): string | undefined {
  const path = given === undefined ? undefined : blankPath(lab, host, given);
  return path !== undefined && orElse(() => staysInside(lab.dir, path), false) ? path : undefined;
}

/** The pid file that `hdfs --daemon` or zkServer.sh reads on the role's host. */
export function scriptPidFile(lab: Lab, role: PlannedRole): string {
  const home = hostHome(lab.dir, role.host);
  if (role.kind !== 'zookeeper') {
    const { HADOOP_PID_DIR, HADOOP_IDENT_STRING } = blankVariables(lab, role.host);
    const pids = configuredDir(lab, role.host, HADOOP_PID_DIR) ?? join(home, 'hadoop', 'pids');
    return join(pids, `hadoop-${identOf(lab, role, HADOOP_IDENT_STRING)}-${role.kind}.pid`);
  }
  return join(home, 'zookeeper', hasSeveral(lab, role) ? `${role.id}-${ZOOKEEPER_PID_FILE}` : ZOOKEEPER_PID_FILE);
}

/** The role's log by the name under which pages look for it, `logs/hadoop-root-namenode-m1.log` of its host. */
export function hostLogFile(lab: Lab, role: PlannedRole): string {
  const { kind, host } = role;
  const home = hostHome(lab.dir, host);
  if (kind === 'zookeeper') {
    const logs = configuredDir(lab, host, blankVariables(lab, host, kind).ZOO_LOG_DIR) ?? join(home, kind, 'logs');
    return join(logs, `zookeeper-${identOf(lab, role, undefined)}-server-${host}.out`);
  }
  const { HADOOP_LOG_DIR, HADOOP_IDENT_STRING } = blankVariables(lab, host);
  const logs = configuredDir(lab, host, HADOOP_LOG_DIR) ?? join(home, 'hadoop', 'logs');
  return join(logs, `hadoop-${identOf(lab, role, HADOOP_IDENT_STRING)}-${kind}-${host}.log`);
}

/** The log may not exist yet. Once it does, lab/host/logs.bash makes this a hard link. */
export function nameLog(lab: Lab, role: PlannedRole): void {
  try {
    linkTo(logFile(lab.dir, role.id), hostLogFile(lab, role));
  } catch {
    // It is but a name: a disk that is full is told by who needs it.
  }
}

function linkTo(target: string, link: string): void {
  if (orElse(() => readlinkSync(link), undefined) === target) return;
  mkdirSync(dirname(link), { recursive: true });
  rmSync(link, { force: true });
  symlinkSync(target, link);
}

/** The lines for the `ports` of a Compose file. They keep a script from the ports of real containers, too. */
function publishedPorts({ dir, plan }: Lab): string {
  return containersOf(plan)
    .flatMap(({ service, host: main, hosts }) =>
      (service?.ports ?? []).flatMap(([published, target]) => {
        const its = [main, ...hosts].map((name) => hostOf(plan, name));
        const host = its.find((each) => portsByName(dir, each).has(target)) ?? hostOf(plan, main);
        const port = sharesAddress(plan) ? (portsByName(dir, host).get(target) ?? 0) : target;
        return ['localhost', SHARED_ADDRESS].map(
          (name) => `connect-to = "${name}:${published}:${host.address}:${port}"\n`,
        );
      }),
    )
    .join('');
}

/**
 * Redirects go by names too. `localhost` is this host where one of its roles listens, else the machine. The first line
 * that matches applies. lab/hosts-bin/nc also reads these lines.
 */
function curlSettings(lab: Lab, hostName: string): string {
  const isShared = sharesAddress(lab.plan);
  const own = hostOf(lab.plan, hostName);
  const line = (from: string, to: string): string => `connect-to = "${from}:${to}"`;
  const portLines = (name: string, host: PlannedHost): readonly string[] => {
    const same = host.roles.flatMap((role) => role.ports.map((port) => [port, port] as const));
    const ports = isShared ? [...portsByName(lab.dir, host)] : same;
    return ports.map(([port, actual]) => line(`${name}:${port}`, `${host.address}:${actual}`));
  };
  const nameLines = (name: string, host: PlannedHost): readonly string[] => {
    if (!isShared) return [line(`${name}:`, `${host.address}:`)];
    // Nothing can listen on port 0.
    return [...portLines(name, host), ...(name === SHARED_ADDRESS ? [] : [line(`${name}:`, `${host.address}:0`)])];
  };
  const users = join(homedir(), '.curlrc');
  const lines = [
    ...lab.plan.hosts.flatMap((host) => namesOf(host).flatMap((name) => nameLines(name, host))),
    ...(hostsTable(lab.plan).has('localhost') && !isShared ? [] : ['localhost', SHARED_ADDRESS]).flatMap((here) =>
      portLines(here, own),
    ),
    ...(existsSync(users) ? [`config = "${users.replace(/["\\]/g, '\\$&')}"`] : []),
  ];
  return `${lines.join('\n')}\n`;
}
