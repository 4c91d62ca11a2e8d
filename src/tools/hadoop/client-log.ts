/** What Hadoop's clients log on standard error beside what they print: the lines that people look for and search. */
import { logDate } from '../../base/java-date.js';
import { printableMessage } from '../../base/printable.js';
import type { Host } from '../../host/host.js';
import type { RpcClientOptions } from '../../wire/hadoop/rpc/client.js';
import { addressOf, socketAddressText } from '../../zkfc/target-text.js';

/** `message` begins with a class: `hdfs.DFSClient: ...`. */
export type ClientLog = (level: 'INFO' | 'WARN', message: string) => void;

/** `shown`: the least that is told, `info` if absent. */
export function clientLog(host: Host, err: (line: string) => void, shown = 'info'): ClientLog {
  const hidden = { warn: ['INFO'], error: ['INFO', 'WARN'] }[shown] ?? [];
  return (level, message) => {
    if (!hidden.includes(level)) err(`${logDate(host.clock.wallMs())} ${level} ${printableMessage(message)}`);
  };
}

/**
 * Mirrors what org.apache.hadoop.ipc.Client says of a connection that it seeks again; `sleepMs` after a refusal, the
 * same each time or one after the other.
 */
export function tellConnectRetry(
  host: Host,
  log: ClientLog,
  sleepMs: number | readonly number[],
): NonNullable<RpcClientOptions['onConnectRetry']> {
  return (to, tried, retries, timedOut) =>
    void addressOf(host, to.host).then((address) => {
      const most = `maxRetries=${retries}`;
      const policy = `retry policy is ${
        typeof sleepMs === 'number'
          ? `RetryUpToMaximumCountWithFixedSleep(${most}, sleepTime=${sleepMs} MILLISECONDS)`
          : `RetryPolicy[MultipleLinearRandomRetry[${pairsOf(sleepMs)}], TryOnceThenFail]`
      }`;
      const server = socketAddressText(to, address);
      const how = timedOut ? most : policy;
      log('INFO', `ipc.Client: Retrying connect to server: ${server}. Already tried ${tried} time(s); ${how}`);
    });
}

/** `6x10000ms, 10x60000ms` */
function pairsOf(pausesMs: readonly number[]): string {
  const kinds = [...new Set(pausesMs)];
  return kinds.map((ms) => `${pausesMs.filter((each) => each === ms).length}x${ms}ms`).join(', ');
}
