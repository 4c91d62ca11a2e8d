/** A blank host's own disk, which is where `hdfs dfs` works while fs.defaultFS is the local file system. */
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { belowRoot } from '../../../base/below-root.js';
import { orElse } from '../../../base/or-else.js';
import { isWithin } from '../../../cluster/directory/ownership.js';
import { CommandFault } from './fault.js';
import type { FileSystem } from './file-systems.js';
import { thisMachine } from './local-disk.js';
import { mappedCalls } from './mapped-disk.js';

/** `directory` is the host's root. Calls reject CommandFault for a path that a link leads out of it. */
export function hostDisk(directory: string, cwd: string): FileSystem {
  const root = realpathSync(directory);
  const onDisk = (path: string): string => {
    const mapped = belowRoot(root, path);
    let existing = mapped;
    while (!isEntry(existing)) existing = dirname(existing);
    if (existsSync(existing) && isWithin(root, realpathSync(existing))) return mapped;
    throw new CommandFault(`${path} is behind a link that leaves this host's disk. Type a file:/// path.`);
  };
  const workingDirectory = (isWithin(root, cwd) && cwd.slice(root.length)) || '/';
  return {
    uri: thisMachine.uri,
    nameservice: undefined,
    host: root,
    newDirectory: thisMachine.newDirectory,
    workingDirectory,
    homeDirectory: workingDirectory,
    ...mappedCalls(onDisk),
  };
}

/** Unlike `existsSync`, it counts a link whose target is missing. */
const isEntry = (path: string): boolean => orElse(() => lstatSync(path) !== undefined, false);
