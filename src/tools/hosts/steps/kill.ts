/** Over ssh, `kill` must not reach a process that the host would not have. */
import { readFileSync } from 'node:fs';
import { orElse } from '../../../base/or-else.js';
import { rolesOfPlan } from '../../../cluster/plan/plan.js';
import { pidFile } from '../../../cluster/state/state-dir.js';
import { whereAmI } from '../../../cluster/here.js';
import { notice } from '../../shared/terminal.js';

/** Returns 0 if kill may run with these arguments. */
export function checkKill(args: readonly string[]): number {
  const here = whereAmI();
  if (here === undefined) return 0;
  const { lab, host } = here;
  if (/^-?1$/.test(args.at(-1) ?? '')) {
    notice(`kill: refused, because process 1 is your machine's. \`docker kill ${host.name}\` kills the host.`);
    return 1;
  }
  for (const { id } of rolesOfPlan(lab.plan).filter((role) => role.host !== host.name)) {
    const [pid = ''] = orElse(() => readFileSync(pidFile(lab.dir, id), 'utf8'), '').split('\n');
    if (pid === '' || !args.includes(pid)) continue;
    notice(`kill: (${pid}) - No such process on ${host.name}: it is ${id}, on another host`);
    return 1;
  }
  return 0;
}
