/** Follows a live lab's event files for what its roles report about themselves. */
import { REPORT_EVENTS, RoleReports } from '../observe/lab-facts.js';
import { rolesOfPlan, type Lab } from './plan/plan.js';
import { parseEvent } from './process/lab-events.js';
import { followLoggedEvents } from './runtime/events.js';
import { LineTail } from './state/line-tail.js';
import { eventsFile } from './state/state-dir.js';

/** A lab that has run for days has long files, so only these lines are parsed. */
const RELEVANT = new RegExp(`"(${REPORT_EVENTS.join('|')})"`);

/** Each call of the returned function reads what has been added since the last one. */
export function followReports(lab: Lab): () => RoleReports {
  const reports = new RoleReports();
  const ids = rolesOfPlan(lab.plan).flatMap(({ id, kind }) =>
    kind === 'datanode' || kind === 'journalnode' ? [] : id,
  );
  const tails = ['lab', ...ids].map((id) => new LineTail(eventsFile(lab.dir, id)));
  const logged = followLoggedEvents(lab.dir, lab.plan, ids);
  return () => {
    for (const line of tails.flatMap((tail) => tail.read())) {
      const event = RELEVANT.test(line) ? parseEvent(line) : undefined;
      if (event !== undefined) reports.add(event);
    }
    for (const event of logged()) reports.add(event);
    return reports;
  };
}
