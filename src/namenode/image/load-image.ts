/**
 * An fsimage into the namespace, every section of it. Mirrors FSImageFormatProtobuf.Loader and
 * FSImageFormatPBINode.Loader.
 */
import { ByteReader } from '../../base/bytes.js';
import { LabError, messageOf } from '../../base/errors.js';
import { decodeMessages, readDelimited, readImageFile } from '../../wire/fsimage/container.js';
import { StringTable } from '../../wire/fsimage/strings.js';
import {
  INodeDirectorySection_DirEntry,
  INodeSection,
  INodeSection_INode,
  NameSystemSection,
  StringTableSection,
  StringTableSection_Entry,
} from '../../wire/hadoop/gen/fsimage.js';
import type { INodeSection_INodeDirectory } from '../../wire/hadoop/gen/fsimage.js';
import { NO_SNAPSHOT, heldUpTo } from '../namespace/history.js';
import { ROOT_INODE_ID, isWithin } from '../namespace/inode.js';
import type { Inode, InodeDirectory } from '../namespace/inode.js';
import type { Namespace } from '../namespace/namespace.js';
import { applyLimits } from '../namespace/quota.js';
import type { Quota } from '../namespace/quota.js';
import { blockOf, inodeOf, quotaOf } from './inode-messages.js';
import { loadCaches, loadPolicies, loadSecrets } from './kept-sections.js';
import { loadDiffs, loadReferences, loadSnapshots } from './load-snapshots.js';
import type { Reference } from './load-snapshots.js';

/**
 * Replaces the namespace by the image's. Throws LabError CORRUPT, MALFORMED or UNSUPPORTED_IMAGE, and leaves it empty
 * then.
 */
export function loadImage(ns: Namespace, file: Buffer): { readonly namespaceId: number; readonly txid: bigint } {
  ns.clear();
  try {
    return load(ns, file);
  } catch (error) {
    ns.clear();
    if (error instanceof LabError) throw error;
    throw new LabError('CORRUPT', `fsimage: ${messageOf(error)}`, {
      cause: error,
    });
  }
}

/** What an image says it is, without loading it. Throws LabError CORRUPT or MALFORMED. */
export function imageIdentity(file: Buffer): { readonly namespaceId: number; readonly txid: bigint } {
  const info = readImageFile(file).get('NS_INFO');
  if (info === undefined) throw new LabError('CORRUPT', 'fsimage: section NS_INFO is missing');
  const { namespaceId, transactionId } = readDelimited(NameSystemSection, new ByteReader(info));
  return { namespaceId: (namespaceId ?? 0) | 0, txid: transactionId ?? 0n };
}

function load(ns: Namespace, file: Buffer): { namespaceId: number; txid: bigint } {
  const sections = readImageFile(file);
  const section = (name: string): Buffer => {
    const found = sections.get(name);
    if (found === undefined) throw new LabError('CORRUPT', `fsimage: section ${name} is missing`);
    return found;
  };
  const optional = (name: string): Buffer => sections.get(name) ?? NOTHING;
  const info = readDelimited(NameSystemSection, new ByteReader(section('NS_INFO')));
  const strings = loadStrings(section('STRING_TABLE'));
  loadPolicies(ns, optional('ERASURE_CODING'));
  const quotas = loadInodes(ns, section('INODE'), strings);
  const references = loadReferences(ns, optional('INODE_REFERENCE'));
  loadDirectories(ns, section('INODE_DIR'), references);
  const roots = loadSnapshots(ns, optional('SNAPSHOT'), strings);
  loadDiffs(ns, optional('SNAPSHOT_DIFF'), { strings, references, roots });
  checkTree(ns);
  giveUpLeases(ns);
  // They count what is below them.
  for (const [directory, quota] of quotas) applyLimits(ns, directory, quota);
  loadSecrets(ns.kept, optional('SECRET_MANAGER'));
  loadCaches(ns.kept, optional('CACHE_MANAGER'));
  Object.assign(ns.blockIds, {
    genStampV1: Number(info.genstampV1 ?? 1000n),
    genStampV2: Number(info.genstampV2 ?? 1000n),
    genStampV1Limit: Number(info.genstampV1Limit ?? 0n),
    lastAllocatedBlockId: BigInt.asIntN(64, info.lastAllocatedBlockId ?? 0n),
    lastAllocatedStripedBlockId: BigInt.asIntN(64, info.lastAllocatedStripedBlockId ?? 1n << 63n),
  });
  if (info.rollingUpgradeStartTime !== undefined) ns.kept.rollingUpgradeStart = Number(info.rollingUpgradeStartTime);
  ns.lastTxid = info.transactionId ?? 0n;
  return { namespaceId: (info.namespaceId ?? 0) | 0, txid: ns.lastTxid };
}

