/** The directories of the machine that a Compose file mounts as a role's storage. They may hold real data. */
import { dirname, join, relative } from 'node:path';
import { orElse } from '../../base/or-else.js';
import type { ComposeService } from '../../config/compose/project.js';
import { isWithin } from '../directory/ownership.js';
import { storageOf } from '../directory/storage-dirs.js';
import { describeHost } from '../host-conf/describe-host.js';
import { containerOfHost } from '../plan/containers.js';
import type { Described } from '../plan/draft.js';
import type { Lab, PlannedHost } from '../plan/plan.js';
import { hostPath } from '../state/state-dir.js';

type Mounts = ComposeService['mounts'];

export interface MountedStorage {
  /** On the machine. */
  readonly source: string;
  /** Where the lab stores it. */
  readonly place: string;
}

/** The innermost mount on a host that contains a place in the lab. */
export function mountAt(lab: Lab, host: string, mounts: Mounts, place: string): Mounts[number] | undefined {
  return mounts
    .toSorted(([, a], [, b]) => b.length - a.length)
    .find(([, target]) => isWithin(hostPath(lab.dir, host, target), place));
}

async function mountedOn(lab: Lab, host: PlannedHost, labs: Described): Promise<readonly MountedStorage[]> {
  const described = await describeHost(lab, host.name, labs);
  const mounts = containerOfHost(lab.plan, host.name)?.service?.mounts ?? [];
  // A JournalNode's configured directory is the parent of its journals.
  const places = host.roles.flatMap((role) =>
    orElse(() => storageOf(lab, role, described), []).map((at) => (role.kind === 'journalnode' ? dirname(at) : at)),
  );
  return places.flatMap((place) => {
    const [source = '', target = ''] = mountAt(lab, host.name, mounts, place) ?? [];
    if (!source.startsWith('/')) return [];
    return { source: join(source, relative(hostPath(lab.dir, host.name, target), place)), place };
  });
}

export async function mountedStorage(lab: Lab, labs: Described): Promise<readonly MountedStorage[]> {
  return (await Promise.all(lab.plan.hosts.map((host) => mountedOn(lab, host, labs)))).flat();
}
