/** `halab run [options] -- COMMAND`: a private lab for the lifetime of one command. */
import { isatty } from 'node:tty';
import { execa, type Result, type ResultPromise } from 'execa';
import { startLabWith } from '../../api/start-lab.js';
import { LabError, messageOf } from '../../base/errors.js';
import { labExists } from '../../cluster/lab.js';
import { TASK_MARK } from '../../cluster/process/strays.js';
import { exitCodeOfChild } from '../../host/live/index.js';
import { notice } from '../../tools/shared/terminal.js';
import { interruptible, SIGNALS } from '../interrupt.js';
import { shapeOf } from '../shape-options.js';
import type { RunDrillsOptions } from './run-drills.js';
import { secondsOf } from './up.js';

export interface RunCommandOptions extends Partial<RunDrillsOptions> {
  readonly startTimeout: string;
  readonly allowOtherUsers?: boolean;
  readonly skip?: readonly string[];
  readonly expectFail?: readonly string[];
}

const DRILL_OPTIONS = ['timeout', 'json', 'junit', 'skip', 'expectFail'] as const;
const NOT_FOUND = 127;
const NOT_EXECUTABLE = 126;

/** Resolves with the command's exit code. */
export async function runCommand(command: readonly string[], options: RunCommandOptions): Promise<number> {
  const { drill, topology, dir, allowOtherUsers, scripts: mode = 'stub' } = options;
  if (drill !== undefined) return (await import('./run-drills.js')).runDrills(command, { ...options, drill });
  const misplaced = DRILL_OPTIONS.find((name) => options[name] !== undefined);
  if (misplaced !== undefined)
    throw new LabError('USAGE', `--${misplaced === 'expectFail' ? 'expect-fail' : misplaced} requires --drill.`, {
      remedy: "Add --drill clients, or put the command's own options after --.",
    });
  const [file, ...args] = command;
  if (!file) throw new LabError('USAGE', 'Missing command.', { remedy: 'Use halab run -- COMMAND.' });
  const timeout = secondsOf(options.startTimeout, '--start-timeout');
  // The user's files keep their timers, and an existing lab its profile.
  const hasTimers = topology !== undefined || (dir !== undefined && labExists({ dir, name: undefined }));
  const profile = options.profile ?? (hasTimers ? undefined : 'fast');
  const onProgress = (text: string): void => notice(`halab: ${text}`);
  const lab = await interruptible((signal) =>
    startLabWith(
      { ...shapeOf(options), topology, profile, dir, allowOtherUsers, timeout, signal, onProgress },
      { mode },
    ),
  );
  let child: ResultPromise | undefined;
  // The command decides what a signal means. A terminal sends Ctrl-C to it directly.
  const forward = (signal: NodeJS.Signals): void => {
    if (signal !== 'SIGINT' || !isatty(0)) child?.kill(signal);
  };
  // The handlers precede the command, so that an early signal reaches it, and stay until the lab has stopped.
  for (const signal of SIGNALS) process.on(signal, forward);
  try {
    for (const warning of lab.warnings) notice(`halab: warning: ${warning}`);
    const env = { ...lab.env, ...TASK_MARK };
    child = execa(file, args, { env, extendEnv: false, stdio: 'inherit', reject: false, cleanup: false });
    return exitCodeOfRun(file, await child);
  } finally {
    await lab.stop();
    for (const signal of SIGNALS) process.off(signal, forward);
  }
}

function exitCodeOfRun(file: string, ended: Result): number {
  if (ended.exitCode !== undefined || ended.signal !== undefined) return exitCodeOfChild(ended);
  notice(`halab: cannot run ${file}: ${ended.code === 'ENOENT' ? 'command not found' : messageOf(ended.cause)}`);
  return ended.code === 'ENOENT' ? NOT_FOUND : NOT_EXECUTABLE;
}
