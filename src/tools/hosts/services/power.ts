/** `poweroff` and `reboot` on a lab host. As on a real one, the command returns before the host does. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { containersOf, type Container } from '../../../cluster/plan/containers.js';
import { spawnDetached } from '../../../cluster/process/spawn.js';
import { TASK_MARK } from '../../../cluster/process/strays.js';
import { hostScriptsDir } from '../../../cluster/sandbox/system-links.js';
import { logFile } from '../../../cluster/state/state-dir.js';
import { servicesOf } from '../../../observe/cluster-state.js';
import type { Supervisor } from '../supervisor.js';

const MIN_BOOT_MS = 3000;
const MAX_BOOT_MS = 120_000;
const POLL_MS = 500;

const containersOn = ({ lab }: Supervisor, host: string): readonly Container[] =>
  containersOf(lab.plan).filter((each) => each.host === host || each.hosts.includes(host));

export async function powerOff(
  supervisor: Supervisor,
  host: string,
  { reboots, isForced }: { readonly reboots: boolean; readonly isForced: boolean },
): Promise<void> {
  await supervisor.signalContainers(containersOn(supervisor, host), isForced ? 'SIGKILL' : 'SIGTERM');
  if (!reboots) return;
  // It belongs to the lab, so `halab down` ends it and the end of the calling script does not.
  const unset = { HALAB_ID: undefined, HALAB_CONTAINER: undefined, HALAB_FENCE_SCRIPT: undefined };
  spawnDetached(process.execPath, [join(hostScriptsDir, 'run.cjs'), 'lab-service', 'boot'], {
    env: { ...process.env, ...unset, ...TASK_MARK, HALAB_HOST: host },
    log: logFile(supervisor.lab.dir, `${host}.boot`),
  });
}

/** A real boot outlasts a failover, so the host stays down while the holder of the lock is not active. */
export async function boot(supervisor: Supervisor, host: string): Promise<void> {
  const containers = containersOn(supervisor, host);
  const [stopped, deadline] = [containers.map((each) => supervisor.stateOf(each)), Date.now() + MAX_BOOT_MS];
  const isUntouched = (): boolean =>
    containers.every((each, at) => isDeepStrictEqual(supervisor.stateOf(each), stopped[at]));
  const isFailingOver = async (): Promise<boolean> =>
    servicesOf(await supervisor.arena.observe({ diagnoses: false })).some(
      ({ lockHolder, active }) => lockHolder !== undefined && lockHolder.id !== active,
    );
  await sleep(MIN_BOOT_MS);
  // One probe could fall between two holders.
  for (let quiet = 0; quiet < 2 && isUntouched() && Date.now() < deadline; await sleep(POLL_MS))
    quiet = (await isFailingOver()) ? 0 : quiet + 1;
  // Otherwise, another command has taken charge of the host.
  if (isUntouched()) await supervisor.startContainers(containers);
}
