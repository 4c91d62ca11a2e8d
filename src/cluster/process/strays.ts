/** Processes of labs, found by the lab's directory in their environment, with or without a pid file. */
import { realpathSync } from 'node:fs';
import { orElse } from '../../base/or-else.js';
import { labEnvironments, type LabVariables } from './process-environment.js';

/** Marks a command that a drill runs, so that it is stopped with the lab. */
export const TASK_MARK = { HALAB_TASK: '1' } as const;

/** A user's shells and commands in a lab are not among its processes: they have neither HALAB_ID nor the mark. */
export function labProcesses(): ReadonlyMap<number, LabVariables> {
  const isOwn = (env: LabVariables): boolean => env.HALAB_ID !== undefined || env.HALAB_TASK !== undefined;
  return new Map([...labEnvironments()].filter(([pid, env]) => pid !== process.pid && isOwn(env)));
}

/** Pids, ascending. */
export function strayProcesses(labDir: string): readonly number[] {
  return [...labProcesses()].flatMap(([pid, env]) => (isOfLab(env, labDir) ? [pid] : [])).sort((a, b) => a - b);
}

export function isOfLab(env: LabVariables | undefined, labDir: string): boolean {
  return env?.HALAB_DIR !== undefined && (env.HALAB_DIR === labDir || canonical(env.HALAB_DIR) === canonical(labDir));
}

/** The path without symbolic links, if it exists. */
export function canonical(path: string): string {
  return orElse(() => realpathSync(path), path);
}

/** A command's mark also finds the processes that have left its process group, as `timeout` and `setsid` do. */
export const markedProcesses = (task: string): readonly number[] =>
  [...labProcesses()].flatMap(([pid, env]) => (env.HALAB_TASK === task && env.HALAB_ID === undefined ? pid : []));
