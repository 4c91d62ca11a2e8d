/** What a double barrier's client does when something comes between its questions. */
import { expect, test } from 'vitest';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Participant } from '../../../src/zookeeper/recipes/double-barrier.js';

test('all are there, and the others gone again, before its count is answered: it goes in', () => {
  const participant = new Participant({ path: '/gate', name: 'c1', clients: 3 });
  participant.step({ type: 'connected', session: 7n });
  participant.step({ type: 'wished', wish: 'enter' });
  participant.step({ type: 'answered', answer: { code: ErrorCode.OK } });
  expect(participant.step({ type: 'answered', answer: { code: ErrorCode.NONODE } })).toEqual([
    { type: 'ask', ask: { op: 'children', path: '/gate' } },
  ]);
  participant.step({ type: 'fired', path: '/gate/ready' });
  expect(participant.step({ type: 'answered', answer: { code: ErrorCode.OK, children: ['c1', 'ready'] } })).toEqual([
    { type: 'tell', news: 'entered' },
  ]);
});
