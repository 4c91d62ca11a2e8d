/** The simulator against what Apache's daemons did on generated operations. operations-on-apache.mjs records them. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simCommand } from '../../../src/api/sim-commands.js';
import { openSimArena, runInSim } from '../../../src/arena/sim.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { differencesOf } from './compare.mjs';
import { isNetworkFault } from './draw-network.mjs';
import { performOperations } from './perform.mjs';
import { numberOf, operationsOf } from './seeds.mjs';

const DIRECTORY = 'test/oracle/operations/apache';
const recordings = readdirSync(DIRECTORY).map((name) => ({
  seed: name.replace('.ndjson', ''),
  operations: readFileSync(`${DIRECTORY}/${name}`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line)),
}));

/**
 * differences.md gives the reasons: Apache lost its ZooKeeper leader, a simulated start takes no time, and Apache's
 * NameNode reports no state during a promotion.
 */
const KNOWN = {
  1: /^11\. stop m2: outage (9|1[01])\.\d s/,
  3: /^1\. restart nn1: outage [01]\.\d s/,
  'net-7': /^12\. pause jn1, jn3: (.*)nn1 standby(.*); on Apache \1nn1 undefined\2$/,
};

test.for(recordings)(
  "exit codes, settled states and outages are Apache's: recording $seed",
  async ({ seed, operations }) => {
    const drafted = await draftPlan('configs/book');
    const arena = await openSimArena({ drafted, seed: numberOf(seed), runCommand: simCommand });
    const { verdict, outcomes } = await runInSim(arena, () =>
      performOperations(arena, operations, { user: arena.lab.user }),
    );
    await arena.close();
    const differences = differencesOf(
      operations,
      outcomes,
      operations.map(({ apache }) => apache),
    ).filter((line) => !KNOWN[seed]?.test(line));
    expect({ verdict, differences }).toEqual({ verdict: 'passed', differences: [] });
  },
);

test('the recordings have 150 operations, 50 failovers and 60 network faults, as the generator draws them', () => {
  const all = recordings.flatMap(({ operations }) => operations);
  expect(all.length).toBeGreaterThanOrEqual(150);
  expect(all.filter(({ apache }) => apache.isFailover).length).toBeGreaterThanOrEqual(50);
  expect(all.filter(isNetworkFault).length).toBeGreaterThanOrEqual(60);
  for (const { seed, operations } of recordings) expect(operations).toMatchObject(operationsOf(seed));
});
