/**
 * A Hadoop configuration as the cluster that it describes: nameservices, their NameNodes with every address, the
 * JournalNodes, ZooKeeper, failover. Made once from what was read once, frozen, and never changed; where each value
 * stands, `conf.sourceOf` tells. Mirrors org.apache.hadoop.hdfs.DFSUtil and HAUtil.
 */
import { LabError } from '../../base/errors.js';
import type { Configuration } from './contract.js';
import { exampleJournal, hostsNamedIn } from './examples.js';
import { refuseUnsupported } from './keys-refused.js';
import type { LoadedConfiguration } from './load.js';
import {
  keySet,
  nameNodeIds,
  nameNodesOf,
  nameserviceIdOf,
  nameserviceIds,
  ownNameserviceIds,
  parseHostPort,
  parseQuorumJournal,
  sameHost,
  zooKeeperQuorum,
  type HostPort,
  type NameNodeAddress,
} from './nameservice.js';

export interface ClusterNameNode extends NameNodeAddress {
  /** Where its ZKFC listens. */
  readonly zkfcPort: number;
}

export interface Nameservice {
  readonly id: string;
  /** In the order of dfs.ha.namenodes; one without HA. */
  readonly nameNodes: readonly ClusterNameNode[];
  /** Without nodes where there is no HA. */
  readonly journal: { readonly name: string; readonly nodes: readonly HostPort[] };
  readonly automaticFailover: boolean;
  /** Where the election's nodes lie, below the chroot of ha.zookeeper.quorum. */
  readonly electionZnode: string;
}

export interface HadoopCluster {
  readonly conf: LoadedConfiguration;
  /** Those with HA that are this cluster's own, not merely known to its clients. */
  readonly nameservices: readonly Nameservice[];
  /** ha.zookeeper.quorum; empty where it is not set, which only automatic failover minds. */
  readonly quorum: readonly HostPort[];
  /** Every JournalNode listens there. */
  readonly journalHttpPort: number;
  readonly dataNodes: DataNodes;
}

/** What all DataNodes have in common. */
export interface DataNodes {
  /** dfs.datanode.address: data transfer. */
  readonly port: number;
  readonly ipcPort: number;
  readonly httpPort: number;
}

/** Throws LabError `BAD_CONFIG`, `UNSUPPORTED` naming file, line and key. */
export function hadoopCluster(conf: LoadedConfiguration): HadoopCluster {
  refuseUnsupported(conf);
  const nameservices = ownNameserviceIds(conf).map((id) => nameserviceOf(conf, id));
  const asked = conf.get('ha.zookeeper.quorum') ?? '';
  const automatic = nameservices.find(({ automaticFailover }) => automaticFailover);
  const wanted = automatic && keySet(conf, 'dfs.ha.automatic-failover.enabled', automatic.id);
  return Object.freeze({
    conf,
    nameservices: Object.freeze(nameservices),
    quorum: Object.freeze(asked === '' && !automatic ? [] : zooKeeperQuorum(conf, wanted)),
    journalHttpPort: portOf(conf, 'dfs.journalnode.http-address', 8480),
    dataNodes: Object.freeze({
      port: portOf(conf, 'dfs.datanode.address', 9866),
      ipcPort: portOf(conf, 'dfs.datanode.ipc.address', 9867),
      httpPort: portOf(conf, 'dfs.datanode.http.address', 9864),
    }),
  });
}

function portOf(conf: Configuration, key: string, fallback: number): number {
  return parseHostPort(conf.get(key) ?? `0.0.0.0:${fallback}`, fallback, `${conf.sourceOf(key)}: ${key}`).port;
}

/** The nameservices of a cluster, one at least. Throws LabError `BAD_CONFIG` where there is none. */
export function clusterServices({ conf, nameservices }: HadoopCluster): readonly [Nameservice, ...Nameservice[]] {
  const [first, ...others] = nameservices;
  if (first !== undefined) return [first, ...others];
  nameserviceIdOf(conf); // says what is missing
  throw new LabError('BAD_CONFIG', `${conf.sourceOf('dfs.nameservices')}: no nameservice has NameNodes`);
}

/** The JournalNodes of all nameservices, each once. */
export function journalNodesOf({ nameservices }: HadoopCluster): readonly HostPort[] {
  const all = nameservices.flatMap(({ journal }) => journal.nodes);
  return all.filter(({ host, port }, index) => {
    const first = all.findIndex((other) => sameHost(other.host, host) && other.port === port);
    return first === index;
  });
}

