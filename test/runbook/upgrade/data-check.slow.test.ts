/** The comparison around an upgrade, on a simulated cluster: it passes if nothing changed, and fails for each kind. */
import { expect, test } from 'vitest';
import { DataCheck } from '../../../src/runbook/rehearsal/upgrade/data-check.js';
import { DATA_KINDS } from '../../../src/runbook/rehearsal/upgrade/report.js';
import { DEFAULT_SHAPE, inCase } from '../../oracle/cases.js';

const ROOT = '/samples/first';

/** Stores the samples, lets `change` act, and resolves with the finished check. */
function around(change, { settings = {}, version = '3.3.6' } = {}) {
  const checks = [];
  const work = async ({ arena, hdfs: run, pass }) => {
    await run('dfs -mkdir -p /user/ann /writer');
    const check = new DataCheck(arena, { version, user: 'hdfs', root: '/samples', except: '/writer' });
    checks.push(check);
    await check.store('first');
    await check.change('first');
    await check.note();
    await change({ arena, run, check, pass });
    await check.compare();
    await check.recoverOpenFiles();
    check.close();
  };
  return inCase(1, work, { shape: { ...DEFAULT_SHAPE, settings } }).then(() => checks[0]);
}

const kindsThatAre = ({ results }, wanted) => results.filter(({ result }) => result === wanted).map(({ kind }) => kind);

test('nothing differs after a failover, a restart of the DataNodes, and writes of the writer', async () => {
  const check = await around(async ({ arena, run, pass }) => {
    await arena.restart(await arena.resolve(['datanode']));
    await arena.kill(await arena.resolve(['active']));
    await pass(20_000);
    await run('dfs -mkdir /writer/later');
  });
  expect(check.differences).toEqual([]);
  expect(kindsThatAre(check, 'kept')).toEqual(DATA_KINDS);
});

test.for([
  ['files', 'dfs -chown bob /user/ann', '/user/ann'],
  ['files', 'dfs -rmdir /user/ann', '/user/ann'],
  ['files', 'dfs -touchz /user/ann/new', '/user/ann/new'],
  ['snapshots', `dfs -deleteSnapshot ${ROOT}/snapshots second`, `${ROOT}/snapshots/.snapshot/second/b/moved`],
  ['snapshot-times', `dfs -mkdir ${ROOT}/snapshots/new`, `${ROOT}/snapshots`],
  ['acls', `dfs -setfacl -x user:bob ${ROOT}/acls`, `${ROOT}/acls`],
  ['acls', `dfs -setfacl -k ${ROOT}/acls/inherited`, `${ROOT}/acls/inherited`],
  ['xattrs', `dfs -setfattr -n trusted.bytes -v 0x00 ${ROOT}/xattrs/file`, `${ROOT}/xattrs/file`],
  ['quotas', `dfsadmin -clrQuota ${ROOT}/quotas`, `${ROOT}/quotas`],
  ['quotas', `dfsadmin -clrSpaceQuota -storageType SSD ${ROOT}/quotas`, `${ROOT}/quotas`],
])('%s differ after %s', async ([kind, line, path]) => {
  const check = await around(({ run }) => run(line));
  expect(check.differences).toContainEqual(expect.objectContaining({ kind, path }));
  expect(kindsThatAre(check, 'changed')).toContain(kind);
});

test('open files differ if one was closed', async () => {
  const path = `${ROOT}/open-files/flushed`;
  const { differences } = await around(async ({ check, pass }) => {
    await check.withClient(({ call, clientName }) => call('recoverLease', { src: path, clientName }));
    await pass(10_000);
  });
  expect(differences).toContainEqual({ kind: 'open-files', path, before: 'open', after: undefined });
});

test('the content and the flushed bytes differ if the DataNodes have lost their blocks', async () => {
  const check = await around(async ({ arena }) => {
    const dataNodes = await arena.resolve(['datanode']);
    await arena.stop(dataNodes);
    for (const role of dataNodes) await arena.wipe(role);
    await arena.start(dataNodes);
  });
  expect(kindsThatAre(check, 'changed')).toEqual(['content', 'snapshots', 'open-files']);
});

test('what the configuration disables is not stored, and does not pass', async () => {
  const off = { 'dfs.namenode.acls.enabled': 'false', 'dfs.namenode.xattrs.enabled': 'false' };
  const { results } = await around(async () => {}, { settings: off });
  expect(results.filter(({ result }) => result !== 'kept')).toEqual([
    { kind: 'acls', result: 'not-stored', reason: expect.stringContaining('dfs.namenode.acls.enabled') },
    { kind: 'xattrs', result: 'not-stored', reason: expect.stringContaining('dfs.namenode.xattrs.enabled') },
  ]);
});

test('the times of snapshots are not stored by a release that does not log them', async () => {
  const touch = ({ check }) =>
    check.withClient(({ call }) => call('setTimes', { src: `${ROOT}/snapshots`, mtime: 1n, atime: 0n }));
  const check = await around(touch, { version: '3.2.4' });
  expect([check.differences, kindsThatAre(check, 'not-stored')]).toEqual([[], ['snapshot-times']]);
});

test('nothing passes before the comparison has ended', () => {
  expect(kindsThatAre(new DataCheck(undefined, { version: '3.3.6' }), 'not-compared')).toEqual(DATA_KINDS);
});
