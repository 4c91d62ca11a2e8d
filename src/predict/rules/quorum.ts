/** Rules about majorities: how many ZooKeeper servers and JournalNodes there are, and on which hosts. */
import { basename } from 'node:path';
import { scriptWithServers } from '../../config/generators/server-lines.js';
import { isAddress, isWildcard } from '../../base/host-port.js';
import { isQuorum, type QuorumGroups } from '../../base/quorum.js';
import { resolvesJournalNames } from '../../config/hadoop/later-settings.js';
import { hostKey, sameHost, type HostPort } from '../../config/hadoop/nameservice.js';
import { configuredVoting } from '../../config/quorum-peer-config.js';
import type { Rule, Where } from '../finding.js';
import { controllers, hadoopWhere, zooWhere, type Subject, type ZooServer } from '../subject.js';
import { tlsKeyOf } from './later-releases.js';

const QUORUM = 'ha.zookeeper.quorum';

interface Voter {
  readonly name: string;
  readonly host: string;
  readonly sid?: number;
}

/** Those of zoo.cfg; where there is none, what ha.zookeeper.quorum names. Observers do not vote. */
function voters({ servers, quorum }: Subject): readonly Voter[] {
  if (servers.length > 0)
    return servers
      .filter(({ type }) => type === 'participant')
      .map(({ sid, host }) => ({ name: `server.${sid}`, host, sid }));
  return quorum.map(({ host, port }) => ({ name: `${host}:${port}`, host }));
}

const groupsOf = ({ zoo }: Subject): QuorumGroups | undefined => zoo[0] && configuredVoting(zoo[0].file).groups;

function ensembleWhere({ conf, zoo }: Subject): Where {
  const file = zoo[0]?.file;
  const first = [...(file?.properties.keys() ?? [])].find((key) => key.startsWith('server.'));
  return file === undefined || first === undefined ? hadoopWhere(conf, QUORUM) : zooWhere(file, first);
}

/** Hosts whose loss leaves no quorum, though there are servers enough to lose one. */
function hostsOfMajority(
  nodes: readonly Voter[],
  groups?: QuorumGroups,
): readonly { readonly host: string; readonly nodes: readonly Voter[] }[] {
  if (nodes.length < 3) return [];
  const names = [...new Set(nodes.map(({ host }) => host.toLowerCase()))];
  return names
    .map((host) => ({ host, nodes: nodes.filter((node) => sameHost(node.host, host)) }))
    .filter((found) => !isQuorum({ voters: nodes, groups }, (node) => !found.nodes.includes(node)));
}

function nameNodesOn({ services }: Subject, host: string): readonly string[] {
  return services.flatMap(({ nameNodes }) =>
    nameNodes.filter(({ rpc }) => sameHost(rpc.host, host)).map(({ nameNodeId }) => nameNodeId),
  );
}

const automatic = ({ services }: Subject): boolean => services.some(({ automaticFailover }) => automaticFailover);

/** False with manual failover, and if every ZKFC has another ensemble in a suffixed key. */
const isQuorumUsed = (subject: Subject): boolean =>
  controllers(subject).some(({ config }) => config.quorum === subject.conf.get(QUORUM));

const isSecurePort = (zoo: Subject['zoo'], port: number): boolean =>
  zoo.some(({ file }) => Number(file.properties.get('secureClientPort')?.value) === port);

/** Whether zoo.cfg proves that nothing listens there. An unknown host may be another name of a server. */
function isClosed({ servers, zoo }: Subject, { host, port }: HostPort): boolean {
  const there = servers.filter((server) => sameHost(server.host, host));
  return there.length === 1 && !isSecurePort(zoo, port) && (there[0]!.clientPort ?? port) !== port;
}

