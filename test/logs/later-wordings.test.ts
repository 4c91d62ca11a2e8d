/** Messages that later releases reworded. test/apache/release-messages.test.ts finds them in the jars. */
import { expect, test } from 'vitest';
import { matchRecord } from '../../src/logs/messages/match.js';

test.each([
  'Triggering log roll on remote NameNode',
  'Triggering log rolling to the remote NameNode, active NameNode = m1/192.0.2.1:8020',
])('"%s" is a request for a roll', (message) => {
  expect(matchRecord({ message }).map(({ name }) => name)).toEqual(['roll-requested']);
});
