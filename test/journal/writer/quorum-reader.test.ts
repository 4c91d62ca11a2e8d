/** Reading a quorum journal whose nodes lag, fail, or send damaged segments. jn1 and jn2 reply first. */
import { describe, expect, test } from 'vitest';
import { SEGMENT_HEADER } from '../../../src/wire/edits/segment/header.js';
import { ops } from '../quorum-fixture.js';
import { preparedReply } from './replies.js';
import { refuse, SILENCE, withScriptedNodes } from './scripted-nodes.js';

const FINALIZED = { inProgressOk: false, onlyDurable: false };
const OPEN = { inProgressOk: true, onlyDurable: false };
const DURABLE = { inProgressOk: true, onlyDurable: true };
const INVALID_TXID = BigInt.asUintN(64, -12345n);

const segment = (first, last) => Buffer.concat([SEGMENT_HEADER, ops(first, Number(last - first) + 1)]);

/**
 * A script for nodes that store these segments, such as `1-5 6-9?,c7` (see replies.ts). `serve` may replace the HTTP
 * response of a node.
 */
function storing(texts, serve = (_node) => undefined) {
  const segmentsOf = (node) => texts[node].split(' ').flatMap((text) => preparedReply(text).segment ?? []);
  return {
    getEditLogManifest: (node, { sinceTxId, inProgressOk }) => ({
      manifest: {
        logs: segmentsOf(node)
          .filter(({ endTxid, isInProgress }) => endTxid >= sinceTxId && (inProgressOk || !isInProgress))
          .map((log) => ({
            startTxId: log.startTxid,
            endTxId: log.endTxid,
            isInProgress: log.isInProgress || undefined,
          })),
        committedTxnId: preparedReply(texts[node]).lastCommittedTxid ?? [INVALID_TXID][node],
      },
    }),
    getJournal(node, query) {
      const { startTxid, endTxid } = segmentsOf(node).find((log) => `${log.startTxid}` === query.get('segmentTxId'));
      return serve(node) ?? { status: 200, body: segment(startTxid, endTxid) };
    },
  };
}

/** The ranges that were read, as `FIRST-LAST of SEGMENT from NODE`. */
async function rangesOf(journal, options, fromTxid = 1n) {
  const ranges = [];
  for await (const { firstTxid, lastTxid, segmentTxid, source, bytes } of journal.readEdits(fromTxid, options)) {
    expect(bytes.equals(ops(firstTxid, Number(lastTxid - firstTxid) + 1))).toBe(true);
    ranges.push(`${firstTxid}-${lastTxid} of ${segmentTxid} from ${source.replace(':8485', '')}`);
  }
  return ranges;
}

const read = (script, options = FINALIZED, config = {}, fromTxid = 1n) =>
  withScriptedNodes(script, ({ open }) => rangesOf(open({ config }), options, fromTxid));

