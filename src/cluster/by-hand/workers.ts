/** The hosts to which Hadoop 3's scripts connect from a host that is built by hand. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { readInputFile } from '../../config/input-file.js';
import { blankPath, blankVariables } from '../plan/blank-variables.js';
import type { Lab } from '../plan/plan.js';
import { confCopyDir } from '../state/state-dir.js';

export interface WorkerList {
  /** As the user knows it: `workers`, `slaves`, or the value of `variable`. */
  readonly file: string;
  /** The variable of hadoop-env.sh that names the file. */
  readonly variable?: 'HADOOP_SLAVES' | 'HADOOP_WORKERS' | undefined;
  /** Undefined if the file cannot be read. */
  readonly names: readonly string[] | undefined;
}

/** The words of the file, as bash splits them. A comma or a carriage return stays part of a name. */
export const namesIn = (path: string): readonly string[] | undefined =>
  orElse(
    () =>
      readInputFile(path)
        .toString('utf8')
        .replace(/#[^\n]*/g, '')
        .match(/[^ \t\n]+/g) ?? [],
    undefined,
  );

/** `slaves` counts only where there is no `workers`. */
export function workersOn(
  lab: Lab,
  host: string,
  confDir: string = confCopyDir({ dir: lab.dir, host, kind: 'hadoop' }),
): WorkerList {
  const variables = blankVariables(lab, host);
  for (const variable of ['HADOOP_SLAVES', 'HADOOP_WORKERS'] as const) {
    const file = variables[variable];
    if (file !== undefined) return { file, variable, names: namesIn(blankPath(lab, host, file)) };
  }
  const file = ['workers', 'slaves'].find((name) => existsSync(join(confDir, name))) ?? 'workers';
  return { file, names: namesIn(join(confDir, file)) };
}
