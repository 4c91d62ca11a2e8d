/** The quorum writer on the wire: its messages, the promises of its callers, and its reports of slow calls. */
import { describe, expect, test } from 'vitest';
import { ops } from '../quorum-fixture.js';
import { refuse, SILENCE, withScriptedNodes } from './scripted-nodes.js';

/** Runs `body` with a writer of epoch 1 whose segment 1 is open. `reports` has what its callbacks received. */
const withWriter = (script, body, config = {}) =>
  withScriptedNodes(script, async (nodes) => {
    const reports = [];
    const report = (value) => reports.push(value);
    const journal = nodes.open({ config, onAcknowledged: report, onFailed: report });
    await journal.becomeWriter();
    await journal.startSegment(1n);
    const write = (first, count) => journal.write(ops(first, count), first, count);
    return body({ ...nodes, journal, reports, write });
  });

const reqInfo = (ipcSerialNumber, committedTxId?) => ({
  journalId: { identifier: 'book' },
  nameServiceId: 'ns',
  epoch: 1n,
  ipcSerialNumber,
  committedTxId,
});

describe('messages', () => {
  test('a segment is started, written, finalized and purged with numbered requests', () =>
    withWriter({}, async ({ journal, write, requests, pass }) => {
      await pass(20);
      // A view into a larger array that is not a Buffer.
      journal.write(new Uint8Array([0, ...ops(1n, 2), 0]).subarray(1, -1), 1n, 2);
      write(3n, 1);
      write(4n, 2);
      await journal.flush();
      await journal.finalizeSegment(1n, 5n);
      journal.purge(4n);
      await pass(100);
      expect(['startLogSegment', 'journal', 'finalizeLogSegment', 'purgeLogs'].flatMap((m) => requests(m, 1))).toEqual([
        { reqInfo: reqInfo(0n), txid: 1n, layoutVersion: -66 },
        { reqInfo: reqInfo(1n), segmentTxnId: 1n, firstTxnId: 1n, numTxns: 2, records: ops(1n, 2) },
        { reqInfo: reqInfo(2n, 2n), segmentTxnId: 1n, firstTxnId: 3n, numTxns: 3, records: ops(3n, 3) },
        { reqInfo: reqInfo(3n, 5n), startTxId: 1n, endTxId: 5n },
        { reqInfo: reqInfo(4n, 5n), minTxIdToKeep: 4n },
      ]);
    }));

  test('a node that refused a batch gets a heartbeat, and is reported as out of sync', () =>
    withWriter({ journal: (node) => node === 0 && refuse() }, async ({ journal, write, requests, log }) => {
      write(1n, 1);
      await journal.flush();
      expect(requests('heartbeat')).toEqual([{ reqInfo: reqInfo(2n) }]);
      expect(journal.status()).toMatchObject([
        { address: 'jn1:8485', outOfSync: true, lastError: 'refused' },
        { address: 'jn2:8485', outOfSync: false },
        { address: 'jn3:8485', outOfSync: false },
      ]);
      expect(log.at(-1)).toMatch(/^WARN Remote journal jn1:8485 failed to write txns 1-1/);
    }));

  const segmentState = (endTxId) => ({ startTxId: 5n, endTxId, isInProgress: true });
  const recovering = (...replies) => ({
    newEpoch: () => ({ lastSegmentTxId: 5n }),
    prepareRecovery: (node) => ({ lastWriterEpoch: 0n, ...replies[node] }),
  });

  test('recovery names the URL of the chosen copy, and a node that has the same copy keeps its own', async () => {
    const sourcesFor = (first) =>
      withScriptedNodes(
        recovering(first, { segmentState: segmentState(7n), acceptedInEpoch: 1n }),
        async ({ open, requests, pass }) => {
          expect(await open().becomeWriter()).toEqual({ epoch: 1n, lastTxid: 7n });
          await pass(100);
          expect(requests('prepareRecovery')).toEqual([{ reqInfo: reqInfo(0n), segmentTxId: 5n }]);
          const accepted = [0, 1, 2].flatMap((node) => requests('acceptRecovery', node));
          expect(accepted).toMatchObject(Array(3).fill({ stateToAccept: segmentState(7n) }));
          return accepted.map(
            ({ fromURL }) => /^http:..(\w+):8480.getJournal.jid=book&segmentTxId=5&/.exec(fromURL)[1],
          );
        },
      );
    expect(await sourcesFor({ segmentState: segmentState(9n) })).toEqual(['jn2', 'jn2', 'jn2']);
    expect(await sourcesFor({ segmentState: segmentState(7n), acceptedInEpoch: 1n })).toEqual(['jn1', 'jn2', 'jn1']);
  });

  test('recovery fails rather than discard a committed transaction', () =>
    withScriptedNodes(recovering({ segmentState: segmentState(7n) }, { lastCommittedTxId: 8n }), async ({ open }) => {
      await expect(open().becomeWriter()).rejects.toThrow('had seen txid 8 committed');
    }));
});

