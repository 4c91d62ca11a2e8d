/** A storm's schedule for a seed is the one that release 0.5.0 drew. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { openSimArena, runInSim } from '../../../src/arena/sim.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { runStorm } from '../../../src/drill/runner/storm.js';

const KINDS = `kill powerLoss pause cut isolate bridge delay loss bandwidth refuse halfOpen unresolved slowDisk fullDisk
  readOnlyDisk failingSync unsyncedLost clock`.split(/\s+/);

test('seed 1 draws the same faults of every kind as in 0.5.0', async () => {
  const arena = await openSimArena({ drafted: await draftPlan('configs/book'), seed: 1 });
  const drawn = [];
  const verbs = ['inflict', 'kill', 'start', 'pause', 'resume', 'losePower', 'restorePower'];
  // The faults are recorded instead of injected, so that two hundred of them take no time.
  for (const verb of verbs)
    arena[verb] = async (...args) => void drawn.push([verb, args[0].map?.((it) => it.id ?? it) ?? args]);
  const storm = { does: 'storm', everyMs: 5, longestMs: 500, kinds: KINDS };
  const schedule = [];
  const onDrawn = ({ injection }) => schedule.push(injection);
  await runInSim(arena, () => runStorm({ arena, storm, forMs: 1000, onDrawn, onAction() {}, onStrike() {} }));
  await arena.close();
  expect(drawn.length).toBeGreaterThan(150);
  // The order of two actions that are due together depends on the simulated cluster. That of the schedule does not.
  const actions = drawn.map((each) => JSON.stringify(each)).sort();
  expect(createHash('sha256').update(JSON.stringify({ schedule, actions })).digest('hex').slice(0, 12)).toBe(
    'bfccfde3529e',
  );
});
