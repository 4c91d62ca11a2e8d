/**
 * One node of the tree, held in the very bytes that a snapshot has of it: a server holds a million of them, and objects
 * and bigints for each would cost several times as much memory, and the time to move them about. Mirrors
 * org.apache.zookeeper.server.DataNode.
 *
 * Record := data, acl long, StatPersisted
 */
import { getI64, putI64 } from '../../base/bytes.js';
import type { ByteWriter } from '../../base/bytes.js';
import { PERSISTED, STAT_BYTES, putStatPersisted } from '../../wire/zookeeper/data/stat.js';
import type { Stat, StatPersisted } from '../../wire/zookeeper/data/stat.js';
import { recordDigest } from './digest.js';
import { ownerKind, type ExtendedTypes } from './ephemeral-owner.js';

const ACL_BYTES = 8;
/** What a record has behind the data. */
export const RECORD_TAIL_BYTES = ACL_BYTES + STAT_BYTES;

/** Records that come one by one share pieces of memory of this size: one for each would cost more than the record. */
const SHARED_BYTES = 1 << 13;
let shared = Buffer.allocUnsafeSlow(SHARED_BYTES);
let sharedUsed = 0;

export class DataNode {
  #bytes: Buffer;
  #at: number;
  /** -1: null, which is not the same as nothing. */
  #dataLength: number;
  /** Names, in order of creation; undefined as long as there was never one. */
  children: Set<string> | undefined = undefined;
  /** Rises with every node that is placed into the tree. */
  number = 0;
  /** As a signed number, which costs no memory of its own; -1: not known, or just that. */
  #digest = -1;

  /** A record that begins at `at` in `bytes`, which are the node's from here on. */
  constructor(bytes: Buffer, at: number, dataLength: number) {
    this.#bytes = bytes;
    this.#at = at;
    this.#dataLength = dataLength;
  }

  static created(data: Buffer | null, acl: number, zxid: bigint, time: bigint, ephemeralOwner: bigint): DataNode {
    const node = new DataNode(shared, 0, -1);
    node.#store(data);
    node.acl = acl;
    putStatPersisted(node.#bytes, newStat(zxid, time, ephemeralOwner), node.#tail);
    return node;
  }

  /** Where the stat begins. */
  get #tail(): number {
    return this.#at + this.dataLength + ACL_BYTES;
  }

