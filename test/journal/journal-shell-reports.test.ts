/** What a journal reports: edits to readers, metrics to JMX, and traces to the simulator's checks. */
import { describe, expect, it } from 'vitest';
import { journalNodeBeans } from '../../src/journal/beans.js';
import { segmentBytes } from './machine-bench.js';
import { ops } from './quorum-fixture.js';
import { openShell, whileWriting } from './shell-fixture.js';
import { from, state, storage } from './state/machine-fixture.js';

const facts = { hostAndPort: 'jn1:8485', hostname: 'jn1', version: '3.3.6', nowMs: 0, closedJournals: [] };
const metricsOf = (shell, nowMs = 0) => journalNodeBeans([shell], { ...facts, nowMs })[1].attributes;

describe('tailing', () => {
  it(
    'serves a batch only after its sync',
    whileWriting(async ({ shell, write }) => {
      const written = write(4n, 2);
      expect(shell.getJournaledEdits(2n, 9)).toEqual({ count: 2, editLog: segmentBytes(2n, 2) });
      await written;
      expect(shell.getJournaledEdits(5n, 9).count).toBe(1);
      const bytes = segmentBytes(2n, 2).length + segmentBytes(5n, 1).length;
      expect(metricsOf(shell)).toMatchObject({ TxnsServedViaRpc: 3, BytesServedViaRpc: bytes });
    }),
  );

  it(
    'distinguishes a reader that is up to date from one that is ahead',
    whileWriting(async ({ shell }) => {
      expect(shell.getJournaledEdits(4n, 9)).toEqual({ count: 0, editLog: Buffer.alloc(0) });
      const refusal = {
        className: 'org.apache.hadoop.hdfs.qjournal.server.NewerTxnIdException',
        message: 'Highest txn ID available in the journal is 3, but requested txns starting at 5.',
      };
      expect(() => shell.getJournaledEdits(5n, 9)).toThrow(expect.objectContaining({ name: 'Refused', refusal }));
      expect(metricsOf(shell).RpcEmptyResponses).toBe(2);
    }),
  );

  it(
    'counts cache misses and their size',
    whileWriting(
      async ({ shell, write }) => {
        await write(4n, 2);
        expect(() => shell.getJournaledEdits(2n, 9)).toThrow('Oldest txn ID available in the cache is 4');
        shell.getJournaledEdits(4n, 9);
        expect(metricsOf(shell)).toMatchObject({
          RpcRequestCacheMissAmountNumMisses: 1,
          RpcRequestCacheMissAmountAvgTxns: 2,
        });
      },
      { cacheBytes: ops(1n, 3).length },
    ),
  );

  it.each([
    { type: 'discardSegments', startTxid: 1n },
    { type: 'format', storage, force: true },
  ])(
    'serves no edits from before $type',
    whileWriting(async ({ shell }, call) => {
      await shell.call(call);
      await shell.call({ type: 'acceptRecovery', info: from(2n), segment: state(1n, 5n), url: 'peer' });
      expect(() => shell.getJournaledEdits(1n, 9)).toThrow('Cache is empty');
    }),
  );

  it(
    'is refused without a cache, which nothing else needs',
    whileWriting(
      async ({ shell }) => {
        await shell.call({ type: 'discardSegments', startTxid: 1n });
        expect(() => shell.getJournaledEdits(1n, 9)).toThrow(
          /^The journal edits cache is not enabled, .* enable it via dfs.ha.tail-edits.in-progress$/,
        );
      },
      { cacheBytes: undefined },
    ),
  );
});

