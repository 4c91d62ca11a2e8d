/** Files with blocks: a namespace, a BlockManager, and DataNodes that do and say what the test has them do. */
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { BlockManager } from '../../../src/namenode/blocks/block-manager.js';
import { commandsFor } from '../../../src/namenode/blocks/commands.js';
import { blockConfigFrom } from '../../../src/namenode/blocks/config.js';
import type { DataNode } from '../../../src/namenode/blocks/data-node.js';
import { NO_KEYS } from '../../../src/namenode/blocks/data-nodes.js';
import { Racks } from '../../../src/namenode/blocks/racks.js';
import { noSite, type Site } from '../../../src/namenode/site.js';
import { incrementalReport } from '../../../src/namenode/blocks/reports.js';
import type { Namespace } from '../../../src/namenode/namespace/namespace.js';
import type { Files } from '../../../src/namenode/writing/blocks-of-file.js';
import type { Block } from '../../../src/wire/edits/ops/writable.js';
import type { DatanodeCommandProto } from '../../../src/wire/hadoop/gen/datanode-protocol.js';
import type { BlockProto } from '../../../src/wire/hadoop/gen/hdfs.js';
import { ManualHost } from './manual-host.js';

const GIGABYTE = 1_000_000_000n;
export const ReplicaEvent = { receiving: 1, received: 2, deleted: 3 } as const;

export function filesOf(
  ns: Namespace,
  manual = new ManualHost(),
  properties: Record<string, string> = {},
  site: Site = noSite,
): Files {
  const config = blockConfigFrom(configurationOf(properties));
  const blocks = new BlockManager({
    host: manual.host,
    namespace: ns,
    config,
    poolId: 'BP-1',
    racks: new Racks(config, site, () => undefined),
    whenDurable: (callback) => manual.host.clock.soon(callback),
    counted: () => undefined,
    newer: () => undefined,
  });
  return { ns, blocks };
}

/** Registers it, with one disk; it has told that it holds nothing. */
export function addDataNode({ blocks }: Files, name: string): DataNode {
  const id = { ipAddr: name, hostName: name, datanodeUuid: name, xferPort: 9866, infoPort: 9864, ipcPort: 9867 };
  const storageInfo = { layoutVersion: 0, namespceID: 1, clusterID: 'c', cTime: 0n };
  blocks.nodes.register({ datanodeID: id, storageInfo, keys: NO_KEYS, softwareVersion: '3.3.6' }, name);
  const node = blocks.nodes.get(name)!;
  heartbeat({ blocks }, node);
  for (const storage of node.storages.values()) storage.reports = 1;
  return node;
}

/** Returns what is asked of it. */
export function heartbeat({ blocks }: Pick<Files, 'blocks'>, node: DataNode): DatanodeCommandProto[] {
  const capacity = 100n * GIGABYTE;
  blocks.nodes.heartbeat(node, [{ storageUuid: `DS-${node.uuid}`, capacity, remaining: capacity }]);
  return blocks.active ? commandsFor(blocks, node) : [];
}

export function blockProto({ blockId, generationStamp, numBytes }: Block): BlockProto {
  return { blockId: BigInt.asUintN(64, blockId), genStamp: BigInt(generationStamp), numBytes: BigInt(numBytes) };
}

/** What happened to a replica on the DataNode's disk. */
export function tell(
  { blocks }: Files,
  node: DataNode,
  block: Block,
  event: (typeof ReplicaEvent)[keyof typeof ReplicaEvent],
): void {
  incrementalReport(blocks, node, [
    { storageUuid: `DS-${node.uuid}`, blocks: [{ block: blockProto(block), status: event }] },
  ]);
}
