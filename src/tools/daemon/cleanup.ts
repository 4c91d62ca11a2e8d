/** What a guard (cluster/process/guard.ts) runs when its command has died: `cleanup.js CLEANUP DIR [ID...]`. */
import { bringDownAt, undoStart } from '../../cluster/down.js';
import { send } from '../../cluster/process/control.js';
import { markedProcesses } from '../../cluster/process/strays.js';
import { CLEANUPS } from '../../cluster/process/guard.js';
import { openLab } from '../../cluster/lab.js';
import { underLabLock } from '../../cluster/process/lab-lock.js';
import { rolesOfPlan } from '../../cluster/plan/plan.js';
import { report } from '../shared/terminal.js';

async function cleanUp([word, dir, ...ids]: readonly string[]): Promise<void> {
  const cleanup = CLEANUPS.find((known) => known === word);
  if (cleanup === undefined || dir === undefined) return;
  if (cleanup === 'task') {
    // A process may have forked since the first list was made.
    for (let pass = 0; pass < 2; pass++) for (const pid of ids.flatMap(markedProcesses)) send(pid, 'SIGKILL');
    return;
  }
  if (cleanup !== 'stop') {
    await bringDownAt(dir, { wipe: cleanup === 'wipe', kill: true });
    return;
  }
  const lab = openLab({ dir, name: undefined });
  const roles = rolesOfPlan(lab.plan).filter(({ id }) => ids.includes(id));
  // If another command holds the lock already, it has taken over these roles.
  await underLabLock(lab, { waitMs: 0 }, () => undoStart(lab, roles));
}

cleanUp(process.argv.slice(2)).catch((error: unknown) => {
  process.exitCode = report(error);
});
