/** The warnings of `halab up` about misspelt Hadoop keys. */
import { expect, test } from 'vitest';
import { nearestSpelling, spellingIndex } from '../../../src/base/nearest.js';
import { CORE_DEFAULTS } from '../../../src/config/hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from '../../../src/config/hadoop/gen/hdfs-default.js';
import { RELEASE_DEFAULTS } from '../../../src/config/hadoop/gen/release-defaults.js';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { judgeKeys, misspelt } from '../../../src/config/hadoop/misspelt.js';
import { HADOOP_NAMES, namesLike } from '../../../src/config/hadoop/names.js';

const warningsOf = (...keys) => misspelt(configurationOf(Object.fromEntries(keys.map((key) => [key, 'c']))));

test('no key that a supported release declares gets a warning', () => {
  const later = Object.values(RELEASE_DEFAULTS).flatMap(({ core, hdfs }) => [core, hdfs]);
  expect(warningsOf(...[CORE_DEFAULTS, HDFS_DEFAULTS, ...later].flatMap((table) => Object.keys(table)))).toEqual([]);
});

test.each([
  ['dfs.ha.fencing.method', 'dfs.ha.fencing.methods'],
  ['dfs.cluster.administrator', 'dfs.cluster.administrators'],
  ['dfs.client.failover.proxy.provder.c', 'dfs.client.failover.proxy.provider.c'],
])('%s is taken for %s', (typed, meant) => {
  expect(warningsOf('dfs.nameservices', typed)).toEqual([expect.stringContaining(`did you mean ${meant}?`)]);
});

test('the index finds the same spelling as a search of all names', () => {
  const names = [...HADOOP_NAMES];
  const near = spellingIndex(names);
  const slips = [
    (name) => `${name}zq`,
    (name) => name.slice(2),
    (name) => `Q${name.slice(1, -1).toUpperCase()}j`,
    (name) => name.replace(/(.)(.)$/, '$2$1'),
  ];
  for (let at = 0; at < names.length; at += 15) {
    const typed = slips[at % slips.length](names[at]);
    expect(near(typed), typed).toContain(names[at]);
    expect(nearestSpelling(typed, near(typed))).toBe(nearestSpelling(typed, names));
  }
});

test.each(['dfs.my.own.key.n1234', 'hive.metastore.warehouse.dir', 'ranger.plugin.hdfs.policy.cache.dir'])(
  "%s is compared with less than 3 %% of Hadoop's keys, and judged once",
  (key) => {
    expect(namesLike(key, key).length).toBeLessThan(0.03 * HADOOP_NAMES.size);
    const conf = configurationOf({ [key]: 'v' });
    expect(judgeKeys(conf)).toBe(judgeKeys(conf));
  },
);
