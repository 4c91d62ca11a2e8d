/**
 * Blocks with too few, too many or badly spread replicas, and what the active has DataNodes do about it: copies go
 * out with the answers to heartbeats, the most endangered blocks first; replicas too many go, but none while a
 * DataNode with one of them has not reported since the failover. `review` looks at one block anew and is right at any
 * time; nothing goes through all blocks in one turn. Mirrors RedundancyMonitor, LowRedundancyBlocks,
 * PendingReconstructionBlocks, ExcessRedundancyMap and the postponed mis-replicated blocks of BlockManager.
 */
import type { Timer } from '../../host/host.js';
import type { Block } from '../../wire/edits/ops/writable.js';
import { effectivePolicy, policyById, storageTypesOf, type StorageType } from '../namespace/storage-policies.js';
import type { BlockManager } from './block-manager.js';
import { AdminState, type DataNode, type Storage } from './data-node.js';
import { countReplicas, type ReplicaCounts } from './replica-counts.js';
import { sweep } from './sweep.js';

/** LowRedundancyBlocks.QUEUE_*: the lower, the more urgent. */
export const Level = { highest: 0, veryLow: 1, low: 2, badlySpread: 3, missing: 4 } as const;
const LEVELS = 5;

interface Pending {
  readonly storages: Storage[];
  sinceMs: number;
}

export class Redundancy {
  readonly #blocks: BlockManager;
  readonly #needed: Set<number>[] = Array.from({ length: LEVELS }, () => new Set<number>());
  readonly #pending = new Map<number, Pending>();
  readonly #excess = new Map<DataNode, Set<number>>();
  readonly #postponed = new Set<number>();
  /** Copies that came, that did not in time, and that nobody could be asked for. */
  readonly copied = { arrived: 0, timedOut: 0, notScheduled: 0 };
  #running = false;
  #hasRacks = false;
  #timer: Timer | undefined;

  constructor(blocks: BlockManager) {
    this.#blocks = blocks;
  }

  /** Blocks are looked after: this is the active, and not in safe mode. */
  get running(): boolean {
    return this.#running;
  }

  /** Blocks with too few good replicas, or with none, or too close together. */
  get waiting(): number {
    return this.#needed.reduce((sum, set) => sum + set.size, 0);
  }

  /** The same without those that have none. */
  get lowRedundancy(): number {
    return this.waiting - this.missing;
  }

  get highestPriority(): number {
    return this.#needed[Level.highest]!.size;
  }

  /** Those without a good replica. In safe mode after a start none: the DataNodes have yet to tell of theirs. */
  get missing(): number {
    return this.#needed[Level.missing]!.size;
  }

