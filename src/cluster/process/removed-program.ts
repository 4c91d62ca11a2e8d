/** Processes that outlive their installation. They load code and run scripts from it on demand, which then fails. */
import { statSync } from 'node:fs';
import { orElse } from '../../base/or-else.js';
import { type Lab, rolesOfPlan } from '../plan/plan.js';
import { labCommand } from '../state/lab-command.js';
import { pidFile } from '../state/state-dir.js';
import { readPidFile } from './pid-file.js';
import { commandLineOf } from './processes.js';

/** A role's program, or the fencing program of one of Apache's ZKFCs. */
const PROGRAM = /(?:\0|-Dhalab\.fence=)(\/[^\0]*)\/dist\/bundle\/(?:role|lab-fence)\.js[\0 ]/;

const FATES = { removed: 'no longer exists', replaced: 'has been replaced since' } as const;

interface LostInstallation {
  readonly root: string;
  readonly how: 'removed' | 'replaced';
}

/** The installations that started a running role, and are gone or were built again since. */
export function lostInstallations(lab: Lab): readonly LostInstallation[] {
  const lost = rolesOfPlan(lab.plan).flatMap(({ id }): LostInstallation | [] => {
    const found = readPidFile(pidFile(lab.dir, id));
    if (found.kind !== 'alive') return [];
    const root = PROGRAM.exec(commandLineOf(found.pid))?.[1];
    if (root === undefined) return [];
    const program = orElse(() => statSync(`${root}/dist/bundle/role.js`), undefined);
    if (program === undefined) return { root, how: 'removed' };
    // npm gives the files of a package a fixed modification time.
    const installedMs = Math.max(program.birthtimeMs, program.mtimeMs);
    // The system reports a process's start only roughly. Its pid file is written at the launch.
    const launchedMs = orElse(() => statSync(pidFile(lab.dir, id)).mtimeMs, Infinity);
    return launchedMs < installedMs && Math.floor(installedMs) <= Date.now() ? { root, how: 'replaced' } : [];
  });
  return [...new Map(lost.map((each) => [each.root, each])).values()];
}

/** A warning if a running role was started by an installation that is gone or was replaced. */
export function removedProgramWarnings(lab: Lab): readonly string[] {
  return lostInstallations(lab).map(
    ({ root, how }) =>
      `the lab's processes were started from ${root}, which ${FATES[how]}, so they may fail. ` +
      `Run \`${labCommand(lab, 'down')}\` and \`${labCommand(lab, 'up')}\`; the data is kept.`,
  );
}
