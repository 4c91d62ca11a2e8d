/** Which `ssh` or `docker` a lab's processes find: the lab's stand-in, or a script of the user's in the PATH. */
import { accessSync, closeSync, constants, existsSync, openSync, readSync, realpathSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { packageRoot } from '../../config/package-root.js';
import { isSystemLinksDir } from './system-links.js';

/** lab/hosts-bin: commands between the hosts of a lab. */
export const hostsCommandsDir = join(packageRoot, 'lab', 'hosts-bin');

const LAB_DIRECTORIES = [hostsCommandsDir, join(packageRoot, 'lab', 'bin')];

/** The PATH of a shell and of a fence script. The lab's ssh decides whether to call a script of the user's. */
export const pathBetweenHosts = (env: NodeJS.ProcessEnv = process.env): string =>
  [hostsCommandsDir, ...machinePath(env)].join(delimiter);

/** The PATH of the user's own ssh script, which may hand over to the next ssh in it. That is the lab's. */
export function pathOfOwnSsh(env: NodeJS.ProcessEnv): string {
  const path = machinePath(env);
  const own = ownSsh(env);
  path.splice(path.findIndex((entry) => resolve(entry, 'ssh') === own) + 1, 0, hostsCommandsDir);
  return path.join(delimiter);
}

/**
 * The same for any script of the user's that a lab's shell finds. The lab's program is the first of that name, the
 * second, and the next after the script, because wrappers look for the real one in each of these places.
 */
export function pathOfOwnScript(file: string, { PATH = '' }: NodeJS.ProcessEnv): string {
  const path = PATH.split(delimiter).flatMap((entry) =>
    resolve(entry) === dirname(file) ? [entry, ...LAB_DIRECTORIES] : entry,
  );
  return [...LAB_DIRECTORIES, ...path].join(delimiter);
}

/** The variable that lists the programs whose next call is the lab's, because the user's script has had its turn. */
export const WRAPPED_CALL = 'HALAB_WRAPPED_CALL';

/** The first program of this name in the PATH apart from the lab's, if it is a script. */
export function firstScript(name: string, env: NodeJS.ProcessEnv): string | undefined {
  const first = machinePath(env)
    .filter((entry) => !LAB_DIRECTORIES.includes(entry) && !(env.HALAB_DIR && entry.startsWith(`${env.HALAB_DIR}/`)))
    .map((entry) => resolve(entry, name))
    .find((file) => existsSync(file));
  return first !== undefined && isScript(first) ? first : undefined;
}

export const ownSsh = (env: NodeJS.ProcessEnv): string | undefined => firstScript('ssh', env);

/** Whether the machine's PATH had this directory when the outermost lab shell began. Outside a shell, it had all. */
export function isInStartPath(directory: string, { HALAB_START_PATH: path }: NodeJS.ProcessEnv): boolean {
  const real = (entry: string): string => orElse(() => realpathSync(entry), entry);
  return !path || path.split(delimiter).some((entry) => isAbsolute(entry) && real(entry) === real(directory));
}

/** The directories of the PATH without the lab's substitutes. */
export function machinePath(env: NodeJS.ProcessEnv): string[] {
  return (env.PATH ?? '/usr/bin:/bin')
    .split(delimiter)
    .filter((entry) => entry !== hostsCommandsDir && !isSystemLinksDir(entry));
}

/** It begins with `#!`. */
function isScript(file: string): boolean {
  let descriptor: number | undefined;
  try {
    accessSync(file, constants.X_OK);
    descriptor = openSync(file, 'r');
    const start = Buffer.alloc(2);
    return readSync(descriptor, start, 0, 2, 0) === 2 && start.toString('latin1') === '#!';
  } catch {
    return false;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
