/** Runs the command of a client test, one run at a time, each in a process group of its own. */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { LabError, messageOf } from '../base/errors.js';
import type { CommandRun } from '../report/client-test.js';

/** A longer timer would fire at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;
const TAIL_BYTES = 8192;
/** How long to read on after a run's exit, if a process outside its group keeps the output open. */
const DRAIN_MS = 100;
/** Reads the id of the current process group, or an empty line for none, and kills that group when its input closes. */
const GUARD = 'while read -r line; do group=$line; done; [ -z "$group" ] || kill -s KILL -- "-$group"';

export class CommandRunner {
  readonly #command: readonly string[];
  readonly #timeoutMs: number;
  /** Outlives this process, so that SIGKILL leaves no run behind, even one that has cleared its environment. */
  readonly #guard = spawn('/bin/sh', ['-c', GUARD, 'halab-command-guard'], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: {},
    cwd: '/',
  });
  #group: number | undefined;

  constructor(command: readonly string[], timeoutMs: number) {
    this.#command = command;
    this.#timeoutMs = Math.min(timeoutMs, LONGEST_TIMER_MS);
    // Without its guard, a run is still stopped in every case but SIGKILL.
    this.#guard.on('error', () => {});
    this.#guard.stdin.on('error', () => {});
  }

  /** Resolves when the command has exited and its process group is killed. Rejects LabError `EXEC_FAILED`. */
  async run(env: NodeJS.ProcessEnv): Promise<CommandRun> {
    const startMs = performance.now();
    const child = await this.#start(env);
    let tail: Buffer = Buffer.alloc(0);
    const keep = (chunk: Buffer): void => {
      tail = Buffer.concat([tail, chunk]).subarray(-TAIL_BYTES);
    };
    child.stdout.on('data', keep);
    child.stderr.on('data', keep);
    const closed = new Promise((resolve) => child.once('close', resolve));
    let timedOut = false;
    const timer = setTimeout(() => {
      timedOut = true;
      this.#killGroup();
    }, this.#timeoutMs);
    await once(child, 'exit');
    clearTimeout(timer);
    this.#killGroup();
    const endMs = performance.now();
    await Promise.race([closed, delay(DRAIN_MS)]);
    child.stdout.destroy();
    child.stderr.destroy();
    const { exitCode, signalCode: signal } = child;
    return { startMs, endMs, exitCode, signal, timedOut, output: tail.toString() };
  }

  /** Kills the current run and ends the guard. */
  close(): void {
    this.#killGroup();
    this.#guard.stdin.end();
  }

  async #start(env: NodeJS.ProcessEnv): Promise<ChildProcessByStdio<null, Readable, Readable>> {
    const [program = '', ...args] = this.#command;
    try {
      const child = spawn(program, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
      this.#setGroup(child.pid);
      await once(child, 'spawn');
      return child;
    } catch (cause) {
      throw new LabError('EXEC_FAILED', `cannot run ${program}: ${messageOf(cause)}`, {
        remedy: "Give an executable file or a command in PATH. For shell syntax, use sh -c '...'.",
        cause,
      });
    }
  }

  #killGroup(): void {
    if (this.#group === undefined) return;
    try {
      process.kill(-this.#group, 'SIGKILL');
    } catch {
      // The group has no process left.
    }
    this.#setGroup(undefined);
  }

  #setGroup(group: number | undefined): void {
    this.#group = group;
    this.#guard.stdin.write(`${group ?? ''}\n`);
  }
}
