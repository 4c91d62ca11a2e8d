/** The way in which a cluster is written changes no verdict, incident, cause or finding. */
import { expect, test } from 'vitest';
import { predict } from '../../../src/api/predict.js';
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { seedsOf, trialsOf } from '../seeds.js';
import { describeCluster, drawProduction, FIRST_PRODUCTION_SEED, STYLES } from './draw.mjs';
import { drawFailures } from './failures.mjs';
import { simulateFailures, withFiles } from './simulate.mjs';

/** Findings about a style itself, which come or go with it. */
const ABOUT_STYLES = new Set([
  'health-shares-port',
  'deprecated-key',
  // start-dfs.sh reads only the plain key.
  'zkfc-not-started',
  // The full name of a pod.
  'journal-name-vanishes',
  // Ambari's tuning has the advised key.
  'checkpoints-stop-silently',
]);

/** The answers without names, times and ids, which a style may change. */
const answersFor = (cluster, seed) =>
  withFiles(cluster, async (source) => {
    const { checks, outages, explanation } = await simulateFailures(source, drawFailures(seed), seed);
    const { findings } = await predict(source, { runs: 0 });
    const { draft } = await draftPlan(source);
    const kindOf = (name) => mappedRoles(draft).find(({ id }) => id === name)?.kind;
    const hosts = draft.hosts.map(({ name }) => name);
    const anonymous = (text) =>
      text.replace(/[\w.-]+/g, (word) => kindOf(word) ?? (hosts.includes(word) ? 'host' : word));
    return {
      hosts: draft.hosts.map(({ roles }) => `${roles.map(({ kind }) => kind).sort()}`).sort(),
      checks: checks.map((check) => [check.verdict, ...check.findings.map(({ id }) => id)]),
      // Whether a gap of a few milliseconds is an outage depends on the order of two messages.
      causes: outages.filter(({ durationMs }) => durationMs > 500).map(({ cause }) => anonymous(cause)),
      incidents: explanation.incidents.map(({ trigger, obstacles, to }) => [trigger, obstacles, to !== null]),
      findings: findings.flatMap(({ id }) => (ABOUT_STYLES.has(id) ? [] : id)).sort(),
    };
  });

const plainAnswers = trialsOf((seed) => answersFor({ ...drawProduction(seed), styles: [] }, seed));

test.for(seedsOf(FIRST_PRODUCTION_SEED + 1, FIRST_PRODUCTION_SEED + 8))(
  'the drawn styles change no answer: seed %i',
  async (seed) => {
    const cluster = drawProduction(seed);
    expect(await answersFor(cluster, seed), describeCluster(cluster)).toEqual(await plainAnswers.of(seed));
  },
);

test.for(STYLES)('%s alone changes no answer', async (style) => {
  const seed = FIRST_PRODUCTION_SEED + 6;
  const styles = style === 'shortNamesToo' ? [style, 'fullNames'] : [style];
  expect(await answersFor({ ...drawProduction(seed), styles }, seed)).toEqual(await plainAnswers.of(seed));
});
