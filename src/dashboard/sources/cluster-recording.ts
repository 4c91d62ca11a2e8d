/** Records the transitions of a watched cluster as a run, for `halab show` and `halab dash --replay`. */
import { durationText } from '../../base/duration.js';
import { shellWord } from '../../base/shell-word.js';
import type { WatchTarget } from '../../observe/watch/target.js';
import type { Entry } from '../../recorder/entry.js';
import { openRecording } from '../../recorder/recording.js';
import type { RunMeta } from '../../recorder/run-file.js';
import type { RunResult } from '../../report/result.js';
import { PHASES, type FailoverTimes, type Failover } from '../../account/failover.js';
import { causeText } from '../../account/parts.js';
import type { History } from '../history/history.js';

export interface ClusterRecording {
  readonly id: string;
  add(entries: readonly Entry[], history: History): void;
  finish(): Promise<void>;
}

/** Polls are too coarse to time the phases of a failover. */
const NO_PHASES = Object.fromEntries(PHASES.map((phase) => [phase, undefined])) as FailoverTimes['phases'];

/** Rejects as `openRecording` does. */
export async function recordCluster(
  runsDir: string,
  { map, dir }: WatchTarget,
  pollMs: number,
  onTrouble: (message: string) => void,
): Promise<ClusterRecording> {
  const startedAtMs = Date.now();
  const meta: RunMeta = {
    drill: `watch-${map.name}`,
    title: `Cluster ${map.name}, watched read-only`,
    mode: 'live',
    profile: 'production',
    source: dir,
    startedAtMs,
    hosts: map.hosts.map(({ name, roles }) => ({ name, roles: roles.map(({ id, kind }) => ({ id, kind })) })),
    lesson: '',
    repeat: `halab dash --cluster ${shellWord(dir)}${map.nameservice && ` --ns ${shellWord(map.nameservice)}`}`,
  };
  const recording = await openRecording(runsDir, meta, { onTrouble });
  const failovers = new Map<number, Failover>();
  let active: string | undefined;
  return {
    id: recording.id,
    add(entries, history): void {
      for (const entry of entries) recording.append(entry);
      active = history.status.active;
      const last = history.services.get(map.nameservice)?.account.last;
      if (last === undefined) return;
      const { from, to, cause, beganMs, promotedMs } = last;
      const times = { totalMs: promotedMs - beganMs, phases: NO_PHASES };
      failovers.set(beganMs, { from, to, cause: causeText(cause), beganMs: beganMs - startedAtMs, times });
    },
    async finish(): Promise<void> {
      const result: RunResult = {
        ...meta,
        id: recording.id,
        durationMs: Date.now() - startedAtMs,
        // Kept for readers of the JSON. Reports show `watched` instead (report/outcome.ts).
        verdict: active === undefined ? 'failed' : 'passed',
        steps: [],
        expectations: [],
        violations: [],
        failovers: [...failovers.values()],
        client: undefined,
        explanation: [
          `At the last poll, ${active ?? 'no single NameNode'} was known to be active.`,
          `The cluster was polled every ${durationText(pollMs)}. Times are those of the polls.`,
          'For causes and exact times, run halab explain on the logs.',
        ],
      };
      await recording.finish(result);
      await recording.close();
    },
  };
}
