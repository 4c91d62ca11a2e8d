/** The inspector and the log reader against a live lab, seen through the views. */
import { createHash } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectStringOf } from '../../../src/base/cluster-map.js';
import { clientHost } from '../../../src/cluster/client-host.js';
import type { InspectionSubject } from '../../../src/cluster/inspect/inspection.js';
import { openInspector, type Inspector } from '../../../src/cluster/inspect/inspector.js';
import { openLab, type Lab } from '../../../src/cluster/lab.js';
import { readEvents } from '../../../src/cluster/runtime/events.js';
import { openLogs } from '../../../src/cluster/process/logs.js';
import { foldEvents, noFacts } from '../../../src/dashboard/protocol/facts.js';
import { journalView } from '../../../src/dashboard/views/journal.js';
import type { ViewRow } from '../../../src/dashboard/views/view.js';
import { zkfcView } from '../../../src/dashboard/views/zkfc.js';
import { znodesView } from '../../../src/dashboard/views/znodes.js';
import { zookeeperView } from '../../../src/dashboard/views/zookeeper.js';
import type { RunningLab, StartLabOptions } from '../../../src/index.js';
import { CreateMode } from '../../../src/wire/zookeeper/client/modes.js';
import { ZooKeeperClient } from '../../../src/zookeeper/client/client.js';
import { LabFixture, masters } from '../../cluster/lab-fixture.js';
import { detailsOf, textOf, topologyOf } from './scene.js';

const VIEWS = { zookeeper: zookeeperView, journal: journalView, zkfc: zkfcView, znodes: znodesView };

let fixture: LabFixture;
let running: RunningLab;
let lab: Lab;
let inspector: Inspector;

async function start(options: StartLabOptions): Promise<void> {
  fixture = new LabFixture();
  running = await fixture.start(options);
  lab = openLab({ dir: fixture.dir, name: undefined });
  inspector = openInspector(lab);
}

async function stop(): Promise<void> {
  await inspector?.close();
  await fixture.end();
}

beforeAll(() => start({ topology: masters }));
afterAll(stop);

let rows: readonly ViewRow[] = [];

async function screen(subject: InspectionSubject): Promise<string> {
  const [status, inspection] = [await fixture.status(), await inspector.inspect(subject)];
  const facts = foldEvents(noFacts(), readEvents(lab.dir));
  rows = VIEWS[subject]({ status, facts, inspection, logs: [], nowMs: Date.now(), width: 119 });
  return textOf(rows);
}

test('sessions have their owner and their time left, and polling opens no more of them', async () => {
  await expect.poll(() => screen('zookeeper')).toMatch(/zkfc\d +zk\d .* █+░* +\d\.\d s +◆ lock/);
  const opened = (): number => readEvents(lab.dir).filter(({ type }) => type === 'SessionOpened').length;
  const before = opened();
  const lefts: number[] = [];
  for (let round = 0; round < 5; round++) {
    await inspector.inspect('znodes');
    const { sessions = [], atMs } = await inspector.inspect('zookeeper');
    if (!('problem' in sessions))
      lefts.push(...sessions.flatMap((one) => (one.isOwn ? Number(one.expiresMs) - atMs : [])));
  }
  expect(opened()).toBe(before);
  // Its own session of 10 s has just been renewed, and expiry is rounded up to the tick of 500 ms.
  expect(Math.max(...lefts)).toBeGreaterThan(9500);
  expect(Math.max(...lefts)).toBeLessThan(11_000);
});

test('the znode tree is decoded and bounded', async () => {
  const client = new ZooKeeperClient(clientHost(lab, 'test'), {
    connectString: connectStringOf(lab.plan),
    sessionTimeoutMs: 10_000,
  });
  try {
    await client.connected(30_000);
    await client.create('/app', Buffer.from('hello'));
    await client.create('/big', Buffer.alloc(5000));
    await client.create('/bytes', Buffer.from([0, 27, 255]), { mode: CreateMode.EPHEMERAL });
    await client.create('/closed', null, { acl: [{ perms: 31, id: { scheme: 'ip', id: '192.0.2.1' } }] });
    await Promise.all(Array.from({ length: 60 }, (_, index) => client.create(`/app/n${index}`, null)));
    await expect.poll(() => screen('znodes')).toContain('… 10 more');
    const text = textOf(rows);
    expect(text).toMatch(/^├ app .* hello$/m);
    expect(text).toMatch(/^├ big .* 5000 bytes, not read$/m);
    expect(text).toMatch(new RegExp(`^├ bytes +◆ 0x${client.sessionId.toString(16)} .* hex 00 1b ff$`, 'm'));
    expect(text).toMatch(/^├ closed .* its ACL denies reading$/m);
    expect(text).toMatch(/ActiveStandbyElectorLock +◆ zkfc(\d) .* nn\1 at \S+:9000/);
    expect(detailsOf(rows, /ElectorLock/)).toMatch(/zkfcPort +8019[\s\S]*ephemeralOwner +0x\w+ +the session of zkfc\d/);
  } finally {
    await client.close();
  }
});

