/**
 * Where a file's blocks are, as far as the NameNode says it at once. Of a block that is being written only a DataNode
 * knows how much of it readers may see. Mirrors DFSInputStream.fetchLocatedBlocksAndGetLastBlockLength.
 */
import { LabError } from '../base/errors.js';
import type { DataClientOptions } from './blocks/options.js';
import type { Host } from '../host/host.js';
import type { LocatedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import { clientDatanodeProtocol } from '../wire/hadoop/protocols/client-datanode.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';
import { JavaException, remoteException } from '../wire/hadoop/rpc/exceptions.js';
import type { NameNodeCall } from './call.js';

export interface Located {
  readonly length: number;
  /** In order; perhaps not all of them. */
  readonly blocks: readonly LocatedBlockProto[];
}

/** So many bytes behind the place asked for: ten blocks, mostly. dfs.client.read.prefetch.size */
const AHEAD = 10n * (128n << 20n);

export async function locate(
  host: Host,
  call: NameNodeCall,
  src: string,
  from: number,
  options: DataClientOptions & { readonly user: string },
): Promise<Located> {
  const { locations } = await call('getBlockLocations', { src, offset: BigInt(from), length: AHEAD });
  if (locations === undefined) throw remoteException(JavaException.FILE_NOT_FOUND, `File does not exist: ${src}`);
  const { blocks, lastBlock, fileLength, isLastBlockComplete } = locations;
  if (isLastBlockComplete || lastBlock === undefined) return { length: Number(fileLength), blocks };
  const numBytes = await visibleLength(host, lastBlock, options);
  const last = { ...lastBlock, b: { ...lastBlock.b, numBytes } };
  return {
    length: Number(fileLength + numBytes),
    blocks: [...blocks.filter(({ b }) => b.blockId !== last.b.blockId), last],
  };
}

/** 0 where no DataNode knows of the block yet. */
async function visibleLength(
  host: Host,
  { b: block, locs }: LocatedBlockProto,
  { user, useHostName, socketTimeoutMs, pingIntervalMs }: DataClientOptions & { readonly user: string },
): Promise<bigint> {
  const rpc = createRpcClient(host, { user, pingIntervalMs, connectRetries: 0, connectRetriesOnTimeouts: 0 });
  try {
    let unreachable: unknown;
    for (const { id } of locs) {
      const endpoint = { host: useHostName ? id.hostName : id.ipAddr, port: id.ipcPort };
      try {
        const options = { timeoutMs: socketTimeoutMs };
        const { length } = await rpc.call(
          clientDatanodeProtocol,
          'getReplicaVisibleLength',
          endpoint,
          { block },
          options,
        );
        return length;
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        if (error.code !== 'REMOTE') unreachable ??= error;
      }
    }
    if (unreachable === undefined) return 0n;
    throw remoteException(
      'org.apache.hadoop.hdfs.CannotObtainBlockLengthException',
      `Cannot obtain block length for LocatedBlock{${block.poolId}:blk_${block.blockId}_${block.generationStamp}}`,
    );
  } finally {
    rpc.close();
  }
}
