/**
 * Blocks whose files are not as they are known: somebody has moved, cut, deleted or restored them. What is on disk is
 * taken for the truth; of two copies the younger stays, then the longer. Mirrors the comparison of DirectoryScanner and
 * FsDatasetImpl.checkAndUpdate.
 */
import type { Host } from '../../host/host.js';
import type { BlockStore } from './block-store.js';
import { dataName, metaName, parseMetaName } from './names.js';
import { Replica, ReplicaState } from './replica.js';
import type { Volume } from './volume.js';

/** What a folder below `finalized` has of a block. */
export interface Found {
  readonly blockId: bigint;
  readonly volume: Volume;
  readonly folder: string;
  /** Undefined: there is a meta file alone. */
  readonly size: number | undefined;
  /** Undefined: there is no meta file. */
  readonly stamp: bigint | undefined;
}

export interface Comparison {
  /** By block, what was found of it: of each that is not as it is known. */
  readonly differing: Map<bigint, Found[]>;
  /** As Hadoop's log tells it. */
  readonly summary: string;
}

export function compare(poolId: string, found: readonly Found[], replicas: Iterable<Replica>): Comparison {
  const known = new Map<bigint, Replica>();
  for (const replica of replicas) if (replica.state === ReplicaState.FINALIZED) known.set(replica.blockId, replica);
  const missing = new Set(known.keys());
  const differing = new Map<bigint, Found[]>();
  const count = { meta: 0, data: 0, memory: 0, mismatched: 0, duplicated: 0 };
  for (const one of found) {
    const replica = known.get(one.blockId);
    missing.delete(one.blockId);
    const isAsKnown = one.stamp === replica?.generationStamp && one.size === replica?.onDisk;
    const isInPlace = one.folder === replica?.folder(ReplicaState.FINALIZED);
    if (isAsKnown && isInPlace) continue;
    if (replica === undefined) count.memory += 1;
    else if (one.size !== undefined && !isAsKnown) count.mismatched += 1;
    else if (one.size !== undefined) count.duplicated += 1;
    if (one.size === undefined) count.data += 1;
    if (one.stamp === undefined) count.meta += 1;
    const others = differing.get(one.blockId);
    if (others === undefined) differing.set(one.blockId, [one]);
    else others.push(one);
  }
  for (const blockId of missing) differing.set(blockId, []);
  const summary =
    `BlockPool ${poolId} Total blocks: ${found.length}, missing metadata files: ${count.meta + missing.size}, ` +
    `missing block files: ${count.data + missing.size}, missing blocks in memory: ${count.memory}, ` +
    `mismatched blocks: ${count.mismatched}, duplicated blocks: ${count.duplicated}`;
  return { differing, summary };
}

/** Looks again, since much may have happened meanwhile. Resolves with a replica that is now known to be bad. */
export function reconcile(
  { disk, log }: Host,
  store: BlockStore,
  block: { readonly poolId: string; readonly blockId: bigint },
  found: readonly Found[],
): Promise<Replica | undefined> {
  const { blockId, poolId } = block;
  const data = dataName(blockId);
  const look = async (folder: string): Promise<{ size: number | undefined; stamps: readonly bigint[] }> => {
    const names = (await disk.list(folder)) ?? [];
    const metas = names.map(parseMetaName).filter((meta) => meta?.blockId === blockId);
    const size = names.includes(data) ? (await disk.stat(`${folder}/${data}`))?.size : undefined;
    return { size, stamps: metas.map((meta) => meta!.generationStamp) };
  };
  return store.alone(block, async () => {
    let known = store.find(poolId, blockId);
    if (known !== undefined && (known.state !== ReplicaState.FINALIZED || known.astray !== undefined)) return undefined;
    const home = known?.folder(ReplicaState.FINALIZED);
    let bad: Replica | undefined;
    if (known !== undefined) {
      const { size, stamps } = await look(home!);
      if (size === undefined) {
        log.warn(`Removed block ${blockId} from memory with missing block file on the disk`);
        await store.remove(known);
        known = undefined;
      } else {
        const stamp = stamps.includes(known.generationStamp) ? known.generationStamp : (stamps[0] ?? 0n);
        if (stamp !== known.generationStamp)
          log.warn(`Updating generation stamp for block ${blockId} from ${known.generationStamp} to ${stamp}`);
        if (size !== known.onDisk) {
          log.warn(`Updating size of block ${blockId} from ${known.onDisk} to ${size}`);
          bad = known;
        }
        store.changed(known, stamp, size);
      }
    }
    for (const { volume, folder } of found) {
      if (folder === home || !store.volumes.includes(volume)) continue;
      const { size, stamps } = await look(folder);
      const files = [data, ...stamps.map((stamp) => metaName(blockId, stamp))].map((name) => `${folder}/${name}`);
      const stamp = stamps[0] ?? 0n;
      const isBetter =
        known === undefined ||
        stamp > known.generationStamp ||
        (stamp === known.generationStamp && size! > known.onDisk);
      if (size === undefined || !isBetter) {
        if (size !== undefined || stamps.length > 0) log.warn(`Deleted what was left of block ${blockId} in ${folder}`);
        for (const file of files) await disk.remove(file, { lazy: true });
        continue;
      }
      if (known !== undefined) await store.remove(known);
      known = new Replica(volume, { ...block, generationStamp: stamp }, ReplicaState.FINALIZED, size);
      const right = known.folder(ReplicaState.FINALIZED);
      if (right !== folder) {
        await disk.makeDirectory(right);
        for (const file of files) await disk.rename(file, `${right}${file.slice(folder.length)}`);
      }
      store.addPool(poolId, [known]);
      log.warn(`Added missing block to memory ${known}`);
      bad = undefined;
    }
    return bad;
  });
}
