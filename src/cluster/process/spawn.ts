/** Starts a process that outlives its parent and appends its output to a log, which execa cannot do. */
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import { LabError } from '../../base/errors.js';
import { holdInspector } from './inspector.js';

interface Detached {
  readonly pid: number;
  /** With `stdin: 'pipe'`. It does not keep this process alive. */
  readonly stdin: Socket | undefined;
}

/** Throws LabError `LAUNCH_FAILED`. */
export function spawnDetached(
  executable: string,
  args: readonly string[],
  { env, log, stdin = 'ignore' }: { env: NodeJS.ProcessEnv; log: string; stdin?: 'ignore' | 'pipe' },
): Detached {
  mkdirSync(dirname(log), { recursive: true });
  const output = openSync(log, 'a');
  // A ZKFC that a confined shell has started needs its inspector to fence.
  const held = [holdInspector(env.HALAB_INSPECTOR) ?? []].flat();
  try {
    const child = spawn(executable, args, { detached: true, stdio: [stdin, output, output, ...held], env, cwd: '/' });
    // A failed spawn shows in the pid. Its error event would be unhandled.
    child.on('error', () => {}).unref();
    if (child.pid === undefined)
      throw new LabError('LAUNCH_FAILED', `cannot start ${executable}`, {
        remedy: 'Check the available memory and the process limit (ulimit -u).',
      });
    return { pid: child.pid, stdin: (child.stdin as Socket | null)?.on('error', () => {}).unref() };
  } finally {
    for (const fd of [output, ...held]) closeSync(fd);
  }
}
