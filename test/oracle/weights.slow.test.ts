/** Everything that counts ZooKeeper servers, in a simulated cluster whose servers have the weights 3, 1 and 1. */
import { expect, test } from 'vitest';
import { parseDrill } from '../../src/drill/file/drill.js';
import { runSimulated } from '../../src/drill/runner/simulated.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { Site } from '../../src/runbook/rehearsal/site.js';
import { DEFAULT_SHAPE, draftShape, inCase } from './cases.js';
import { witnessedKill } from './kill-active.js';

const shape = {
  ...DEFAULT_SHAPE,
  profile: 'fast',
  files: 0,
  groups: [[3, 1, 1].map((weight, at) => [at + 1, weight])],
};
const idsOf = (roles) => roles.map(({ id }) => id).sort();

test('targets, readiness and kill-active follow the weights', () =>
  inCase(
    1,
    async ({ arena, pass }) => {
      const findings = async () => assessReadiness(arena.map, await arena.observe()).findings;
      expect(idsOf(await arena.resolve(['zk:minority']))).toEqual(['zk2', 'zk3']);
      expect(idsOf(await arena.resolve(['zk:majority']))).toEqual(['zk1', 'zk2', 'zk3']);
      expect((await witnessedKill(arena, { target: 'host' })).refusal?.message).toMatch(
        /zk1 would leave no ZooKeeper quorum/,
      );
      await arena.kill(await arena.resolve(['zk2', 'zk3']));
      await pass(10_000);
      const degraded = await findings();
      expect(idsOf(degraded)).toEqual(['zookeeper-degraded']);
      expect(JSON.stringify(degraded)).toContain('their weights make a quorum');
      await arena.heal();
      await arena.kill(await arena.resolve(['zk1']));
      await pass(3000);
      expect((await findings()).map(({ id }) => id)).toContain('zookeeper-quorum');
    },
    { shape },
  ));

test("a drill's invariants accept commits by the heavy server alone", async () => {
  const steps = [{ kill: ['zk2', 'zk3'] }, { wait: '5s' }, { pause: 'active', for: '15s' }];
  const file = { drill: 'd', title: 't', lesson: 'l', steps, expect: [{ failovers: { atLeast: 1 } }] };
  const options = { drafted: await draftShape(shape), seed: 1, repeat: '' };
  const { verdict, violations } = await runSimulated(parseDrill(JSON.stringify(file), 'd.yaml'), options);
  expect([verdict, violations]).toEqual(['passed', []]);
});

test('a rehearsal damages a server that the quorum can lose', async () => {
  expect(new Site(await draftShape(shape)).affectedZooKeeper.id).toBe('zk2');
});
