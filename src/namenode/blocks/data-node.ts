/**
 * A DataNode as this NameNode knows it, and its storages. Mirrors DatanodeDescriptor and DatanodeStorageInfo; who asks
 * and who answers is datanodes.ts.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { VolumeFailureSummaryProto } from '../../wire/hadoop/gen/datanode-protocol.js';
import {
  DatanodeInfoProto_AdminState as AdminState,
  StorageTypeProto,
  type DatanodeIDProto,
  type DatanodeInfoProto,
  type StorageReportProto,
} from '../../wire/hadoop/gen/hdfs.js';
import { StorageType } from '../namespace/storage-policies.js';
import type { BlockMap } from './block-map.js';

export { AdminState };

const TYPES: Readonly<Record<number, StorageType>> = {
  [StorageTypeProto.DISK]: StorageType.DISK,
  [StorageTypeProto.SSD]: StorageType.SSD,
  [StorageTypeProto.ARCHIVE]: StorageType.ARCHIVE,
  [StorageTypeProto.RAM_DISK]: StorageType.RAM_DISK,
  [StorageTypeProto.PROVIDED]: StorageType.PROVIDED,
};
const PROTOS: Readonly<Record<StorageType, StorageTypeProto>> = {
  [StorageType.DISK]: StorageTypeProto.DISK,
  [StorageType.SSD]: StorageTypeProto.SSD,
  [StorageType.ARCHIVE]: StorageTypeProto.ARCHIVE,
  [StorageType.RAM_DISK]: StorageTypeProto.RAM_DISK,
  [StorageType.PROVIDED]: StorageTypeProto.PROVIDED,
};

export class Storage {
  /** What block-map.ts calls it. */
  readonly index: number;
  readonly uuid: string;
  readonly node: DataNode;
  type: StorageType = StorageType.DISK;
  failed = false;
  capacity = 0;
  dfsUsed = 0;
  nonDfsUsed: number | undefined = undefined;
  remaining = 0;
  blockPoolUsed = 0;
  /** Replicas known here. */
  blocks = 0;
  /** Full reports since it was registered. */
  reports = 0;
  /** What it holds may be less than is known: it has not reported since this NameNode became active. */
  stale = true;
  heardSinceFailover = false;
  /** The full report that is being taken in was made after that. */
  reportCounts = false;
  /** While a full report of it is taken in: slots of which it told. */
  seen: Uint8Array | undefined = undefined;
  /** Blocks that are to be written to it since its last heartbeat. */
  scheduled = 0;

  constructor(index: number, uuid: string, node: DataNode) {
    this.index = index;
    this.uuid = uuid;
    this.node = node;
  }

  get typeMessage(): StorageTypeProto {
    return PROTOS[this.type];
  }

  update(report: StorageReportProto): void {
    this.type = TYPES[report.storage?.storageType ?? StorageTypeProto.DISK] ?? StorageType.DISK;
    this.failed = report.failed ?? false;
    this.capacity = Number(report.capacity ?? 0n);
    this.dfsUsed = Number(report.dfsUsed ?? 0n);
    this.remaining = Number(report.remaining ?? 0n);
    this.blockPoolUsed = Number(report.blockPoolUsed ?? 0n);
    this.nonDfsUsed = report.nonDfsUsed === undefined ? undefined : Number(report.nonDfsUsed);
    this.heardSinceFailover = true;
    this.scheduled = 0;
  }

  /** Its DataNode is dead: nobody can say what room there is. */
  forget(): void {
    this.capacity = 0;
    this.dfsUsed = 0;
    this.nonDfsUsed = 0;
    this.remaining = 0;
    this.blockPoolUsed = 0;
  }

  report(): StorageReportProto {
    return {
      storageUuid: this.uuid,
      failed: this.failed,
      capacity: BigInt(this.capacity),
      dfsUsed: BigInt(this.dfsUsed),
      remaining: BigInt(this.remaining),
      blockPoolUsed: BigInt(this.blockPoolUsed),
      storage: { storageUuid: this.uuid, storageType: this.typeMessage },
      nonDfsUsed: BigInt(this.#nonDfsUsed),
    };
  }

  get #nonDfsUsed(): number {
    return this.nonDfsUsed ?? Math.max(0, this.capacity - this.dfsUsed - this.remaining);
  }
}

/** A block that this DataNode is to copy elsewhere. */
export interface Transfer {
  readonly block: Block;
  readonly targets: readonly Storage[];
}

