/**
 * Waiting for roles by asking them, with a limit; a process that dies while it is waited for ends the wait with the end
 * of its log.
 */
import { statfsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { LabError } from '../../base/errors.js';
import { LineTail } from '../../host/live/line-tail.js';
import type { Lab } from '../plan/plan.js';
import { readPidFile } from './pid-file.js';
import type { PlannedRole } from '../plan/plan.js';
import { hostRoot, logFile, pidFile, stateDir } from '../state/state-dir.js';

export interface WaitOptions {
  readonly limitMs: number;
  /** What is waited for, for the message: `m1:9000 to answer`. */
  readonly what: string;
  /** Their death ends the wait. */
  readonly roles?: readonly PlannedRole[];
  readonly pollMs?: number;
}

const launchMarks = new WeakMap<PlannedRole, LineTail>();

/** What a role has logged since this process last launched it, or else the end of its log. */
export function loggedSinceLaunch(lab: Lab, role: PlannedRole): string {
  const mark = launchMarks.get(role);
  return mark?.peek() ?? new LineTail(logFile(lab.dir, role.id)).readLast(({ length }) => length > 500).join('\n');
}

export function markLog(lab: Lab, role: PlannedRole): void {
  launchMarks.set(role, LineTail.atEnd(logFile(lab.dir, role.id)));
}

/** Proving that a process is alive reads several files, which is too much for every poll of a start. */
const LIVENESS_MS = 200;

/** Resolves with the first result that is not undefined. Rejects LabError `ROLE_DIED`, `NOT_READY`. */
export async function waitFor<T>(lab: Lab, options: WaitOptions, look: () => Promise<T | undefined>): Promise<T> {
  const deadline = Date.now() + options.limitMs;
  let last: unknown;
  let livenessDue = 0;
  for (;;) {
    try {
      const result = await look();
      if (result !== undefined) return result;
      last = undefined;
    } catch (error) {
      last = error;
    }
    const now = Date.now();
    if (now >= Math.min(livenessDue, deadline)) {
      livenessDue = now + LIVENESS_MS;
      for (const role of options.roles ?? [])
        if (readPidFile(pidFile(lab.dir, role.id)).kind !== 'alive') throw roleDied(lab, role);
    }
    if (now >= deadline) {
      throw new LabError(
        'NOT_READY',
        `timed out after ${Math.round(options.limitMs / 1000)} s waiting for ` +
          `${options.what}${last instanceof Error ? `: ${last.message}` : ''}`,
        {
          remedy: `see \`halab status\` and the logs in ${stateDir(lab.dir).logsDir}`,
          ...(last === undefined ? {} : { cause: last }),
        },
      );
    }
    await sleep(options.pollMs ?? 20);
  }
}

export function roleDied(lab: Lab, role: PlannedRole): LabError {
  const path = logFile(lab.dir, role.id);
  // Of a full disk no log can tell.
  const why =
    lastError(loggedSinceLaunch(lab, role)) ??
    (statfsSync(lab.dir).bavail === 0 ? `${lab.dir}: no space left on the disk` : undefined);
  return new LabError(
    'ROLE_DIED',
    `${role.id} exited during startup${why === undefined ? ' and logged no error' : `: ${why}`}`,
    {
      remedy: `See its log, ${path}. The root directory of ${role.host} is ${hostRoot(lab.dir, role.host)}`,
      data: { role: role.id },
    },
  );
}

const STAMPED = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/;
/** Of a message of many lines, so many are told; the log has the rest. */
const MAX_LINES = 8;

/** The last error in a part of a log, without its stamp, with the lines that belong to it. */
export function lastError(text: string): string | undefined {
  // Without the frames of a JVM's stack traces.
  const lines = text
    .replace(/^\t.*\n/gm, '')
    .trimEnd()
    .split('\n')
    .slice(-40);
  let at = lines.findLastIndex((line) => STAMPED.test(line) && / (ERROR|FATAL) /.test(line));
  // What is not a role's own word: Node's, the shell's.
  const lastRecord = lines.findLastIndex((line) => STAMPED.test(line));
  if (at < 0)
    at = lines.findLastIndex((line, index) => index > lastRecord && /^\S.*(Error|error|cannot|missing)/.test(line));
  if (at < 0) return lastRecord === lines.length - 1 || lines.at(-1) === '' ? undefined : lines.at(-1);
  const end = lines.findIndex((line, index) => index > at && (STAMPED.test(line) || index >= at + MAX_LINES));
  return lines
    .slice(at, end < 0 ? undefined : end)
    .join('\n')
    .replace(/^\S+ \S+ (ERROR|FATAL)\s+\S+: /, '')
    .replace(/^\S+ \S+ \[myid:\d*\] - ERROR \[.*?\] - /, '')
    .replace(/^Exiting with status \d+: /, '');
}
