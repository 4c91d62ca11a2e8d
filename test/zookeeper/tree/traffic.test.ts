/** test/apache/zookeeper-log-options.test.ts holds the numbers against Apache's. */
import { expect, test } from 'vitest';
import { Traffic } from '../../../src/zookeeper/tree/traffic.js';

test('a root with ever new children does not fill the memory with their counts', () => {
  const traffic = new Traffic();
  traffic.written(`/${'long'.repeat(100)}`, 0);
  for (let i = 0; i < 5000; i++) traffic.written(`/n${i}`, 0);
  traffic.written('/n0/below', 1);
  expect([...traffic.writes.keys()]).toEqual(Array.from({ length: 1000 }, (_, i) => `n${i}`));
  expect(traffic.writes.get('n0')).toMatchObject({ min: 3, max: 10 });
});
