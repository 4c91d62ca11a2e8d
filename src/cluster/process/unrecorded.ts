/**
 * A command that is killed between starting a role and writing its pid file leaves a process that no pid file names.
 * A mark that exists only during that step tells the next command to look for it.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { diskError } from '../../host/live/errors.js';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { isPresent } from '../state/is-present.js';
import { launchMarkFile, pidFile } from '../state/state-dir.js';
import { killProcess } from './control.js';
import { readPidFile } from './pid-file.js';
import { isOfLab, labProcesses } from './strays.js';

/** Runs `launch`, which starts the role and writes its pid file. Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function withLaunchMark<T>({ dir }: Lab, { id }: PlannedRole, launch: () => T): T {
  const mark = launchMarkFile(dir, id);
  try {
    mkdirSync(dirname(mark), { recursive: true });
    writeFileSync(mark, '');
  } catch (error) {
    throw diskError(error, mark);
  }
  try {
    return launch();
  } finally {
    rmSync(mark, { force: true });
  }
}

/** Kills the processes of interrupted launches of these roles. The caller holds the lab's lock. */
export async function killUnrecorded({ dir }: Lab, roles: readonly PlannedRole[]): Promise<void> {
  for (const { id } of roles.filter((role) => isPresent(launchMarkFile(dir, role.id)))) {
    const isRecorded = readPidFile(pidFile(dir, id)).kind === 'alive';
    const left = isRecorded ? [] : [...labProcesses()].filter(([, env]) => env.HALAB_ID === id && isOfLab(env, dir));
    await Promise.all(left.map(([pid]) => killProcess(pid)));
    rmSync(launchMarkFile(dir, id), { force: true });
  }
}
