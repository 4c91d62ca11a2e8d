/** Inodes of an image's XML as the messages that they were. Mirrors OfflineImageReconstructor.processINodeXml. */
import { StringTableBuilder } from '../../../wire/fsimage/strings.js';
import { parseAclSpec } from '../../../wire/hadoop/attribute-text.js';
import {
  INodeSection_INode_Type as Type,
  type INodeSection_AclFeatureProto,
  type INodeSection_INode,
  type INodeSection_INodeDirectory,
  type INodeSection_INodeFile,
  type INodeSection_XAttrFeatureProto,
} from '../../../wire/hadoop/gen/fsimage.js';
import { BlockTypeProto, StorageTypeProto, type BlockProto } from '../../../wire/hadoop/gen/hdfs.js';
import { XAttrProto_XAttrNamespaceProto as Namespace } from '../../../wire/hadoop/gen/xattr.js';
import { XmlFault } from '../oev/stanza.js';
import type { Fields } from './fields.js';

/** The value that a name stands for; throws as Java's valueOf. */
export function valueIn<T extends number>(set: Readonly<Record<string, T>>, name: string): T {
  if (!Object.hasOwn(set, name)) throw new XmlFault(`No enum constant ${name}`);
  return set[name]!;
}

export function inodeFrom(fields: Fields, strings: StringTableBuilder): INodeSection_INode {
  const type = valueIn(Type, fields.text('type'));
  const inode: INodeSection_INode = { type, id: fields.long('id'), name: fields.bytes('name') };
  if (type === Type.FILE) inode.file = fileFrom(fields, strings);
  else if (type === Type.DIRECTORY) inode.directory = directoryFrom(fields, strings);
  else {
    inode.symlink = {
      permission: permissionFrom(fields, strings),
      target: fields.bytes('target'),
      modificationTime: fields.maybeLong('mtime'),
      accessTime: fields.maybeLong('atime'),
    };
  }
  fields.done();
  return inode;
}

export function fileFrom(fields: Fields, strings: StringTableBuilder): INodeSection_INodeFile {
  const writer = fields.one('file-under-construction');
  const blockType = fields.maybe('blockType');
  return {
    replication: fields.maybeInt('replication'),
    modificationTime: fields.maybeLong('mtime'),
    accessTime: fields.maybeLong('atime'),
    preferredBlockSize: fields.maybeLong('preferredBlockSize'),
    permission: permissionFrom(fields, strings),
    blocks: blocksFrom(fields),
    fileUC: writer && { clientName: writer.text('clientName'), clientMachine: writer.text('clientMachine') },
    acl: aclFrom(fields, strings),
    xAttrs: attributesFrom(fields, strings),
    storagePolicyID: fields.maybeInt('storagePolicyId'),
    blockType: blockType === undefined ? undefined : valueIn(BlockTypeProto, blockType),
    erasureCodingPolicyID: fields.maybeInt('erasureCodingPolicyId'),
  };
}

export function directoryFrom(fields: Fields, strings: StringTableBuilder): INodeSection_INodeDirectory {
  const quotas = fields.all('typeQuota').map((quota) => ({
    storageType: valueIn(StorageTypeProto, quota.text('type')),
    quota: quota.long('quota'),
  }));
  return {
    modificationTime: fields.maybeLong('mtime'),
    nsQuota: fields.maybeLong('nsquota'),
    dsQuota: fields.maybeLong('dsquota'),
    permission: permissionFrom(fields, strings),
    acl: aclFrom(fields, strings),
    xAttrs: attributesFrom(fields, strings),
    typeQuotas: quotas.length === 0 ? undefined : { quotas },
  };
}

export function blocksFrom(fields: Fields): BlockProto[] {
  return (fields.one('blocks')?.all('block') ?? []).map((block) => ({
    blockId: block.long('id'),
    genStamp: block.long('genstamp'),
    numBytes: block.long('numBytes'),
  }));
}

/** `user:group:0755` */
function permissionFrom(fields: Fields, strings: StringTableBuilder): bigint | undefined {
  const text = fields.maybe('permission');
  if (text === undefined) return undefined;
  const parts = text.split(':');
  const [user, group, mode = ''] = parts;
  if (parts.length !== 3)
    throw new XmlFault(
      `Unable to parse permission string ${text}: expected 3 components, but only had ${parts.length}`,
    );
  if (!/^[01]?[0-7]{3,4}$/.test(mode)) throw new XmlFault(`Invalid mode: ${mode}`);
  return strings.permission(user!, group!, Number.parseInt(mode, 8));
}

function aclFrom(fields: Fields, strings: StringTableBuilder): INodeSection_AclFeatureProto | undefined {
  const entries = fields.one('acls')?.all('acl');
  return entries && { entries: entries.map(({ value }) => strings.aclEntry(parseAclSpec(value, true)[0]!)) };
}

function attributesFrom(fields: Fields, strings: StringTableBuilder): INodeSection_XAttrFeatureProto | undefined {
  const attributes = fields.one('xattrs')?.all('xattr');
  return (
    attributes && {
      xAttrs: attributes.map((attribute) => {
        const namespace = valueIn(Namespace, attribute.text('ns'));
        const value = attribute.bytes('val') ?? Buffer.from(attribute.text('valHex'), 'hex');
        return { name: strings.xAttr({ namespace, name: attribute.text('name') }), value };
      }),
    }
  );
}
