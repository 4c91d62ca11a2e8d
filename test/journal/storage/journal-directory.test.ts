/** What a journal's directory reports, and what is durable when each of its operations resolves. */
import { describe, expect, it } from 'vitest';
import { LabError } from '../../../src/base/errors.js';
import { finalizedName, inProgressName, syncName } from '../../../src/journal/names.js';
import { JournalDirectory } from '../../../src/journal/storage/journal-directory.js';
import { encodeTxidFile } from '../../../src/journal/storage/long-file.js';
import { corruption, diskFailure, onBench, ROOT, segmentBytes } from '../machine-bench.js';
import { ops } from '../quorum-fixture.js';
import { finalized, nothing, open, state, storage } from '../state/machine-fixture.js';

const FIRST = inProgressName(1n);
const load = (bench) => new JournalDirectory(bench.host, ROOT).load();
const segmentsOf = async (directory) => (await directory.view()).segments;

/** A formatted and loaded directory with these files. */
const withFiles = (files, body) =>
  onBench(async (bench, ...row) => {
    bench.putFormatted(files);
    const directory = new JournalDirectory(bench.host, ROOT);
    await directory.load();
    await body(directory, bench, ...row);
  });

/** The transactions 1-3 are appended to an open segment, and not synced. */
const whileWriting = (body) =>
  withFiles({}, async (directory, ...rest) => {
    await directory.openSegment(FIRST, -66);
    directory.append(ops(1n, 3), 3n);
    await body(directory, ...rest);
  });

describe('loading', () => {
  it(
    'reads the epochs, the committed txid, and the last transaction of any segment',
    onBench(async (bench) => {
      bench.putFormatted({
        'last-promised-epoch': '3\n',
        'last-writer-epoch': '2\n',
        'committed-txid': encodeTxidFile(4n),
        [finalizedName(1n, 3n)]: '',
        [inProgressName(4n)]: segmentBytes(4n, 2),
        [inProgressName(6n)]: '',
      });
      const epochs = { lastPromisedEpoch: 3n, lastWriterEpoch: 2n };
      expect(await load(bench)).toEqual({ storage, ...epochs, committedTxid: 4n, highestWrittenTxid: 5n });
    }),
  );

  it.each([{}, { [`${ROOT}/other`]: '' }, { 'VERSION.tmp': '', 'old-committed-txid': '', 'committed-txid.tmp': '' }])(
    'takes %j for unformatted',
    onBench(async (bench, files) => {
      bench.put(files);
      expect(await load(bench)).toEqual({ lastPromisedEpoch: 0n, lastWriterEpoch: 0n, highestWrittenTxid: 0n });
    }),
  );

  it.each([ROOT, `${ROOT}/current`])(
    'refuses a file in place of %s',
    onBench(async (bench, path) => {
      bench.put({ [path]: '' });
      await expect(load(bench)).rejects.toEqual(corruption(`${path} is a file, not a directory`));
    }),
  );

  it.each([FIRST, 'last-promised-epoch', 'last-writer-epoch', 'committed-txid'])(
    'refuses %s without VERSION',
    onBench(async (bench, name) => {
      bench.put({ [name]: '' });
      await expect(load(bench)).rejects.toEqual(corruption(`${ROOT}/current/VERSION is missing beside ${name}`));
    }),
  );

  it.each(['VERSION', 'last-promised-epoch', 'last-writer-epoch', 'committed-txid'])(
    'names a damaged %s',
    onBench(async (bench, name) => {
      bench.putFormatted({ [name]: 'x' });
      await expect(load(bench)).rejects.toEqual(corruption(expect.stringContaining(`${ROOT}/current/${name}: `)));
    }),
  );
});

describe('the lock', () => {
  it(
    'excludes a second JournalNode until the directory is closed, even if closing fails',
    whileWriting(async (directory, bench) => {
      await expect(load(bench)).rejects.toMatchObject({
        code: 'LOCKED',
        message: `Cannot lock storage ${ROOT}. The directory is already locked`,
        remedy: expect.stringMatching(/dfs.journalnode.edits.dir.*directory of its own/),
        cause: { data: { path: `${ROOT}/in_use.lock` } },
      });
      bench.before('sync', diskFailure);
      await expect(directory.close()).rejects.toThrow('input/output error');
      expect(bench.openFiles.size).toBe(0);
      await load(bench);
    }),
  );

  it.each([
    [new LabError('LOCKED', 'held', { data: { pid: 42 } }), /already locked by process 42$/],
    [new LabError('DISK_FAILED', 'read-only'), /^read-only$/],
  ])(
    'reports the failure %s',
    onBench(async (bench, error, message) => {
      bench.putFormatted();
      bench.before('lock', () => Promise.reject(error));
      await expect(load(bench)).rejects.toThrow(message);
    }),
  );
});

