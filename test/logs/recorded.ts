/** Reads logs that were recorded on Apache's daemons as a lab would. */
import { existsSync, readFileSync } from 'node:fs';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { DaemonLog } from '../../src/logs/events/daemon-log.js';

const PORTS = { zk: 2181, jn: 8485, nn: 9000, zkfc: 8019, dn: 9866 };
const KINDS = { zk: 'zookeeper', jn: 'journalnode', nn: 'namenode', zkfc: 'zkfc', dn: 'datanode' };

const hostOf = (n, prefixes) => ({
  name: `m${n}`,
  aliases: [`m${n}.hadoop.test`],
  address: `127.0.0.${n}`,
  roles: prefixes.map((prefix) => ({
    id: `${prefix}${n}`,
    kind: KINDS[prefix],
    host: `m${n}`,
    address: `127.0.0.${n}`,
    ports: [PORTS[prefix]],
    runtime: { version: prefix === 'zk' ? '3.8.4' : '3.3.6' },
    ...(prefix === 'zk' && { sid: n }),
    ...(['nn', 'zkfc'].includes(prefix) && { nameNodeId: `nn${n}` }),
  })),
});

export const map = {
  name: 'recorded',
  nameservice: 'hdfs-cluster',
  journal: 'hdfs-cluster',
  automaticFailover: true,
  electionZnode: '/hadoop-ha/hdfs-cluster',
  hosts: [hostOf(1, ['zk', 'jn', 'nn', 'zkfc', 'dn']), hostOf(2, ['zk', 'jn', 'nn', 'zkfc']), hostOf(3, ['zk', 'jn'])],
};

export const roleOf = (id) => mappedRoles(map).find((role) => role.id === id);

export const logOf = (id, settings = {}, isExcerpt = false) =>
  new DaemonLog({ role: roleOf(id), map, isExcerpt, settings: () => settings, onJournal() {} });

const incident = (name) => new URL(`../explain/fixtures/${name}/`, import.meta.url);

export const truthOf = (name) => JSON.parse(readFileSync(new URL('truth.json', incident(name)), 'utf8'));

/** Empty if the daemon logged nothing during the incident. */
export function textOf(name, id) {
  const { kind, host } = roleOf(id);
  const file = new URL(`logs/${kind === 'zookeeper' ? kind : `hadoop-hdfs-${kind}`}-${host}.log`, incident(name));
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

export const eventsOf = (name) =>
  mappedRoles(map)
    .flatMap(({ id }) => logOf(id).add(textOf(name, id).split('\n'), true))
    .sort((a, b) => a.wallMs - b.wallMs);
