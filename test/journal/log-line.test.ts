/** Operators and `halab explain` search a JournalNode's log for these phrases. */
import { expect, it } from 'vitest';
import { logLine } from '../../src/journal/log-line.js';

const facts = { journal: 'ns1', namespaceId: 7, previous: 1n, epoch: 2n, promised: 3n, firstTxid: 4n, lastTxid: 6n };

it.each([
  ['JournalFormatted', /^Formatting journal .*nsid: 7 /],
  ['EpochPromised', /^Updating lastPromisedEpoch from 1 to 2 /],
  ['WriterRefused', /IPC's epoch 2 is less than the last promised epoch 3 /],
  ['SegmentStarted', /^Started log segment at 4 /],
  ['SegmentFinalized', /^Finalizing edits file edits_inprogress_0+4 -> edits_0+4-0+6 /],
  ['SegmentFetched', /^Downloaded missing Edit Log edits_0+4-0+6 /],
  ['RecoveryAccepted', /^Accepted recovery for segment 4: /],
])('logs %s with the journal id', (type, pattern) => {
  const line = logLine({ type, ...facts });
  expect(line).toMatch(pattern);
  expect(line).toMatch(/ ; journal id: ns1$/);
});

it("logs nothing for a writer's event", () => {
  expect(logLine({ type: 'QuorumLost', ...facts })).toBeUndefined();
});
