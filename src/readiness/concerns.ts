/** Everything on which one nameservice's verdict depends: the requirements of a takeover, and its present state. */
import type { ClusterState, RoleState } from '../observe/cluster-state.js';
import { activeConcerns } from './active.js';
import type { Cluster } from './cluster.js';
import { countRisks, hasCountedDataNodes } from './data-node-counts.js';
import { dataNodeRisks, writePathConcerns } from './data-nodes.js';
import { refusalConcerns, settingConcerns } from './differing-settings.js';
import { fencingRisks } from './fencing.js';
import { journalNodesOf } from './journal-lists.js';
import { kerberosConcerns } from './kerberos.js';
import { labFileConcerns } from './lab-files.js';
import { CLUSTER, concernOf, doubtOf, hasFailed, isUsable, problemOf, unchecked, unverified } from './problem.js';
import type { Concern, Need, Problems } from './problem.js';
import { act, advise, type Repair } from './repair.js';
import { isObserver, lagConcerns, observerConcerns } from './standby.js';
import { storageConcerns } from './storage.js';
import { unseenLinks } from './unseen-links.js';
import { blindSpots, jmxConcerns } from './watched.js';

export interface ServiceConcerns {
  /** These are reported before and after the requirements of the takeover. */
  readonly before: readonly Concern[];
  readonly after: readonly Concern[];
  /** Undefined if the cluster is too far from one for its requirements to help. */
  readonly takeover?: Need;
}

const failure = (phrase: string, evidence: string, repair: Repair): Problems =>
  problemOf(CLUSTER, 'failed', phrase, evidence, repair);

/** The one finding that makes all others pointless, if there is one. */
function overridingConcerns(cluster: Cluster, { undiscovered }: ClusterState): readonly Concern[] {
  // One NameNode that is down says nothing about the others.
  const other = act("Specify another NameNode's web address, or the configuration directory, which names all.");
  if (undiscovered !== undefined) return concernOf('no-active', doubtOf(undiscovered, other));
  const { length } = cluster.ofKind('namenode');
  const isStopped = cluster.roles.every(({ state }) => state === 'stopped' || state === 'dead');
  if (isStopped && cluster.isWatched) {
    const evidence = 'Every connection from this machine was refused, or had no route.';
    const problems = failure('no daemon accepts connections', evidence, advise('namenode-unreachable'));
    return concernOf('no-active', problems, { names: { namenode: 'any NameNode' }, blocksWrites: true });
  }
  // `up` formats a new lab, but does not repair one.
  const isNew = cluster.roles.every(({ stored }) => stored?.namespaceId === undefined);
  const startsWhole = isNew ? !cluster.isByHand : storageConcerns(cluster).length === 0;
  if ((cluster.isByHand && length === 0) || (isStopped && cluster.faults.length === 0 && startsWhole)) {
    const problems = failure('the cluster is not running', 'Every process is down.', advise('no-active/stopped', 'up'));
    return concernOf('no-active', problems, { blocksWrites: true });
  }
  if (length > 1 || cluster.active === undefined) return [];
  const repair = advise('no-standby/not-configured');
  return concernOf('no-standby', failure('no standby is configured', 'The configuration has one NameNode.', repair));
}

/** The standbys that are closest to a takeover, and have no known obstacle. */
export function successorsOf(cluster: Cluster, takeover: Need | undefined): readonly RoleState[] {
  const candidates = takeover?.parts.find(({ name }) => name === 'successor')?.parts ?? [];
  const closest = candidates.some(isUsable) ? candidates.filter(isUsable) : candidates.filter((it) => !hasFailed(it));
  return closest.flatMap(({ roles }) => cluster.role(roles[0]) ?? []);
}

export function concernsOf(cluster: Cluster, state: ClusterState): ServiceConcerns {
  const files = labFileConcerns(state, cluster.map.nameservice);
  const overriding = overridingConcerns(cluster, state);
  if (overriding.length > 0) return { before: [...files, ...overriding], after: [] };
  const { former } = cluster.world;
  const ofStandbys = cluster.standbys.flatMap((standby) => [
    ...(former && cluster.map.automaticFailover ? fencingRisks(cluster, standby, former) : []),
    ...lagConcerns(cluster, standby),
    ...dataNodeRisks(cluster, standby),
    ...countRisks(cluster, standby),
    ...refusalConcerns(cluster, standby),
  ]);
  const [nameNodes, takeover] = [cluster.ofKind('namenode'), cluster.needs.takeover('serving')];
  return {
    before: [...files, ...jmxConcerns(cluster), ...kerberosConcerns(cluster), ...activeConcerns(cluster)],
    takeover,
    after: [
      ...ofStandbys,
      ...nameNodes.filter(isObserver).flatMap((observer) => observerConcerns(cluster, observer)),
      ...writePathConcerns(cluster),
      ...storageConcerns(cluster),
      ...(nameNodes.length > 1 ? [...modeConcerns(cluster), ...missingEvidence(cluster)] : []),
      ...settingConcerns(cluster),
      ...successorsOf(cluster, takeover).flatMap((standby) => unseenLinks(cluster, standby)),
      ...blindSpots(cluster),
    ],
  };
}

/** A requirement holds if the cluster has none of its roles, which may only mean that none is known. */
function missingEvidence(cluster: Cluster): readonly Concern[] {
  const { isWatched, active, world, standbys } = cluster;
  const none = isWatched
    ? 'no JournalNode is known from dfs.namenode.shared.edits.dir'
    : 'the shared edits are not on JournalNodes';
  const open = BigInt(active?.openSegment?.firstTxid ?? 0);
  const behind = standbys.filter(({ txid }) => isWatched && txid !== undefined && BigInt(txid) + 1n < open);
  const hasServers = !world.isAutomatic || world.voters.length > 0 || world.ensemble.isFollowed;
  const hasDataNodes = world.dataNodes.length > 0 || hasCountedDataNodes(cluster);
  return [
    ...(journalNodesOf(cluster).length === 0
      ? unverified('journal-quorum', none)
      : unchecked('edits-gap', 'whether the stored edits can be read and applied')),
    ...behind.flatMap(({ id }) => unchecked('edits-gap', `whether the JournalNodes have all edits that ${id} needs`)),
    ...(hasServers ? [] : unverified('zookeeper-quorum', 'no ZooKeeper server is observed')),
    ...(hasDataNodes ? [] : unchecked('no-datanode', 'block storage: no DataNode is observed')),
  ];
}

/** A client's configuration may omit automatic failover, so in a watched cluster the NameNodes' settings decide. */
function modeConcerns(cluster: Cluster): readonly Concern[] {
  const { automaticFailover } = cluster.map;
  const modes = cluster.isWatched
    ? cluster.ofKind('namenode').flatMap((each) => each.automaticFailover ?? [])
    : [automaticFailover];
  const [evidence, repair] = ['dfs.ha.automatic-failover.enabled is false.', advise('automatic-failover-off')];
  if (modes.length > 0 && !modes.includes(true))
    return concernOf('manual-failover', failure('failover is manual', evidence, repair), {
      repair,
      condition: repair.remedyOf,
    });
  if (automaticFailover && !modes.includes(false)) return [];
  const summary = modes.includes(false)
    ? 'the NameNodes disagree on dfs.ha.automatic-failover.enabled'
    : 'ZooKeeper and the ZKFCs were not read: these files do not enable automatic failover';
  return unverified('manual-failover', summary);
}
