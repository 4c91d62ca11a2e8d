/**
 * The NameNode's MBeans, by Hadoop's names and attributes: what Hadoop's page, `hdfs jmxget` and the usual exporters
 * read. Mirrors NameNodeMXBean, NameNodeStatusMXBean, FSNamesystemMBean and the metrics of FSNamesystem.
 */
import type { HaState } from '../../base/events.js';
import { HADOOP_REVISION, HADOOP_VERSION } from '../../base/versions.js';
import type { LoggerStatus } from '../../journal/writer/api.js';
import type { Bean, Composite } from '../../wire/http/jmx.js';
import { processBeans } from '../../wire/http/process-beans.js';
import type { Rate } from '../../wire/hadoop/rpc/server-metrics.js';
import { rpcBeans } from '../../wire/http/rpc-beans.js';
import { corruptFiles } from '../blocks/corrupt-files.js';
import type { NameNodeCore } from '../core.js';
import { stateText } from '../ha/operation-category.js';
import { enabledPolicies } from '../namespace/erasure-coding.js';
import { pathOf, type InodeDirectory } from '../namespace/inode.js';
import { SNAPSHOT_QUOTA, snapshotPath } from '../namespace/snapshots.js';
import { STORAGE_TYPES } from '../namespace/storage-policies.js';
import { ecTopologyResult } from '../rpc/ec-topology.js';
import { countsOf, type Counts } from './counts.js';
import { dataNodeAttributes } from './data-node-beans.js';
import { bean, nameSystemBeans } from './name-system-beans.js';
import { startupAttributes } from './startup-progress.js';

const FS_NAMESYSTEM = 'org.apache.hadoop.hdfs.server.namenode.FSNamesystem';

type Attributes = Bean['attributes'];

/** `images`: what of them was sent and taken, by NameNodeMetrics' names. */
export function nameNodeBeans(core: NameNodeCore, images: Readonly<Record<string, Rate>>): readonly Bean[] {
  const { namespace, config, host } = core;
  const counts = countsOf(core);
  const hostname = { 'tag.Hostname': config.rpc.host };
  return [
    bean('NameNodeStatus', 'org.apache.hadoop.hdfs.server.namenode.NameNode', () => statusAttributes(core)),
    ...nameSystemBeans(core, counts),
    bean('NameNodeInfo', FS_NAMESYSTEM, () => infoAttributes(core, counts)),
    bean('StartupProgress', 'StartupProgress', () => ({ ...hostname, ...startupAttributes(core) })),
    bean('BlockStats', 'org.apache.hadoop.hdfs.server.blockmanagement.BlockManager', () => ({
      StorageTypeStats: storageTypes(core),
    })),
    bean('SnapshotInfo', 'org.apache.hadoop.hdfs.server.namenode.snapshot.SnapshotManager', () => snapshots(core)),
    bean('RetryCache.NameNodeRetryCache', 'RetryCache.NameNodeRetryCache', () => ({
      'tag.Context': 'rpc',
      ...hostname,
      CacheCleared: namespace.retryCache.counters.clearings,
      CacheHit: namespace.retryCache.counters.hits,
      CacheUpdated: namespace.retryCache.counters.updates,
    })),
    bean('NameNodeActivity', 'NameNodeActivity', () => ({
      'tag.ProcessName': 'NameNode',
      'tag.SessionId': null,
      'tag.Context': 'dfs',
      ...hostname,
      ...activity(core),
      ...timed(images),
    })),
    ...journalBeans(core),
    ...core.rpcServers.flatMap((server) => rpcBeans('NameNode', 'ClientNamenodeProtocol', config.rpc.host, server)),
    ...processBeans('NameNode', config.rpc.host, host, core.lifetime.startedWallMs),
  ];
}