function nameserviceOf(conf: LoadedConfiguration, id: string): Nameservice {
  const withHa = nameNodeIds(conf, id).length > 1;
  // First what every file of the cluster has: a copy whose addresses were taken out lacks the rest as well.
  const nameNodes = nameNodesOf(conf, id);
  const journal = withHa ? sharedEdits(conf, id) : ownJournal(conf, id);
  return Object.freeze({
    id,
    nameNodes: Object.freeze(
      nameNodes.map((address) => Object.freeze({ ...address, zkfcPort: zkfcPortOf(conf, id, address.nameNodeId) })),
    ),
    journal: Object.freeze(journal),
    automaticFailover: withHa && conf.getBoolean(keySet(conf, 'dfs.ha.automatic-failover.enabled', id)),
    electionZnode: electionZnodeOf(conf, id),
  });
}

export function electionZnodeOf(conf: Configuration, id: string): string {
  const parent = conf.getText(keySet(conf, 'ha.zookeeper.parent-znode', id)) ?? '/hadoop-ha';
  const chroot = /\/.*$/.exec(conf.get('ha.zookeeper.quorum') ?? '')?.[0] ?? '';
  return `${chroot.replace(/\/+$/, '')}${parent.replace(/\/*$/, '/')}${id}`;
}

export function zkfcPortOf(conf: LoadedConfiguration, nameserviceId: string, nameNodeId: string): number {
  const key = keySet(conf, 'dfs.ha.zkfc.port', nameserviceId, nameNodeId);
  const port = conf.getInt(key);
  if (port < 1 || port > 65_535) {
    throw new LabError('BAD_CONFIG', `${conf.sourceOf(key)}: ${key}: ${port} is not a port`, {
      remedy: 'a port is 1 to 65535',
    });
  }
  return port;
}

/** Without HA: the edits are the NameNode's own. */
const NO_JOURNAL: Nameservice['journal'] = Object.freeze({ name: '', nodes: Object.freeze([]) });

/** A NameNode alone may leave its edits to JournalNodes, too. Throws LabError `BAD_CONFIG`. */
function ownJournal(conf: Configuration, id: string): Nameservice['journal'] {
  const none = sharedEdits(conf, id);
  const key = keySet(conf, 'dfs.namenode.edits.dir', id, nameNodeIds(conf, id)[0]);
  const text = conf.getList(key).find((each) => each.startsWith('qjournal://'));
  if (text === undefined) return none;
  const { journal, nodes } = parseQuorumJournal(text, `${conf.sourceOf(key)}: ${key}`);
  return { name: journal, nodes: Object.freeze(nodes) };
}

/** Throws LabError `BAD_CONFIG` where the shared edits are none, or no quorum journal. */
export function sharedEdits(conf: Configuration, nameserviceId: string): Nameservice['journal'] {
  const nameNodes = nameNodeIds(conf, nameserviceId);
  const [first] = nameNodes;
  const key = keySet(conf, 'dfs.namenode.shared.edits.dir', nameserviceId, first);
  const text = conf.get(key);
  if (nameNodes.length < 2) {
    if (!text) return NO_JOURNAL;
    throw new LabError(
      'BAD_CONFIG',
      `${conf.sourceOf(key)}: ${key}: a shared edits dir must not be specified if HA is not enabled`,
      {
        remedy:
          nameserviceId === ''
            ? 'Set dfs.nameservices and list its NameNodes in dfs.ha.namenodes.<nameservice>, or remove this key.'
            : `List at least two NameNodes in dfs.ha.namenodes.${nameserviceId}, or remove this key.`,
      },
    );
  }
  if (text === undefined) {
    throw new LabError(
      'BAD_CONFIG',
      `${conf.sourceOf('dfs.nameservices')}: dfs.namenode.shared.edits.dir is not set for nameservice ${nameserviceId}`,
      {
        remedy:
          `set it to ${exampleJournal(hostsNamedIn(conf), nameserviceId)}` +
          (nameserviceIds(conf).length > 1
            ? `, or, if ${nameserviceId} belongs to another cluster, list this cluster's nameservices in ` +
              'dfs.internal.nameservices'
            : ''),
      },
    );
  }
  const { journal, nodes } = parseQuorumJournal(text, `${conf.sourceOf(key)}: ${key}`);
  return { name: journal, nodes: Object.freeze(nodes) };
}
