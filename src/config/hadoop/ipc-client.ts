/** Hadoop's keys of every RPC client: how a connection is sought. Mirrors org.apache.hadoop.ipc.Client. */
import type { Configuration } from './contract.js';

/** Times in milliseconds. */
export interface IpcClientKeys {
  readonly connectTimeoutMs: number;
  /** After refusals. */
  readonly connectRetries: number;
  readonly connectRetriesOnTimeouts: number;
  readonly connectRetryIntervalMs: number;
  readonly maxIdleMs?: number;
  readonly pingIntervalMs?: number;
  /** Of one answer, bytes. */
  readonly maxResponseLength?: number;
}

export function ipcClientFrom(conf: Configuration): IpcClientKeys {
  return {
    connectTimeoutMs: conf.getLimitMs('ipc.client.connect.timeout'),
    connectRetries: conf.getInt('ipc.client.connect.max.retries'),
    connectRetriesOnTimeouts: conf.getInt('ipc.client.connect.max.retries.on.timeouts'),
    connectRetryIntervalMs: conf.getTimeMs('ipc.client.connect.retry.interval'),
    maxIdleMs: conf.getInt('ipc.client.connection.maxidletime'),
    pingIntervalMs: conf.getTimeMs('ipc.ping.interval'),
    maxResponseLength: conf.getInt('ipc.maximum.response.length'),
  };
}