describe('over HTTP', () => {
  test.each([
    ['an empty journal has nothing', ['-', '-', '-'], FINALIZED, []],
    [
      'segments are chained across nodes',
      ['1-3', '4-6 7-9?', '-'],
      FINALIZED,
      ['1-3 of 1 from jn1', '4-6 of 4 from jn2'],
    ],
    ['an open segment is read from its longest copy', ['1-3?', '1-5?', '-'], OPEN, ['1-5 of 1 from jn2']],
    ['durable edits end at the committed transaction', ['1-5?,c3', '1-5?,c2', '-'], DURABLE, ['1-3 of 1 from jn1']],
    [
      'nothing open is durable without a committed transaction',
      ['1-3 4-5?', '4-5?', '-'],
      DURABLE,
      ['1-3 of 1 from jn1'],
    ],
    [
      'the last node fills a gap of the majority',
      ['4-6', '4-6', '1-3'],
      FINALIZED,
      ['1-3 of 1 from jn3', '4-6 of 4 from jn1'],
    ],
    ['a gap is skipped on request', ['4-6', '4-6', '-'], { ...FINALIZED, overHoles: true }, ['4-6 of 4 from jn1']],
  ])('%s', async (_name, nodes, options, expected) => {
    expect(await read(storing(nodes), options)).toEqual(expected);
  });

  test('reading may begin within a segment', async () => {
    expect(await read(storing(['1-2 3-6', '-', '-']), FINALIZED, {}, 5n)).toEqual(['5-6 of 3 from jn1']);
  });

  test.each([
    ['an error status', { status: 404 }, ['1-5 of 1 from jn2']],
    ['a timeout', SILENCE, ['1-5 of 1 from jn2']],
    ['an empty file', { status: 200, body: SEGMENT_HEADER }, ['1-5 of 1 from jn2']],
    ['a truncated file', { status: 200, body: segment(1n, 2n) }, ['1-2 of 1 from jn1', '3-5 of 1 from jn2']],
  ])('after %s, the next copy continues without repeating an edit', async (_name, response, expected) => {
    const script = storing(['1-5', '1-5', '-'], (node) => (node === 0 ? response : undefined));
    expect(await read(script, FINALIZED, { httpReadTimeoutMs: 100 })).toEqual(expected);
  });

  test('a gap on all nodes is an error that names the missing transactions', async () => {
    await expect(read(storing(['5-9', '5-9', '5-9']))).rejects.toMatchObject({
      code: 'EDITS_GAP',
      message:
        'There appears to be a gap in the edit log.  We expected txid 1, but got txid 5. Journal book: transactions ' +
        '1-4 are on none of the JournalNodes that answered (jn1:8485, jn2:8485, jn3:8485)',
      remedy: expect.stringContaining('halab runbook repair-edits-gap'),
    });
  });

  test('a segment that no node can serve is an error with each reason, even if gaps may be skipped', async () => {
    const responses = [
      { status: 500, body: 'broken' },
      { status: 200, body: SEGMENT_HEADER },
    ];
    const script = storing(['1-5 6-9', '1-5', '-'], (node) => responses[node]);
    await expect(read(script, { ...FINALIZED, overHoles: true })).rejects.toMatchObject({
      code: 'QUORUM_LOST',
      message: expect.stringMatching(
        new RegExp(
          '^journal book: transaction 1 cannot be read from any JournalNode\\njn1:8485: \\S+ answered 500: broken\\n' +
            'jn2:8485: segment 1 ends before transaction 1 and should hold 5$',
        ),
      ),
      remedy: expect.stringMatching(/dfs.journalnode.http-address.*reachable/),
    });
  });

  describe('when the reader asks all nodes again', () => {
    /** From its second manifest on, a node replies with `later(node)`, if that is defined. */
    function changing(script, later) {
      const asked = new Set();
      const getEditLogManifest = (node, request) => {
        const reply = asked.has(node) ? later(node) : undefined;
        asked.add(node);
        return reply ?? script.getEditLogManifest(node, request);
      };
      return { ...script, getEditLogManifest };
    }
    const onlyJn3 = (node) => (node < 2 ? refuse() : undefined);

    test('the manifest of a minority does not shorten the journal', async () => {
      const script = storing(['1-5', '1-5', '-'], () => ({ status: 404 }));
      await expect(read(changing(script, onlyJn3))).rejects.toMatchObject({ code: 'QUORUM_LOST' });
    });

    test('a gap is attributed only to the nodes whose manifests were used', async () => {
      await expect(read(changing(storing(['5-9', '5-9', '1-4']), onlyJn3))).rejects.toThrow('(jn1:8485, jn2:8485)');
    });

    test.each([
      ['fails', refuse, 0],
      ['is silent', () => SILENCE, 1000],
    ])('it goes on with a majority if one node %s', (_name, reply, waitMs) =>
      withScriptedNodes(
        changing(storing(['-', '4-6', '1-3']), (node) => (node === 0 ? reply() : undefined)),
        async ({ open, host }) => {
          const beganMs = host.clock.nowMs();
          const journal = open({ config: { selectInputStreamsTimeoutMs: 1000 } });
          expect(await rangesOf(journal, FINALIZED)).toEqual(['1-3 of 1 from jn3', '4-6 of 4 from jn2']);
          expect(host.clock.nowMs() - beganMs).toBeCloseTo(waitMs, -3);
        },
      ),
    );
  });

  test('segmentsFrom lists the finalized segments of a majority, once and in order', () =>
    withScriptedNodes(storing(['1-3 9-9 10-12', '4-8 9-9 13-15?', '-']), async ({ open }) => {
      expect(await open().segmentsFrom(4n)).toEqual([4n, 9n, 10n]);
    }));
});

