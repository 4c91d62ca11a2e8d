/** Quorums of groups and weights, and the text that servers tell each other. */
import { expect, test } from 'vitest';
import { ensembleServers } from '../../src/campaign/zk-scenario.js';
import { Membership } from '../../src/zookeeper/membership.js';
import { SimulatedEnsemble } from './simulated-ensemble.js';

test('more than half of the votes in more than half of the groups', () => {
  const groups = new Map([
    [1, [1, 2, 3]],
    [2, [4, 5, 6]],
    [3, [7, 8, 9]],
  ]);
  const weights = new Map(Array.from({ length: 9 }, (_, index) => [index + 1, 1] as const));
  const members = new Membership({ servers: ensembleServers(9, 0), groups: { groups, weights } });
  expect(members.isQuorum([1, 2, 4, 5])).toBe(true);
  expect(members.isQuorum([1, 2, 3, 4, 7])).toBe(false);
  expect(members.reachedByQuorum(new Map([1, 2, 3, 4, 5, 7].map((sid) => [sid, BigInt(sid)])))).toBe(2n);
  expect(members.text).toContain(':participant\ngroup.1=1:2:3\ngroup.2=4:5:6\ngroup.3=7:8:9\nweight.1=1\n');
  // A group without votes is none.
  const spare = new Map([...weights, [7, 0], [8, 0], [9, 0]]);
  const two = new Membership({ servers: ensembleServers(9, 0), groups: { groups, weights: spare } });
  expect(two.isQuorum([1, 2, 7, 8, 9])).toBe(false);
});

test('a server with most of the votes serves alone, and nobody serves without it', async () => {
  const weights = new Map([
    [1, 3],
    [2, 1],
    [3, 1],
  ]);
  const groups = { groups: new Map([[1, [1, 2, 3]]]), weights };
  const ensemble = new SimulatedEnsemble(1, { config: { groups } });
  ensemble.launch(1, 2, 3);
  await ensemble.serving(1000, 1, 2, 3);
  ensemble.kill(2, 3);
  await ensemble.serving(5000, 1);
  await ensemble.client((client) => client.create('/a', null), 1);
  ensemble.kill(1);
  ensemble.launch(2, 3);
  await ensemble.pass(5000);
  expect(ensemble.leader).toBeUndefined();
});
