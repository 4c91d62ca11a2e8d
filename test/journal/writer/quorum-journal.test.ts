/** The administrative calls of the quorum client, for which every JournalNode must reply. */
import { describe, expect, test } from 'vitest';
import { nsInfo } from '../quorum-fixture.js';
import { refuse, SILENCE, withScriptedNodes } from './scripted-nodes.js';

const NAME = { jid: { identifier: 'book' }, nameServiceId: 'ns' };
const UPGRADED = { ...nsInfo, cTime: 77n, layoutVersion: -67 };
/** The layout version is negative, and its protobuf field is unsigned. */
const storage = ({ cTime, layoutVersion }) => ({
  namespceID: 1234567,
  clusterID: 'CID-test',
  cTime,
  layoutVersion: 2 ** 32 + layoutVersion,
});
const REPLIES = {
  isFormatted: () => ({ isFormatted: false }),
  getJournalState: () => ({ lastPromisedEpoch: 0n }),
  getJournalCTime: (node) => ({ resultCTime: BigInt(node) }),
  canRollBack: (node) => ({ canRollBack: node === 1 }),
};

describe.each([
  {
    method: 'format',
    run: (journal) => journal.format({ force: true }),
    fields: { force: true, nsInfo: { blockPoolID: nsInfo.blockPoolId, storageInfo: storage(nsInfo) } },
    message: 'Could not format one or more JournalNodes',
  },
  {
    method: 'isFormatted',
    run: (journal) => journal.isFormatted(),
    result: false,
    message: 'Unable to check if JNs are ready for formatting',
  },
  {
    method: 'discardSegments',
    run: (journal) => journal.discardSegments(5n),
    fields: { startTxId: 5n },
    message: 'Could not perform discardSegments of one or more JournalNodes',
  },
  {
    method: 'getJournalCTime',
    run: (journal) => journal.cTimes(),
    result: [0n, 1n, 2n],
    message: 'Could not journal CTime for one more JournalNodes',
  },
  {
    method: 'getJournalState',
    run: (journal) => journal.upgrade(UPGRADED),
    message: 'Could not ask one or more JournalNodes',
  },
  {
    method: 'doPreUpgrade',
    run: (journal) => journal.upgrade(UPGRADED),
    fields: { nameServiceId: undefined },
    message: 'Could not do pre-upgrade of one or more JournalNodes',
  },
  {
    method: 'doUpgrade',
    run: (journal) => journal.upgrade(UPGRADED),
    fields: { nameServiceId: undefined, sInfo: storage(UPGRADED) },
    message: 'Could not perform upgrade of one or more JournalNodes',
  },
  {
    method: 'canRollBack',
    run: (journal) => journal.canRollBack(nsInfo),
    fields: { prevStorage: storage(nsInfo), targetLayoutVersion: -66 },
    result: [false, true, false],
    message: 'Could not check if roll back possible for one or more JournalNodes',
  },
  {
    method: 'doRollback',
    run: (journal) => journal.rollBack(),
    fields: { nameServiceId: undefined, nameserviceId: 'ns' },
    message: 'Could not perform rollback of one or more JournalNodes',
  },
  {
    method: 'doFinalize',
    run: (journal) => journal.finalizeUpgrade(),
    message: 'Could not finalize one or more JournalNodes',
  },
])('$method', ({ method, run, fields, result, message }) => {
  test('is sent to every node, and fails if one of them refuses', () => {
    let isHealthy = true;
    const reply = (node) => (isHealthy || node < 2 ? REPLIES[method]?.(node) : refuse('full\n\tat Journal.java'));
    return withScriptedNodes({ [method]: reply }, async ({ open, calls }) => {
      const journal = open();
      expect(await run(journal)).toEqual(result);
      const { nameServiceId, ...request } = { ...NAME, ...fields };
      const sent = calls.filter((call) => call.method === method);
      expect(sent).toMatchObject(Array(3).fill({ user: 'alice', request }));
      expect(sent[0].request.nameServiceId).toBe(nameServiceId);
      isHealthy = false;
      await expect(run(journal)).rejects.toMatchObject({
        message: `${message}. 2 successful responses. 1 exceptions thrown:\njn3:8485: full`,
      });
    });
  });
});

