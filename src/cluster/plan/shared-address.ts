/**
 * What a host's name and port mean in a lab whose hosts share 127.0.0.1. The machine's other programs listen there
 * too, so a name leads only to the ports of its own host, given as they are configured or as `status` shows them.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Endpoint } from '../../base/endpoint.js';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { extraDataNodePorts } from '../../config/hadoop/one-host.js';
import { readPropertyFile } from '../../config/hadoop/xml.js';
import { DISK } from '../../config/input-file.js';
import { parseJavaProperties } from '../../config/properties.js';
import { hostConf, stateDir } from '../state/state-dir.js';
import type { Plan, PlannedHost } from './plan.js';
import { configuredPorts } from './port-shift.js';

export const SHARED_ADDRESS = '127.0.0.1';

export const sharesAddress = ({ hosts }: Plan): boolean => hosts.some(({ portShift }) => portShift !== 0);

export const namesOf = ({ name, aliases = [] }: PlannedHost): readonly string[] =>
  [name, ...aliases].map((each) => each.toLowerCase());

export const listensOn = ({ roles }: PlannedHost, port: number): boolean =>
  roles.some(({ ports }) => ports.includes(port));

/** The plan lists neither ZooKeeper's web ports nor an address that a NameNode has got since the lab started. */
function portsInFiles(dir: string, host: PlannedHost): readonly number[] {
  const pathOf = (name: string): string => join(hostConf(dir, host.name), name);
  const sids = host.roles.flatMap(({ kind, sid }) => (kind === 'zookeeper' ? [sid] : []));
  const web = sids
    .map((sid) => pathOf(sids.length > 1 ? `zoo${sid}.cfg` : 'zoo.cfg'))
    .flatMap((file) => orElse(() => parseJavaProperties(readFileSync(file, 'utf8'), file), []))
    .flatMap(({ key, value }) => (WEB_PORTS.includes(key) ? value : []));
  const nameNodes = orElse(() => readPropertyFile(DISK, pathOf('hdfs-site.xml')), []).flatMap(
    ({ name, value = '' }) => {
      const [hostName = '', port = ''] = value.trim().toLowerCase().split(':');
      return NAMENODE_ADDRESS.test(name) && namesOf(host).includes(hostName) ? port : [];
    },
  );
  return [...web, ...nameNodes].map(Number).filter((port) => port > 0);
}

const WEB_PORTS = ['admin.serverPort', 'metricsProvider.httpPort'];
const NAMENODE_ADDRESS = /^dfs\.namenode\.(\w*rpc|lifeline\.rpc|http)-address/;

/** The port on the shared address for each port that the host's name leads to. */
export function portsByName(dir: string, host: PlannedHost): ReadonlyMap<number, number> {
  const actual = [
    ...host.roles.flatMap(({ ports, count = 1 }) => [...ports, ...extraDataNodePorts(ports[0] ?? 0, count)]),
    ...portsInFiles(dir, host),
  ];
  return new Map([
    ...actual.flatMap((port) => configuredPorts(host, port).map((configured) => [configured, port] as const)),
    ...actual.map((port) => [port, port] as const),
  ]);
}

export interface SharedHosts {
  /** As `portsByName`. Undefined unless this is the name of a host that shares its address. */
  portsOf(name: string): ReadonlyMap<number, number> | undefined;
  /** Whether hosts share the address, and none of them has this port on it. */
  isForeign(port: number): boolean;
  /** The port to connect to. Throws LabError `OUTSIDE_LAB` for a port that the named host does not have. */
  portOf(endpoint: Endpoint): number;
}

/** `localhost` and 127.0.0.1 mean the host `own` for its configured ports, and otherwise the machine. */
export function sharedHosts(dir: string, hosts: () => readonly PlannedHost[], own?: string): SharedHosts {
  const called = (name = ''): PlannedHost | undefined =>
    hosts().find((host) => host.portShift !== 0 && namesOf(host).includes(name.toLowerCase()));
  const portsOf: SharedHosts['portsOf'] = (name) => {
    const host = called(name);
    return host && portsByName(dir, host);
  };
  return {
    portsOf,
    isForeign: (port) =>
      hosts().some(({ portShift }) => portShift !== 0) &&
      !hosts().some((host) => listensOn(host, port) || portsByName(dir, host).get(port) === port),
    portOf({ host: name, port }): number {
      const named = name === SHARED_ADDRESS ? undefined : called(name);
      if (named === undefined) {
        const isMachine = name === SHARED_ADDRESS || name.toLowerCase() === 'localhost';
        if (!isMachine || hosts().some((host) => listensOn(host, port))) return port;
        return (portsOf(SHARED_ADDRESS) ?? portsOf(own ?? ''))?.get(port) ?? port;
      }
      const found = listensOn(named, port) ? port : portsByName(dir, named).get(port);
      if (found !== undefined) return found;
      throw new LabError('OUTSIDE_LAB', `no role of ${name} has port ${port}, so the lab does not connect to it`, {
        remedy: `To reach another program on this machine, type ${SHARED_ADDRESS}:${port}.`,
        data: { host: name, port },
      });
    },
  };
}

/** The hosts of the stored plan, for a process that has only the directory. Hosts can join, and it can be deleted. */
export function storedHosts(dir: string): () => readonly PlannedHost[] {
  const { labFile } = stateDir(dir);
  let hosts: readonly PlannedHost[] = [];
  let readAtMs: number | undefined;
  return () => {
    const changedAtMs = statSync(labFile, { throwIfNoEntry: false })?.mtimeMs;
    if (changedAtMs !== readAtMs)
      hosts = orElse(() => (JSON.parse(readFileSync(labFile, 'utf8')) as Plan).hosts, hosts);
    readAtMs = changedAtMs;
    return hosts;
  };
}
