/** Rules about majorities: how many ZooKeeper servers and JournalNodes there are, and on which hosts. */
import { isAddress, isWildcard } from '../../base/host-port.js';
import { sameHost, type HostPort } from '../../config/hadoop/nameservice.js';
import type { Rule, Where } from '../finding.js';
import { hadoopWhere, zooWhere, type Subject, type ZooServer } from '../subject.js';

const QUORUM = 'ha.zookeeper.quorum';

interface Voter {
  readonly name: string;
  readonly host: string;
}

/** Those of zoo.cfg; where there is none, what ha.zookeeper.quorum names. Observers do not vote. */
function voters({ servers, quorum }: Subject): readonly Voter[] {
  if (servers.length > 0)
    return servers
      .filter(({ type }) => type === 'participant')
      .map(({ sid, host }) => ({ name: `server.${sid}`, host }));
  return quorum.map(({ host, port }) => ({ name: `${host}:${port}`, host }));
}

function ensembleWhere({ conf, zoo }: Subject): Where {
  const file = zoo[0]?.file;
  const first = [...(file?.properties.keys() ?? [])].find((key) => key.startsWith('server.'));
  return file === undefined || first === undefined ? hadoopWhere(conf, QUORUM) : zooWhere(file, first);
}

/** Hosts whose loss leaves no majority, though there are servers enough to lose one. */
function hostsOfMajority(
  nodes: readonly Voter[],
): readonly { readonly host: string; readonly nodes: readonly Voter[] }[] {
  if (nodes.length < 3) return [];
  const names = [...new Set(nodes.map(({ host }) => host.toLowerCase()))];
  const majority = Math.floor(nodes.length / 2) + 1;
  return names
    .map((host) => ({ host, nodes: nodes.filter((node) => sameHost(node.host, host)) }))
    .filter((found) => nodes.length - found.nodes.length < majority);
}

function nameNodesOn({ services }: Subject, host: string): readonly string[] {
  return services.flatMap(({ nameNodes }) =>
    nameNodes.filter(({ rpc }) => sameHost(rpc.host, host)).map(({ nameNodeId }) => nameNodeId),
  );
}

const automatic = ({ services }: Subject): boolean => services.some(({ automaticFailover }) => automaticFailover);

function journals(subject: Subject): readonly { nodes: readonly HostPort[]; where: Where }[] {
  return subject.services.flatMap(({ journal, journalKey }) =>
    journal === undefined ? [] : [{ nodes: journal.nodes, where: hadoopWhere(subject.conf, journalKey) }],
  );
}

/** By address here and by name there: whether they are the same only the network knows. */
function byOtherNames({ quorum, servers }: Subject): boolean {
  const allAddresses = (hosts: readonly { readonly host: string }[]): boolean =>
    hosts.every(({ host }) => isAddress(host));
  return (
    allAddresses(quorum) !== allAddresses(servers) &&
    !quorum.some(({ host }) => servers.some((server) => sameHost(server.host, host)))
  );
}

/**
 * Whether this is the name of a StatefulSet's pod: `pod-0.service.namespace.svc...`, or `pod-0.service` where the
 * service is recognizably named after the pods. `service.namespace.svc...` names a Service, which outlives its pods.
 */
function isPodName(host: string): boolean {
  const [pod = '', service = '', third, fourth] = host.toLowerCase().split('.');
  const set = /^(.+)-\d+$/.exec(pod)?.[1];
  if (set === undefined || third === 'svc') return false;
  return fourth === 'svc' || (third === undefined && (service.startsWith(set) || service.endsWith('-headless')));
}

