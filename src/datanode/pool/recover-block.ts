/**
 * The recovery of a block whose writer is gone, led by this DataNode on the NameNode's command: everybody stops writing
 * and says what there is, all cut it to one length, and the NameNode is told. Mirrors BlockRecoveryWorker.
 */
import { messageOf } from '../../base/errors.js';
import type { RecoveringBlockProto } from '../../wire/hadoop/gen/hdfs-server.js';
import type { DatanodeIDProto } from '../../wire/hadoop/gen/hdfs.js';
import { interDatanodeProtocol } from '../../wire/hadoop/protocols/inter-datanode.js';
import type { RpcClient } from '../../wire/hadoop/rpc/client.js';
import type { RequestOf, ResponseOf } from '../../wire/hadoop/rpc/spec.js';
import { className, ioException } from '../refusal.js';
import type { TransferNode } from '../transfer/node.js';
import type { BlockPool } from './block-pool.js';
import { planRecovery, type Candidate } from './recovery-plan.js';

type Methods = typeof interDatanodeProtocol.methods;

/** How DataNodes, this one too, are asked about their replicas. */
export interface RecoveryPeers {
  readonly rpc: RpcClient;
}

interface Peer extends Candidate {
  readonly id: DatanodeIDProto;
  readonly blockId: bigint;
}

export async function recoverBlock(
  node: TransferNode,
  { rpc }: RecoveryPeers,
  pool: BlockPool,
  recovering: RecoveringBlockProto,
): Promise<void> {
  const { newGenStamp: recoveryId, truncateBlock } = recovering;
  const { b: block, locs } = recovering.block;
  const { log } = node.host;
  const ask = <M extends keyof Methods & string>(
    id: DatanodeIDProto,
    method: M,
    request: RequestOf<Methods[M]>,
  ): Promise<ResponseOf<Methods[M]>> => {
    const host = node.config.connectByHostName ? id.hostName : id.ipAddr;
    const timeoutMs = node.config.socketTimeoutMs;
    return rpc.call(interDatanodeProtocol, method, { host, port: id.ipcPort }, request, { timeoutMs });
  };

  const found: Peer[] = [];
  let errors = 0;
  for (const { id } of locs) {
    try {
      const answer = await ask(id, 'initReplicaRecovery', { block: recovering });
      if (!answer.replicaFound) continue;
      const { blockId, genStamp: generationStamp, numBytes } = answer.block!;
      found.push({ id, blockId, generationStamp, state: answer.state!, length: Number(numBytes) });
    } catch (error) {
      if (className(error).endsWith('.RecoveryInProgressException')) {
        log.warn(`Recovery of blk_${block.blockId} with id ${recoveryId} is aborted: ${messageOf(error)}`);
        return;
      }
      errors += 1;
      log.warn(`Failed to recover block (block=blk_${block.blockId}, datanode=${id.ipAddr}): ${messageOf(error)}`);
    }
  }
  if (errors === locs.length) throw ioException(`All datanodes failed: block=blk_${block.blockId}`);

  const commit = (newLength: number, done: readonly Peer[], storages: string[]): Promise<unknown> =>
    pool.active.call('commitBlockSynchronization', {
      block,
      newGenStamp: recoveryId,
      newLength: BigInt(newLength),
      closeFile: true,
      deleteBlock: done.length === 0,
      newTaragets: done.map(({ id }) => id),
      newTargetStorages: storages,
    });

  const plan = planRecovery(found, block.generationStamp, truncateBlock && Number(truncateBlock.numBytes));
  if (plan.participants.length === 0) {
    // Who did not answer may have what the writer synced, unless another of the same pipeline never got a byte.
    if (errors > 0 && !found.some(({ generationStamp }) => generationStamp >= block.generationStamp))
      throw ioException(`No replica of blk_${block.blockId} was found, and ${errors} datanode(s) did not answer`);
    await commit(0, [], []);
    return;
  }
  const newLength = plan.length;
  const newBlockId = truncateBlock?.blockId ?? block.blockId;
  const done: Peer[] = [];
  const storages: string[] = [];
  for (const peer of plan.participants) {
    try {
      const { storageUuid } = await ask(peer.id, 'updateReplicaUnderRecovery', {
        block: {
          poolId: block.poolId,
          blockId: peer.blockId,
          generationStamp: peer.generationStamp,
          numBytes: BigInt(peer.length),
        },
        recoveryId,
        newLength: BigInt(newLength),
        newBlockId,
      });
      done.push(peer);
      storages.push(storageUuid ?? '');
    } catch (error) {
      log.warn(`Failed to updateBlock (newblock=blk_${newBlockId}, datanode=${peer.id.ipAddr}): ${messageOf(error)}`);
    }
  }
  if (done.length === 0) throw ioException(`Cannot recover blk_${block.blockId}, all datanodes failed`);
  log.info(
    `BlockRecoveryWorker: blk_${block.blockId}_${recoveryId} has ${newLength} bytes on ${done.length} datanodes`,
  );
  await commit(newLength, done, storages);
}