/** What is stored on each kind of storage, by the DataNodes that are in service. */
function storageTypes({ blocks }: NameNodeCore): readonly Composite[] {
  const stats = new Map<string, Record<string, number>>();
  for (const node of blocks.nodes.live()) {
    if (!node.inService) continue;
    const seen = new Set<string>();
    for (const storage of node.storages.values()) {
      const key = STORAGE_TYPES[storage.type]!;
      const of = stats.get(key) ?? {
        blockPoolUsed: 0,
        capacityNonDfsUsed: 0,
        capacityRemaining: 0,
        capacityTotal: 0,
        capacityUsed: 0,
        nodesInService: 0,
        nodesInServiceXceiverCount: 0,
      };
      stats.set(key, of);
      of['blockPoolUsed']! += storage.blockPoolUsed;
      of['capacityNonDfsUsed']! += storage.nonDfsUsed ?? 0;
      of['capacityRemaining']! += storage.remaining;
      of['capacityTotal']! += storage.capacity;
      of['capacityUsed']! += storage.dfsUsed;
      if (seen.has(key)) continue;
      seen.add(key);
      of['nodesInService']!++;
      of['nodesInServiceXceiverCount']! += node.xceivers;
    }
  }
  return [...stats].map(([key, value]) => ({ key, value }));
}

function snapshots({ namespace }: NameNodeCore): Attributes {
  const directories = [...namespace.snapshots.directories];
  const kept = (directory: InodeDirectory) => directory.extra?.history?.snapshots ?? [];
  return {
    SnapshottableDirectories: directories.map((directory) => ({
      group: directory.group,
      modificationTime: directory.mtime,
      owner: directory.user,
      path: pathOf(directory),
      permission: Number(directory.mode.toString(8)),
      snapshotNumber: kept(directory).length,
      snapshotQuota: SNAPSHOT_QUOTA,
    })),
    Snapshots: directories.flatMap((directory) =>
      kept(directory).map(({ name, mtime }) => ({
        modificationTime: mtime,
        snapshotDirectory: snapshotPath(pathOf(directory), name),
        snapshotID: name,
      })),
    ),
  };
}

/** Which calls an operation of NameNodeActivity is. */
const OPERATIONS: Readonly<Record<string, readonly string[]>> = {
  CreateFileOps: ['create'],
  FilesAppended: ['append'],
  GetBlockLocations: ['getBlockLocations'],
  FilesRenamed: ['rename', 'rename2'],
  FilesTruncated: ['truncate'],
  GetListingOps: ['getListing'],
  DeleteFileOps: ['delete'],
  FileInfoOps: ['getFileInfo', 'getFileLinkInfo', 'getLocatedFileInfo'],
  AddBlockOps: ['addBlock'],
  GetAdditionalDatanodeOps: ['getAdditionalDatanode'],
  GetLinkTargetOps: ['getLinkTarget'],
  AllowSnapshotOps: ['allowSnapshot'],
  DisallowSnapshotOps: ['disallowSnapshot'],
  CreateSnapshotOps: ['createSnapshot'],
  DeleteSnapshotOps: ['deleteSnapshot'],
  RenameSnapshotOps: ['renameSnapshot'],
  ListSnapshottableDirOps: ['getSnapshottableDirListing'],
  SnapshotDiffReportOps: ['getSnapshotDiffReport', 'getSnapshotDiffReportListing'],
  BlockReceivedAndDeletedOps: ['blockReceivedAndDeleted'],
};

const timed = (rates: Readonly<Record<string, Rate>>): Attributes =>
  Object.fromEntries(
    Object.entries(rates).flatMap(([name, { count, averageMs }]) => [
      [`${name}NumOps`, count],
      [`${name}Avg${name === 'NumEditLogLoaded' ? 'Count' : 'Time'}`, averageMs],
    ]),
  );

/** What never happens here: keys are made by nobody, and reports are not queued. */
const NEVER = Object.fromEntries(
  [
    ...['CreateSymlinkOps', 'BlockOpsQueued', 'BlockOpsBatched', 'PendingEditsCount', 'DeleteBlocksQueued'],
    ...['CacheReport', 'GenerateEDEKTime', 'WarmUpEDEKTime', 'GetAliasMap'].flatMap((name) => [
      `${name}NumOps`,
      `${name}AvgTime`,
    ]),
  ].map((name) => [name, 0]),
);

