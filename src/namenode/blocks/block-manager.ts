/**
 * What the NameNode knows of blocks: which replicas there are, which are being written, which are wrong. It hears of
 * blocks from the namespace (BlockIndex) and of replicas from DataNodes (reports.ts); what is done where there are too
 * few or too many is redundancy.ts. Nothing here waits. Mirrors
 * org.apache.hadoop.hdfs.server.blockmanagement.BlockManager.
 *
 * A standby hears the same from DataNodes as the active and asks nothing of them. What they tell of blocks that the
 * edits have yet to bring waits in `queued`.
 */
import type { Host, Timer } from '../../host/host.js';
import type { Block } from '../../wire/edits/ops/writable.js';
import { ReplicaStateProto } from '../../wire/hadoop/gen/hdfs-server.js';
import type { BlockIndex } from '../namespace/block-index.js';
import { blockReplication } from '../namespace/history.js';
import type { InodeFile } from '../namespace/inode.js';
import type { Namespace } from '../namespace/namespace.js';
import { BlockMap, NO_SLOT } from './block-map.js';
import { Administration } from './administration.js';
import type { BlockConfig } from './config.js';
import type { DataNode, Storage } from './data-node.js';
import { DataNodes } from './data-nodes.js';
import { CopiedBlocks } from './copied-blocks.js';
import { CorruptReplicas } from './corrupt-replicas.js';
import { DurableOrders } from './durable-orders.js';
import { Placement } from './placement.js';
import { faultOf } from './replica-fault.js';
import { QueuedReports } from './queued-reports.js';
import type { Racks } from './racks.js';
import { Redundancy } from './redundancy.js';
import { goodReplicas } from './replica-counts.js';
import { sweep } from './sweep.js';
import { UnderConstruction, isLastOfOpen } from './under-construction.js';

/** Keeps timer jitter from counting as a pause when the recheck interval is very short. */
const PAUSE_MARGIN_MS = 1000;

export interface BlockManagerParts {
  readonly host: Host;
  readonly namespace: Namespace;
  readonly config: BlockConfig;
  readonly poolId: string;
  readonly racks: Racks;
  /** Calls back when all edits made so far are durable. */
  readonly whenDurable: (callback: () => void) => void;
  /** How many blocks are complete, and of how many enough replicas are there, has changed. */
  readonly counted: () => void;
  /** A DataNode that has come holds so many bytes of a block newer than the whole namespace. */
  readonly newer: (bytes: number) => void;
}

export class BlockManager implements BlockIndex {
  readonly parts: BlockManagerParts;
  readonly map = new BlockMap();
  readonly nodes: DataNodes;
  readonly placement: Placement;
  readonly redundancy: Redundancy;
  readonly administration: Administration;
  /** Blocks that are not complete, by slot. */
  readonly writing = new Map<number, UnderConstruction>();
  /** Slots -> who has a bad replica, and why. */
  readonly corrupt = new CorruptReplicas();
  readonly queued = new QueuedReports();
  readonly copied = new CopiedBlocks();
  readonly #startedMs: number;
  #deadCheck: Timer | undefined;
  #active = false;
  readonly #reported = { total: 0, safe: 0 };
  readonly #orders: DurableOrders;

