/** What a BlockManager needs of a Hadoop configuration. Defaults are Hadoop 3.3.6's own; times in milliseconds. */
import type { Configuration } from '../../config/hadoop/contract.js';
import { bad } from '../storage-config.js';

/** dfs.hosts and dfs.hosts.exclude: paths on the machine where the configuration was written. */
export interface HostFiles {
  readonly included: string | undefined;
  readonly excluded: string | undefined;
  /** dfs.hosts is a JSON file of CombinedHostFileManager, and says who leaves as well. */
  readonly isCombined: boolean;
}

export function hostFilesFrom(conf: Configuration): HostFiles {
  return Object.freeze({
    included: conf.getText('dfs.hosts') || undefined,
    excluded: conf.getText('dfs.hosts.exclude') || undefined,
    isCombined: (conf.get('dfs.namenode.hosts.provider.classname') ?? '').endsWith('CombinedHostFileManager'),
  });
}

export interface BlockConfig {
  readonly heartbeatMs: number;
  /** How often the dead are looked for. */
  readonly recheckMs: number;
  /** Silent for longer: dead. */
  readonly expiryMs: number;
  /** Silent for longer: stale. */
  readonly staleMs: number;
  readonly avoidStaleForRead: boolean;
  readonly avoidStaleForWrite: boolean;
  readonly staleRatioForWrite: number;
  /** Silent for longer: of replicas that are too many its go first. */
  readonly toleratedSilenceMs: number;
  /** Blocks that one heartbeat's answer may ask to be deleted. */
  readonly invalidateLimit: number;
  readonly deletionDelayMs: number;
  readonly minReplication: number;
  /** Replicas that are enough to let a DataNode go, whatever a file wants. */
  readonly defaultReplication: number;
  /** dfs.namenode.file.close.num-committed-allowed */
  readonly committedAllowed: number;
  /** Replicas that one DataNode copies at a time, and at most where a block is in danger. */
  readonly maxStreams: number;
  readonly maxStreamsHard: number;
  /** Blocks a DataNode that are given out for replication in one pass. */
  readonly workMultiplier: number;
  readonly redundancyIntervalMs: number;
  readonly pendingTimeoutMs: number;
  readonly considerLoad: boolean;
  readonly considerLoadFactor: number;
  readonly preferLocalNode: boolean;
  readonly maxBlocksPerFile: number;
  /** dfs.namenode.max-corrupt-file-blocks-returned */
  readonly maxCorruptListed: number;
  readonly adminIntervalMs: number;
  readonly minMaintenanceReplication: number;
  readonly postponedPerPass: number;
  readonly safeMode: SafeModeConfig;
  /** As they were at the start. */
  readonly hostFiles: HostFiles;
  /** net.topology.table.file.name, where TableMapping is chosen. */
  readonly topologyTable: string | undefined;
  /** net.topology.script.file.name, where no other mapping is chosen. */
  readonly topologyScript: string | undefined;
}

export interface SafeModeConfig {
  /** Share of the blocks that must be reported. */
  readonly threshold: number;
  readonly minDataNodes: number;
  /** Replicas with which a block counts as reported. */
  readonly safeReplication: number;
  readonly extensionMs: number;
}

const SAFE_REPLICATION = 'dfs.namenode.safemode.replication.min';

