import { execFileSync } from 'node:child_process';

/** A zombie counts as ended, because nothing may be there to reap it. */
export function isRunning(pid) {
  const table = execFileSync('ps', ['-A', '-o', 'pid=,stat='], { encoding: 'utf8' });
  return new RegExp(`^ *${Number(pid)} +[^Z ]`, 'm').test(table);
}
