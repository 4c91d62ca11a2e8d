/** Finds the NameNode that accepts writes by making one: a NameNode can call itself active and still refuse them. */
import { setTimeout as sleep } from 'node:timers/promises';
import { assert, LabError, messageOf } from '../base/errors.js';
import { WRITE_PROBE_CONTEXT } from '../base/write-probe.js';
import { clientNamenodeProtocol } from '../wire/hadoop/protocols/client-namenode.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';
import { clientHost } from './client-host.js';
import { envOf, hostOf, rolesOfPlan, type Lab, type PlannedRole } from './plan/plan.js';
import { userName } from './plan/surroundings.js';
import { stateDir } from './state/state-dir.js';

/** -1 as an unsigned number: keep the modification time. */
const UNCHANGED = 2n ** 64n - 1n;
const POLL_MS = 20;
const CALL_TIMEOUT_MS = 5000;

/**
 * Resolves with the id of the first NameNode of `lab` that acknowledges a write. The write sets the access time of `/`
 * to its current value, which always logs an edit. Rejects LabError `NOT_READY`, or with the signal's reason.
 */
export async function waitForWritable(lab: Lab, timeoutMs: number, signal?: AbortSignal): Promise<string> {
  signal?.throwIfAborted();
  const rpc = createRpcClient(clientHost(lab, 'probe'), {
    user: userName(envOf(lab)),
    callerContext: WRITE_PROBE_CONTEXT,
    connectTimeoutMs: 1000,
    connectRetries: 0,
    connectRetriesOnTimeouts: 0,
  });
  const over = new AbortController();
  const nameNodes = rolesOfPlan(lab.plan).filter(({ kind }) => kind === 'namenode');
  const reasons = new Map(nameNodes.map(({ id }) => [id, 'no answer']));
  const poll = async ({ id, host, ports }: PlannedRole): Promise<string> => {
    const [port] = ports;
    assert(port !== undefined, `${id} has no port`);
    const endpoint = { host: hostOf(lab.plan, host).address, port };
    const options = { timeoutMs: CALL_TIMEOUT_MS };
    for (;;) {
      try {
        const { fs } = await rpc.call(clientNamenodeProtocol, 'getFileInfo', endpoint, { src: '/' }, options);
        const times = { src: '/', mtime: UNCHANGED, atime: fs?.access_time ?? UNCHANGED };
        await rpc.call(clientNamenodeProtocol, 'setTimes', endpoint, times, options);
        return id;
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        reasons.set(id, messageOf(error).split('\n')[0] ?? '');
      }
      await sleep(POLL_MS, undefined, { signal: over.signal });
    }
  };
  const expire = async (): Promise<never> => {
    await sleep(timeoutMs, undefined, { signal: AbortSignal.any([over.signal, ...(signal ? [signal] : [])]) }).catch(
      () => {},
    );
    signal?.throwIfAborted();
    throw new LabError(
      'NOT_READY',
      [
        `No NameNode accepted a write within ${timeoutMs} ms.`,
        ...[...reasons].map(([id, why]) => `${id}: ${why}`),
      ].join('\n  '),
      { remedy: `The logs are in ${stateDir(lab.dir).logsDir}.` },
    );
  };
  try {
    return await Promise.race([...nameNodes.map(poll), expire()]);
  } finally {
    over.abort();
    rpc.close();
  }
}
