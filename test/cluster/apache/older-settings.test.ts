/** What the lab changes and reports for releases before Hadoop 3.3 and ZooKeeper 3.8. */
import { expect, test } from 'vitest';
import { substitutionNotice } from '../../../src/cluster/runtime/apache/hosts.js';
import { hadoopWarnings, settingsFor, zooKeeperWarnings } from '../../../src/cluster/runtime/apache/older-settings.js';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { OVERLAYS } from '../../../src/config/profile.js';

const fast = new Map(Object.entries(OVERLAYS.fast.hadoop));

test('Hadoop 2.10 gets plain seconds and the former names', () => {
  const settings = settingsFor('2.10.1', fast);
  expect(Object.fromEntries(settings)).toMatchObject({
    'dfs.heartbeat.interval': '1',
    'dfs.namenode.replication.interval': '1',
    'dfs.namenode.replication.pending.timeout-sec': '5',
    'dfs.ha.tail-edits.period': '1s',
  });
  expect(settings.has('dfs.namenode.redundancy.interval.seconds')).toBe(false);
  for (const version of ['3.1.4', '3.3.6']) expect(settingsFor(version, fast)).toEqual(fast);
});

test('a time that Hadoop 2.10 cannot express is refused', () => {
  expect(() => settingsFor('2.10.2', new Map([['dfs.heartbeat.interval', '500ms']]))).toThrow('only whole seconds');
});

test("the user's ignored and rewritten settings are reported, and the profile's are not", () => {
  const conf = configurationOf({
    'dfs.ha.nn.not-become-active-in-safemode': 'true',
    'dfs.namenode.checkpoint.period': '1h',
    'dfs.namenode.replication.interval': '3',
  });
  expect(hadoopWarnings('2.10.2', conf)).toEqual([
    'Apache Hadoop 2.10 ignores these keys of later releases: dfs.ha.nn.not-become-active-in-safemode',
    expect.stringMatching(/passes: dfs.namenode.checkpoint.period=1h as dfs.namenode.checkpoint.period=3600$/),
  ]);
  expect(hadoopWarnings('3.3.6', conf)).toEqual([]);
  expect(hadoopWarnings('2.10.2', configurationOf(OVERLAYS.fast.hadoop))).toEqual([]);
});

test.each([
  ['3.3.6', ['dfs.journalnode.enable.sync.format, dfs.namenode.observer.enabled']],
  ['3.4.1', ['dfs.journalnode.enable.sync.format']],
  ['3.5.0', []],
])('the keys of later releases that Hadoop %s ignores are reported', (version, keys) => {
  const conf = configurationOf({
    'dfs.namenode.observer.enabled': 'true',
    'dfs.journalnode.enable.sync.format': 'true',
  });
  expect(hadoopWarnings(version, conf).map((warning) => warning.split('of later releases: ')[1])).toEqual(keys);
});

test.each([
  ['3.5.10', ['Apache ZooKeeper 3.5 ignores these keys of later releases: maxCnxns, zookeeper.enforceQuota']],
  ['3.6.4', ['Apache ZooKeeper 3.6 ignores these keys of later releases: zookeeper.enforceQuota']],
  ['3.7.2', []],
  ['3.9.7', []],
])('the keys that ZooKeeper %s ignores are reported', (version, warnings) => {
  expect(zooKeeperWarnings(version, ['tickTime', 'maxCnxns', 'zookeeper.enforceQuota'])).toEqual(warnings);
});

test.each([
  ['zkfc', '3.4.14', true],
  ['zkfc', '3.4.13', true],
  ['zkfc', '3.4.9', false],
  ['zkfc', '3.5.10', false],
  ['namenode', '3.4.14', false],
])('whether a %s with the client %s needs substituted names', (kind, client, isNeeded) => {
  const notice = substitutionNotice({ kind, runtime: { version: '3.1.4' } }, [`/lib/zookeeper-${client}.jar`]);
  expect(notice).toEqual(isNeeded ? expect.stringContaining(`ZooKeeper ${client} client`) : undefined);
});
