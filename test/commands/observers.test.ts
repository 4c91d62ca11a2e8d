/** A command that restarts an observer says that it is now a standby. */
import { expect, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { open, perform, run } from '../dashboard/sim/session.js';
import { directoryWith } from '../predict/files.js';

test.for([
  ['kill nn2', 'heal', true],
  ['kill nn2', 'heal --wait 0', true],
  ['kill m2 --power-loss', 'heal', true],
  ['stop nn2', 'start nn2', true],
  ['status', 'restart nn2', true],
  ['pause nn2', 'heal', false],
  ['restart nn2', 'restart nn2', false],
])('%s, %s: %s', async ([first, second, isSaid]) => {
  const drafted = await draftPlan(directoryWith({ hadoop: { 'dfs.ha.automatic-failover.enabled': 'false' } }));
  const source = await open({ drafted });
  expect(await run(source, 'hdfs haadmin -transitionToObserver nn2')).toMatchObject({ exitCode: 0 });
  await perform(source, [first, 3000]);
  const { output } = await run(source, second);
  expect(output.includes('nn2 is no longer an observer'), output).toBe(isSaid);
});
