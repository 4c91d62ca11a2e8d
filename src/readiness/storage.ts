/**
 * Finds the roles that cannot take part with what they have stored: unformatted, of another namespace, copied or
 * damaged. It advises erasing a directory only if nothing that a user wrote is lost by that.
 */
import { isQuorum } from '../base/quorum.js';
import type { ConditionRef } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { votingOf } from '../observe/voting.js';
import type { Cluster } from './cluster.js';
import { knownCondition } from './conditions.js';
import { concernOf, problemOf, statementsText, type Cause, type Concern, type Problems } from './problem.js';
import { majorityOf } from './quorum.js';
import { decision, idsOf, repairOf, runOn, type Repair } from './repair.js';
import type { Reason } from './readiness.js';
import {
  bootstrapStep,
  copyJournalStep,
  formatStep,
  lacksEdits,
  prepared,
  sharedEditsStep,
  wipeStep,
} from './storage-steps.js';

/** A Defect is one root cause, with a problem for each role that it keeps out. */
interface Defect {
  readonly id: 'not-formatted' | 'storage-mismatch';
  readonly problems: Problems;
}

const UNFORMATTED: readonly ConditionRef[] = [
  'namenode-not-formatted',
  'journal-storage/not-formatted',
  'election-not-formatted',
];

/** A reason that is only a text says what the role has. */
type Describe = (role: RoleState) => readonly [phrase: string, why: string | Reason];

function defect(roles: readonly RoleState[], describe: Describe, condition: ConditionRef, repair: Repair): Defect[] {
  const [ids, target] = [roles.map(({ id }) => id), idsOf(roles)];
  const phrase = statementsText(roles.map((role) => ({ phrase: describe(role)[0], role: role.id })));
  const cause: Cause = { type: 'storage', target, phrase, role: '', roles: ids, repair };
  const problems = roles.flatMap((role) => {
    const [own, text] = describe(role);
    const why: Reason = typeof text === 'string' ? { role: role.id, verb: 'has', text } : text;
    return problemOf(role, 'failed', own, '', [cause], { why, condition });
  });
  const id = UNFORMATTED.includes(condition) ? 'not-formatted' : 'storage-mismatch';
  return roles.length === 0 ? [] : [{ id, problems }];
}

const namespaceOf = ({ stored }: RoleState): string | undefined => stored?.namespaceId;

const holdersOf = ({ roles }: Cluster, namespaces: (id: string) => boolean): readonly RoleState[] =>
  roles.filter(({ stored }) => stored?.dataOf?.some(namespaces));

/** A NameNode that was formatted while it ran still has the old namespace in memory. */
const runsErased = ({ blockPoolId, stored }: RoleState): boolean =>
  blockPoolId !== undefined && blockPoolId !== stored?.blockPoolId;

const keepOrDiscard = (holders: readonly RoleState[]): Repair =>
  decision(`restore or discard the data on ${idsOf(holders)}`);

/** After a second format, the usual cure is to give up what the first one held. `step` is its next step. */
const withCure = (choice: Repair, step: Repair, discards: string): Repair => ({ ...choice, cure: { step, discards } });

const EARLIER_FILES = 'the files that were written before the last format';

/** Describes a role that lacks `current`, which `owners` have. */
const lacking =
  (owners: string, current: string): Describe =>
  (role) => {
    if (role.stored?.isDamaged) return ['{} {has|have} no valid fsimage', 'no image that matches its checksum'];
    if (namespaceOf(role) === undefined) return ['{} {is|are} not formatted', 'no VERSION file'];
    const evidence = `the namespaceID ${namespaceOf(role)}, and ${owners} have ${current}`;
    return ['{} {has|have} another namespace', evidence];
  };

function nameNodeCondition(role: RoleState): ConditionRef {
  if (role.stored?.isDamaged) return 'image-corrupt';
  return namespaceOf(role) === undefined ? 'namenode-not-formatted' : 'namespace-mismatch/namenode';
}

/** No NameNode has the namespace of a majority of the JournalNodes, so none can become active. */
function withoutNamespace(cluster: Cluster, first: RoleState, journal: string | undefined): readonly Defect[] {
  const [nameNodes, journalNodes] = [cluster.ofKind('namenode'), cluster.ofKind('journalnode')];
  const inMemory = nameNodes.filter(({ files = 0 }) => files > 1);
  const holders = [...new Set([...holdersOf(cluster, () => true), ...inMemory])];
  const step = holders.length > 0 ? keepOrDiscard(holders) : formatStep(cluster, first);
  const owner = nameNodes.find(namespaceOf);
  if (journal !== undefined || owner === undefined)
    return defect(nameNodes, lacking('the JournalNodes', journal ?? ''), nameNodeCondition(owner ?? first), step);
  const others = journalNodes.filter((node) => namespaceOf(node) !== namespaceOf(owner));
  const condition = others.some(namespaceOf) ? 'namespace-mismatch' : 'journal-storage/not-formatted';
  const copy = holders.length > 0 && !journalNodes.some(namespaceOf) ? sharedEditsStep(cluster) : undefined;
  return defect(others, lacking(`the directories of ${owner.id}`, namespaceOf(owner) ?? ''), condition, copy ?? step);
}