/** The journals whose JournalNodes can be counted from the files. */
function journals(subject: Subject): readonly { nodes: readonly HostPort[]; where: Where }[] {
  if (resolvesJournalNames(subject.conf)) return [];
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
    condition: 'zookeeper-without-redundancy',
    look: (subject) => {
      const count = voters(subject).length;
      if (!automatic(subject) || (count !== 1 && count !== 2)) return [];
      return [
        {
          title: count === 1 ? 'there is only one ZooKeeper server' : 'two ZooKeeper servers tolerate no failure',
          where: [ensembleWhere(subject)],
        },
      ];
    },
  },
  {
    id: 'ensemble-even',
    severity: 'note',
    condition: 'even-quorum',
    look: (subject) => {
      const count = voters(subject).length;
      if (count < 4 || count % 2 === 1 || groupsOf(subject) !== undefined) return [];
      return [
        {
          title: `${count} voting ZooKeeper servers tolerate no more failures than ${count - 1}`,
          where: [ensembleWhere(subject)],
          values: { fewer: count - 1, more: count + 1 },
        },
      ];
    },
  },
  {
    id: 'host-carries-ensemble',
    severity: 'error',
    isRehearsed: true,
    condition: 'zookeeper-without-redundancy/shared-host',
    look: (subject) =>
      hostsOfMajority(voters(subject), groupsOf(subject)).map(({ host, nodes }) => {
        const lost = nameNodesOn(subject, host);
        return {
          title: `${host} runs ${nodes.map(({ name }) => name).join(', ')}: losing it loses the ZooKeeper quorum`,
          detail: lost.length > 0 ? `This host also runs ${lost.join(', ')}.` : undefined,
          where: [ensembleWhere(subject)],
          // Without a zoo.cfg, the ensemble may have servers that the ZKFCs do not list.
          mayWork: !isQuorumUsed(subject) || (subject.servers.length === 0 && nodes.length < subject.quorum.length),
          ...(groupsOf(subject) && { condition: 'zookeeper-without-redundancy/weights' as const }),
        };
      }),
  },
  {
    id: 'journal-tolerates-nothing',
    severity: 'warning',
    condition: 'journal-without-redundancy',
    look: (subject) =>
      journals(subject)
        .filter(({ nodes }) => nodes.length < 3)
        .map(({ nodes, where }) => ({
          title: nodes.length === 1 ? 'there is only one JournalNode' : 'two JournalNodes tolerate no failure',
          where: [where],
        })),
  },
  {
    id: 'journal-even',
    severity: 'note',
    condition: 'even-quorum/journal',
    look: (subject) =>
      journals(subject)
        .filter(({ nodes }) => nodes.length >= 4 && nodes.length % 2 === 0)
        .map(({ nodes, where }) => ({
          title: `${nodes.length} JournalNodes tolerate no more failures than ${nodes.length - 1}`,
          where: [where],
          values: { fewer: nodes.length - 1, more: nodes.length + 1 },
        })),
  },
  {
    id: 'host-carries-journal',
    severity: 'error',
    isRehearsed: true,
    condition: 'journal-without-redundancy/shared-host',
    look: (subject) =>
      journals(subject).flatMap(({ nodes, where }) =>
        hostsOfMajority(nodes.map(({ host, port }) => ({ name: `${host}:${port}`, host }))).map((found) => ({
          title: `${found.host} runs ${found.nodes.length} of ${nodes.length} JournalNodes: losing it loses the quorum`,
          where: [where],
        })),
      ),
  },
  {
    id: 'journal-name-vanishes',
    severity: 'warning',
    condition: 'name-resolution/kubernetes',
    look: ({ conf, services }) =>
      services.flatMap(({ id, journal, journalKey }) => {
        const pods = (journal?.nodes ?? []).map(({ host }) => host).filter(isPodName);
        if (pods.length === 0) return [];
        return [
          {
            title: `a failover of ${id} needs the DNS name of every JournalNode pod to resolve`,
            detail:
              `Kubernetes removes the DNS record of a pod, such as ${pods[0]}, when the pod is gone or not ready. A ` +
              'NameNode that is becoming active resolves all JournalNode names, and exits with "Unable to construct ' +
              'journal" if one fails, although a majority is running (HDFS-4957). Losing one node that runs both the ' +
              'active NameNode and a JournalNode is enough.',
            where: [hadoopWhere(conf, journalKey)],
          },
        ];
      }),
  },
  {
    id: 'namenodes-share-host',
    severity: 'error',
    isRehearsed: true,
    condition: 'namenodes-share-host',
    look: ({ conf, services }) =>
      services.flatMap(({ id, nameNodes }) =>
        nameNodes.flatMap((node, index) => {
          const other = nameNodes.slice(0, index).find(({ rpc }) => sameHost(rpc.host, node.rpc.host));
          if (other === undefined) return [];
          return [
            {
              title: `${other.nameNodeId} and ${node.nameNodeId} are both on ${node.rpc.host}`,
              where: [other, node].map((one) => hadoopWhere(conf, `dfs.namenode.rpc-address.${id}.${one.nameNodeId}`)),
              mayWork: isWildcard(node.rpc.host) || nameNodes.some(({ rpc }) => !sameHost(rpc.host, node.rpc.host)),
            },
          ];
        }),
      ),
  },
  {
    id: 'quorum-names-nobody',
    severity: 'error',
    isRehearsed: true,
    condition: 'zookeeper-list-differs',
    look: (subject) => {
      const { conf, quorum, servers, zoo } = subject;
      if (servers.length === 0 || byOtherNames(subject)) return [];
      const reachesNone = isQuorumUsed(subject) && quorum.every((each) => isClosed(subject, each));
      return quorum.flatMap(({ host, port }) => {
        const there = servers.filter((server) => sameHost(server.host, host));
        if (there.some(({ clientPort }) => clientPort === port)) return [];
        if (there.length > 0 && isSecurePort(zoo, port) && tlsKeyOf(subject) !== undefined) return [];
        // Each of several on one host has a copy of the file, with a port of its own.
        if (there.length > 1 && zoo.length === 1) return [];
        const found: ZooServer | undefined = there[0];
        return [
          {
            title:
              found === undefined
                ? `${QUORUM} lists ${host}, which is not a server in zoo.cfg`
                : `${QUORUM} lists ${host}:${port}, but its clientPort is ${found.clientPort ?? 'not set'}`,
            detail: reachesNone
              ? 'No listed address has a server, so the ZKFCs do not start.'
              : 'Unless this address leads to a server, a ZKFC cannot connect to it and tries the others.',
            mayWork: !reachesNone,
            where: [
              hadoopWhere(conf, QUORUM),
              ...(found === undefined
                ? zoo.slice(0, 1).map(({ file }) => zooWhere(file, `server.${servers[0]!.sid}`))
                : [zooWhere(fileOf(zoo, host), 'clientPort')]),
            ],
          },
        ];
      });
    },
  },
  {
    id: 'servers-stand-alone',
    severity: 'error',
    condition: 'zookeeper-standalone',
    look: (subject) => {
      const { conf, quorum, servers, zoo } = subject;
      const alone = zoo.find(({ file }) => file.servers.length === 0);
      const hosts = new Set(quorum.map(({ host }) => hostKey(host)));
      if (alone === undefined || hosts.size < 2) return [];
      const script = scriptWithServers(subject.dir, alone.file.file);
      return [
        {
          title:
            `zoo.cfg lists no servers: ${script === undefined ? '' : `unless ${basename(script)} adds them, `}` +
            `these are ${hosts.size} standalone servers, not an ensemble of ${hosts.size}`,
          detail: 'Each server runs "in standalone mode", independently of the others.',
          where: [zooWhere(alone.file, 'server.1'), hadoopWhere(conf, QUORUM)],
          // If another zoo.cfg lists servers, this one may be unused.
          mayWork: !isQuorumUsed(subject) || servers.length > 0 || script !== undefined,
        },
      ];
    },
  },
  {
    id: 'quorum-leaves-out',
    severity: 'warning',
    condition: 'zookeeper-list-differs',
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
          title: `${QUORUM} omits ${left.map(({ sid, host }) => `server.${sid} (${host})`).join(', ')}`,
          where: [hadoopWhere(conf, QUORUM), zooWhere(fileOf(zoo, left[0]!.host), `server.${left[0]!.sid}`)],
        },
      ];
    },
  },
];

function fileOf(zoo: Subject['zoo'], host: string) {
  return (zoo.find((one) => one.host !== undefined && sameHost(one.host, host)) ?? zoo[0]!).file;
}
