/** Follows a live lab's event files for what its roles report about themselves. */
import type { OnDamage } from '../../base/file-damage.js';
import { RoleReports } from '../../observe/lab-facts.js';
import { rolesOfPlan, type Lab } from '../plan/plan.js';
import { followEventFile, followEventsOfType } from '../process/lab-events.js';
import { followLoggedEvents } from '../runtime/events.js';
import { eventsFile } from '../state/state-dir.js';

/** Each call of the returned function reads what has been added since the last one. */
export function followReports(lab: Lab, onDamage?: OnDamage): () => RoleReports {
  const reports = new RoleReports();
  const roles = rolesOfPlan(lab.plan).filter(({ kind }) => kind !== 'datanode' && kind !== 'journalnode');
  const readers = [
    followEventFile(eventsFile(lab.dir, 'lab'), undefined, onDamage),
    // A NameNode has many events, and reports on itself only when it starts or is promoted.
    ...roles.flatMap(({ id, kind }) =>
      kind === 'namenode'
        ? (['RoleStarted', 'WriterEpochEstablished'] as const).map((type) =>
            followEventsOfType(eventsFile(lab.dir, id), type, onDamage),
          )
        : followEventFile(eventsFile(lab.dir, id), undefined, onDamage),
    ),
    followLoggedEvents(
      lab.dir,
      lab.plan,
      roles.map(({ id }) => id),
      undefined,
      onDamage,
    ),
  ];
  return () => {
    for (const event of readers.flatMap((read) => read())) reports.add(event);
    return reports;
  };
}
