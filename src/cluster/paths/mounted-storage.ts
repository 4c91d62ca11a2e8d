/** The directories of the machine that a Compose file mounts as a role's storage. They may hold a real cluster's data. */
import { dirname, join, relative } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { isWithin } from '../directory/ownership.js';
import { storageOf } from '../directory/storage-dirs.js';
import { describeHost } from '../host-conf/describe-host.js';
import { containerOfHost } from '../plan/containers.js';
import type { Described } from '../plan/draft.js';
import type { Lab, PlannedHost } from '../plan/plan.js';
import { hostPath } from '../state/state-dir.js';

export interface MountedStorage {
  /** On the machine. */
  readonly source: string;
  /** Where the lab stores it. */
  readonly place: string;
}

async function mountedOn(lab: Lab, host: PlannedHost, labs: Described): Promise<readonly MountedStorage[]> {
  const described = await describeHost(lab, host.name, labs);
  const innermostFirst = (containerOfHost(lab.plan, host.name)?.service?.mounts ?? [])
    .map(([source, target]) => [source, hostPath(lab.dir, host.name, target)] as const)
    .toSorted(([, a], [, b]) => b.length - a.length);
  // A JournalNode's configured directory is the parent of its journals.
  const places = host.roles.flatMap((role) =>
    orElse(() => storageOf(lab, role, described), []).map((at) => (role.kind === 'journalnode' ? dirname(at) : at)),
  );
  return places.flatMap((place) => {
    const [source = '', target = ''] = innermostFirst.find(([, each]) => isWithin(each, place)) ?? [];
    return source.startsWith('/') ? { source: join(source, relative(target, place)), place } : [];
  });
}

export async function mountedStorage(lab: Lab, labs: Described): Promise<readonly MountedStorage[]> {
  return (await Promise.all(lab.plan.hosts.map((host) => mountedOn(lab, host, labs)))).flat();
}