test('a failover shows in the journal, the fencing attempts and the logs', async () => {
  const logs = openLogs(lab, { lines: 1 });
  expect(new Set(logs.read().map(({ role }) => role)).size).toBe(10);
  await running.kill('active');
  await running.waitForActive();
  await expect.poll(() => screen('journal')).toMatch(/committed txid \d+[\s\S]*^jn1 +│█+.*│▒+ \d+$/m);
  expect(textOf(rows)).toMatch(/active +writes, epoch \d .* txid 0, [\s\S]*^jn\d .* ✓ chosen/m);
  await expect.poll(() => screen('zkfc')).toMatch(/◆ ACTIVE .* \d\.\d s$[\s\S]*shell\(\/bin\/true\) +exit code 0/m);
  expect(logs.read().map(({ text }) => text)).toContain('====== Beginning Service Fencing Process... ======');
});

test('frozen servers do not block it, and their epochs and segments stay visible', async () => {
  expect(await fixture.on('m1', 'hdfs dfsadmin -rollEdits')).toMatchObject({ code: 0 });
  await expect.poll(() => screen('journal')).toMatch(/^jn1 +│█+.*│▒+ \d+$/m);
  await running.pause(['zookeeper', 'journalnode']);
  expect(await screen('zookeeper')).toMatch(/^zk1 .* paused +\d +\d [\s\S]*Time left is unknown: no ZooKeeper leader/m);
  expect(await screen('znodes')).toContain('The znode tree cannot be read: no ZooKeeper leader answers.');
  expect(await screen('journal')).toMatch(/^jn1 +m1 +paused +\d +\d [\s\S]*^jn1 +│█+.*│▒▒\?/m);
  await running.resume(['zookeeper', 'journalnode']);
  await expect.poll(() => screen('znodes')).toContain('hadoop-ha');
});

test('each nameservice has its own journal and controllers, and protected HA znodes are read', async () => {
  await stop();
  const master = 'zookeeper, journalnode, namenode, zkfc';
  const hadoop = {
    'dfs.nameservices': 'hdfs-cluster,second',
    'dfs.ha.namenodes.second': 'nn1,nn2',
    'dfs.namenode.rpc-address.second.nn1': 'm3:9000',
    'dfs.namenode.rpc-address.second.nn2': 'm4:9000',
    'dfs.namenode.http-address.second.nn1': 'm3:50070',
    'dfs.namenode.http-address.second.nn2': 'm4:50070',
    'dfs.namenode.shared.edits.dir.second': 'qjournal://m1:8485;m2:8485;m3:8485/second',
    'ha.zookeeper.auth': 'digest:zkfc:secret',
    'ha.zookeeper.acl': `digest:zkfc:${createHash('sha1').update('zkfc:secret').digest('base64')}:rwcda`,
  };
  await start({ topology: topologyOf([master, master, master, 'namenode, zkfc']), config: hadoop });
  const old = String((await running.status()).others?.[0]?.active);
  await running.kill(old);
  await expect
    .poll(() => screen('zkfc'))
    .toMatch(/controllers {2}second[\s\S]* active +\S+ +◆ ACTIVE[\s\S]*was fenced/);
  expect(textOf(rows)).toMatch(
    /^ActiveBreadCrumb +nn\d +m[12]:9000[\s\S]*second[\s\S]*^ActiveBreadCrumb +nn\d +m[34]:9000/m,
  );
  const [first, second] = (await screen('journal')).split('Journal second');
  expect(first).not.toMatch(/dead|killed/);
  expect(second).toMatch(/^jn1 +│█+│▒+ \d+$[\s\S]*^nn\d +(dead|killed)/m);
});