function namespaceDefects(cluster: Cluster): readonly Defect[] {
  const [nameNodes, journalNodes] = [cluster.ofKind('namenode'), cluster.ofKind('journalnode')];
  const [first] = nameNodes;
  if (first?.stored === undefined || journalNodes.length === 0) return [];
  const erased = nameNodes.filter(runsErased);
  if (erased.length > 0) return erasedDefects(erased);
  const having = (id: string | undefined): readonly RoleState[] => journalNodes.filter((it) => namespaceOf(it) === id);
  const current = journalNodes.map(namespaceOf).find((id) => id && having(id).length >= majorityOf(journalNodes));
  const sources = nameNodes.filter((it) => current && namespaceOf(it) === current && !it.stored?.isDamaged);
  const intact = sources.filter(({ stored }) => !stored?.hasCorruptImage);
  const choice = intact.length > 0 ? intact : sources;
  const source =
    choice.find((it) => it === cluster.active) ??
    choice.find((it) => !isDown(it)) ??
    choice.find((it) => !lacksEdits(it)) ??
    choice[0];
  if (current === undefined || source === undefined) return withoutNamespace(cluster, first, current);
  const describe = lacking(`${source.id} and the JournalNodes`, current);
  const unlessInUse = (role: RoleState, step: Repair): Repair => {
    const holders = holdersOf(cluster, (id) => id !== current && (id === namespaceOf(role) || id === 'unknown'));
    if (holders.length === 0) return step;
    const isReformatted = namespaceOf(role) !== undefined && namespaceOf(role) !== current;
    const discards = `what ${role.id} has of ${EARLIER_FILES}`;
    return isReformatted ? withCure(keepOrDiscard(holders), step, discards) : keepOrDiscard(holders);
  };
  const standbys = nameNodes.filter((it) => !sources.includes(it));
  return [
    ...standbys.flatMap((it) =>
      defect(
        [it],
        describe,
        nameNodeCondition(it),
        unlessInUse(it, bootstrapStep(cluster, it, source, having(current))),
      ),
    ),
    ...journalNodes
      .filter((it) => namespaceOf(it) !== current)
      .flatMap((it) => {
        const condition = namespaceOf(it) ? 'namespace-mismatch' : 'journal-storage/not-formatted';
        return defect([it], describe, condition, unlessInUse(it, copyJournalStep(cluster, it, having(current))));
      }),
    ...committedTxidDefects(cluster, source),
    ...dataNodeDefects(cluster, source),
  ];
}

const committedAt = ({ txid = '0', unwrittenTxns = '0' }: RoleState): bigint => BigInt(txid) + BigInt(unwrittenTxns);

/**
 * The JournalNodes that know of a committed edit that none of `holders` has. They refuse every writer with a lower
 * committed txid. Unless edits were erased, they are a minority.
 */
export const aheadOf = (
  nodes: readonly RoleState[],
  holders: readonly Pick<RoleState, 'txid'>[],
): readonly RoleState[] => nodes.filter((node) => holders.every(({ txid = '0' }) => BigInt(txid) < committedAt(node)));

/** A NameNode that runs during a format tells the JournalNodes the committed txid of the erased journal. */
function committedTxidDefects(cluster: Cluster, source: RoleState): readonly Defect[] {
  const nodes = cluster.ofKind('journalnode');
  const ahead = aheadOf(nodes, nodes);
  // Old copies of the journal look the same, but have the clusterID of all other roles.
  const clusterIds = new Set(cluster.roles.flatMap(({ stored }) => stored?.clusterId ?? []));
  if (ahead.length < majorityOf(nodes) || clusterIds.size < 2 || nodes.some(({ answers }) => !answers)) return [];
  const holders = holdersOf(cluster, (id) => id === namespaceOf(source));
  const step = prepared(
    cluster,
    { purpose: `${source.id} can be formatted`, stopped: cluster.ofKind('namenode'), running: nodes },
    runOn(source, `Format ${source.id} again, while no NameNode runs.`, 'hdfs namenode -format -force'),
  );
  return defect(
    ahead,
    (node) => [
      '{} {has|have} the committed txid of an earlier format',
      `the committed txid ${committedAt(node)}, but no edit after ${node.txid}`,
    ],
    'namespace-mismatch',
    holders.length > 0 ? withCure(keepOrDiscard(holders), step, 'the edits since the last format') : step,
  );
}

function erasedDefects(erased: readonly RoleState[]): readonly Defect[] {
  const holders = erased.filter(({ files = 2 }) => files > 1);
  const stop = repairOf('stop', erased);
  return defect(
    erased,
    ({ blockPoolId, stored }) => [
      '{} {has|have} been formatted while running',
      `the block pool ${blockPoolId} in memory, and ${stored?.blockPoolId} in its directory`,
    ],
    'namespace-mismatch/namenode',
    holders.length > 0
      ? withCure(decision(`the files in the memory of ${idsOf(holders)} are lost at a restart`), stop, EARLIER_FILES)
      : stop,
  );
}