  constructor(parts: BlockManagerParts) {
    this.parts = parts;
    const { host, config, racks } = parts;
    this.#startedMs = host.clock.nowMs();
    this.nodes = new DataNodes({
      clock: host.clock,
      log: host.log,
      config,
      lost: (storages, done) => this.#lost(storages, done),
      registered: (node) => {
        this.administration.apply(node);
        this.redundancy.joined();
        parts.counted(); // safe mode may have waited for DataNodes alone
      },
      dead: ({ address: dataNode }) => host.emit({ type: 'DataNodeLost', dataNode }),
      isAllowed: (node) => this.administration.lists.isIncluded(node),
      rackOf: (id) => racks.of(id),
    });
    this.#orders = new DurableOrders({
      clock: host.clock,
      whenDurable: parts.whenDurable,
      invalidate: (node, block) => this.invalidate(node, block),
    });
    this.placement = new Placement(this.nodes, config, host.random);
    this.redundancy = new Redundancy(this);
    this.administration = new Administration(this);
  }

  /** Looks after DataNodes that fall silent or are to leave, in every state of HA. Again: as often as is asked now. */
  start(): void {
    const { host, config } = this.parts;
    this.#deadCheck?.cancel();
    let lastCheckMs = host.clock.nowMs();
    this.#deadCheck = host.clock.every(config.recheckMs, () => {
      // After a pause of this process, heartbeats are waiting unread, so every DataNode would appear dead.
      const wasPaused = host.clock.nowMs() - lastCheckMs > 2 * config.recheckMs + PAUSE_MARGIN_MS;
      lastCheckMs = host.clock.nowMs();
      if (wasPaused) host.log.warn('Skipping next heartbeat scan due to excessive pause');
      else this.nodes.removeDead();
    });
    this.administration.start();
  }

  stop(): void {
    this.#deadCheck?.cancel();
    this.administration.stop();
    this.redundancy.stop();
  }

  /** This NameNode decides about replicas. */
  get active(): boolean {
    return this.#active;
  }

  /** dfs.namenode.startup.delay.block.deletion.sec is over. */
  get mayDelete(): boolean {
    return this.parts.host.clock.nowMs() >= this.#startedMs + this.parts.config.deletionDelayMs;
  }

  /** What safe mode goes by: blocks that are complete, and those with enough replicas. */
  get reported(): { readonly total: number; readonly safe: number } {
    return this.#reported;
  }

  /** The namespace is complete. What DataNodes hold is only certain when they have reported to this active. */
  becomeActive(): void {
    this.#active = true;
    this.nodes.markAllStale();
    this.queued.takeAll((report) => this.replicaReported(report.storage, report, report.state));
  }

  becomeStandby(): void {
    this.#active = false;
    this.#orders.clear();
    this.redundancy.stop();
    this.nodes.clearRequests();
  }

  // What the namespace tells.

  added(file: InodeFile, block: Block): void {
    const slot = this.map.add(block.blockId);
    this.map.describe(slot, file.id, block.generationStamp, block.numBytes);
    this.map.setReplication(slot, blockReplication(file));
    if (isLastOfOpen(file, block)) this.writing.set(slot, new UnderConstruction([], block.generationStamp));
    else this.markComplete(slot);
    this.#takeQueued(block.blockId);
  }

  changed(file: InodeFile, block: Block): void {
    const slot = this.map.find(block.blockId);
    if (slot === NO_SLOT) return;
    const isRestamped = this.map.stampOf(slot) !== block.generationStamp;
    this.map.describe(slot, file.id, block.generationStamp, block.numBytes);
    const writing = this.writing.get(slot);
    if (isRestamped && writing !== undefined) {
      const storages = this.map.replicasOf(slot).map((index) => this.nodes.storage(index));
      for (const storage of writing.withOtherStamp(storages, block.generationStamp)) this.removeReplica(slot, storage);
    }
    const replication = blockReplication(file);
    if (this.map.replicationOf(slot) !== replication) this.map.setReplication(slot, replication);
    // One that need not be complete stays as it is until a replica is reported.
    const waits = this.#active && writing?.committed === true && this.parts.config.committedAllowed > 0;
    if (this.writing.has(slot) && !isLastOfOpen(file, block) && !waits) this.markComplete(slot);
    this.#takeQueued(block.blockId);
  }

  copying(block: Block): void {
    this.copied.begin(block);
  }

  truncating(from: Block, to: Block): void {
    this.writing.get(this.map.find(to.blockId))!.truncate = { from, to };
  }

  removed(block: Block): void {
    const slot = this.map.find(block.blockId);
    if (slot === NO_SLOT || this.copied.keeps(block)) return;
    for (const index of this.map.replicasOf(slot)) {
      const storage = this.nodes.storage(index);
      storage.blocks--;
      if (this.#active) this.#orders.delete(storage.node, block);
    }
    if (this.#active)
      for (const { storage } of this.writing.get(slot)?.replicas ?? []) this.#orders.delete(storage.node, block);
    if (this.map.isComplete(slot)) this.#reported.total--;
    if (this.map.isSafe(slot)) this.#reported.safe--;
    this.#closed(slot);
    this.corrupt.delete(slot);
    this.redundancy.forget(slot);
    this.queued.drop(block.blockId);
    this.map.remove(slot);
    this.parts.counted();
  }

  replicationChanged(file: InodeFile): void {
    const replication = blockReplication(file);
    for (const slot of file.blocks.map(({ blockId }) => this.map.find(blockId))) {
      if (slot === NO_SLOT || this.map.replicationOf(slot) === replication) continue;
      this.map.setReplication(slot, replication);
      this.redundancy.review(slot);
    }
  }

  cleared(): void {
    this.map.clear();
    this.writing.clear();
    this.copied.clear();
    this.corrupt.clear();
    this.redundancy.clear();
    this.#reported.total = 0;
    this.#reported.safe = 0;
    for (const node of this.nodes.all()) for (const storage of node.storages.values()) storage.blocks = 0;
  }

  // Replicas.

  /** A DataNode has a replica that nobody wants. */
  invalidate(node: DataNode, block: Block): void {
    if (node.alive) node.invalidations.set(block.blockId, block);
  }

  /** What one DataNode says of one replica. `hint`: the DataNode whose replica it is meant to replace. */
  replicaReported(storage: Storage, block: Block, state: ReplicaStateProto, hint?: DataNode): void {
    const slot = this.map.find(block.blockId);
    if (slot === NO_SLOT) this.strayReported(storage, block, state);
    else this.replicaSeen(storage, slot, block.numBytes, block.generationStamp, state, hint);
  }

  /** The same, of a block that no file has. A standby may yet read of it in the edits. */
  strayReported(storage: Storage, block: Block, state: ReplicaStateProto): void {
    if (this.#active) this.invalidate(storage.node, block);
    else if (block.generationStamp > this.parts.namespace.blockIds.genStampV2) this.queued.add(storage, block, state);
  }

  /** The same, of a known one. For reports of many: no object a block unless something is wrong with it. */
  replicaSeen(
    storage: Storage,
    slot: number,
    size: number,
    stamp: number,
    state: ReplicaStateProto,
    hint?: DataNode,
  ): void {
    const { namespace } = this.parts;
    const postponed = !this.#active;
    // Of a stamp that edits have yet to bring: counted now, it would be dropped with the older ones when they come.
    if (postponed && (stamp > namespace.blockIds.genStampV2 || stamp > this.map.stampOf(slot))) {
      this.queued.add(storage, { blockId: this.map.idOf(slot), numBytes: size, generationStamp: stamp }, state);
      return;
    }
    if (storage.node.isToDelete(this.map, slot, stamp)) return;
    const writing = this.writing.get(slot);
    const fault = faultOf(this.map, slot, writing, size, stamp, state);
    if (fault !== undefined) {
      const block = { blockId: this.map.idOf(slot), numBytes: size, generationStamp: stamp };
      // Edits to come may yet tell that it is right.
      if (postponed) this.queued.add(storage, block, state);
      else this.markCorrupt(slot, storage, fault, block);
      return;
    }
    if (postponed && this.queued.count > 0) this.queued.outdate(this.map.idOf(slot), storage, stamp);
    if (writing !== undefined && !(writing.committed && state === ReplicaStateProto.FINALIZED))
      writing.reported(storage, stamp, state);
    if (state !== ReplicaStateProto.FINALIZED) return;
    if (!this.map.hasReplica(slot, storage.index) || this.corrupt.has(slot)) this.addReplica(slot, storage, hint);
  }

  addReplica(slot: number, storage: Storage, hint?: DataNode): void {
    for (const index of this.map.replicasOf(slot)) {
      const other = this.nodes.storage(index);
      if (other === storage || other.node !== storage.node) continue;
      // It moved within its DataNode.
      this.map.removeReplica(slot, index);
      other.blocks--;
    }
    if (this.#hold(slot, storage) && storage.scheduled > 0) storage.scheduled--;
    this.corrupt.reported(slot, storage.node, this.map.stampOf(slot), this.map.sizeOf(slot));
    this.redundancy.arrived(slot, storage);
    const writing = this.writing.get(slot);
    if (writing?.committed === true && goodReplicas(this, slot) >= this.parts.config.minReplication)
      this.markComplete(slot);
    else this.#updateSafe(slot);
    this.redundancy.review(slot, hint);
  }

  removeReplica(slot: number, storage: Storage): void {
    if (!this.map.removeReplica(slot, storage.index)) return;
    storage.blocks--;
    this.corrupt.forgive(slot, storage.node);
    this.redundancy.left(slot, storage.node);
    this.#updateSafe(slot);
    this.redundancy.review(slot);
  }

  /** A replica that nobody may read. It goes as soon as there are enough good ones. */
  markCorrupt(slot: number, storage: Storage, reason: string, block: Block): void {
    this.parts.host.log.info(`BLOCK* markBlockAsCorrupt: blk_${block.blockId} on ${storage.node.address}: ${reason}`);
    this.#hold(slot, storage);
    this.corrupt.mark(slot, storage.node, reason, block);
    this.#updateSafe(slot);
    this.redundancy.review(slot);
  }

  /** True if that is news. It is newer than a full report that is being taken in, and does not tell of it. */
  #hold(slot: number, storage: Storage): boolean {
    if (storage.seen !== undefined && slot < storage.seen.length) storage.seen[slot] = 1;
    if (this.map.hasReplica(slot, storage.index)) return false;
    this.map.addReplica(slot, storage.index);
    storage.blocks++;
    return true;
  }

  #closed(slot: number): UnderConstruction | undefined {
    const writing = this.writing.get(slot);
    this.writing.delete(slot);
    const unseen = this.copied.ended(writing);
    if (unseen !== undefined) this.removed(unseen);
    return writing;
  }

  /** Nothing more is written to it. */
  markComplete(slot: number): void {
    const writing = this.#closed(slot);
    if (!this.map.isComplete(slot)) {
      this.map.setComplete(slot, true);
      this.#reported.total++;
    }
    // Those that wrote it and have not told yet are no reason to copy it.
    if (writing?.committed === true) this.redundancy.expect(slot, writing.replicas);
    this.#updateSafe(slot);
    this.redundancy.review(slot);
  }

  /** Its writer has said how long it is. */
  commit(slot: number): void {
    const writing = this.writing.get(slot);
    if (writing === undefined) return;
    writing.committed = true;
    const stamp = this.map.stampOf(slot);
    // Who dropped out of the pipeline has an older replica.
    writing.replicas = writing.replicas.filter((replica) => replica.stamp >= stamp);
    if (goodReplicas(this, slot) >= this.parts.config.minReplication) this.markComplete(slot);
  }

  /** One of its DataNodes is asked to bring all replicas to one length, under a new stamp. */
  recover(slot: number, recoveryId: number): void {
    const writing = this.writing.get(slot)!;
    writing.recoveryId = recoveryId;
    writing.committed = false;
    const leader = writing.nextLeader();
    if (leader === undefined) this.parts.host.log.warn(`BLOCK* no DataNode can recover blk_${this.map.idOf(slot)}`);
    else this.#orders.recover(leader, this.map.idOf(slot));
  }

  /** Somebody goes on writing it, on the DataNodes that have it. */
  reopened(_file: InodeFile, block: Block): void {
    const slot = this.map.find(block.blockId);
    if (slot === NO_SLOT || this.writing.has(slot)) return;
    const storages = this.map.replicasOf(slot).map((index) => this.nodes.storage(index));
    const writing = new UnderConstruction(storages, this.map.stampOf(slot));
    for (const replica of writing.replicas) replica.state = ReplicaStateProto.FINALIZED;
    this.writing.set(slot, writing);
    if (this.map.isComplete(slot)) {
      this.map.setComplete(slot, false);
      this.#reported.total--;
    }
    this.redundancy.forget(slot);
    for (const { node } of storages) node.invalidations.delete(this.map.idOf(slot));
    this.#updateSafe(slot);
  }

  #updateSafe(slot: number): void {
    const safe = this.map.isComplete(slot) && goodReplicas(this, slot) >= this.parts.config.safeMode.safeReplication;
    if (safe !== this.map.isSafe(slot)) {
      this.map.setSafe(slot, safe);
      this.#reported.safe += safe ? 1 : -1;
    }
    this.parts.counted();
  }

  #takeQueued(blockId: bigint): void {
    if (this.queued.count === 0) return;
    for (const report of this.queued.take(blockId)) this.replicaReported(report.storage, report, report.state);
  }

  /** DataNodes died, or disks of theirs: what they held is looked for elsewhere. */
  #lost(storages: readonly Storage[], done: () => void): void {
    this.queued.dropStorages(storages);
    const full = storages.filter((storage) => storage.blocks > 0);
    const forget = (slot: number): void => {
      for (const storage of full) this.removeReplica(slot, storage);
    };
    if (full.length === 0) done();
    else sweep(this, forget, done);
  }
}