describe('flush', () => {
  /** Only jn1 acknowledges edits from transaction 3 on. */
  const stalling = { journal: (node, { firstTxnId }) => node > 0 && firstTxnId >= 3n && SILENCE };

  test('resolves only for the edits that a majority has', () =>
    withWriter(stalling, async ({ journal, write, reports, traces, pass }) => {
      const flushed = [];
      const flush = (name) =>
        journal.flush().then(
          () => flushed.push(name),
          () => {},
        );
      await flush('nothing');
      await pass(20);
      write(1n, 2);
      flush('1-2');
      flush('1-2 again');
      write(3n, 1);
      flush('3');
      await pass(100);
      flush('3 again');
      await pass(100);
      expect(flushed).toEqual(['nothing', '1-2', '1-2 again']);
      expect(reports).toEqual([2n]);
      expect(traces).toEqual(
        [1n, 2n].map((txid) => ({
          type: 'EditsAcknowledged',
          epoch: 1n,
          firstTxid: txid,
          lastTxid: txid,
          digest: ops(txid, 1).subarray(-4).toString('hex'),
        })),
      );
    }));

  test('resolves at once when all edits are acknowledged, also on a host without traces', () =>
    withWriter({}, async ({ journal, write, host }) => {
      host.trace = undefined;
      write(1n, 1);
      await journal.flush();
      const nowMs = host.clock.nowMs();
      await journal.flush();
      expect(host.clock.nowMs()).toBe(nowMs);
    }));

  test('rejects when the writer fails, as does every later call, and the owner is notified once', () =>
    withWriter({ journal: () => refuse() }, async ({ journal, write, reports, pass }) => {
      write(1n, 1);
      const error = await journal.flush().catch((thrown) => thrown);
      expect(error.code).toBe('QUORUM_LOST');
      expect(() => write(2n, 1)).toThrow(error);
      await expect(journal.flush()).rejects.toBe(error);
      await expect(journal.finalizeSegment(1n, 1n)).rejects.toBe(error);
      await pass(100);
      expect(reports).toEqual([error]);
    }));

  test('rejects when the journal is closed, which is not a failure', () =>
    withWriter({ journal: () => SILENCE }, async ({ journal, write, reports, events, pass }) => {
      write(1n, 1);
      const flushed = journal.flush().catch((thrown) => thrown);
      events.length = 0;
      await journal.close();
      expect(await flushed).toMatchObject({ code: 'CLOSED', message: 'the quorum journal book is closed' });
      await pass(30_000);
      expect([reports, events]).toEqual([[], []]);
    }));
});

test('a second call is rejected while one is outstanding', () =>
  withScriptedNodes({}, async ({ open }) => {
    const journal = open();
    const first = journal.becomeWriter();
    await expect(journal.startSegment(1n)).rejects.toThrow('one call of a writer at a time');
    expect(await first).toEqual({ epoch: 1n, lastTxid: 0n });
  }));

describe('the journal-quorum timer', () => {
  const timers = (events) => events.filter(({ type }) => type.startsWith('Timer'));
  const started = (call, key, timeoutMs) => ({
    type: 'TimerStarted',
    timer: 'journal-quorum',
    target: 'book',
    call,
    key: `dfs.qjournal.${key}.timeout.ms`,
    timeoutMs,
    elapsedMs: 300,
  });
  const ENDED = { type: 'TimerEnded', timer: 'journal-quorum', target: 'book' };

  test('is reported for each call that takes more than 300 ms', () => {
    const script = {};
    return withWriter(script, async ({ journal, write, events, pass }) => {
      script.journal = (_node, { firstTxnId }) => pass(firstTxnId === 1n ? 200 : 400);
      script.finalizeLogSegment = () => pass(400);
      for (const txid of [1n, 2n, 3n]) {
        write(txid, 1);
        await journal.flush();
      }
      await journal.finalizeSegment(1n, 3n);
      const slowWrite = [started('sendEdits', 'write-txns', 20_000), ENDED];
      expect(timers(events)).toEqual([
        ...slowWrite,
        ...slowWrite,
        started('finalizeLogSegment', 'finalize-segment', 120_000),
        ENDED,
      ]);
    });
  });

  test('is reported anew for a batch that waited behind a slow one', () => {
    const script = {};
    return withWriter(script, async ({ journal, write, events, pass }) => {
      script.journal = () => pass(400);
      await pass(20);
      write(1n, 1);
      await pass(350);
      write(2n, 1);
      await journal.flush();
      expect(timers(events).map(({ type }) => type)).toEqual([
        'TimerStarted',
        'TimerEnded',
        'TimerStarted',
        'TimerEnded',
      ]);
    });
  });

  test.each([
    ['expires with the timeout', (journal) => journal.flush().catch(() => {}), { expired: true }],
    ['ends when the journal is closed', (journal) => journal.close(), {}],
  ])('%s', (_name, finish, end) =>
    withWriter(
      { journal: () => SILENCE },
      async ({ journal, write, events, pass }) => {
        write(1n, 1);
        await pass(1000);
        await finish(journal);
        expect(timers(events)).toEqual([started('sendEdits', 'write-txns', 2000), { ...ENDED, ...end }]);
      },
      { writeTxnsTimeoutMs: 2000 },
    ),
  );
});
