/** The Java exceptions with which a journal refuses calls. Writers branch on the class, and operators read the text. */
import { expect, it } from 'vitest';
import { finalizedName, inProgressName } from '../../../src/journal/names.js';
import { bytes, finalized, from, journal, nothing, open, state, storage, view, writing } from './machine-fixture.js';

const IO = 'java.io.IOException';
const ARGUMENT = 'java.lang.IllegalArgumentException';
const STATE = 'java.lang.IllegalStateException';
const ASSERTION = 'java.lang.AssertionError';
const OUT_OF_SYNC = 'org.apache.hadoop.hdfs.qjournal.protocol.JournalOutOfSyncException';
const ID = ' ; journal id: book';
const ROOT = 'Storage Directory root= /jn/book';

const refusalOf = ({ answer }) => `${answer.refusal?.className}: ${answer.refusal?.message}`;
const accepted = (acceptedInEpoch) => ({ segment: state(1n, 3n), acceptedInEpoch });
const accept = (j, segment, seen) => j.acceptRecovery(from(1n), segment, { url: '', fromSelf: false }, seen);

it.each([
  [
    'a format without a namespace',
    () => journal().format({ ...storage, namespaceId: 0 }, true, true),
    `${STATE}: can't format with uninitialized namespace info`,
  ],
  [
    'an unforced format over data',
    () => journal().format(storage, false, false),
    'org.apache.hadoop.hdfs.server.common.InconsistentFSStateException: Directory /jn/book is in an inconsistent ' +
      "state: Can't format the storage directory because the current directory is not empty.",
  ],
  [
    'a NameNode whose upgrade was rolled back',
    () => journal().newEpoch({ ...storage, cTime: 1n }, 1n, nothing),
    `${IO}: Incompatible cTime for journal ${ROOT}: NameNode has cTime 1 but storage has cTime 0: an upgrade was ` +
      'rolled back, and that NameNode has to be bootstrapped',
  ],
  [
    'a repeated serial number',
    () => {
      const [j, info] = [journal(), { epoch: 1n, ipcSerialNumber: 0n }];
      j.heartbeat(info);
      return j.heartbeat(info);
    },
    `${OUT_OF_SYNC}: IPC serial 0 was not higher than prior highest IPC serial 0${ID}`,
  ],
  [
    'a negative number of transactions',
    () => writing().journal(from(1n), 1n, 4n, -1, bytes),
    `${ARGUMENT}: numTxns -1 is negative${ID}`,
  ],
  [
    'a batch after a restart',
    () => journal({ lastPromisedEpoch: 1n, lastWriterEpoch: 1n }).journal(from(1n), 1n, 4n, 1, bytes),
    `${OUT_OF_SYNC}: Can't write, no segment open${ID}`,
  ],
  [
    'a segment that begins at txid 0',
    () => journal().startLogSegment(from(1n), 0n, -66, nothing),
    `${ARGUMENT}: a segment cannot begin at transaction 0${ID}`,
  ],
  [
    'a txid at which two segments begin',
    () => journal().prepareRecovery(from(1n), 1n, view(finalized(1n, 2n), finalized(1n, 3n))),
    `${STATE}: More than one log segment in /jn/book/current starting at txid 1: ${finalizedName(1n, 2n)}, ` +
      finalizedName(1n, 3n),
  ],
  [
    'finalizing an empty segment',
    () => journal().finalizeLogSegment(from(1n), 4n, 6n, view(open(4n, undefined))),
    `${OUT_OF_SYNC}: Trying to finalize in-progress log segment 4 to end at txid 6 but log ${inProgressName(4n)} on ` +
      `disk only contains up to txid 3${ID}`,
  ],
  [
    'a fetched segment that is not known to be committed',
    () => journal({ committedTxid: 5n }).takeSegment(state(4n, 6n), nothing),
    `${IO}: segment 4-6 ends after 5, the last txid known to be committed${ID}`,
  ],
  [
    'a fetched copy of the open segment',
    () => {
      const j = writing();
      j.heartbeat(from(1n, 3n));
      return j.takeSegment(state(1n, 3n), view(open(1n, 3n)));
    },
    `${STATE}: ${inProgressName(1n)} is being written${ID}`,
  ],
  [
    'a recovery whose accepted segment is gone',
    () => journal().prepareRecovery(from(3n), 1n, { ...nothing, paxos: accepted(2n) }),
    `${ASSERTION}: prev accepted: startTxId: 1 endTxId: 3 isInProgress: true on disk: nothing${ID}`,
  ],
  [
    'a decision older than the accepted one',
    () => accept(journal(), state(1n, 3n), { ...nothing, paxos: accepted(2n) }),
    `${ASSERTION}: Bad paxos transition, out-of-order epochs: accepted in 2, now 1${ID}`,
  ],
  [
    'a decision that ends at txid 0',
    () => accept(journal(), state(0n, 0n), nothing),
    `${ARGUMENT}: bad recovery state for segment 0: startTxId: 0 endTxId: 0 isInProgress: true${ID}`,
  ],
  [
    'a decision that discards a committed txid',
    () => accept(journal({ committedTxid: 2n }), state(1n, 1n), view(open(1n, 3n))),
    `${ASSERTION}: Cannot replace segment startTxId: 1 endTxId: 3 isInProgress: true with new segment startTxId: 1 ` +
      `endTxId: 1 isInProgress: true: would discard already-committed txn 2${ID}`,
  ],
])('refuses %s', (_, call, expected) => {
  expect(refusalOf(call())).toBe(expected);
});

it('refuses calls before it is formatted, and changes nothing', () => {
  const j = journal({ storage: undefined });
  const steps = [
    j.heartbeat(from(1n)),
    j.getEditLogManifest(1n, true, nothing),
    j.discardSegments(1n, nothing),
    j.takeSegment(state(1n, 3n), nothing),
  ];
  for (const step of steps) {
    expect(refusalOf(step)).toBe(
      `org.apache.hadoop.hdfs.qjournal.protocol.JournalNotFormattedException: Journal ${ROOT} not formatted${ID}`,
    );
    expect(step.effects).toEqual([]);
  }
});

it.each([
  ['newEpoch', (j) => j.newEpoch(storage, 1n, nothing)],
  ['heartbeat', (j) => j.heartbeat(from(1n))],
  ['journal', (j) => j.journal(from(1n), 1n, 1n, 1, bytes)],
  ['startLogSegment', (j) => j.startLogSegment(from(1n), 1n, -66, nothing)],
  ['finalizeLogSegment', (j) => j.finalizeLogSegment(from(1n), 1n, 3n, nothing)],
  ['purgeLogsOlderThan', (j) => j.purgeLogsOlderThan(from(1n), 1n, nothing)],
  ['prepareRecovery', (j) => j.prepareRecovery(from(1n), 1n, nothing)],
  ['acceptRecovery', (j) => accept(j, state(1n, 3n), nothing)],
])('names %s in the event about a fenced writer', (call, send) => {
  expect(send(journal({ lastPromisedEpoch: 2n })).effects).toEqual([
    { type: 'emit', event: { type: 'WriterRefused', journal: 'book', epoch: 1n, promised: 2n, call } },
  ]);
});
