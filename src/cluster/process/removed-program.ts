/** Processes that outlive their installation. They load code and run scripts from it on demand, which then fails. */
import { existsSync, readFileSync } from 'node:fs';
import { orElse } from '../../base/or-else.js';
import { type Lab, rolesOfPlan } from '../plan/plan.js';
import { labCommand } from '../state/lab-command.js';
import { pidFile } from '../state/state-dir.js';
import { readPidFile } from './pid-file.js';

/** A role's program, or the fencing program of one of Apache's ZKFCs. */
const PROGRAM = /(?:\0|-Dhalab\.fence=)(\/[^\0]*)\/dist\/bundle\/(?:role|lab-fence)\.js\0/;

/** A warning if a running role was started by an installation that is gone. It needs /proc. */
export function removedProgramWarnings(lab: Lab): readonly string[] {
  const roots = rolesOfPlan(lab.plan).flatMap(({ id }) => {
    const found = readPidFile(pidFile(lab.dir, id));
    if (found.kind !== 'alive') return [];
    return PROGRAM.exec(orElse(() => readFileSync(`/proc/${found.pid}/cmdline`, 'utf8'), ''))?.[1] ?? [];
  });
  return [...new Set(roots)]
    .filter((root) => !existsSync(`${root}/dist/bundle`))
    .map(
      (root) =>
        `the lab's processes were started from ${root}, which no longer exists, so they may fail. ` +
        `Run \`${labCommand(lab, 'down')}\` and \`${labCommand(lab, 'up')}\`; the data is kept.`,
    );
}
