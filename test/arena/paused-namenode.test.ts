import { expect, test } from 'vitest';
import { openSimArena, runInSim } from '../../src/arena/sim.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { sleep } from '../../src/host/host.js';

test('a NameNode that resumes after a long pause declares only the silent DataNode dead', async () => {
  const arena = await openSimArena({ drafted: await draftPlan('configs/fast/topology.yaml'), seed: 1 });
  const lost = [];
  arena.listen({ onEvent: (event) => void (event.type === 'DataNodeLost' && lost.push(event)) });
  await runInSim(arena, async () => {
    await sleep(arena.clock, 5000);
    const standby = await arena.resolve(['standby']);
    await arena.pause(standby);
    await arena.kill(await arena.resolve(['dn3']));
    // With this profile, a DataNode expires after 14 s.
    await sleep(arena.clock, 20_000);
    await arena.resume(standby);
    await sleep(arena.clock, 5000);
    expect(lost.filter(({ role }) => role === standby[0].id)).toHaveLength(1);
  });
});
