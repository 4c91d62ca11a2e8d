/** The steps of a move that only a DataNode has. */
import { hasCode, messageOf } from '../../base/errors.js';
import { clientDatanodeProtocol } from '../../wire/hadoop/protocols/client-datanode.js';
import { createRpcClient } from '../../wire/hadoop/rpc/client.js';
import { clientHost } from '../client-host.js';
import { isRunning } from '../faults/fault-store.js';
import { envOf, hostOf, nameNodesOfPlan, type Lab, type PlannedRole } from '../plan/plan.js';
import { traitsOf } from '../plan/runtime-traits.js';
import { userName } from '../plan/surroundings.js';
import { goneWithin } from '../process/control.js';
import { readPidFile } from '../process/pid-file.js';
import { waitFor } from '../process/ready.js';
import type { Progress } from '../runtime/runtime.js';
import { runtimeOf } from '../runtime/select.js';
import { pidFile } from '../state/state-dir.js';

const CALL_LIMIT_MS = 5000;
const EXIT_LIMIT_MS = 15_000;
const REGISTRATION_LIMIT_MS = 30_000;

/** `hdfs dfsadmin -shutdownDatanode HOST:PORT upgrade`, which asks writers to wait. The DataNode may outlive it. */
export async function shutDownForUpgrade(lab: Lab, role: PlannedRole, { notice }: Progress): Promise<void> {
  const found = readPidFile(pidFile(lab.dir, role.id));
  const [, port] = role.ports;
  if (found.kind !== 'alive' || found.facts.paused || port === undefined) return;
  const options = { user: userName(envOf(lab)), connectRetries: 0, connectRetriesOnTimeouts: 0 };
  const rpc = createRpcClient(clientHost(lab, 'probe'), { ...options, connectTimeoutMs: CALL_LIMIT_MS });
  try {
    const to = { host: hostOf(lab.plan, role.host).address, port };
    await rpc.call(clientDatanodeProtocol, 'shutdownDatanode', to, { forUpgrade: true }, { timeoutMs: CALL_LIMIT_MS });
    await goneWithin(found.pid, EXIT_LIMIT_MS);
  } catch (error) {
    notice?.(`could not shut ${role.id} down for upgrade, so it gets SIGTERM: ${messageOf(error)}`);
  } finally {
    rpc.close();
  }
}

/** A DataNode answers before it opens its storage, where a new release may fail. Rejects LabError `ROLE_DIED`. */
export async function untilRegistered(lab: Lab, role: PlannedRole, { notice }: Progress): Promise<void> {
  if (!nameNodesOfPlan(lab.plan).some(({ id }) => isRunning(lab, id))) return;
  const limits = { limitMs: REGISTRATION_LIMIT_MS, pollMs: traitsOf(role).limits.probeMs };
  const hasRegistered = async (): Promise<true | undefined> =>
    runtimeOf(role).releases?.hasRegistered(lab, role) || undefined;
  await waitFor(lab, { what: `${role.id} to register`, roles: [role], ...limits }, hasRegistered).catch((error) => {
    if (!hasCode(error, 'NOT_READY')) throw error;
    notice?.(`${role.id} has not yet registered with a NameNode`);
  });
}
