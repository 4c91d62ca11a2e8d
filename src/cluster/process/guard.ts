/**
 * Cleans up after a command that dies without doing so itself, as after SIGKILL. A small shell waits on a pipe from the
 * command. If the pipe closes before the command has dismissed it, the shell runs tools/daemon/cleanup.ts.
 */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { packageRoot } from '../../config/package-root.js';

/**
 * `stop`: stop the roles that were added. `down`: stop the whole lab. `wipe`: also remove it. `task`: kill the
 * processes of the commands that were added.
 */
export const CLEANUPS = ['stop', 'down', 'wipe', 'task'] as const;
export type Cleanup = (typeof CLEANUPS)[number];

export interface Guard {
  /** Adds a role for `stop`, or a command's mark for `task`. */
  add(id: string): void;
  dismiss(): void;
  /** Cleans up now, as if the command had died. */
  trigger(): void;
}

/** Collects the lines as further arguments. An empty line dismisses it. */
const WAIT = 'while IFS= read -r line; do [ -n "$line" ] || exit 0; set -- "$@" "$line"; done; exec "$@"';

export function guardLab(dir: string, cleanup: Cleanup, env: NodeJS.ProcessEnv): Guard {
  const program = join(packageRoot, 'dist', 'bundle', 'cleanup.js');
  // Its own session keeps a terminal's signals from it. Without these variables it is not one of the lab's processes.
  const child = spawn('/bin/sh', ['-c', WAIT, 'halab-guard', process.execPath, program, cleanup, dir], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...env, NODE_EXTRA_CA_CERTS: undefined, HALAB_HOST: undefined, HALAB_ID: undefined, HALAB_TASK: undefined },
    cwd: '/',
  });
  // If it cannot start, the command still cleans up after everything but SIGKILL.
  child.on('error', () => {});
  child.stdin.on('error', () => {});
  child.unref();
  (child.stdin as Socket).unref();
  return {
    add: (id) => void child.stdin.write(`${id}\n`),
    dismiss: () => void child.stdin.end('\n'),
    trigger: () => void child.stdin.end(),
  };
}
