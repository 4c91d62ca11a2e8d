/** What the operations of data transfer need of the DataNode that they run in. */
import type { Endpoint, Host } from '../../host/host.js';
import type { DatanodeIDProto } from '../../wire/hadoop/gen/hdfs.js';
import type { DataNodeConfig } from '../config.js';
import type { BlockStore } from '../store/block-store.js';
import type { Replica } from '../store/replica.js';
import type { BalanceThrottle } from './balance-throttle.js';
import type { Counters } from './counters.js';

export interface TransferNode {
  readonly host: Host;
  readonly config: DataNodeConfig;
  readonly store: BlockStore;
  readonly balance: BalanceThrottle;
  readonly counters: Counters;
  /** NameNodes are told: somebody writes to it; it is finished (and may be deleted at `deleteHint`); it is gone. */
  receiving(replica: Replica): void;
  received(replica: Replica, deleteHint?: string): void;
  deleted(replica: Replica): void;
  /** As the NameNodes of a pool know this DataNode. */
  identityIn(poolId: string): DatanodeIDProto;
  /** A block is damaged: one that came from another DataNode, or one here. */
  reportBad(block: Pick<Replica, 'poolId' | 'blockId' | 'generationStamp'>, on: DatanodeIDProto): void;
  /** A disk may be the reason for this. */
  suspect(error: unknown): void;
  /** The disk gave trouble while this was read: it is read again, whole. */
  suspectReplica(replica: Replica): void;
  isSelf(node: DatanodeIDProto): boolean;
}

export function transferEndpoint(node: TransferNode, id: DatanodeIDProto): Endpoint {
  return { host: node.config.connectByHostName ? id.hostName : id.ipAddr, port: id.xferPort };
}

/** Each node further down is given more time. */
const TIMEOUT_EXTENSION_MS = 5000;

export function timeoutFor(node: TransferNode, hops: number): number {
  return node.config.socketTimeoutMs + TIMEOUT_EXTENSION_MS * hops;
}

/** NameNodes hear of a finished replica whose files somebody has cut, deleted or spoilt. True if it is so. */
export async function accuseIfDamaged(node: TransferNode, replica: Replica): Promise<boolean> {
  if (!(await node.store.isDamaged(replica))) return false;
  node.host.log.warn(`${replica.dataPath} or its meta file has changed unexpectedly`);
  node.reportBad(replica, node.identityIn(replica.poolId));
  return true;
}
