/** Job control for the dashboard: a lab shell in the foreground, and Ctrl-Z. The painter has released the terminal. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { printableLine } from '../../base/printable.js';
import { openLab } from '../../cluster/lab.js';
import { commandsDir } from '../../cluster/process/environment.js';
import { print } from '../shared/terminal.js';

/**
 * Runs its arguments as a foreground job, which Node cannot do. The terminal's signals then reach neither the dashboard
 * nor npm, and sh takes the terminal back however the job ends. A job that Ctrl-Z stops is continued.
 */
const AS_FOREGROUND_JOB = `
trap : INT QUIT
set -m
finish() { kill -0 %1 2>/dev/null || exit "$1"; fg >/dev/null; finish $?; }
"$@"
finish $?`;

/** Node reads the terminal's size only on this signal, which has meanwhile gone to another job. */
const refreshSize = (): void => void process.kill(process.pid, 'SIGWINCH');

/** Resolves with the shell's exit code. */
export async function runLabShell(host: string, dir: string): Promise<number> {
  // `halab shell` would create a lab in place of one that has been removed.
  openLab({ dir, name: undefined });
  print(printableLine(`Shell on ${host}. Type exit or press Ctrl-D to return to the dashboard.`));
  const command = [process.execPath, join(commandsDir, 'halab'), 'shell', '--dir', dir, host];
  // Bash prints its prompt to standard error, which the dashboard does not need to be a terminal.
  const child = spawn('/bin/sh', ['-c', AS_FOREGROUND_JOB, 'halab', ...command], { stdio: [0, 1, 1] });
  await once(child, 'exit');
  refreshSize();
  return child.exitCode ?? 1;
}

/** Stops the whole job, which includes npm but no role. Resolves in the foreground, or once `signal` has aborted. */
export async function suspendJob(signal: AbortSignal): Promise<void> {
  const modes = spawnSync('stty', ['-g'], { stdio: [0, 'pipe', 'ignore'], encoding: 'utf8' });
  process.kill(0, 'SIGTSTP');
  // `kill %1` continues the job with SIGTERM pending. Node delivers that between two turns of its event loop.
  await setImmediate();
  await setImmediate();
  if (signal.aborted) return;
  // After `bg`, setting the terminal's modes stops the job again until `fg`.
  if (modes.status === 0) await once(spawn('stty', [modes.stdout.trim()], { stdio: [0, 'ignore', 'ignore'] }), 'exit');
  refreshSize();
}