/** What keeps a DataNode from leaving or resting, as it was found last. Mirrors LeavingServiceStatus. */
export interface HeldUp {
  /** Those with too few replicas elsewhere. */
  readonly blocks: number;
  /** Of them, those with none. */
  readonly onlyThere: number;
  readonly inOpenFiles: number;
  /** Ids of files that somebody writes. */
  readonly openFiles: ReadonlySet<number>;
}

export class DataNode {
  id: DatanodeIDProto;
  /** `/default-rack` */
  rack: string;
  softwareVersion: string;
  storages = new Map<string, Storage>();
  admin: AdminState = AdminState.NORMAL;
  /** dfs.hosts does not name it: it may not register again. */
  disallowed = false;
  /** False: its replicas do not count until it registers again. */
  alive = true;
  /** It died while it rested: its replicas count until it comes back, or until it is to rest no longer. */
  diedAtRest = false;
  heldUp: HeldUp | undefined = undefined;
  maintenanceEndWallMs = 0;
  upgradeDomain: string | undefined = undefined;
  lastHeardMs: number;
  lastHeardWallMs: number;
  /** The last two heartbeats; lifelines are none. */
  lastHeartbeatMs = -Infinity;
  earlierHeartbeatMs = -Infinity;
  lastReportMs = 0;
  lastReportWallMs = 0;
  xceivers = 0;
  transfersUnderWay = 0;
  failedVolumes = 0;
  lostVolumes: VolumeFailureSummaryProto | undefined = undefined;
  /** What the answers to its next heartbeats ask of it. */
  readonly transfers: Transfer[] = [];
  readonly invalidations = new Map<bigint, Block>();
  /** Ids of blocks whose recovery it leads. */
  readonly recoveries = new Set<bigint>();
  bandwidth: bigint | undefined = undefined;
  /** Made once a heartbeat: each location of each block says it. */
  #message: DatanodeInfoProto | undefined = undefined;

  constructor(id: DatanodeIDProto, rack: string, softwareVersion: string, now: { ms: number; wallMs: number }) {
    this.id = id;
    this.rack = rack;
    this.softwareVersion = softwareVersion;
    this.lastHeardMs = now.ms;
    this.lastHeardWallMs = now.wallMs;
  }

  get uuid(): string {
    return this.id.datanodeUuid;
  }

  /** `127.0.0.1:9866` */
  get address(): string {
    return `${this.id.ipAddr}:${this.id.xferPort}`;
  }

  get inService(): boolean {
    return this.admin === AdminState.NORMAL;
  }

  get leaving(): boolean {
    return this.admin === AdminState.DECOMMISSION_INPROGRESS || this.admin === AdminState.DECOMMISSIONED;
  }

  get inMaintenance(): boolean {
    return this.admin === AdminState.ENTERING_MAINTENANCE || this.admin === AdminState.IN_MAINTENANCE;
  }

  /** It was found superfluous or bad, and the DataNode has yet to hear of it. */
  isToDelete(map: BlockMap, slot: number, stamp: number): boolean {
    return this.invalidations.size > 0 && this.invalidations.get(map.idOf(slot))?.generationStamp === stamp;
  }

  sum(of: (storage: Storage) => number): number {
    let sum = 0;
    for (const storage of this.storages.values()) sum += of(storage);
    return sum;
  }

  /** Something that `message` tells is another now. */
  changed(): void {
    this.#message = undefined;
  }

  get message(): DatanodeInfoProto {
    this.#message ??= this.#toMessage();
    return this.#message;
  }

  #toMessage(): DatanodeInfoProto {
    const sum = (of: (storage: Storage) => number): bigint => BigInt(this.sum(of));
    return {
      id: this.id,
      capacity: sum((storage) => storage.capacity),
      dfsUsed: sum((storage) => storage.dfsUsed),
      remaining: sum((storage) => storage.remaining),
      blockPoolUsed: sum((storage) => storage.blockPoolUsed),
      nonDfsUsed: sum((storage) => Number(storage.report().nonDfsUsed)),
      lastUpdate: BigInt(this.lastHeardWallMs),
      lastUpdateMonotonic: BigInt(Math.floor(this.lastHeardMs)),
      lastBlockReportTime: BigInt(this.lastReportWallMs),
      lastBlockReportMonotonic: BigInt(Math.floor(this.lastReportMs)),
      xceiverCount: this.xceivers,
      location: this.rack,
      adminState: this.admin,
      ...(this.upgradeDomain === undefined ? {} : { upgradeDomain: this.upgradeDomain }),
      cacheCapacity: 0n,
      cacheUsed: 0n,
      numBlocks: this.sum((storage) => storage.blocks),
    };
  }
}
