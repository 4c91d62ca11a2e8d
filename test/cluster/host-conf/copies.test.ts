/** A host's configuration directories hold copies that follow the originals until they are changed. */
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  chmodSync,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { confPlace } from '../../../src/cluster/process/environment.js';
import { resetHosts } from '../../../src/cluster/reset-hosts.js';
import { ownFileNames } from '../../../src/cluster/state/conf-copies.js';
import { saveScriptChoice } from '../../../src/cluster/state/script-choice.js';
import { confCopyDir, confRecordFile } from '../../../src/cluster/state/state-dir.js';
import { labOnDisk, read, write } from './fixture.js';

const placeIn = (lab) => confPlace(lab, 'm2', 'hadoop');

test('a shell names directories of its host, whose copies are writable', async () => {
  const { conf, shell, on } = await labOnDisk({ prepare: (dir) => chmodSync(join(dir, 'zoo.cfg'), 0o400) });
  const env = shell();
  expect(env).toMatchObject({
    HADOOP_CONF_DIR: `${env.HADOOP_HOME}/etc/hadoop`,
    HADOOP_LOG_DIR: `${env.HADOOP_HOME}/logs`,
    ZOOCFGDIR: `${env.ZOOKEEPER_HOME}/conf`,
    ZOO_LOG_DIR: `${env.ZOOKEEPER_HOME}/logs`,
  });
  const original = read(conf, 'zoo.cfg');
  expect([read(on('zoo.cfg')), statSync(on('zoo.cfg')).mode & 0o777]).toEqual([original, 0o600]);
  write(on('zoo.cfg'), 'changed');
  expect([read(conf, 'zoo.cfg'), read(on('zoo.cfg', 'm1'))]).toEqual([original, original]);
});

test('changed, new and deleted files are its own, and the others follow', async () => {
  const { conf, lab, on } = await labOnDisk();
  for (const name of ['workers', 'slaves']) write(join(conf, name), 'm1');
  write(on('hdfs-site.xml'), 'own');
  write(on('hadoop-env.sh'), 'own');
  rmSync(on('workers'));
  rmSync(join(conf, 'slaves'));
  for (const name of ['core-site.xml', 'hdfs-site.xml', 'workers']) write(join(conf, name), 'edited');
  expect(ownFileNames(placeIn(lab))).toEqual(['hadoop-env.sh', 'hdfs-site.xml', 'workers']);
  expect(readdirSync(on('')).map((name) => `${name} ${read(on(name))}`)).toEqual([
    'core-site.xml edited',
    'hadoop-env.sh own',
    'hdfs-site.xml own',
  ]);
  // A file that equals its original follows again.
  write(on('hdfs-site.xml'), 'edited');
  expect(read(on('hdfs-site.xml'))).toBe('edited');
  write(join(conf, 'hdfs-site.xml'), 'edited again');
  expect(read(on('hdfs-site.xml'))).toBe('edited again');
});

test('of a large directory, it gets the configuration and a bounded number of other files', async () => {
  const { conf, lab, on } = await labOnDisk();
  for (const name of ['notes.txt', '.secret.sh', 'src/pom.xml', 'parts/ha.xml']) write(join(conf, name), '');
  for (let index = 0; index < 100; index++) write(join(conf, `b${index}.xml`), '');
  write(join(conf, 'a-dump.xml'), 'x'.repeat(100_000));
  write(join(conf, 'core-site.xml'), '<include href="parts/ha.xml"/><include href="../conf/notes.txt"/>');
  const names = readdirSync(on(''), { recursive: true }).sort();
  expect(names.filter((name) => !name.startsWith('b'))).toEqual([
    'core-site.xml',
    'hdfs-site.xml',
    'parts',
    'parts/ha.xml',
  ]);
  expect(names).toHaveLength(67);
  expect(readdirSync(on('..'))).toEqual(['hadoop']);
  expect(ownFileNames(placeIn(lab))).toEqual([]);
});

test("an earlier release's link becomes a directory", async () => {
  const { conf, lab, on } = await labOnDisk();
  const [link, names] = [confCopyDir(placeIn(lab)), readdirSync(conf)];
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(conf, link);
  expect(read(on('hdfs-site.xml'))).toBe(read(conf, 'hdfs-site.xml'));
  expect([lstatSync(link).isDirectory(), readdirSync(conf)]).toEqual([true, names]);
});

test.each(['hadoop/hdfs-site.xml', 'hadoop', '.'])(
  "neither a refresh nor a reset writes through the user's link etc/%s",
  async (name) => {
    const { home, conf, lab, described, on } = await labOnDisk();
    const [mine, text, link] = [join(home, 'etc/hadoop/hdfs-site.xml'), read(conf, 'hdfs-site.xml'), on(`../${name}`)];
    write(mine, text);
    rmSync(link, { recursive: true });
    symlinkSync(join(home, 'etc', name), link);
    write(join(conf, 'hdfs-site.xml'), `${text}\n`);
    expect(read(on('hdfs-site.xml'))).toBe(text);
    await resetHosts(lab, described, () => {});
    expect([read(on('hdfs-site.xml')), read(mine), readdirSync(dirname(mine))]).toEqual([
      `${text}\n`,
      text,
      ['hdfs-site.xml'],
    ]);
  },
);

test('a damaged record and an abandoned lock lose no own file, and a newer record is refused', async () => {
  const { lab, on, shell, prepare } = await labOnDisk();
  const record = confRecordFile(placeIn(lab));
  write(on('workers'), 'm2');
  write(record, '{"version": 1');
  mkdirSync(`${record}.lock`);
  utimesSync(`${record}.lock`, 0, 0);
  await prepare('nn2');
  expect(ownFileNames(placeIn(lab))).toEqual(['workers']);
  write(record, '{"version": 2}');
  expect(() => shell()).toThrow('newer release');
});

test('a start makes no copies unless a fence script could look at them', async () => {
  const { lab, prepare } = await labOnDisk();
  await prepare('zkfc2');
  expect(existsSync(confCopyDir(placeIn(lab)))).toBe(false);
  saveScriptChoice(lab.dir, { mode: 'run', decidedBy: 'flag', announced: [] });
  await prepare('zkfc2');
  expect(readdirSync(confCopyDir(placeIn(lab)))).toContain('hdfs-site.xml');
});
