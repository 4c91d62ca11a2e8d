/** What the configuration says of a namespace. */
import type { Configuration } from '../../config/hadoop/contract.js';
import { guardedFrom, type Guarded } from './guarded.js';

export interface NamespaceLimits {
  /** dfs.permissions.enabled */
  readonly permissionsEnabled: boolean;
  /** Owner of the root directory, and superuser: the user the NameNode runs as. */
  readonly superUser: string;
  /** dfs.permissions.superusergroup */
  readonly superGroup: string;
  /** dfs.namenode.fs-limits.max-component-length; 0: none */
  readonly maxComponentLength: number;
  /** dfs.namenode.fs-limits.max-directory-items */
  readonly maxDirectoryItems: number;
  /** dfs.namenode.max.objects: inodes and blocks together; 0: any number */
  readonly maxObjects: number;
  /** dfs.namenode.fs-limits.min-block-size */
  readonly minBlockSize: number;
  /** dfs.namenode.replication.min and dfs.replication.max */
  readonly minReplication: number;
  readonly maxReplication: number;
  /** dfs.ls.limit */
  readonly lsLimit: number;
  /** dfs.batched.ls.limit: directories that one call may list. */
  readonly batchedLsLimit: number;
  /** dfs.namenode.accesstime.precision; 0: access times are not kept */
  readonly accessTimePrecisionMs: number;
  /** dfs.namenode.retrycache.expirytime.millis */
  readonly retryCacheExpiryMs: number;
  /** dfs.namenode.enable.retrycache */
  readonly retryCacheEnabled: boolean;
  /** dfs.namenode.acls.enabled and dfs.namenode.posix.acl.inheritance.enabled */
  readonly aclsEnabled: boolean;
  readonly posixAclInheritance: boolean;
  /** dfs.namenode.xattrs.enabled, dfs.namenode.fs-limits.max-xattr-size and .max-xattrs-per-inode */
  readonly xattrsEnabled: boolean;
  readonly maxXattrBytes: number;
  readonly maxXattrsPerInode: number;
  /** dfs.quota.by.storage.type.enabled and dfs.permissions.allow.owner.set.quota */
  readonly quotaByStorageType: boolean;
  readonly ownerSetsQuota: boolean;
  /** dfs.storage.policy.enabled and dfs.storage.policy.permissions.superuser-only */
  readonly storagePolicies: boolean;
  readonly storagePoliciesBySuperUser: boolean;
  /** dfs.namenode.snapshot.max.limit, .capture.openfiles and .skip.capture.accesstime-only-change */
  readonly maxSnapshots: number;
  readonly snapshotsCaptureOpenFiles: boolean;
  readonly snapshotsSkipAccessTimes: boolean;
  /** dfs.namenode.snapshotdiff.allow.snap-root-descendant and .listing.limit */
  readonly diffBelowSnapshotRoot: boolean;
  readonly diffListingLimit: number;
  readonly guarded: Guarded;
}

const DEFAULT_LS_LIMIT = 1000;

export function namespaceLimitsFrom(conf: Configuration, superUser: string): NamespaceLimits {
  return Object.freeze({
    permissionsEnabled: conf.getBoolean('dfs.permissions.enabled'),
    superUser,
    superGroup: conf.getText('dfs.permissions.superusergroup') ?? 'supergroup',
    maxComponentLength: conf.getSize('dfs.namenode.fs-limits.max-component-length'),
    maxDirectoryItems: conf.getInt('dfs.namenode.fs-limits.max-directory-items'),
    maxObjects: conf.getLong('dfs.namenode.max.objects'),
    minBlockSize: conf.getSize('dfs.namenode.fs-limits.min-block-size'),
    minReplication: conf.getInt('dfs.namenode.replication.min'),
    maxReplication: conf.getInt('dfs.replication.max'),
    // Less than one is none, and then the default holds.
    lsLimit: conf.getInt('dfs.ls.limit') > 0 ? conf.getInt('dfs.ls.limit') : DEFAULT_LS_LIMIT,
    batchedLsLimit: conf.getInt('dfs.batched.ls.limit'),
    accessTimePrecisionMs: conf.getLong('dfs.namenode.accesstime.precision'),
    retryCacheExpiryMs: conf.getLong('dfs.namenode.retrycache.expirytime.millis'),
    retryCacheEnabled: conf.getBoolean('dfs.namenode.enable.retrycache'),
    aclsEnabled: conf.getBoolean('dfs.namenode.acls.enabled'),
    posixAclInheritance: conf.getBoolean('dfs.namenode.posix.acl.inheritance.enabled'),
    xattrsEnabled: conf.getBoolean('dfs.namenode.xattrs.enabled'),
    maxXattrBytes: conf.getSize('dfs.namenode.fs-limits.max-xattr-size'),
    maxXattrsPerInode: conf.getInt('dfs.namenode.fs-limits.max-xattrs-per-inode'),
    quotaByStorageType: conf.getBoolean('dfs.quota.by.storage.type.enabled'),
    ownerSetsQuota: conf.getBoolean('dfs.permissions.allow.owner.set.quota'),
    storagePolicies: conf.getBoolean('dfs.storage.policy.enabled'),
    storagePoliciesBySuperUser: conf.getBoolean('dfs.storage.policy.permissions.superuser-only'),
    maxSnapshots: conf.getInt('dfs.namenode.snapshot.max.limit'),
    snapshotsCaptureOpenFiles: conf.getBoolean('dfs.namenode.snapshot.capture.openfiles'),
    snapshotsSkipAccessTimes: conf.getBoolean('dfs.namenode.snapshot.skip.capture.accesstime-only-change'),
    diffBelowSnapshotRoot: conf.getBoolean('dfs.namenode.snapshotdiff.allow.snap-root-descendant'),
    diffListingLimit: conf.getInt('dfs.namenode.snapshotdiff.listing.limit'),
    guarded: guardedFrom(conf),
  });
}
