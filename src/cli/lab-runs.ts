/** Which recorded runs belong to the lab that a command line selects. Named labs share one directory of recordings. */
import { basename, dirname, resolve } from 'node:path';
import { orElse } from '../base/or-else.js';
import { originsOf } from '../cluster/directory/ownership.js';
import { labExists } from '../cluster/lab.js';
import { selectLab } from '../cluster/registry.js';
import { runsDir, stateHome, type LabPlace } from '../cluster/state/state-dir.js';
import type { RunFile } from '../recorder/run-file.js';
import { findRun, type ListedRun } from '../recorder/runs.js';
import { commandEnv } from '../tools/shared/embedding.js';
import type { PlaceOptions } from '../tools/shared/place-options.js';

export interface LabRuns {
  readonly place: LabPlace;
  readonly dir: string;
  /** A run that cannot be read is included, because its lab is unknown. */
  includes(run: ListedRun): boolean;
  /** The named lab that the run was made on, such as `trial` or `trial (wiped)`. */
  labOf(file: RunFile): string | undefined;
  /** As `findRun`: only an id or its prefix finds a run of another lab. */
  find(name: string): ListedRun;
}

export function labRuns(options: PlaceOptions, env: NodeJS.ProcessEnv = commandEnv()): LabRuns {
  const { place } = selectLab(options, env);
  const [dir, home] = [runsDir(place, env), stateHome(env)];
  const namedLab = ({ lab }: RunFile): string | undefined => (lab && dirname(lab) === home ? lab : undefined);
  const includes = (run: ListedRun): boolean => {
    if (!('file' in run) || dirname(dirname(run.dir)) !== home) return true;
    const lab = namedLab(run.file);
    // A drill's private lab or a simulation belongs to the --name that it was run with.
    if (lab === undefined) return nameOf(run.file.labName) === nameOf(options.name);
    return lab === resolve(place.dir) && !isWiped(lab, run.file);
  };
  return {
    place,
    dir,
    includes,
    labOf(file): string | undefined {
      const lab = namedLab(file);
      return lab === undefined ? file.labName : `${basename(lab)}${isWiped(lab, file) ? ' (wiped)' : ''}`;
    },
    find: (name) => findRun(dir, name, includes),
  };
}

const nameOf = (name: string | undefined): string => name ?? 'book';

/** A later lab may have the same name. Labs of early releases did not record when they were created. */
function isWiped(dir: string, { recordedAtMs }: RunFile): boolean {
  const createdMs = orElse(() => originsOf(dir).createdMs, Infinity);
  return !labExists({ dir, name: undefined }) || (Number.isFinite(createdMs) && recordedAtMs < createdMs);
}

/** The id of the run, and a note if it is not one of the selected lab. Throws LabError `UNKNOWN_TARGET`. */
export function chooseRun(runs: LabRuns, name: string, notice: (text: string) => void): string {
  const run = runs.find(name);
  const lab = 'file' in run && !runs.includes(run) ? runs.labOf(run.file) : undefined;
  if (lab !== undefined) notice(`note: run ${run.id} belongs to lab ${lab}`);
  return run.id;
}
