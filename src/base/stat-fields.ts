/** Parses a process's /proc/PID/stat. */

export interface StatFields {
  /** Field 2: the name of the executable. */
  readonly name: string;
  /** Field 4. */
  readonly ppid: number;
  /** Field 3: `R`, `S`, `T` (stopped), ... */
  readonly state: string;
  /** Field 22: clock ticks after boot when it started. */
  readonly startTicks: string;
}

export function parseStat(stat: string): StatFields {
  // The name may contain parentheses.
  const end = stat.lastIndexOf(')');
  const { 0: state = '', 1: ppid, 19: startTicks = '' } = stat.slice(end + 2).split(' ');
  return { name: stat.slice(stat.indexOf('(') + 1, end), state, ppid: Number(ppid), startTicks };
}
