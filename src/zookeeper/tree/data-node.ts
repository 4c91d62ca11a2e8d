/**
 * One node of the tree: a view of its row and record in the NodeTable, made when somebody asks, and good until the node
 * is deleted. Mirrors org.apache.zookeeper.server.DataNode.
 */
import { getI32, getI64, getUtf8, putI32, putI64 } from '../../base/bytes.js';
import type { ByteWriter } from '../../base/bytes.js';
import { PERSISTED, STAT_BYTES, putStatPersisted } from '../../wire/zookeeper/data/stat.js';
import type { Stat, StatPersisted } from '../../wire/zookeeper/data/stat.js';
import { recordDigest } from './digest.js';
import { ownerKind, type ExtendedTypes } from './ephemeral-owner.js';
import { RECORD_TAIL_BYTES, type NodeTable } from './node-table.js';
import { Column } from './rows.js';

const ACL_BYTES = RECORD_TAIL_BYTES - STAT_BYTES;

export class DataNode {
  readonly row: number;
  readonly #table: NodeTable;

  constructor(table: NodeTable, row: number) {
    this.#table = table;
    this.row = row;
  }

  #bytes(): Buffer {
    return this.#table.bytesOf(this.row);
  }

  /** Where the stat begins. */
  #tail(): number {
    return this.#table.rows.get(this.row, Column.end) - STAT_BYTES;
  }

  /** The root's is ''. */
  get path(): string {
    return this.#bytes().toString('utf8', this.#table.pathStart(this.row), this.#table.pathEnd(this.row));
  }

  /** Names, in order of creation. */
  get children(): string[] {
    const table = this.#table;
    // Behind this node's path and a slash.
    const nameAt = table.pathEnd(this.row) - table.pathStart(this.row) + 1;
    return table
      .childrenOf(this.row)
      .map((row) => getUtf8(table.bytesOf(row), table.pathStart(row) + nameAt, table.pathEnd(row)));
  }

  /** Itself and all below it, parents before their children. */
  get subtree(): DataNode[] {
    return this.#table.subtree(this.row).map((row) => new DataNode(this.#table, row));
  }

  /** A view: good until the node changes. null is not the same as nothing. */
  get data(): Buffer | null {
    const at = this.#table.pathEnd(this.row);
    const length = getI32(this.#bytes(), at);
    return length < 0 ? null : this.#bytes().subarray(at + 4, at + 4 + length);
  }

  set data(data: Buffer | null) {
    this.#table.setData(this.row, data);
  }

  /** 0 also for null. */
  get dataLength(): number {
    return this.#tail() - ACL_BYTES - this.#table.pathEnd(this.row) - 4;
  }

  /** Key into the AclCache. */
  get acl(): number {
    return getI32(this.#bytes(), this.#tail() - 4);
  }

  set acl(acl: number) {
    putI64(this.#bytes(), BigInt(acl), this.#tail() - ACL_BYTES);
  }

  get mzxid(): bigint {
    return getI64(this.#bytes(), this.#tail() + PERSISTED.mzxid);
  }

  set mzxid(zxid: bigint) {
    putI64(this.#bytes(), zxid, this.#tail() + PERSISTED.mzxid);
  }

  get pzxid(): bigint {
    return getI64(this.#bytes(), this.#tail() + PERSISTED.pzxid);
  }

  set pzxid(zxid: bigint) {
    putI64(this.#bytes(), zxid, this.#tail() + PERSISTED.pzxid);
  }

  get mtime(): bigint {
    return getI64(this.#bytes(), this.#tail() + PERSISTED.mtime);
  }

  set mtime(time: bigint) {
    putI64(this.#bytes(), time, this.#tail() + PERSISTED.mtime);
  }

  set version(version: number) {
    putI32(this.#bytes(), version, this.#tail() + PERSISTED.version);
  }

  get cversion(): number {
    return getI32(this.#bytes(), this.#tail() + PERSISTED.cversion);
  }

  set cversion(cversion: number) {
    putI32(this.#bytes(), cversion, this.#tail() + PERSISTED.cversion);
  }

  set aversion(aversion: number) {
    this.#bytes().writeInt32BE(aversion, this.#tail() + PERSISTED.aversion);
  }

  get ephemeralOwner(): bigint {
    return getI64(this.#bytes(), this.#tail() + PERSISTED.ephemeralOwner);
  }

  /** As it is now: what comes later does not change it. */
  get stat(): StatPersisted {
    const bytes = this.#bytes();
    const at = this.#tail();
    return {
      czxid: getI64(bytes, at + PERSISTED.czxid),
      mzxid: getI64(bytes, at + PERSISTED.mzxid),
      ctime: getI64(bytes, at + PERSISTED.ctime),
      mtime: getI64(bytes, at + PERSISTED.mtime),
      version: getI32(bytes, at + PERSISTED.version),
      cversion: getI32(bytes, at + PERSISTED.cversion),
      aversion: getI32(bytes, at + PERSISTED.aversion),
      ephemeralOwner: getI64(bytes, at + PERSISTED.ephemeralOwner),
      pzxid: getI64(bytes, at + PERSISTED.pzxid),
    };
  }

  set stat(stat: StatPersisted) {
    putStatPersisted(this.#bytes(), stat, this.#tail());
  }

  get childCount(): number {
    return this.#table.rows.get(this.row, Column.childCount);
  }

  get digest(): number {
    const { rows } = this.#table;
    let digest = rows.get(this.row, Column.digest);
    if (digest === -1) {
      digest = recordDigest(
        this.#bytes(),
        this.#table.pathStart(this.row),
        this.#table.pathEnd(this.row),
        this.dataLength,
        this.#tail(),
      );
      rows.set(this.row, Column.digest, digest);
    }
    return digest >>> 0;
  }

  /** Something has changed. */
  forgetDigest(): void {
    this.#table.rows.set(this.row, Column.digest, -1);
  }

  /** What a client sees: cversion counts all changes of children, not only creations, and special owners are hidden. */
  clientStat(extendedTypes: ExtendedTypes): Stat {
    const stat = this.stat as Stat;
    stat.ephemeralOwner = this.#clientOwner(extendedTypes);
    stat.cversion = this.#clientCversion();
    stat.dataLength = this.dataLength;
    stat.numChildren = this.childCount;
    return stat;
  }

  /** The same on the wire. Making bigints of its bytes, and bytes of those again, was a fifth of a read. */
  writeClientStat(w: ByteWriter, extendedTypes: ExtendedTypes): void {
    const bytes = this.#bytes();
    const at = this.#tail();
    w.copy(bytes, at, PERSISTED.cversion).i32(this.#clientCversion());
    w.copy(bytes, at + PERSISTED.aversion, 4).i64(this.#clientOwner(extendedTypes));
    w.i32(this.dataLength).i32(this.childCount);
    w.copy(bytes, at + PERSISTED.pzxid, 8);
  }

  #clientOwner(extendedTypes: ExtendedTypes): bigint {
    const owner = this.ephemeralOwner;
    return owner === 0n || ownerKind(owner, extendedTypes) === 'session' ? owner : 0n;
  }

  #clientCversion(): number {
    return (this.cversion * 2 - this.childCount) | 0;
  }
}

/** Field by field: `{ ...stat }` takes twenty times as long. */
export function copyOfStat(stat: StatPersisted): StatPersisted {
  const { czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, pzxid } = stat;
  return { czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, pzxid };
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
