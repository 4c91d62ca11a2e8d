/** What a reader sees of one inode. Mirrors FSDirStatAndListingOp.createFileStatus. */
import { encryptionZoneOf } from './encryption.js';
import { policyOf, type EcPolicy } from './erasure-coding.js';
import { ROOT_INODE_ID } from './inode.js';
import type { Inode, InodeFile } from './inode.js';
import type { Namespace } from './namespace.js';
import { effectivePolicy } from './storage-policies.js';

/** org.apache.hadoop.hdfs.protocol.HdfsFileStatus as it was when asked. */
export interface FileStatus {
  readonly directory: boolean;
  /** Local name; empty for the target of the call itself. */
  readonly name: string;
  readonly fileId: number;
  readonly length: number;
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
  readonly mtime: number;
  readonly atime: number;
  readonly replication: number;
  readonly blockSize: number;
  readonly childrenCount: number;
  readonly storagePolicyId: number;
  readonly flags: number;
  readonly ecPolicy: EcPolicy | undefined;
  /** Of a symbolic link, which is neither file nor directory. */
  readonly symlinkTarget: string | undefined;
  /** Set while the inode lives: for block locations. */
  readonly file: InodeFile | undefined;
}

export function statusOf(ns: Namespace, inode: Inode, name = '', storagePolicyId = effectivePolicy(inode)): FileStatus {
  const ecPolicy = policyOf(ns, inode);
  const flags = flagsOf(inode) | (ecPolicy === undefined ? 0 : Flag.erasureCoded);
  if (inode.kind === 'directory') {
    return {
      directory: true,
      name,
      fileId: inode.id,
      length: 0,
      mode: inode.mode,
      owner: inode.user,
      group: inode.group,
      mtime: inode.mtime,
      atime: inode.atime,
      replication: 0,
      blockSize: 0,
      childrenCount: inode.childCount,
      storagePolicyId,
      flags,
      ecPolicy,
      symlinkTarget: undefined,
      file: undefined,
    };
  }
  return {
    directory: false,
    name,
    fileId: inode.id,
    length: inode.length,
    mode: inode.mode,
    owner: inode.user,
    group: inode.group,
    mtime: inode.mtime,
    atime: inode.atime,
    replication: inode.replication,
    blockSize: inode.blockSize,
    childrenCount: 0,
    storagePolicyId,
    flags,
    ecPolicy,
    symlinkTarget: inode.extra?.symlinkTarget,
    file: inode,
  };
}

/** HdfsFileStatus.Flags, as bits. */
const Flag = { hasAcl: 1, encrypted: 2, erasureCoded: 4, snapshottable: 8 } as const;

function flagsOf(inode: Inode): number {
  let flags = 0;
  if (inode.extra?.acl !== undefined) flags |= Flag.hasAcl;
  if (inode.kind === 'directory' && (inode.extra?.history?.snapshots !== undefined || inode.id === ROOT_INODE_ID))
    flags |= Flag.snapshottable;
  if (encryptionZoneOf(inode) !== undefined) flags |= Flag.encrypted;
  return flags;
}

const NOBODYS_DIRECTORY = {
  directory: true,
  fileId: -1,
  length: 0,
  owner: '',
  atime: 0,
  replication: 0,
  blockSize: 0,
  childrenCount: 0,
  storagePolicyId: 0,
  flags: 0,
  ecPolicy: undefined,
  symlinkTarget: undefined,
  file: undefined,
} as const;

/** `/.reserved` is no inode. Mirrors FSDirectory.DOT_RESERVED_STATUS. */
export const RESERVED_STATUS: FileStatus = { ...NOBODYS_DIRECTORY, name: '', group: '', mode: 0o1770, mtime: 0 };

/** `.snapshot` is no inode either. Mirrors FSDirectory.DOT_SNAPSHOT_DIR_STATUS. */
export const DOT_SNAPSHOT_STATUS: FileStatus = { ...NOBODYS_DIRECTORY, name: '', group: '', mode: 0o777, mtime: 0 };

/** What `/.reserved` holds, as old as the namespace. Mirrors FSDirectory.createReservedStatuses. */
export function reservedListing(group: string, createdMs: number): readonly FileStatus[] {
  return ['.inodes', 'raw'].map((name) => ({
    ...NOBODYS_DIRECTORY,
    name,
    group,
    mode: 0o770,
    mtime: createdMs,
    atime: createdMs,
  }));
}
