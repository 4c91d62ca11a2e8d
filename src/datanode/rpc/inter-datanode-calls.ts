/** What other DataNodes ask while a block is recovered: InterDatanodeProtocol, over the replicas here. */
import { bindProtocol, type BoundProtocol } from '../../wire/hadoop/rpc/server.js';
import { interDatanodeProtocol } from '../../wire/hadoop/protocols/inter-datanode.js';
import { beginRecovery, endRecovery } from '../store/recovery.js';
import type { TransferNode } from '../transfer/node.js';
import { answer } from './answer.js';

export function interDatanodeCalls(node: TransferNode): BoundProtocol {
  const { host, store } = node;
  return bindProtocol(interDatanodeProtocol, {
    initReplicaRecovery: ({ block }, call) =>
      answer(call, async () => {
        const replica = await beginRecovery(store, block.block.b, block.newGenStamp);
        if (replica === undefined) return { replicaFound: false };
        const { blockId, generationStamp: genStamp, onDisk, original } = replica;
        return { replicaFound: true, state: original!, block: { blockId, genStamp, numBytes: BigInt(onDisk) } };
      }),
    updateReplicaUnderRecovery: ({ block, recoveryId, newLength, newBlockId }, call) =>
      answer(call, async () => {
        const to = { blockId: newBlockId || block.blockId, generationStamp: recoveryId, length: Number(newLength) };
        const replica = await endRecovery(host, store, block, to);
        // The NameNode learns of it as of any block that is finished.
        node.received(replica);
        return { storageUuid: replica.volume.storageUuid };
      }),
  });
}
