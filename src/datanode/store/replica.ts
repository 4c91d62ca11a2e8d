/**
 * One DataNode's copy of a block: its state, how much of it there is, and where its files lie. What may be done to it
 * in which state is in replica-rules.ts. Mirrors ReplicaInfo and its subclasses.
 */
import { ReplicaStateProto } from '../../wire/hadoop/gen/hdfs-server.js';
import { dataName, finalizedFolder, metaName, poolDirectory } from './names.js';
import type { Volume } from './volume.js';

export const ReplicaState = ReplicaStateProto;
export type ReplicaState = ReplicaStateProto;

/** Whoever writes to a replica. */
export interface ReplicaUser {
  /** Resolves when it has let go of the files. */
  stop(): Promise<void>;
  /** The DataNode restarts: a client that writes is to wait for it. */
  announceRestart(): void;
}

export class Replica {
  readonly poolId: string;
  readonly blockId: bigint;
  generationStamp: bigint;
  /** RUR: `original` says what it was before somebody began to recover it. */
  state: ReplicaState;
  original: ReplicaState | undefined;
  /** Of the recovery under way: its generation stamp to be. */
  recoveryId = 0n;
  readonly volume: Volume;
  /** What came; what the system has, so that it can be read; what the whole pipeline has. */
  received: number;
  onDisk: number;
  acknowledged: number;
  /** Of the last chunk while it is not full and may still grow: what `onDisk` has of it. */
  lastChecksum: Buffer | undefined;
  writer: ReplicaUser | undefined;
  /** Its files are being renamed: who wants to open them waits for this. */
  moving: Promise<void> | undefined;
  /** Where its files are after a move that failed, until one succeeds. */
  astray: { readonly dataPath: string; readonly metaPath: string } | undefined;
  /** Bytes that its volume counts as used by it. */
  #counted = 0;
  #reserved = 0;

  constructor(
    volume: Volume,
    block: { readonly poolId: string; readonly blockId: bigint; readonly generationStamp: bigint },
    state: ReplicaState,
    length: number,
  ) {
    this.volume = volume;
    this.poolId = block.poolId;
    this.blockId = block.blockId;
    this.generationStamp = block.generationStamp;
    this.state = state;
    this.received = this.onDisk = this.acknowledged = length;
  }

  /** Room that its volume keeps for what is yet to come. */
  get reserved(): number {
    return this.#reserved;
  }

  set reserved(bytes: number) {
    const room = Math.max(0, bytes);
    this.volume.reservedForReplicas += room - this.#reserved;
    this.#reserved = room;
  }

  count(bytes: number): void {
    this.volume.account(this.poolId, bytes - this.#counted, 0);
    this.#counted = bytes;
  }

  /** It is none of its volume's any more. */
  uncount(): void {
    this.reserved = 0;
    this.count(0);
    this.volume.account(this.poolId, 0, -1);
  }

  /** What its files are laid down as. */
  get kind(): ReplicaState {
    return this.original ?? this.state;
  }

  /** How much a reader is promised; -1: it is not to be read. */
  get visible(): number {
    if (this.state === ReplicaState.FINALIZED) return this.onDisk;
    return this.state === ReplicaState.RBW ? this.acknowledged : -1;
  }

  get dataPath(): string {
    return this.astray?.dataPath ?? `${this.folder(this.kind)}/${dataName(this.blockId)}`;
  }

  get metaPath(): string {
    return this.astray?.metaPath ?? `${this.folder(this.kind)}/${metaName(this.blockId, this.generationStamp)}`;
  }

  folder(kind: ReplicaState): string {
    const pool = poolDirectory(this.volume.path, this.poolId);
    if (kind === ReplicaState.FINALIZED) return `${pool}/current/finalized/${finalizedFolder(this.blockId)}`;
    return kind === ReplicaState.TEMPORARY ? `${pool}/tmp` : `${pool}/current/rbw`;
  }

  /** As Hadoop writes a block: `blk_1073741825_1001`. */
  get name(): string {
    return `${dataName(this.blockId)}_${this.generationStamp}`;
  }

  toString(): string {
    return `${this.name} (${stateName(this.state)}, ${this.received} bytes)`;
  }
}

export function stateName(state: ReplicaState): string {
  return Object.keys(ReplicaState).find((name) => ReplicaState[name as keyof typeof ReplicaState] === state)!;
}
