/** What a client that reads and writes files needs of a Hadoop configuration: dfs.client.*, dfs.blocksize and so on. */
import type { Configuration } from '../config/hadoop/contract.js';
import { umaskOf } from '../config/hadoop/umask.js';
import type { DataClientOptions } from './blocks/options.js';
import type { ChecksumProto } from '../wire/hadoop/gen/data-transfer.js';
import { ChecksumTypeProto } from '../wire/hadoop/gen/hdfs.js';
import type { StreamerOptions } from './streamer-types.js';

export interface DfsClientOptions extends Omit<DataClientOptions, 'clientName'> {
  /** The user that DataNodes see. */
  readonly user: string;
  readonly replication: number;
  readonly blockSize: number;
  readonly umask: number;
  readonly checksum: ChecksumProto;
  /** dfs.checksum.combine.mode is COMPOSITE_CRC: checksums of files do not depend on their blocks. */
  readonly compositeSums: boolean;
  readonly packetSize: number;
  readonly maxPackets: number;
  /** dfs.client.max.block.acquire.failures */
  readonly maxReadFailures: number;
  readonly streamer: Omit<StreamerOptions, 'replication' | 'append'>;
}

const POLICY = 'dfs.client.block.write.replace-datanode-on-failure';
const POLICIES = ['DEFAULT', 'ALWAYS', 'NEVER', 'DISABLE'] as const;

/** dfs.checksum.type; undefined: there is no such type. */
export function checksumTypeOf(conf: Configuration): ChecksumTypeProto | undefined {
  return ChecksumTypeProto[
    `CHECKSUM_${conf.getText('dfs.checksum.type') ?? 'CRC32C'}` as keyof typeof ChecksumTypeProto
  ];
}

/** Throws LabError BAD_CONFIG naming file and key. */
export function dfsClientOptionsFrom(conf: Configuration, user: string): DfsClientOptions {
  const policy = conf.getBoolean(`${POLICY}.enable`) ? conf.get(`${POLICY}.policy`) : 'DISABLE';
  const socketTimeoutMs = conf.getLimitMs('dfs.client.socket-timeout');
  return {
    user,
    socketTimeoutMs,
    pingIntervalMs: conf.getTimeMs('ipc.ping.interval'),
    useHostName: conf.getBoolean('dfs.client.use.datanode.hostname'),
    replication: conf.getInt('dfs.replication'),
    blockSize: conf.getSize('dfs.blocksize'),
    umask: umaskOf(conf),
    checksum: {
      type: checksumTypeOf(conf) ?? ChecksumTypeProto.CHECKSUM_CRC32C,
      bytesPerChecksum: conf.getInt('dfs.bytes-per-checksum'),
    },
    compositeSums: conf.getText('dfs.checksum.combine.mode') === 'COMPOSITE_CRC',
    packetSize: conf.getInt('dfs.client-write-packet-size'),
    maxPackets: conf.getInt('dfs.client.write.max-packets-in-flight'),
    maxReadFailures: conf.getInt('dfs.client.max.block.acquire.failures'),
    streamer: {
      blockRetries: conf.getInt('dfs.client.block.write.retries'),
      excludedMs: conf.getLong('dfs.client.write.exclude.nodes.cache.expiry.interval.millis'),
      nameNodeRetries: conf.getInt('dfs.client.block.write.locateFollowingBlock.retries'),
      retryMs: conf.getInt('dfs.client.block.write.locateFollowingBlock.initial.delay.ms'),
      heartbeatMs: socketTimeoutMs / 2,
      replace: {
        policy: POLICIES.find((known) => known === policy?.toUpperCase()) ?? 'DEFAULT',
        bestEffort: conf.getBoolean(`${POLICY}.best-effort`),
        minReplication: conf.getInt(`${POLICY}.min-replication`),
      },
    },
  };
}
