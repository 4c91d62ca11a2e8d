/**
 * DataNodes that are to leave or to rest: what the host lists want is begun at once, and done when every block of
 * theirs has enough replicas elsewhere. Mirrors DatanodeAdminManager, DatanodeAdminDefaultMonitor.
 */
import type { Timer } from '../../host/host.js';
import type { BlockManager } from './block-manager.js';
import { AdminState, type DataNode } from './data-node.js';
import { HostLists } from './host-lists.js';
import { countReplicas } from './replica-counts.js';
import { sweep } from './sweep.js';

export class Administration {
  readonly #blocks: BlockManager;
  #timer: Timer | undefined;
  #lists = new HostLists();

  constructor(blocks: BlockManager) {
    this.#blocks = blocks;
  }

  start(): void {
    const { host, config } = this.#blocks.parts;
    this.#timer ??= host.clock.every(config.adminIntervalMs, () => this.#check());
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  get lists(): HostLists {
    return this.#lists;
  }

  /** At the start, and at `hdfs dfsadmin -refreshNodes`. */
  follow(lists: HostLists): void {
    this.#lists = lists;
    for (const node of this.#blocks.nodes.all()) {
      node.disallowed = !lists.isIncluded(node);
      if (!node.disallowed) this.apply(node);
    }
  }

  /** What the lists say of one DataNode. One that is dead has nothing more to do before it leaves or rests. */
  apply(node: DataNode): void {
    const { host } = this.#blocks.parts;
    const { state, maintenanceEndWallMs } = this.#lists.wantedOf(node);
    node.maintenanceEndWallMs = maintenanceEndWallMs;
    node.upgradeDomain = this.#lists.upgradeDomainOf(node);
    node.changed();
    const rests = state === AdminState.IN_MAINTENANCE && maintenanceEndWallMs > host.clock.wallMs();
    if (rests) {
      if (!node.inMaintenance)
        this.#set(node, node.alive ? AdminState.ENTERING_MAINTENANCE : AdminState.IN_MAINTENANCE);
    } else if (state === AdminState.DECOMMISSIONED) {
      if (!node.leaving) this.#set(node, node.alive ? AdminState.DECOMMISSION_INPROGRESS : AdminState.DECOMMISSIONED);
    } else if (!node.inService) this.#set(node, AdminState.NORMAL);
  }

  #set(node: DataNode, state: AdminState): void {
    const words = {
      [AdminState.NORMAL]: 'In service again:',
      [AdminState.DECOMMISSION_INPROGRESS]: 'Starting decommission of',
      [AdminState.DECOMMISSIONED]: 'Decommissioning complete for node',
      [AdminState.ENTERING_MAINTENANCE]: 'Starting maintenance of',
      [AdminState.IN_MAINTENANCE]: 'Maintenance is in effect for node',
    };
    this.#blocks.parts.host.log.info(`${words[state]} ${node.address}`);
    node.admin = state;
    node.heldUp = undefined;
    node.changed();
    if (!node.inMaintenance) this.#blocks.nodes.endRest(node);
    // Its replicas count as something else from now on.
    this.#ofNode(node, (slot) => this.#blocks.redundancy.review(slot));
    if (state === AdminState.DECOMMISSION_INPROGRESS || state === AdminState.ENTERING_MAINTENANCE) this.#settle(node);
  }

  #check(): void {
    const now = this.#blocks.parts.host.clock.wallMs();
    for (const node of this.#blocks.nodes.all()) {
      if (node.inMaintenance && node.maintenanceEndWallMs <= now) this.#set(node, AdminState.NORMAL);
      else this.#settle(node);
    }
  }

  /** Files that somebody writes and that keep a DataNode from being decommissioned. */
  openFiles(): ReadonlySet<number> {
    const leaving = [...this.#blocks.nodes.all()].filter(({ admin }) => admin === AdminState.DECOMMISSION_INPROGRESS);
    return new Set(leaving.flatMap((node) => [...(node.heldUp?.openFiles ?? [])]));
  }

  /** It may go if nothing depends on it any more. */
  #settle(node: DataNode): void {
    const before = node.admin;
    const leaves = before === AdminState.DECOMMISSION_INPROGRESS;
    if (!leaves && before !== AdminState.ENTERING_MAINTENANCE) return;
    const found = { blocks: 0, onlyThere: 0, inOpenFiles: 0, openFiles: new Set<number>() };
    const { map, parts, writing } = this.#blocks;
    const note = (slot: number): void => {
      found.blocks++;
      if (countReplicas(this.#blocks, slot).live === 0) found.onlyThere++;
      const file = parts.namespace.inode(map.fileOf(slot));
      if (file?.kind !== 'file' || file.underConstruction === undefined) return;
      found.inOpenFiles++;
      found.openFiles.add(file.id);
    };
    this.#ofNode(
      node,
      (slot) => {
        if (map.isComplete(slot) && !this.#isElsewhere(slot, leaves)) note(slot);
      },
      () => {
        // What is written only where DataNodes are to leave or to rest: one that goes takes along what was flushed.
        for (const [slot, { replicas }] of writing) {
          const nodes = replicas.map(({ storage }) => storage.node);
          if (nodes.includes(node) && !nodes.some((other) => other.alive && other.inService)) note(slot);
        }
        if (node.admin !== before) return;
        node.heldUp = found;
        if (found.blocks === 0 && this.#isKnown(node))
          this.#set(node, leaves ? AdminState.DECOMMISSIONED : AdminState.IN_MAINTENANCE);
      },
    );
  }

  /** A block has replicas enough on other DataNodes. Mirrors DatanodeAdminManager.isSufficient. */
  #isElsewhere(slot: number, leaves: boolean): boolean {
    const { redundancy, parts } = this.#blocks;
    const counts = countReplicas(this.#blocks, slot);
    if (!leaves) return counts.live >= redundancy.leastAtRest(slot);
    // A file may want more replicas than there are DataNodes.
    if (counts.live < redundancy.wanted(slot, counts)) return counts.live >= parts.config.defaultReplication;
    return redundancy.isSpread(slot);
  }

  /**
   * What it holds is known: it has told all of it, and if it is dead, no block lacks replicas that may have been its.
   * Mirrors BlockManager.isNodeHealthyForDecommissionOrMaintenance.
   */
  #isKnown(node: DataNode): boolean {
    const { redundancy } = this.#blocks;
    const storages = [...node.storages.values()];
    if (storages.length === 0 || storages.some(({ reports }) => reports === 0)) return false;
    return node.alive || redundancy.waiting + redundancy.pending === 0;
  }

  #ofNode(node: DataNode, each: (slot: number) => void, done?: () => void): void {
    const storages = [...node.storages.values()].filter((storage) => storage.blocks > 0);
    if (storages.length === 0) {
      done?.();
      return;
    }
    const { map } = this.#blocks;
    sweep(
      this.#blocks,
      (slot) => {
        if (storages.some((storage) => map.hasReplica(slot, storage.index))) each(slot);
      },
      done,
    );
  }
}
