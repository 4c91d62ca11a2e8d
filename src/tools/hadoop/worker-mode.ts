/**
 * What start-dfs.sh, stop-dfs.sh and `hdfs --workers` share. Hadoop's scripts run one ssh for each host in the
 * background, print all its output behind the host's name, and ignore its exit code.
 */
import { printableLine } from '../../base/printable.js';
import { hostReached } from '../../cluster/by-hand/follow.js';
import type { WorkerList } from '../../cluster/by-hand/workers.js';
import type { Here } from '../../cluster/here.js';
import type { PlannedHost } from '../../cluster/plan/plan.js';
import type { Spoken } from '../daemon/daemon.js';
import { print } from '../shared/terminal.js';

export interface Reached {
  /** As it was written. */
  readonly name: string;
  /** Undefined if the lab has no such host. */
  readonly host: PlannedHost | undefined;
}

/** A host that has several of the names is reached once, by the first. */
export function hostsReached({ lab, host: from }: Here, names: readonly string[]): readonly Reached[] {
  const all = names.map((name) => ({ name, host: hostReached(lab.plan, from, name) }));
  return all.filter(({ host }, index) => !host || all.findIndex((other) => other.host?.name === host.name) === index);
}

export function printFrom(name: string, { out, error }: Pick<Spoken, 'out' | 'error'>): void {
  for (const line of [...out, ...error]) print(`${printableLine(name)}: ${line}`);
}

export const unresolved = (name: string): Spoken => ({
  code: 255,
  out: [],
  error: [`ssh: Could not resolve hostname ${printableLine(name)}: Name or service not known`],
});

/** The lines that the scripts print on standard error when they read this list. */
export function warningsOf({ file, variable, names }: WorkerList): readonly string[] {
  return [
    variable === 'HADOOP_SLAVES' &&
      'WARNING: HADOOP_SLAVES has been replaced by HADOOP_WORKERS. Using value of HADOOP_SLAVES.',
    variable === undefined &&
      file === 'slaves' &&
      "WARNING: 'slaves' file has been deprecated. Please use 'workers' file instead.",
    names === undefined && `sed: can't read ${printableLine(file)}: No such file or directory`,
  ].filter((line) => line !== false);
}
