/** Where this user's labs are. A lab outside the state home is found through a link that it leaves there. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { nearestWord } from '../base/nearest.js';
import { orElse } from '../base/or-else.js';
import { entriesIn } from './directory/old-lab.js';
import { isPresent } from './state/is-present.js';
import { placeOf, stateDir, stateHome, type LabPlace } from './state/state-dir.js';
import { readPidFile } from './process/pid-file.js';
import { canonical, labProcesses } from './process/strays.js';

/** The state home also has files, such as the progress of lessons, and a link may lead to anything. */
const hasLab = (dir: string): boolean => orElse(() => isPresent(stateDir(dir).labFile), false);

/** No lab name begins with a dot. */
const linksDir = (env: NodeJS.ProcessEnv): string => join(stateHome(env), '.labs');
const linkTo = (dir: string, env: NodeJS.ProcessEnv): string =>
  join(linksDir(env), createHash('sha256').update(dir).digest('hex').slice(0, 16));

export function registerLab(dir: string, env: NodeJS.ProcessEnv = process.env): void {
  if (dirname(dir) === stateHome(env)) return;
  try {
    mkdirSync(linksDir(env), { recursive: true, mode: 0o700 });
    symlinkSync(dir, linkTo(dir, env));
  } catch {
    // It is registered already, or the state home is read-only. A running lab is found by its processes anyway.
  }
}

export function unregisterLab(dir: string, env: NodeJS.ProcessEnv = process.env): void {
  try {
    rmSync(linkTo(dir, env), { force: true });
  } catch {
    // A link without a lab is ignored.
  }
}

export interface KnownLab {
  readonly dir: string;
  /** How many of its processes are running. */
  readonly processes: number;
  /** How many of those only keep the ports of a host without power. */
  readonly keepers?: number;
}

/** The labs that exist, and those whose processes have outlived their directory. Each state home has its own. */
export function knownLabs(env: NodeJS.ProcessEnv = process.env): readonly KnownLab[] {
  const home = stateHome(env);
  const stored = [
    ...entriesIn(home).flatMap((entry) => (entry.isFile() ? [] : [join(home, entry.name)])),
    ...entriesIn(linksDir(env)).flatMap((entry) =>
      entry.isSymbolicLink() ? [readlinkSync(join(linksDir(env), entry.name))] : [],
    ),
  ].filter(hasLab);
  const labs = new Map<string, KnownLab>(stored.map((dir) => [canonical(dir), { dir, processes: 0 }]));
  for (const variables of labProcesses().values()) {
    const dir = variables.HALAB_DIR;
    if (dir === undefined) continue;
    const lab: KnownLab | undefined =
      labs.get(canonical(dir)) ?? (stateHome(variables) === home ? { dir, processes: 0 } : undefined);
    if (lab === undefined) continue;
    const keeper = variables.HALAB_POWERED_OFF === undefined ? {} : { keepers: (lab.keepers ?? 0) + 1 };
    labs.set(canonical(dir), { ...lab, ...keeper, processes: lab.processes + 1 });
  }
  return [...labs.values()].sort((a, b) => (a.dir < b.dir ? -1 : 1));
}

/** The name of the lab that was probably meant, if `dir` is that of a name without a lab. */
export function similarLab(dir: string, env: NodeJS.ProcessEnv): string | undefined {
  const home = stateHome(env);
  if (dirname(dir) !== home) return undefined;
  const names = entriesIn(home)
    .map(({ name }) => name)
    .filter((name) => name !== basename(dir) && hasLab(join(home, name)));
  return nearestWord(basename(dir), names);
}

export interface Selection {
  readonly place: LabPlace;
  /** The default lab, if a running one was chosen in its place. */
  readonly passedOver?: LabPlace;
  /** The directories of the running labs, if the default lab was chosen although it is not among them. */
  readonly others: readonly string[];
}

/**
 * The lab that a command uses: `--dir`, else `--name`, else HALAB_DIR, else the default lab. If the default lab is not
 * running and exactly one named lab is, that one. A lab in another directory may belong to a drill or a test, so it is
 * never implied. Commands that create a lab use `placeOf`, which omits the last step.
 */
export function selectLab(options: Parameters<typeof placeOf>[0], env: NodeJS.ProcessEnv): Selection {
  const place = placeOf(options, env);
  if (options.dir !== undefined || options.name !== undefined || env.HALAB_DIR) return { place, others: [] };
  if (hasRunningRole(place.dir)) return { place, others: [] };
  const running = runningLabs(env);
  if (running.includes(place.dir)) return { place, others: [] };
  const [dir, ...more] = running.filter((each) => dirname(each) === stateHome(env));
  if (dir === undefined || more.length > 0) return { place, others: running };
  return { place: { dir, name: basename(dir) }, passedOver: place, others: [] };
}

/** One live pid file is proof, and much quicker to find than the environment of every process on the machine. */
function hasRunningRole(dir: string): boolean {
  const { pidsDir } = stateDir(dir);
  const isAlive = (name: string): boolean => readPidFile(join(pidsDir, name)).kind === 'alive';
  return entriesIn(pidsDir).some(({ name }) => name.endsWith('.pid') && isAlive(name));
}

export const isLabRunning = (dir: string, env: NodeJS.ProcessEnv): boolean =>
  hasRunningRole(dir) || runningLabs(env).includes(dir);

export const runningLabs = (env: NodeJS.ProcessEnv): readonly string[] =>
  knownLabs(env)
    .filter(({ dir, processes }) => processes > 0 && existsSync(dir))
    .map(({ dir }) => dir);
