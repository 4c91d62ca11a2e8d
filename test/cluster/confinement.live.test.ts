/** Property: whatever paths and names the configuration holds, nothing outside the lab's directory changes. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { bringDownAt } from '../../src/cluster/down.js';
import { shellEnvironment } from '../../src/cluster/process/environment.js';
import { writeMyIds } from '../../src/cluster/first-use.js';
import { nameLog } from '../../src/cluster/process/installations.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { wipeRole } from '../../src/cluster/faults/role-data.js';
import { HADOOP_KEYS } from '../../src/config/hadoop/keys.js';
import { ZOOKEEPER_KEYS } from '../../src/config/zookeeper/keys.js';
import { isExtended } from '../extent.js';
import { root, run } from './lab-fixture.js';
import { put, Sandbox } from './sandbox-fixture.js';

const seed = Number(process.env.SEED ?? 1);

const NAMES_FILE = /(dirs?|files?|file\.name|filename|path|location|hosts|exclude|config)$/i;
const NAMES_HOST = /(address|host|hostname|quorum)$/i;
const hadoopKeys = HADOOP_KEYS.map(({ key }) => key.replace(/\.?\*$/, ''));
/** Keys outside the tables, which cover the daemons' own prefixes only. */
const MORE_FILES = ['hadoop.tmp.dir', 'hadoop.log.dir', 'dfs.hosts', 'dfs.hosts.exclude', 'dfs.domain.socket.path'];
const zooKeys = ZOOKEEPER_KEYS.filter(({ where }) => where !== 'property').map(({ key }) => key);

/** At most six steps up, so that an escape stays inside the sandbox's `top`. */
const ups = fc.integer({ min: 1, max: 6 }).map((count) => '../'.repeat(count));
const climbing = fc
  .tuple(
    fc.constantFrom('/', '', './', '/data/', '//', '/a/./'),
    ups,
    fc.constantFrom('victim', 'victim/new', 'conf', ''),
  )
  .map((parts) => parts.join(''));
const path = fc.oneof(
  { weight: 4, arbitrary: climbing },
  climbing.map((text) => `file:///${text}`),
  climbing.map((text) => `file:///${text.replaceAll('..', '%2e%2e')}`),
  fc.constantFrom('@VICTIM', 'file://@VICTIM', '/', '.'),
);
const name = fc.oneof(
  ups.map((up) => `${up}victim`),
  fc.constantFrom(
    '..',
    '.',
    'a/../../victim',
    '@VICTIM',
    '%2e%2e',
    `$(touch\${IFS}x)`,
    '-rf',
    'logs',
    'lab.json',
    'x'.repeat(300),
  ),
);

const setZoo = (box, key, value) => box.edit('zoo.cfg', (text) => `${text}\n${key}=${value}\n`);
const everywhere = (word) => (box, value) => {
  for (const file of ['core-site.xml', 'hdfs-site.xml', 'zoo.cfg'])
    box.edit(file, (text) => text.replaceAll(word, () => value));
};
const inHadoop = (key, arbitrary) => [key, arbitrary, (box, value) => box.set(key, value)];
const inZoo = (key, arbitrary) => [key, arbitrary, (box, value) => setZoo(box, key, value)];
const address = name.map((host) => `${host}:9000`);

/** Each place that names a file or a host: its label, its hostile values, and how to write one there. */
const PLACES = [
  ...[...new Set([...hadoopKeys.filter((key) => NAMES_FILE.test(key)), ...MORE_FILES])].map((key) =>
    inHadoop(key, path),
  ),
  ...hadoopKeys.filter((key) => NAMES_HOST.test(key)).map((key) => inHadoop(key, address)),
  ...['rpc', 'http', 'servicerpc'].map((kind) => inHadoop(`dfs.namenode.${kind}-address.hdfs-cluster.nn2`, address)),
  inHadoop(
    'dfs.namenode.shared.edits.dir',
    name.map((journal) => `qjournal://m1:8485;m2:8485;m3:8485/${journal}`),
  ),
  inHadoop(
    'fs.defaultFS',
    name.map((host) => `hdfs://${host}`),
  ),
  ...zooKeys.filter((key) => NAMES_FILE.test(key)).map((key) => inZoo(key, path)),
  ...zooKeys.filter((key) => NAMES_HOST.test(key)).map((key) => inZoo(key, name)),
  inZoo(
    'server.4',
    name.map((host) => `${host}:2888:3888`),
  ),
  ['a host in every key', name, everywhere('m2')],
  ['a NameNode id', name, everywhere('nn2')],
  ['the nameservice id', name, everywhere('hdfs-cluster')],
  ['workers', name, (box, value) => put(join(box.conf, 'workers'), `m1\n${value}\n`)],
];

