/**
 * `hdfs oiv -p ReverseXML`: an image from what `-p XML` made of one, perhaps changed by hand. Mirrors
 * OfflineImageReconstructor.
 */
import { ImageWriter, IMAGE_LAYOUT_VERSION } from '../../../wire/fsimage/container.js';
import { MASK_BITS, StringTableBuilder } from '../../../wire/fsimage/strings.js';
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
  SnapshotDiffSection_DiffEntry_Type as DiffType,
  SnapshotDiffSection_DirectoryDiff,
  SnapshotDiffSection_FileDiff,
  SnapshotSection,
  SnapshotSection_Snapshot,
  StringTableSection,
  StringTableSection_Entry,
} from '../../../wire/hadoop/gen/fsimage.js';
import { ErasureCodingPolicyState } from '../../../wire/hadoop/gen/hdfs.js';
import { XmlFault } from '../oev/stanza.js';
import { readXml } from '../oev/xml-input.js';
import { Fields, numberIn } from './fields.js';
import { blocksFrom, directoryFrom, fileFrom, inodeFrom, valueIn } from './reverse-inode.js';

type Put = ImageWriter['message'];
type Section = (fields: Fields, put: Put, strings: StringTableBuilder) => void;

/** By element: the section's name in the file, and what becomes of it. */
const SECTIONS: Readonly<Record<string, readonly [string, Section]>> = {
  NameSection: ['NS_INFO', names],
  ErasureCodingSection: ['ERASURE_CODING', erasureCoding],
  INodeSection: ['INODE', inodes],
  INodeReferenceSection: ['INODE_REFERENCE', references],
  SnapshotSection: ['SNAPSHOT', snapshots],
  INodeDirectorySection: ['INODE_DIR', directories],
  FileUnderConstructionSection: ['FILES_UNDERCONSTRUCTION', underConstruction],
  SnapshotDiffSection: ['SNAPSHOT_DIFF', snapshotDiffs],
  SecretManagerSection: ['SECRET_MANAGER', secrets],
  CacheManagerSection: ['CACHE_MANAGER', caches],
};
/** Their elements are not written where there is nothing in them. */
const OPTIONAL = ['SnapshotDiffSection', 'ErasureCodingSection'];

/** Throws XmlFault. */
export function imageFromXml(xml: string): { readonly bytes: Buffer; readonly md5: string } {
  const root = readXml(xml);
  if (root?.name !== 'fsimage') throw new XmlFault(`Failed to find <fsimage>; got ${root?.name} instead.`);
  const [first, ...sections] = root.children;
  if (first?.name !== 'version')
    throw new XmlFault(
      'No <version> section found at the top of the fsimage XML.  This XML file is too old to be processed by oiv.',
    );
  const layoutVersion = new Fields(first).int('layoutVersion') | 0;
  if (layoutVersion !== IMAGE_LAYOUT_VERSION)
    throw new XmlFault(
      `Layout version mismatch.  This oiv tool handles layout version ${IMAGE_LAYOUT_VERSION}, but the XML file ` +
        `has <layoutVersion> ${layoutVersion}.  Please either re-generate the XML file with the proper layout ` +
        'version, or manually edit the XML file to be usable with this version of the oiv tool.',
    );
  const writer = new ImageWriter();
  const strings = new StringTableBuilder();
  const put: Put = (type, message) => writer.message(type, message);
  const missing = new Set(Object.keys(SECTIONS));
  for (const section of sections) {
    if (!missing.delete(section.name)) throw new XmlFault(`Unknown or duplicate section found for ${section.name}`);
    const [name, write] = SECTIONS[section.name]!;
    const fields = new Fields(section);
    write(fields, put, strings);
    fields.done();
    writer.endSection(name);
  }
  const absent = [...missing].filter((name) => !OPTIONAL.includes(name));
  if (absent.length > 0)
    throw new XmlFault(`FSImage XML ended prematurely, without including section(s) ${absent.join(', ')}`);
  put(StringTableSection, { numEntry: strings.size, maskBits: MASK_BITS });
  for (const entry of strings.entries()) put(StringTableSection_Entry, entry);
  writer.endSection('STRING_TABLE');
  return writer.finish();
}

/** As many as the section's head says. */
function counted(fields: Fields, name: string, count: number): Fields[] {
  const found = fields.all(name);
  if (found.length !== count) throw new XmlFault(`Only found ${found.length} <${name}> entries out of ${count}`);
  return found;
}

