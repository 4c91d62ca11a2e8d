/** Observes an exercise's cluster: which daemons work, what they logged, and whether clients get the files. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lab } from '../../cluster/plan/plan.js';
import { probeLab } from '../../cluster/probe.js';
import { lastLaunchOn, type LogLine } from '../../cluster/process/logs.js';
import type { RoleStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { isServing } from '../live/facts.js';
import { HOSTS } from '../live/lesson.js';
import { reopened } from './build.js';
import { type Daemon, daemonsOf, runOn } from './daemons.js';
import type { Exercise } from './exercise.js';

export interface DaemonState extends Daemon {
  readonly isRunning: boolean;
  /** It also does its job. For a ZKFC, that includes an active NameNode. */
  readonly isWell: boolean;
  readonly role: RoleStatus | undefined;
}

/** The time that daemons get after a start to hold an election, to register or to leave safe mode. */
const SETTLE_MS = 15_000;
const PROBE_MS = 5000;
const POLL_MS = 250;

async function statesOf(lab: Lab, { correct }: Exercise): Promise<readonly DaemonState[]> {
  const roles = rolesOf(await probeLab(reopened(lab), { timeoutMs: PROBE_MS, memory: false }));
  const hasActive = roles.some(({ haState }) => haState === 'ACTIVE');
  return daemonsOf(correct.values).map(({ kind, host }) => {
    const role = roles.find((each) => each.kind === kind && each.host === host && each.pid !== undefined);
    const isWell = role !== undefined && isServing(role, roles) && (kind !== 'zkfc' || hasActive);
    return { kind, host, role, isRunning: role !== undefined, isWell };
  });
}

/** The daemons of the first kind that is not well: those that are down, or else those that run. */
export function firstAiling(states: readonly DaemonState[]): readonly DaemonState[] {
  const kind = states.find(({ isWell }) => !isWell)?.kind;
  const ailing = states.filter((each) => each.kind === kind && !each.isWell);
  return ailing.every(({ isRunning }) => isRunning) ? ailing : ailing.filter(({ isRunning }) => !isRunning);
}

/** The state of every daemon, in their start order, once the cluster has had time to recover by itself. */
export async function settledStates(
  lab: Lab,
  exercise: Exercise,
  signal: AbortSignal,
): Promise<readonly DaemonState[]> {
  for (;;) {
    const states = await statesOf(lab, exercise);
    const isYoung = states.some(({ role }) => (role?.uptimeMs ?? Infinity) < SETTLE_MS);
    if (!isYoung || firstAiling(states)[0]?.isRunning !== true) return states;
    await sleep(POLL_MS, undefined, { signal });
  }
}

export interface LastRun {
  /** The log's path, as the learner types it. */
  readonly log: string;
  readonly startedMs: number;
  /** Its last error, or else its last warning, with the record's further lines. */
  readonly complaint: readonly string[];
}

const LOG_LINES = 300;
const RECORD_LINES = 4;

export function lastRunOf(lab: Lab, { kind, host }: Daemon): LastRun {
  const { name, startedMs, lines } = lastLaunchOn(lab, { kind, host }, LOG_LINES);
  const last = (level: LogLine['level']): number =>
    lines.findLastIndex((line) => line.level === level && !line.continued && !line.text.includes('RECEIVED SIGNAL'));
  const at = last('error') >= 0 ? last('error') : last('warn');
  const end = lines.findIndex(({ continued }, index) => index > at && !continued);
  const record = at < 0 ? [] : lines.slice(at, end < 0 ? undefined : end).slice(0, RECORD_LINES);
  const log = `/opt/${kind === 'zookeeper' ? kind : 'hadoop'}/logs/${name}`;
  return { log, startedMs, complaint: record.map(({ text }) => text.trim()) };
}

export const readLine = ({ data }: Exercise): string => `hdfs dfs -cat ${Object.keys(data).join(' ')}`;

const isApaches = (line: string): boolean => line !== '' && !line.startsWith('halab: ');

export interface FailedRead {
  readonly host: string;
  readonly complaint: readonly string[];
}

/** The hosts whose client does not get the contents that HDFS had. */
export async function failedReads(lab: Lab, exercise: Exercise): Promise<readonly FailedRead[]> {
  const expected = Object.values(exercise.data).join('');
  const reads = HOSTS.map(async (host): Promise<readonly FailedRead[]> => {
    const { out, err } = await runOn(reopened(lab), host, readLine(exercise));
    return out === expected ? [] : [{ host, complaint: err.split('\n').filter(isApaches).slice(0, 1) }];
  });
  return (await Promise.all(reads)).flat();
}
