/** Whether a replica that a DataNode tells of can be one of the block. Mirrors BlockManager.checkReplicaCorrupt. */
import { ReplicaStateProto } from '../../wire/hadoop/gen/hdfs-server.js';
import type { BlockMap } from './block-map.js';
import type { UnderConstruction } from './under-construction.js';

/** Why it cannot; undefined if it can, and then nothing is allocated. `writing`: undefined for a complete block. */
export function faultOf(
  map: BlockMap,
  slot: number,
  writing: UnderConstruction | undefined,
  size: number,
  stamp: number,
  state: ReplicaStateProto,
): string | undefined {
  const known = map.stampOf(slot);
  const name = writing === undefined ? 'COMPLETE' : writing.committed ? 'COMMITTED' : 'UNDER_CONSTRUCTION';
  switch (state) {
    case ReplicaStateProto.FINALIZED:
      if (name === 'UNDER_CONSTRUCTION') return known <= stamp ? undefined : mismatch(name, 'genstamp', stamp, known);
      if (known !== stamp) return mismatch(name, 'genstamp', stamp, known);
      return map.sizeOf(slot) === size ? undefined : mismatch(name, 'length', size, map.sizeOf(slot));
    case ReplicaStateProto.RBW:
    case ReplicaStateProto.RWR:
      if (writing === undefined ? known !== stamp : known > stamp) return mismatch(name, 'genstamp', stamp, known);
      // Complete, and still said to be written: the report was made before the end.
      if (writing !== undefined || state === ReplicaStateProto.RBW) return undefined;
      return 'reported replica has invalid state RWR';
    default:
      return `Unexpected replica state ${state}`;
  }
}

function mismatch(state: string, what: 'genstamp' | 'length', reported: number, known: number): string {
  return `block is ${state} and reported ${what} ${reported} does not match ${what} in block map ${known}`;
}
