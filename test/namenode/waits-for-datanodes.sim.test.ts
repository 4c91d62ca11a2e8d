/** Two keys together: NameNodes that wait in safe mode for a DataNode, and do not become active in safe mode. */
import { expect, test } from 'vitest';
import { openSimArena, runInSim } from '../../src/arena/sim.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { sleep } from '../../src/host/host.js';

const hadoop = { 'dfs.namenode.safemode.min.datanodes': '1', 'dfs.ha.nn.not-become-active-in-safemode': 'true' };

test('nobody is active until a DataNode is there', async () => {
  const arena = await openSimArena({
    drafted: await draftPlan('configs/fast', { keys: { hadoop } }),
    seed: 1,
  });
  await runInSim(arena, async () => {
    const activeAfterAMinute = async (started: readonly string[]): Promise<string | undefined> => {
      await arena.start(await arena.resolve(started));
      await sleep(arena.clock, 60_000);
      return (await arena.observe()).active;
    };
    await arena.kill(await arena.resolve(['nn1', 'nn2', 'dn1', 'dn2', 'dn3']));
    expect(await activeAfterAMinute(['nn1', 'nn2'])).toBeUndefined();
    expect(await activeAfterAMinute(['dn3'])).toMatch(/^nn[12]$/);
  });
  await arena.close();
});
