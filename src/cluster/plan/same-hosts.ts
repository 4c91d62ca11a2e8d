/**
 * ZooKeeper's hosts where zoo.cfg calls them by other names than ha.zookeeper.quorum does: by address here and by name
 * there. A real host answers to both; of a lab's host one becomes the name, and the other a further name.
 */
import { ownFile, type Ensemble } from '../../config/ensemble.js';
import { journalNodesOf, type HadoopCluster } from '../../config/hadoop/cluster.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import { formAmong } from '../../config/host-forms.js';

/** A server takes the quorum's form of its name, short or full. */
function inQuorumsForm(ensemble: Ensemble, { quorum }: HadoopCluster): Ensemble {
  const servers = ensemble.servers.map((server) => {
    const host = formAmong(server.host, quorum);
    return host === server.host ? server : { ...server, host, aliases: [server.host, ...(server.aliases ?? [])] };
  });
  return { ...ensemble, servers };
}

/** As many as the quorum names, and none by the same name: then they are the same, in that order. */
export function withSameHosts(written: Ensemble, cluster: HadoopCluster): Ensemble {
  const ensemble = inQuorumsForm(written, cluster);
  const { servers, source, warnings } = ensemble;
  const { quorum } = cluster;
  const strangers =
    servers.length === quorum.length &&
    servers.every(({ host, clientPort }, at) => {
      return clientPort === quorum[at]!.port && !quorum.some((other) => sameHost(other.host, host));
    });
  if (servers.length === 0 || !strangers) return ensemble;
  const others = [
    ...journalNodesOf(cluster),
    ...cluster.nameservices.flatMap((each) => each.nameNodes.map((n) => n.rpc)),
  ];
  const isOthers = (name: string): boolean => others.some(({ host }) => sameHost(host, name));
  const byQuorum = !servers.some(({ host }) => isOthers(host));
  if (!byQuorum && quorum.some(({ host }) => isOthers(host))) return ensemble;
  const pairs = servers.map(({ host }, at) => `${host} is ${quorum[at]!.host}`).join(', ');
  const own = ensemble.own.map((file) => {
    const at = servers.findIndex(({ host, sid }) => ownFile(ensemble.own, host, sid) === file);
    return { ...file, host: (byQuorum && quorum[at]?.host) || file.host };
  });
  return {
    ...ensemble,
    own,
    servers: servers.map((server, at) => {
      const named = quorum[at]!.host;
      const [host, other] = byQuorum ? [named, server.host] : [server.host, named];
      return { ...server, host, aliases: [other, ...(server.aliases ?? [])] };
    }),
    warnings: [
      ...warnings,
      `${source} and ha.zookeeper.quorum name the ZooKeeper hosts differently; assuming that ${pairs}`,
    ],
  };
}
