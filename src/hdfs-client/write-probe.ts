/** Finds the NameNode that accepts writes by making one: a NameNode can report itself active and still reject them. */
import { untilAborted, withTimeout } from '../base/abort.js';
import { LabError, messageOf } from '../base/errors.js';
import { WRITE_PROBE_CONTEXT } from '../base/write-probe.js';
import { sleep, type Host } from '../host/host.js';
import { clientNamenodeProtocol } from '../wire/hadoop/protocols/client-namenode.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';
import type { NamedEndpoint } from './failover-proxy-shell.js';

/** -1 as an unsigned number: keep the modification time. */
const UNCHANGED = 2n ** 64n - 1n;
const POLL_MS = 20;
const CALL_TIMEOUT_MS = 5000;

interface WriteProbeOptions {
  readonly user: string;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

export interface WriteProbe {
  /** The first NameNode that acknowledged the write; undefined if none did in time. */
  readonly by: string | undefined;
  /** The last error of each NameNode: `nn1: no answer`. */
  readonly errors: readonly string[];
}

/** Resolves with the NameNode that `probeWrite` finds. Rejects LabError `NOT_READY` with each NameNode's last error. */
export async function writableNameNode(
  host: Host,
  nameNodes: readonly NamedEndpoint[],
  options: WriteProbeOptions & { readonly remedy: string },
): Promise<string> {
  const { by, errors } = await probeWrite(host, nameNodes, options);
  if (by !== undefined) return by;
  const message = [`No NameNode accepted a write within ${options.timeoutMs} ms.`, ...errors].join('\n  ');
  throw new LabError('NOT_READY', message, { remedy: options.remedy });
}

/** Sets the access time of `/` to its current value, which always logs an edit. Rejects with the signal's reason. */
export async function probeWrite(
  host: Host,
  nameNodes: readonly NamedEndpoint[],
  { user, timeoutMs, signal }: WriteProbeOptions,
): Promise<WriteProbe> {
  signal?.throwIfAborted();
  const rpc = createRpcClient(host, {
    user,
    callerContext: WRITE_PROBE_CONTEXT,
    connectTimeoutMs: 1000,
    connectRetries: 0,
    connectRetriesOnTimeouts: 0,
  });
  const reasons = new Map(nameNodes.map(({ id }) => [id, 'no answer']));
  let isOver = false;
  const poll = async (nameNode: NamedEndpoint): Promise<string | undefined> => {
    const options = { timeoutMs: CALL_TIMEOUT_MS };
    while (!isOver) {
      try {
        const { fs } = await rpc.call(clientNamenodeProtocol, 'getFileInfo', nameNode, { src: '/' }, options);
        const times = { src: '/', mtime: UNCHANGED, atime: fs?.access_time ?? UNCHANGED };
        await rpc.call(clientNamenodeProtocol, 'setTimes', nameNode, times, options);
        return nameNode.id;
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        reasons.set(nameNode.id, messageOf(error).split('\n')[0] ?? '');
      }
      if (!isOver) await sleep(host.clock, POLL_MS);
    }
    return undefined;
  };
  try {
    const by = await withTimeout(host.clock, timeoutMs, untilAborted(Promise.race(nameNodes.map(poll)), signal));
    return { by, errors: [...reasons].map(([id, reason]) => `${id}: ${reason}`) };
  } finally {
    isOver = true;
    rpc.close();
  }
}
