/** The roles of a campaign's run, as reports and checks expect them. */
import type { ClusterMap, MappedRole } from '../base/cluster-map.js';
import type { Run } from './scenario.js';

const KINDS: Readonly<Record<string, MappedRole['kind']>> = {
  zk: 'zookeeper',
  jn: 'journalnode',
  nn: 'namenode',
  zkfc: 'zkfc',
  dn: 'datanode',
};

/** The ports on which other roles depend. */
const PORTS: Readonly<Partial<Record<MappedRole['kind'], readonly number[]>>> = {
  zookeeper: [2181],
  journalnode: [8485],
};

export function mapOf({ cluster, world }: Run): ClusterMap {
  const hosts = new Map<string, MappedRole[]>();
  for (const { id, machine } of cluster.services) {
    const kind = KINDS[/^[a-z]+/.exec(id)?.[0] ?? ''];
    if (kind === undefined) continue;
    const number = id.replace(/\D/g, '');
    const own = kind === 'namenode' || kind === 'zkfc' ? { nameNodeId: `nn${number}` } : {};
    const role: MappedRole = {
      id,
      kind,
      host: machine,
      address: world.machine(machine).address,
      ports: PORTS[kind] ?? [],
      ...own,
    };
    hosts.set(machine, [...(hosts.get(machine) ?? []), role]);
  }
  return {
    name: 'simulated',
    nameservice: 'hdfs-cluster',
    journal: 'hdfs-cluster',
    automaticFailover: true,
    electionZnode: '',
    hosts: [...hosts].map(([name, roles]) => ({ name, address: world.machine(name).address, roles })),
  };
}