function names(fields: Fields, put: Put): void {
  put(NameSystemSection, {
    namespaceId: fields.int('namespaceId'),
    genstampV1: fields.maybeLong('genstampV1'),
    genstampV2: fields.maybeLong('genstampV2'),
    genstampV1Limit: fields.maybeLong('genstampV1Limit'),
    lastAllocatedBlockId: fields.maybeLong('lastAllocatedBlockId'),
    transactionId: fields.maybeLong('txid'),
    rollingUpgradeStartTime: fields.maybeLong('rollingUpgradeStartTime'),
    lastAllocatedStripedBlockId: fields.maybeLong('lastAllocatedStripedBlockId'),
  });
}

function erasureCoding(fields: Fields, put: Put): void {
  const policies = fields.all('erasureCodingPolicy').map((policy) => {
    const schema = policy.within('ecSchema');
    const state = policy.maybe('policyState');
    return {
      id: policy.int('policyId'),
      name: policy.text('policyName'),
      cellSize: policy.int('cellSize'),
      state: state === undefined ? undefined : valueIn(ErasureCodingPolicyState, state),
      schema: {
        codecName: schema.text('codecName'),
        dataUnits: schema.int('dataUnits'),
        parityUnits: schema.int('parityUnits'),
        options: (schema.one('extraOptions')?.all('option') ?? []).map((option) => ({
          key: option.text('key'),
          value: option.text('value'),
        })),
      },
    };
  });
  put(ErasureCodingSection, { policies });
}

function inodes(fields: Fields, put: Put, strings: StringTableBuilder): void {
  const numInodes = fields.int('numInodes');
  put(INodeSection, { lastInodeId: fields.maybeLong('lastInodeId'), numInodes: BigInt(numInodes) });
  for (const inode of counted(fields, 'inode', numInodes)) put(INodeSection_INode, inodeFrom(inode, strings));
}

function references(fields: Fields, put: Put): void {
  for (const ref of fields.all('ref'))
    put(INodeReferenceSection_INodeReference, {
      referredId: ref.maybeLong('referredId'),
      name: ref.bytes('name'),
      dstSnapshotId: ref.maybeInt('dstSnapshotId'),
      lastSnapshotId: ref.maybeInt('lastSnapshotId'),
    });
}

function snapshots(fields: Fields, put: Put, strings: StringTableBuilder): void {
  const numSnapshots = fields.int('numSnapshots');
  put(SnapshotSection, {
    snapshotCounter: fields.int('snapshotCounter'),
    numSnapshots,
    snapshottableDir: fields.all('snapshottableDir').flatMap((table) => table.all('dir').map(longOf)),
  });
  for (const snapshot of counted(fields, 'snapshot', numSnapshots)) {
    const root = snapshot.one('root');
    put(SnapshotSection_Snapshot, { snapshotId: snapshot.int('id'), root: root && inodeFrom(root, strings) });
  }
}

const longOf = ({ value }: Fields): bigint => BigInt.asUintN(64, numberIn(value));
const intOf = ({ value }: Fields): number => Number(BigInt.asUintN(32, numberIn(value)));

function directories(fields: Fields, put: Put): void {
  for (const directory of fields.all('directory'))
    put(INodeDirectorySection_DirEntry, {
      parent: directory.maybeLong('parent'),
      children: directory.all('child').map(longOf),
      refChildren: directory.all('refChild').map(intOf),
    });
}

function underConstruction(fields: Fields, put: Put): void {
  for (const inode of fields.all('inode'))
    put(FilesUnderConstructionSection_FileUnderConstructionEntry, {
      inodeId: inode.maybeLong('id'),
      fullPath: inode.maybe('path'),
    });
}

function snapshotDiffs(fields: Fields, put: Put, strings: StringTableBuilder): void {
  const entries = (name: string, type: DiffType, diff: string, write: Section): void => {
    for (const entry of fields.all(name)) {
      const numOfDiff = entry.int('count');
      put(SnapshotDiffSection_DiffEntry, { type, inodeId: entry.long('inodeId'), numOfDiff });
      for (const each of counted(entry, diff, numOfDiff)) write(each, put, strings);
    }
  };
  entries('dirDiffEntry', DiffType.DIRECTORYDIFF, 'dirDiff', directoryDiff);
  entries('fileDiffEntry', DiffType.FILEDIFF, 'fileDiff', fileDiff);
}

