/**
 * `hdfs oiv -p XML`: all that an image holds, in Hadoop's elements and, since people run line tools over it, with its
 * line ends. Mirrors PBImageXmlWriter.
 */
import { HADOOP_REVISION } from '../../../base/versions.js';
import { CacheDirectiveInfoProto, CachePoolInfoProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import {
  CacheManagerSection,
  ErasureCodingSection,
  FilesUnderConstructionSection_FileUnderConstructionEntry,
  INodeDirectorySection_DirEntry,
  INodeReferenceSection_INodeReference,
  INodeSection,
  INodeSection_INode,
  NameSystemSection,
  SecretManagerSection,
  SecretManagerSection_DelegationKey,
  SecretManagerSection_PersistToken,
  SnapshotDiffSection_CreatedListEntry,
  SnapshotDiffSection_DiffEntry,
  SnapshotDiffSection_DiffEntry_Type,
  SnapshotDiffSection_DirectoryDiff,
  SnapshotDiffSection_FileDiff,
  SnapshotSection,
  SnapshotSection_Snapshot,
} from '../../../wire/hadoop/gen/fsimage.js';
import { wholePolicy } from '../../../wire/hadoop/erasure-policy.js';
import type { ErasureCodingPolicyProto } from '../../../wire/hadoop/gen/hdfs.js';
import { long, text, type Image, type Section } from './image.js';
import { directoryElements, fileElements, inodeElements, blockElements } from './xml-inode.js';
import { element, elements } from './xml-element.js';

type Write = (text: string) => void;

export function writeXml(image: Image, write: Write): void {
  const { layoutVersion, ondiskVersion } = image.summary;
  write('<?xml version="1.0"?>\n<fsimage><version>');
  write(elements({ layoutVersion: layoutVersion | 0, onDiskVersion: ondiskVersion, oivRevision: HADOOP_REVISION }));
  write('</version>\n');
  for (const [name, dump] of SECTIONS) {
    const section = image.section(name);
    if (section !== undefined) dump(section, write, image);
  }
  write('</fsimage>\n');
}

/** In the order of FSImageFormatProtobuf.SectionName. */
const SECTIONS: readonly (readonly [string, (section: Section, write: Write, image: Image) => void])[] = [
  ['NS_INFO', names],
  ['ERASURE_CODING', erasureCoding],
  ['INODE', inodes],
  ['INODE_REFERENCE', references],
  ['SNAPSHOT', snapshots],
  ['INODE_DIR', directories],
  ['FILES_UNDERCONSTRUCTION', underConstruction],
  ['SNAPSHOT_DIFF', snapshotDiffs],
  ['SECRET_MANAGER', secrets],
  ['CACHE_MANAGER', caches],
];

function names(section: Section, write: Write): void {
  const info = section.next(NameSystemSection);
  const fields = elements({
    namespaceId: (info.namespaceId ?? 0) | 0,
    genstampV1: long(info.genstampV1),
    genstampV2: long(info.genstampV2),
    genstampV1Limit: long(info.genstampV1Limit),
    lastAllocatedBlockId: long(info.lastAllocatedBlockId),
    txid: long(info.transactionId),
  });
  write(`<NameSection>${fields}</NameSection>\n`);
}

const POLICY_STATES = ['', 'DISABLED', 'ENABLED', 'REMOVED'];

function erasureCoding(section: Section, write: Write): void {
  const { policies } = section.next(ErasureCodingSection);
  if (policies.length === 0) return;
  write('<ErasureCodingSection>\n');
  for (const policy of policies) write(erasureCodingPolicy(policy));
  write('</ErasureCodingSection>\n\n');
}

function erasureCodingPolicy(policy: ErasureCodingPolicyProto): string {
  const { id, name, schema, cellSize } = wholePolicy(policy);
  const { codecName, dataUnits, parityUnits, options } = schema;
  const state = POLICY_STATES[policy.state ?? 0] ?? '';
  return (
    `<erasureCodingPolicy>\n${elements({ policyId: id, policyName: name, cellSize, policyState: state })}` +
    `<ecSchema>\n${elements({ codecName, dataUnits, parityUnits })}` +
    (options.length === 0
      ? ''
      : `<extraOptions>\n${options
          .map(({ key, value }) => `<option>\n${elements({ key, value })}</option>\n`)
          .join('')}</extraOptions>\n`) +
    '</ecSchema>\n</erasureCodingPolicy>\n\n'
  );
}

function inodes(section: Section, write: Write, image: Image): void {
  const { lastInodeId, numInodes } = section.next(INodeSection);
  write(`<INodeSection>${elements({ lastInodeId: long(lastInodeId), numInodes: long(numInodes) })}`);
  for (const inode of section.rest(INodeSection_INode)) write(`<inode>${inodeElements(inode, image)}</inode>\n`);
  write('</INodeSection>\n');
}

function references(section: Section, write: Write): void {
  write('<INodeReferenceSection>');
  for (const ref of section.rest(INodeReferenceSection_INodeReference)) {
    const fields = elements({
      referredId: long(ref.referredId),
      name: text(ref.name),
      dstSnapshotId: (ref.dstSnapshotId ?? 0) | 0,
      lastSnapshotId: (ref.lastSnapshotId ?? 0) | 0,
    });
    write(`<ref>${fields}</ref>\n`);
  }
  write('</INodeReferenceSection>');
}

function snapshots(section: Section, write: Write, image: Image): void {
  const { snapshotCounter = 0, numSnapshots = 0, snapshottableDir } = section.next(SnapshotSection);
  write(`<SnapshotSection>${elements({ snapshotCounter, numSnapshots })}`);
  if (snapshottableDir.length > 0)
    write(`<snapshottableDir>${snapshottableDir.map((id) => element('dir', long(id))).join('')}</snapshottableDir>\n`);
  for (const { snapshotId, root } of section.rest(SnapshotSection_Snapshot)) {
    const inode = root === undefined ? '' : inodeElements(root, image);
    write(`<snapshot>${element('id', (snapshotId ?? 0) | 0)}<root>${inode}</root></snapshot>`);
  }
  write('</SnapshotSection>\n');
}

function directories(section: Section, write: Write): void {
  write('<INodeDirectorySection>');
  for (const { parent, children, refChildren } of section.rest(INodeDirectorySection_DirEntry)) {
    const child = children.map((id) => element('child', long(id))).join('');
    const refChild = refChildren.map((id) => element('refChild', id | 0)).join('');
    write(`<directory>${element('parent', long(parent))}${child}${refChild}</directory>\n`);
  }
  write('</INodeDirectorySection>\n');
}

function underConstruction(section: Section, write: Write): void {
  write('<FileUnderConstructionSection>');
  for (const entry of section.rest(FilesUnderConstructionSection_FileUnderConstructionEntry))
    write(`<inode>${elements({ id: long(entry.inodeId), path: entry.fullPath ?? '' })}</inode>\n`);
  write('</FileUnderConstructionSection>\n');
}

function snapshotDiffs(section: Section, write: Write, image: Image): void {
  write('<SnapshotDiffSection>');
  for (; section.more;) {
    const { type, inodeId, numOfDiff = 0 } = section.next(SnapshotDiffSection_DiffEntry);
    const isFile = type === SnapshotDiffSection_DiffEntry_Type.FILEDIFF;
    const entry = isFile ? 'fileDiffEntry' : 'dirDiffEntry';
    write(`<${entry}>${elements({ inodeId: long(inodeId), count: numOfDiff })}`);
    for (let i = 0; i < numOfDiff; i++) write(isFile ? fileDiff(section, image) : directoryDiff(section, image));
    write(`</${entry}>`);
  }
  write('</SnapshotDiffSection>\n');
}

function fileDiff(section: Section, image: Image): string {
  const { snapshotId, fileSize, name, snapshotCopy, blocks } = section.next(SnapshotDiffSection_FileDiff);
  return (
    `<fileDiff>${elements({ snapshotId: (snapshotId ?? 0) | 0, size: long(fileSize), name: text(name) })}` +
    `<snapshotCopy>${fileElements(snapshotCopy ?? { blocks: [] }, image)}</snapshotCopy>\n` +
    `${blockElements(blocks)}</fileDiff>\n`
  );
}

function directoryDiff(section: Section, image: Image): string {
  const diff = section.next(SnapshotDiffSection_DirectoryDiff);
  const { snapshotCopy, createdListSize = 0 } = diff;
  let created = '';
  for (let i = 0; i < createdListSize; i++)
    created += `<created>${element('name', text(section.next(SnapshotDiffSection_CreatedListEntry).name))}</created>\n`;
  return (
    `<dirDiff>${elements({
      snapshotId: (diff.snapshotId ?? 0) | 0,
      childrenSize: diff.childrenSize ?? 0,
      isSnapshotRoot: diff.isSnapshotRoot ?? false,
      name: text(diff.name),
    })}` +
    (snapshotCopy === undefined ? '' : `<snapshotCopy>${directoryElements(snapshotCopy, image)}</snapshotCopy>\n`) +
    element('createdListSize', createdListSize) +
    diff.deletedINode.map((id) => element('deletedInode', long(id))).join('') +
    diff.deletedINodeRef.map((id) => element('deletedInoderef', id | 0)).join('') +
    `${created}</dirDiff>\n`
  );
}

const date = (name: string, wallMs: bigint | undefined): string =>
  wallMs === undefined ? '' : `<${name}>${new Date(Number(wallMs)).toISOString().slice(0, -1)}</${name}>`;

function secrets(section: Section, write: Write): void {
  const { currentId = 0, tokenSequenceNumber = 0, numKeys = 0, numTokens = 0 } = section.next(SecretManagerSection);
  write(`<SecretManagerSection>`);
  write(elements({ currentId, tokenSequenceNumber, numDelegationKeys: numKeys, numTokens }));
  for (let i = 0; i < numKeys; i++) {
    const { id, key, expiryDate } = section.next(SecretManagerSection_DelegationKey);
    const fields = elements({ id: id ?? 0, key: key?.toString('hex') ?? '' });
    write(`<delegationKey>${fields}${date('expiry', expiryDate)}</delegationKey>`);
  }
  for (let i = 0; i < numTokens; i++) {
    const token = section.next(SecretManagerSection_PersistToken);
    const { version, owner, renewer, realUser, sequenceNumber, masterKeyId } = token;
    write(
      `<token>${elements({ version, owner, renewer, realUser })}` +
        date('issueDate', token.issueDate) +
        date('maxDate', token.maxDate) +
        elements({ sequenceNumber, masterKeyId }) +
        `${date('expiryDate', token.expiryDate)}</token>`,
    );
  }
  write('</SecretManagerSection>');
}

function caches(section: Section, write: Write): void {
  const { nextDirectiveId, numDirectives, numPools } = section.next(CacheManagerSection);
  write(`<CacheManagerSection>${elements({ nextDirectiveId: long(nextDirectiveId), numDirectives, numPools })}`);
  for (let i = 0; i < numPools; i++) {
    const pool = section.next(CachePoolInfoProto);
    const fields = elements({
      poolName: pool.poolName ?? '',
      ownerName: pool.ownerName ?? '',
      groupName: pool.groupName ?? '',
      mode: pool.mode ?? 0,
      limit: long(pool.limit),
      maxRelativeExpiry: long(pool.maxRelativeExpiry),
    });
    write(`<pool>${fields}</pool>\n`);
  }
  for (let i = 0; i < numDirectives; i++) {
    const { id, path = '', replication = 0, pool = '', expiration } = section.next(CacheDirectiveInfoProto);
    const when = elements({ millis: long(expiration?.millis), relative: expiration?.isRelative ?? false });
    const fields = elements({ id: long(id), path, replication, pool });
    write(`<directive>${fields}<expiration>${when}</expiration>\n</directive>\n`);
  }
  write('</CacheManagerSection>\n');
}
