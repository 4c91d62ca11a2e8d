/** Gives stopped roles another release, like installing other jars on their hosts. It does not check that they fit. */
import { LabError } from '../../base/errors.js';
import { saveReleases, withStoredReleases, type Lab } from '../lab.js';
import type { RuntimeOptions } from '../plan/shape.js';
import { underLabLock } from '../process/lab-lock.js';
import { readPidFile } from '../process/pid-file.js';
import type { Progress } from '../runtime/runtime.js';
import { changesOf, fetchFor, readNameDirs, withChanges } from './changes.js';
import { labCommand } from '../state/lab-command.js';
import { pidFile } from '../state/state-dir.js';

/**
 * Fetches the release and records it for these roles. Resolves with the changed lab. Rejects LabError `USAGE`,
 * `UNSUPPORTED`, `ALREADY_RUNNING`, or that of Java or Maven; then nothing has changed.
 */
export async function installRelease(
  lab: Lab,
  ids: readonly string[],
  choices: RuntimeOptions,
  progress: Progress = {},
): Promise<Lab> {
  await fetchFor(lab, changesOf(withStoredReleases(lab), ids, choices), progress);
  const nameDirs = await readNameDirs(lab);
  return underLabLock(lab, progress, async () => {
    const current = withStoredReleases(lab);
    const changes = changesOf(current, ids, choices);
    const running = changes.find(({ role }) => readPidFile(pidFile(lab.dir, role.id)).kind === 'alive')?.role.id;
    if (running !== undefined)
      throw new LabError('ALREADY_RUNNING', `${running} is running, so its release cannot be replaced`, {
        remedy: `Stop it first: ${labCommand(lab, `stop ${running}`)}`,
      });
    return saveReleases(withChanges(current, changes, nameDirs));
  });
}
