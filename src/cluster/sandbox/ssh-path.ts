/** Which `ssh` a lab's processes find: the lab's stand-in, or a script of the user's that comes first in the PATH. */
import { accessSync, closeSync, constants, existsSync, openSync, readSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { packageRoot } from '../../config/package-root.js';
import { isSystemLinksDir } from './system-links.js';

/** lab/hosts-bin: commands between the hosts of a lab. */
export const hostsCommandsDir = join(packageRoot, 'lab', 'hosts-bin');

/** The PATH of a shell and of a fence script. The lab's ssh decides whether to call a script of the user's. */
export const pathBetweenHosts = (env: NodeJS.ProcessEnv = process.env): string =>
  [hostsCommandsDir, ...machinePath(env)].join(delimiter);

/** The PATH of the user's own ssh script, which may hand over to the next ssh in it. That is the lab's. */
export function pathOfOwnSsh(env: NodeJS.ProcessEnv): string {
  const path = machinePath(env);
  const own = ownSsh(env);
  path.splice(path.findIndex((entry) => join(entry, 'ssh') === own) + 1, 0, hostsCommandsDir);
  return path.join(delimiter);
}

/** The first `ssh` in the PATH apart from the lab's, if it is a script. */
export function ownSsh(env: NodeJS.ProcessEnv): string | undefined {
  const first = machinePath(env)
    .map((entry) => join(entry, 'ssh'))
    .find((file) => existsSync(file));
  return first !== undefined && isScript(first) ? first : undefined;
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
