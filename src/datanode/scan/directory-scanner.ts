/**
 * Looks now and then whether the blocks on disk are those that are known, as somebody may have changed them. What is
 * gone or came is told to the NameNodes with the next report of all blocks; a length that changed at once. Mirrors
 * DirectoryScanner.
 */
import { messageOf } from '../../base/errors.js';
import { sleep, type Timer } from '../../host/host.js';
import { parseDataName, parseMetaName, poolDirectory } from '../store/names.js';
import { compare, reconcile, type Found } from '../store/reconcile.js';
import type { Volume } from '../store/volume.js';
import type { TransferNode } from '../transfer/node.js';

const SECOND_MS = 1000;

export class DirectoryScanner {
  readonly #node: TransferNode;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(node: TransferNode) {
    this.#node = node;
  }

  /** DataNodes that start together do not scan together. */
  start(): void {
    const { host, config } = this.#node;
    const { intervalMs, msPerSecond } = config.directoryScan;
    if (intervalMs < 0) {
      host.log.info('Periodic Directory Tree Verification scan is disabled because it is turned off by configuration');
      return;
    }
    const firstMs = Math.floor(host.random.unit() * intervalMs);
    host.log.info(
      `Periodic Directory Tree Verification scan starting in ${firstMs}ms with interval of ${intervalMs}ms and ` +
        `throttle limit of ${msPerSecond}ms/s`,
    );
    this.#next(firstMs);
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #next(delayMs: number): void {
    const { host, config } = this.#node;
    this.#timer = host.clock.after(delayMs, () => {
      const dueMs = host.clock.nowMs() + config.directoryScan.intervalMs;
      void this.#scan()
        .catch((error: unknown) => host.log.error(`Exception during DirectoryScanner execution: ${messageOf(error)}`))
        .then(() => {
          if (!this.#isStopped) this.#next(Math.max(0, dueMs - host.clock.nowMs()));
        });
    });
  }

  async #scan(): Promise<void> {
    const { host, store } = this.#node;
    for (const poolId of store.poolIds) {
      const found: Found[] = [];
      const volumes = [...store.volumes];
      const take = async (): Promise<void> => {
        for (let volume = volumes.pop(); volume !== undefined; volume = volumes.pop())
          await this.#walk(volume, `${poolDirectory(volume.path, poolId)}/current/finalized`, found, this.#pace());
      };
      await Promise.all(Array.from({ length: this.#node.config.directoryScan.threads }, take));
      const { differing, summary } = compare(poolId, found, store.replicas(poolId));
      host.log.info(`Scan Results: ${summary}`);
      for (const [blockId, places] of differing) {
        if (this.#isStopped) return;
        const bad = await reconcile(host, store, { poolId, blockId }, places);
        if (bad !== undefined) this.#node.reportBad(bad, this.#node.identityIn(poolId));
      }
    }
  }

  /** All directories below, wherever a block lies. */
  async #walk(volume: Volume, folder: string, found: Found[], pace: () => Promise<void>): Promise<void> {
    const { disk } = this.#node.host;
    await pace();
    if (this.#isStopped) return;
    const names = (await disk.list(folder)) ?? [];
    const stamps = new Map<bigint, bigint>();
    for (const name of names) {
      const meta = parseMetaName(name);
      if (meta !== undefined) stamps.set(meta.blockId, meta.generationStamp);
    }
    for (const name of names) {
      if (name.startsWith('subdir')) await this.#walk(volume, `${folder}/${name}`, found, pace);
      const blockId = parseDataName(name);
      const size = blockId === undefined ? undefined : (await disk.stat(`${folder}/${name}`))?.size;
      if (blockId === undefined || size === undefined) continue;
      found.push({ blockId, volume, folder, size, stamp: stamps.get(blockId) });
      stamps.delete(blockId);
    }
    for (const [blockId, stamp] of stamps) found.push({ blockId, volume, folder, size: undefined, stamp });
  }

  /** To be awaited before each directory: of each second only so much is worked. */
  #pace(): () => Promise<void> {
    const { clock } = this.#node.host;
    const { msPerSecond } = this.#node.config.directoryScan;
    let sinceMs = clock.nowMs();
    return async () => {
      const ranMs = clock.nowMs() - sinceMs;
      if (msPerSecond >= SECOND_MS || ranMs < msPerSecond) return;
      await sleep(clock, Math.min(SECOND_MS, SECOND_MS - msPerSecond + ranMs));
      sinceMs = clock.nowMs();
    };
  }
}
