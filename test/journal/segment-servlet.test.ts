/** `/getJournal`, also while the requested file is finalized or replaced. */
import { describe, expect, it } from 'vitest';
import { finalizedName, inProgressName } from '../../src/journal/names.js';
import { serveSegment } from '../../src/journal/segment-servlet.js';
import { collect, diskFailure, onBench, ROOT, segmentBytes } from './machine-bench.js';
import { openShell, whileWriting } from './shell-fixture.js';
import { from, state, storage } from './state/machine-fixture.js';

const FIRST = 'jid=book&segmentTxId=1';
const BAD_TXID = 'the parameter segmentTxId is missing or not a number';
const OURS = "This node has namespaceId '7' and clusterId 'CID-x' but the requesting node expected";
const get = ({ bench, shell }, query = FIRST) =>
  serveSegment(bench.host, { query: new URLSearchParams(query) }, async () => shell);
const finalize = ({ shell }) => shell.call({ type: 'finalizeLogSegment', info: from(1n), startTxid: 1n, endTxid: 3n });

it.each([
  ['segmentTxId=1', 400, 'the parameter jid is missing'],
  ['jid=&segmentTxId=1', 400, 'the parameter jid is missing'],
  ['jid=book', 400, BAD_TXID],
  ['jid=book&segmentTxId=-1', 400, BAD_TXID],
  ['jid=book&segmentTxId=1x', 400, BAD_TXID],
  [`${FIRST}&storageInfo=-66:8:0:CID-x`, 403, `${OURS} '8' and 'CID-x'`],
  [`${FIRST}&storageInfo=-66:7:0:CID-y`, 403, `${OURS} '7' and 'CID-y'`],
  [`${FIRST}&inProgressOk=False`, 404, 'No edit log found starting at txid 1'],
  ['jid=book&segmentTxId=12', 404, 'No edit log found starting at txid 12'],
])(
  'answers %s with %i',
  whileWriting(async (journal, query, status, message) => {
    journal.bench.put({ [`${inProgressName(12n)}.empty`]: '' });
    const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
    expect(await get(journal, query)).toEqual({ status, headers, body: `${message}\n` });
  }),
);

it(
  'answers 500 for an unformatted journal',
  onBench(async (bench) => {
    const response = await get({ bench, shell: await openShell(bench) });
    expect(response).toMatchObject({ status: 500, body: 'Journal book is not formatted\n' });
  }),
);

it(
  'sends a segment with the headers that TransferFsImage needs',
  whileWriting(async (journal) => {
    const name = inProgressName(1n);
    const { body, ...head } = await get(journal, `${FIRST}&storageInfo=-66:7:0:CID-x`);
    expect(head).toEqual({
      status: 200,
      length: segmentBytes(1n, 3).length,
      headers: {
        'Content-Type': 'application/octet-stream',
        'Content-Disposition': `attachment; filename=${name}`,
        'X-Image-Edits-Name': name,
      },
    });
    await journal.write(4n, 1);
    expect(await collect(body)).toEqual(segmentBytes(1n, 3));
  }),
);

it(
  'sends no more than the announced length of a large segment that grows',
  whileWriting(async (journal) => {
    const file = journal.bench.file(inProgressName(1n));
    file.append(Buffer.alloc(300_000));
    const { body, length } = await get(journal);
    file.append(Buffer.alloc(300_000));
    expect((await collect(body)).equals(file.read(0, length))).toBe(true);
  }),
);

describe('a segment that is finalized', () => {
  it(
    'is found after it was listed under its old name',
    whileWriting(async (journal) => {
      journal.bench.before('stat', () => finalize(journal));
      expect((await get(journal)).headers['X-Image-Edits-Name']).toBe(finalizedName(1n, 3n));
    }),
  );

  it(
    'is sent completely after the transfer has begun',
    whileWriting(async (journal) => {
      const { body } = await get(journal);
      await finalize(journal);
      expect(await collect(body)).toEqual(segmentBytes(1n, 3));
    }),
  );
});

describe('a transfer fails', () => {
  it.each([
    [
      'a recovery replaces the file',
      ({ shell }) => shell.call({ type: 'acceptRecovery', info: from(2n), segment: state(1n, 5n) }),
    ],
    ['the file is truncated', ({ bench }) => bench.file(inProgressName(1n)).truncate(0)],
    ['the directory is reloaded', ({ shell }) => shell.change(async () => {})],
    [
      'the segment is started again',
      async ({ shell }) => {
        await shell.call({ type: 'discardSegments', startTxid: 1n });
        await shell.call({ type: 'startLogSegment', info: from(2n), txid: 1n, layoutVersion: -66 });
        await shell.directory.sync();
      },
    ],
    [
      'the journal is formatted and the segment fetched',
      async ({ shell }) => {
        await shell.call({ type: 'format', storage, force: true });
        await shell.call({ type: 'acceptRecovery', info: from(2n), segment: state(1n, 5n) });
      },
    ],
  ])(
    'if %s',
    whileWriting(async (journal, _, change) => {
      const { body } = await get(journal);
      await change(journal);
      await expect(collect(body)).rejects.toThrow(
        `${ROOT}/current/${inProgressName(1n)} was replaced while it was read`,
      );
    }),
  );

  it.each([false, true])(
    'at a read error (finalized: %s)',
    whileWriting(async (journal, isFinalized) => {
      if (isFinalized) await finalize(journal);
      journal.bench.before('readRange', diskFailure);
      await expect(collect((await get(journal)).body)).rejects.toThrow('input/output error');
    }),
  );
});
