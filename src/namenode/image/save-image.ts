/**
 * The namespace as an fsimage. Everything is written in one turn, so the image is the namespace at exactly `lastTxid`.
 * Mirrors FSImageFormatProtobuf.Saver and FSImageFormatPBINode.Saver.
 */
import { ImageWriter } from '../../wire/fsimage/container.js';
import { MASK_BITS, StringTableBuilder } from '../../wire/fsimage/strings.js';
import {
  FilesUnderConstructionSection_FileUnderConstructionEntry,
  INodeDirectorySection_DirEntry,
  INodeSection,
  INodeSection_INode,
  NameSystemSection,
  StringTableSection,
  StringTableSection_Entry,
} from '../../wire/hadoop/gen/fsimage.js';
import { pathOf } from '../namespace/inode.js';
import type { Inode, InodeDirectory } from '../namespace/inode.js';
import type { Namespace } from '../namespace/namespace.js';
import { inodeMessage } from './inode-messages.js';
import { saveCaches, savePolicies, saveSecrets } from './kept-sections.js';
import { isPlainFile, plainFiles } from './plain-files.js';
import { References, isReferred, saveDiffs, saveSnapshots } from './snapshot-diffs.js';

/** In an image, about. */
const INODE_BYTES = 64;
const BLOCK_BYTES = 20;

export interface SavedImage {
  readonly txid: bigint;
  readonly bytes: Buffer;
  readonly md5: string;
}

export function saveImage(ns: Namespace, namespaceId: number): SavedImage {
  const image = new ImageWriter(ns.inodeCount * INODE_BYTES + ns.blockCount * BLOCK_BYTES);
  const strings = new StringTableBuilder();
  const { blockIds } = ns;
  const { rollingUpgradeStart } = ns.kept;
  const references = new References();
  image.message(NameSystemSection, {
    namespaceId,
    genstampV1: BigInt(blockIds.genStampV1),
    genstampV2: BigInt(blockIds.genStampV2),
    genstampV1Limit: BigInt(blockIds.genStampV1Limit),
    lastAllocatedBlockId: blockIds.lastAllocatedBlockId,
    transactionId: ns.lastTxid,
    lastAllocatedStripedBlockId: BigInt.asUintN(64, blockIds.lastAllocatedStripedBlockId),
    rollingUpgradeStartTime: rollingUpgradeStart === undefined ? undefined : BigInt(rollingUpgradeStart),
  });
  image.endSection('NS_INFO');
  savePolicies(ns, image);
  image.message(INodeSection, { lastInodeId: BigInt(ns.lastInodeId), numInodes: BigInt(ns.inodeCount) });
  const plain = plainFiles(strings);
  // What the other sections are about: few of all.
  const others: Inode[] = [];
  for (const inode of ns.inodes()) {
    if (isPlainFile(inode)) image.message(plain, inode);
    else {
      image.message(INodeSection_INode, inodeMessage(inode, strings));
      others.push(inode);
    }
  }
  image.endSection('INODE');
  for (const inode of others)
    if (inode.kind === 'directory' && inode.childCount > 0) saveChildren(inode, image, references);
  image.endSection('INODE_DIR');
  for (const inodeId of [...ns.leases.files()].sort((a, b) => a - b))
    image.message(FilesUnderConstructionSection_FileUnderConstructionEntry, {
      inodeId: BigInt(inodeId),
      fullPath: pathOf(ns.inode(inodeId)!),
    });
  image.endSection('FILES_UNDERCONSTRUCTION');
  saveSnapshots(ns, image, strings);
  saveDiffs(others, image, strings, references);
  references.save(image);
  saveSecrets(ns.kept, image);
  saveCaches(ns.kept, image);
  image.message(StringTableSection, { numEntry: strings.size, maskBits: MASK_BITS });
  for (const entry of strings.entries()) image.message(StringTableSection_Entry, entry);
  image.endSection('STRING_TABLE');
  return { txid: ns.lastTxid, ...image.finish() };
}

function saveChildren(directory: InodeDirectory, image: ImageWriter, references: References): void {
  const children: bigint[] = [];
  const refChildren: number[] = [];
  // Sorted: Hadoop searches children by halves.
  for (const child of directory.sortedChildren()) {
    if (isReferred(child)) refChildren.push(references.present(child));
    else children.push(BigInt(child.id));
  }
  image.message(INodeDirectorySection_DirEntry, { parent: BigInt(directory.id), children, refChildren });
}
