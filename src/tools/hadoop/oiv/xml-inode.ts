/** Inodes of an image, and the copies of them that snapshots keep, as XML. Mirrors PBImageXmlWriter. */
import {
  INodeSection_INode_Type,
  type INodeSection_AclFeatureProto,
  type INodeSection_INode,
  type INodeSection_INodeDirectory,
  type INodeSection_INodeFile,
  type INodeSection_XAttrFeatureProto,
} from '../../../wire/hadoop/gen/fsimage.js';
import { StorageTypeProto, type BlockProto } from '../../../wire/hadoop/gen/hdfs.js';
import { long, text, type Image } from './image.js';
import { element, elements } from './xml-element.js';

const nameOf = (names: Readonly<Record<string, number>>, value: number): string =>
  Object.keys(names).find((name) => names[name] === value) ?? String(value);

export function inodeElements(inode: INodeSection_INode, image: Image): string {
  const { id, type, name, file, directory, symlink } = inode;
  const own = elements({ id: long(id), type: nameOf(INodeSection_INode_Type, type), name: text(name) });
  if (file !== undefined) return own + fileElements(file, image);
  if (directory !== undefined) return own + directoryElements(directory, image);
  if (symlink === undefined) return own;
  return (
    own +
    elements({
      permission: permission(symlink.permission, image),
      target: text(symlink.target),
      mtime: long(symlink.modificationTime),
      atime: long(symlink.accessTime),
    })
  );
}

export function fileElements(file: INodeSection_INodeFile, image: Image): string {
  const { blocks, storagePolicyID, blockType, erasureCodingPolicyID: policy, fileUC } = file;
  return (
    elements({
      // A striped file's blocks are there once.
      replication: policy === undefined ? (file.replication ?? 0) : 1,
      mtime: long(file.modificationTime),
      atime: long(file.accessTime),
      preferredBlockSize: long(file.preferredBlockSize),
      permission: permission(file.permission, image),
    }) +
    xattrElements(file.xAttrs, image) +
    aclElements(file.acl, image) +
    blockElements(blocks) +
    element('storagePolicyId', storagePolicyID) +
    (policy === undefined
      ? ''
      : elements({ blockType: blockType === 1 ? 'STRIPED' : 'CONTIGUOUS', erasureCodingPolicyId: policy })) +
    (fileUC === undefined
      ? ''
      : `<file-under-construction>${elements({
          clientName: fileUC.clientName ?? '',
          clientMachine: fileUC.clientMachine ?? '',
        })}</file-under-construction>\n`)
  );
}

export function directoryElements(directory: INodeSection_INodeDirectory, image: Image): string {
  const { nsQuota, dsQuota, typeQuotas } = directory;
  return (
    elements({
      mtime: long(directory.modificationTime),
      permission: permission(directory.permission, image),
    }) +
    xattrElements(directory.xAttrs, image) +
    aclElements(directory.acl, image) +
    (nsQuota === undefined || dsQuota === undefined
      ? ''
      : elements({ nsquota: long(nsQuota), dsquota: long(dsQuota) })) +
    (typeQuotas?.quotas ?? [])
      .map(({ storageType, quota }) => {
        const fields = elements({ type: nameOf(StorageTypeProto, storageType), quota: long(quota) });
        return `<typeQuota>${fields}</typeQuota>`;
      })
      .join('')
  );
}

export function blockElements(blocks: readonly BlockProto[]): string {
  if (blocks.length === 0) return '';
  const each = blocks.map(({ blockId, genStamp, numBytes }) => {
    const fields = elements({ id: long(blockId), genstamp: long(genStamp), numBytes: long(numBytes) });
    return `<block>${fields}</block>\n`;
  });
  return `<blocks>${each.join('')}</blocks>\n`;
}

/** `user:group:0755` */
function permission(packed: bigint | undefined, image: Image): string {
  const { user, group, mode } = image.permission(packed);
  return `${user}:${group}:${mode.toString(8).padStart(4, '0')}`;
}

function aclElements(acl: INodeSection_AclFeatureProto | undefined, image: Image): string {
  if (acl === undefined || acl.entries.length === 0) return '';
  return `<acls>${acl.entries.map((entry) => element('acl', image.aclEntry(entry))).join('')}</acls>`;
}

function xattrElements(feature: INodeSection_XAttrFeatureProto | undefined, image: Image): string {
  if (feature === undefined) return '';
  const each = feature.xAttrs.map(({ name, value = Buffer.alloc(0) }) => {
    const attribute = image.xattr(name);
    const utf8 = value.toString('utf8');
    const said = Buffer.from(utf8, 'utf8').equals(value) ? { val: utf8 } : { valHex: value.toString('hex') };
    return `<xattr>${elements({ ns: attribute.namespace, name: attribute.name, ...said })}</xattr>`;
  });
  return `<xattrs>${each.join('')}</xattrs>`;
}
