/**
 * Node on a real machine as a Host: TCP, files, timers, child processes, a log of lines, events as NDJSON.
 * One per role, one role a process; also for command-line clients. Which role runs on it is `cli`'s affair.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { getHeapStatistics } from 'node:v8';
import { LabError } from '../../base/errors.js';
import { withExceptionBelow } from '../../base/java-exception.js';
import type { LabEvent } from '../../base/events.js';
import { SeededRandom } from '../../base/prng.js';
import type { Host } from '../host.js';
import type { AccountGuard } from './account-guard.js';
import { liveClock } from './clock.js';
import { liveDisk } from './disk.js';
import { DiskTrouble } from './disk-trouble.js';
import { eventAppender, eventLine } from './event-log.js';
import { createLiveExec } from './exec.js';
import { LiveFaults, type FaultSource } from './faults.js';
import { localNames } from './local-names.js';
import { lineLog, type LogLevel } from './log.js';
import { liveNet } from './net.js';
import { watchMachine } from './machine.js';
import { fileSink, type Sink } from './sink.js';

export interface LiveHostOptions {
  readonly id: string;
  /** The role's own address: connections to other loopback addresses leave from it. */
  readonly address?: string | undefined;
  /** The address that is tried first for `localhost`. Default: `address`. */
  readonly localhost?: string | undefined;
  /** Directory below which the role's absolute paths lie; absent: the machine's own. */
  readonly root?: string | undefined;
  /** Names that this lab knows, before the machine's resolver is asked. */
  readonly hosts?: ReadonlyMap<string, string> | undefined;
  /** Events are appended there as NDJSON. */
  readonly eventsFile?: string | undefined;
  readonly logFile?: string | undefined;
  /** `process.stderr`, for a role in the foreground. May stand beside `logFile`. */
  readonly logStream?: { write(text: string): unknown } | undefined;
  /** What children inherit; default: this process's own. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  /** Where it learns what is broken on purpose; absent: nothing ever is. */
  readonly faults?: FaultSource | undefined;
  /** Decides which accounts may connect to its listeners. Default: all. */
  readonly guard?: AccountGuard | undefined;
  /** Default `info`. */
  readonly logLevel?: LogLevel | undefined;
}

export interface LiveHost extends Host {
  /** Writes out the log lines gathered this turn. `exit` and the end of the process do it by themselves. */
  flush(): void;
}

export function createLiveHost(options: LiveHostOptions): LiveHost {
  const { id, logStream } = options;
  const logSinks: Sink[] = [];
  if (options.logFile !== undefined) logSinks.push(fileSink(options.logFile));
  // At once: a command asks and prints on the same stream, and that must not overtake what was logged before.
  if (logStream !== undefined) logSinks.push({ write: (line) => void logStream.write(`${line}\n`), flush() {} });
  const appendEvent = options.eventsFile === undefined ? undefined : eventAppender(options.eventsFile);
  const logged = { info: 0, warn: 0, error: 0 };
  const log = lineLog(id, options.logLevel ?? 'info', logSinks, liveClock.wallMs, logged);

  const flush = (): void => {
    for (const sink of logSinks) sink.flush();
  };

  // At once: an answer leaves before the turn is over, and what its receiver then tells must not be read first.
  const emit = (event: LabEvent): void => appendEvent?.(`${eventLine(event, liveClock.wallMs(), id)}\n`);

  // Nothing here is a secret: names that differ and waits that spread need no more than this.
  const word = (): number => Math.floor(Math.random() * 2 ** 32);
  const random = new SeededRandom((BigInt(word()) << 32n) | BigInt(word()), word() | 0);
  const faults =
    options.faults &&
    new LiveFaults({
      ...options.faults,
      env: options.env ?? process.env,
      role: id,
      log,
      random: random.fork(),
      applied: (version) => emit({ type: 'FaultsApplied', version }),
    });

  return Object.freeze<LiveHost>({
    id,
    // Log and events keep the machine's time, so that a lab's timeline stays one.
    clock: faults === undefined ? liveClock : { ...liveClock, wallMs: () => Date.now() + faults.clockOffsetMs },
    net: liveNet(options, faults),
    disk: liveDisk(options, faults && new DiskTrouble(faults)),
    random,
    log,
    exec: createLiveExec(options.env ?? process.env),
    emit,
    trace: undefined,
    holds: faults?.holds,
    isLocalName: options.hosts && localNames(options.hosts),
    memory() {
      const { heapUsed, heapTotal, external, rss: resident } = process.memoryUsage();
      return { heapUsed, heapTotal, external, resident, heapLimit: getHeapStatistics().heap_size_limit };
    },
    machine: watchMachine(logged),
    openFiles,
    exit(code, reason, cause) {
      log[code === 0 ? 'info' : 'error'](withExceptionBelow(`Exiting with status ${code}: ${reason}`, cause));
      emit({ type: 'RoleStopped', code, reason, ...(cause instanceof LabError ? { errorCode: cause.code } : {}) });
      flush();
      process.exit(code);
    },
    flush,
  });
}

/** As Linux tells it. */
function openFiles(): ReturnType<NonNullable<Host['openFiles']>> {
  try {
    const limit = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'latin1'))?.[1];
    // The listing itself has one open.
    return limit === undefined ? undefined : { count: readdirSync('/proc/self/fd').length - 1, limit: Number(limit) };
  } catch {
    return undefined;
  }
}
