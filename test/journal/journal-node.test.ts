/** A simulated JournalNode: which journals it opens, its web pages, its syncers, and its shutdown. */
import { describe, expect, it } from 'vitest';
import { finalizedName } from '../../src/journal/names.js';
import { encodeTxidFile } from '../../src/journal/storage/long-file.js';
import { encodeVersionFile } from '../../src/journal/storage/version-file.js';
import { diskFailure, onBench, segmentBytes } from './machine-bench.js';
import { nsInfo, remote, startNode } from './node-fixture.js';
import { storage } from './state/machine-fixture.js';

const FEDERATED = { 'dfs.nameservices': 'ns1,ns2', 'dfs.journalnode.edits.dir.ns2': '/two' };
const formatted = (...roots) =>
  Object.fromEntries(roots.map((root) => [`${root}/current/VERSION`, encodeVersionFile(storage)]));

describe('at its start', () => {
  it(
    'creates its directories, and reports its address',
    onBench(async (bench) => {
      const { role } = await startNode(bench, FEDERATED);
      expect(role.kind).toBe('journalnode');
      expect(bench.list('/')).toEqual(['jn', 'two']);
      expect(bench.events).toEqual([{ type: 'RoleStarted', kind: 'journalnode', address: '127.0.0.1', port: 8485 }]);
    }),
  );

  it.each([
    ['the only directory', {}, ['/jn/book'], '/jn/book'],
    ['the root directory', { 'dfs.journalnode.edits.dir': '/' }, ['/book'], '/book'],
    ["a nameservice's directory", FEDERATED, ['/two/book'], '/two/book'],
    ['the common directory of a federation', FEDERATED, ['/jn/book'], undefined],
    [
      'two directories',
      { ...FEDERATED, 'dfs.journalnode.edits.dir.ns1': '/one' },
      ['/one/book', '/two/book'],
      undefined,
    ],
  ])(
    'opens a journal in %s only if that is unambiguous',
    onBench(async (bench, _, settings, roots, opened) => {
      bench.put(formatted(...roots));
      expect((await startNode(bench, settings)).role.stateOf('book')?.directory).toBe(opened);
    }),
  );

  it(
    'leaves hidden and foreign directories alone',
    onBench(async (bench) => {
      bench.put({ ...formatted('/jn/.snapshot'), '/jn/lost+found/file': '' });
      await startNode(bench);
      expect(bench.diskCalls).not.toContain('lock');
    }),
  );

  it(
    'fails at a corrupt journal, and releases the others',
    onBench(async (bench) => {
      bench.put({ ...formatted('/jn/a'), VERSION: '' });
      await expect(startNode(bench)).rejects.toMatchObject({ code: 'CORRUPT' });
      expect(bench.machine.inUse.size).toBe(0);
    }),
  );
});

describe('a call', () => {
  it.each([
    ['ns2', '/two/book'],
    ['ns1', '/jn/book'],
    ['constructor', '/jn/book'],
    [undefined, '/jn/book'],
  ])(
    'for the nameservice %s opens %s',
    onBench(async (bench, nameServiceId, directory) => {
      const { call, role } = await startNode(bench, FEDERATED);
      await call('isFormatted', { nameServiceId });
      expect(role.stateOf('book').directory).toBe(directory);
    }),
  );

  it(
    'shares the journal that another call is opening',
    onBench(async (bench) => {
      const { call } = await startNode(bench);
      bench.putFormatted();
      const results = await Promise.allSettled([1, 2].map(() => call('newEpoch', { nsInfo })));
      expect(results.map(({ reason }) => reason?.message)).toEqual([
        undefined,
        expect.stringContaining('<= last promise 1'),
      ]);
    }),
  );

  it(
    'cannot name a journal outside the edits directory',
    onBench(async (bench) => {
      await expect((await startNode(bench)).call('isFormatted', { journal: '../etc' })).rejects.toMatchObject(
        remote('java.lang.IllegalArgumentException', expect.stringContaining('bad journal id: ../etc')),
      );
    }),
  );

  it(
    'cannot open more than 256 journals',
    onBench(async (bench) => {
      const { call } = await startNode(bench);
      await call('isFormatted');
      const results = await Promise.allSettled(
        Array.from({ length: 256 }, (_, i) => call('isFormatted', { journal: `j${i}` })),
      );
      expect(results.flatMap(({ reason }) => reason?.message ?? [])).toEqual([
        expect.stringContaining('256 journals already'),
      ]);
      await call('isFormatted');
    }),
  );
});

