/** Puts a drill on the cluster that `--topology`, `--observers` and `--ns` select. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { LabError } from '../base/errors.js';
import { isWithin } from '../cluster/directory/ownership.js';
import { withShape } from '../cluster/shape-source.js';
import type { Drill } from '../drill/file/drill.js';
import { withProfileInForce } from '../drill/file/profile.js';
import { adapt } from '../drill/own-files/adapt.js';
import { readSite } from '../drill/own-files/site.js';
import { drillsDir } from './drills.js';

export interface ClusterChoice {
  /** A configuration directory or a topology file, which replaces the drill's. */
  readonly topology?: string | undefined;
  readonly observers?: number | undefined;
  /** In a federated cluster, this nameservice runs alone. */
  readonly nameservice?: string | undefined;
}

/**
 * A bundled drill is adapted to the files. A user's drill keeps its expectations, settings and profile. Rejects
 * LabError if the files are invalid, and as `notRunError` if they lack something that a bundled drill needs.
 */
export async function onCluster(drill: Drill, choice: ClusterChoice, env?: NodeJS.ProcessEnv): Promise<Drill> {
  const { topology } = choice;
  if (topology === undefined) return shaped(drill, choice);
  if (topology === '' || !existsSync(topology))
    throw new LabError('USAGE', `--topology ${topology}: no such file or directory`, {
      remedy: 'Give a topology file, or a directory with core-site.xml and hdfs-site.xml.',
    });
  const isBundled = isWithin(drillsDir, drill.file);
  const moved = ({ namesProfile, ...rest }: Drill): Drill =>
    shaped(
      withProfileInForce({
        ...rest,
        topology: { kind: 'named', name: resolve(topology) },
        ...(namesProfile && !isBundled && { namesProfile }),
      }),
      choice,
    );
  if (!isBundled) return moved(drill);
  const own = await readSite(moved({ ...drill, overrides: { hadoop: [], zoo: [], unset: [] } }), env);
  return moved(adapt(drill, await readSite(drill, env), own));
}

function shaped(drill: Drill, { observers, nameservice }: ClusterChoice): Drill {
  const { overrides } = drill;
  const alone = nameservice === undefined ? [] : [['dfs.internal.nameservices', nameservice] as const];
  return withShape({ ...drill, overrides: { ...overrides, hadoop: [...overrides.hadoop, ...alone] } }, { observers });
}
