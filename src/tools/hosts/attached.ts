/** Runs a program on this process's terminal. Loading execa would take longer than many such programs do. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { exitCodeOfChild } from '../../host/live/exec.js';

/** When one of these ends this process, the program gets SIGTERM. */
const ENDING_SIGNALS = ['SIGHUP', 'SIGTERM', 'SIGQUIT', 'SIGALRM', 'SIGUSR2'] as const;

/** Resolves with the exit code, as a shell reports it. Rejects with Node's error if the program cannot be started. */
export async function runAttached(file: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  // Ctrl-C reaches the program itself.
  process.on('SIGINT', () => {});
  const child = spawn(file, args, { env, stdio: 'inherit' });
  const stop = (): void => void child.kill();
  process.on('exit', stop);
  for (const signal of ENDING_SIGNALS)
    process.once(signal, () => {
      stop();
      process.kill(process.pid, signal);
    });
  await once(child, 'exit');
  return exitCodeOfChild({ exitCode: child.exitCode, signal: child.signalCode });
}