function dataNodeDefects(cluster: Cluster, { id, stored: { clusterId } = {} }: RoleState): readonly Defect[] {
  const nodes = cluster.ofKind('datanode');
  const foreign = nodes.filter(({ stored }) => (stored?.clusterId ?? clusterId) !== clusterId);
  const withBlocks = foreign.filter(({ stored }) => stored?.dataOf?.length !== 0);
  const own = nodes.filter((node) => !foreign.includes(node));
  const twins = own.filter((a) => a.stored?.uuid && own.some((b) => b !== a && b.stored?.uuid === a.stored?.uuid));
  // One at a time, because the twin may have the only other replica.
  const spares = twins.filter(({ stored }) => stored?.hasOnlyCopy === false);
  // The one that runs goes on serving the blocks.
  const spare = spares.findLast(isDown) ?? spares.at(-1);
  // An empty DataNode takes the clusterID of the first NameNode that answers.
  const others = cluster.ofKind('namenode').filter(({ stored }) => (stored?.clusterId ?? clusterId) !== clusterId);
  const wipe = (reason: string): Repair =>
    prepared(
      cluster,
      { purpose: `the DataNodes get the clusterID of ${id}`, stopped: others },
      wipeStep(cluster, foreign, reason),
    );
  return [
    ...defect(
      foreign,
      (node) => [
        '{} {has|have} the clusterID of an earlier format',
        `the clusterID ${node.stored?.clusterId}, and ${id} has ${clusterId}`,
      ],
      'datanodes-unregistered/cluster-id',
      withBlocks.length > 0
        ? withCure(keepOrDiscard(withBlocks), wipe(''), `the blocks of ${EARLIER_FILES}`)
        : wipe('They hold no blocks.'),
    ),
    ...defect(
      twins,
      (node) => ['{} {has|have} the id of another DataNode', `the datanodeUuid ${node.stored?.uuid}`],
      'datanodes-unregistered/copied',
      spare === undefined
        ? keepOrDiscard(twins)
        : wipeStep(cluster, [spare], 'Other DataNodes have all of its blocks.'),
    ),
  ];
}

function zooKeeperDefects(cluster: Cluster): readonly Defect[] {
  const servers = cluster.ofKind('zookeeper');
  const damaged = servers.filter(({ exit, stored }) => {
    const isUnreadable = ['zookeeper-storage', 'zookeeper-storage/corrupt', 'zookeeper-storage/no-snapshot'];
    return stored?.isEmpty === false && isUnreadable.includes(exit?.condition ?? '');
  });
  const intact = servers.filter((server) => !damaged.includes(server));
  const step = isQuorum(votingOf(servers), (server) => intact.includes(server))
    ? wipeStep(cluster, damaged, 'The other servers have its data.', intact)
    : keepOrDiscard(damaged);
  const condition = knownCondition(damaged[0]?.exit?.condition) ?? 'zookeeper-storage';
  const describe: Describe = ({ id, exit }) => [
    '{} {has|have} damaged data',
    { role: id, verb: 'aborted', text: exit?.summary ?? '' },
  ];
  return [...defect(damaged, describe, condition, step), ...electionDefects(cluster)];
}

function electionDefects(cluster: Cluster): readonly Defect[] {
  const zkfcs = cluster.ofKind('zkfc');
  const [first] = zkfcs;
  if (cluster.service.electionMissing !== true || cluster.isWatched || first === undefined) return [];
  // ZooKeeper refuses a client that has seen more transactions than it has.
  const refused = zkfcs.filter(({ inElection, hasSession }) => inElection && hasSession === false);
  const format = runOn(first, 'Create the election znode.', 'hdfs zkfc -formatZK -nonInteractive');
  return defect(
    zkfcs,
    () => ['ZooKeeper is not formatted', { text: `The parent znode ${cluster.map.electionZnode} does not exist` }],
    'election-not-formatted',
    prepared(cluster, { purpose: 'ZooKeeper can be formatted', stopped: refused }, format),
  );
}

const found = new WeakMap<Cluster, readonly Defect[]>();

function defectsOf(cluster: Cluster): readonly Defect[] {
  const defects = found.get(cluster) ?? [...namespaceDefects(cluster), ...zooKeeperDefects(cluster)];
  found.set(cluster, defects);
  return defects;
}

/** Why this role cannot take part, or should not be started, until storage has been repaired. */
export function storageProblems(cluster: Cluster, role: RoleState): Problems {
  const problems = defectsOf(cluster).flatMap((each) => each.problems);
  const erased = role.kind === 'namenode' && isDown(role) ? cluster.roles.find(runsErased) : undefined;
  return problems.filter((each) => each.role === (erased ?? role).id).slice(0, 1);
}

/** The root causes themselves. What they mean for a failover is in the findings that share them. */
export const storageConcerns = (cluster: Cluster): readonly Concern[] =>
  defectsOf(cluster).flatMap(({ id, problems }) => {
    const blocksWrites = problems.some(({ role }) => role === cluster.active?.id);
    return concernOf(id, problems, { blocksWrites, limit: blocksWrites ? undefined : 'degraded', isOverview: true });
  });