describe('the web port', () => {
  it(
    'has a front page, and accepts only GET and HEAD',
    onBench(async (bench) => {
      const { http } = await startNode(bench);
      const text = 'JournalNode 127.0.0.1:8485: see /jmx for its status\n';
      expect(await http('/')).toEqual({ status: 200, type: 'text/plain; charset=utf-8', text });
      const responses = await Promise.all([http('/', 'HEAD'), http('/', 'DELETE'), http('/other')]);
      expect(responses.map(({ status }) => status)).toEqual([200, 405, 404]);
    }),
  );

  it(
    'reports why it cannot open a journal',
    onBench(async (bench) => {
      const { http } = await startNode(bench);
      bench.before('stat', diskFailure);
      const text = expect.stringContaining('journal book: input/output error');
      expect(await http('/getJournal?jid=book&segmentTxId=1')).toMatchObject({ status: 500, text });
    }),
  );

  it(
    'lists the beans of open journals by name, and those of the RPC server',
    onBench(async (bench) => {
      bench.put({ ...formatted('/jn/b'), '/jn/closed/file': '' });
      const { call, http } = await startNode(bench);
      for (const journal of ['c', 'a']) await call('isFormatted', { journal });
      const { beans } = JSON.parse((await http('/jmx')).text);
      const names = ['JournalNodeInfo', 'Journal-a', 'Journal-b', 'Journal-c', 'RpcActivityForPort8485'];
      expect(beans.slice(0, 5).map(({ name }) => name)).toEqual(
        names.map((name) => `Hadoop:service=JournalNode,name=${name}`),
      );
      expect(Object.keys(JSON.parse(beans[0].JournalsStatus))).toEqual(['a', 'b', 'c', 'closed']);
      expect(beans[4]).toMatchObject({ 'tag.serverName': 'QJournalProtocol', 'tag.Hostname': '127.0.0.1' });
    }),
  );
});

describe('the syncer', () => {
  const NAME = finalizedName(1n, 3n);
  const syncing = (nodes) => ({
    'dfs.namenode.shared.edits.dir': `qjournal://${nodes}/book`,
    'dfs.journalnode.sync.interval': '1000',
    'ipc.client.connect.max.retries': '0',
  });
  const failures = (bench) =>
    bench.logs.flatMap((line) => /^debug book: stopped syncing from (\S+)/.exec(line)?.[1] ?? []);

  it(
    'fetches a committed segment from the next peer if the first is down',
    onBench(async (bench) => {
      const [, source] = [bench.peer(2), bench.peer(3)];
      source.putFormatted({ [NAME]: segmentBytes(1n, 3) });
      await startNode(source);
      bench.putFormatted({ 'committed-txid': encodeTxidFile(3n) });
      const { http } = await startNode(bench, syncing('jn1;jn2;jn3'));
      await bench.pass(3500);
      expect(bench.durable(NAME)).toEqual(segmentBytes(1n, 3));
      expect(bench.events.at(-1)).toEqual({ type: 'SegmentFetched', journal: 'book', firstTxid: 1n, lastTxid: 3n });
      expect(bench.logs.filter((line) => line.startsWith('info book: fetched'))).toHaveLength(1);
      expect(failures(bench)).toEqual(['jn2:8485', 'jn2:8485']);
      expect((await http('/jmx')).text).toContain('"NumEditLogsSynced" : 1,');
    }),
  );

  it.each([
    ['asks a peer on another port of its host', syncing('jn1:8485;jn1:8486'), ['jn1:8486']],
    ['does not run without peers', syncing('jn1:8485'), []],
    ['does not run if it is disabled', { ...syncing('jn1:8486'), 'dfs.journalnode.enable.sync': 'false' }, []],
  ])(
    '%s',
    onBench(async (bench, _, settings, asked) => {
      bench.putFormatted();
      const { role } = await startNode(bench, settings);
      await bench.pass(500);
      await role.stop();
      await bench.pass(5000);
      expect(bench.logs.filter((line) => line.includes('book: '))).toHaveLength(asked.length);
      expect(failures(bench)).toEqual(asked);
    }),
  );
});

describe('stopping', () => {
  it(
    'releases the ports and the lock, also of a journal that is being opened',
    onBench(async (bench) => {
      const { call, role } = await startNode(bench);
      bench.putFormatted();
      bench.before('lock', () => bench.pass(500));
      const opening = call('isFormatted').catch(String);
      await bench.pass(100);
      await Promise.all([role.stop(), opening, bench.pass(1000)]);
      expect([bench.machine.inUse.size, bench.machine.stack.ports.size]).toEqual([0, 0]);
    }),
  );

  it(
    'waits at most three seconds for a disk that hangs',
    onBench(async (bench) => {
      bench.putFormatted();
      const { write, role } = await startNode(bench);
      await write(1n, 1);
      bench.before('sync', () => bench.pass(60_000));
      const beganMs = bench.world.nowMs;
      await role.stop();
      expect(bench.world.nowMs - beganMs).toBeCloseTo(3000, -2);
    }),
  );
});
