/**
 * What the operating system knows of a process: whether it is the one that was started (a pid alone is reused), whether
 * it is stopped by SIGSTOP, how long it runs, how much memory is its own. Linux from /proc, elsewhere from ps, called
 * in place: a pid file is read where nobody can wait, and most programs of the lab would load execa for nothing else.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { orElse } from '../../base/or-else.js';
import { procStat } from '../../host/live/proc-stat.js';

export interface ProcessFacts {
  /** Something that differs between two processes that had the same pid. */
  readonly birth: string;
  readonly paused: boolean;
  readonly uptimeMs: number | undefined;
}

/** In a lab's shell, `ps` on the PATH is the lab's substitute. */
const MACHINE_PS = '/bin/ps';

/** In another locale, ps replaces the characters beyond ASCII. */
const UTF8_LOCALE = existsSync('/usr/share/locale/en_US.UTF-8') ? 'en_US.UTF-8' : 'C.UTF-8';

const onLinux = process.platform === 'linux';
/** USER_HZ: what /proc counts in, 100 on every Linux that Node runs on. */
const TICKS_PER_SECOND = 100;

/** Undefined if there is no such process, or only its zombie is left. */
export function processFacts(pid: number): ProcessFacts | undefined {
  return onLinux ? fromProc(pid) : fromPs(pid);
}

function fromProc(pid: number): ProcessFacts | undefined {
  const stat = procStat(pid);
  if (stat === undefined || stat.over) return undefined;
  const startTicks = Number(stat.startTicks);
  const uptimeSeconds = Number(readFileSync('/proc/uptime', 'utf8').split(' ')[0]);
  return {
    birth: String(startTicks),
    paused: stat.state === 'T' || stat.state === 't',
    uptimeMs: Math.max(0, Math.round((uptimeSeconds - startTicks / TICKS_PER_SECOND) * 1000)),
  };
}

function fromPs(pid: number): ProcessFacts | undefined {
  // In FreeBSD's ps, a header extends to the end of its option.
  const line = machinePs(['-o', 'stat=', '-o', 'lstart=', '-p', String(pid)]).trim();
  const match = /^(\S+)\s+(.+)$/.exec(line);
  if (match === null || match[1]!.startsWith('Z')) return undefined;
  const started = Date.parse(`${match[2]!} UTC`);
  return {
    birth: match[2]!,
    paused: match[1]!.startsWith('T'),
    uptimeMs: Number.isNaN(started) ? undefined : Math.max(0, Date.now() - started),
  };
}

/** Each word ends with a NUL. ps prints blanks instead, so there only an option or a path begins a new word. */
export function commandLineOf(pid: number): string {
  if (onLinux) return orElse(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '');
  return machinePs(['-ww', '-o', 'command=', '-p', String(pid)]).replace(/ (?=[-/])|\n$/g, '\0');
}

/** The output of ps. Empty if it selects no process. */
export function machinePs(args: readonly string[]): string {
  const env = { ...process.env, LC_ALL: undefined, LC_CTYPE: UTF8_LOCALE, LC_TIME: 'C', LANG: 'C', TZ: 'UTC0' };
  return spawnSync(MACHINE_PS, args, { encoding: 'utf8', env, maxBuffer: 2 ** 28 }).stdout ?? '';
}

/**
 * Proportional set size in KiB: what shared pages cost is divided among those who share. Undefined where it cannot be
 * had.
 */
export function pssKb(pid: number): number | undefined {
  if (!onLinux) return undefined;
  try {
    const match = /^Pss:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'));
    return match === null ? undefined : Number(match[1]);
  } catch {
    return undefined;
  }
}
