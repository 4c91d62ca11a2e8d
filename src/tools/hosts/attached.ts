/** Runs a program on this process's terminal. Loading execa would take longer than many such programs do. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { exitCodeOfChild } from '../../host/live/exec.js';

const ENDING_SIGNALS = ['SIGHUP', 'SIGTERM', 'SIGQUIT', 'SIGALRM', 'SIGUSR2'] as const;

/**
 * Resolves with the exit code, as a shell reports it. Rejects with Node's error if the program cannot be started. If
 * this process ends first, the program gets SIGTERM.
 */
export async function runAttached(file: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  // Ctrl-C reaches the program itself.
  process.on('SIGINT', () => {});
  const child = spawn(file, args, { env, stdio: 'inherit' });
  const stop = (): void => void child.kill();
  const endBy = (signal: NodeJS.Signals): void => {
    if (process.listenerCount(signal) > 1) return;
    stop();
    process.off(signal, endBy).kill(process.pid, signal);
  };
  process.on('exit', stop);
  for (const signal of ENDING_SIGNALS) process.on(signal, endBy);
  try {
    await once(child, 'exit');
    return exitCodeOfChild({ exitCode: child.exitCode, signal: child.signalCode });
  } finally {
    process.off('exit', stop);
    for (const signal of ENDING_SIGNALS) process.off(signal, endBy);
  }
}
