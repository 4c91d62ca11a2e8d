/**
 * A block that somebody writes: where its replicas are being made, as far as DataNodes told, and who leads its
 * recovery. Mirrors BlockUnderConstructionFeature and ReplicaUnderConstruction.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import { ReplicaStateProto } from '../../wire/hadoop/gen/hdfs-server.js';
import type { InodeFile } from '../namespace/inode.js';
import type { DataNode, Storage } from './data-node.js';

export interface ReplicaBeingWritten {
  readonly storage: Storage;
  stamp: number;
  state: ReplicaStateProto;
  /** It has led a recovery of this block, which did not end. */
  hasLed: boolean;
}

export class UnderConstruction {
  replicas: ReplicaBeingWritten[];
  /** The client has said how long it is: complete as soon as enough replicas are there. */
  committed = false;
  /** The generation stamp that its recovery under way will give it; 0: none. */
  recoveryId = 0;
  /** A truncation within the block: what its replicas are, and what the recovery is to make of them. */
  truncate: { readonly from: Block; readonly to: Block } | undefined = undefined;

  /** When another recovery may begin. */
  recoveryEndMs = 0;
  /** When its writer last said that DataNodes have some of it. */
  syncedMs = 0;

  constructor(storages: readonly Storage[], stamp: number) {
    this.replicas = [];
    this.expect(storages, stamp);
  }

  /** It is being written there from now on. */
  expect(storages: readonly Storage[], stamp: number): void {
    this.replicas = storages.map((storage) => ({
      storage,
      stamp,
      state: ReplicaStateProto.RBW,
      hasLed: false,
    }));
  }

  /** What a DataNode says of its replica. One of its storages holds it, at most. */
  reported(storage: Storage, stamp: number, state: ReplicaStateProto): void {
    const known = this.replicas.find((replica) => replica.storage === storage);
    if (known !== undefined) {
      known.stamp = stamp;
      known.state = state;
      return;
    }
    this.replicas = this.replicas.filter((replica) => replica.storage.node !== storage.node);
    this.replicas.push({ storage, stamp, state, hasLed: false });
  }

  /** Those of the storages whose replica has another stamp. One with a new stamp may be told of before its writer. */
  withOtherStamp(storages: readonly Storage[], stamp: number): readonly Storage[] {
    return storages.filter((storage) => this.replicas.find((known) => known.storage === storage)?.stamp !== stamp);
  }

  /** Who of them leads a recovery next: the one heard of last, each in its turn. Undefined: nobody is alive. */
  nextLeader(): DataNode | undefined {
    const alive = this.replicas.filter(({ storage }) => storage.node.alive);
    if (alive.every((replica) => replica.hasLed)) for (const replica of alive) replica.hasLed = false;
    let leader: ReplicaBeingWritten | undefined;
    for (const replica of alive) {
      if (replica.hasLed) continue;
      if (leader === undefined || replica.storage.node.lastHeardMs > leader.storage.node.lastHeardMs) leader = replica;
    }
    if (leader !== undefined) leader.hasLed = true;
    // The next one need not wait for the end of what never began.
    else this.recoveryEndMs = 0;
    return leader?.storage.node;
  }
}

export function isLastOfOpen(file: InodeFile, block: Block): boolean {
  return file.underConstruction !== undefined && file.blocks[file.blocks.length - 1]?.blockId === block.blockId;
}
