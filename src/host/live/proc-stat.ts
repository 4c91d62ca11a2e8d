/** What /proc tells of a process: enough to know whether it is still the one that was started. Linux only. */
import { readFileSync, readdirSync } from 'node:fs';
import { parseStat, type StatFields } from '../../base/stat-fields.js';

export interface ProcStat extends StatFields {
  /**
   * Killed, not yet fetched by its parent, which may take its time, and its last thread is gone: it holds no lock and
   * no port any more.
   */
  readonly over: boolean;
}

/** Undefined where there is no /proc, or no such process. */
export function procStat(pid: number): ProcStat | undefined {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return undefined;
  }
  const fields = parseStat(stat);
  return { ...fields, over: (fields.state === 'Z' || fields.state === 'X') && threadsOf(pid) <= 1 };
}

function threadsOf(pid: number): number {
  try {
    return readdirSync(`/proc/${pid}/task`).length;
  } catch {
    return 0;
  }
}
