/** Compares a simulated run of an incident's drill with the incident. */
import { durationText } from '../../base/duration.js';
import type { RunResult } from '../../report/result.js';
import type { Incident } from '../incident.js';

/** Reproduction is plain JSON data: `halab explain --drill FILE --json` prints it as `drill`. */
export interface Reproduction {
  /** True only if the drill injects every cause, and its run had the same symptoms and outcome as the incident. */
  readonly reproduced: boolean;
  /** `partly-reproduced` if the run met the drill's expectations, but the drill covers only part of the incident. */
  readonly outcome: 'reproduced' | 'partly-reproduced' | 'not-reproduced';
  /** The length of the simulated failover. Null without one. */
  readonly durationMs: number | null;
  /** What differed from the incident, in sentences. */
  readonly differences: readonly string[];
}

export const notReproduced = (reason: string): Reproduction => ({
  reproduced: false,
  outcome: 'not-reproduced',
  durationMs: null,
  differences: [`The drill could not be carried out: ${reason}`],
});

/** `omissions` are the parts of the incident that the drill does not attempt. */
export function compareOutcome(incident: Incident, result: RunResult, omissions: readonly string[]): Reproduction {
  if (result.verdict === 'broken') return notReproduced(result.error ?? 'unknown error');
  const [failover] = result.failovers;
  const failures = [
    ...result.expectations.filter(({ held }) => !held).map(({ text, detail }) => `Expected: ${text}. Seen: ${detail}`),
    ...result.violations.map(({ message }) => `An invariant was violated: ${message}`),
  ];
  const wasSame = incident.from === incident.to;
  if (failover !== undefined && incident.to !== null && wasSame !== (failover.from === failover.to))
    failures.push(
      wasSame
        ? 'In the logs the same NameNode became active again, but in the drill another one took over.'
        : 'In the logs another NameNode took over, but in the drill the same one became active again.',
    );
  const hasFailed = failures.length > 0 || result.verdict === 'failed';
  const outcome = hasFailed ? 'not-reproduced' : omissions.length > 0 ? 'partly-reproduced' : 'reproduced';
  return {
    reproduced: outcome === 'reproduced',
    outcome,
    durationMs: failover === undefined ? null : Math.round(failover.times.totalMs),
    differences: [...failures, ...omissions],
  };
}

const OUTCOME_TEXTS: Readonly<Record<Reproduction['outcome'], string>> = {
  'reproduced': 'reproduced',
  'partly-reproduced': 'partly reproduced',
  'not-reproduced': 'not reproduced',
};

export function reproductionText({ outcome, durationMs, differences }: Reproduction, incident: Incident): string {
  const logged = incident.durationMs === null ? '' : ` (${durationText(incident.durationMs)} in the logs)`;
  const seen = durationMs === null ? 'no failover completed' : `the failover took ${durationText(durationMs)}`;
  const headline = `Drill: ${OUTCOME_TEXTS[outcome]}. In the simulator ${seen}${logged}.`;
  return [headline, ...differences.map((difference) => `  - ${difference}`)].join('\n');
}
