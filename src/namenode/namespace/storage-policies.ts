/**
 * Block storage policies, the one table of them, and which of them holds for an inode. A file keeps its own as a
 * number, a directory as an extended attribute. Mirrors BlockStoragePolicySuite.createDefaultSuite and
 * BlockStoragePolicy.
 */
import { STORAGE_POLICY_XATTR } from '../../wire/fsimage/strings.js';
import { XAttrProto_XAttrNamespaceProto as Space } from '../../wire/hadoop/gen/xattr.js';
import type { XAttrProto } from '../../wire/hadoop/gen/xattr.js';
import type { Inode } from './inode.js';

/** org.apache.hadoop.fs.StorageType, by ordinal. */
export const STORAGE_TYPES = ['RAM_DISK', 'SSD', 'DISK', 'ARCHIVE', 'PROVIDED'] as const;
export const StorageType = { RAM_DISK: 0, SSD: 1, DISK: 2, ARCHIVE: 3, PROVIDED: 4 } as const;
export type StorageType = (typeof StorageType)[keyof typeof StorageType];

/** Those that quotas may be set for: RAM_DISK is no lasting place. */
export const QUOTA_TYPES: readonly StorageType[] = [1, 2, 3, 4];

export interface StoragePolicy {
  readonly id: number;
  readonly name: string;
  /** For the first replica, the second ...; the last one for all others. */
  readonly types: readonly StorageType[];
  readonly creationFallbacks: readonly StorageType[];
  readonly replicationFallbacks: readonly StorageType[];
  /** A file has it from its making on, or never. */
  readonly copyOnCreate: boolean;
}

const { RAM_DISK, SSD, DISK, ARCHIVE, PROVIDED } = StorageType;

function policy(
  id: number,
  name: string,
  types: readonly StorageType[],
  creationFallbacks = types,
  replicationFallbacks = creationFallbacks,
): StoragePolicy {
  return { id, name, types, creationFallbacks, replicationFallbacks, copyOnCreate: types[0] === RAM_DISK };
}

export const HOT_POLICY_ID = 7;
export const LAZY_PERSIST_POLICY_ID = 15;

/** By id, as Hadoop lists them. */
export const STORAGE_POLICIES: readonly StoragePolicy[] = [
  policy(1, 'PROVIDED', [PROVIDED, DISK]),
  policy(2, 'COLD', [ARCHIVE], []),
  policy(5, 'WARM', [DISK, ARCHIVE]),
  policy(HOT_POLICY_ID, 'HOT', [DISK], [], [ARCHIVE]),
  policy(10, 'ONE_SSD', [SSD, DISK]),
  policy(12, 'ALL_SSD', [SSD], [DISK]),
  policy(LAZY_PERSIST_POLICY_ID, 'LAZY_PERSIST', [RAM_DISK, DISK], [DISK]),
];

const BY_ID = new Map(STORAGE_POLICIES.map((each) => [each.id, each]));

/** 0: nobody chose one, and so it is HOT. */
export function policyById(id: number): StoragePolicy | undefined {
  return BY_ID.get(id === 0 ? HOT_POLICY_ID : id);
}

export function policyByName(name: string): StoragePolicy | undefined {
  const wanted = name.toUpperCase();
  return STORAGE_POLICIES.find((each) => each.name === wanted);
}

/** Where so many replicas are meant to lie; those in memory are not counted. */
export function storageTypesOf(policyId: number, replication: number): readonly StorageType[] {
  const { types } = policyById(policyId) ?? policyById(HOT_POLICY_ID)!;
  const lasting = types.filter((type) => type !== RAM_DISK);
  const last = lasting[lasting.length - 1]!;
  return Array.from({ length: replication }, (_, i) => lasting[i] ?? last);
}

/** The inode's own policy, or the nearest ancestor's; 0 when nobody said. */
export function effectivePolicy(inode: Inode): number {
  let at: Inode | undefined = inode;
  while (at?.storagePolicyId === 0) at = at.parent;
  if (at === undefined) return 0;
  // A stripe has no first replica: a policy of several kinds of storage means nothing for it.
  const isUnfit = inode.kind === 'file' && inode.isStriped && BY_ID.get(at.storagePolicyId)?.types.length !== 1;
  return isUnfit ? 0 : at.storagePolicyId;
}

export function policyXAttr(id: number): XAttrProto {
  return { namespace: Space.SYSTEM, name: STORAGE_POLICY_XATTR, value: Buffer.of(id) };
}

export function policyIn(xAttrs: readonly XAttrProto[] | undefined): number {
  const found = xAttrs?.find(({ namespace, name }) => namespace === Space.SYSTEM && name === STORAGE_POLICY_XATTR);
  return found?.value?.[0] ?? 0;
}