  /** Takes room for a record with this data, and puts it there. The rest of it is not yet anything. */
  #store(data: Buffer | null): void {
    const length = data === null ? 0 : data.length;
    const size = length + RECORD_TAIL_BYTES;
    if (size > SHARED_BYTES / 4) {
      this.#bytes = Buffer.allocUnsafeSlow(size);
      this.#at = 0;
    } else {
      if (sharedUsed + size > SHARED_BYTES) {
        shared = Buffer.allocUnsafeSlow(SHARED_BYTES);
        sharedUsed = 0;
      }
      this.#bytes = shared;
      this.#at = sharedUsed;
      sharedUsed += size;
    }
    this.#dataLength = data === null ? -1 : length;
    if (length > 0) this.#bytes.set(data!, this.#at);
  }

  /** A view: good until the node changes. */
  get data(): Buffer | null {
    return this.#dataLength < 0 ? null : this.#bytes.subarray(this.#at, this.#at + this.#dataLength);
  }

  set data(data: Buffer | null) {
    if (data !== null && data.length === this.#dataLength) {
      this.#bytes.set(data, this.#at);
      return;
    }
    const bytes = this.#bytes;
    const behind = this.#tail - ACL_BYTES;
    this.#store(data);
    bytes.copy(this.#bytes, this.#tail - ACL_BYTES, behind, behind + RECORD_TAIL_BYTES);
  }

  /** 0 also for null. */
  get dataLength(): number {
    return this.#dataLength < 0 ? 0 : this.#dataLength;
  }

  /** Key into the AclCache. */
  get acl(): number {
    return this.#bytes.readInt32BE(this.#tail - 4);
  }

  set acl(acl: number) {
    putI64(this.#bytes, BigInt(acl), this.#tail - ACL_BYTES);
  }

  get mzxid(): bigint {
    return getI64(this.#bytes, this.#tail + PERSISTED.mzxid);
  }

  set mzxid(zxid: bigint) {
    putI64(this.#bytes, zxid, this.#tail + PERSISTED.mzxid);
  }

  get pzxid(): bigint {
    return getI64(this.#bytes, this.#tail + PERSISTED.pzxid);
  }

  set pzxid(zxid: bigint) {
    putI64(this.#bytes, zxid, this.#tail + PERSISTED.pzxid);
  }

  get mtime(): bigint {
    return getI64(this.#bytes, this.#tail + PERSISTED.mtime);
  }

  set mtime(time: bigint) {
    putI64(this.#bytes, time, this.#tail + PERSISTED.mtime);
  }

  set version(version: number) {
    this.#bytes.writeInt32BE(version, this.#tail + PERSISTED.version);
  }

  get cversion(): number {
    return this.#bytes.readInt32BE(this.#tail + PERSISTED.cversion);
  }

  set cversion(cversion: number) {
    this.#bytes.writeInt32BE(cversion, this.#tail + PERSISTED.cversion);
  }

  set aversion(aversion: number) {
    this.#bytes.writeInt32BE(aversion, this.#tail + PERSISTED.aversion);
  }

  get ephemeralOwner(): bigint {
    return getI64(this.#bytes, this.#tail + PERSISTED.ephemeralOwner);
  }

  /** As it is now: what comes later does not change it. */
  get stat(): StatPersisted {
    const bytes = this.#bytes;
    const at = this.#tail;
    return {
      czxid: getI64(bytes, at + PERSISTED.czxid),
      mzxid: getI64(bytes, at + PERSISTED.mzxid),
      ctime: getI64(bytes, at + PERSISTED.ctime),
      mtime: getI64(bytes, at + PERSISTED.mtime),
      version: bytes.readInt32BE(at + PERSISTED.version),
      cversion: bytes.readInt32BE(at + PERSISTED.cversion),
      aversion: bytes.readInt32BE(at + PERSISTED.aversion),
      ephemeralOwner: getI64(bytes, at + PERSISTED.ephemeralOwner),
      pzxid: getI64(bytes, at + PERSISTED.pzxid),
    };
  }

  get childCount(): number {
    return this.children === undefined ? 0 : this.children.size;
  }

  /** `path`: its own. */
  digest(path: string): number {
    if (this.#digest === -1) this.#digest = recordDigest(path, this.#bytes, this.#at, this.dataLength, this.#tail) | 0;
    return this.#digest >>> 0;
  }

  /** Something has changed. */
  forgetDigest(): void {
    this.#digest = -1;
  }

  /** `data buffer, acl long, StatPersisted`, as it stands in a snapshot. */
  write(w: ByteWriter): void {
    w.i32(this.#dataLength).bytes(this.#bytes.subarray(this.#at, this.#tail + STAT_BYTES));
  }

  /** What a client sees: cversion counts all changes of children, not only creations, and special owners are hidden. */
  clientStat(extendedTypes: ExtendedTypes): Stat {
    const stat = this.stat as Stat;
    stat.ephemeralOwner = this.#clientOwner(extendedTypes);
    stat.cversion = this.#clientCversion;
    stat.dataLength = this.dataLength;
    stat.numChildren = this.childCount;
    return stat;
  }

  /** The same on the wire. Making bigints of its bytes, and bytes of those again, was a fifth of a read. */
  writeClientStat(w: ByteWriter, extendedTypes: ExtendedTypes): void {
    const bytes = this.#bytes;
    const at = this.#tail;
    w.copy(bytes, at, PERSISTED.cversion).i32(this.#clientCversion);
    w.copy(bytes, at + PERSISTED.aversion, 4).i64(this.#clientOwner(extendedTypes));
    w.i32(this.dataLength).i32(this.childCount);
    w.copy(bytes, at + PERSISTED.pzxid, 8);
  }

  #clientOwner(extendedTypes: ExtendedTypes): bigint {
    const owner = this.ephemeralOwner;
    return owner === 0n || ownerKind(owner, extendedTypes) === 'session' ? owner : 0n;
  }

  get #clientCversion(): number {
    return (this.cversion * 2 - this.childCount) | 0;
  }
}

/** As of creation by the transaction `zxid` at `time`. */
export function newStat(zxid: bigint, time: bigint, ephemeralOwner: bigint): StatPersisted {
  return {
    czxid: zxid,
    mzxid: zxid,
    ctime: time,
    mtime: time,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner,
    pzxid: zxid,
  };
}