test('a journal counts as formatted if any node has data', () =>
  withScriptedNodes({ isFormatted: (node) => ({ isFormatted: node === 2 }) }, async ({ open }) => {
    expect(await open().isFormatted()).toBe(true);
  }));

test('an upgrade changes nothing once any node has promised a newer epoch', () => {
  const promised = [0n, 0n, 0n];
  const getJournalState = (node) => ({ lastPromisedEpoch: promised[node] });
  return withScriptedNodes({ getJournalState }, async ({ open, requests }) => {
    const journal = open();
    await journal.becomeWriter();
    promised.fill(1n);
    await journal.upgrade(UPGRADED);
    promised[2] = 2n;
    await expect(journal.upgrade(UPGRADED)).rejects.toMatchObject({
      code: 'FENCED',
      message: expect.stringContaining('during this upgrade'),
      remedy: expect.stringContaining('-bootstrapStandby'),
    });
    expect(requests('doPreUpgrade')).toHaveLength(1);
  });
});

describe('dfs.qjm.operations.timeout', () => {
  const script = { isFormatted: (node) => (node === 2 ? SILENCE : { isFormatted: false }) };

  test('ends the wait for a silent node, which is logged', () =>
    withScriptedNodes(script, async ({ open, host, log }) => {
      const beganMs = host.clock.nowMs();
      await expect(open({ config: { operationsTimeoutMs: 2000 } }).isFormatted()).rejects.toMatchObject({
        code: 'QUORUM_LOST',
        message: 'Timed out waiting 2000ms for a quorum of nodes to respond.',
      });
      expect(host.clock.nowMs() - beganMs).toBeCloseTo(2000, -1);
      const waiting = 'ms (timeout=2000 ms) for a response for hasSomeData. Succeeded so far: [jn1:8485,jn2:8485]';
      expect(log.map((line) => line.replace(/0\d ms \(/, '00 ms ('))).toEqual([
        `INFO Waited 600 ${waiting}`,
        `WARN Waited 1600 ${waiting}`,
      ]);
    }));

  test('is not awaited after the replies, and 0 disables it', () =>
    withScriptedNodes({}, async ({ open, log, pass }) => {
      for (const operationsTimeoutMs of [2000, 0]) await open({ config: { operationsTimeoutMs } }).rollBack();
      await pass(3000);
      expect(log).toEqual([]);
    }));
});

test('a refused connection is retried as ipc.client.connect.* specifies', () =>
  withScriptedNodes({}, async ({ open, host }) => {
    const beganMs = host.clock.nowMs();
    const journal = open({ uri: 'qjournal://jn1:1/book', config: { connectRetries: 2, connectRetryIntervalMs: 300 } });
    await expect(journal.rollBack()).rejects.toThrow(/jn1:1: .*refused/);
    expect(host.clock.nowMs() - beganMs).toBeCloseTo(600, -2);
  }));

test('an even number of nodes is accepted with a warning', () =>
  withScriptedNodes({}, async ({ open, log }) => {
    expect(open({ uri: 'qjournal://jn1;jn2/book' }).journalId).toBe('book');
    expect(log).toEqual([expect.stringMatching(/^WARN .*'qjournal:\/\/jn1;jn2\/book' has an even number/)]);
  }));

test('a closed journal makes no more calls', () =>
  withScriptedNodes({}, async ({ open, calls }) => {
    const journal = open();
    await journal.close();
    await expect(journal.rollBack()).rejects.toThrow('the RPC client is closed');
    await expect(journal.becomeWriter()).rejects.toMatchObject({ code: 'CLOSED' });
    expect(calls).toEqual([]);
  }));
