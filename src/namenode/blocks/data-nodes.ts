/**
 * The DataNodes: who registered, who was heard of when, who is stale or dead, on which rack each is, and the numbers by
 * which block-map.ts calls their storages. What becomes of replicas is BlockManager's. Mirrors DatanodeManager,
 * HeartbeatManager, Host2NodesMap and NetworkTopology.
 */
import type { Clock, Log } from '../../host/host.js';
import type { DatanodeRegistrationProto } from '../../wire/hadoop/gen/datanode-protocol.js';
import type { DatanodeIDProto, StorageReportProto } from '../../wire/hadoop/gen/hdfs.js';
import { HadoopError } from '../namespace/errors.js';
import type { BlockConfig } from './config.js';
import { DataNode, Storage } from './data-node.js';

/** Storages that a map of blocks can name. */
const MAX_STORAGES = 65_535;
/**
 * A DataNode whose call was under way when this host lost its power learns of that by its next ping (ipc.ping.interval,
 * a minute), and greets us some seconds later.
 */
const COMING_BACK_MS = 70_000;
const LOOPBACK = /^127\./;

export interface DataNodesParts {
  readonly clock: Clock;
  readonly log: Log;
  readonly config: BlockConfig;
  /** What they hold is no longer to be counted; `done` afterwards. */
  readonly lost: (storages: readonly Storage[], done: () => void) => void;
  /** It is there, new or again: what the host lists say of it is to be done. */
  readonly registered: (node: DataNode) => void;
  /** It has been silent for too long. */
  readonly dead: (node: DataNode) => void;
  readonly isAllowed: (node: DataNode) => boolean;
  readonly rackOf: (id: { readonly ipAddr: string; readonly hostName: string }) => string;
}

export class DataNodes {
  readonly #parts: DataNodesParts;
  readonly #byUuid = new Map<string, DataNode>();
  readonly #byAddress = new Map<string, DataNode>();
  readonly #racks = new Map<string, Set<DataNode>>();
  readonly #storages: (Storage | undefined)[] = [];
  /** How many died without a word since the start. */
  silenced = 0;
  readonly #startedMs: number;
  #failoverMs = 0;

  constructor(parts: DataNodesParts) {
    this.#parts = parts;
    this.#startedMs = parts.clock.nowMs();
  }

