/** Runs a command of a live arena so that a signal ends it with all that it started, except the lab's own daemons. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { setImmediate as afterPolling, setTimeout as delay } from 'node:timers/promises';
import { LabError, messageOf } from '../base/errors.js';
import { send } from '../cluster/process/control.js';
import { guardLab } from '../cluster/process/guard.js';
import { machinePs } from '../cluster/process/processes.js';
import { markedProcesses } from '../cluster/process/strays.js';
import { exitCodeOfChild } from '../host/live/index.js';
import type { CommandOptions, CommandResult, OnOutput } from './arena.js';

/** How long to read on after the exit, if a background process keeps the output open. */
const DRAIN_MS = 100;
const KEPT_CHARACTERS = 2 ** 20;

/** Resolves when the command itself has exited, also after an abort. Rejects LabError `EXEC_FAILED`. */
export async function runAbortable(
  [file = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  { signal, stdin = '', onOutput }: CommandOptions & { readonly signal: AbortSignal },
): Promise<CommandResult> {
  signal.throwIfAborted();
  const task = randomUUID();
  // The guard starts first, because this process can be killed as soon as the command runs.
  const guard = guardLab(env.HALAB_DIR ?? '', 'task', env);
  guard.add(task);
  const child = spawn(file, args, { env: { ...env, HALAB_TASK: task }, detached: true });
  const { pid } = child;
  if (pid === undefined) {
    guard.dismiss();
    const [cause] = await once(child, 'error');
    throw new LabError('EXEC_FAILED', `cannot run ${file}: ${messageOf(cause)}`, {
      remedy: 'Specify a command from lab/bin, or one that is installed on this machine.',
    });
  }
  let hasExited = false;
  let isOver = false;
  const remaining = (): readonly number[] => {
    const pids = isOver ? [] : [...markedProcesses(task), ...(!hasExited || hasOrphans(pid) ? [-pid] : [])];
    isOver = pids.length === 0;
    return pids;
  };
  signal.addEventListener('abort', () => {
    for (const each of remaining().toReversed()) send(each, 'SIGKILL');
    // One outside the process group may have forked since it was listed.
    if (!isOver) for (const each of markedProcesses(task)) send(each, 'SIGKILL');
    guard.dismiss();
    child.stdout.destroy();
    child.stderr.destroy();
  });
  child.stdin.on('error', () => {}).end(stdin);
  const [stdout, stderr] = [tailOf(child.stdout, onOutput), tailOf(child.stderr, onOutput)];
  const closed = new Promise((resolve) => child.once('close', resolve));
  await once(child, 'exit');
  hasExited = true;
  await Promise.race([closed, delay(DRAIN_MS).then(() => afterPolling())]);
  return {
    exitCode: exitCodeOfChild({ exitCode: child.exitCode, signal: child.signalCode }),
    stdout: stdout(),
    stderr: stderr(),
    hasBackgroundProcesses: () => remaining().length > 0,
  };
}

/** Whether the group of a leader that has exited still has members. If it has a leader again, its id was reused. */
function hasOrphans(group: number): boolean {
  const members = machinePs(['-A', '-o', 'pid=', '-o', 'pgid=', '-o', 'stat='])
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .flatMap(([pid, pgid, state]) => (Number(pgid) === group && !state?.startsWith('Z') ? Number(pid) : []));
  return members.length > 0 && !members.includes(group);
}

function tailOf(stream: Readable, onOutput: OnOutput | undefined): () => string {
  let text = '';
  stream.setEncoding('utf8').on('data', (piece: string) => {
    text = (text + piece).slice(-KEPT_CHARACTERS);
    onOutput?.(piece);
  });
  return () => text.replace(/\r?\n$/, '');
}