describe('a view', () => {
  const files = {
    'edits_10-11': '',
    'edits_2-3': '',
    'edits_9-9': '',
    'edits_inprogress_2': segmentBytes(2n, 1),
    'edits_inprogress_4': segmentBytes(4n, 2),
    'edits_inprogress_6.empty': '',
    'paxos/14': '',
    'paxos/14.tmp': '',
    'paxos/x14': '',
  };

  it(
    'orders segments by txid, and sets aside the partial copy of a finalized one',
    withFiles(files, async (directory) => {
      const { segments, ...rest } = await directory.view();
      expect(segments.map(({ firstTxid }) => firstTxid)).toEqual([2n, 4n, 9n, 10n]);
      expect(segments[0]).toEqual({ ...finalized(2n, 3n), name: 'edits_2-3' });
      const aside = [
        { name: 'edits_inprogress_2', firstTxid: 2n },
        { name: 'edits_inprogress_6.empty', firstTxid: 6n },
      ];
      expect(rest).toEqual({ aside, decided: [14n], empty: false });
    }),
  );

  it(
    'is empty without a directory',
    onBench(async (bench) => {
      expect(await new JournalDirectory(bench.host, ROOT).view(1n)).toEqual(nothing);
    }),
  );

  it.each([
    ['a torn tail', segmentBytes(1n, 3).subarray(0, -1), 2n, false],
    ['a damaged transaction', segmentBytes(1n, 3).fill(1, segmentBytes(1n, 3).length - 4), 2n, false],
    ["another segment's transactions", segmentBytes(2n, 3), undefined, false],
    ['a torn header', 'abc', undefined, false],
    ['a damaged header', Buffer.alloc(64, 0xff), undefined, true],
  ])(
    'finds the valid part of a file with %s',
    withFiles({}, async (directory, bench, _, bytes, last, corruptHeader) => {
      bench.put({ [FIRST]: bytes });
      expect(await segmentsOf(directory)).toEqual([{ ...open(1n, last), corruptHeader }]);
    }),
  );

  it(
    'scans a file again only if its size changed or the directory was reloaded',
    withFiles({ [FIRST]: segmentBytes(1n, 1) }, async (directory, bench) => {
      bench.diskCalls.length = 0;
      await directory.view();
      expect(bench.diskCalls).not.toContain('openRead');
      bench.put({ [FIRST]: segmentBytes(1n, 2) });
      expect(await segmentsOf(directory)).toEqual([open(1n, 2n)]);
      bench.put({ [FIRST]: segmentBytes(5n, 2) });
      expect(await directory.load()).toMatchObject({ highestWrittenTxid: 0n });
    }),
  );

  it(
    'includes the decision of a recovery and the download of that epoch',
    withFiles({}, async (directory) => {
      const paxos = { segment: state(1n, 3n), acceptedInEpoch: 2n };
      await directory.writePaxos(1n, paxos);
      await directory.receive(syncName(1n, 1n), state(1n, 2n), [segmentBytes(1n, 2)]);
      expect(await directory.view(1n)).toMatchObject({ paxos, halfDone: undefined });
      await directory.receive(syncName(1n, 2n), state(1n, 3n), [segmentBytes(1n, 3)]);
      expect((await directory.view(1n)).halfDone).toEqual({ ...open(1n, 3n), name: syncName(1n, 2n) });
      expect((await directory.view(4n)).paxos).toBeUndefined();
      await directory.removePaxos(1n);
      expect(await directory.view(1n)).toMatchObject({ decided: [], paxos: undefined });
    }),
  );
});