  /**
   * Each that runs had the time to come back since the start, and has told what it held at `sinceMs` and at the last
   * failover. A replica that is begun is told of with a heartbeat, and so is known by the one after that.
   */
  haveReported(sinceMs: number): boolean {
    const { clock, config } = this.#parts;
    const dueMs = Math.max(sinceMs, this.#failoverMs) + config.heartbeatMs;
    const toldAll = (node: DataNode): boolean =>
      node.earlierHeartbeatMs >= dueMs && [...node.storages.values()].every(({ reports }) => reports > 0);
    const backMs = this.#startedMs + Math.max(config.staleMs, COMING_BACK_MS);
    return clock.nowMs() >= backMs && this.live().every(toldAll);
  }

  all(): IterableIterator<DataNode> {
    return this.#byUuid.values();
  }

  get count(): number {
    return this.#byUuid.size;
  }

  get(uuid: string): DataNode | undefined {
    return this.#byUuid.get(uuid);
  }

  storage(index: number): Storage {
    return this.#storages[index]!;
  }

  /** Racks that are there to stay: not all of their DataNodes leave. Mirrors getNumOfNonEmptyRacks. */
  get stayingRacks(): number {
    let count = 0;
    for (const rack of this.#racks.values()) {
      for (const node of rack) {
        if (node.leaving) continue;
        count++;
        break;
      }
    }
    return count;
  }

  /** Racks with DataNodes that are alive, and these. */
  get racks(): ReadonlyMap<string, ReadonlySet<DataNode>> {
    return this.#racks;
  }

  /** Those a client's machine runs; the first of them. */
  onHost(address: string): DataNode | undefined {
    for (const node of this.#byUuid.values()) if (node.alive && node.id.ipAddr === address) return node;
    return undefined;
  }

  isDead(node: DataNode): boolean {
    return !node.alive || node.lastHeardMs < this.#parts.clock.nowMs() - this.#parts.config.expiryMs;
  }

  isStale(node: DataNode): boolean {
    return node.lastHeardMs < this.#parts.clock.nowMs() - this.#parts.config.staleMs;
  }

  /** Of those that are in service: who leaves takes along what it has. */
  get capacity(): { readonly capacity: number; readonly used: number; readonly remaining: number } {
    const sum = { capacity: 0, used: 0, remaining: 0 };
    for (const node of this.#byUuid.values()) {
      if (!node.alive || !node.inService) continue;
      for (const storage of node.storages.values()) {
        sum.capacity += storage.capacity;
        sum.used += storage.dfsUsed;
        sum.remaining += storage.remaining;
      }
    }
    return sum;
  }

  /** Replicas that are to be deleted and that no DataNode was told of yet. */
  get pendingDeletions(): number {
    let sum = 0;
    for (const node of this.#byUuid.values()) sum += node.invalidations.size;
    return sum;
  }

  get liveCount(): number {
    let count = 0;
    for (const node of this.#byUuid.values()) if (!this.isDead(node)) count++;
    return count;
  }

  live(): DataNode[] {
    return [...this.#byUuid.values()].filter((node) => !this.isDead(node));
  }

  /** Answers with what the DataNode is known as from now on. Throws DisallowedDatanodeException. */
  register(registration: DatanodeRegistrationProto, remoteAddress: string): DatanodeRegistrationProto {
    const { clock, log } = this.#parts;
    const { datanodeID } = registration;
    // Over loopback all machines of a lab look alike: there it knows best where it listens.
    const ownWord = LOOPBACK.test(remoteAddress) && LOOPBACK.test(datanodeID.ipAddr);
    const id = { ...datanodeID, ipAddr: ownWord ? datanodeID.ipAddr : remoteAddress };
    const now = { ms: clock.nowMs(), wallMs: clock.wallMs() };
    const known = this.#byUuid.get(id.datanodeUuid);
    const node = new DataNode(id, this.#parts.rackOf(id), registration.softwareVersion, now);
    if (!this.#parts.isAllowed(node)) {
      throw new HadoopError(
        'DisallowedDatanodeException',
        `Datanode denied communication with namenode because the host is not in the include-list: ${node.address}`,
      );
    }
    const before = this.#byAddress.get(node.address);
    if (before !== undefined && before !== known) this.#forget(before);
    log.info(`BLOCK* registerDatanode: from ${node.address} storage ${node.uuid}`);
    if (known !== undefined && known.address !== node.address)
      log.info(
        `BLOCK* registerDatanode: ${known.address} is replaced by ${node.address} with the same storageID ` +
          `${node.uuid}. If both run, one is a copy of the other: empty its directories`,
      );
    if (known === undefined) this.#enter(node);
    else this.#again(known, node);
    this.#parts.registered(known ?? node);
    return { ...registration, datanodeID: id, keys: NO_KEYS, storageInfo: registration.storageInfo };
  }

  #enter(node: DataNode): void {
    this.#byUuid.set(node.uuid, node);
    this.#byAddress.set(node.address, node);
    this.#toRack(node);
  }

  /** The same DataNode after a restart, perhaps elsewhere: what it holds it will report anew. */
  #again(node: DataNode, now: DataNode): void {
    this.#byAddress.delete(node.address);
    this.#fromRack(node);
    node.id = now.id;
    node.rack = now.rack;
    node.softwareVersion = now.softwareVersion;
    node.lastHeardMs = now.lastHeardMs;
    node.lastHeardWallMs = now.lastHeardWallMs;
    // What it held before it was given up is still being taken away: it begins anew.
    if (!node.alive && !node.diedAtRest) node.storages = new Map();
    node.diedAtRest = false;
    node.alive = true;
    node.disallowed = false;
    node.changed();
    for (const storage of node.storages.values()) storage.reports = 0;
    this.#byAddress.set(node.address, node);
    this.#toRack(node);
  }

  #toRack(node: DataNode): void {
    const rack = this.#racks.get(node.rack);
    if (rack === undefined) this.#racks.set(node.rack, new Set([node]));
    else rack.add(node);
  }

  #fromRack(node: DataNode): void {
    const rack = this.#racks.get(node.rack);
    rack?.delete(node);
    if (rack?.size === 0) this.#racks.delete(node.rack);
  }

  /** Another DataNode is at its address now. */
  #forget(node: DataNode): void {
    this.declareDead(node);
    this.endRest(node);
    this.#byUuid.delete(node.uuid);
    this.#byAddress.delete(node.address);
  }

  /**
   * The DataNode of a call after its registration; undefined: it has to register first. Throws
   * UnregisteredNodeException for one whose disks were copied, once the copy has registered.
   */
  heard(id: DatanodeIDProto): DataNode | undefined {
    const node = this.#byUuid.get(id.datanodeUuid);
    const address = `${id.ipAddr}:${id.xferPort}`;
    if (node !== undefined && node.address !== address) {
      const what =
        `Data node ${address} is attempting to report storage ID ${node.uuid}. Node ${node.address} is expected to ` +
        'serve this storage.';
      this.#parts.log.error(`BLOCK* NameSystem.getDatanode: ${what}`);
      throw new HadoopError('UnregisteredNodeException', what);
    }
    if (node?.disallowed === true) {
      this.declareDead(node);
      throw new HadoopError(
        'DisallowedDatanodeException',
        `Datanode denied communication with namenode because the host is not in the include-list: ${node.address}`,
      );
    }
    return node?.alive === true ? node : undefined;
  }

  heartbeat(node: DataNode, reports: readonly StorageReportProto[]): void {
    node.earlierHeartbeatMs = node.lastHeartbeatMs;
    node.lastHeartbeatMs = this.#parts.clock.nowMs();
    this.update(node, reports);
  }

  /** What a heartbeat or a lifeline says of the storages. Those it does not mention any more have failed. */
  update(node: DataNode, reports: readonly StorageReportProto[]): void {
    const { clock } = this.#parts;
    node.lastHeardMs = clock.nowMs();
    node.lastHeardWallMs = clock.wallMs();
    for (const report of reports) this.storageOf(node, uuidOf(report)).update(report);
    // A disk that failed is not spoken of any more.
    const gone = [...node.storages.values()].filter(
      (storage) => storage.failed || !reports.some((report) => uuidOf(report) === storage.uuid),
    );
    if (reports.length > 0 && gone.length > 0) {
      for (const storage of gone) node.storages.delete(storage.uuid);
      this.#lose(gone);
    }
    node.changed();
  }

  #lose(storages: readonly Storage[]): void {
    this.#parts.lost(storages, () => {
      for (const storage of storages) this.#storages[storage.index] = undefined;
    });
  }

  /** Made when it is first heard of. */
  storageOf(node: DataNode, uuid: string): Storage {
    let storage = node.storages.get(uuid);
    if (storage !== undefined) return storage;
    const free = this.#storages.indexOf(undefined);
    const index = free < 0 ? this.#storages.length : free;
    if (index >= MAX_STORAGES) throw new HadoopError('IOException', `more than ${MAX_STORAGES} storages`);
    storage = new Storage(index, uuid, node);
    this.#storages[index] = storage;
    node.storages.set(uuid, storage);
    return storage;
  }

  /** Every dfs.namenode.heartbeat.recheck-interval. */
  removeDead(): void {
    for (const node of this.#byUuid.values()) {
      if (!node.alive || !this.isDead(node)) continue;
      this.#parts.log.info(`BLOCK* removeDeadDatanode: lost heartbeat from ${node.address}`);
      this.#parts.dead(node);
      this.declareDead(node);
      this.silenced++;
    }
  }

  declareDead(node: DataNode): void {
    if (!node.alive) return;
    node.alive = false;
    node.changed();
    node.transfers.length = 0;
    node.invalidations.clear();
    node.recoveries.clear();
    this.#fromRack(node);
    // Who rests comes back with what it has: nothing is copied meanwhile.
    node.diedAtRest = node.inMaintenance;
    if (!node.diedAtRest) this.#loseAll(node);
  }

  /** It is not to rest any more: if it is dead, what it held is looked for elsewhere. */
  endRest(node: DataNode): void {
    if (!node.diedAtRest) return;
    node.diedAtRest = false;
    this.#loseAll(node);
  }

  #loseAll(node: DataNode): void {
    for (const storage of node.storages.values()) storage.forget();
    node.changed();
    this.#lose([...node.storages.values()]);
  }

  /** What each of them holds is only known again when it has reported. */
  markAllStale(): void {
    this.#failoverMs = this.#parts.clock.nowMs();
    for (const node of this.#byUuid.values()) {
      for (const storage of node.storages.values()) {
        storage.stale = true;
        storage.heardSinceFailover = false;
        storage.reportCounts = false;
      }
    }
  }

  /** Nothing that was asked of a DataNode holds any more. */
  clearRequests(): void {
    for (const node of this.#byUuid.values()) {
      node.transfers.length = 0;
      node.invalidations.clear();
      node.recoveries.clear();
    }
  }
}

function uuidOf(report: StorageReportProto): string {
  return report.storage?.storageUuid ?? report.storageUuid;
}

/** There are no block tokens under simple authentication. */
export const NO_KEYS = Object.freeze({
  isBlockTokenEnabled: false,
  keyUpdateInterval: 0n,
  tokenLifeTime: 0n,
  currentKey: { keyId: 0, expiryDate: 0n, keyBytes: Buffer.alloc(0) },
  allKeys: [],
});
