/** A value is parsed as Hadoop's call for its key does. test/apache/read-keys.test.ts compares Apache's classes. */
import { expect, test } from 'vitest';
import { RELEASE_DEFAULTS } from '../../../src/config/hadoop/gen/release-defaults.js';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { checkIdentity } from '../../../src/config/hadoop/nameservice.js';
import { blockConfigFrom } from '../../../src/namenode/blocks/config.js';

const MSYNC = 'dfs.client.failover.observer.auto-msync-period.ns';

test.each([
  [MSYNC, '500ms', 500],
  [MSYNC, '500', 500],
  ['dfs.client.failover.observer.probe.retry.period', '10m', 600_000],
  ['dfs.ha.tail-edits.period', '1500ms', 1500],
  ['dfs.namenode.checkpoint.period', '1500ms', 1000],
  ['ha.zookeeper.session-timeout.ms.ns.nn1', '0x1000', 4096],
  ['ha.zookeeper.session-timeout.ms', '\uff15\uff10\uff10\uff10', 5000],
  ['ha.health-monitor.check-interval.ms', '3000000000', 3_000_000_000],
])('%s = %s is %i ms', (key, value, ms) => {
  expect(configurationOf({ [key]: value }).getTimeMs(key)).toBe(ms);
});

test.each([
  [MSYNC, '0x10', 'a time such as 20s'],
  ['ha.health-monitor.rpc-timeout.ms', '3000000000', '32 bits'],
  ['ha.zookeeper.session-timeout.ms.ns', '5s', 'without a unit'],
])('%s = %s is refused', (key, value, expected) => {
  expect(() => configurationOf({ [key]: value }).getTimeMs(key)).toThrow(expected);
});

test("a later release's type applies if that release is assumed", () => {
  const key = 'dfs.journalnode.edit-cache-size.bytes';
  const sizeIn = (version: string): number =>
    configurationOf({ [key]: '3000000000' }, 'given', RELEASE_DEFAULTS[version]).getInt(key);
  expect(sizeIn('3.5.0')).toBe(3_000_000_000);
  expect(() => sizeIn('3.4.3')).toThrow('32 bits');
});

test('text keeps its white space only where Hadoop does not trim it', () => {
  const conf = configurationOf({ 'dfs.permissions.superusergroup': ' a ', 'dfs.namenode.rpc-bind-host': ' b ' });
  expect([...conf.settings().keys()].map((key) => conf.getText(key))).toEqual([' a ', 'b']);
});

test.each(['dfs.cluster.administrators', 'hadoop.http.staticuser.user', 'dfs.user.home.dir.prefix'])(
  "a daemon's web pages get %s with its white space",
  (key) => {
    const entries = configurationOf({ [key]: ' a', 'dfs.replication': ' 2 ' }).entries();
    expect([entries.get(key), entries.get('dfs.replication')]).toEqual([' a', '2']);
  },
);

test('the white space around a list of hosts is part of its path', () => {
  const { hostFiles } = blockConfigFrom(configurationOf({ 'dfs.hosts': '/in ', 'dfs.hosts.exclude': '\n/out' }));
  expect(hostFiles).toMatchObject({ included: '/in ', excluded: '\n/out' });
});

test.each([
  ['dfs.nameservice.id', 'ns '],
  ['dfs.namenode.rpc-address.ns.nn1', ' m1:8020'],
])('a daemon refuses white space around %s', (key, value) => {
  expect(() => checkIdentity(configurationOf({ [key]: value }), 'ns', 'nn1')).toThrow(`${key}: Hadoop does not accept`);
  checkIdentity(configurationOf({ [key]: value.trim() }), 'ns', 'nn1');
});

test('a NameNode counts whole seconds of the heartbeat interval until a DataNode is dead', () => {
  const settings = { 'dfs.heartbeat.interval': '1500ms', 'dfs.namenode.heartbeat.recheck-interval': '1000' };
  expect(blockConfigFrom(configurationOf(settings)).expiryMs).toBe(12_000);
});
