/** What a run cannot observe because events come from logs. It is reported as not checked, never as passed. */
import type { Phase } from '../../account/failover.js';
import type { Takeover } from '../../account/takeover.js';
import { mappedRoles, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import type { StampedEvent } from '../../base/events.js';
import { isObservedByLog } from '../../cluster/plan/runtime-traits.js';
import { isNeverReported } from '../../logs/events/coverage.js';
import type { NotChecked } from '../../report/result.js';
import type { Drill } from '../file/drill.js';

export const reliesOnLogs = (map: ClusterMap, kind?: MappedRole['kind']): boolean =>
  mappedRoles(map).some((role) => isObservedByLog(role) && role.kind === (kind ?? role.kind));

/** The invariants of checks/qjm.ts and checks/ha.ts that need a trace of each call. */
const TRACED = [
  'AcceptedBeyondFence',
  'AcknowledgedOnMajority',
  'PromiseKept',
  'RecoveryKeepsAcknowledged',
  'RecoveryRemembered',
  'RecoveryTakesBestCopy',
];

export function uncheckedInvariants(map: ClusterMap): readonly NotChecked[] {
  if (!reliesOnLogs(map, 'namenode') && !reliesOnLogs(map, 'journalnode')) return [];
  const reason = "Apache's daemons write no traces";
  return TRACED.map((text) => ({ of: 'invariant', text, reason }));
}

/** Without a record of the session's end, the time until the next lock cannot be divided between these two phases. */
export function unknownPhases(
  map: ClusterMap,
  { phases }: Takeover,
  events: readonly StampedEvent[],
): readonly Phase[] {
  const expire = phases.find(({ phase }) => phase === 'expire');
  if (expire === undefined || !reliesOnLogs(map, 'zookeeper')) return [];
  const isRelease = ({ type, wallMs }: StampedEvent): boolean =>
    (type === 'SessionClosed' || type === 'EphemeralsDeleted') && wallMs >= expire.beganMs && wallMs <= expire.endedMs;
  const elect = phases.find(({ phase }) => phase === 'elect');
  return elect?.endedMs === expire.endedMs && !events.some(isRelease) ? ['expire', 'elect'] : [];
}

/** Throws LabError `UNSUPPORTED` if a step waits for an event that no role of this cluster can report. */
export function checkAwaitedEvents({ steps }: Drill, map: ClusterMap): void {
  for (const { when, line } of steps) {
    if (when.when !== 'seen' || when.claim.claims !== 'event') continue;
    const { event } = when.claim;
    if (isNeverReported(event, mappedRoles(map), isObservedByLog))
      throw new LabError(
        'UNSUPPORTED',
        `the step on line ${line} waits for ${event}, which Apache's daemons do not log`,
        {
          remedy: 'Wait for another event, a log line or a state.',
        },
      );
  }
}
