/**
 * `halab up`: resumes paused roles, starts those that are not running (up-order.ts) and waits until the lab serves
 * (up-settle.ts). Every wait is for an answer, never for a time. If a step fails, the roles that were started are
 * stopped again.
 */
import { untilAborted } from '../base/abort.js';
import { forgetState } from './container-state.js';
import { undoStart } from './down.js';
import { recordLabBoundary } from './state/fault-history.js';
import { forgetFaults } from './faults/fault-store.js';
import { releasePorts } from './faults/kept-ports.js';
import { saveLab, withStoredReleases, type Lab } from './lab.js';
import { checkPortsOf } from './plan/addresses.js';
import { citingOriginals, reworded } from './plan/copy-places.js';
import type { Described } from './plan/draft.js';
import { rolesToRun } from './plan/plan.js';
import { takeLabLock } from './process/lab-lock.js';
import { killUnrecorded } from './process/unrecorded.js';
import { checkRuntimes, prepareRoles } from './launch.js';
import { lowDiskText, withLowDisk } from './low-disk.js';
import type { LabStatus } from './status.js';
import { Launcher, type UpOptions } from './up-launcher.js';
import { startInOrder } from './up-order.js';
import { settle } from './up-settle.js';

export type { UpOptions };

const LOCK_WAIT_MS = 60_000;

/** Resolves with the lab as it stands. Rejects LabError; then what this call started is stopped. */
export async function bringUp(opened: Lab, described: Described, options: UpOptions): Promise<LabStatus> {
  const { release } = await takeLabLock(opened, { waitMs: options.limitMs ?? LOCK_WAIT_MS, notice: options.notice });
  const lab = withStoredReleases(opened);
  const launcher = new Launcher(lab, options);
  try {
    options.signal?.throwIfAborted();
    return await untilAborted(start(launcher, described), options.signal);
  } catch (error) {
    await launcher.giveUp();
    await undoStart(lab, launcher.started);
    throw reworded(withLowDisk(error, lab.dir, described.cluster.conf), citingOriginals(lab.plan.source));
  } finally {
    await launcher.close();
    await release();
  }
}

async function start(launcher: Launcher, described: Described): Promise<LabStatus> {
  const { lab, options, signal } = launcher;
  const all = rolesToRun(lab.plan);
  await killUnrecorded(lab, all);
  await launcher.resume(all);
  const missing = all.filter((role) => !launcher.isRunning(role));
  await checkRuntimes(lab, missing, { notice: options.onProgress });
  const prepared = await prepareRoles(lab, missing, { notice: options.onProgress, signal, described, mayRecord: true });
  for (const { warning } of prepared) if (warning !== undefined) options.notice?.(`warning: ${warning}`);
  for (const text of prepared.flatMap(({ notices = [] }) => notices)) options.notice?.(text);
  const lowDisk = missing.length === 0 ? undefined : lowDiskText(lab.dir, described.cluster.conf);
  if (lowDisk !== undefined) options.notice?.(`warning: ${lowDisk}`);
  launcher.startClock();
  await releasePorts(lab.dir);
  await Promise.all(missing.map((role) => checkPortsOf(lab.plan, role)));
  // Left over from a lab whose processes were gone before `down`.
  if (missing.length === all.length) {
    forgetFaults(lab);
    recordLabBoundary(lab, 'up');
  }
  forgetState(lab);
  const firstIsActive = options.wait === 'active' && lab.startedAt === undefined && missing.length === all.length;
  await startInOrder(launcher, described, firstIsActive);
  const status = await settle(launcher, firstIsActive);
  saveLab({ ...lab, startedAt: missing.length > 0 ? Date.now() : lab.startedAt });
  for (const { finish } of prepared) await finish();
  return status;
}