function activity(core: NameNodeCore): Attributes {
  const { rpcServers, namespace, writer, image, safeMode, lifetime, blocks, tailer, resources } = core;
  const { copied } = blocks.redundancy;
  const countOf = (method: string): number =>
    rpcServers.reduce((sum, { metrics }) => sum + (metrics.byMethod.get(method)?.count ?? 0), 0);
  const averageOf = (method: string): number =>
    Math.max(0, ...rpcServers.map(({ metrics }) => metrics.byMethod.get(method)?.averageMs ?? 0));
  const counts = Object.entries(OPERATIONS).map(
    ([name, methods]) => [name, methods.reduce((sum, method) => sum + countOf(method), 0)] as const,
  );
  const sinceStart = (momentMs: number | undefined): number =>
    momentMs === undefined ? 0 : Math.max(0, Math.round(momentMs - lifetime.startedMs));
  return {
    ...Object.fromEntries(counts),
    FilesCreated: namespace.created,
    FilesDeleted: namespace.deleted,
    FilesInGetListingOps: namespace.listed,
    TotalFileOps: counts.reduce((sum, [, count]) => sum + count, 0),
    TransactionsNumOps: writer.edits,
    TransactionsAvgTime: writer.appends.averageMs,
    TransactionsBatchedInSync: writer.edits - writer.syncs.count,
    SyncsNumOps: writer.syncs.count,
    SyncsAvgTime: writer.syncs.averageMs,
    FsImageLoadTime: sinceStart(image?.loadedMs),
    SafeModeTime: sinceStart(safeMode.leftMs),
    SuccessfulReReplications: copied.arrived,
    TimeoutReReplications: copied.timedOut,
    NumTimesReReplicationNotScheduled: copied.notScheduled,
    PendingDeleteBlocksCount: blocks.nodes.pendingDeletions,
    StorageBlockReportNumOps: countOf('blockReport'),
    StorageBlockReportAvgTime: averageOf('blockReport'),
    ...timed({ ...tailer.rates, ResourceCheckTime: resources.looks }),
    ...NEVER,
  };
}

function statusAttributes({ config, ha, safeMode }: NameNodeCore): Attributes {
  return {
    State: stateText(ha.state),
    NNRole: 'NameNode',
    HostAndPort: `${config.rpc.host}:${config.rpc.port}`,
    SecurityEnabled: false,
    LastHATransitionTime: ha.lastChangeWallMs,
    BytesWithFutureGenerationStamps: safeMode.newerBytes,
    SlowPeersReport: null,
    SlowDisksReport: null,
  };
}

function infoAttributes(core: NameNodeCore, counts: Counts): Attributes {
  const { info, safeMode, directories, checkpoints, writer, lifetime, files, ha } = core;
  const { capacity, used, remaining, blockPoolUsed, versions } = counts;
  const { nodes } = core.blocks;
  const ec = ecTopologyResult(nodes.racks.size, nodes.liveCount, enabledPolicies(core.namespace));
  const corrupt = ha.state === 'STANDBY' ? [] : corruptFiles(files, '/').found;
  const percent = (part: number, otherwise: number): number => (capacity === 0 ? otherwise : (part * 100) / capacity);
  return {
    Version: `${HADOOP_VERSION}, r${HADOOP_REVISION}`,
    SoftwareVersion: HADOOP_VERSION,
    UpgradeFinalized: directories.isUpgradeFinalized,
    BlockPoolId: info.blockPoolId,
    ClusterId: info.clusterId,
    Used: used,
    Free: remaining,
    Total: capacity,
    ProvidedCapacity: 0,
    NonDfsUsedSpace: counts.nonDfsUsed,
    Safemode: safeMode.isOn ? `Safe mode is ON. ${safeMode.tip}` : '',
    PercentUsed: percent(used, 100),
    PercentRemaining: percent(remaining, 0),
    BlockPoolUsedSpace: blockPoolUsed,
    PercentBlockPoolUsed: percent(blockPoolUsed, 100),
    CacheCapacity: 0,
    CacheUsed: 0,
    TotalBlocks: counts.blocks,
    NumberOfMissingBlocks: counts.missing,
    NumberOfMissingBlocksWithReplicationFactorOne: counts.missingOfOne,
    HighestPriorityLowRedundancyReplicatedBlocks: counts.highestPriority,
    HighestPriorityLowRedundancyECBlocks: 0,
    ...dataNodeAttributes(core),
    NameDirStatuses: JSON.stringify({
      active: dirTypes(core, (dir) => !directories.failed.has(dir)),
      failed: dirTypes(core, (dir) => directories.failed.has(dir)),
    }),
    NameJournalStatus: JSON.stringify(journals(core)),
    JournalTransactionInfo: JSON.stringify({
      MostRecentCheckpointTxId: String(checkpoints.lastTxid),
      LastAppliedOrWrittenTxId: String(writer.lastTxid),
    }),
    NNStartedTimeInMillis: lifetime.startedWallMs,
    CorruptFiles: JSON.stringify(corrupt.map(({ blockId, path }) => `blk_${blockId}\t${path}`)),
    CorruptFilesCount: corrupt.length,
    NumberOfSnapshottableDirs: counts.snapshottable,
    DistinctVersionCount: versions.size,
    DistinctVersions: [...versions].map(([key, value]) => ({ key, value })),
    RollingUpgradeStatus: rollingUpgradeStatus(core),
    VerifyECWithTopologyResult: JSON.stringify({
      isSupported: String(ec.isSupported),
      resultMessage: ec.resultMessage,
    }),
    Threads: 1,
  };
}

