/**
 * The tree of nodes: what committed transactions make of it, and what reads see of it. Knows no clients (watchers are
 * an interface), no log and no clock: two trees that apply the same transactions are equal. Mirrors
 * org.apache.zookeeper.server.DataTree.
 *
 * The root's path is '' inside (see path.ts). Every change goes through #before and #after, so that the digest stays
 * right.
 */
import { WatchEventType } from '../../wire/zookeeper/client/modes.js';
import { Perms, READ_ACL_UNSAFE, type Acl, type Id } from '../../wire/zookeeper/data/acl.js';
import type { Stat } from '../../wire/zookeeper/data/stat.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Op } from '../../wire/zookeeper/op.js';
import type { TxnHeader } from '../../wire/zookeeper/txn/header.js';
import type { MultiTxn } from '../../wire/zookeeper/txn/multi-txn.js';
import type { TxnRecord } from '../../wire/zookeeper/txn/txn.js';
import { readMultiParts } from '../../wire/zookeeper/txn/txn.js';
import { isPermitted, type AccessRules } from './access.js';
import { AclCache, OPEN_ACL_ID, UNKNOWN_ACL_ID } from './acl-cache.js';
import { DataNode, newStat } from './data-node.js';
import { CONTAINER_OWNER, ttlOwner, type ExtendedTypes } from './ephemeral-owner.js';
import { NodeTable } from './node-table.js';
import { OwnedNodes, type EphemeralListener } from './owned-nodes.js';
import { NONE } from './path-index.js';
import { CONFIG_PATH, PROC_PATH, canonical, parentOf } from './path.js';
import { QUOTA_PATH, Quotas } from './quota.js';
import type { SnapshotWriter } from './snapshot.js';
import { Traffic } from './traffic.js';
import { result, type TxnResult } from './txn-result.js';
import { WatchTable, type Readers } from './watches.js';

const NOTHING = Buffer.alloc(0);

export interface DataTreeOptions {
  /** `zookeeper.extendedTypesEnabled`: nodes with a time to live exist. */
  readonly extendedTypes: ExtendedTypes;
  /** `zookeeper.skipACL`: everybody may do everything. */
  readonly skipAcl?: boolean;
  readonly access?: AccessRules;
  readonly onEphemeral?: EphemeralListener | undefined;
  /** Who knows it can think up paths that make the tree slow. */
  readonly hashSeed?: number;
}

export class DataTree {
  readonly options: DataTreeOptions;
  table!: NodeTable;
  readonly acls = new AclCache();
  readonly dataWatches = new WatchTable();
  readonly childWatches = new WatchTable(this.dataWatches);
  readonly #owned: OwnedNodes;
  readonly quotas = new Quotas(
    (path) => this.#find(path),
    (node, data) => this.#replaceData(node, data),
  );
  readonly traffic = new Traffic();
  /** Those that are being written. */
  readonly snapshots = new Set<SnapshotWriter>();
  #digest = 0;
  #dataSize = 0;

  constructor(options: DataTreeOptions) {
    this.options = options;
    this.#owned = new OwnedNodes(options.extendedTypes, options.onEphemeral);
    this.clear();
  }

  /** Paths by owning session, in order of creation. */
  get ephemerals(): ReadonlyMap<bigint, ReadonlySet<string>> {
    return this.#owned.ephemerals;
  }

  get containers(): ReadonlySet<string> {
    return this.#owned.containers;
  }

  /** Nodes with a time to live. */
  get ttls(): ReadonlySet<string> {
    return this.#owned.ttls;
  }

  /** As of zxid 0: the root and ZooKeeper's own nodes. Watches stay. */
  clear(): void {
    this.empty();
    const root = this.#place(NONE, '', NOTHING, OPEN_ACL_ID);
    const proc = this.#place(root.row, PROC_PATH, NOTHING, OPEN_ACL_ID);
    this.#place(proc.row, QUOTA_PATH, NOTHING, OPEN_ACL_ID);
    this.#placeConfig();
  }

