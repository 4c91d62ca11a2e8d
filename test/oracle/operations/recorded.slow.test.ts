/** The simulator against what Apache's daemons did on generated operations. operations-on-apache.mjs records them. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simCommand } from '../../../src/api/sim-commands.js';
import { openSimArena, runInSim } from '../../../src/arena/sim.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { differencesOf } from './compare.mjs';
import { drawOperations } from './draw.mjs';
import { performOperations } from './perform.mjs';

const DIRECTORY = 'test/oracle/operations/apache';
const recordings = readdirSync(DIRECTORY).map((name) => ({
  seed: Number.parseInt(name, 10),
  operations: readFileSync(`${DIRECTORY}/${name}`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line)),
}));

/** differences.md gives the reasons: Apache lost its ZooKeeper leader, and a simulated start takes no time. */
const KNOWN = { 1: /^11\. stop m2: outage (9|1[01])\.\d s/, 3: /^1\. restart nn1: outage [01]\.\d s/ };

test.for(recordings)(
  "exit codes, settled states and outages are Apache's: recording $seed",
  async ({ seed, operations }) => {
    const arena = await openSimArena({ drafted: await draftPlan('configs/book'), seed, runCommand: simCommand });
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

test('the recordings have 150 operations and 50 failovers, as the generator draws them', () => {
  const all = recordings.flatMap(({ operations }) => operations);
  expect(all.length).toBeGreaterThanOrEqual(150);
  expect(all.filter(({ apache }) => apache.isFailover).length).toBeGreaterThanOrEqual(50);
  for (const { seed, operations } of recordings) expect(operations).toMatchObject(drawOperations(seed));
});
