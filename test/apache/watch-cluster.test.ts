/** `check` and `dash --cluster` on Apache's cluster. They reach it only through proxies that record every request. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { ApacheCluster } from '../bench/apache-cluster.js';
import { root, run } from '../cluster/lab-fixture.js';
import { Tmux } from '../tmux.js';
import { Wiretap } from './wiretap.js';

const halab = join(root, 'lab/bin/halab');
const conf = mkdtempSync(join(tmpdir(), 'watch-'));
const cluster = new ApacheCluster({
  settings: { 'ha.zookeeper.session-timeout.ms': '40000', 'dfs.ha.tail-edits.period': '2s' },
});
const wiretap = new Wiretap();
const tmux = new Tmux(conf);
const proxy = (host: number) => cluster.address(100 + host);

beforeAll(async () => {
  for (const name of ['core-site.xml', 'hdfs-site.xml']) {
    const text = readFileSync(join(cluster.conf(), name), 'utf8');
    writeFileSync(
      join(conf, name),
      text.replace(/127\.\d+\.\d+\.(\d)/g, (_, host) => proxy(Number(host))),
    );
  }
  for (const host of [1, 2, 3])
    for (const port of [2181, 8485, 8480, 9000, 50070, 8019])
      await wiretap.forward(proxy(host), cluster.address(host), port);
  await tmux.start(120, 40);
  await cluster.up();
});

afterAll(async () => {
  await tmux.end();
  wiretap.close();
  await cluster.down();
});

const check = async () => JSON.parse((await run(halab, ['check', '--cluster', conf, '--json'])).out);

test('check finds a healthy cluster ready, and names a frozen ZKFC', async () => {
  const standby = (await cluster.settled()) === 'nn1' ? 2 : 1;
  const ready = await run(halab, ['check', '--cluster', conf, '--json', '--wait', '200']);
  expect(JSON.parse(ready.out)).toMatchObject({ verdict: 'ready', successors: [`nn${standby}`] });
  expect(JSON.parse(ready.out).knownBugs).toMatchObject([
    { product: 'hadoop', version: '3.3.6', basis: 'release', roles: ['jn1', 'jn2', 'jn3', 'nn1', 'nn2'] },
    { product: 'zookeeper', version: '3.8.4', basis: 'release' },
  ]);
  cluster.pause(`zkfc${standby}`);
  const frozen = await check().finally(() => cluster.resume(`zkfc${standby}`));
  expect(frozen).toMatchObject({ verdict: 'not-ready', findings: [{ summary: `zkfc${standby} is frozen` }] });
});

test('the dashboard follows and records a failover, with read calls only', async () => {
  const from = await cluster.settled();
  const to = from === 'nn1' ? 'nn2' : 'nn1';
  const status = JSON.parse(
    (await run(halab, ['status', '--cluster', conf, '--json', '--timeout', '60000', '--single-poll'])).out,
  );
  expect(status).toMatchObject({ active: from, breadcrumb: from, lockHolder: { id: from } });
  expect(status.endpoints.filter((endpoint) => endpoint.unavailable)).toEqual([]);
  expect(status.hosts.flatMap(({ roles }) => roles).find(({ id }) => id === from).txid).toMatch(/^[1-9]/);

  const startedMs = Date.now();
  const srvrCount = () => wiretap.requests().filter((request) => request === '2181 srvr').length;
  const before = srvrCount();
  await tmux.open([halab, 'dash', '--cluster', conf], [`XDG_STATE_HOME=${conf}`]);
  await tmux.shows(`● ${from} ACTIVE`);
  await tmux.shows(`ready: ${to} can take over`);
  // In a lab, these keys kill and pause the active, fail over and start the writer.
  await tmux.press('a', 'k', 'k', 'p', 'p', 'f', 'f', 'w', '2', '3', '4', '5');
  await tmux.shows(/hadoop-ha[\s\S]*ActiveStandbyElectorLock/);
  await expect.poll(() => wiretap.requests()).toContain('2181 exists');
  await tmux.press('1');
  wiretap.close([9000, 50070].map((port) => `${proxy(Number(from.at(-1)))}:${port}`));
  await cluster.kill([from]);
  await tmux.shows(`● ${to} ACTIVE`);
  await tmux.shows(`${from} is down`);
  await tmux.shows('promised epoch 2');
  await tmux.press('q');
  await tmux.shows('exit code 0');

  // These include the requests of `check` in the test above.
  const requests = wiretap
    .requests()
    .filter((request) => request !== '2181 ping')
    .map((request) => request.replace(/&user\.name=[^&]+$/, ''));
  expect([...new Set(requests)].sort()).toEqual([
    '2181 closeSession',
    '2181 exists',
    '2181 getData',
    '2181 srvr',
    '2181 wchp',
    '2181 wchs',
    '50070 GET /conf?format=json',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=FSNamesystemState::NumDeadDataNodes',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=FSNamesystemState::NumLiveDataNodes',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::JournalTransactionInfo',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::LiveNodes',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::NameDirStatuses',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::NameJournalStatus',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::Safemode',
    '50070 GET /jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::Version',
    '50070 GET /jmx?get=java.lang:type=Runtime::Uptime',
    '50070 GET /jmx?get=java.lang:type=Runtime::VmName',
    '50070 GET /jmx?qry=Hadoop:service=NameNode,name=FSNamesystem',
    '50070 GET /jmx?qry=Hadoop:service=NameNode,name=NameNodeActivity',
    '50070 GET /jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus',
    '50070 GET /jmx?qry=Hadoop:service=NameNode,name=RpcDetailedActivityForPort*',
    '8019 GET /',
    '8480 GET /jmx?get=Hadoop:service=JournalNode,name=JournalNodeInfo::JournalsStatus',
    '8480 GET /jmx?get=java.lang:type=Runtime::VmName',
    '8480 GET /jmx?qry=Hadoop:service=JournalNode,name=Journal-hdfs-cluster',
    '8480 GET /jmx?qry=Hadoop:service=JournalNode,name=JournalNodeInfo',
    '8480 GET /jmx?qry=Hadoop:service=JournalNode,name=RpcDetailedActivityForPort*',
    '8485 GET /',
    '9000 getServiceStatus',
  ]);
  const polls = (srvrCount() - before) / 3;
  expect(polls).toBeLessThanOrEqual(1 + (Date.now() - startedMs) / 2000);

  const replay = await run(halab, ['dash', '--replay', 'latest', '--lines'], { XDG_STATE_HOME: conf });
  expect(replay.out).toMatch(new RegExp(`${to} +STANDBY -> ACTIVE`));
  expect(replay.out).toMatch(new RegExp(`zkfc${to.at(-1)} +acquired the lock`));
});

test('an ACL on the election hides only the lock and the breadcrumb', async () => {
  const client = new ZooKeeperClient(createLiveHost({ id: 'admin' }), {
    connectString: `${cluster.address(1)}:2181`,
    sessionTimeoutMs: 40_000,
  });
  await client.setAcl('/hadoop-ha/hdfs-cluster/ActiveBreadCrumb', [{ perms: 31, id: { scheme: 'digest', id: 'a:b' } }]);
  await client.close();
  const { out } = await run(halab, ['status', '--cluster', conf, '--timeout', '60000', '--single-poll']);
  expect(out).toMatch(/active nn\d +lock not readable \(ZooKeeper requires authentication\)/);
  const { findings, unverified } = await check();
  expect([...findings, ...unverified].map(({ id }) => id)).not.toContain('lock-mismatch');
});
