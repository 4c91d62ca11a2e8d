/** The local file system of a command that came by ssh or `docker exec`. It only reads the machine's files. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isWithin, staysInside } from '../../../cluster/directory/ownership.js';
import { isPresent } from '../../../cluster/state/is-present.js';
import { onHost } from '../../shared/on-host.js';
import { CommandFault } from './fault.js';
import type { FileSystem } from './file-systems.js';
import { thisMachine } from './local-disk.js';
import { mappedCalls, type Use } from './mapped-disk.js';

export function remoteDisk(labDir: string, env: NodeJS.ProcessEnv): FileSystem {
  /** Sources that `locate` has resolved. Resolving each of their files would cost a process. */
  const sources: string[] = [];
  const toRead = (path: string): string =>
    sources.some((source) => isWithin(source, path)) ? path : onHost(path, 'read', env);

  function onDisk(path: string, use: Use): string {
    if (staysInside(labDir, path)) return path;
    if (use === 'read') return toRead(path);
    const target = onHost(path, use === 'unlink' ? 'unlink' : 'write', env);
    // A device such as /dev/stdout keeps its path, and can only be written to.
    const isAllowed = staysInside(labDir, target)
      ? use === 'create' || isPresent(target) || !existsSync(toRead(path))
      : use === 'create' && existsSync(target);
    if (isAllowed) return target;
    throw new CommandFault(`${path} is your machine's, so a command on ${env.HALAB_HOST} cannot change it`);
  }

  return {
    ...thisMachine,
    ...mappedCalls(onDisk),
    isMachines: (path) => !staysInside(labDir, onDisk(path, 'read')),
    locate(word, access): string {
      if (/^file:/i.test(word)) return word;
      const path = onHost(word, access, env);
      if (access === 'read') sources.push(resolve(path));
      return path;
    },
  };
}
