/**
 * Finds event files that have been removed or cut short. The lab records each launch in its own file, and the role then
 * reports in another one, so either file shows a loss in the other.
 */
import type { StampedEvent } from '../../base/events.js';
import type { FileDamage } from '../../base/file-damage.js';
import { rolesOfPlan, type Lab, type PlannedRole } from '../plan/plan.js';
import { isObservedByLog } from '../plan/runtime-traits.js';
import { readPidFile } from '../process/pid-file.js';
import { eventsFile, logFile, pidFile } from '../state/state-dir.js';

/** A process that runs has reported its start after this time. */
const START_MS = 60_000;
/** A launch is recorded after the process has been created, so its first event can be this much earlier. */
const LAUNCH_LAG_MS = 1000;

/** By role: its last launch, and the time of its last event. */
export interface Launches {
  readonly last: Map<string, { readonly atMs: number; wasKilled: boolean }>;
  readonly heardMs: Map<string, number>;
}

export const noLaunches = (): Launches => ({ last: new Map(), heardMs: new Map() });

/** Call it with all events, in time order. */
export function noteLaunches({ last, heardMs }: Launches, event: StampedEvent): void {
  heardMs.set(event.role, event.wallMs);
  if (event.type === 'RoleLaunched') last.set(event.target, { atMs: event.wallMs, wasKilled: false });
  const launch = event.type === 'RoleKilled' ? last.get(event.target) : undefined;
  if (launch !== undefined) launch.wasKilled = true;
}

function isSilent({ dir }: Lab, role: PlannedRole, { last, heardMs }: Launches): boolean {
  const [launch, lastMs] = [last.get(role.id), heardMs.get(role.id)];
  if (launch === undefined || role.kind === 'kdc') return false;
  // A process that is killed as it starts reports nothing. The times of a log are in an unknown zone.
  if (lastMs !== undefined && (launch.wasKilled || isObservedByLog(role))) return false;
  const isStarting = Date.now() - launch.atMs < START_MS && readPidFile(pidFile(dir, role.id)).kind === 'alive';
  return !isStarting && (lastMs ?? -Infinity) < launch.atMs - LAUNCH_LAG_MS;
}

export function lostEvents(lab: Lab, launches: Launches): readonly FileDamage[] {
  const { dir, plan, startedAt } = lab;
  const lost = (path: string, detail: string): FileDamage => ({ path, kind: 'missing', detail });
  const roles = rolesOfPlan(plan);
  if (startedAt !== undefined && !launches.heardMs.has('lab') && roles.some(({ id }) => launches.heardMs.has(id)))
    return [lost(eventsFile(dir, 'lab'), 'missing or empty, although roles have been started')];
  return roles
    .filter((role) => isSilent(lab, role, launches))
    .map((role) =>
      lost(
        (isObservedByLog(role) ? logFile : eventsFile)(dir, role.id),
        `incomplete: the last start of ${role.id} is missing`,
      ),
    );
}
