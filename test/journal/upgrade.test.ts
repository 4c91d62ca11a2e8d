/** Upgrading a journal, and finalizing or rolling back the upgrade. */
import { expect, it } from 'vitest';
import { finalizedName } from '../../src/journal/names.js';
import { onBench, ROOT, segmentBytes } from './machine-bench.js';
import { nsInfo, remote, startNode } from './node-fixture.js';

const sInfo = { ...nsInfo.storageInfo, cTime: 9n };
const FILES = ['VERSION', 'edits_1-3', 'last-promised-epoch', 'paxos'];
const canRollBack = (call, targetLayoutVersion = -66) =>
  call('canRollBack', { storage: sInfo, prevStorage: sInfo, targetLayoutVersion });

const upgraded = (body) =>
  onBench(async (bench) => {
    const leftover = `${ROOT}/current.new/leftover`;
    bench.putFormatted({
      [finalizedName(1n, 3n)]: segmentBytes(1n, 3),
      'last-promised-epoch': '1\n',
      'paxos/1': '',
      [leftover]: '',
    });
    const node = await startNode(bench);
    await node.call('doPreUpgrade');
    await node.call('doUpgrade', { sInfo });
    await body({ ...node, bench });
  });

it(
  'an upgrade keeps the edits and the promise, and the old directory as previous',
  upgraded(async ({ call, bench }) => {
    expect(bench.list(ROOT)).toEqual(['current', 'previous']);
    expect([bench.list(), bench.list(`${ROOT}/previous`), bench.list('paxos')]).toEqual([FILES, FILES, ['1']]);
    expect(bench.file('paxos')).not.toBe(bench.file(`${ROOT}/previous/paxos`));
    expect(await call('getJournalCTime')).toEqual({ resultCTime: 9n });
  }),
);

it(
  'a second upgrade is refused until the first is finalized',
  upgraded(async ({ call, bench }) => {
    const message = expect.stringContaining(`Previous directory must not exist for preupgrade: ${ROOT}/previous`);
    for (const method of ['doPreUpgrade', 'doUpgrade'])
      await expect(call(method, { sInfo })).rejects.toMatchObject(remote('java.lang.IllegalStateException', message));
    await call('doFinalize');
    expect(await canRollBack(call)).toEqual({ canRollBack: false });
    await call('doRollback');
    expect(bench.list(ROOT)).toEqual(['current']);
    await call('doPreUpgrade');
  }),
);

it(
  'a rollback drops the new edits, but keeps the newest promise',
  upgraded(async ({ call, write, role }) => {
    await write(4n, 2, { epoch: 5n, committedTxId: 3n });
    await call('doRollback');
    expect(role.stateOf('book')).toMatchObject({
      storage: { cTime: 0n },
      highestWrittenTxid: 3n,
      committedTxid: undefined,
      lastPromisedEpoch: 5n,
    });
  }),
);

it(
  'only the release of the previous layout can roll back',
  upgraded(async ({ call }) => {
    expect(await canRollBack(call)).toEqual({ canRollBack: true });
    await expect(canRollBack(call, -67)).rejects.toThrow(
      'Cannot rollback to storage version -66 using this version of the NameNode, which uses storage version -67. ' +
        'Please use the previous version of HDFS to perform the rollback.',
    );
  }),
);

it(
  'an unformatted journal cannot be upgraded',
  onBench(async (bench) => {
    await expect((await startNode(bench)).call('doPreUpgrade')).rejects.toThrow('not formatted');
  }),
);
