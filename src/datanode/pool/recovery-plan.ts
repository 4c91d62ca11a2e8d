/**
 * On which length the replicas of a block agree whose writer is gone: finished ones win, else the shortest of those
 * that were being written. Mirrors BlockRecoveryWorker.RecoveryTaskContiguous.
 */
import { ioException } from '../refusal.js';
import { ReplicaState } from '../store/replica.js';

export interface Candidate {
  readonly state: ReplicaState;
  readonly generationStamp: bigint;
  readonly length: number;
}

export interface RecoveryPlan<C extends Candidate> {
  readonly length: number;
  /** Empty: nobody has anything of the block, which is deleted. */
  readonly participants: readonly C[];
}

/**
 * `generationStamp`: the block's, as the NameNode knows it. `cutTo`: the length that a truncation asks for. Throws an
 * IOException where no replica can count.
 */
export function planRecovery<C extends Candidate>(
  found: readonly C[],
  generationStamp: bigint,
  cutTo?: number,
): RecoveryPlan<C> {
  const young = found.filter((one) => one.generationStamp >= generationStamp && one.length > 0);
  const usable = young.filter(({ state }) => state <= ReplicaState.RWR);
  if (young.length > 0 && usable.length === 0)
    throw ioException(`Found ${young.length} replica(s) but none is in RWR or better state.`);
  if (cutTo !== undefined) {
    // An attempt that broke off has cut some already. Hadoop takes that for an inconsistency, and never gets past it.
    const participants = usable.filter(({ length }) => length >= cutTo);
    if (participants.length === 0) throw ioException(`No replica has the ${cutTo} bytes that are to be left.`);
    return { length: cutTo, participants };
  }
  if (usable.length === 0) return { length: 0, participants: [] };
  const finished = usable.filter(({ state }) => state === ReplicaState.FINALIZED);
  if (finished.length > 0) {
    const { length } = finished[0]!;
    if (finished.some((other) => other.length !== length))
      throw ioException(`Inconsistent size of finalized replicas: ${finished.map((one) => one.length).join(', ')}`);
    // One that was being written takes part if it has it all.
    const participants = usable.filter(
      ({ state, length: own }) => state === ReplicaState.FINALIZED || (state === ReplicaState.RBW && own === length),
    );
    return { length, participants };
  }
  const best = usable.some(({ state }) => state === ReplicaState.RBW) ? ReplicaState.RBW : ReplicaState.RWR;
  const participants = usable.filter(({ state }) => state === best);
  return { length: Math.min(...participants.map(({ length }) => length)), participants };
}