describe('the open segment', () => {
  it.each(['view', 'sync', 'closeSegment', 'rest', 'abandon'])(
    'is durable after %s',
    whileWriting(async (directory, bench, method) => {
      await directory[method]();
      expect(bench.durable(FIRST)).toEqual(segmentBytes(1n, 3));
    }),
  );

  it(
    'is durable before a new epoch is promised',
    whileWriting(async (directory, bench) => {
      bench.before('writeFile', () => expect(bench.durable(FIRST)).toEqual(segmentBytes(1n, 3)));
      await directory.writePromisedEpoch(2n);
      expect(`${bench.durable('last-promised-epoch')}`).toBe('2\n');
    }),
  );

  it(
    'needs no scan, sync or trim after it is closed',
    whileWriting(async (directory, bench) => {
      expect(await segmentsOf(directory)).toEqual([open(1n, 3n)]);
      await directory.closeSegment();
      await directory.syncFile(FIRST);
      await directory.trimFile(FIRST);
      expect(await segmentsOf(directory)).toEqual([open(1n, 3n)]);
      expect(bench.diskCalls.filter((call) => call.startsWith('open'))).toEqual(['openAppend']);
    }),
  );

  it(
    'replaces an abandoned file, and leaves other abandoned files as they are',
    withFiles({ [FIRST]: segmentBytes(1n, 1), [inProgressName(4n)]: segmentBytes(4n, 1) }, async (directory, bench) => {
      await directory.openSegment(inProgressName(4n), -66);
      expect(await segmentsOf(directory)).toEqual([open(1n, 1n), open(4n, undefined)]);
      await directory.closeSegment();
      expect(await segmentsOf(directory)).toEqual([open(1n, 1n), open(4n, undefined)]);
      expect(bench.durable(inProgressName(4n))).toEqual(segmentBytes(4n, 0));
      expect(bench.file('last-writer-epoch')).toBeUndefined();
    }),
  );

  it.each(['sync', 'abandon'])(
    "%s waits for the writer's epoch",
    withFiles({}, async (directory, bench, method) => {
      directory.setWriterEpoch(2n);
      bench.before('writeFile', () => bench.pass(500));
      if (method === 'abandon') bench.before('sync', diskFailure);
      await directory.openSegment(FIRST, -66);
      await directory[method]();
      expect(`${bench.durable('last-writer-epoch')}`).toBe('2\n');
    }),
  );

  it(
    'is the only one, and is needed to append',
    whileWriting(async (directory) => {
      await expect(directory.openSegment(inProgressName(4n), -66)).rejects.toThrow(`a segment is open in ${ROOT}`);
      await directory.closeSegment();
      expect(() => directory.append(ops(4n, 1), 4n)).toThrow(`no segment is open in ${ROOT}`);
      expect(() => directory.sync()).toThrow(`no segment is open in ${ROOT}`);
    }),
  );
});

describe('a file that a killed process left unsynced', () => {
  const torn = segmentBytes(1n, 3).subarray(0, -1);

  it.each([
    [['syncFile'], torn, torn, 1],
    [['syncFile', 'syncFile'], torn, torn, 1],
    [['trimFile'], segmentBytes(1n, 2), segmentBytes(1n, 2), 1],
    [['syncFile', 'trimFile'], torn, segmentBytes(1n, 2), 2],
  ])(
    'is durable after %j',
    withFiles({ [FIRST]: '' }, async (directory, bench, methods, left, expected, opened) => {
      bench.file(FIRST).append(left);
      await directory.view();
      for (const method of methods) await directory[method](FIRST);
      expect(bench.durable(FIRST)).toEqual(expected);
      expect(bench.diskCalls.filter((call) => call === 'openAppend')).toHaveLength(opened);
    }),
  );
});

it(
  'a download that replaces a file of the same size is scanned afresh',
  withFiles({ [FIRST]: segmentBytes(7n, 3) }, async (directory) => {
    await directory.receive('download', state(1n, 3n), [segmentBytes(1n, 3)]);
    await directory.rename('download', FIRST);
    await directory.syncFile(FIRST);
    expect(await segmentsOf(directory)).toEqual([open(1n, 3n)]);
  }),
);

it(
  'a missed segment is moved in only on request, and leaves no temporary files',
  withFiles({ [`${ROOT}/edits.sync/old`]: '' }, async (directory, bench) => {
    const receive = (take) => directory.receiveMissing(state(1n, 3n), [segmentBytes(1n, 3)], take);
    await receive(async () => expect(bench.list(`${ROOT}/edits.sync`)).toEqual(['edits_1-3']));
    expect([bench.list(ROOT), bench.list()]).toEqual([['current'], ['VERSION']]);
    await receive(() => directory.moveIn(finalizedName(1n, 3n)));
    expect(bench.durable(finalizedName(1n, 3n))).toEqual(segmentBytes(1n, 3));
  }),
);

it(
  'a format removes all data, including a committed txid that is being written',
  withFiles({ [FIRST]: '', [`${ROOT}/previous/VERSION`]: '' }, async (directory, bench) => {
    bench.before('writeFile', () => bench.pass(500));
    directory.noteCommitted(9n);
    await directory.format(storage);
    await bench.pass(1000);
    await directory.rest();
    expect([bench.list(ROOT), bench.list()]).toEqual([['current'], ['VERSION', 'paxos']]);
    directory.noteCommitted(2n);
    await directory.close();
    expect(await load(bench)).toMatchObject({ storage, committedTxid: 2n });
  }),
);

it(
  'a segment that is longer than one read is scanned to its end',
  withFiles({}, async (directory, bench) => {
    const bytes = segmentBytes(1n, 20_000);
    expect(bytes.length).toBeGreaterThan(1 << 20);
    bench.put({ [FIRST]: bytes });
    expect(await segmentsOf(directory)).toEqual([open(1n, 20_000n)]);
  }),
);
