/** What recipes cost: measured, in virtual time. */
import { expect, test } from 'vitest';
import { playSimulated } from '../../../src/campaign/recipes/simulated.js';

const how = { clients: 12, seed: 1, forMs: 1500 };

test('the end of a leader wakes one candidate in the queue, and the whole herd without it', async () => {
  const queue = await playSimulated('election', how);
  const herd = await playSimulated('plain-election', how);
  for (const { broken, turns } of [queue, herd]) {
    expect(broken).toEqual([]);
    expect(turns).toBeGreaterThan(10);
  }
  expect(queue.watchEvents / queue.turns).toBeLessThan(1.2);
  expect(herd.watchEvents / herd.turns).toBeGreaterThan(7);
});
