/** `hdfs zkfc -formatZK` during a start. Loaded when the processes are under way. */
import { hasCode, LabError } from '../base/errors.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { DISK } from '../config/input-file.js';
import { createLiveHost, type LiveHost } from '../host/live/index.js';
import { ensureChroot } from './plan/chroot.js';
import { zkfcConfigOn } from './plan/election-auth.js';
import type { Lab } from './lab.js';
import { envOf, hostOf, hostsTable, type PlannedRole } from './plan/plan.js';
import { isObservedByLog } from './plan/runtime-traits.js';
import { runtimeOf } from './runtime/select.js';
import { faultsFile, hostRoot, logFile } from './state/state-dir.js';
import { userName } from './plan/surroundings.js';

/** This session is over in a moment. On a busy machine its start may take longer than the lock of a ZKFC lives. */
const SESSION_TIMEOUT_MS = 30_000;

/** `hdfs zkfc -formatZK`, unless the election's node is there. */
export async function formatElection(
  lab: Lab,
  role: PlannedRole,
  conf: Configuration,
  signal: AbortSignal,
): Promise<void> {
  const config = zkfcConfigOn(conf, DISK, {
    nameserviceId: lab.plan.nameservice,
    nameNodeId: role.nameNodeId!,
    user: userName(envOf(lab)),
  });
  const patient = { ...config, sessionTimeoutMs: Math.max(config.sessionTimeoutMs, SESSION_TIMEOUT_MS) };
  const host = hostOfRole(lab, role);
  const format = async (): Promise<number> => {
    await ensureChroot(host, patient);
    return runtimeOf(role).formatElection({ lab, zkfc: role, host, config: patient, signal });
  };
  // There is a leader: on a busy machine one session may fail all the same.
  const code = await format().catch((error: unknown) => {
    if (!hasCode(error, 'NO_ZOOKEEPER')) throw error;
    return format();
  });
  // 2: it is there already, and stays.
  if (code !== 0 && code !== 2)
    throw new LabError('FORMAT_FAILED', `hdfs zkfc -formatZK exited with code ${code}`, {
      remedy: `see ${logFile(lab.dir, role.id)}`,
    });
}

/** A Host that sees the role's machine as the role does; what it logs goes to the role's log. */
function hostOfRole(lab: Lab, role: PlannedRole): LiveHost {
  const { address } = hostOf(lab.plan, role.host);
  return createLiveHost({
    id: role.id,
    address,
    root: hostRoot(lab.dir, role.host),
    hosts: hostsTable(lab.plan),
    // A log that is translated to events must have only its daemon's lines.
    ...(isObservedByLog(role) ? {} : { logFile: logFile(lab.dir, role.id) }),
    faults: { file: faultsFile(lab.dir), host: role.host },
  });
}
