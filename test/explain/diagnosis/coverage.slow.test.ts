/** No collection of a simulated run's logs is healthy if the run had a failover or lost its active in that period. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { recordRun } from '../../oracle/outages/explain.js';
import { seedsOf, trialsOf } from '../../oracle/seeds.js';
import { recordSimulated } from '../truth/record.mjs';
import { drawCollection, troubleIn } from './collections.js';

const COLLECTIONS = 20;
const SAMPLE = seedsOf(1, 10);

const trials = trialsOf(async (seed: number) => {
  const { logs, entries } = await recordRun(seed);
  const results = [];
  for (let index = 0; index < COLLECTIONS; index++) {
    const collected = drawCollection(logs, seed, index);
    if (collected.length === 0) continue;
    results.push({ index, trouble: troubleIn(collected, entries), verdict: (await explain(collected)).verdict });
  }
  return results;
});

test.each(SAMPLE)('logs of a failover or an outage are never healthy: seed %i', async (seed) => {
  expect((await trials.of(seed)).filter(({ trouble, verdict }) => trouble && verdict === 'healthy')).toEqual([]);
});

test('the collections include troubled and healthy periods', async () => {
  const results = (await trials.all(SAMPLE)).flat();
  expect(results.filter(({ trouble }) => trouble).length).toBeGreaterThan(results.length / 4);
  expect(results.some(({ verdict }) => verdict === 'healthy')).toBe(true);
});

// The last seed has three NameNodes.
test.each([1, 300_020])('the routine operation of seed %i is healthy only with every NameNode', async (seed) => {
  const logs = (await recordSimulated(seed, { healthy: true })).logs.map(({ name, text }) => ({ name, text }));
  expect((await explain(logs)).verdict).toBe('healthy');
  for (const { name } of logs.filter((log) => log.name.startsWith('nn'))) {
    const { verdict, doubts } = await explain(logs.filter((log) => log.name !== name));
    expect(verdict).toBe('cannot-tell');
    expect(doubts).toContain(`The NameNode log of ${name.slice(0, -'.log'.length)} is missing.`);
  }
});
