/** Names the known bug that explains a run's lost writes. */
import { durationText } from '../base/duration.js';
import type { LossCause } from '../report/result.js';
import type { LostRepeat } from '../workload/durable.js';
import { knownBugs } from './catalogue.js';
import { statusOf } from './releases.js';

const ID = 'mkdirs-not-synced';

/** Undefined unless some of `repeats` were acknowledged by a release that is known to have the bug. */
export function lossCauseOf(repeats: readonly LostRepeat[]): LossCause | undefined {
  const bug = repeats.length === 0 ? undefined : knownBugs().find(({ id }) => id === ID);
  const fitting = repeats.filter(({ release }) => bug !== undefined && statusOf(bug, release) === 'affected');
  if (fitting.length === 0) return undefined;
  const listed = (key: 'by' | 'release'): string => [...new Set(fitting.map((each) => each[key]))].join(' and ');
  const afterMs = Math.min(...fitting.map(({ repeatedAfterMs }) => repeatedAfterMs));
  return {
    bug: ID,
    writes: fitting.length,
    evidence:
      `Hadoop ${listed('release')} answers a repeated mkdirs from memory, before its edit is durable. ` +
      `${listed('by')} answered only the repeated call, and then made no write durable.`,
    exposed:
      'A client is exposed if it repeats a mkdirs that is still waiting for the journal, or creates the same ' +
      `directory as another client. halab's writer repeated its call after ${durationText(afterMs, 1)}. ` +
      "Hadoop's client does so after ipc.client.rpc-timeout.ms; with the default timeouts, the active aborts first.",
  };
}