describe('over RPC, with in-progress tailing', () => {
  const TAILING = { inProgressTailing: true, rpcMaxTxns: 4 };
  /** Nodes whose caches end at these transactions. Their files hold only the finalized segment 1-2. */
  const caching = (...lastTxids) => ({
    ...storing(['1-2', '1-2', '1-2']),
    getJournaledEdits(node, { sinceTxId, maxTxns }) {
      const txnCount = Math.min(maxTxns, lastTxids[node] - Number(sinceTxId) + 1);
      return { txnCount, editLog: txnCount > 0 ? segment(sinceTxId, sinceTxId + BigInt(txnCount - 1)) : undefined };
    },
  });

  test.each([
    ['durable edits are those of the shortest reply of a majority', [2, 3, 3], DURABLE, ['1-2 of 1 from jn2']],
    ['nothing is durable if one node of the majority has nothing', [3, 0, 3], DURABLE, []],
    ['other readers get the longest reply', [2, 3, 0], OPEN, ['1-3 of 1 from jn2']],
    ['a reader of finalized segments does not use it', [3, 3, 3], FINALIZED, ['1-2 of 1 from jn1']],
  ])('%s', async (_name, lastTxids, options, expected) => {
    expect(await read(caching(...lastTxids), options, TAILING)).toEqual(expected);
  });

  test('another request follows a full reply, but not a shorter one', () =>
    withScriptedNodes(caching(7, 7, 7), async ({ open, requests }) => {
      expect(await rangesOf(open({ config: TAILING }), DURABLE)).toEqual(['1-4 of 1 from jn1', '5-7 of 5 from jn1']);
      expect(requests('getJournaledEdits')).toMatchObject([1n, 5n].map((sinceTxId) => ({ sinceTxId, maxTxns: 4 })));
    }));

  describe.each([
    ['fewer edits than announced', segment(1n, 2n), 'jn1:8485 announced 3 transactions from 1 and sent fewer'],
    ['no edit', SEGMENT_HEADER, 'jn1:8485 announced 3 transactions from 1 and sent fewer'],
    ['other transactions', segment(2n, 4n), 'transaction 2 where 1 should be'],
  ])('a reply with %s', (_name, editLog, reason) => {
    const damaged = (script) => ({
      ...script,
      getJournaledEdits: (node, request) =>
        node === 0 ? { txnCount: 3, editLog } : script.getJournaledEdits(node, request),
    });

    test('is replaced by that of the next node, or by the files if that one is shorter', async () => {
      expect(await read(damaged(caching(3, 3, 3)), DURABLE, TAILING)).toEqual(['1-3 of 1 from jn2']);
      await withScriptedNodes(damaged(caching(3, 1, 1)), async ({ open, log }) => {
        expect(await rangesOf(open({ config: TAILING }), OPEN)).toEqual(['1-2 of 1 from jn1']);
        expect(log).toEqual([
          `WARN Encountered exception while tailing edits >= 1 via RPC; falling back to streaming: ${reason}`,
        ]);
      });
    });
  });

  test('a cache miss is logged at most every 5 seconds', () =>
    withScriptedNodes({ ...caching(), getJournaledEdits: () => refuse() }, async ({ open, log, pass }) => {
      const journal = open({ config: TAILING });
      const counts = [];
      for (const waitMs of [0, 4800, 200]) {
        await pass(waitMs);
        await rangesOf(journal, DURABLE);
        counts.push(log.length);
      }
      expect(counts).toEqual([1, 1, 2]);
    }));
});

test.each([
  ['selectStreamingInputStreams', (journal) => journal.segmentsFrom(1n)],
  ['selectStreamingInputStreams', (journal) => rangesOf(journal, FINALIZED)],
  ['selectRpcInputStreams', (journal) => rangesOf(journal, DURABLE)],
])('%s names the journal and its nameservice, logs its wait, and times out', (name, run) =>
  withScriptedNodes(
    { getEditLogManifest: () => SILENCE, getJournaledEdits: () => SILENCE },
    async ({ open, calls, log }) => {
      const journal = open({ config: { inProgressTailing: true, selectInputStreamsTimeoutMs: 500 } });
      await expect(run(journal)).rejects.toThrow('Timed out waiting 500ms');
      expect(calls[0].request).toMatchObject({ jid: { identifier: 'book' }, nameServiceId: 'ns' });
      expect(log[0]).toContain(`for a response for ${name}. No responses yet.`);
    },
  ),
);
