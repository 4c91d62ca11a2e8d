/**
 * A client that writes at a steady, low rate for as long as it is wanted. It creates directories in batches, checks
 * each batch against a listing and then deletes it, so that neither the namespace nor its own memory grows.
 */
import { FailoverProxyShell, type NamedEndpoint } from '../hdfs-client/failover-proxy-shell.js';
import { messageOf } from '../base/errors.js';
import { sleep, type Host } from '../host/host.js';
import { PATIENT } from './writer.js';

export interface SteadyWriterOptions {
  readonly user: string;
  /** The writer creates and deletes this directory. */
  readonly directory: string;
  onAcknowledged(path: string, by: string): void;
  /** This many acknowledged directories were missing. */
  onLost(count: number): void;
}

const PAUSE_MS = 40;
const BATCH = 500;
const CLEANUP_MS = 1000;

export function startSteadyWriter(
  host: Host,
  nameNodes: readonly NamedEndpoint[],
  { user, directory, onAcknowledged, onLost }: SteadyWriterOptions,
): { stop(): Promise<void> } {
  const client = new FailoverProxyShell(host, nameNodes, { ...PATIENT, user });
  const remove = (): Promise<unknown> => client.call('delete', { src: directory, recursive: true });
  let isStopped = false;
  const write = async (): Promise<void> => {
    let names: string[] = [];
    let lastBy: string | undefined;
    for (let count = 0; !isStopped; count++) {
      try {
        const src = `${directory}/${count}`;
        const { by } = await client.call('mkdirs', { src, masked: { perm: 0o755 }, createParent: true });
        onAcknowledged(src, by);
        names.push(String(count));
        if (by !== (lastBy ?? by) || names.length >= BATCH) {
          const found = new Set((await client.list(directory))?.map(({ path }) => path.toString('utf8')));
          onLost(names.filter((name) => !found.has(name)).length);
          names = [];
          await remove();
        }
        lastBy = by;
      } catch (error) {
        host.log.warn(`The write failed: ${messageOf(error)}`);
      }
      await sleep(host.clock, PAUSE_MS);
    }
    await remove();
  };
  const done = write().catch(() => {});
  return {
    async stop(): Promise<void> {
      isStopped = true;
      const limit = host.clock.after(CLEANUP_MS, () => client.close());
      await done;
      limit.cancel();
      client.close();
    },
  };
}
