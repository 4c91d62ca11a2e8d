/** The configuration that a JVM and the files of `halab conf` get: nothing in it leads outside the lab. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hadoopSettings } from '../../../src/cluster/runtime/apache/hadoop-settings.js';
import { jvmHostsText } from '../../../src/cluster/runtime/apache/hosts.js';
import { hadoopLaunchFile, zooLaunchFile } from '../../../src/cluster/runtime/apache/launch-settings.js';
import { zooSettings } from '../../../src/cluster/runtime/apache/zoo-settings.js';
import { openOrMakeLab } from '../../../src/cluster/open-or-make.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { renderClient } from '../../../src/cluster/plan/render.js';
import { zooFileFor } from '../../../src/config/ensemble.js';
import { OVERLAYS } from '../../../src/config/profile.js';
import { systemProperties } from '../../../src/config/zoo.js';
import { ZOOKEEPER_KEYS } from '../../../src/config/zookeeper/keys.js';
import { root } from '../lab-fixture.js';
import { put, Sandbox } from '../sandbox-fixture.js';

async function open(box, options = {}) {
  const { lab, described } = await openOrMakeLab(box.place, { topology: box.conf, ...options });
  const role = (id) => rolesOfPlan(lab.plan).find((each) => each.id === id);
  const hadoop = (id) => hadoopSettings(lab, role(id), described.cluster);
  const zoo = zooFileFor(described.ensemble, role('zk1').host, 1);
  return { lab, described, role, hadoop, zoo };
}

test('the keys of the fast profile pass, and other keys are listed', async () => {
  const box = new Sandbox();
  const dropped = {
    'dfs.client.read.shortcircuit': 'true',
    'dfs.datanode.du.reserved./real': '1024',
    'dfs.datanode.du.reserved.disk': '/real',
    'dfs.datanode.http.internal-proxy.port': '8080',
    'dfs.namenode.keytab.file.hdfs-cluster.nn1': '/real/keytab',
    'dfs.namenode.legacy-oiv-image.dir': '/real',
    'dfs.namenode.rpc-address.other.nn1': 'real.example:8020',
    'hadoop.zk.address': '2130706433',
    'net.topology.script.file.name': '/real/rack.sh',
  };
  const passed = {
    'dfs.datanode.du.reserved.ssd': '1024',
    'dfs.ha.tail-edits.in-progress.hdfs-cluster': 'true',
    'ipc.9000.backoff.enable': 'true',
  };
  for (const [key, value] of Object.entries({ ...dropped, ...passed })) box.set(key, value);
  const { hadoop, lab, role, zoo } = await open(box, { profile: 'fast' });
  expect(hadoop('nn1').dropped.toSorted()).toEqual(Object.keys(dropped));
  expect(Object.fromEntries(hadoop('nn1').settings)).toMatchObject({ ...OVERLAYS.fast.hadoop, ...passed });
  for (const key of Object.keys(dropped)) expect(hadoop('nn1').settings.has(key)).toBe(false);
  expect(Object.fromEntries(zooSettings(lab, role('zk1'), zoo, new Map()).settings)).toMatchObject(OVERLAYS.fast.zoo);
});

test("each checked volume is a directory below the NameNode's host, which the lab creates", async () => {
  const box = new Sandbox();
  box.set('dfs.namenode.resource.checked.volumes', 'file:///real/a b,/../../real/logs');
  const { hadoop } = await open(box);
  const m2 = join(box.dir, 'm2');
  const { settings, directories } = hadoop('nn2');
  expect(settings.get('dfs.namenode.resource.checked.volumes')).toBe(`file://${m2}/real/a%20b,file://${m2}/real/logs`);
  expect(directories).toEqual([join(m2, 'real/a b'), join(m2, 'real/logs')]);
  expect(hadoop('jn2').directories).toEqual([]);
});

test("directories are below the host's root, under every spelling", async () => {
  const box = new Sandbox();
  box.set('dfs.namenode.name.dir.hdfs-cluster.nn2', 'file:///real/a b,/../../real/c');
  box.set('dfs.datanode.data.dir', '[SSD]file:///real/ssd,/real/disk');
  box.set('dfs.journalnode.edits.dir.hdfs-cluster', '/real/journal');
  const { hadoop } = await open(box);
  const m2 = join(box.dir, 'm2');
  expect(hadoop('nn2').settings.get('dfs.namenode.edits.dir')).toBe(`file://${m2}/real/a%20b,file://${m2}/real/c`);
  expect(hadoop('nn2').settings.has('dfs.namenode.name.dir.hdfs-cluster.nn2')).toBe(false);
  expect(hadoop('dn2').settings.get('dfs.datanode.data.dir')).toBe(`[SSD]${m2}/real/ssd,[DISK]${m2}/real/disk`);
  expect(hadoop('jn2').settings.get('dfs.journalnode.edits.dir.hdfs-cluster')).toBe(`${m2}/real/journal`);
  for (const id of ['nn2', 'dn2', 'jn2', 'zkfc2'])
    for (const value of hadoop(id).settings.values()) expect(value.replaceAll(`${m2}/real`, '')).not.toMatch('/real');
});

test("a host that is an IP address becomes the lab's address, because a JVM would not look it up", async () => {
  const box = new Sandbox();
  for (const name of ['core-site.xml', 'hdfs-site.xml', 'zoo.cfg'])
    box.edit(name, (text) => text.replace(/\bm(\d):/g, '192.0.2.$1:'));
  const { lab, role, hadoop, zoo } = await open(box);
  const [first, second] = lab.plan.hosts.map(({ address }) => address);
  expect(hadoop('zkfc1').settings.get('dfs.namenode.rpc-address.hdfs-cluster.nn2')).toBe(`${second}:9000`);
  const ofZoo = zooSettings(lab, role('zk1'), zoo, new Map()).settings;
  expect(ofZoo.get('server.1')).toBe(`${first}:2888:3888:participant`);
  expect(jvmHostsText(lab, role('zkfc1'))).toContain(`${first} ${first}\n${second} ${second}\n`);
  const older = { ...role('zkfc1'), runtime: { version: '2.10.2' } };
  expect(jvmHostsText(lab, older)).toContain(`${first} ${first} ${first}/<unresolved>\n`);
  const all = ['nn1', 'jn1', 'dn1', 'zkfc1'].flatMap((id) => [...hadoop(id).settings.values()]);
  expect([...all, ...ofZoo.values(), jvmHostsText(lab, role('nn1'))].join()).not.toMatch(/192\.0\.2\.\d(?!\/)/);
});

test('each role of a federation gets its own nameservice', async () => {
  const { hadoop, lab } = await open(new Sandbox(), { topology: join(root, 'configs/federation') });
  const { id, nameservices, nameNodeId } = rolesOfPlan(lab.plan).findLast(({ kind }) => kind === 'namenode');
  expect(Object.fromEntries(hadoop(id).settings)).toMatchObject({
    'dfs.nameservice.id': nameservices[0],
    'dfs.ha.namenode.id': nameNodeId,
  });
});

test('no ZooKeeper key or property passes with a path, and none that opens a port', async () => {
  const { lab, role, zoo } = await open(new Sandbox());
  const passing = (value) => {
    const properties = new Map(ZOOKEEPER_KEYS.map(({ key }) => [key, { value }]));
    const all = { ...zoo, properties: new Map([...properties].filter(([key]) => !/^admin.serverPort$/.test(key))) };
    const flags = systemProperties({ JVMFLAGS: ZOOKEEPER_KEYS.map(({ key }) => `-D${key}=${value}`).join(' ') });
    const rendered = zooSettings(lab, role('zk1'), all, flags);
    return [...rendered.settings, ...rendered.properties].flatMap(([key, given]) => (given === value ? key : []));
  };
  expect(passing('/real/a.b')).toEqual([]);
  expect(passing('4711')).toEqual(expect.arrayContaining(['snapCount', 'jute.maxbuffer']));
  expect(passing('4711').filter((key) => /port$|reconfig|AllIPs/i.test(key))).toEqual([]);
});

test('the switches and limits that ZooKeeper 3.9 added reach a JVM, unless they concern logins', async () => {
  const { lab, role, zoo } = await open(new Sandbox());
  const given = { 'admin.snapshot.enabled': 'false', 'multiRead.maxOps': '50', 'admin.needClientAuth': 'true' };
  const properties = new Map(Object.entries(given).map(([key, value]) => [key, { value }]));
  const flags = systemProperties({ JVMFLAGS: '-Dzookeeper.admin.restore.enabled=false -Dzookeeper.vendor.hook=1' });
  const rendered = zooSettings(lab, role('zk1'), { ...zoo, properties }, flags);
  expect(rendered.dropped).toEqual(['admin.needClientAuth', '-Dzookeeper.vendor.hook']);
  expect(rendered.settings.get('multiRead.maxOps')).toBe('50');
  expect([...rendered.properties]).toEqual([['zookeeper.admin.restore.enabled', 'false']]);
});

test("halab conf exports no storage path of the source, and leaves a user's hosts file alone", async () => {
  const box = new Sandbox();
  for (const key of ['hadoop.tmp.dir', 'dfs.namenode.edits.dir.hdfs-cluster.nn1', 'dfs.namenode.checkpoint.dir'])
    box.set(key, '/root/more');
  const { lab, described } = await open(box);
  const files = renderClient(lab, described, join(box.home, 'out'));
  const text = files.map((file) => readFileSync(file, 'utf8')).join('');
  expect(text.replaceAll(join(box.dir, 'm1/root'), '').match(/\/root\/[\w.]+/g)).toEqual(['/root/.ssh']);
  expect(text).toContain(`${lab.plan.hosts[1].address} m2\n`);
  const mine = put(join(box.home, 'other', 'hosts'));
  expect(renderClient(lab, described, join(box.home, 'other'))).not.toContain(mine);
  expect(readFileSync(mine, 'utf8')).toBe('mine');
});

test('the settings that a log lacks are stored for the events of a JVM', async () => {
  const box = new Sandbox();
  box.set('dfs.ha.zkfc.nn.http.timeout.ms', '1234');
  const { lab, role, hadoop, zoo } = await open(box);
  const stored = (id) => JSON.parse(hadoopLaunchFile(lab, role(id), hadoop(id).settings)[1]);
  expect(stored('zkfc1').timeoutsMs).toMatchObject({ 'dfs.ha.zkfc.nn.http.timeout.ms': 1234 });
  expect(stored('zkfc1').config.zkfc.sessionTimeoutMs).toBe(10_000);
  expect(stored('nn1').config.namenode.journalTimeoutMs).toBe(20_000);
  expect(JSON.parse(zooLaunchFile(role('zk1'), zoo)[1]).config.zookeeper.voters).toEqual([1, 2, 3]);
});
