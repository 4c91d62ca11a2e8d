/**
 * Migration for labs of 0.6.0 and earlier, which took the white space in `[DISK] /data/dn` for the beginning of a
 * relative path, and stored the volume in `/ /data/dn`.
 */
import { mkdirSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { entriesOf } from '../../config/hadoop/image-env.js';
import { readOwnHadoop } from '../host-conf/describe-host.js';
import { readHadoop } from '../plan/hadoop-conf.js';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { hadoopDirOf } from '../process/environment.js';
import { hostPath, hostRoot } from '../state/state-dir.js';
import { namesIn } from '../state/storage-files.js';

/** Relative to `root`. Links are not followed. */
function volumesBelow(root: string, path: string): readonly string[] {
  const names = entriesOf(join(root, path)).flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  if (path !== '' && names.includes('current')) return [path];
  return names
    .filter((name) => path !== '' || /^\s/.test(name))
    .flatMap((name) => volumesBelow(root, join(path, name)));
}

/** Moves the volumes of a DataNode that is about to start to where it will look for them. It replaces nothing. */
export async function moveTaggedVolumes(lab: Lab, role: PlannedRole): Promise<void> {
  const root = hostRoot(lab.dir, role.host);
  const volumes = role.kind === 'datanode' ? volumesBelow(root, '') : [];
  if (volumes.length === 0) return;
  const options = { profile: lab.plan.profile, inLab: true, env: lab.env };
  const conf = (await readOwnHadoop(lab, role.host)) ?? (await readHadoop(hadoopDirOf(lab, role.host), options));
  const configured = (await import('../directory/storage-dirs.js')).hadoopStorage(lab, role, conf);
  // The DataNodes of one process extend the configured path.
  const isUsed = (path: string): boolean =>
    configured.some((each) => (role.count === undefined ? path === each : path.startsWith(each)));
  for (const volume of volumes) {
    // A URI may have had an authority.
    const paths = [/^\s+(file:)?/, /^\s+file:\/[^/]+/].map((prefix) => volume.replace(prefix, '/'));
    const to = paths.map((path) => hostPath(lab.dir, role.host, path)).find(isUsed);
    if (to === undefined || namesIn(to).length > 0) continue;
    mkdirSync(dirname(to), { recursive: true });
    renameSync(join(root, volume), to);
  }
}
