/** What the files and a topology say against each other, found before anything starts: it would only show as a hang. */
import { LabError } from '../../base/errors.js';
import { journalNodesOf } from '../../config/hadoop/cluster.js';
import { keySet, sameHost, type HostPort } from '../../config/hadoop/nameservice.js';
import type { RoleName, Topology } from '../../config/topology.js';
import type { Described, Draft } from './draft.js';
import { answersTo } from './short-names.js';

/** Throws LabError `BAD_TOPOLOGY`, `BAD_CONFIG`. */
export function checkDraft(topology: Topology, hosts: Draft['hosts'], described: Described): void {
  checkJournals(described);
  checkAllPlaced(topology, hosts, described);
  checkPortsDiffer(hosts, topology.source);
  checkObservers(topology, described);
}

function checkObservers({ source, observers = 0 }: Topology, { cluster }: Described): void {
  const small = cluster.nameservices.find(({ nameNodes }) => observers > 0 && nameNodes.length <= observers);
  if (small !== undefined)
    throw new LabError('BAD_TOPOLOGY', `${source}: observers: ${observers} leaves no NameNode to be the active one`, {
      remedy: `Reduce it, or add NameNodes to dfs.ha.namenodes.${small.id}.`,
    });
}

/** Two nameservices would write into each other's edits. */
function checkJournals({ cluster: { conf, nameservices } }: Described): void {
  for (const [index, { id, journal }] of nameservices.entries()) {
    const other = nameservices
      .slice(0, index)
      .find((before) => journal.name !== '' && before.journal.name === journal.name);
    const key = 'dfs.namenode.shared.edits.dir';
    if (other !== undefined)
      throw new LabError(
        'BAD_CONFIG',
        `${conf.sourceOf(keySet(conf, key, id))}: ${key}: ${other.id} and ${id} both have the journal ${journal.name}`,
        {
          remedy:
            `Set ${key}.${id} to a separate journal. If only one of them belongs to this cluster, list it in ` +
            'dfs.internal.nameservices.',
        },
      );
  }
}

/** Two servers of a host cannot have one port, whatever address the host gets. */
function checkPortsDiffer(hosts: Draft['hosts'], source: string): void {
  for (const { name, roles } of hosts) {
    const owners = new Map<number, string>();
    for (const { id, ports } of roles) {
      for (const port of ports) {
        const other = owners.get(port);
        if (other !== undefined)
          throw new LabError(
            'BAD_CONFIG',
            `${source}: on ${name}, ` +
              `${other === id ? `${id} needs port ${port} twice` : `${other} and ${id} both need port ${port}`}`,
            { remedy: 'Give each a different port.' },
          );
        owners.set(port, id);
      }
    }
  }
}

function checkAllPlaced(topology: Topology, hosts: Draft['hosts'], { cluster, ensemble }: Described): void {
  const places = (kind: RoleName, host: string): boolean =>
    hosts.some((candidate) => answersTo(candidate, host) && candidate.roles.some((role) => role.kind === kind));
  const need = (kind: RoleName, host: string, why: string): void => {
    if (places(kind, host)) return;
    throw new LabError(
      'BAD_TOPOLOGY',
      `${topology.source}: no host ${host} with the role ${kind}, which ${why} names`,
      {
        remedy: `add ${host}: [${kind}] to hosts`,
      },
    );
  };
  for (const { host, sid } of ensemble.servers) need('zookeeper', host, `${ensemble.source} server.${sid}`);
  for (const { host } of journalNodesOf(cluster)) need('journalnode', host, 'dfs.namenode.shared.edits.dir');
  for (const service of cluster.nameservices) {
    for (const { rpc, nameNodeId } of service.nameNodes) {
      need('namenode', rpc.host, `dfs.namenode.rpc-address.${service.id}.${nameNodeId}`);
      if (service.automaticFailover) need('zkfc', rpc.host, 'dfs.ha.automatic-failover.enabled');
    }
  }
}

/**
 * Those of ha.zookeeper.quorum where no ZooKeeper server listens: a ZKFC tries the next one, as long as there is one.
 * Throws LabError `BAD_CONFIG` where there is none.
 */
export function unserved({ cluster, ensemble }: Described): readonly HostPort[] {
  if (!cluster.nameservices.some(({ automaticFailover }) => automaticFailover)) return [];
  const missing = cluster.quorum.filter(
    ({ host, port }) => !ensemble.servers.some((server) => sameHost(server.host, host) && server.clientPort === port),
  );
  const [first] = missing;
  if (first !== undefined && missing.length === cluster.quorum.length)
    throw new LabError(
      'BAD_CONFIG',
      `${cluster.conf.sourceOf('ha.zookeeper.quorum')}: ha.zookeeper.quorum names ${first.host}:${first.port}, where ` +
        `no ZooKeeper server of ${ensemble.source} listens`,
      { remedy: 'make ha.zookeeper.quorum and zoo.cfg agree' },
    );
  return missing;
}
