/** Which files a purge, a rollback, a listing and a recovery affect, at the boundaries of their ranges. */
import { describe, expect, it } from 'vitest';
import { discard, logsSince, purge, segmentInfo, takeSegment } from '../../../src/journal/state/segments.js';
import { shortName } from '../journal-disk.js';
import { finalized, nothing, open, state, view } from './machine-fixture.js';

const texts = (effects) => effects.map((effect) => shortName(Object.values(effect).join(' ')));

describe('a purge that keeps txid 5', () => {
  it.each([
    ['removes a segment that ends before it', view(finalized(1n, 4n)), ['remove edits_1-4']],
    ['keeps a segment that ends with it', view(finalized(1n, 5n)), []],
    ['keeps a finalized segment that begins with it', view(finalized(5n, 6n)), []],
    ['keeps an abandoned segment that spans it', view(open(4n, 5n), open(9n, 9n)), []],
    ['keeps the newest segment, although it is not open', view(finalized(5n, 6n), open(7n, 8n)), []],
    ['keeps the open segment, although a newer one was fetched', view(open(9n, 9n), finalized(10n, 11n)), []],
    ['removes an older empty segment', view(open(4n, undefined)), ['remove edits_inprogress_4']],
    [
      'marks an abandoned segment that begins with it as stale, but not the open one',
      view(open(5n, 6n), open(9n, 9n)),
      ['rename edits_inprogress_5 edits_inprogress_5.stale'],
    ],
    [
      'removes only the older decisions and files moved aside',
      { ...nothing, aside: [4n, 5n].map((firstTxid) => ({ name: `aside${firstTxid}`, firstTxid })), decided: [4n, 5n] },
      ['remove aside4', 'removePaxos 4'],
    ],
  ])('%s', (_, seen, expected) => {
    expect(texts(purge(5n, 9n, seen))).toEqual(expected);
  });
});

it('a rollback discards the decision of its first segment, and refuses to split off a last transaction', () => {
  const seen = { ...view(open(1n, undefined), finalized(2n, 4n)), decided: [2n, 5n] };
  expect(texts(discard(5n, seen))).toEqual(['forgetEdits', 'removePaxos 5']);
  expect(() => discard(4n, seen)).toThrow('holds transactions from before 4');
});

it('a manifest includes the segment that ends with the requested txid', () => {
  expect(logsSince(3n, false, view(finalized(1n, 2n), finalized(3n, 3n)))).toEqual([state(3n, 3n, false)]);
});

it('a fetched segment is in place before the partial copy and its decision are removed', () => {
  const effects = [];
  expect(takeSegment(state(1n, 3n), 4n, view(open(1n, 2n)), { committedTxid: 3n }, effects)).toBe(true);
  expect(texts(effects)).toEqual(['moveIn edits_1-3', 'remove edits_inprogress_1', 'removePaxos 1']);
});

describe('the state of a segment for a recovery', () => {
  const halfDone = { ...open(1n, 3n), name: 'download' };

  it.each([
    [
      'is absent if the file is empty',
      view(open(1n, undefined)),
      undefined,
      ['rename edits_inprogress_1 edits_inprogress_1.empty'],
    ],
    [
      'is that of an accepted download, which is moved into place',
      { ...nothing, halfDone },
      state(1n, 3n),
      ['rename download edits_inprogress_1', 'syncFile edits_inprogress_1'],
    ],
    [
      'is that of the finalized file, even beside an accepted download',
      { ...view(finalized(1n, 3n)), halfDone },
      state(1n, 3n, false),
      ['remove download'],
    ],
  ])('%s', (_, seen, expected, changes) => {
    const effects = [];
    expect(segmentInfo(1n, seen, '/jn/book', effects)).toEqual(expected);
    expect(texts(effects)).toEqual(changes);
  });
});
