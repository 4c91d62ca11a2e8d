/**
 * What the NameNode beside a ZKFC is doing, asked over HTTP when its health goes bad, for the ZKFC's log. The election
 * is not left before the answer is there or has been waited for in vain: a frozen NameNode costs this time-out on top
 * of the health check's. Mirrors DFSZKFailoverController.getLocalNNThreadDump.
 */
import { hasCode, messageOf } from '../base/errors.js';
import type { Endpoint, Host } from '../host/host.js';
import { httpGet } from '../wire/http/client.js';

export interface ThreadDumpConfig {
  readonly endpoint: Endpoint;
  /** dfs.ha.zkfc.nn.http.timeout.ms, of the connect and of each silence; 0: not asked for. */
  readonly timeoutMs: number;
}

/** More than a JVM of a NameNode with all its handlers prints. */
const LIMIT_BYTES = 16 << 20;

/** Never rejects. */
export async function logThreadDump(
  host: Host,
  { endpoint, timeoutMs }: ThreadDumpConfig,
  onEnd: (timedOut: boolean) => void,
): Promise<void> {
  try {
    const dump = await httpGet(
      host,
      { endpoint, path: '/stacks', connectTimeoutMs: timeoutMs, timeoutMs },
      LIMIT_BYTES,
    );
    host.log.info(`-- Local NN thread dump -- \n${dump.toString('utf8')}\n -- Local NN thread dump -- `);
    onEnd(false);
  } catch (error) {
    host.log.warn(`Can't get local NN thread dump due to ${messageOf(error)}`);
    onEnd(hasCode(error, 'HTTP_TIMEOUT', 'CONNECT_TIMEOUT'));
  }
}