/** Fields in the order in which Java's composite data has them. */
function rollingUpgradeStatus({ rollingUpgrade }: NameNodeCore): Composite | null {
  const { current } = rollingUpgrade;
  if (current === undefined) return null;
  const { status, createdRollbackImages, finalizeTime, startTime } = current;
  const { blockPoolId } = status;
  return { blockPoolId, createdRollbackImages, finalizeTime: Number(finalizeTime), startTime: Number(startTime) };
}

/** How far behind the majority each JournalNode is: what alerts on slow or lost ones read. */
function journalBeans({ sharedEdits, config, ha }: NameNodeCore): readonly Bean[] {
  const status = config.sharedEdits === undefined || ha.state !== 'ACTIVE' ? [] : sharedEdits.journal!.status();
  return status.map(({ address, outOfSync, queuedBytes, lagMs, lagTxns }) => {
    // No colon may stand in a bean's name.
    const name = `IPCLoggerChannel-${address.replace(/:(\d+)$/, '-$1').replaceAll(':', '.')}`;
    return bean(name, name, () => ({
      'tag.Context': 'dfs',
      'tag.IsOutOfSync': String(outOfSync),
      'tag.Hostname': config.rpc.host,
      QueuedEditsSize: queuedBytes,
      LagTimeMillis: lagMs,
      CurrentLagTxns: lagTxns,
    }));
  });
}

function journals({ ha, config, sharedEdits, writer, directories }: NameNodeCore): readonly Record<string, string>[] {
  const active = ha.state === 'ACTIVE';
  const channels = active ? (sharedEdits.journal?.status() ?? []) : [];
  const quorum = {
    manager: `QJM to [${channels.map(({ address }) => address).join(', ')}]`,
    stream: `Writing segment beginning at txid ${writer.segmentTxid}. \n${channels.map(channelReport).join(', ')}`,
    disabled: 'false',
    required: 'true',
  };
  return [
    ...(channels.length === 0 ? [] : [quorum]),
    ...directories.editsDirs.map((dir) => ({
      manager: `FileJournalManager(root=${dir})`,
      stream: active ? `EditLogFileOutputStream(${dir}/current)` : 'null',
      disabled: String(writer.isOpen && !writer.log.isWrittenTo(dir)),
      required: String(config.requiredEditsDirs.includes(dir)),
    })),
  ];
}

/** Mirrors IPCLoggerChannel.appendReport, including its unbalanced parenthesis. */
export function channelReport({ address, ackedTxid, lagTxns, lagMs, outOfSync }: LoggerStatus): string {
  const behind = ackedTxid === 0n ? ' (never written' : ` (${lagTxns} txns/${Math.round(lagMs)}ms behind)`;
  const resync = outOfSync ? ' (will try to re-sync on next segment)' : '';
  return `${address} (Written txid ${ackedTxid}${lagTxns > 0n ? behind : ''}${resync})`;
}

function dirTypes({ directories }: NameNodeCore, which: (dir: string) => boolean): Record<string, string> {
  const typeOf = (dir: string): string => {
    const image = directories.imageDirs.includes(dir);
    const edits = directories.editsDirs.includes(dir);
    return image && edits ? 'IMAGE_AND_EDITS' : image ? 'IMAGE' : 'EDITS';
  };
  return Object.fromEntries(directories.all.filter(which).map((dir) => [dir, typeOf(dir)]));
}

/** Before the image is loaded. */
export function initializingBeans(hostAndPort: string, state: HaState): readonly Bean[] {
  return [
    bean('NameNodeStatus', 'org.apache.hadoop.hdfs.server.namenode.NameNode', () => ({
      State: stateText(state),
      NNRole: 'NameNode',
      HostAndPort: hostAndPort,
      SecurityEnabled: false,
      LastHATransitionTime: 0,
    })),
  ];
}
