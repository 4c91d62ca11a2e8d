/**
 * Whether there is room for edits: a NameNode that could not log them for long is in bad health, so that a ZKFC turns
 * to another in time, and as the active it takes no more changes. Mirrors NameNodeResourceChecker,
 * NameNodeResourcePolicy and FSNamesystem.NameNodeResourceMonitor.
 */
import type { Configuration } from '../config/hadoop/contract.js';
import type { Host, Timer } from '../host/host.js';
import { Rate } from '../wire/hadoop/rpc/server-metrics.js';
import type { SafeMode } from './safe-mode.js';

export interface ResourceConfig {
  /** dfs.namenode.resource.du.reserved */
  readonly reservedBytes: number;
  /** dfs.namenode.resource.check.interval */
  readonly checkIntervalMs: number;
  /** Directories that all must have it: dfs.namenode.resource.checked.volumes, and what edits require. */
  readonly required: readonly string[];
  /** Directories of edits of which some may lack it. */
  readonly redundant: readonly string[];
  /** dfs.namenode.resource.checked.volumes.minimum: of the latter. */
  readonly minimum: number;
}

/** `edits`: directories of edits. `required`: of them and others, those of which none may lack room. */
export function resourceConfigFrom(
  conf: Configuration,
  { edits, required }: { readonly edits: readonly string[]; readonly required: readonly string[] },
): ResourceConfig {
  return Object.freeze({
    reservedBytes: conf.getSize('dfs.namenode.resource.du.reserved'),
    checkIntervalMs: conf.getLong('dfs.namenode.resource.check.interval'),
    required: [...new Set(required)],
    redundant: edits.filter((dir) => !required.includes(dir)),
    minimum: conf.getInt('dfs.namenode.resource.checked.volumes.minimum'),
  });
}

export class Resources {
  readonly #host: Host;
  readonly #config: ResourceConfig;
  readonly #safeMode: SafeMode;
  readonly looks = new Rate();

  constructor(host: Host, config: ResourceConfig, safeMode: SafeMode) {
    this.#host = host;
    this.#config = config;
    this.#safeMode = safeMode;
  }

  async areAvailable(): Promise<boolean> {
    const { required, redundant, minimum } = this.#config;
    const { clock } = this.#host;
    const startMs = clock.nowMs();
    const [all, some] = await Promise.all([this.#withRoom(required), this.#withRoom(redundant)]);
    this.looks.add(clock.nowMs() - startMs, clock.nowMs());
    const enough = redundant.length === 0 || some >= minimum;
    // Also where there are not as many: then no room that is made helps (HDFS-16697).
    if (!enough)
      this.#host.log.warn(
        `${some} of ${redundant.length} edits directories have free space, but ` +
          `dfs.namenode.resource.checked.volumes.minimum requires ${minimum}`,
      );
    return all === required.length && enough;
  }

  async #withRoom(directories: readonly string[]): Promise<number> {
    const { reservedBytes } = this.#config;
    let count = 0;
    for (const directory of directories) {
      // One that is gone has none.
      const space = await this.#host.disk.space(directory).catch(() => undefined);
      const availableBytes = space?.availableBytes ?? 0;
      if (availableBytes >= reservedBytes) count++;
      else
        this.#host.log.warn(
          `Space available on volume '${directory}' is ${availableBytes}, which is below the configured reserved ` +
            `amount ${reservedBytes}`,
        );
    }
    return count;
  }

  /** While this is the active. A standby needs no room for edits: safe mode would only keep it from taking over. */
  watch(): Timer {
    let watching = true;
    const look = (): void => void this.areAvailable().then((available) => watching && this.#seen(available));
    const timer = this.#host.clock.every(this.#config.checkIntervalMs, look);
    look();
    return {
      cancel: () => {
        watching = false;
        timer.cancel();
        this.#safeMode.leaveForRoom();
      },
    };
  }

  /** Hadoop 3.3 waits for an administrator where room has come back; later releases do not (HDFS-17231). */
  #seen(available: boolean): void {
    const { log } = this.#host;
    if (available) {
      if (!this.#safeMode.isForRoom) return;
      log.info('NameNode has enough free disk space again. Leaving safe mode.');
      this.#safeMode.leaveForRoom();
      return;
    }
    const more = this.#safeMode.isOn ? 'Already in safe mode.' : 'Entering safe mode.';
    log.warn(`NameNode low on available disk space. ${more}`);
    this.#safeMode.enter('noRoom');
  }
}
