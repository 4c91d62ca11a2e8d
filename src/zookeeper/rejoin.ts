/**
 * How a member of an ensemble recovers from a write error. Like Apache's, it keeps running, serves no requests and
 * rejoins when the disk works again. Unlike Apache's, it first discards its memory and loads everything from disk:
 * memory may hold transactions that the log lacks, and logging on from there would leave a hole (ZOOKEEPER-4882).
 */
import { hasCode, messageOf } from '../base/errors.js';
import type { QuorumPeerConfig } from '../config/quorum-peer-config.js';
import type { Host } from '../host/host.js';

const PROBE_INTERVAL_MS = 1000;

export interface RejoinSteps {
  /** Closes what remains of the failed server. May be called repeatedly. */
  close(): Promise<void>;
  /** Starts the server again from its disk. */
  reopen(): Promise<void>;
}

export interface Rejoining {
  /** Stops probing. Resolves when no attempt is in progress and the failed server is closed. */
  cancel(): Promise<void>;
}

/** Probes the disk every second, and replaces the server once a probe succeeds. */
export function rejoin(host: Host, config: QuorumPeerConfig, { close, reopen }: RejoinSteps): Rejoining {
  let attempting: Promise<void> | undefined;
  const attempt = async (): Promise<void> => {
    try {
      await probeDisk(host, config);
      await close();
      await reopen();
      timer.cancel();
    } catch (error) {
      if (hasCode(error, 'DISK_FULL', 'DISK_FAILED')) host.log.warn(`Cannot rejoin the ensemble: ${error.message}`);
      else host.exit(1, messageOf(error));
    } finally {
      attempting = undefined;
    }
  };
  const timer = host.clock.every(PROBE_INTERVAL_MS, () => {
    attempting ??= attempt();
  });
  return {
    async cancel(): Promise<void> {
      timer.cancel();
      await attempting;
      await close();
    },
  };
}

/** Rejects unless a file can be written and synced in both data directories. */
async function probeDisk({ disk }: Host, { dataDir, dataLogDir }: QuorumPeerConfig): Promise<void> {
  for (const directory of new Set([dataDir, dataLogDir])) {
    const path = `${directory}/.probe`;
    await disk.writeFile(path, Buffer.alloc(1));
    await disk.remove(path, { lazy: true });
  }
}
