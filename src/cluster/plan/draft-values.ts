/** Plans a lab from values. Nothing here reads the disk; draft.ts does that. */
import type { MappedService } from '../../base/cluster-map.js';
import { assert } from '../../base/errors.js';
import { isWildcard } from '../../base/host-port.js';
import { checkLimit } from '../../base/limits.js';
import { ownFile, readEnsemble, zooFileFor } from '../../config/ensemble.js';
import { filesOf } from '../../config/files.js';
import { clusterServices, hadoopCluster, type Nameservice } from '../../config/hadoop/cluster.js';
import { forLab } from '../../config/hadoop/for-lab.js';
import { configurationIn } from '../../config/hadoop/load.js';
import { LOOPBACK, sameHost } from '../../config/hadoop/nameservice.js';
import { OVERLAYS } from '../../config/profile.js';
import type { Topology, TopologyHost } from '../../config/topology.js';
import { zooConfigOf } from '../../config/zookeeper/load.js';
import type { Described, Draft, Drafted } from './draft.js';
import { checkDraft, unserved } from './draft-checks.js';
import type { PlannedRole } from './plan.js';
import { planDataNodes, planRoles } from './plan-roles.js';
import { answersTo } from './short-names.js';

/**
 * As `draftPlan`, from the texts of core-site.xml, hdfs-site.xml, zoo.cfg and the files that they name. `texts` maps
 * paths to contents, and `topology` specifies the paths. Env files are not read. Throws LabError.
 */
export function draftFromTexts(topology: Topology, texts: Readonly<Record<string, string>>): Drafted {
  const files = filesOf(texts);
  const { hadoop, zoo } = OVERLAYS[topology.profile];
  const conf = forLab(configurationIn(topology.hadoopDir, files, { overlay: hadoop }));
  const cluster = hadoopCluster(conf);
  const ensemble = readEnsemble(topology.zooFiles, cluster.quorum, conf.sourceOf('ha.zookeeper.quorum'), zoo, files);
  const draft = draftOf(topology, { cluster, ensemble });
  const zooConfig: Drafted['zooConfig'] = async (host, sid) => {
    const file = zooFileFor(ensemble, host, sid);
    assert(file !== undefined, `${host} has a zoo.cfg`);
    return zooConfigOf(file, sid).config;
  };
  return { cluster, ensemble, draft, files, zooConfig, warnings: [...conf.warnings, ...ensemble.warnings] };
}

/** Throws LabError if the topology and the configuration do not match. */
export function draftOf(topology: Topology, described: Described): Draft {
  const { cluster, ensemble } = described;
  checkLimit('hosts', topology.hosts.length, topology.source);
  let dataNodes = 0;
  const isOnlyHost = topology.hosts.filter(({ roles }) => roles.includes('datanode')).length === 1;
  const dataNodesOn = (host: TopologyHost): readonly PlannedRole[] => {
    const planned = planDataNodes(dataNodes + 1, host, described, isOnlyHost);
    dataNodes += planned.reduce((sum, { count = 1 }) => sum + count, 0);
    return planned;
  };
  const hosts: Draft['hosts'][number][] = topology.hosts.map((host) => {
    const isWritten = ensemble.written !== undefined || ownFile(ensemble.own, host.name)?.written !== undefined;
    const zooFile = isWritten ? undefined : zooFileFor(ensemble, host.name)?.file;
    const aliases = aliasesOf(topology, host, described);
    return {
      name: host.name,
      ...(aliases.length === 0 ? {} : { aliases }),
      ...(zooFile === undefined ? {} : { zooFile }),
      wanted: host.address,
      roles: host.roles.flatMap((kind) =>
        kind === 'datanode' ? dataNodesOn(host) : planRoles(kind, host, topology.source, described),
      ),
    };
  });
  checkDraft(topology, hosts, described);
  // Hosts that run nothing: a name that the lab does not know might be one of somebody's own network.
  for (const { host } of unserved(described))
    if (!hosts.some((known) => answersTo(known, host))) hosts.push({ name: host, wanted: undefined, roles: [] });
  checkLimit('hosts', hosts.length, topology.source);
  const [service, ...others] = clusterServices(cluster);
  const mapped = ({ id, journal, automaticFailover, electionZnode }: Nameservice): MappedService => ({
    nameservice: id,
    journal: journal.name,
    automaticFailover,
    electionZnode,
  });
  return {
    version: 1,
    name: topology.name,
    profile: topology.profile,
    source: topology.source,
    hadoopDir: cluster.conf.dir,
    ...(described.copies === undefined && described.isWritten !== true ? {} : { hasCopies: true }),
    ...mapped(service),
    ...(others.length === 0 ? {} : { others: others.map(mapped) }),
    ...(topology.observers === undefined ? {} : { observers: topology.observers }),
    hosts,
  };
}

/** Names that only a NameNode's further addresses, or ZooKeeper's other files, have: its host answers to them too. */
function aliasesOf(topology: Topology, listed: TopologyHost, { cluster, ensemble }: Described): string[] {
  const { name: host, aliases = [] } = listed;
  const known = (name: string): boolean => topology.hosts.some((other) => sameHost(other.name, name));
  const names = cluster.nameservices
    .flatMap(({ nameNodes }) => nameNodes)
    .filter(({ rpc }) => answersTo(listed, rpc.host))
    .flatMap(({ serviceRpc, lifelineRpc, http, https }) => [serviceRpc, lifelineRpc, http, https])
    .flatMap((address) => (address === undefined ? [] : [address.host.toLowerCase()]));
  for (const server of ensemble.servers)
    if (answersTo(listed, server.host)) names.push(...(server.aliases ?? []).map((name) => name.toLowerCase()));
  const own = sameHost(host, 'localhost') ? LOOPBACK.filter((name) => name !== host.toLowerCase()) : [];
  return [...own, ...new Set([...aliases, ...names].filter((name) => !known(name) && !isWildcard(name)))];
}
