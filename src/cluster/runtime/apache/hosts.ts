/** The names by which a JVM reaches the lab's hosts. It resolves them from a file, and never queries DNS. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { isUnresolved, type Place } from '../../../base/fault-policy.js';
import type { FaultInForce } from '../../../base/fault.js';
import { currentAddress, movesOf } from '../../../base/moved-hosts.js';
import { sameHost, type HostPort } from '../../../config/hadoop/nameservice.js';
import { readFaults } from '../../faults/faults.js';
import { portOn } from '../../plan/port-shift.js';
import { hostOf, hostsTable, type Lab, type PlannedHost, type PlannedRole } from '../../plan/plan.js';
import { listensOn } from '../../plan/shared-address.js';
import { jvmDir } from '../../state/state-dir.js';
import { isBefore, versionsOf } from './release.js';

/** ZooKeeper's client 3.4.13 and 3.4.14 takes a server's name from a text to which Java 14 and later add this. */
const UNRESOLVED = '/<unresolved>';

const getsAliases = ({ kind, runtime }: PlannedRole): boolean =>
  kind === 'zkfc' && runtime !== undefined && isBefore(runtime.version, '3.3');

/** Reports that the role's client of ZooKeeper works only because of those names. Undefined if it needs none. */
export function substitutionNotice(role: PlannedRole, jars: readonly string[]): string | undefined {
  const client = versionsOf('zookeeper', jars).find((version) => /^3\.4\.1[34]\b/.test(version));
  if (!getsAliases(role) || client === undefined) return undefined;
  return (
    `Hadoop ${role.runtime?.version} keeps its ZooKeeper ${client} client, which cannot resolve a server on this ` +
    `Java; the lab substitutes the host names that it looks up (HOST${UNRESOLVED})`
  );
}

/** The file for -Djdk.net.hosts.file. A reverse lookup returns the first name of the first line with the address. */
export function jvmHostsText(lab: Lab, role: PlannedRole, faults = readFaults(lab)): string {
  const { plan } = lab;
  const placeOf = ({ id, host }: PlannedRole): Place => ({ role: id, host });
  const lines = plan.hosts.flatMap((host) => {
    const { address, name, aliases = [], roles } = host;
    if (isUnresolved(faults, placeOf(role), roles.map(placeOf))) return [];
    const names = [name, name.toLowerCase(), ...aliases].filter((each) => isIP(each) === 0);
    // A ZKFC stores the name that it finds for its NameNode's address, which must be the one in the configuration.
    const all = [...new Set([jvmName(host), ...names])];
    const isQuorum = getsAliases(role) && roles.some(({ kind }) => kind === 'zookeeper');
    // A host's own daemons keep the address on which they listen.
    const moves = name === role.host ? [] : movesOf(faults, roles.map(placeOf));
    return [
      currentAddress(address, moves),
      ...all,
      ...(isQuorum ? all.map((each) => `${each}${UNRESOLVED}`) : []),
    ].join(' ');
  });
  const table = hostsTable(plan);
  if (!table.has('localhost')) lines.push('127.0.0.1 localhost');
  // InetAddress.getLocalHost looks up the name of the machine.
  if (!table.has(hostname().toLowerCase()) && hostname() !== 'localhost')
    lines.push(`${hostOf(plan, role.host).address} ${hostname()}`);
  return `${lines.join('\n')}\n`;
}

/** Applies the DNS faults to a JVM, which reads the file at each cache miss. A role that never started has no file. */
export function updateJvmHosts(lab: Lab, role: PlannedRole, faults: readonly FaultInForce[]): void {
  const path = join(jvmDir(lab.dir, role.host, role.id), 'hosts');
  const text = jvmHostsText(lab, role, faults);
  if (!existsSync(path) || readFileSync(path, 'utf8') === text) return;
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

/** What a JVM's configuration calls a host. Java would not look up a name that is an IP address. */
export function jvmName({ address, portShift, name }: PlannedHost, configured = name): string {
  return (portShift === 0 ? [configured, name].find((each) => isIP(each) === 0) : undefined) ?? address;
}

/** `host:port` in the lab for an address of the configuration. Throws LabError `BAD_CONFIG` if it is not the lab's. */
export function jvmEndpoint({ plan }: Lab, { host: configured, port }: HostPort): string {
  for (const host of plan.hosts) {
    const name = [host.name, ...(host.aliases ?? [])].find((each) => sameHost(each, configured));
    // An option may have a port that `hdfs getconf` has printed, which is shifted already.
    const isShifted = listensOn(host, port) && !listensOn(host, portOn(host, port));
    if (name !== undefined) return `${jvmName(host, name)}:${isShifted ? port : portOn(host, port)}`;
  }
  const owner = plan.hosts.find((host) => host.address === configured && listensOn(host, port));
  if (owner !== undefined) return `${jvmName(owner)}:${port}`;
  throw new LabError('BAD_CONFIG', `${plan.source}: ${configured} is not a host of lab ${plan.name}`, {
    remedy: 'Stop the lab and start it with `halab up`, which adds new hosts.',
  });
}
