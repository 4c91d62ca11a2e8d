/** Waits until a NameNode of a lab accepts writes. */
import { assert } from '../base/errors.js';
import { writableNameNode } from '../hdfs-client/write-probe.js';
import { clientHost } from './client-host.js';
import { envOf, hostOf, rolesOfPlan, type Lab } from './plan/plan.js';
import { userName } from './plan/surroundings.js';
import { stateDir } from './state/state-dir.js';

/**
 * Resolves with the id of the first NameNode of `lab` that acknowledges a write. Rejects LabError `NOT_READY`, or with
 * the signal's reason.
 */
export async function waitForWritable(lab: Lab, timeoutMs: number, signal?: AbortSignal): Promise<string> {
  const nameNodes = rolesOfPlan(lab.plan)
    .filter(({ kind }) => kind === 'namenode')
    .map(({ id, host, ports: [port] }) => {
      assert(port !== undefined, `${id} has no port`);
      return { id, host: hostOf(lab.plan, host).address, port };
    });
  const user = userName(envOf(lab));
  const remedy = `The logs are in ${stateDir(lab.dir).logsDir}.`;
  return writableNameNode(clientHost(lab, 'probe'), nameNodes, { user, timeoutMs, signal, remedy });
}
