/** `halab bugs --reproduce` with the quickest entry. `npm run test:bugs` proves all of them. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';

test('an empty log keeps ZooKeeper 3.8.4 from starting', async () => {
  const words = ['bugs', 'ZOOKEEPER-2332', '--reproduce', '--zookeeper', '3.8.4'];
  const { out, err } = await run(join(root, 'lab/bin/halab'), words);
  expect(out, err).toMatch(/^REPRODUCED\b/m);
});
