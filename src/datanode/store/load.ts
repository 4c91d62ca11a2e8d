/**
 * What a restarted DataNode finds of a block pool on a volume. A block that was being written is as long as its
 * checksums vouch for; nobody writes to it any more (RWR), unless the restart was announced. Mirrors
 * BlockPoolSlice.getVolumeMap and validateIntegrityAndSetLength.
 */
import type { Host } from '../../host/host.js';
import { META_HEADER_BYTES, metaLength, parseMetaHeader, sumPosition } from './meta-file.js';
import { dataName, finalizedFolder, parseDataName, parseMetaName, poolDirectory } from './names.js';
import { Replica, ReplicaState } from './replica.js';
import { isAwaited } from './restart.js';
import type { Volume } from './volume.js';

/** Directories read at once. */
const AT_ONCE = 16;

export async function loadPool(host: Host, volume: Volume, poolId: string): Promise<Replica[]> {
  const { disk } = host;
  const current = `${poolDirectory(volume.path, poolId)}/current`;
  await mendMoves(host, current);
  const found: Replica[] = [];
  const folders: string[] = [];
  const below = async (folder: string): Promise<string[]> =>
    ((await disk.list(folder)) ?? []).filter((name) => name.startsWith('subdir')).map((name) => `${folder}/${name}`);
  for (const folder of await below(`${current}/finalized`)) folders.push(...(await below(folder)));
  const take = async (): Promise<void> => {
    for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
      for (const { name, block } of await blocksIn(host, folder)) {
        const file = await disk.stat(`${folder}/${name}`);
        if (file !== undefined)
          found.push(new Replica(volume, { poolId, ...block }, ReplicaState.FINALIZED, file.size));
      }
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, take));
  for (const { block } of await blocksIn(host, `${current}/rbw`)) {
    const replica = new Replica(volume, { poolId, ...block }, ReplicaState.RWR, 0);
    replica.received = replica.onDisk = replica.acknowledged = await validLength(host, replica);
    if (await isAwaited(host, replica)) replica.state = ReplicaState.RBW;
    found.push(replica);
  }
  return found;
}

/**
 * A process that died between the two renames of a replica (replica-files.ts) left its files in two folders: the meta
 * file, which goes first, says where they belong.
 */
async function mendMoves({ disk }: Host, current: string): Promise<void> {
  const rbw = `${current}/rbw`;
  const names = new Set(await disk.list(rbw));
  const metas = new Set([...names].map((name) => parseMetaName(name)?.blockId));
  for (const name of names) {
    const blockId = parseMetaName(name)?.blockId ?? parseDataName(name);
    if (blockId === undefined) continue;
    const data = dataName(blockId);
    const finalized = `${current}/finalized/${finalizedFolder(blockId)}`;
    if (name !== data) {
      const isAway = !names.has(data) && (await disk.stat(`${finalized}/${data}`)) !== undefined;
      if (isAway) await disk.rename(`${finalized}/${data}`, `${rbw}/${data}`);
    } else if (!metas.has(blockId)) {
      const there = (await disk.list(finalized)) ?? [];
      const isMetaThere = there.some((other) => parseMetaName(other)?.blockId === blockId);
      if (isMetaThere && !there.includes(data)) await disk.rename(`${rbw}/${data}`, `${finalized}/${data}`);
    }
  }
}

async function blocksIn(
  host: Host,
  folder: string,
): Promise<{ name: string; block: { blockId: bigint; generationStamp: bigint } }[]> {
  const names = new Set(await host.disk.list(folder));
  const blocks = [];
  for (const name of names) {
    const block = parseMetaName(name);
    if (block !== undefined && names.has(dataName(block.blockId)))
      blocks.push({ name: dataName(block.blockId), block });
  }
  return blocks;
}

/** Cuts both files to what the last checksum vouches for, and returns that. */
async function validLength(host: Host, { dataPath, metaPath }: Replica): Promise<number> {
  const { disk } = host;
  const data = await disk.stat(dataPath);
  const header = await disk.readRange(metaPath, 0, META_HEADER_BYTES);
  const meta = await disk.stat(metaPath);
  if (data === undefined || data.size === 0 || meta === undefined || header.length < META_HEADER_BYTES) return 0;
  const checksum = parseMetaHeader(header, metaPath);
  const { bytesPerChecksum: chunk, size } = checksum;
  if (size === 0) return data.size;
  const chunks = Math.min(Math.ceil(data.size / chunk), Math.floor((meta.size - META_HEADER_BYTES) / size));
  if (chunks === 0) return 0;
  const start = (chunks - 1) * chunk;
  const last = await disk.readRange(dataPath, start, chunk);
  const expected = (await disk.readRange(metaPath, sumPosition(checksum, start), size)).readUInt32BE(0);
  // The data may be ahead of its checksum: what had both is the longest beginning that the checksum fits.
  let length = 0;
  for (let end = 1, sum = 0; end <= last.length; end++) {
    sum = checksum.of(last, end - 1, end, sum);
    if (sum === expected) length = end;
  }
  const valid = start + length;
  if (valid !== data.size) await cut(host, dataPath, valid);
  const metaSize = metaLength(checksum, valid);
  if (metaSize !== meta.size) await cut(host, metaPath, metaSize);
  return valid;
}

async function cut(host: Host, path: string, size: number): Promise<void> {
  const file = await host.disk.openAppend(path);
  await file.truncate(size);
  await file.close();
}
