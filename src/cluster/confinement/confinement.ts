/** What the kernel allows a program in the lab shell, in `kill-active --with`, in a drill's step or in a lesson. */
import { existsSync, mkdirSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { printableLine } from '../../base/printable.js';
import { packageRoot } from '../../config/package-root.js';
import { LANDLOCK_ABI, landlockAbi } from '../../host/live/landlock.js';
import { isOccupied, isWithin } from '../directory/ownership.js';
import { userTrash } from '../directory/trash.js';
import { storedForConfinement } from '../paths/table-file.js';
import { envOf, type Lab } from '../plan/plan.js';
import { hasConsentToLeave, readScriptChoice } from '../state/script-choice.js';
import { cacheHome, stateHome, temporaryDir } from '../state/state-dir.js';
import type { Confinement } from './confine-self.js';
import { portsOfLab } from './ports.js';
import { obstacleTo, realPath, withTargets } from './trees.js';

const TEMPORARY = ['/tmp', '/var/tmp', '/dev/shm'];
/** Not all of /dev, which has the disks. */
const DEVICES = ['null', 'zero', 'full', 'random', 'urandom', 'tty', 'ptmx', 'pts'].map((name) => `/dev/${name}`);

/** The first of the lab's storage paths at which this machine has data of its own. */
export const machineData = (lab: Lab): string | undefined =>
  storedForConfinement(lab).storage.find((path) => orElse(() => isOccupied(realPath(path)), false));

/**
 * Reads HALAB_UNCONFINED and HALAB_ALLOW_WRITE from the lab's environment, and the stored table of paths. Undefined if
 * the programs run unconfined. Throws LabError `UNCONFINED` if they could then reach data, and `USAGE`.
 */
export function confinementOf(lab: Lab, { isInteractive = false } = {}): Confinement | undefined {
  const env = envOf(lab);
  if (env.HALAB_UNCONFINED === '1') return undefined;
  const abi = orElse(landlockAbi, 0);
  const data = abi < LANDLOCK_ABI.truncation ? machineData(lab) : undefined;
  if (data !== undefined)
    throw new LabError(
      'UNCONFINED',
      `This machine has its own data in ${data}, which the lab's files name as storage.`,
      {
        remedy:
          'Keeping programs away from it needs Landlock, in Linux 6.2 or later. Use another machine, or add ' +
          '--unconfined if you can afford to lose that data.',
      },
    );
  if (abi < LANDLOCK_ABI.renames) return undefined;
  const { storage, ports } = storedForConfinement(lab);
  const homes = new Set([env.HOME || homedir(), ...orElse(() => [userInfo().homedir], [])]);
  const spared = [...new Set([...storage, ...[...homes].map((home) => join(home, '.ssh'))].flatMap(withTargets))];
  const writable = [...usualPlaces(lab), ...allowedPaths(env, spared)].map(realPath);
  const isOpen = abi < LANDLOCK_ABI.tcp || hasConsentToLeave(readScriptChoice(lab.dir));
  // A parent may ask questions on a program's behalf (tools/shared/question.ts).
  const asked = /^\d+/.exec(env.HALAB_ASK ?? '')?.map(Number) ?? [];
  return {
    abi,
    writable: [...new Set(writable)],
    spared,
    ports: isOpen ? undefined : portsOfLab(lab, [...ports, ...asked], isInteractive),
  };
}

function usualPlaces(lab: Lab): readonly string[] {
  const env = envOf(lab);
  // A rule needs a directory that exists.
  const own = [stateHome(env), cacheHome(env), userTrash(env) ?? []].flat();
  for (const path of [...own, temporaryDir(lab.dir)])
    orElse(() => mkdirSync(path, { recursive: true, mode: 0o700 }), undefined);
  // Containers and services begin in the root directory, which is nobody's choice.
  const [start = '/', temporary = '/'] = [orElse(() => process.cwd(), undefined), env.TMPDIR || undefined];
  const chosen = [start, resolve(temporary)].filter((path) => path !== '/');
  return [lab.dir, ...own, join(packageRoot, 'dist', 'bundle', 'compiled'), ...chosen, ...TEMPORARY, ...DEVICES];
}

function allowedPaths(
  { HALAB_ALLOW_WRITE: list = '' }: NodeJS.ProcessEnv,
  spared: readonly string[],
): readonly string[] {
  const paths = list.split(delimiter).flatMap((path) => (path === '' ? [] : resolve(path)));
  for (const path of paths) {
    const fail = (problem: string, remedy: string): never => {
      throw new LabError('USAGE', printableLine(`--allow-write ${path}: ${problem}`), { remedy });
    };
    if (!existsSync(path)) fail('no such file or directory', 'Create it, or name the directory that will contain it.');
    if (spared.some((each) => isWithin(each, realPath(path))))
      fail("it has this machine's storage or ssh keys", 'Only --unconfined lets a program change those.');
  }
  return paths;
}

/** For the confined programs. lab/host/denied.bash and denials.ts explain a denied write with them. */
export function confinedEnvironment(lab: Lab, confinement: Confinement): Record<string, string> {
  const listed = (paths: readonly string[]): string => `:${paths.join(':')}:`;
  const hasNoTemporary = obstacleTo(confinement, resolve(envOf(lab).TMPDIR || '/tmp')) !== undefined;
  return {
    HALAB_WRITABLE: listed(confinement.writable),
    HALAB_SPARED: listed(confinement.spared),
    ...(confinement.ports && { HALAB_TCP_CONFINED: '1' }),
    ...(hasNoTemporary && { TMPDIR: temporaryDir(lab.dir) }),
  };
}
