/** The rule that decides which of the user's keys a JVM gets, over every key of every release. */
import { expect, test } from 'vitest';
import { isHarmless } from '../../../src/cluster/runtime/apache/hadoop-keys.js';
import { CORE_DEFAULTS } from '../../../src/config/hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from '../../../src/config/hadoop/gen/hdfs-default.js';
import { RELEASE_DEFAULTS } from '../../../src/config/hadoop/gen/release-defaults.js';
import { HADOOP_NAMES } from '../../../src/config/hadoop/names.js';
import { HADOOP_RELEASE_KEYS } from '../../../src/config/release-keys.js';

const withPort = (key: string): string => key.replace('[port_number]', '8020');
const KEYS = [...new Set([...HADOOP_RELEASE_KEYS.names(), ...HADOOP_NAMES])].map(withPort).sort();

const passingWith = (values: readonly string[], keys = KEYS): readonly string[] =>
  keys.filter((key) => values.some((value) => isHarmless(key, value)));

/** Each of these is also a valid relative path, host, port or program. */
const SCALARS = ['8020', '2130706433', '127.1', '0x7f000001', '7z', 'true'];

/** Names of users and groups, patterns for them, and a znode. Hadoop only compares or stores these. */
const NAMES = [
  'dfs.cluster.administrators',
  'dfs.webhdfs.acl.provider.permission.pattern',
  'dfs.webhdfs.user.provider.user.pattern',
  'hadoop.user.group.static.mapping.overrides',
];

test.each([
  ['a path', ['/real/path', '../real', 'file:///real'], [...NAMES, 'ha.zookeeper.parent-znode']],
  ['an address', ['real.example:8020', '192.0.2.1:8020', '[2001:db8::1]:8020'], NAMES],
  ['a URL', ['hdfs://real.example/', 'https://real.example/'], NAMES],
  ['a command', ['shell(/bin/real)', 'real --now; real'], NAMES],
  ['a variable', [`\${env.REAL}`, `1\${real}`], []],
  [
    'a class or a host',
    ['com.example.Real', 'org.apache.hadoop.security.ShellBasedUnixGroupsMapping', '192.0.2.1'],
    [
      ...NAMES,
      'dfs.checksum.type',
      'dfs.client.block.write.replace-datanode-on-failure.policy',
      'dfs.permissions.superusergroup',
      'hadoop.http.staticuser.user',
      'ipc.8020.decay-scheduler.service-users',
    ],
  ],
])('%s passes only as the value of a key that Hadoop takes for a name', (_, values, expected) => {
  expect(KEYS.length).toBeGreaterThan(1100);
  expect(passingWith(values)).toEqual(expected.toSorted());
});

test('a key whose name says that it is a path, an address, a class or a command does not pass with a number', () => {
  const words = 'dirs? paths? files? location address host(name)? port ur[il]s? class(es|name)? impl script command';
  const last = new RegExp(`[.-](${words.replaceAll(' ', '|')}|methods)$`, 'i');
  const named = KEYS.filter((key) => last.test(key));
  expect(named.length).toBeGreaterThan(150);
  // These are three switches and two limits.
  expect(passingWith(SCALARS, named)).toEqual([
    'dfs.client.ignore.namenode.default.kms.uri',
    'dfs.client.use.datanode.hostname',
    'dfs.datanode.use.datanode.hostname',
    'dfs.namenode.fs-limits.max-blocks-per-file',
    'dfs.storage.policy.satisfier.max.outstanding.paths',
  ]);
});

test('a key whose default in any release is a path, an address or a class does not pass with a number', () => {
  const tables = Object.values(RELEASE_DEFAULTS).flatMap(({ core, hdfs }) => [core, hdfs]);
  const keys = [CORE_DEFAULTS, HDFS_DEFAULTS, ...tables]
    .flatMap((table) => Object.entries(table))
    .flatMap(([key, value]) =>
      /^(\/|\w+:\/|\$\{.*\/|[\w.]+:\d+$|(org|java|com)\.)/.test(value ?? '') ? withPort(key) : [],
    );
  expect(keys.length).toBeGreaterThan(80);
  expect(passingWith(SCALARS, keys)).toEqual([]);
});

test.each([
  'dfs.client.failover.observer.probe.timeout',
  'dfs.ha.vendor.hook',
  'ipc.8020.vendor.hook',
  'ipc.decay-scheduler.vendor',
  'constructor',
])('%s is a key of no release, and does not pass', (key) => {
  expect(passingWith(SCALARS, [key])).toEqual([]);
});

test.each([
  'dfs.balancer.httpserver.enabled',
  'dfs.datanode.nameservices.resolution-enabled',
  'dfs.datatransfer.server.variableBlackList.enable',
  'dfs.ha.zkfc.client.ssl.enabled',
  'dfs.namenode.edits.qjournals.resolution-enabled',
  'hadoop.zk.ssl.enabled',
])('%s would open a port or a file, or query DNS, and does not pass', (key) => {
  expect(isHarmless(key, 'true')).toBe(false);
});

test.each(['3.4.3', '3.5.0'])(
  'every default that Hadoop %s adds passes, unless it leads outside the lab',
  (version) => {
    const { core, hdfs } = RELEASE_DEFAULTS[version];
    const dropped = Object.entries({ ...core, ...hdfs }).filter(([key, value]) => value && !isHarmless(key, value));
    const outside =
      /^(dfs\.balancer\.http|hadoop\.security\.s)|resolution-enabled|\.ssl\.|\.packages$|uniq\.default\.key$/;
    expect(dropped.filter(([key]) => !outside.test(key))).toEqual([]);
  },
);

test.each([
  ['dfs.client.failover.namenode.ha-state.probe.timeout', '5s'],
  ['dfs.client.failover.observer.auto-msync-period', '500ms'],
  ['dfs.client.failover.observer.probe.retry.period', '10m'],
  ['dfs.datanode.lifeline.interval.seconds', '9'],
  ['dfs.ha.tail-edits.max-txns-per-lock', '1000'],
  ['dfs.journalnode.edit-cache-size.bytes', '3000000000'],
  ['ipc.8020.callqueue.impl', 'org.apache.hadoop.ipc.FairCallQueue'],
  ['ipc.8020.callqueue.overflow.trigger.failover', 'true'],
])('%s=%s passes, although no file of defaults has that value', (key, value) => {
  expect(isHarmless(key, value)).toBe(true);
});
