/** Which segments a JournalNode fetches from its peers, and when. */
import { expect, it } from 'vitest';
import { Syncer } from '../../src/journal/syncer.js';
import { state } from './state/machine-fixture.js';

const NEXT_ROUND = { type: 'setTimer', timer: 'round', delayMs: 500 };
const TIMER = { type: 'timer', timer: 'round' };
const theirs = [state(1n, 3n, false), state(4n, 6n, false), state(7n, 9n, false), state(10n, 10n)];
const fetch = (index) => ({ type: 'fetch', peer: 0, segment: theirs[index] });
const log = (level, text) => ({ type: 'log', level, message: expect.stringContaining(text) });

function listing(own, committedTxid) {
  const syncer = new Syncer(['jn2', 'jn3', 'jn4'], 500);
  expect(syncer.step({ type: 'opened' })).toEqual([{ type: 'list', peer: 0 }]);
  return { syncer, effects: syncer.step({ type: 'listed', own, committedTxid, theirs }) };
}

it('fetches the missing finalized segments one after another', () => {
  const { syncer, effects } = listing([theirs[1]], 10n);
  expect(effects).toEqual([fetch(0)]);
  expect(syncer.step({ type: 'fetched' })).toEqual([log('info', '1-3, which was missing, from jn2'), fetch(2)]);
  expect(syncer.step({ type: 'fetched' })).toEqual([log('info', '7-9'), NEXT_ROUND]);
});

it.each([
  [undefined, NEXT_ROUND],
  [2n, NEXT_ROUND],
  [3n, fetch(0)],
])('fetches only what is committed, with txid %s committed', (committedTxid, effect) => {
  expect(listing([], committedTxid).effects).toEqual([effect]);
});

it('asks its peers in turn, and reports a failed download but not an unreachable peer', () => {
  const { syncer } = listing([], 10n);
  for (const [level, peer] of [
    ['info', 1],
    ['debug', 2],
    ['debug', 0],
  ]) {
    expect(syncer.step({ type: 'failed', reason: 'refused' })).toEqual([log(level, 'refused'), NEXT_ROUND]);
    expect(syncer.step(TIMER)).toEqual([{ type: 'list', peer }]);
  }
});
