/**
 * Who waits for what. One-shot watches go when they fire; persistent ones stay; recursive ones also cover everything
 * below: of these two a watcher has the one that it asked for last. There are two of these in a tree, one for data
 * (getData, exists) and one for children (getChildren). Mirrors org.apache.zookeeper.server.watch.WatchManager, but a
 * one-shot watch does not end a lasting one on the same path (ZOOKEEPER-4466), and containsWatcher does not answer for
 * other watchers.
 */
import type { Id } from '../../wire/zookeeper/data/acl.js';
import { WatchEventType } from '../../wire/zookeeper/client/modes.js';
import { Distribution } from '../latency.js';

export interface Watcher {
  readonly sessionId: bigint;
  notify(type: WatchEventType, path: string, readers: Readers): void;
}

/** Whether somebody with these identities may read the node: who may not is not told of it. */
export type Readers = (identities: readonly Id[]) => boolean;

/** Kinds of watches, each a bit: a watcher's on one path are their sum. */
export const WatchMode = { once: 1, persistent: 2, recursive: 4 } as const;
export type WatchMode = (typeof WatchMode)[keyof typeof WatchMode];

export const ALL_MODES = WatchMode.once | WatchMode.persistent | WatchMode.recursive;

export class WatchTable {
  /** How many were told at a time, by what had happened. */
  readonly fired: ReadonlyMap<WatchEventType, Distribution>;
  readonly #byPath = new Map<string, Map<Watcher, number>>();
  readonly #byWatcher = new Map<Watcher, Set<string>>();
  #recursive = 0;

  /** `beside`: another table, with which it counts together. */
  constructor(beside?: WatchTable) {
    this.fired = beside?.fired ?? new Map(Object.values(WatchEventType).map((type) => [type, new Distribution()]));
  }

  /** Number of watches. */
  get size(): number {
    let size = 0;
    for (const watchers of this.#byPath.values()) size += watchers.size;
    return size;
  }

  get pathCount(): number {
    return this.#byPath.size;
  }

  get watcherCount(): number {
    return this.#byWatcher.size;
  }

  add(path: string, watcher: Watcher, mode: WatchMode = WatchMode.once): void {
    let watchers = this.#byPath.get(path);
    if (watchers === undefined) {
      watchers = new Map();
      this.#byPath.set(path, watchers);
    }
    const before = watchers.get(watcher) ?? 0;
    const modes = mode | (mode === WatchMode.once ? before : before & WatchMode.once);
    this.#recursive += Number((modes & WatchMode.recursive) !== 0) - Number((before & WatchMode.recursive) !== 0);
    watchers.set(watcher, modes);
    let paths = this.#byWatcher.get(watcher);
    if (paths === undefined) {
      paths = new Set();
      this.#byWatcher.set(watcher, paths);
    }
    paths.add(path);
  }

  /** Tells everyone who waits for this, except `except`; returns whom it told (or would have). */
  trigger(
    path: string,
    type: WatchEventType,
    readers: Readers,
    except?: ReadonlySet<Watcher>,
  ): ReadonlySet<Watcher> | undefined {
    if (this.#byPath.size === 0) return undefined;
    let told: Set<Watcher> | undefined;
    const here = this.#byPath.get(path);
    if (here !== undefined) {
      for (const [watcher, modes] of here) {
        if (modes === WatchMode.recursive && type === WatchEventType.NodeChildrenChanged) continue;
        (told ??= new Set()).add(watcher);
        this.#drop(path, here, watcher, WatchMode.once);
      }
    }
    if (this.#recursive > 0 && type !== WatchEventType.NodeChildrenChanged) {
      for (let at = path; at !== '/' && at !== '';) {
        const slash = at.lastIndexOf('/');
        at = slash <= 0 ? '/' : at.slice(0, slash);
        for (const [watcher, modes] of this.#byPath.get(at) ?? [])
          if ((modes & WatchMode.recursive) !== 0) (told ??= new Set()).add(watcher);
      }
    }
    if (told === undefined) return undefined;
    this.fired.get(type)!.add(told.size);
    for (const watcher of told) if (except === undefined || !except.has(watcher)) watcher.notify(type, path, readers);
    return told;
  }

  /** Whether it has one of these kinds on this very path. `which`: their sum. */
  has(path: string, watcher: Watcher, which: number): boolean {
    return ((this.#byPath.get(path)?.get(watcher) ?? 0) & which) !== 0;
  }

  /** False if it had none of these kinds there. `which`: their sum. */
  remove(path: string, watcher: Watcher, which: number): boolean {
    if (!this.has(path, watcher, which)) return false;
    this.#drop(path, this.#byPath.get(path)!, watcher, which);
    return true;
  }

  /** All of a watcher's, when its connection ends. */
  removeAll(watcher: Watcher): void {
    const paths = this.#byWatcher.get(watcher);
    if (paths === undefined) return;
    for (const path of [...paths]) this.#drop(path, this.#byPath.get(path)!, watcher, ALL_MODES);
  }

  /** For wchp: paths and who watches them. */
  paths(): ReadonlyMap<string, ReadonlyMap<Watcher, number>> {
    return this.#byPath;
  }

  /** For wchc: watchers and what they watch. */
  watchers(): ReadonlyMap<Watcher, ReadonlySet<string>> {
    return this.#byWatcher;
  }

  #drop(path: string, watchers: Map<Watcher, number>, watcher: Watcher, which: number): void {
    const modes = watchers.get(watcher)!;
    if ((modes & which & WatchMode.recursive) !== 0) this.#recursive--;
    const left = modes & ~which;
    if (left !== 0) {
      if (left !== modes) watchers.set(watcher, left);
      return;
    }
    watchers.delete(watcher);
    if (watchers.size === 0) this.#byPath.delete(path);
    const paths = this.#byWatcher.get(watcher)!;
    paths.delete(path);
    if (paths.size === 0) this.#byWatcher.delete(watcher);
  }
}
