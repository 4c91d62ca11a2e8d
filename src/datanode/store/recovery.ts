/**
 * One replica's part in the recovery of its block; who leads it is pool/recover-block.ts. Mirrors
 * FsDatasetImpl.initReplicaRecovery and updateReplicaUnderRecovery.
 */
import type { Host } from '../../host/host.js';
import type { ExtendedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import { ioException } from '../refusal.js';
import type { BlockStore } from './block-store.js';
import { truncateReplica } from './block-writer.js';
import { takeOwnFiles } from './pool-upgrade.js';
import { ReplicaState, type Replica } from './replica.js';
import * as rules from './replica-rules.js';

/** From here on nobody writes to it, until a recovery with this id or a higher one is over. */
export function beginRecovery(
  store: BlockStore,
  block: ExtendedBlockProto,
  recoveryId: bigint,
): Promise<Replica | undefined> {
  return store.withoutWriter(block, undefined, async (replica) => {
    // "Not here" may have the block given up. Who has just lost its disks cannot tell.
    if (store.volumes.length === 0) throw ioException('No more available volumes');
    if (replica === undefined) return undefined;
    rules.mayBeRecovered(replica, block, recoveryId);
    if (replica.state !== ReplicaState.RUR) {
      replica.original = replica.state;
      replica.state = ReplicaState.RUR;
      replica.reserved = 0;
    }
    replica.recoveryId = recoveryId;
    return replica;
  });
}

/** What a recovery makes of a block. Under another id it is a copy: a snapshot still holds the block itself. */
export interface Recovered {
  readonly blockId: bigint;
  /** The recovery's id. */
  readonly generationStamp: bigint;
  readonly length: number;
}

/** All who take part agree on a length: the block ends there. */
export function endRecovery(host: Host, store: BlockStore, block: ExtendedBlockProto, to: Recovered): Promise<Replica> {
  return store.alone(block, async () => {
    const replica = store.get(block);
    rules.mayBeUpdated(replica, block, to.generationStamp, to.length);
    if (to.blockId !== block.blockId)
      return shorterCopy(store, replica, to).finally(() => store.seal(replica, replica.generationStamp));
    if (replica.onDisk > to.length) {
      if (replica.kind === ReplicaState.FINALIZED) await takeOwnFiles(host, replica);
      await truncateReplica(host, replica, to.length);
    }
    await store.seal(replica, to.generationStamp);
    return replica;
  });
}

/** A recovery whose end no NameNode heard of has left one already: it gives way to a later one alone. */
function shorterCopy(store: BlockStore, from: Replica, { length, ...to }: Recovered): Promise<Replica> {
  const block = { poolId: from.poolId, ...to };
  return store.alone(block, async () => {
    const earlier = store.find(from.poolId, to.blockId);
    if (earlier !== undefined) {
      rules.mayBeRecovered(earlier, { ...block, generationStamp: earlier.generationStamp }, to.generationStamp);
      await store.remove(earlier);
    }
    return store.copy(from, from.volume, to, length);
  });
}
