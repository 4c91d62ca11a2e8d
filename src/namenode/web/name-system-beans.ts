/** FSNamesystem's metrics and state: files, blocks, capacity and DataNodes, counted. */
import { isoDate } from '../../base/java-date.js';
import { LazyBean, type Bean } from '../../wire/http/jmx.js';
import type { NameNodeCore } from '../core.js';
import { stateText } from '../ha/operation-category.js';
import { encryptionZones } from '../namespace/encryption.js';
import type { Counts } from './counts.js';

const TYPE = 'org.apache.hadoop.hdfs.server.namenode.FSNamesystem';
const GIGABYTE = 2 ** 30;

export const bean = (name: string, modelerType: string, attributes: () => Bean['attributes']): Bean =>
  new LazyBean(`Hadoop:service=NameNode,name=${name}`, modelerType, attributes);

export function nameSystemBeans(core: NameNodeCore, counts: Counts): readonly Bean[] {
  const { writer, config, host, safeMode, checkpoints } = core;
  const active = core.ha.state === 'ACTIVE';
  const { lastTxid } = writer;
  // Hadoop's has a figure for each place that edits are written to, and a blank behind it.
  const syncTimes = active ? `${Math.round(writer.syncs.totalMs)} ` : '';
  const gigabytes = (bytes: number): number => Math.round((bytes * 100) / GIGABYTE) / 100;
  /** Told by both beans. */
  const shared = {
    CapacityTotal: counts.capacity,
    CapacityUsed: counts.used,
    CapacityRemaining: counts.remaining,
    ProvidedCapacityTotal: 0,
    TotalLoad: counts.load,
    CurrentTokensCount: core.namespace.kept.tokens.size,
    BlocksTotal: counts.blocks,
    FilesTotal: counts.files,
    PendingReplicationBlocks: counts.pending,
    PendingReconstructionBlocks: counts.pending,
    UnderReplicatedBlocks: counts.waiting,
    LowRedundancyBlocks: counts.waiting,
    ScheduledReplicationBlocks: counts.pending,
    PendingDeletionBlocks: counts.pendingDeletion,
    NumLiveDataNodes: counts.live,
    NumDeadDataNodes: counts.dead,
    NumDecomLiveDataNodes: counts.decommissionedLive,
    NumDecomDeadDataNodes: counts.decommissionedDead,
    NumInServiceLiveDataNodes: counts.inService,
    VolumeFailuresTotal: counts.volumeFailures,
    EstimatedCapacityLostTotal: counts.capacityLost,
    NumDecommissioningDataNodes: counts.decommissioning,
    NumStaleStorages: counts.staleStorages,
    NumInMaintenanceLiveDataNodes: counts.inMaintenanceLive,
    NumInMaintenanceDeadDataNodes: counts.inMaintenanceDead,
    NumEnteringMaintenanceDataNodes: counts.enteringMaintenance,
    TotalSyncCount: writer.syncs.count,
  };
  const replicated = {
    LowRedundancyReplicatedBlocks: counts.lowRedundancy,
    CorruptReplicatedBlocks: counts.corrupt,
    MissingReplicatedBlocks: counts.missing,
    MissingReplicationOneBlocks: counts.missingOfOne,
    BytesInFutureReplicatedBlocks: core.safeMode.newerBytes,
    PendingDeletionReplicatedBlocks: counts.pendingDeletion,
    TotalReplicatedBlocks: counts.blocks,
  };
  // Striped blocks are kept, not served, and nothing is known of theirs.
  const striped = {
    LowRedundancyECBlockGroups: 0,
    CorruptECBlockGroups: 0,
    MissingECBlockGroups: 0,
    BytesInFutureECBlockGroups: 0,
    PendingDeletionECBlocks: 0,
    TotalECBlockGroups: 0,
  };
  return [
    bean('FSNamesystem', 'FSNamesystem', () => ({
      'tag.Context': 'dfs',
      'tag.EnabledEcPolicies': counts.enabledEcPolicies,
      'tag.HAState': stateText(core.ha.state),
      'tag.TotalSyncTimes': syncTimes,
      'tag.Hostname': config.rpc.host,
      MissingBlocks: counts.missing,
      MissingReplOneBlocks: counts.missingOfOne,
      ExpiredHeartbeats: core.blocks.nodes.silenced,
      TransactionsSinceLastCheckpoint: lastTxid - checkpoints.lastTxid,
      TransactionsSinceLastLogRoll: active ? lastTxid - writer.segmentTxid + 1n : 0n,
      LastWrittenTransactionId: active ? lastTxid : 0n,
      LastCheckpointTime: checkpoints.lastWallMs,
      CapacityTotalGB: gigabytes(counts.capacity),
      CapacityUsedGB: gigabytes(counts.used),
      CapacityRemainingGB: gigabytes(counts.remaining),
      CapacityUsedNonDFS: counts.nonDfsUsed,
      SnapshottableDirectories: counts.snapshottable,
      Snapshots: counts.snapshots,
      LockQueueLength: 0,
      NumFilesUnderConstruction: counts.openFiles,
      CorruptBlocks: counts.corrupt,
      ...replicated,
      ...striped,
      HighestPriorityLowRedundancyECBlocks: 0,
      ReadLockLongHoldCount: 0,
      WriteLockLongHoldCount: 0,
      NumActiveClients: counts.writers,
      HighestPriorityLowRedundancyReplicatedBlocks: counts.highestPriority,
      ExcessBlocks: counts.excess,
      NumTimedOutPendingReconstructions: core.blocks.redundancy.copied.timedOut,
      PostponedMisreplicatedBlocks: counts.postponed,
      PendingDataNodeMessageCount: counts.queuedReports,
      MillisSinceLastLoadedEdits: active ? 0 : Math.round(host.clock.nowMs() - core.tailer.lastLoadMs),
      BlockCapacity: counts.blocks,
      StaleDataNodes: counts.stale,
      ...shared,
      NumEncryptionZones: encryptionZones(core.namespace).length,
    })),
    bean('FSNamesystemState', TYPE, () => ({
      MaxObjects: config.limits.maxObjects,
      FsLockQueueLength: 0,
      SnapshotStats: JSON.stringify({
        SnapshottableDirectories: counts.snapshottable,
        Snapshots: counts.snapshots,
      }),
      TotalSyncTimes: syncTimes,
      TopUserOpCounts:
        core.topUsers === undefined
          ? null
          : JSON.stringify({
              timestamp: isoDate(host.clock.wallMs()),
              windows: core.topUsers.windows(host.clock.nowMs()),
            }),
      FSState: safeMode.isOn ? 'safeMode' : 'Operational',
      NumStaleDataNodes: counts.stale,
      BlockDeletionStartTime: core.lifetime.startedWallMs + config.blocks.deletionDelayMs,
      ...shared,
      NumEncryptionZones: encryptionZones(core.namespace).length,
    })),
    bean('ReplicatedBlocksState', TYPE, () => replicated),
    bean('ECBlockGroupsState', TYPE, () => ({ ...striped, EnabledEcPolicies: counts.enabledEcPolicies })),
  ];
}
