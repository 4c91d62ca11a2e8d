/** One trial of the production oracle: a drawn cluster, a kill and one other failure, and every answer about them. */
import { drawProduction } from './draw.mjs';
import { drawFailures, FAILURES } from './failures.mjs';
import * as judge from './judge.mjs';
import { drillFailure, predictFailures, simulateFailures, withFiles } from './simulate.mjs';

/** Resolves with the answers that differ from the independent writers'. */
export function trial(seed, cluster = drawProduction(seed), failures = drawFailures(seed)) {
  return withFiles(cluster, async (source, dir) => {
    const { outcomes, checks, outages, explanation } = await simulateFailures(source, failures, seed);
    const prediction = await predictFailures(source, failures);
    const drilled = failures.findLastIndex((name) => FAILURES[name].step);
    const drill = await drillFailure(source, dir, failures[drilled], seed);
    let powerLoss = outcomes.find(({ failure }) => failure === 'host-dark');
    if (powerLoss === undefined && judge.claimsAboutPowerLoss(checks))
      [powerLoss] = (await simulateFailures(source, ['host-dark'], seed)).outcomes;
    const observers = outcomes[0].states?.others.filter((state) => state === 'observer').length;
    return [
      ...(observers === cluster.observers ? [] : [`the simulated cluster has ${observers} observers`]),
      ...judge.judgePrediction(prediction, outcomes),
      ...judge.judgeDrill(drill, outcomes[drilled], prediction.predicted[drilled]),
      ...judge.judgeChecks(checks, powerLoss),
      ...judge.judgeOutages(outages, outcomes),
      ...judge.judgeIncidents(explanation, outcomes),
    ];
  });
}
