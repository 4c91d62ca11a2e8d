/** What whoever talks to DataNodes must know of their network; defaults are Hadoop's of dfs.client.*. */
import type { Endpoint } from '../../host/host.js';
import type { DatanodeInfoProto, ExtendedBlockProto, LocatedBlockProto } from '../../wire/hadoop/gen/hdfs.js';

export interface DataClientOptions {
  /** As DataNodes see it; a lease belongs to it. */
  readonly clientName: string;
  /** dfs.client.socket-timeout */
  readonly socketTimeoutMs: number;
  /** dfs.client.use.datanode.hostname */
  readonly useHostName: boolean;
  /** ipc.ping.interval */
  readonly pingIntervalMs?: number;
}

/** A DataNode's place in a pipeline. */
export interface Target {
  readonly node: DatanodeInfoProto;
  readonly storageId: string;
  readonly storageType: number;
}

export function targetsOf(located: LocatedBlockProto): readonly Target[] {
  return located.locs.map((node, index) => ({
    node,
    storageId: located.storageIDs[index] ?? '',
    storageType: located.storageTypes[index] ?? 1,
  }));
}

export function dataEndpoint(node: DatanodeInfoProto, { useHostName }: { readonly useHostName: boolean }): Endpoint {
  const { hostName, ipAddr, xferPort } = node.id;
  return { host: useHostName ? hostName : ipAddr, port: xferPort };
}

/** `127.0.0.1:9866`, as pipelines name their bad links. */
export function transferAddress(node: DatanodeInfoProto): string {
  return `${node.id.ipAddr}:${node.id.xferPort}`;
}

/** `DatanodeInfoWithStorage[127.0.0.1:9866,DS-1,DISK]`, as Hadoop's messages have it. */
export function targetText({ node, storageId, storageType }: Target): string {
  const types = ['', 'DISK', 'SSD', 'ARCHIVE', 'RAM_DISK', 'PROVIDED'];
  return `DatanodeInfoWithStorage[${transferAddress(node)},${storageId},${types[storageType] ?? ''}]`;
}

/** `BP-1:blk_1073741825_1001` */
export function blockText(block: ExtendedBlockProto): string {
  return `${block.poolId}:blk_${block.blockId}_${block.generationStamp}`;
}
