/**
 * What may be done to a replica: each function returns if it may, and otherwise throws what Hadoop throws. Whoever
 * writes to it has been stopped before it is asked. Mirrors the checks of FsDatasetImpl.
 */
import type { ExtendedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import { blockText } from '../../hdfs-client/blocks/options.js';
import { ioException, recoveryInProgress, replicaExists, replicaNotFound } from '../refusal.js';
import { ReplicaState, stateName, type Replica } from './replica.js';

export function mayAppend(replica: Replica, block: ExtendedBlockProto, newStamp: bigint, length: number): void {
  if (newStamp < block.generationStamp)
    throw ioException(
      `The new generation stamp ${newStamp} should be greater than the replica ${blockText(block)}'s generation stamp`,
    );
  if (replica.generationStamp !== block.generationStamp)
    throw replicaNotFound(`Cannot append to a replica with unexpected generation stamp ${blockText(block)}`);
  if (replica.state !== ReplicaState.FINALIZED)
    throw replicaNotFound(`Cannot append to an unfinalized replica ${blockText(block)}`);
  hasLength(replica, length);
}

/** An append or a close that failed is taken up again: every node has all of it, and says so. */
export function mayResume(replica: Replica, block: ExtendedBlockProto, newStamp: bigint, length: number): void {
  if (replica.state !== ReplicaState.FINALIZED && replica.state !== ReplicaState.RBW)
    throw replicaNotFound(`Cannot recover append/close to a replica that's not FINALIZED and not RBW ${replica}`);
  withinStamps(replica, block, newStamp);
  const { received, onDisk, acknowledged } = replica;
  if (replica.state === ReplicaState.RBW && (received !== onDisk || received !== acknowledged))
    throw replicaExists(
      `RBW replica ${replica}bytesRcvd(${received}), bytesOnDisk(${onDisk}), and bytesAcked(${acknowledged}) are not ` +
        'the same.',
    );
  hasLength(replica, length);
}

/** A pipeline goes on with fewer or other nodes. */
export function mayContinue(
  replica: Replica,
  block: ExtendedBlockProto,
  newStamp: bigint,
  { least, most }: { least: number; most: number },
): void {
  if (replica.state !== ReplicaState.RBW) throw replicaNotFound(`Cannot recover a non-RBW replica ${replica}`);
  withinStamps(replica, block, newStamp);
  if (replica.acknowledged < least || replica.received > most)
    throw replicaNotFound(
      `Unmatched length replica ${replica}: BytesAcked = ${replica.acknowledged} BytesRcvd = ${replica.received} are ` +
        `not in the range of [${least}, ${most}].`,
    );
  if (replica.onDisk < replica.acknowledged)
    throw replicaNotFound(`Found fewer bytesOnDisk than bytesAcked for replica ${replica}`);
}

/**
 * A copy comes in place of any older replica, a client's new block in place of an unfinished one. Hadoop refuses the
 * NameNode's copies where an older one is finished, until a block report has that deleted: that may take hours.
 */
export function mayReplace(replica: Replica, block: ExtendedBlockProto, isCopy: boolean): void {
  const isUnfinished = replica.state === ReplicaState.TEMPORARY || replica.state === ReplicaState.RBW;
  if (replica.generationStamp >= block.generationStamp || (!isCopy && !isUnfinished)) throw exists(replica, block);
}

function exists(replica: Replica, block: ExtendedBlockProto): Error {
  return replicaExists(
    `Block ${blockText(block)} already exists in state ${stateName(replica.state)} and thus cannot be created.`,
  );
}

export function mayBecomeRbw(replica: Replica, block: ExtendedBlockProto): void {
  if (replica.state !== ReplicaState.TEMPORARY)
    throw replicaExists(`r.getState() != ReplicaState.TEMPORARY, r=${replica}`);
  if (replica.generationStamp !== block.generationStamp)
    throw replicaExists(`temp.getGenerationStamp() != expectedGs = ${block.generationStamp}, temp=${replica}`);
  const visible = Number(block.numBytes ?? 0n);
  if (replica.received < visible)
    throw ioException(`${replica.received} = numBytes < visible = ${visible}, temp=${replica}`);
}

export function mayBeRecovered(replica: Replica, block: ExtendedBlockProto, recoveryId: bigint): void {
  if (replica.state === ReplicaState.RUR && replica.recoveryId >= recoveryId)
    throw recoveryInProgress(
      `rur.getRecoveryID() >= recoveryId = ${recoveryId}, block=${blockText(block)}, rur=${replica}`,
    );
  if (replica.generationStamp < block.generationStamp)
    throw ioException(
      `replica.getGenerationStamp() < block.getGenerationStamp(), block=${blockText(block)}, replica=${replica}`,
    );
  if (replica.generationStamp >= recoveryId)
    throw ioException(
      `THIS IS NOT SUPPOSED TO HAPPEN: replica.getGenerationStamp() >= recoveryId = ${recoveryId}, ` +
        `block=${blockText(block)}, replica=${replica}`,
    );
}

export function mayBeUpdated(replica: Replica, block: ExtendedBlockProto, recoveryId: bigint, newLength: number): void {
  if (replica.state !== ReplicaState.RUR) throw ioException(`replica.getState() != RUR, replica=${replica}`);
  if (replica.onDisk !== Number(block.numBytes ?? 0n))
    throw ioException(
      'THIS IS NOT SUPPOSED TO HAPPEN: replica.getBytesOnDisk() != block.getNumBytes(), ' +
        `block=${blockText(block)}, replica=${replica}`,
    );
  if (replica.recoveryId !== recoveryId)
    throw ioException(`rur.getRecoveryID() != recoveryId = ${recoveryId}, rur=${replica}`);
  if (replica.received < newLength) throw ioException(`rur.getNumBytes() < newlength = ${newLength}, rur=${replica}`);
}

function withinStamps(replica: Replica, block: ExtendedBlockProto, newStamp: bigint): void {
  const { generationStamp } = replica;
  if (generationStamp < block.generationStamp || generationStamp > newStamp)
    throw replicaNotFound(
      `Cannot append to a replica with unexpected generation stamp ${generationStamp}. Expected GS range is ` +
        `[${block.generationStamp}, ${newStamp}].`,
    );
}

function hasLength(replica: Replica, expected: number): void {
  if (replica.received !== expected)
    throw ioException(
      `Corrupted replica ${replica} with a length of ${replica.received} expected length is ${expected}`,
    );
}
