/** QJournalProtocol's messages, as a simulated JournalNode receives and answers them. */
import { describe, expect, it } from 'vitest';
import { inProgressName } from '../../src/journal/names.js';
import { diskFailure, onBench, segmentBytes } from './machine-bench.js';
import { nsInfo, remote, startNode } from './node-fixture.js';
import { ops } from './quorum-fixture.js';

const INVALID_TXID = 2n ** 64n - 12345n;
const ADDRESS = { httpPort: 8480, fromURL: 'http://127.0.0.1:8480' };
const range = (startTxId, endTxId, isInProgress) => ({ startTxId, endTxId, isInProgress });

/** The writer of epoch 1 has finalized 1-3, and has written 4-5. */
const afterWriting = (body) =>
  onBench(async (bench, ...row) => {
    bench.putFormatted();
    const node = await startNode(bench, { 'dfs.ha.tail-edits.in-progress': 'true' });
    await node.write(1n, 3);
    await node.call('finalizeLogSegment', { startTxId: 1n, endTxId: 3n });
    await node.write(4n, 2);
    await body({ ...node, bench }, ...row);
  });

it(
  'formats a journal, and overwrites one only if forced',
  onBench(async (bench) => {
    const { call, role } = await startNode(bench);
    expect(await call('isFormatted')).toEqual({ isFormatted: false });
    await expect(call('getJournalCTime')).rejects.toThrow('not formatted');
    await call('format', { nsInfo });
    expect(await call('isFormatted')).toEqual({ isFormatted: true });
    await expect(call('format', { nsInfo })).rejects.toThrow('the current directory is not empty');
    await call('format', { nsInfo: { ...nsInfo, storageInfo: { ...nsInfo.storageInfo, cTime: 5n } }, force: true });
    expect(await call('getJournalCTime')).toEqual({ resultCTime: 5n });
    expect(role.stateOf('book').storage).toEqual({ namespaceId: 7, clusterId: 'CID-x', cTime: 5n, layoutVersion: -66 });
  }),
);

it(
  "answers a new writer's calls",
  afterWriting(async ({ call }) => {
    expect(await call('getJournalState')).toEqual({ lastPromisedEpoch: 1n, ...ADDRESS });
    expect(await call('newEpoch', { nsInfo, epoch: 2n })).toEqual({ lastSegmentTxId: 4n });
    expect(await call('prepareRecovery', { epoch: 2n, segmentTxId: 4n, committedTxId: 4n })).toEqual({
      segmentState: range(4n, 5n, true),
      lastWriterEpoch: 1n,
      lastCommittedTxId: 4n,
    });
    expect((await call('prepareRecovery', { epoch: 2n, segmentTxId: 6n })).segmentState).toBeUndefined();
    await expect(
      call('journal', { segmentTxnId: 4n, firstTxnId: 6n, numTxns: 1, records: ops(6n, 1) }),
    ).rejects.toMatchObject(
      remote('java.io.IOException', expect.stringContaining("IPC's epoch 1 is less than the last promised epoch 2")),
    );
  }),
);

it(
  "lists the open segment only on request, with Hadoop's INVALID_TXID until a txid is committed",
  afterWriting(async ({ call }) => {
    const manifest = (fields?) => call('getEditLogManifest', { sinceTxId: 1n, ...fields });
    await call('heartbeat', { committedTxId: INVALID_TXID });
    expect(await manifest()).toEqual({
      manifest: { logs: [range(1n, 3n, false)], committedTxnId: INVALID_TXID },
      ...ADDRESS,
    });
    await call('heartbeat', { committedTxId: 0n });
    expect((await manifest({ sinceTxId: 4n, inProgressOk: true })).manifest).toEqual({
      logs: [range(4n, 5n, true)],
      committedTxnId: 0n,
    });
    await call('heartbeat', { committedTxId: INVALID_TXID });
  }),
);

it(
  'serves cached edits, and omits the log if there are none',
  afterWriting(async ({ call }) => {
    const { txnCount, editLog } = await call('getJournaledEdits', { sinceTxId: 3n, maxTxns: 2 });
    expect([txnCount, Buffer.from(editLog)]).toEqual([2, segmentBytes(3n, 2)]);
    expect(await call('getJournaledEdits', { sinceTxId: 6n, maxTxns: 2 })).toEqual({ txnCount: 0 });
  }),
);

it(
  'purges old segments and discards new ones',
  afterWriting(async ({ call, bench }) => {
    await call('purgeLogs', { minTxIdToKeep: 4n });
    await call('discardSegments', { startTxId: 4n });
    expect(bench.list().filter((name) => name.startsWith('edits'))).toEqual(['edits_inprogress_4.trash']);
  }),
);

it(
  "writes the writer's layout version into a segment",
  afterWriting(async ({ write, bench }) => {
    await write(6n, 1, { layoutVersion: -67 });
    expect([4n, 6n].map((txid) => bench.durable(inProgressName(txid)).readInt32BE())).toEqual([-66, -67]);
  }),
);

it(
  'opens a journal for a batch, and reports a failure to open it as an IOException',
  onBench(async (bench) => {
    const { call } = await startNode(bench);
    const batch = () => call('journal', { segmentTxnId: 1n, firstTxnId: 1n, numTxns: 1, records: ops(1n, 1) });
    bench.before('stat', diskFailure);
    await expect(batch()).rejects.toMatchObject(remote('java.io.IOException', expect.stringContaining('input/output')));
    await expect(batch()).rejects.toThrow('not formatted');
  }),
);

describe('accepting a recovery', () => {
  const accept = (call, origin) =>
    call('acceptRecovery', {
      epoch: 2n,
      stateToAccept: range(4n, 5n, true),
      fromURL: `${origin}/getJournal?jid=book&segmentTxId=4`,
    });

  it(
    "replaces a segment of the same length with the source's",
    afterWriting(async ({ call, bench }) => {
      const source = bench.peer(2);
      source.putFormatted({ [inProgressName(4n)]: segmentBytes(4n, 2, 9) });
      await startNode(source);
      await accept(call, 'http://jn2:8480');
      expect(bench.durable(inProgressName(4n))).toEqual(segmentBytes(4n, 2, 9));
      expect(await call('prepareRecovery', { epoch: 3n, segmentTxId: 4n })).toMatchObject({ acceptedInEpoch: 2n });
    }),
  );

  it.each(['http://127.0.0.1:8480', 'http://jn1:8480'])(
    'downloads nothing from its own address %s',
    afterWriting(async ({ call, bench }, origin) => {
      await accept(call, origin);
      expect(bench.diskCalls).not.toContain('readRange');
    }),
  );

  it.each(['http://jn1:8481', 'http://jn1', 'https://jn1:8480', 'view:http://jn1:8480'])(
    'does not take %s for its own address',
    afterWriting(async ({ call }, origin) => {
      await expect(accept(call, origin)).rejects.toMatchObject({ data: { className: 'java.io.IOException' } });
    }),
  );
});