describe('JMX', () => {
  it(
    'counts batches, transactions, bytes and lag',
    whileWriting(async ({ shell, bench, write }) => {
      await shell.call({ type: 'heartbeat', info: from(1n, 9n) });
      await write(4n, 2);
      await write(6n, 1);
      expect(journalNodeBeans([shell], facts)[1]).toMatchObject({
        name: 'Hadoop:service=JournalNode,name=Journal-book',
        modelerType: 'Journal-book',
        attributes: {
          'tag.Context': 'dfs',
          BatchesWritten: 3,
          TxnsWritten: 6,
          BytesWritten: ops(1n, 6).length,
          BatchesWrittenWhileLagging: 2,
          LastWriterEpoch: 1n,
          LastPromisedEpoch: 1n,
          CommittedTxId: 9n,
          CurrentLagTxns: 3n,
          LastJournalTimestamp: bench.host.clock.wallMs(),
        },
      });
    }),
  );

  it.each([60, 300, 3600])(
    'reports sync latencies in microseconds after %i s',
    whileWriting(async ({ shell, bench, write }, seconds) => {
      bench.before('sync', () => bench.pass(200));
      await write(4n, 1);
      expect(metricsOf(shell, seconds * 1000 - 100)[`Syncs${seconds}sNumOps`]).toBe(0);
      expect(metricsOf(shell, seconds * 1000 + 100)).toMatchObject({
        [`Syncs${seconds}sNumOps`]: 2,
        [`Syncs${seconds}s99thPercentileLatencyMicros`]: 200_000,
      });
    }),
  );

  it(
    'lists formatted, unformatted and unopened journals',
    whileWriting(async ({ shell, bench }) => {
      const fresh = await openShell(bench, { journalId: 'new', root: '/jn/new' });
      expect(journalNodeBeans([shell, fresh, shell], { ...facts, closedJournals: ['new', 'old'] })[0]).toEqual({
        name: 'Hadoop:service=JournalNode,name=JournalNodeInfo',
        modelerType: 'org.apache.hadoop.hdfs.qjournal.server.JournalNode',
        attributes: {
          JournalsStatus: '{"book":{"Formatted":"true"},"new":{"Formatted":"false"},"old":{"Formatted":"true"}}',
          HostAndPort: 'jn1:8485',
          ClusterIds: ['CID-x'],
          Version: '3.3.6',
        },
      });
      expect(metricsOf(fresh)).toMatchObject({ LastWriterEpoch: -1, LastPromisedEpoch: -1, CommittedTxId: 0n });
    }),
  );
});

it(
  'emits and logs each event',
  whileWriting(async ({ bench }) => {
    expect(bench.events).toEqual([
      { type: 'JournalFormatted', journal: 'book', namespaceId: 7 },
      { type: 'EpochPromised', journal: 'book', epoch: 1n, previous: 0n },
      { type: 'SegmentStarted', journal: 'book', epoch: 1n, firstTxid: 1n },
    ]);
    expect(bench.logs).toEqual(Array(3).fill(expect.stringMatching(/^info .* ; journal id: book$/)));
  }),
);

describe('traces', () => {
  const prepare = (shell, segmentTxid, epoch = 2n) =>
    shell.call({ type: 'prepareRecovery', info: from(epoch), segmentTxid });

  it(
    'name each durable transaction and each answer to a recovery',
    whileWriting(async ({ shell, bench }) => {
      await prepare(shell, 1n);
      await shell.call({ type: 'finalizeLogSegment', info: from(2n), startTxid: 1n, endTxid: 3n });
      await prepare(shell, 1n);
      await prepare(shell, 4n);
      await expect(prepare(shell, 1n, 1n)).rejects.toThrow('less than the last promised epoch');
      const prepared = { type: 'RecoveryPrepared', journal: 'book', epoch: 2n, lastWriterEpoch: 1n };
      expect(bench.traces).toMatchObject([
        ...[1n, 2n, 3n].map((txid) => ({ type: 'EditsWritten', epoch: 1n, firstTxid: txid, lastTxid: txid })),
        { ...prepared, firstTxid: 1n, lastTxid: 3n, finalized: false },
        { ...prepared, firstTxid: 1n, lastTxid: 3n, finalized: true },
        { ...prepared, firstTxid: 4n, lastTxid: undefined, finalized: false },
      ]);
    }),
  );

  it(
    'are optional',
    whileWriting(async ({ shell, bench, write }) => {
      bench.host.trace = undefined;
      await write(4n, 1);
      expect(await prepare(shell, 1n)).toMatchObject({ segment: state(1n, 4n) });
    }),
  );
});