const NOTHING = Buffer.alloc(0);

/** Every way up ends, at the root or at what only snapshots have. */
function checkTree(ns: Namespace): void {
  const sound = new Set<Inode>([ns.root]);
  for (const inode of ns.inodes()) {
    if (inode.parent === undefined && inode !== ns.root && heldUpTo(inode) === NO_SNAPSHOT)
      throw new LabError('CORRUPT', `fsimage: inode ${inode.id} is in no directory`);
    if (inode.kind === 'file') continue;
    const way = new Set<Inode>();
    for (let at: Inode | undefined = inode; at !== undefined && !sound.has(at); at = at.parent) {
      if (way.has(at)) throw new LabError('CORRUPT', `fsimage: directory ${at.id} is within itself`);
      way.add(at);
    }
    for (const each of way) sound.add(each);
  }
}

function loadStrings(section: Buffer): StringTable {
  const reader = new ByteReader(section);
  const { maskBits } = readDelimited(StringTableSection, reader);
  const table = new StringTable(maskBits ?? 0);
  for (const entry of decodeMessages(StringTableSection_Entry, reader.view(reader.remaining)))
    table.put(entry.id ?? 0, entry.str ?? '');
  return table;
}

/** Returns the quotas that directories have. */
function loadInodes(ns: Namespace, section: Buffer, strings: StringTable): Map<InodeDirectory, Quota> {
  const reader = new ByteReader(section);
  const { lastInodeId } = readDelimited(INodeSection, reader);
  ns.lastInodeId = Number(lastInodeId ?? BigInt(ROOT_INODE_ID));
  const quotas = new Map<InodeDirectory, Quota>();
  for (const message of decodeMessages(INodeSection_INode, reader.view(reader.remaining))) {
    const loaded = inodeOf(message, strings);
    const inode = loaded.id === ROOT_INODE_ID ? takeRoot(ns, loaded) : loaded;
    if (inode !== ns.root) adopt(ns, message, inode);
    if (message.directory !== undefined && inode.kind === 'directory' && hasQuota(message.directory))
      quotas.set(inode, quotaOf(message.directory));
  }
  return quotas;
}

function hasQuota({ nsQuota, dsQuota, typeQuotas }: INodeSection_INodeDirectory): boolean {
  return (nsQuota ?? UNSET) !== UNSET || (dsQuota ?? UNSET) !== UNSET || typeQuotas !== undefined;
}

/** -1, as it is stored. */
const UNSET = 0xffffffffffffffffn;

/** The root is there already. */
function takeRoot(ns: Namespace, loaded: Inode): InodeDirectory {
  if (loaded.kind !== 'directory') throw new LabError('CORRUPT', 'fsimage: the root is not a directory');
  const { user, group, mode, mtime, extra } = loaded;
  return Object.assign(ns.root, { user, group, mode, mtime, extra });
}

/** Hangs it in, with its lease and its blocks. */
function adopt(ns: Namespace, { file }: INodeSection_INode, inode: Inode): void {
  ns.adopt(inode);
  if (inode.kind !== 'file' || file === undefined) return;
  if (file.fileUC !== undefined) {
    const { clientName = '', clientMachine = '' } = file.fileUC;
    ns.beginWriting(inode, { clientName, clientMachine });
  }
  if (file.blocks.length > 0) ns.setBlocks(inode, file.blocks.map(blockOf));
}

/** An open file that is not below the root was deleted, and only snapshots have it: nobody writes it any more. */
function giveUpLeases(ns: Namespace): void {
  for (const inodeId of [...ns.leases.files()]) {
    const file = ns.inode(inodeId);
    if (file === undefined || !isWithin(file, ns.root)) ns.leases.remove(inodeId);
  }
}

function loadDirectories(ns: Namespace, section: Buffer, references: readonly Reference[]): void {
  for (const { parent, children, refChildren } of decodeMessages(INodeDirectorySection_DirEntry, section)) {
    const directory = ns.inode(Number(parent ?? 0n));
    if (directory?.kind !== 'directory') throw new LabError('CORRUPT', `fsimage: directory ${parent} is missing`);
    const add = (child: Inode | undefined, id: unknown): void => {
      if (child === undefined || child.parent !== undefined || child === ns.root) {
        throw new LabError('CORRUPT', `fsimage: inode ${id} of directory ${parent} is missing or in two directories`);
      }
      directory.addChild(child);
    };
    for (const id of children) add(ns.inode(Number(id)), id);
    for (const index of refChildren) add(references[index]?.inode, `of reference ${index}`);
  }
}