  /** Of files that want a single replica. */
  get missingOfOne(): number {
    return [...this.missingSlots()].filter((slot) => this.#blocks.map.replicationOf(slot) === 1).length;
  }

  get pending(): number {
    return this.#pending.size;
  }

  get postponed(): number {
    return this.#postponed.size;
  }

  get excess(): number {
    let sum = 0;
    for (const slots of this.#excess.values()) sum += slots.size;
    return sum;
  }

  /** Slots without a good replica. */
  missingSlots(): Iterable<number> {
    return this.#needed[Level.missing]!;
  }

  /** Slots with too few good replicas, or too close together: the most urgent first. */
  *waitingSlots(): Iterable<number> {
    for (const [level, slots] of this.#needed.entries()) if (level !== Level.missing) yield* slots;
  }

  postponedSlots(): Iterable<number> {
    return this.#postponed;
  }

  /** What was asked of DataNodes and has not been heard of. */
  *copies(): Iterable<{ readonly slot: number; readonly sinceMs: number; readonly count: number }> {
    for (const [slot, { sinceMs, storages }] of this.#pending) yield { slot, sinceMs, count: storages.length };
  }

  start(): void {
    if (this.#running || !this.#blocks.active) return;
    this.#running = true;
    const { host, config } = this.#blocks.parts;
    this.#timer = host.clock.every(config.redundancyIntervalMs, () => this.#work());
    this.reviewAll();
  }

  stop(): void {
    this.#running = false;
    this.#timer?.cancel();
    this.clear();
  }

  /** A DataNode has come. With the first one on a second rack, what there is lies too close together. */
  joined(): void {
    if (this.#hasRacks || this.#blocks.nodes.racks.size < 2) return;
    this.#hasRacks = true;
    if (this.#running) this.reviewAll();
  }

  /** As it grows, so that nobody waits. */
  reviewAll(): void {
    sweep(this.#blocks, (slot) => this.review(slot));
  }

  clear(): void {
    for (const set of this.#needed) set.clear();
    this.#pending.clear();
    this.#excess.clear();
    this.#postponed.clear();
  }

  /** The block is gone, or written again. */
  forget(slot: number): void {
    this.#need(slot, undefined);
    this.#pending.delete(slot);
    this.#postponed.delete(slot);
    for (const slots of this.#excess.values()) slots.delete(slot);
  }

  isExcess(slot: number, node: DataNode): boolean {
    return this.#excess.size > 0 && this.#excess.get(node)?.has(slot) === true;
  }

  /** What it was to delete and still has: it may have restarted before it came to that. */
  remind(node: DataNode): void {
    for (const slot of this.#excess.get(node) ?? []) this.#blocks.invalidate(node, this.#blockOf(slot));
  }

  /** Replicas that are on their way, and no reason to make others. */
  expect(slot: number, replicas: readonly { readonly storage: Storage }[]): void {
    if (!this.#running) return;
    const storages = replicas
      .map(({ storage }) => storage)
      .filter((storage) => storage.node.alive && !this.#blocks.map.hasReplica(slot, storage.index));
    if (storages.length > 0) this.#await(slot, storages);
  }

  #await(slot: number, storages: readonly Storage[]): void {
    const nowMs = this.#blocks.parts.host.clock.nowMs();
    const pending = this.#pending.get(slot);
    if (pending === undefined) this.#pending.set(slot, { storages: [...storages], sinceMs: nowMs });
    else {
      pending.storages.push(...storages);
      pending.sinceMs = nowMs;
    }
  }

  arrived(slot: number, storage: Storage): void {
    const pending = this.#pending.get(slot);
    const at = pending?.storages.findIndex((each) => each.node === storage.node) ?? -1;
    if (pending === undefined || at < 0) return;
    pending.storages.splice(at, 1);
    if (pending.storages.length > 0) return;
    this.#pending.delete(slot);
    this.copied.arrived++;
  }

  left(slot: number, node: DataNode): void {
    this.#excess.get(node)?.delete(slot);
  }

  /** Looks at a block anew. `hint`: the DataNode that its new replica is meant to relieve. */
  review(slot: number, hint?: DataNode): void {
    const { map } = this.#blocks;
    if (!this.#running || !map.isUsed(slot) || !map.isComplete(slot)) return;
    const counts = countReplicas(this.#blocks, slot);
    const wanted = this.wanted(slot, counts);
    const coming = this.#pending.get(slot)?.storages.length ?? 0;
    this.#postponed.delete(slot);
    const spread = counts.live < wanted || this.isSpread(slot);
    this.#need(slot, counts.live + coming < wanted || !spread ? levelOf(counts, wanted) : undefined);
    // Those that rest may not come back: what stands in for them stays.
    const tooMany = counts.live - map.replicationOf(slot);
    if (tooMany > 0) this.#reduce(slot, tooMany, hint);
    else if (counts.corrupt > 0) this.#dropCorrupt(slot, counts);
  }

  /** Those that rest in maintenance count as far as enough others are there meanwhile. */
  wanted(slot: number, counts: ReplicaCounts): number {
    return Math.max(this.#blocks.map.replicationOf(slot) - counts.maintenance, this.leastAtRest(slot));
  }

  /** Replicas that must be elsewhere while a DataNode rests. */
  leastAtRest(slot: number): number {
    return Math.min(this.#blocks.map.replicationOf(slot), this.#blocks.parts.config.minMaintenanceReplication);
  }

  #need(slot: number, level: number | undefined): void {
    for (let i = 0; i < LEVELS; i++) {
      if (i === level) this.#needed[i]!.add(slot);
      else if (this.#needed[i]!.size > 0) this.#needed[i]!.delete(slot);
    }
  }

  /** On two racks at least, where there are two; who leaves does not count. */
  isSpread(slot: number): boolean {
    const { map, nodes } = this.#blocks;
    if (map.replicationOf(slot) < 2 || nodes.stayingRacks < 2) return true;
    const staying = this.#good(slot).filter(({ node }) => !node.leaving);
    return new Set(staying.map(({ node }) => node.rack)).size > 1;
  }

  #good(slot: number): Storage[] {
    const corrupt = this.#blocks.corrupt.get(slot);
    return this.#blocks.map
      .replicasOf(slot)
      .map((index) => this.#blocks.nodes.storage(index))
      .filter(({ node }) => corrupt?.has(node) !== true);
  }

  #blockOf(slot: number): Block {
    const { map } = this.#blocks;
    return { blockId: map.idOf(slot), numBytes: map.sizeOf(slot), generationStamp: map.stampOf(slot) };
  }

  /** Some replicas are too many. */
  #reduce(slot: number, tooMany: number, hint: DataNode | undefined): void {
    const live = this.#good(slot).filter(({ node }) => node.inService && !this.isExcess(slot, node));
    // One that does not know that it was told to delete might be counted twice.
    if (live.some((storage) => storage.stale)) {
      this.#postponed.add(slot);
      return;
    }
    const { map, parts } = this.#blocks;
    const file = parts.namespace.inode(map.fileOf(slot));
    const wanted = storageTypesOf(file === undefined ? 0 : effectivePolicy(file), map.replicationOf(slot));
    const types = surplus(
      wanted,
      live.map(({ type }) => type),
    );
    for (let i = 0; i < tooMany && live.length > 1; i++) {
      const victim = this.#victim(live, types, i === 0 ? hint : undefined);
      if (victim === undefined) return;
      types.splice(types.indexOf(victim.type), 1);
      live.splice(live.indexOf(victim), 1);
      let slots = this.#excess.get(victim.node);
      if (slots === undefined) this.#excess.set(victim.node, (slots = new Set()));
      slots.add(slot);
      this.#blocks.invalidate(victim.node, this.#blockOf(slot));
    }
  }

  /**
   * Of a type that is too many, and of a rack that has another replica if there is one: the longest silent, which may
   * be dead, else the one with the least room. Mirrors BlockPlacementPolicyDefault.chooseReplicaToDelete.
   */
  #victim(live: readonly Storage[], types: readonly StorageType[], hint: DataNode | undefined): Storage | undefined {
    const onRack = new Map<string, number>();
    for (const { node } of live) onRack.set(node.rack, (onRack.get(node.rack) ?? 0) + 1);
    const doubled = live.filter(({ node }) => onRack.get(node.rack)! > 1);
    const candidates = (onRack.size > 2 || doubled.length === 0 ? live : doubled).filter((each) =>
      types.includes(each.type),
    );
    const { host, config } = this.#blocks.parts;
    const sinceMs = host.clock.nowMs() - config.toleratedSilenceMs;
    const silent = candidates.filter(({ node }) => node.lastHeardMs < sinceMs);
    return (
      candidates.find(({ node }) => node === hint) ??
      silent.sort((a, b) => a.node.lastHeardMs - b.node.lastHeardMs)[0] ??
      candidates.sort((a, b) => a.remaining - b.remaining)[0]
    );
  }

  /**
   * A bad one may go where there are enough good ones; or where a good one has no place while all DataNodes that hold
   * too many replicas hold bad ones; or if it was left over when a pipeline broke, so that the block is copied there
   * anew. The others have their turn when this one is gone.
   */
  #dropCorrupt(slot: number, { live, leaving, maintenance, corrupt }: ReplicaCounts): void {
    const { map, parts } = this.#blocks;
    const wanted = map.replicationOf(slot);
    const usable = live + leaving + maintenance;
    const all = [...(this.#blocks.corrupt.get(slot) ?? [])];
    const isLeftOver = ([, { block }]: (typeof all)[number]): boolean => block.generationStamp < map.stampOf(slot);
    const mayAny = usable >= wanted || (usable >= parts.config.minReplication && live + corrupt > wanted);
    const bad = mayAny ? all[0] : usable >= parts.config.minReplication ? all.find(isLeftOver) : undefined;
    if (bad === undefined) return;
    const [node, { block }] = bad;
    this.#blocks.invalidate(node, block);
    for (const storage of node.storages.values()) this.#blocks.removeReplica(slot, storage);
  }

  #work(): void {
    const { host, config } = this.#blocks.parts;
    this.#expirePending(host.clock.nowMs() - config.pendingTimeoutMs);
    let left = Math.max(1, this.#blocks.nodes.live().length) * config.workMultiplier;
    for (let level = 0; level < Level.missing && left > 0; level++) {
      for (const slot of [...take(this.#needed[level]!, left)]) {
        left--;
        // Its turn comes again after the others'.
        this.#needed[level]!.delete(slot);
        this.#needed[level]!.add(slot);
        this.#copy(slot, level);
      }
    }
    for (const slot of [...take(this.#postponed, config.postponedPerPass)]) this.review(slot);
  }

  #expirePending(beforeMs: number): void {
    for (const [slot, pending] of this.#pending) {
      if (pending.sinceMs >= beforeMs && pending.storages.some(({ node }) => node.alive)) continue;
      this.#pending.delete(slot);
      this.copied.timedOut++;
      this.review(slot);
    }
  }

  #copy(slot: number, level: number): void {
    const { map, placement, parts } = this.#blocks;
    const source = this.#source(slot, level);
    const file = parts.namespace.inode(map.fileOf(slot));
    if (source === undefined || file?.kind !== 'file') return;
    const counts = countReplicas(this.#blocks, slot);
    const coming = this.#pending.get(slot)?.storages ?? [];
    const lacking = this.wanted(slot, counts) - counts.live - coming.length;
    const chosen = this.#good(slot).filter(({ node }) => node.inService);
    const targets = placement.choose({
      count: Math.max(1, lacking),
      writer: source,
      chosen: [...chosen, ...coming],
      excluded: new Set(map.replicasOf(slot).map((index) => this.#blocks.nodes.storage(index).node)),
      blockSize: file.blockSize,
      policy: policyById(effectivePolicy(file))!,
      newBlock: false,
    });
    if (targets.length === 0) return void this.copied.notScheduled++;
    source.transfers.push({ block: this.#blockOf(slot), targets });
    for (const target of targets) target.scheduled++;
    this.#await(slot, targets);
    this.review(slot);
  }

  /**
   * A DataNode with a good replica that is not too busy; one that has left only if nobody else has it. As time goes on
   * another one: who failed may fail again.
   */
  #source(slot: number, level: number): DataNode | undefined {
    const { config, host } = this.#blocks.parts;
    const all = this.#good(slot)
      .map(({ node }) => node)
      .filter((node) => node.alive && node.admin !== AdminState.IN_MAINTENANCE && !this.isExcess(slot, node));
    const staying = all.filter(({ admin }) => admin !== AdminState.DECOMMISSIONED);
    const able = (staying.length > 0 ? staying : all).filter((node) => {
      const limit = level === Level.highest || !node.inService ? config.maxStreamsHard : config.maxStreams;
      return node.transfers.length + node.transfersUnderWay < limit;
    });
    return able[Math.floor(host.clock.nowMs() / config.pendingTimeoutMs) % able.length];
  }
}

function levelOf(counts: ReplicaCounts, wanted: number): number {
  const { live, leaving, maintenance } = counts;
  if (live === 0) return leaving + maintenance > 0 ? Level.highest : Level.missing;
  if (live >= wanted) return Level.badlySpread;
  if (live === 1) return Level.highest;
  return live * 3 < wanted ? Level.veryLow : Level.low;
}

/** Those that are there and not wanted. */
function surplus(wanted: readonly StorageType[], there: readonly StorageType[]): StorageType[] {
  const missing = [...wanted];
  return there.filter((type) => {
    const at = missing.indexOf(type);
    if (at >= 0) missing.splice(at, 1);
    return at < 0;
  });
}

function* take<T>(values: Iterable<T>, most: number): Generator<T> {
  let left = most;
  for (const value of values) {
    if (left-- <= 0) return;
    yield value;
  }
}