  #placeConfig(): DataNode {
    const proc = this.#find(PROC_PATH) ?? this.#place(this.table.find(''), PROC_PATH, NOTHING, OPEN_ACL_ID);
    const config = this.#place(proc.row, CONFIG_PATH, NOTHING, this.acls.use(READ_ACL_UNSAFE));
    config.aversion = -1;
    return config;
  }

  /** Removes every node, even the root: only for whoever fills the table again, and tells of each as `restored`. */
  empty(): void {
    for (const snapshot of this.snapshots) snapshot.close();
    this.table = new NodeTable(this.options.hashSeed ?? 0);
    this.acls.clear();
    this.#owned.clear();
    this.quotas.clear();
    this.#digest = 0;
    this.#dataSize = 0;
  }

  /** A node of a snapshot, whose path has so many characters. */
  restored(node: DataNode, pathLength: number): void {
    this.#digest += node.digest;
    this.#dataSize += pathLength + node.dataLength;
    const owner = node.ephemeralOwner;
    if (owner !== 0n && pathLength > 0) this.#owned.add(node.path, owner);
    const acl = this.acls.useAgain(node.acl);
    if (acl !== node.acl) node.acl = acl;
  }

  /** Takes `/` and ''. */
  node(path: string): DataNode | undefined {
    return this.#find(canonical(path));
  }

  #find(path: string): DataNode | undefined {
    const row = this.table.find(path);
    return row === NONE ? undefined : new DataNode(this.table, row);
  }

  aclOf(node: DataNode): readonly Acl[] {
    return this.acls.get(node.acl);
  }

  #readers(acl: readonly Acl[]): Readers {
    return (identities) => this.permits(acl, Perms.READ, identities);
  }

  /** True if one of `identities` has one of the permissions `perms` (bits of Perms). */
  permits(acl: readonly Acl[], perms: number, identities: readonly Id[]): boolean {
    return this.options.skipAcl === true || isPermitted(acl, perms, identities, this.options.access);
  }

  statOf(node: DataNode): Stat {
    return node.clientStat(this.options.extendedTypes);
  }

  /** Sum of all nodes' digests. */
  get digest(): number {
    return this.#digest;
  }

  /** As ZooKeeper counts: the root twice. */
  get nodeCount(): number {
    return this.table.size + 1;
  }

  /** Bytes of paths and data, the root's twice. */
  get approximateDataSize(): number {
    return this.#dataSize + 1 + (this.#find('')?.dataLength ?? 0);
  }

  get ephemeralCount(): number {
    let count = 0;
    for (const paths of this.ephemerals.values()) count += paths.size;
    return count;
  }

  /** All nodes below `path`, which is there. */
  countBelow(path: string): number {
    if (path === '/') return this.table.size - 1;
    // Not a path, but answered by every server: the root is counted below itself.
    if (path === '') return this.table.size;
    return this.table.subtree(this.table.find(path)).length - 1;
  }

  /**
   * Applies a committed transaction. Errors of the tree come back in the result: they are the same on every server, and
   * harmless when a transaction is applied over a snapshot that has it already.
   */
  apply(header: TxnHeader, record: TxnRecord): TxnResult {
    switch (record.kind) {
      case 'create': {
        const { path, data, acl, ephemeral, parentCVersion } = record.txn;
        const owner = ephemeral ? header.clientId : 0n;
        return this.#create(header, path, data, acl, owner, parentCVersion);
      }
      case 'createContainer': {
        const { path, data, acl, parentCVersion } = record.txn;
        return this.#create(header, path, data, acl, CONTAINER_OWNER, parentCVersion);
      }
      case 'createTTL': {
        const { path, data, acl, parentCVersion, ttl } = record.txn;
        return this.#create(header, path, data, acl, ttlOwner(ttl), parentCVersion);
      }
      case 'delete': {
        const { path } = record.txn;
        return result(header.type, this.#delete(path, header.zxid), path);
      }
      case 'setData': {
        const { path, data, version } = record.txn;
        return this.#setData(header, path, data, version);
      }
      case 'setACL': {
        const { path, acl, version } = record.txn;
        return this.#setAcl(header.type, path, acl, version);
      }
      case 'check':
        return result(header.type, ErrorCode.OK, record.txn.path);
      case 'multi':
        return this.#multi(header, record.txn);
      case 'createSession':
        return result(header.type, ErrorCode.OK, '');
      case 'closeSession':
        this.#closeSession(header, record.txn?.paths2Delete ?? []);
        return result(header.type, ErrorCode.OK, '');
      case 'error':
        return result(Op.error, record.txn.err, '');
    }
  }

  /** Where no transaction says so: the members that this server runs with. */
  setConfig(text: string, mzxid: bigint, mtime: bigint): void {
    // History of before 3.5 does not have it.
    const node = this.#find(CONFIG_PATH) ?? this.#placeConfig();
    this.#replaceData(node, Buffer.from(text));
    Object.assign(node, { version: -1, mzxid, mtime });
    this.dataWatches.trigger(CONFIG_PATH, WatchEventType.NodeDataChanged, this.#readers(this.aclOf(node)));
  }

  #create(
    header: TxnHeader,
    path: string,
    data: Buffer | null,
    acl: readonly Acl[],
    owner: bigint,
    parentCVersion: number,
  ): TxnResult {
    const { type, zxid, time } = header;
    const parentPath = parentOf(path);
    const parent = parentPath === undefined ? undefined : this.#find(parentPath);
    if (parentPath === undefined || parent === undefined) return result(type, ErrorCode.NONODE, path);
    const counted = parentCVersion === -1 ? (parent.cversion + 1) | 0 : parentCVersion;
    const there = this.node(path);
    // Over a snapshot that is ahead, a parent may already know better; behind 2147483647 comes -2147483648. Also if the
    // node is there: it may have been another session's.
    if (((counted - parent.cversion) | 0) > 0) {
      this.#before(parent);
      parent.cversion = counted;
      parent.pzxid = zxid;
      this.#after(parent);
    }
    if (there !== undefined) {
      if (there.acl === UNKNOWN_ACL_ID) there.acl = this.acls.use(acl);
      return result(type, ErrorCode.NODEEXISTS, path);
    }
    const node = this.#place(parent.row, path, data, this.acls.use(acl), newStat(zxid, time, owner));
    this.#owned.add(path, owner, zxid);
    // As it was created, before a quota counts anything into it. `create` answers with the path alone.
    const stat = type === Op.create ? undefined : this.statOf(node);
    this.quotas.created(path, data);
    this.traffic.written(path, data?.length ?? 0);
    this.dataWatches.trigger(path, WatchEventType.NodeCreated, this.#readers(acl));
    this.childWatches.trigger(
      parentPath === '' ? '/' : parentPath,
      WatchEventType.NodeChildrenChanged,
      this.#readers(this.aclOf(parent)),
    );
    return result(type, ErrorCode.OK, path, stat);
  }

  #delete(path: string, zxid: bigint): number {
    const parentPath = parentOf(path);
    const parent = parentPath === undefined ? undefined : this.#find(parentPath);
    if (parentPath === undefined || parent === undefined) return ErrorCode.NONODE;
    // Also if the node is gone already: over a snapshot that is ahead the parent's pzxid must still come out right.
    if (zxid > parent.pzxid) {
      this.#before(parent);
      parent.pzxid = zxid;
      this.#after(parent);
    }
    const node = this.#find(path);
    if (node === undefined) return ErrorCode.NONODE;
    const readers = this.#readers(this.aclOf(node));
    // Only over such a snapshot has it children: those of a later node of its name, which the log makes again.
    if (node.childCount === 0) this.#remove(node, path, zxid);
    else for (const one of node.subtree.reverse()) this.#remove(one, one.path, zxid);
    this.traffic.written(path, 0);
    const told = this.dataWatches.trigger(path, WatchEventType.NodeDeleted, readers);
    this.childWatches.trigger(path, WatchEventType.NodeDeleted, readers, told);
    this.childWatches.trigger(
      parentPath === '' ? '/' : parentPath,
      WatchEventType.NodeChildrenChanged,
      this.#readers(this.aclOf(parent)),
    );
    return ErrorCode.OK;
  }

  #remove(node: DataNode, path: string, zxid: bigint): void {
    const { dataLength } = node;
    this.#before(node);
    this.#dataSize -= path.length + dataLength;
    this.acls.release(node.acl);
    this.#owned.remove(path, node.ephemeralOwner, zxid);
    this.table.remove(node.row);
    this.quotas.deleted(path, dataLength);
  }

  #setData(header: TxnHeader, path: string, data: Buffer | null, version: number): TxnResult {
    const node = this.node(path);
    if (node === undefined) return result(header.type, ErrorCode.NONODE, path);
    const grown = (data?.length ?? 0) - node.dataLength;
    this.#before(node);
    node.data = data;
    node.mtime = header.time;
    node.mzxid = header.zxid;
    node.version = version;
    this.#after(node);
    this.#dataSize += grown;
    const stat = this.statOf(node);
    this.quotas.changed(path, grown, 0);
    this.traffic.written(path, data?.length ?? 0);
    this.dataWatches.trigger(path, WatchEventType.NodeDataChanged, this.#readers(this.aclOf(node)));
    return result(header.type, ErrorCode.OK, path, stat);
  }

  #setAcl(type: number, path: string, acl: readonly Acl[], version: number): TxnResult {
    const node = this.node(path);
    if (node === undefined) return result(type, ErrorCode.NONODE, path);
    this.#before(node);
    const previous = node.acl;
    node.acl = this.acls.use(acl);
    this.acls.release(previous);
    node.aversion = version;
    this.#after(node);
    return result(type, ErrorCode.OK, path, this.statOf(node));
  }

  #multi(header: TxnHeader, multi: MultiTxn): TxnResult {
    const records = readMultiParts(multi);
    const failed = records.some((record) => record.kind === 'error');
    const parts: TxnResult[] = [];
    let past = false;
    let err: number = ErrorCode.OK;
    for (const [i, record] of records.entries()) {
      let part: TxnResult;
      if (record.kind === 'error') {
        past = true;
        part = result(Op.error, record.txn.err, '');
      } else if (failed) {
        part = result(Op.error, past ? ErrorCode.RUNTIMEINCONSISTENCY : ErrorCode.OK, '');
      } else {
        part = this.apply({ ...header, type: multi.txns[i]!.type }, record);
      }
      parts.push(part);
      if (err === ErrorCode.OK) err = part.err;
    }
    return { type: header.type, err, path: '', stat: undefined, parts };
  }

  #closeSession(header: TxnHeader, listed: readonly string[]): void {
    const session = header.clientId;
    const own = this.ephemerals.get(session);
    // The leader's list first, as every server does it; what it does not name goes too: nothing outlives its session.
    for (const path of listed) this.#delete(path, header.zxid);
    if (own !== undefined) for (const path of [...own]) this.#delete(path, header.zxid);
    this.#owned.ephemerals.delete(session);
  }

  #place(parent: number, path: string, data: Buffer | null, acl: number, stat = newStat(0n, 0n, 0n)): DataNode {
    const node = new DataNode(this.table, this.table.add(parent, path, data));
    node.acl = acl;
    node.stat = stat;
    if (this.snapshots.size > 0) for (const snapshot of this.snapshots) snapshot.created(node.row);
    this.#digest += node.digest;
    this.#dataSize += path.length + node.dataLength;
    return node;
  }

  #before(node: DataNode): void {
    if (this.snapshots.size > 0) for (const snapshot of this.snapshots) snapshot.changing(node.row);
    this.#digest -= node.digest;
  }

  #after(node: DataNode): void {
    node.forgetDigest();
    this.#digest += node.digest;
  }

  /** Of a node that the digest does not cover. */
  #replaceData(node: DataNode, data: Buffer): void {
    for (const snapshot of this.snapshots) snapshot.changing(node.row);
    this.#dataSize += data.length - node.dataLength;
    node.data = data;
  }
}
