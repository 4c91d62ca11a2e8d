/** The daemons of the exercise's cluster, and the lines that start and stop them. */
import { execa } from 'execa';
import type { Lab } from '../../cluster/plan/plan.js';
import { shellEnvironment } from '../../cluster/process/environment.js';
import { TASK_MARK } from '../../cluster/process/strays.js';
import { hostRoot } from '../../cluster/state/state-dir.js';
import { HOSTS } from '../live/lesson.js';
import type { Values } from '../mistakes/procedure.js';

/** In the order in which they depend on each other. */
export const KINDS = ['zookeeper', 'journalnode', 'namenode', 'zkfc', 'datanode'] as const;
export type Kind = (typeof KINDS)[number];

export interface Daemon {
  readonly kind: Kind;
  readonly host: string;
}

export const daemonsOf = ({ first, second }: Values): readonly Daemon[] =>
  KINDS.flatMap((kind) =>
    (kind === 'namenode' || kind === 'zkfc' ? [first, second] : HOSTS).map((host) => ({ kind, host })),
  );

export const controlLine = (action: 'start' | 'stop', kind: Kind): string =>
  kind === 'zookeeper' ? `zkServer.sh ${action}` : `hdfs --daemon ${action} ${kind}`;

export interface Ran {
  readonly hasPassed: boolean;
  readonly out: string;
  readonly err: string;
}

/** A client without an active NameNode would retry for minutes. */
const LINE_LIMIT_MS = 30_000;

/** Runs a line as if the learner had typed it on the host. */
export async function runOn(lab: Lab, host: string, line: string): Promise<Ran> {
  const { failed, stdout, stderr } = await execa('bash', ['-c', line], {
    cwd: hostRoot(lab.dir, host),
    env: { ...shellEnvironment(lab, host), ...TASK_MARK },
    extendEnv: false,
    stdin: 'ignore',
    stripFinalNewline: false,
    timeout: LINE_LIMIT_MS,
    reject: false,
    // The learner's Ctrl-C is not meant for it.
    detached: true,
  });
  return { hasPassed: !failed, out: stdout, err: stderr };
}

/** Tries to start every daemon, as a restart of the hosts would. Those that fail leave their errors in their logs. */
export async function startDaemons(lab: Lab, values: Values, signal: AbortSignal | undefined): Promise<void> {
  const waves = Map.groupBy(daemonsOf(values), ({ kind }) => kind);
  for (const wave of waves.values())
    if (!signal?.aborted) await Promise.all(wave.map(({ host, kind }) => runOn(lab, host, controlLine('start', kind))));
}
