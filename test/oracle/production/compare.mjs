/** Compares a run of a production cluster on Apache's daemons with the simulator, `predict` and `explain`. */
import { explain } from '../../../dist/api/explain.js';
import { drawProduction } from './draw.mjs';
import { drawFailures, FAILURES } from './failures.mjs';
import { judgeIncidents, measuredMs } from './judge.mjs';
import { predictFailures, simulateFailures, withFiles } from './simulate.mjs';

export const RELEASES = { hadoop: '3.5.0', zookeeper: '3.9.7' };

/** A time agrees with another if they differ by at most 4 s or a quarter of that other. */
const isClose = (ms, otherMs) => Math.abs(ms - otherMs) <= Math.max(4000, otherMs / 4);

const outcomeText = ({ to, outageMs, abortMs, states }) =>
  [
    to === null ? 'no takeover' : 'a takeover',
    abortMs === undefined ? [] : 'an abort',
    outageMs === null ? 'no writes' : `the old active ${states.old}, the others ${states.others}`,
  ]
    .flat()
    .join(', ');

function timesOf(outcome, { outcome: { total } }) {
  if (FAILURES[outcome.failure].waitsFor === 'nothing') return { ms: outcome.outageMs, medianMs: 0 };
  return { ms: measuredMs(outcome), medianMs: total === undefined ? null : Math.round(total.median) };
}

const agrees = (ms, predictedMs) =>
  ms === null || predictedMs === null ? ms === predictedMs : isClose(ms, predictedMs);

/** Resolves with the `times` of each failure, and with the `differences`. */
export function compareWithApache(seed, { outcomes, logs }) {
  const failures = drawFailures(seed);
  return withFiles(drawProduction(seed), async (source) => {
    const own = (await simulateFailures(source, failures, seed)).outcomes;
    const { predicted } = await predictFailures(source, failures, RELEASES.hadoop);
    const times = outcomes.map((outcome, index) => ({
      failure: outcome.failure,
      ...timesOf(outcome, predicted[index]),
    }));
    const differences = [
      ...outcomes.flatMap((outcome, index) => {
        const [ours, theirs] = [own[index], outcome].map(outcomeText);
        return ours === theirs ? [] : `${failures[index]} gives ${ours}; on Apache ${theirs}`;
      }),
      ...times.flatMap(({ failure, ms, medianMs }) =>
        agrees(ms, medianMs) ? [] : `${failure} took ${ms} ms, and the predicted median is ${medianMs} ms`,
      ),
      ...judgeIncidents(await explain(logs), outcomes),
    ];
    return { times, differences };
  });
}
