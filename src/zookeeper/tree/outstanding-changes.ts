/**
 * The tree as it will be once everything that is on its way has been applied: the changes of prepared transactions laid
 * over the tree, and its digest after them. Mirrors outstandingChanges and outstandingChangesForPath of
 * org.apache.zookeeper.server.ZooKeeperServer, and rollbackPendingChanges of PrepRequestProcessor.
 */
import type { Acl } from '../../wire/zookeeper/data/acl.js';
import type { StatPersisted } from '../../wire/zookeeper/data/stat.js';
import type { DataTree } from './data-tree.js';
import { canonical } from './path.js';

/** A node as it will be. */
export interface Change {
  readonly zxid: bigint;
  readonly path: string;
  /** null: deleted. */
  readonly stat: StatPersisted | null;
  readonly childCount: number;
  readonly acl: readonly Acl[];
  readonly data: Buffer | null;
  readonly digest: number;
}

export type Live = Change & { readonly stat: StatPersisted };

export class OutstandingChanges {
  readonly #tree: DataTree;
  /** In order of zxid; those before #first are applied. */
  #queue: Change[] = [];
  #first = 0;
  readonly #latest = new Map<string, Change>();
  /** Of the queue those that leave a node with an owner: of thousands of sessions that end at once there are none. */
  #owned: Change[] = [];
  #digest = 0;
  /** Before the transaction at hand. */
  #digestBefore = 0;

  constructor(tree: DataTree) {
    this.#tree = tree;
  }

  get size(): number {
    return this.#queue.length - this.#first;
  }

  /** Of the tree after all changes. */
  get digest(): number {
    return this.#digest;
  }

  /** A transaction is about to be prepared. */
  begin(): void {
    if (this.size === 0) this.#digest = this.#tree.digest;
    this.#digestBefore = this.#digest;
  }

  /** The tree has applied everything up to `zxid`. */
  applied(zxid: bigint): void {
    const queue = this.#queue;
    let passed = 0;
    while (passed < this.#owned.length && this.#owned[passed]!.zxid <= zxid) passed++;
    if (passed > 0) this.#owned.splice(0, passed);
    while (this.#first < queue.length && queue[this.#first]!.zxid <= zxid) {
      const change = queue[this.#first++]!;
      if (this.#latest.get(change.path) === change) this.#latest.delete(change.path);
    }
    if (this.#first === queue.length) {
      if (queue.length > 0) this.#queue = [];
      this.#first = 0;
    } else if (this.#first > 4096) {
      this.#queue = queue.slice(this.#first);
      this.#first = 0;
    }
  }

  clear(): void {
    this.#queue = [];
    this.#owned = [];
    this.#first = 0;
    this.#latest.clear();
  }

  add(change: Change, previousDigest: number): void {
    this.#queue.push(change);
    if (change.stat !== null && change.stat.ephemeralOwner !== 0n) this.#owned.push(change);
    this.#latest.set(change.path, change);
    this.#digest += change.digest - previousDigest;
  }

  /** Takes back every change of the transaction at hand. */
  rollback(zxid: bigint): void {
    const queue = this.#queue;
    const paths = new Set<string>();
    while (queue.length > this.#first && queue[queue.length - 1]!.zxid === zxid) paths.add(queue.pop()!.path);
    while (this.#owned.at(-1)?.zxid === zxid) this.#owned.pop();
    for (const path of paths) this.#latest.delete(path);
    // What stood before, and is still on its way, stands again.
    for (let i = this.#first; i < queue.length; i++) {
      const change = queue[i]!;
      if (paths.has(change.path)) this.#latest.set(change.path, change);
    }
    this.#digest = this.#digestBefore;
  }

  /** A transaction that changes the node is on its way. */
  isChanging(path: string): boolean {
    return this.#latest.has(path);
  }

  /** The node as it will be. */
  find(path: string): Live | undefined {
    const at = canonical(path);
    const change = this.#latest.get(at);
    if (change !== undefined) return change.stat === null ? undefined : (change as Live);
    const node = this.#tree.node(at);
    if (node === undefined) return undefined;
    return {
      zxid: -1n,
      path: at,
      stat: node.stat,
      childCount: node.childCount,
      acl: this.#tree.aclOf(node),
      data: node.data,
      digest: node.digest,
    };
  }

  /** The ephemeral nodes that the session will have. */
  ephemeralsOf(sessionId: bigint): Set<string> {
    const paths = new Set(this.#tree.ephemerals.get(sessionId));
    for (const { path, stat } of this.#owned) if (stat!.ephemeralOwner === sessionId) paths.add(path);
    for (const path of paths) {
      const change = this.#latest.get(path);
      if (change !== undefined && change.stat?.ephemeralOwner !== sessionId) paths.delete(path);
    }
    return paths;
  }
}
