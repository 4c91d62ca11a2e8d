/** Between the namespace's types and the messages of ClientProtocol. Mirrors PBHelperClient. */
import { HdfsFileStatusProto_FileType } from '../../wire/hadoop/gen/hdfs.js';
import type { HdfsFileStatusProto, LocatedBlocksProto, StorageTypeProto } from '../../wire/hadoop/gen/hdfs.js';
import { NO_RPC_IDS } from '../../wire/edits/ops/writable.js';
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import type { RpcCall } from '../../wire/hadoop/rpc/spec.js';
import { ecPolicyMessage } from '../namespace/ec-policy-message.js';
import type { InodeFile } from '../namespace/inode.js';
import type { FileStatus } from '../namespace/file-status.js';
import type { StorageType } from '../namespace/storage-policies.js';

const NO_NAME = Buffer.alloc(0);

/** What is no client id of 16 bytes does not get into the edit log. */
export function rpcIdsOf(call: RpcCall<unknown>): RpcIds {
  return call.clientId.length === 16 ? { clientId: call.clientId, callId: call.callId } : NO_RPC_IDS;
}

/** StorageTypeProto, by StorageType's ordinal. */
const STORAGE_TYPE_MESSAGES: readonly StorageTypeProto[] = [4, 2, 1, 3, 5];

export function storageTypeMessage(type: number): StorageTypeProto {
  return STORAGE_TYPE_MESSAGES[type]!;
}

export function storageTypeOf(message: StorageTypeProto): StorageType {
  return STORAGE_TYPE_MESSAGES.indexOf(message) as StorageType;
}

/** Messages carry nothing negative in an int64 that is declared unsigned. */
export function unsigned(value: number | bigint): bigint {
  return BigInt.asUintN(64, BigInt(value));
}

/** The way back. */
export function signed(value: bigint): bigint {
  return BigInt.asIntN(64, value);
}

function fileTypeOf({ directory, symlinkTarget }: FileStatus): HdfsFileStatusProto_FileType {
  if (directory) return HdfsFileStatusProto_FileType.IS_DIR;
  return symlinkTarget === undefined ? HdfsFileStatusProto_FileType.IS_FILE : HdfsFileStatusProto_FileType.IS_SYMLINK;
}

export function fileStatusMessage(
  status: FileStatus,
  locate?: (file: InodeFile) => LocatedBlocksProto,
): HdfsFileStatusProto {
  return {
    fileType: fileTypeOf(status),
    path: status.name === '' ? NO_NAME : Buffer.from(status.name),
    length: BigInt(status.length),
    permission: { perm: status.mode },
    owner: status.owner,
    group: status.group,
    modification_time: unsigned(status.mtime),
    access_time: unsigned(status.atime),
    block_replication: status.replication,
    blocksize: BigInt(status.blockSize),
    fileId: BigInt.asUintN(64, BigInt(status.fileId)),
    childrenNum: status.childrenCount,
    storagePolicy: status.storagePolicyId,
    flags: status.flags,
    ecPolicy: status.ecPolicy && ecPolicyMessage(status.ecPolicy),
    symlink: status.symlinkTarget === undefined ? undefined : Buffer.from(status.symlinkTarget),
    locations: status.file && locate?.(status.file),
  };
}
