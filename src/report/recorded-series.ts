/** Finds the other rounds of a recorded `kill-active --rounds N`. */
import { listRuns } from '../recorder/runs.js';
import type { RunResult } from './result.js';
import { rowOf, seriesOf, type Series } from './rounds.js';

export interface RecordedSeries extends Series {
  /** The ids of the rounds whose recordings still exist, oldest first. */
  readonly recordings: readonly string[];
}

/** Undefined unless `run` is one of several rounds, of which at least one has ended. */
export function readSeries(runsDir: string, { round: own }: RunResult): RecordedSeries | undefined {
  if (own === undefined) return undefined;
  const members = listRuns(runsDir)
    .flatMap((run) => {
      const round = 'file' in run ? run.file.meta.round : undefined;
      return 'file' in run && round?.series === own.series ? { id: run.id, round, result: run.file.result } : [];
    })
    .toSorted((a, b) => a.round.number - b.round.number);
  const last = members.at(-1);
  if (last === undefined) return undefined;
  // The recorder keeps the result as it was handed over.
  const result = last.result as RunResult | undefined;
  const client = result?.interrupted || result?.steps.length === 0 ? undefined : result?.client;
  const rows = [...last.round.earlier, ...(result && client ? [rowOf({ ...result, client }, last.round.from)] : [])];
  return rows.length === 0 ? undefined : { ...seriesOf(rows, own.of), recordings: members.map(({ id }) => id) };
}