export const QUORUM_RULES: readonly Rule[] = [
  {
    id: 'ensemble-tolerates-nothing',
    severity: 'warning',
    look: (subject) => {
      const count = voters(subject).length;
      if (!automatic(subject) || (count !== 1 && count !== 2)) return [];
      return [
        {
          title: count === 1 ? 'there is only one ZooKeeper server' : 'two ZooKeeper servers tolerate no failure',
          why:
            'When one is lost there is no majority, no lock can be taken, and no failover happens. HDFS itself goes ' +
            'on, until its active NameNode is lost too, which is certain if both are on one host.',
          where: [ensembleWhere(subject)],
          remedy: 'run three servers on three hosts: the least that tolerate a loss',
        },
      ];
    },
  },
  {
    id: 'ensemble-even',
    severity: 'note',
    look: (subject) => {
      const count = voters(subject).length;
      if (count < 4 || count % 2 === 1) return [];
      return [
        {
          title: `${count} voting ZooKeeper servers tolerate no more losses than ${count - 1}`,
          why: 'A majority of an even number is larger: one server more must answer, and none more may be lost.',
          where: [ensembleWhere(subject)],
          remedy: `run ${count - 1} or ${count + 1} servers, or make one an observer`,
        },
      ];
    },
  },
  {
    id: 'host-carries-ensemble',
    severity: 'error',
    look: (subject) =>
      hostsOfMajority(voters(subject)).map(({ host, nodes }) => {
        const lost = nameNodesOn(subject, host);
        return {
          title: `${host} carries ${nodes.map(({ name }) => name).join(', ')}: the majority of ZooKeeper goes with it`,
          why:
            lost.length > 0
              ? `When this host is lost, so are ${lost.join(', ')} and the means to elect another: nobody takes over.`
              : 'When this host is lost no failover happens any more.',
          where: [ensembleWhere(subject)],
          remedy: 'give each ZooKeeper server a host of its own',
        };
      }),
  },
  {
    id: 'journal-tolerates-nothing',
    severity: 'warning',
    look: (subject) =>
      journals(subject)
        .filter(({ nodes }) => nodes.length < 3)
        .map(({ nodes, where }) => ({
          title: nodes.length === 1 ? 'there is only one JournalNode' : 'two JournalNodes tolerate no failure',
          why:
            'Every edit must be on a majority. When one is lost the active NameNode aborts within the write ' +
            'timeout, and no other can become active: HDFS is down until the JournalNode is back.',
          where: [where],
          remedy: 'run three JournalNodes on three hosts: the least that tolerate a loss',
        })),
  },
  {
    id: 'journal-even',
    severity: 'note',
    look: (subject) =>
      journals(subject)
        .filter(({ nodes }) => nodes.length >= 4 && nodes.length % 2 === 0)
        .map(({ nodes, where }) => ({
          title: `${nodes.length} JournalNodes tolerate no more losses than ${nodes.length - 1}`,
          why: 'A majority of an even number is larger, and every edit waits for one acknowledgement more.',
          where: [where],
          remedy: `run ${nodes.length - 1} or ${nodes.length + 1}`,
        })),
  },
  {
    id: 'host-carries-journal',
    severity: 'error',
    look: (subject) =>
      journals(subject).flatMap(({ nodes, where }) =>
        hostsOfMajority(nodes.map(({ host, port }) => ({ name: `${host}:${port}`, host }))).map((found) => ({
          title: `${found.host} carries ${found.nodes.length} of ${nodes.length} JournalNodes: a majority goes with it`,
          why: 'When this host is lost nobody can write an edit, and no NameNode can become active.',
          where: [where],
          remedy: 'give each JournalNode a host of its own',
        })),
      ),
  },
  {
    id: 'journal-name-vanishes',
    severity: 'warning',
    look: ({ conf, services }) =>
      services.flatMap(({ id, journal, journalKey }) => {
        const pods = (journal?.nodes ?? []).map(({ host }) => host).filter(isPodName);
        if (pods.length === 0) return [];
        return [
          {
            title: `a failover of ${id} needs the DNS name of every JournalNode pod to resolve`,
            why:
              `Kubernetes removes the DNS record of a pod, such as ${pods[0]}, when the pod is gone or not ready. A ` +
              'NameNode that is becoming active resolves all JournalNode names, and exits with "Unable to construct ' +
              'journal" if one fails, although a majority is running (HDFS-4957). Losing one node that runs both the ' +
              'active NameNode and a JournalNode is enough.',
            where: [hadoopWhere(conf, journalKey)],
            remedy:
              'give each JournalNode its own ClusterIP Service and use those names here (publishNotReadyAddresses ' +
              'helps only while the pod exists); rehearse it with halab drill run journalnode-name-vanishes',
          },
        ];
      }),
  },
  {
    id: 'namenodes-share-host',
    severity: 'error',
    look: ({ conf, services }) =>
      services.flatMap(({ id, nameNodes }) =>
        nameNodes.flatMap((node, index) => {
          const other = nameNodes.slice(0, index).find(({ rpc }) => sameHost(rpc.host, node.rpc.host));
          if (other === undefined) return [];
          return [
            {
              title: `${other.nameNodeId} and ${node.nameNodeId} are both on ${node.rpc.host}`,
              why: 'When this host is lost both are: there is nobody to take over.',
              where: [other, node].map((one) => hadoopWhere(conf, `dfs.namenode.rpc-address.${id}.${one.nameNodeId}`)),
              remedy: 'give each NameNode a host of its own',
            },
          ];
        }),
      ),
  },
  {
    id: 'quorum-names-nobody',
    severity: 'error',
    look: (subject) => {
      const { conf, quorum, servers, zoo } = subject;
      if (servers.length === 0 || byOtherNames(subject)) return [];
      return quorum.flatMap(({ host, port }) => {
        const there = servers.filter((server) => sameHost(server.host, host));
        if (there.some(({ clientPort }) => clientPort === port)) return [];
        // Each of several on one host has a copy of the file, with a port of its own.
        if (there.length > 1 && zoo.length === 1) return [];
        const found: ZooServer | undefined = there[0];
        return [
          {
            title:
              found === undefined
                ? `${QUORUM} names ${host}, which is no server of zoo.cfg`
                : `${QUORUM} says ${host}:${port}, but its clientPort is ${found.clientPort ?? 'not set'}`,
            why:
              'A ZKFC that tries this address finds nobody. With the others alive it goes on to them; when they are ' +
              'the ones that are lost it has no session, and no part in a failover.',
            where: [
              hadoopWhere(conf, QUORUM),
              ...(found === undefined
                ? zoo.slice(0, 1).map(({ file }) => zooWhere(file, `server.${servers[0]!.sid}`))
                : [zooWhere(fileOf(zoo, host), 'clientPort')]),
            ],
            remedy: 'make ha.zookeeper.quorum and zoo.cfg agree: host and clientPort of every server',
          },
        ];
      });
    },
  },
  {
    id: 'servers-stand-alone',
    severity: 'error',
    look: ({ conf, quorum, zoo }) => {
      const alone = zoo.find(({ file }) => file.servers.length === 0);
      const hosts = new Set(quorum.map(({ host }) => host.toLowerCase()));
      if (alone === undefined || hosts.size < 2) return [];
      return [
        {
          title: `${hosts.size} ZooKeepers of one server each, not one of ${hosts.size}: zoo.cfg names no servers`,
          why:
            'Each server runs "in standalone mode" and knows nothing of the others. Every ZKFC may win the election ' +
            'at another one: both NameNodes become active, and the journal ends one of them again and again.',
          where: [zooWhere(alone.file, 'server.1'), hadoopWhere(conf, QUORUM)],
          remedy:
            'name all of them in every zoo.cfg, a line server.N=host:2888:3888 each, and write the N of each into ' +
            'its dataDir/myid',
        },
      ];
    },
  },
  {
    id: 'quorum-leaves-out',
    severity: 'warning',
    look: (subject) => {
      const { conf, quorum, servers, zoo } = subject;
      if (quorum.length === 0 || byOtherNames(subject)) return [];
      const left = servers.filter(
        ({ host, clientPort }) =>
          clientPort !== undefined && !isWildcard(host) && !quorum.some((named) => sameHost(named.host, host)),
      );
      if (left.length === 0) return [];
      return [
        {
          title: `${QUORUM} leaves out ${left.map(({ sid, host }) => `server.${sid} (${host})`).join(', ')}`,
          why: 'ZKFCs never try it. When those that are named are lost, they have no session though ZooKeeper serves.',
          where: [hadoopWhere(conf, QUORUM), zooWhere(fileOf(zoo, left[0]!.host), `server.${left[0]!.sid}`)],
          remedy: `name every server in ${QUORUM}`,
        },
      ];
    },
  },
];

function fileOf(zoo: Subject['zoo'], host: string) {
  return (zoo.find((one) => one.host !== undefined && sameHost(one.host, host)) ?? zoo[0]!).file;
}