function directoryDiff(fields: Fields, put: Put, strings: StringTableBuilder): void {
  const copy = fields.one('snapshotCopy');
  const createdListSize = fields.int('createdListSize');
  put(SnapshotDiffSection_DirectoryDiff, {
    snapshotId: fields.maybeInt('snapshotId'),
    childrenSize: fields.int('childrenSize'),
    isSnapshotRoot: fields.one('isSnapshotRoot') !== undefined,
    name: fields.bytes('name'),
    snapshotCopy: copy && directoryFrom(copy, strings),
    createdListSize,
    deletedINode: fields.all('deletedInode').map(longOf),
    deletedINodeRef: fields.all('deletedInoderef').map(intOf),
  });
  for (const created of counted(fields, 'created', createdListSize))
    put(SnapshotDiffSection_CreatedListEntry, { name: created.bytes('name') });
}

function fileDiff(fields: Fields, put: Put, strings: StringTableBuilder): void {
  const copy = fields.one('snapshotCopy');
  put(SnapshotDiffSection_FileDiff, {
    snapshotId: fields.maybeInt('snapshotId'),
    fileSize: fields.maybeLong('size'),
    name: fields.bytes('name'),
    // The element is there for a copy that is not, too: nobody owns it.
    snapshotCopy: copy?.maybe('permission')?.startsWith('null:null:') === false ? fileFrom(copy, strings) : undefined,
    blocks: blocksFrom(fields),
  });
}

function secrets(fields: Fields, put: Put): void {
  const [numKeys, numTokens] = [fields.int('numDelegationKeys'), fields.int('numTokens')];
  const tokenSequenceNumber = fields.int('tokenSequenceNumber');
  put(SecretManagerSection, { currentId: fields.int('currentId'), tokenSequenceNumber, numKeys, numTokens });
  for (const key of counted(fields, 'delegationKey', numKeys))
    put(SecretManagerSection_DelegationKey, {
      id: key.int('id'),
      expiryDate: dateFrom(key, 'expiry'),
      key: Buffer.from(key.text('key'), 'hex'),
    });
  for (const token of counted(fields, 'token', numTokens))
    put(SecretManagerSection_PersistToken, {
      version: token.maybeInt('version'),
      owner: token.maybe('owner'),
      renewer: token.maybe('renewer'),
      realUser: token.maybe('realUser'),
      issueDate: dateFrom(token, 'issueDate'),
      maxDate: dateFrom(token, 'maxDate'),
      sequenceNumber: token.maybeInt('sequenceNumber'),
      masterKeyId: token.maybeInt('masterKeyId'),
      expiryDate: dateFrom(token, 'expiryDate'),
    });
}

function dateFrom(fields: Fields, name: string): bigint | undefined {
  const text = fields.maybe(name);
  if (text === undefined) return undefined;
  const wallMs = Date.parse(`${text}Z`);
  if (Number.isNaN(wallMs)) throw new XmlFault(`Failed to parse ISO date string ${text}`);
  return BigInt.asUintN(64, BigInt(wallMs));
}

function caches(fields: Fields, put: Put): void {
  const [numPools, numDirectives] = [fields.int('numPools'), fields.int('numDirectives')];
  put(CacheManagerSection, { nextDirectiveId: fields.long('nextDirectiveId'), numPools, numDirectives });
  for (const pool of counted(fields, 'pool', numPools))
    put(CachePoolInfoProto, {
      poolName: pool.text('poolName'),
      ownerName: pool.text('ownerName'),
      groupName: pool.text('groupName'),
      mode: pool.int('mode') | 0,
      limit: BigInt.asIntN(64, pool.long('limit')),
      maxRelativeExpiry: BigInt.asIntN(64, pool.long('maxRelativeExpiry')),
    });
  for (const directive of counted(fields, 'directive', numDirectives)) {
    const expiration = directive.one('expiration');
    put(CacheDirectiveInfoProto, {
      id: BigInt.asIntN(64, directive.long('id')),
      path: directive.text('path'),
      replication: directive.int('replication'),
      pool: directive.text('pool'),
      expiration: expiration && {
        millis: BigInt.asIntN(64, expiration.long('millis')),
        isRelative: expiration.one('relative') !== undefined,
      },
    });
  }
}
