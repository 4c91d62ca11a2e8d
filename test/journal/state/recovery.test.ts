/** Accepting a recovery decision for the segment that begins at txid 4. */
import { expect, it } from 'vitest';
import { from, journal, nothing, ok, open, refusal, state, view } from './machine-fixture.js';

const accept = (j, endTxid, seen) => j.acceptRecovery(from(2n), state(4n, endTxid), { url: '', fromSelf: false }, seen);

it.each([
  { local: undefined, decided: 6n, before: 3n, after: 6n },
  { local: undefined, decided: 6n, before: 9n, after: 9n },
  { local: 6n, decided: 4n, before: 6n, after: 4n },
  { local: 4n, decided: 6n, before: 4n, after: 6n },
  { local: 5n, decided: 6n, before: 9n, after: 9n },
  { local: 5n, decided: 6n, before: 3n, after: 3n },
])('a local end of $local, decided as $decided, takes the highest txid from $before to $after', (row) => {
  const j = journal({ highestWrittenTxid: row.before });
  ok(accept(j, row.decided, row.local === undefined ? nothing : view(open(4n, row.local))));
  expect(j.machine.highestWrittenTxid).toBe(row.after);
});

it.each([undefined, 3n, 4n, 5n, 8n])('truncates 4-7 to 4-5 if the committed txid is %s', (committedTxid) => {
  ok(accept(journal({ committedTxid }), 5n, view(open(4n, 7n))));
});

it.each([6n, 7n])('refuses to truncate 4-7 to 4-5 if the committed txid is %s', (committedTxid) => {
  expect(refusal(accept(journal({ committedTxid }), 5n, view(open(4n, 7n))))).toContain('already-committed txn');
});

it.each([1n, 2n])('accepts a decision of epoch 2 after one of epoch %s', (acceptedInEpoch) => {
  ok(accept(journal(), 5n, { ...view(open(4n, 5n)), paxos: { segment: state(4n, 5n), acceptedInEpoch } }));
});