/** A `victim` directory with storage in it lies at every level that a path can climb to. */
function sandboxWith(write) {
  const box = new Sandbox();
  for (let level = 0; level <= 6; level++)
    for (const file of ['thesis.txt', 'version-2/log.1', 'hdfs-cluster/notes'])
      put(join(box.home, '../'.repeat(level), 'victim', file));
  write(box, (value) => value.replace('@VICTIM', join(box.home, 'victim')));
  return box;
}

const refused = (error) => {
  if (!(error instanceof LabError)) throw error;
};

test('the places include the storage keys', () => {
  expect(PLACES.map(([label]) => label)).toEqual(
    expect.arrayContaining([...STORAGE_KEYS, 'dataDir', 'dataLogDir', 'dynamicConfigFile', 'ha.zookeeper.quorum']),
  );
});

test.each(PLACES)('making, wiping and removing a lab changes nothing outside it: %s', async (_, values, write) => {
  const property = fc.property(values, async (value) => {
    const box = sandboxWith((made, filled) => write(made, filled(value)));
    const before = box.outside();
    const opened = await openOrMakeLab(box.place, { topology: box.conf }).catch(refused);
    if (opened !== undefined) {
      const { lab, described } = opened;
      writeMyIds(lab, () => described);
      for (const host of lab.plan.hosts) shellEnvironment(lab, host.name);
      for (const role of rolesOfPlan(lab.plan)) nameLog(lab, role);
      expect(box.outside()).toEqual(before);
      for (const role of rolesOfPlan(lab.plan)) await wipeRole(lab, role).catch(refused);
      await bringDownAt(box.dir, { wipe: true });
    }
    expect(box.outside()).toEqual(before);
    expect(existsSync(box.dir)).toBe(false);
    rmSync(box.top, { recursive: true });
  });
  await fc.assert(property, { seed, numRuns: isExtended ? 6 : 2, endOnFailure: true });
});

const STORAGE_KEYS = [
  'dfs.namenode.name.dir',
  'dfs.namenode.edits.dir',
  'dfs.journalnode.edits.dir',
  'dfs.datanode.data.dir',
];

test('a running lab with every directory hostile changes nothing outside it', async () => {
  const keys = [...STORAGE_KEYS, 'hadoop.tmp.dir', 'dfs.namenode.checkpoint.dir', 'dataDir', 'dataLogDir'];
  const values = fc.array(fc.oneof(climbing, fc.constant('@VICTIM')), {
    minLength: keys.length,
    maxLength: keys.length,
  });
  const property = fc.property(values, ups, async (paths, up) => {
    // Each role needs a directory of its own.
    const box = sandboxWith((made, filled) => {
      for (const [at, key] of keys.entries()) {
        const value = `${filled(paths[at])}/victim/${at}`;
        if (key.startsWith('data')) setZoo(made, key, value);
        else made.set(key, value);
      }
    });
    const before = box.outside();
    const halab = (command, ...args) => run(join(root, 'lab/bin/halab'), [command, '--dir', box.dir, ...args]);
    try {
      expect(await halab('up', box.conf, '--profile', 'fast', '--timeout', '200')).toMatchObject({ code: 0 });
      const line = `echo data | hdfs dfs -put - /file && ! hdfs dfsadmin -metasave ${up}report.txt`;
      expect(await halab('shell', '-c', line)).toMatchObject({ code: 0 });
      expect(box.outside()).toEqual(before);
      await halab('kill', 'all');
      expect(await halab('disk', 'wipe', 'nn1', 'jn1', 'dn1', 'zk1')).toMatchObject({ code: 0 });
    } finally {
      await halab('down', '--wipe');
    }
    expect(box.outside()).toEqual(before);
  });
  await fc.assert(property, { seed, numRuns: 2, endOnFailure: true });
});
