/**
 * On the leader: from time to time, containers that have had children and have none now, and nodes past their time to
 * live, are deleted by requests of the server's own. Mirrors org.apache.zookeeper.server.ContainerManager.
 */
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { Clock, Timer } from '../../host/host.js';
import type { DataTree } from '../tree/data-tree.js';
import { ttlOf } from '../tree/ephemeral-owner.js';

export class ContainerSweeper {
  readonly #clock: Clock;
  readonly #tree: DataTree;
  readonly #config: QuorumPeerConfig;
  readonly #remove: (path: string) => void;
  #timer: Timer | undefined;

  constructor(clock: Clock, tree: DataTree, config: QuorumPeerConfig, remove: (path: string) => void) {
    this.#clock = clock;
    this.#config = config;
    this.#tree = tree;
    this.#remove = remove;
  }

  start(): void {
    this.#timer ??= this.#clock.every(this.#config.containerCheckIntervalMs, () => this.#sweep());
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** What is too much for this time has its turn at the next. */
  #sweep(): void {
    const { containersPerMinute, containerCheckIntervalMs } = this.#config;
    const most = Math.max(1, Math.floor((containersPerMinute * containerCheckIntervalMs) / 60_000));
    for (const path of this.#candidates().slice(0, most)) this.#remove(path);
  }

  #candidates(): string[] {
    const { containers, ttls } = this.#tree;
    const { containerUnusedMs } = this.#config;
    const nowMs = BigInt(this.#clock.wallMs());
    const found: string[] = [];
    for (const path of containers) {
      const node = this.#tree.node(path);
      if (node === undefined || node.childCount > 0) continue;
      // Nobody has used it yet, and it must be allowed to wait for its first child.
      const waits = node.cversion === 0 && (containerUnusedMs === 0 || nowMs - node.mtime <= containerUnusedMs);
      if (!waits) found.push(path);
    }
    for (const path of ttls) {
      const node = this.#tree.node(path);
      if (node !== undefined && node.childCount === 0 && nowMs - node.mtime > ttlOf(node.ephemeralOwner))
        found.push(path);
    }
    return found;
  }
}
