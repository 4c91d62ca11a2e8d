/**
 * The namespace in memory: the tree, inode ids, leases, the retry cache and the counters that an image carries. One
 * file an operation beside this one; each checks, changes the tree and logs what it did. Nothing here waits, reads a
 * clock of its own or knows of journals: `log` numbers an edit and keeps it, replies are held back elsewhere. Mirrors
 * FSDirectory and FSNamesystem.
 *
 * Calling order: load (image, then `apply` for edits), `openForWrite(journal)` on becoming active, operations,
 * `closeForWrite()`.
 */
import { assert } from '../../base/errors.js';
import type { EditOp } from '../../wire/edits/ops/ops.js';
import type { Block, RpcIds } from '../../wire/edits/ops/writable.js';
import { noBlockIds } from './block-ids.js';
import { NO_BLOCK_INDEX, type BlockIndex } from './block-index.js';
import { builtInPolicies } from './erasure-coding.js';
import { HadoopError, invalidPath } from './errors.js';
import type { Guarded } from './guarded.js';
import { InodeDirectory, NO_BLOCKS, ROOT_INODE_ID } from './inode.js';
import type { Inode, InodeFile, UnderConstruction } from './inode.js';
import { KeptState } from './kept-state.js';
import { Leases } from './leases.js';
import type { NamespaceLimits } from './limits.js';
import { NO_SNAPSHOT, containerOf, historyOf, keepVersion, latestSnapshot, sinceOf } from './history.js';
import { isInSnapshot, renewInSnapshots } from './shared-blocks.js';
import { charge, recountEntries, usageOf, usageOfFile } from './quota.js';
import type { Usage } from './quota.js';
import { reclaim } from './reclaim.js';
import { isRaw, isValidName, resolve } from './path.js';
import type { ResolvedPath } from './path.js';
import { checkSuperUser, checkTraverse } from './permissions.js';
import type { Caller } from './permissions.js';
import { RetryCache } from './retry-cache.js';
import type { FileStatus } from './file-status.js';

/** Monotonic for periods, wall clock for what is stored. */
export interface NamespaceClock {
  nowMs(): number;
  wallMs(): number;
}

/** Where edits go: numbers them, keeps them in order. */
export interface EditSink {
  /** Returns the transaction id. */
  append(op: EditOp): bigint;
}

/**
 * What an operation answers, and the transaction that must be durable before anyone may hear it: the operation's own
 * last edit, or, if it changed nothing, the last one that it may have seen.
 */
export interface Applied<T> {
  readonly value: T;
  readonly txid: bigint;
}

/** What a retried call is answered with. */
export type RetryPayload = FileStatus | string | undefined;

const RETRY_CACHE_MAX_ENTRIES = 65_536;

/** What SnapshotManager counts. */
export interface SnapshotState {
  /** The number of the next one. */
  counter: number;
  /** How many there are; 0: nobody need remember anything. */
  count: number;
  /** The snapshottable ones. */
  readonly directories: Set<InodeDirectory>;
}

export class Namespace {
  readonly limits: NamespaceLimits;
  readonly clock: NamespaceClock;
  /** When it was formatted (NamespaceInfo.cTime), wall clock. */
  readonly createdMs: number;
  readonly leases: Leases;
  readonly retryCache: RetryCache<RetryPayload>;
  readonly #inodes = new Map<number, Inode>();
  #root: InodeDirectory;
  lastInodeId = ROOT_INODE_ID;
  readonly blockIds = noBlockIds();
  /** Told of every change of blocks; set before anything is loaded. */
  blockIndex: BlockIndex = NO_BLOCK_INDEX;
  /** Closes a file whose writer is silent, or begins to; by whoever knows where its blocks are. True: it is closed. */
  releaseLease: ((file: InodeFile, path: string) => boolean) | undefined = undefined;
  /** Told of every edit that was applied from a log. */
  replayed: (op: EditOp) => void = () => undefined;
  readonly snapshots: SnapshotState = { counter: 0, count: 0, directories: new Set() };
  /** By id. */
  ecPolicies = builtInPolicies();
  kept = new KeptState();
  guarded: Guarded;
  /** Directories that keep count for their quotas. */
  quotaCount = 0;
  /** Inodes, since this process first became active. */
  created = 0;
  listed = 0;
  deleted = 0;
  #blockCount = 0;
  #sink: EditSink | undefined = undefined;
  /** The last transaction that this namespace contains, applied or written. */
  lastTxid = 0n;

