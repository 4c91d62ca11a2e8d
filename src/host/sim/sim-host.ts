/** A simulated process's Host: the machine's clock, network and disk, seen through one instance. */
import type { LabEvent, TraceEvent } from '../../base/events.js';
import { LabError } from '../../base/errors.js';
import type { Random } from '../../base/prng.js';
import type { Clock, Disk, Exec, Host, Log, Net, Timer } from '../host.js';
import type { Instance } from './instance.js';
import type { Kernel } from './kernel.js';

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** What a command that a role runs does: fencing scripts. Times are virtual. */
export interface CommandResult {
  readonly exitCode: number;
  readonly stdout?: readonly string[];
  readonly stderr?: readonly string[];
  readonly tookMs?: number;
}

export interface Command {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** `host`: of the process that runs it, through which it may reach others. */
export type RunCommand = (command: Command, by: Instance, host: Host) => CommandResult | Promise<CommandResult>;

export interface SimHostParts {
  readonly kernel: Kernel;
  readonly instance: Instance;
  readonly startWallMs: number;
  /** As in WorldOptions. */
  readonly turnMs: number;
  readonly net: Net;
  readonly disk: Disk;
  readonly random: Random;
  readonly runCommand: RunCommand;
  onEvent(event: LabEvent): void;
  onTrace(event: TraceEvent): void;
  onLog(level: LogLevel, message: string): void;
}

export function simHost(parts: SimHostParts): Host {
  const { kernel, instance } = parts;
  const random = kernel.random;
  /** As Node's: a millisecond at least, and never exact. Less would let a rest of a rounding error stop the time. */
  const late = (delayMs: number): number => Math.max(1, delayMs) + random.unit();
  const atTurnsEnd: (() => void)[] = [];
  const endTurn = (): void => {
    for (const callback of atTurnsEnd.splice(0)) instance.schedule(0, callback);
  };

  const clock: Clock = {
    nowMs: () => kernel.nowMs,
    wallMs: () => parts.startWallMs + Math.floor(kernel.nowMs) + instance.place.clockOffsetMs,
    // Time would end there, if nothing else is left to happen.
    after: (delayMs, callback): Timer =>
      delayMs === Infinity ? { cancel: () => {} } : instance.schedule(late(delayMs), callback),
    afterExactly: (delayMs, callback): Timer => instance.schedule(Math.max(1, delayMs), callback),
    every(periodMs, callback): Timer {
      let scheduled = instance.schedule(late(periodMs), tick);
      function tick(): void {
        scheduled = instance.schedule(late(periodMs), tick);
        callback();
      }
      return { cancel: () => scheduled.cancel() };
    },
    soon(callback): void {
      if (parts.turnMs === 0) instance.schedule(0, callback);
      else if (atTurnsEnd.push(callback) === 1) instance.schedule(parts.turnMs * random.unit(), endTurn);
    },
  };

  const exec: Exec = {
    run: ({ file, args, env, onStdout, onStderr, timeoutMs }) =>
      new Promise((resolve, reject) => {
        let over = false;
        const ended = ({ exitCode, stdout = [], stderr = [], tookMs = 5 }: CommandResult): void =>
          void instance.schedule(tookMs, () => {
            if (over) return;
            over = true;
            for (const line of stdout) onStdout(line);
            for (const line of stderr) onStderr(line);
            resolve({ exitCode });
          });
        instance.schedule(1, () => {
          if (timeoutMs !== undefined)
            instance.schedule(timeoutMs, () => {
              if (over) return;
              over = true;
              reject(new LabError('EXEC_TIMEOUT', `${file}: still running after ${timeoutMs} ms, killed`));
            });
          const result = parts.runCommand({ file, args, env }, instance, host);
          if (result instanceof Promise) result.then(ended, reject);
          else ended(result);
        });
      }),
  };

  const at =
    (level: LogLevel) =>
    (message: string): void => {
      if (!instance.dead) parts.onLog(level, message);
    };
  const log: Log = { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };

  const host = Object.freeze<Host>({
    id: instance.id,
    clock: Object.freeze(clock),
    net: parts.net,
    disk: parts.disk,
    random: parts.random,
    log: Object.freeze(log),
    exec: Object.freeze(exec),
    holds: instance.place.holds.viewFor(instance),
    emit: (event) => {
      if (!instance.dead) parts.onEvent(event);
    },
    trace: (event) => {
      if (!instance.dead) parts.onTrace(event);
    },
    exit(code, reason) {
      if (instance.dead) return;
      parts.onEvent({ type: 'RoleStopped', code, reason });
      instance.finish({ how: 'exit', code, reason });
    },
  });
  return host;
}
