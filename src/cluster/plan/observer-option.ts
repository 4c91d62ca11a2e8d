/**
 * `--observers` on the user's own files. Hadoop has no key for it, and a directory has no topology file, so the number
 * is stored beside the lab's copy of the files.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import type { HadoopCluster } from '../../config/hadoop/cluster.js';
import type { Topology } from '../../config/topology.js';
import { ORIGIN_FILE } from '../state/state-dir.js';

const OBSERVERS_FILE = '.observers';

/** An active NameNode and a standby. */
const ELECTABLE = 2;

export function recordObservers(copy: string, observers: number | undefined): void {
  if (observers !== undefined) writeFileSync(join(copy, OBSERVERS_FILE), `${observers}\n`);
}

/** `dir` is where the topology's Hadoop files are. Throws LabError `USAGE` if no standby would be left. */
export function withRecordedObservers(topology: Topology, dir: string, cluster: HadoopCluster): Topology {
  const file = join(dir, OBSERVERS_FILE);
  if (!existsSync(file) || !existsSync(join(dir, ORIGIN_FILE))) return topology;
  const { observers: _declared, ...rest } = topology;
  const observers = Number.parseInt(readFileSync(file, 'utf8'), 10);
  if (!(observers > 0)) return rest;
  const small = cluster.nameservices.find(({ nameNodes }) => nameNodes.length - observers < ELECTABLE);
  if (small === undefined) return { ...rest, observers };
  const key = `dfs.ha.namenodes.${small.id}`;
  const ids = small.nameNodes.map(({ nameNodeId }) => nameNodeId).join(', ');
  const most = small.nameNodes.length - ELECTABLE;
  throw new LabError(
    'USAGE',
    `--observers ${observers} leaves no standby NameNode: ${cluster.conf.sourceOf(key)}: ${key} ` +
      `lists only ${ids || 'one'}`,
    { remedy: `${most > 0 ? `Specify at most ${most}` : 'Omit the option'}, or add NameNodes to ${key}.` },
  );
}