  constructor(limits: NamespaceLimits, clock: NamespaceClock, createdMs = 0) {
    this.limits = limits;
    this.guarded = limits.guarded;
    this.createdMs = createdMs;
    this.clock = clock;
    this.leases = new Leases(clock.nowMs);
    this.retryCache = new RetryCache({
      nowMs: clock.nowMs,
      expiryMs: limits.retryCacheExpiryMs,
      maxEntries: RETRY_CACHE_MAX_ENTRIES,
    });
    this.#root = this.#makeRoot();
  }

  #makeRoot(): InodeDirectory {
    const root = new InodeDirectory({
      id: ROOT_INODE_ID,
      name: '',
      user: this.limits.superUser,
      group: this.limits.superGroup,
      mode: 0o755,
      mtime: 0,
    });
    this.#inodes.set(root.id, root);
    return root;
  }

  /** Back to an empty tree, before an image is loaded. */
  clear(): void {
    this.#inodes.clear();
    this.leases.clear();
    this.retryCache.clear();
    this.lastInodeId = ROOT_INODE_ID;
    Object.assign(this.blockIds, noBlockIds());
    this.lastTxid = 0n;
    this.#blockCount = 0;
    this.blockIndex.cleared();
    this.snapshots.directories.clear();
    Object.assign(this.snapshots, { counter: 0, count: 0 });
    this.quotaCount = 0;
    this.ecPolicies = builtInPolicies();
    this.kept = new KeptState();
    this.#root = this.#makeRoot();
  }

  get root(): InodeDirectory {
    return this.#root;
  }

  /** Files and directories, the root included (FSNamesystem's FilesTotal). */
  get inodeCount(): number {
    return this.#inodes.size;
  }

  inode(id: number): Inode | undefined {
    return this.#inodes.get(id);
  }

  /** In the order in which they were made or loaded. */
  inodes(): IterableIterator<Inode> {
    return this.#inodes.values();
  }

  /** Blocks in all files. */
  get blockCount(): number {
    return this.#blockCount;
  }

  /** Before an inode changes: a snapshot that sees it keeps what it was. */
  recordModification(inode: Inode): void {
    if (this.snapshots.count === 0) return;
    const latest = latestSnapshot(inode);
    if (latest !== NO_SNAPSHOT) keepVersion(inode, latest);
  }

  /** What a file costs, before something changes that quotas count; undefined: nobody counts. */
  measure(file: InodeFile): Usage | undefined {
    return this.quotaCount === 0 ? undefined : usageOfFile(file);
  }

  recharge(file: InodeFile, before: Usage | undefined): void {
    if (before === undefined) return;
    charge(containerOf(file), before, -1);
    charge(containerOf(file), usageOfFile(file));
  }

  /** The file, which is in the tree, has these blocks from now on; what it loses is gone unless a snapshot has it. */
  setBlocks(file: InodeFile, blocks: readonly Block[]): void {
    if (file.blocks === blocks) return;
    this.recordModification(file);
    const before = this.measure(file);
    this.replaceBlocks(file, blocks);
    this.recharge(file, before);
  }

  /** As `setBlocks`, for a file that is in no tree or counts for no quota. */
  replaceBlocks(file: InodeFile, blocks: readonly Block[]): void {
    const before = file.blocks;
    (file as { blocks: readonly Block[] }).blocks = blocks;
    for (let i = 0; i < blocks.length; i++) {
      const old = before[i];
      const block = blocks[i]!;
      if (old === block) continue;
      const isSame = old?.blockId === block.blockId;
      if (isSame) renewInSnapshots(file, block);
      else if (old !== undefined) this.#release(file, old);
      // A deleted file has again what a snapshot saw of it, and it had lost.
      if (isSame || isInSnapshot(file, block)) this.blockIndex.changed(file, block);
      else this.blockAdded(file, block);
    }
    for (let i = blocks.length; i < before.length; i++) this.#release(file, before[i]!);
  }

  /** A block of the file, or of a snapshot of it, that nobody had. */
  blockAdded(file: InodeFile, block: Block): void {
    this.#blockCount++;
    this.blockIndex.added(file, block);
  }

  /** Puts the blocks of `sources` behind those of `target`: the sources have none afterwards (concat). */
  moveBlocks(target: InodeFile, sources: readonly InodeFile[]): void {
    this.recordModification(target);
    const before = [target, ...sources].map((file) => [file, this.measure(file)] as const);
    const moved = sources.flatMap((source) => source.blocks);
    for (const source of sources) (source as { blocks: readonly Block[] }).blocks = NO_BLOCKS;
    (target as { blocks: readonly Block[] }).blocks = [...target.blocks, ...moved];
    for (const [file, usage] of before) this.recharge(file, usage);
    for (const block of moved) this.blockIndex.changed(target, block);
  }

  /** The file has it no more. */
  #release(file: InodeFile, block: Block): void {
    const left = file.extra?.history !== undefined && file.blocks.some(({ blockId }) => blockId === block.blockId);
    if (left || isInSnapshot(file, block)) return;
    this.#blockCount--;
    this.blockIndex.removed(block);
  }

  /** Blocks that a version of the file had, which is gone. */
  releaseUnseen(file: InodeFile, blocks: readonly Block[]): void {
    for (const block of blocks) this.#release(file, block);
  }

  /** The file is under construction from now on, leased to its writer. */
  beginWriting(file: InodeFile, writer: UnderConstruction): void {
    this.recordModification(file);
    const before = this.measure(file);
    (file as { underConstruction: UnderConstruction | undefined }).underConstruction = writer;
    this.recharge(file, before);
    this.leases.add(writer.clientName, file.id);
    this.#lastBlockChanged(file);
  }

  /** The file is closed, and with it its last block complete. */
  endWriting(file: InodeFile): void {
    this.leases.remove(file.id);
    this.recordModification(file);
    const before = this.measure(file);
    (file as { underConstruction: UnderConstruction | undefined }).underConstruction = undefined;
    this.recharge(file, before);
    this.#lastBlockChanged(file);
  }

  #lastBlockChanged(file: InodeFile): void {
    const last = file.blocks[file.blocks.length - 1];
    if (last !== undefined) this.blockIndex.changed(file, last);
  }

  openForWrite(sink: EditSink): void {
    this.#sink = sink;
  }

  /** The active's, where limits hold; what others replay has passed them. */
  get isWritable(): boolean {
    return this.#sink !== undefined;
  }

  closeForWrite(): void {
    this.#sink = undefined;
  }

  /** The end of an operation. */
  applied<T>(value: T): Applied<T> {
    return { value, txid: this.lastTxid };
  }

  /** Numbers and keeps an edit of this very change. */
  log(op: EditOp): bigint {
    assert(this.#sink !== undefined, 'an edit while the log is not open for write');
    this.lastTxid = this.#sink.append(op);
    return this.lastTxid;
  }

  /** After `log`, for operations that must not be done twice. */
  remember(ids: RpcIds, payload: RetryPayload): void {
    if (this.limits.retryCacheEnabled) this.retryCache.put(ids.clientId, ids.callId, { txid: this.lastTxid, payload });
  }

  /**
   * The inodes along a path that is about to change, every ancestor a directory that the caller may pass. `creating`:
   * the name must be a valid one.
   */
  resolve(caller: Caller, path: string, creating = false): ResolvedPath {
    if (creating && !isValidName(path)) throw invalidPath(`Invalid file name: ${path}`);
    if (this.limits.permissionsEnabled && isRaw(path)) checkSuperUser(caller);
    return outsideSnapshots(this.resolveForRead(caller, path, creating));
  }

  /** For those who only look: below a `.snapshot`, too. */
  resolveForRead(caller: Caller, path: string, creating = false): ResolvedPath {
    const resolved = this.resolveUnchecked(path);
    checkTraverse(caller, resolved, { enabled: this.limits.permissionsEnabled, creating });
    return resolved;
  }

  /** Without any check: for edits that were checked when they were made. */
  resolveUnchecked(path: string): ResolvedPath {
    return resolve(this.#root, path, (id) => this.#inodes.get(id));
  }

  allocateInodeId(): number {
    return ++this.lastInodeId;
  }

  /** Hangs an inode into the tree, to whose quotas it brings `usage`. The caller has verified limits and quotas. */
  link(parent: InodeDirectory, inode: Inode, usage?: Usage): void {
    if (this.snapshots.count > 0) {
      const latest = latestSnapshot(parent);
      if (latest !== NO_SNAPSHOT) keepVersion(parent, latest);
      if (latest !== NO_SNAPSHOT || inode.extra?.history !== undefined) historyOf(inode).since = latest;
    }
    parent.addChild(inode);
    this.#inodes.set(inode.id, inode);
    if (this.quotaCount === 0) return;
    if (usage !== undefined) charge(parent, usage);
    recountEntries(inode);
  }

  /** An inode of an image, before its directory is known. */
  adopt(inode: Inode): void {
    this.#inodes.set(inode.id, inode);
  }

  /** Takes an inode out of its directory, to which snapshots may still see it belong. `link` or `reclaim` is next. */
  detach(inode: Inode, usage?: Usage): void {
    const { parent } = inode;
    if (parent === undefined) return;
    if (usage !== undefined && this.quotaCount > 0) charge(parent, usage, -1);
    const latest = this.snapshots.count === 0 ? NO_SNAPSHOT : latestSnapshot(parent);
    if (latest !== NO_SNAPSHOT) {
      keepVersion(parent, latest);
      this.recordModification(inode);
      const since = sinceOf(inode);
      if (since < latest) {
        const entry = { directory: parent, name: inode.name, inode, since, upTo: latest };
        historyOf(parent).past.push(entry);
        historyOf(inode).holds.push(entry);
      }
    }
    parent.removeChild(inode);
  }

  /**
   * Takes a subtree out: what no snapshot sees is gone for good, with its leases and blocks. Returns how many inodes
   * went.
   */
  unlink(inode: Inode): number {
    const before = this.#inodes.size;
    this.detach(inode, this.quotaCount === 0 ? undefined : usageOf(inode));
    reclaim(this, inode);
    const gone = before - this.#inodes.size;
    if (this.isWritable) this.deleted += gone;
    return gone;
  }

  /** An inode that nobody sees any more. */
  forget(inode: Inode): void {
    this.#inodes.delete(inode.id);
    const { extra } = inode;
    if (inode.kind === 'directory') {
      if (extra?.quota !== undefined) this.quotaCount--;
      if (extra?.history?.snapshots !== undefined) this.snapshots.directories.delete(inode);
      return;
    }
    if (inode.underConstruction !== undefined) this.leases.remove(inode.id);
    this.replaceBlocks(inode, NO_BLOCKS);
    const versions = extra?.history?.versions;
    for (let last = versions?.pop(); last !== undefined; last = versions?.pop()) this.releaseUnseen(inode, last.blocks);
  }
}

/** What is about to change lies in no snapshot. */
export function outsideSnapshots(resolved: ResolvedPath): ResolvedPath {
  if (resolved.inSnapshot)
    throw new HadoopError('SnapshotAccessControlException', 'Modification on a read-only snapshot is disallowed');
  return resolved;
}
