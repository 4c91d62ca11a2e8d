/**
 * A large namespace without its data: an image of files with one and two blocks in turns, and DataNodes that are
 * nothing but the reports of these blocks, three replicas of each.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ReplicaState } from '../../src/datanode/store/replica.js';
import { DATANODE_LAYOUT_VERSION } from '../../src/datanode/store/version-file.js';
import type { Endpoint } from '../../src/host/host.js';
import { NO_KEYS } from '../../src/namenode/blocks/data-nodes.js';
import { saveImage } from '../../src/namenode/image/save-image.js';
import { noBlockIds } from '../../src/namenode/namespace/block-ids.js';
import { InodeDirectory, InodeFile } from '../../src/namenode/namespace/inode.js';
import { imageName } from '../../src/namenode/image/name-directories.js';
import { md5FileText } from '../../src/wire/fsimage/container.js';
import type { BlockReportRequestProto } from '../../src/wire/hadoop/gen/datanode-protocol.js';
import { datanodeProtocol } from '../../src/wire/hadoop/protocols/datanode.js';
import type { RpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { BinaryWriter } from '../../src/wire/protobuf.js';
import { newNamespace } from '../namenode/namespace/new-namespace.js';

const FILES_A_DIRECTORY = 1000;
const BLOCK_BYTES = 128 << 20;
const DATANODES = 30;
const REPLICATION = 3;
const CAPACITY = 1n << 50n;
const { lastAllocatedBlockId: BEFORE_FIRST_ID, genStampV2: BEFORE_FIRST_STAMP } = noBlockIds();

/** In the place of the image of a name directory that was just formatted. Returns the number of blocks. */
export function writeLargeImage(nameDirectory: string, files: number): number {
  const { ns } = newNamespace();
  const { blockIds } = ns;
  const common = { user: 'root', group: 'supergroup', mode: 0o755, mtime: Date.now(), atime: Date.now() };
  const file = { ...common, replication: REPLICATION, blockSize: BLOCK_BYTES, storagePolicyId: 0 };
  const nextBlock = () => ({
    blockId: ++blockIds.lastAllocatedBlockId,
    generationStamp: ++blockIds.genStampV2,
    numBytes: BLOCK_BYTES,
  });
  let directory = ns.root;
  for (let n = 0; n < files; n++) {
    if (n % FILES_A_DIRECTORY === 0) {
      directory = new InodeDirectory({ ...common, id: ns.allocateInodeId(), name: `day-${n / FILES_A_DIRECTORY}` });
      ns.link(ns.root, directory);
    }
    const inode = new InodeFile({ ...file, id: ns.allocateInodeId(), name: `part-${n}.parquet` });
    ns.link(directory, inode);
    ns.setBlocks(inode, Array.from({ length: 1 + (n % 2) }, nextBlock));
  }
  const current = join(nameDirectory, 'current');
  const namespaceId = Number(/namespaceID=(\d+)/.exec(readFileSync(join(current, 'VERSION'), 'utf8'))![1]);
  const { bytes, md5 } = saveImage(ns, namespaceId);
  const name = imageName(0n);
  writeFileSync(join(current, name), bytes);
  writeFileSync(join(current, `${name}.md5`), md5FileText(md5, name));
  return ns.blockCount;
}

/** Registers the DataNodes with a NameNode. Resolves with what each of them would now report. */
export async function registerDataNodes(
  rpc: RpcClient,
  at: Endpoint,
  blocks: number,
): Promise<BlockReportRequestProto[]> {
  const { info } = await rpc.call(datanodeProtocol, 'versionRequest', at, {});
  const reports: BlockReportRequestProto[] = [];
  for (let node = 0; node < DATANODES; node++) {
    const ports = { xferPort: 100 + node, infoPort: 200 + node, ipcPort: 300 + node };
    const { registration } = await rpc.call(datanodeProtocol, 'registerDatanode', at, {
      registration: {
        datanodeID: { ipAddr: '127.0.0.1', hostName: 'localhost', datanodeUuid: `node-${node}`, ...ports },
        storageInfo: { ...info.storageInfo, layoutVersion: DATANODE_LAYOUT_VERSION >>> 0 },
        keys: NO_KEYS,
        softwareVersion: '3.3.6',
      },
    });
    const storage = { storageUuid: `DS-${node}` };
    const disks = [{ ...storage, storage, capacity: CAPACITY, remaining: CAPACITY }];
    await rpc.call(datanodeProtocol, 'sendHeartbeat', at, {
      registration,
      reports: disks,
      slowPeers: [],
      slowDisks: [],
    });
    reports.push({ registration, blockPoolId: info.blockPoolID, reports: [{ storage, ...replicasOf(node, blocks) }] });
  }
  return reports;
}

/** Three neighbours have the same. */
function replicasOf(node: number, blocks: number) {
  const writer = new BinaryWriter();
  let count = 0n;
  for (let n = 1 + Math.floor(node / REPLICATION); n <= blocks; n += DATANODES / REPLICATION, count++)
    writer
      .sint64(BEFORE_FIRST_ID + BigInt(n))
      .uint64(BigInt(BLOCK_BYTES))
      .uint64(BigInt(BEFORE_FIRST_STAMP + n))
      .uint32(ReplicaState.FINALIZED);
  return { blocks: [], numberOfBlocks: count, blocksBuffers: [writer.finish()] };
}