/** Throws LabError BAD_CONFIG. */
export function blockConfigFrom(conf: Configuration): BlockConfig {
  const heartbeatMs = conf.getTimeMs('dfs.heartbeat.interval');
  const recheckMs = conf.getInt('dfs.namenode.heartbeat.recheck-interval');
  // DatanodeManager reads the interval in whole seconds.
  const wholeHeartbeatMs = heartbeatMs - (heartbeatMs % 1000);
  const expiryMs = 2 * recheckMs + 10 * wholeHeartbeatMs;
  const minReplication = conf.getInt('dfs.namenode.replication.min');
  const avoidStaleForWrite = conf.getBoolean('dfs.namenode.avoid.write.stale.datanode');
  const staleMs = conf.getLong('dfs.namenode.stale.datanode.interval');
  for (const [least, most] of [
    ['dfs.namenode.replication.min', 'dfs.replication.max'],
    ['dfs.namenode.maintenance.replication.min', 'dfs.replication'],
  ] as const)
    if (conf.getInt(least) > conf.getInt(most))
      throw bad(
        conf,
        least,
        `${conf.getInt(least)} is more than ${most}, which is ${conf.getInt(most)}`,
        'Set it to the smaller of the two values.',
      );
  const file = (key: string): string | undefined => conf.get(key) || undefined;
  const mapping = conf.get('net.topology.node.switch.mapping.impl') ?? '';
  return Object.freeze({
    heartbeatMs,
    // Nobody is to write to one that is stale: they are looked for as often.
    recheckMs: avoidStaleForWrite ? Math.min(recheckMs, staleMs) : recheckMs,
    expiryMs,
    // At least dfs.namenode.stale.datanode.minimum.interval heartbeats, so that one lost makes nobody stale.
    staleMs: Math.min(
      expiryMs,
      Math.max(staleMs, conf.getInt('dfs.namenode.stale.datanode.minimum.interval') * wholeHeartbeatMs),
    ),
    avoidStaleForRead: conf.getBoolean('dfs.namenode.avoid.read.stale.datanode'),
    avoidStaleForWrite,
    staleRatioForWrite: conf.getDecimal('dfs.namenode.write.stale.datanode.ratio'),
    toleratedSilenceMs: heartbeatMs * conf.getInt('dfs.namenode.tolerate.heartbeat.multiplier'),
    invalidateLimit: Math.max(20 * Math.floor(heartbeatMs / 1000), conf.getInt('dfs.block.invalidate.limit')),
    deletionDelayMs: conf.getLong('dfs.namenode.startup.delay.block.deletion.sec') * 1000,
    minReplication,
    defaultReplication: conf.getInt('dfs.replication'),
    committedAllowed: conf.getInt('dfs.namenode.file.close.num-committed-allowed'),
    maxStreams: conf.getInt('dfs.namenode.replication.max-streams'),
    maxStreamsHard: conf.getInt('dfs.namenode.replication.max-streams-hard-limit'),
    workMultiplier: conf.getInt('dfs.namenode.replication.work.multiplier.per.iteration'),
    redundancyIntervalMs: conf.getTimeMs('dfs.namenode.redundancy.interval.seconds'),
    pendingTimeoutMs: conf.getInt('dfs.namenode.reconstruction.pending.timeout-sec') * 1000,
    considerLoad: conf.getBoolean('dfs.namenode.redundancy.considerLoad'),
    considerLoadFactor: conf.getDecimal('dfs.namenode.redundancy.considerLoad.factor'),
    preferLocalNode: conf.getBoolean('dfs.namenode.block-placement-policy.default.prefer-local-node'),
    maxBlocksPerFile: conf.getLong('dfs.namenode.fs-limits.max-blocks-per-file'),
    maxCorruptListed: conf.getInt('dfs.namenode.max-corrupt-file-blocks-returned'),
    adminIntervalMs: conf.getTimeMs('dfs.namenode.decommission.interval'),
    minMaintenanceReplication: conf.getInt('dfs.namenode.maintenance.replication.min'),
    postponedPerPass: conf.getLong('dfs.namenode.blocks.per.postponedblocks.rescan'),
    safeMode: Object.freeze({
      threshold: conf.getDecimal('dfs.namenode.safemode.threshold-pct'),
      minDataNodes: conf.getInt('dfs.namenode.safemode.min.datanodes'),
      safeReplication: conf.get(SAFE_REPLICATION) === undefined ? minReplication : conf.getInt(SAFE_REPLICATION),
      extensionMs: conf.getTimeMs('dfs.namenode.safemode.extension'),
    }),
    hostFiles: hostFilesFrom(conf),
    topologyTable: mapping.endsWith('.TableMapping') ? file('net.topology.table.file.name') : undefined,
    topologyScript: mapping.endsWith('.ScriptBasedMapping') ? file('net.topology.script.file.name') : undefined,
  });
}
