/**
 * The checks of a run whose processes tell events only: no traces. What needs a trace (acknowledged on a majority,
 * order of commits) is the simulator's to watch, which attaches its own.
 */
import { mappedRoles } from '../../base/cluster-map.js';
import type { Arena } from '../../arena/arena.js';
import { Violations, type Check, type Violation } from '../../checks/check.js';
import { ha } from '../../checks/ha.js';
import { qjm } from '../../checks/qjm.js';
import { rolesLive } from '../../checks/roles.js';
import type { Story } from './story.js';

export interface LiveChecks {
  /** What was wiped may promise anew. */
  forget(role: string): void;
  /** After a rollback, transaction ids are used again. */
  restartJournal(): void;
  violations(): readonly Violation[];
}

export function liveChecks(arena: Arena, story: Story, journalNodes?: number): LiveChecks {
  const violations = new Violations();
  const wiped = new Set<string>();
  const nodes = journalNodes ?? mappedRoles(arena.map).filter(({ kind }) => kind === 'journalnode').length;
  const journal = (): Check =>
    qjm(nodes, new Map(), (check, atMs, message, stateOf) => {
      if (stateOf === undefined || !wiped.has(stateOf)) violations.report(check, atMs, message);
    });
  const checks: [ha: Check, journal: Check, roles: Check] = [
    ha(violations.report, { fencingWorks: false }),
    journal(),
    // A role may end with a reason, which a drill's expectations look at; it never throws.
    rolesLive(() => true, violations.report),
  ];
  story.hear((heard) => {
    if (heard.what === 'event') for (const check of checks) check.onEvent?.(heard.event, heard.atMs);
    if (heard.what === 'log') for (const check of checks) check.onLog?.(heard.line.role, heard.line.text, heard.atMs);
    if (heard.what === 'end') for (const check of checks) check.onEnd?.(heard.end.role, heard.end, heard.atMs);
  });
  return {
    forget: (role) => void wiped.add(role),
    restartJournal(): void {
      checks[1] = journal();
    },
    violations: () => violations.list,
  };
}
