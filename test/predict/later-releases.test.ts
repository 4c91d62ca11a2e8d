/** What `predict` reports for the settings that Hadoop 3.4 and 3.5 and ZooKeeper 3.9 added or changed. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { predict } from '../../src/predict/predict.js';
import { directoryWith } from './files.js';
import { fencingWith, OBSERVER, siteWith, STORES, TLS } from './later-cases.js';

const OPTIONS = { env: {}, failures: [], runs: 0, seed: 1, threads: 1, begin: () => expect.unreachable() };

async function findingsIn(source: string, hadoop: string, zookeeper?: string): Promise<string[]> {
  const { findings } = await predict({ ...OPTIONS, source, hadoop, zookeeper });
  return findings.filter(({ origin }) => origin === 'files').map(({ id, severity }) => `${severity} ${id}`);
}

test('no time is predicted for NameNodes that all start as observers', async () => {
  const source = directoryWith({ hadoop: OBSERVER });
  const report = await predict({ ...OPTIONS, source, hadoop: '3.4', failures: ['active-killed'], runs: 3 });
  expect(report.predicted).toEqual([]);
  expect(report.notes).toContainEqual(expect.stringContaining('no NameNode becomes active'));
  expect(report.findings[0]).toMatchObject({ id: 'only-observers', severity: 'error', where: [{ value: 'true' }] });
});

test.each([
  [['nn3'], []],
  [['nn1'], []],
  [['nn1', 'nn3'], ['warning observers-leave-no-standby']],
  [['nn1', 'nn2', 'nn3'], ['error only-observers']],
])('of three NameNodes with their own files, %j start as observers', async (observers, expected) => {
  const three = { 'dfs.ha.namenodes.ns1': 'nn1,nn2,nn3', 'dfs.namenode.rpc-address.ns1.nn3': 'm3:8020' };
  const source = mkdtempSync(join(tmpdir(), 'predict-'));
  copyFileSync(join(directoryWith(), 'zoo.cfg'), join(source, 'zoo.cfg'));
  for (const id of ['nn1', 'nn2', 'nn3']) {
    mkdirSync(join(source, id));
    writeFileSync(join(source, id, 'hdfs-site.xml'), siteWith({ ...three, ...(observers.includes(id) && OBSERVER) }));
  }
  expect((await findingsIn(source, '3.5')).filter((text) => text.includes('observers'))).toEqual(expected);
});

const SECURE_ZOO = {
  secureClientPort: '2281',
  serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
};

test.each([
  ['3.4', 2281, TLS, {}, []],
  ['3.5', 2281, { 'hadoop.zk.ssl.enabled': 'true' }, {}, []],
  ['3.5', 2281, { ...TLS, 'hadoop.zk.ssl.enabled': 'false' }, {}, ['warning quorum-names-nobody']],
  ['3.3', 2281, TLS, {}, ['warning quorum-names-nobody']],
  ['3.4', 2282, TLS, {}, ['error quorum-names-nobody']],
  ['3.4', 2181, TLS, {}, ['warning zkfc-tls-to-plain-port']],
  ['3.4', 2181, TLS, { 'client.portUnification': 'true' }, []],
  ['3.3', 2181, TLS, {}, []],
])('ZKFCs of Hadoop %s, port %d, %j, %j', async (release, port, hadoop, zoo, expected) => {
  const quorum = { 'ha.zookeeper.quorum': `z1:${port},z2:${port},z3:${port}` };
  const source = directoryWith({ hadoop: { ...quorum, ...STORES, ...hadoop }, zoo: { ...SECURE_ZOO, ...zoo } });
  const found = (await findingsIn(source, release)).filter((text) => /tls|quorum-names/.test(text));
  expect([...new Set(found)]).toEqual(expected);
});

test.each([
  ['3.4', 'dfs_namenode_rpc-address', false],
  ['3.5', 'dfs_namenode_rpc-address', true],
  ['3.4', 'dfs_namenode_rpc_address', true],
  ['3.5', 'dfs_namenode_rpc_address', false],
  ['3.5', 'dfs_namenode_rpc-address_ns1_nn1', true],
  ['3.5', 'dfs_nameservices', false],
])('on Hadoop %s, the variable %s is unset: %s', async (release, variable, isUnset) => {
  const found = await findingsIn(directoryWith(fencingWith(variable)), release);
  expect(found.includes('warning fence-variable-unset')).toBe(isUnset);
});

test.each(['admin.snapshot.enabled', 'admin.rateLimiterIntervalInMS', 'serializeLastProcessedZxid.enabled'])(
  '%s is a key of ZooKeeper 3.9',
  async (key) => {
    const source = directoryWith({ zoo: { [key]: '0' } });
    expect(await findingsIn(source, '3.3', '3.9.7')).toEqual([]);
    expect(await findingsIn(source, '3.3')).toEqual(['note zoo-key-of-later-release']);
  },
);

test.each([
  ['3.4', 'dfs.journalnode.edit-cache-size.bytes', '3000000000', ['warning refused']],
  ['3.5', 'dfs.journalnode.edit-cache-size.bytes', '3000000000', []],
  ['3.4', 'dfs.client.failover.namenode.ha-state.probe.timeout', '5s', []],
  ['3.3', 'dfs.client.failover.namenode.ha-state.probe.timeout', '5s', ['note key-of-later-release']],
  ['3.4', 'dfs.journalnode.enable.sync.format', 'true', ['note key-of-later-release']],
])('Hadoop %s with %s=%s', async (release, key, value, expected) => {
  const source = directoryWith({ hadoop: { 'dfs.ha.tail-edits.in-progress': 'true', [key]: value } });
  expect(await findingsIn(source, release)).toEqual(expected);
});

test("a host's own zoo.cfg applies where the quorum has the host's full name", async () => {
  const quorum = { 'ha.zookeeper.quorum': 'z1.example.com:2181,z2.example.com:2181,z3.example.com:2181' };
  const source = directoryWith({ hadoop: { ...quorum, ...STORES, ...TLS }, zoo: SECURE_ZOO });
  for (const host of ['z1', 'z2', 'z3']) {
    mkdirSync(join(source, host));
    copyFileSync(join(source, 'zoo.cfg'), join(source, host, 'zoo.cfg'));
  }
  rmSync(join(source, 'zoo.cfg'));
  expect(await findingsIn(source, '3.4')).toContain('warning zkfc-tls-to-plain-port');
});
