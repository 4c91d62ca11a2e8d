/** A host's configuration directories hold copies that follow the originals until they are changed. */
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  chmodSync,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { leftOutWarning } from '../../../src/cluster/paths/report.js';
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
  expect(
    readdirSync(on(''))
      .filter((name) => !/^(zoo|topology)\./.test(name))
      .map((name) => `${name} ${read(on(name))}`),
  ).toEqual(['core-site.xml edited', 'hadoop-env.sh own', 'hdfs-site.xml own']);
  // A file that equals its original follows again.
  write(on('hdfs-site.xml'), 'edited');
  expect(read(on('hdfs-site.xml'))).toBe('edited');
  write(join(conf, 'hdfs-site.xml'), 'edited again');
  expect(read(on('hdfs-site.xml'))).toBe('edited again');
});

test.for([{}, { oneAddress: true }, { set: { 'dfs.replication': '2' } }])(
  "it gets all of the user's files: %j",
  async (options) => {
    const names = ['topology.py', '.env', 'scripts/deep/fence.sh', 'exporter.yaml', 'a b'];
    const { conf, lab, on } = await labOnDisk(options);
    for (const name of names) write(join(conf, name), name.repeat(20_000));
    chmodSync(join(conf, 'topology.py'), 0o755);
    expect(names.filter((name) => read(on(name)) !== read(conf, name))).toEqual([]);
    expect([statSync(on('topology.py')).mode & 0o100, leftOutWarning(lab), ownFileNames(placeIn(lab))]).toEqual([
      0o100,
      undefined,
      [],
    ]);
  },
);

test('a script follows its original until the host changes it', async () => {
  const { conf, lab, on } = await labOnDisk();
  for (const text of ['first', 'second']) {
    write(join(conf, 'scripts/fence'), text);
    expect(read(on('scripts/fence'))).toBe(text);
  }
  write(on('scripts/fence'), 'own');
  expect(ownFileNames(placeIn(lab))).toEqual(['scripts/fence']);
  write(join(conf, 'scripts/fence'), 'third');
  expect(read(on('scripts/fence'))).toBe('own');
});

test('of a large directory, it gets what fits and what is included, and the rest is named', async () => {
  const { conf, lab, on } = await labOnDisk();
  for (const name of ['.git/HEAD', 'a-lab/owned.json', 'parts/ha.xml', 'scripts/fence.sh']) write(join(conf, name), '');
  for (let index = 0; index < 500; index++) write(join(conf, `parts/${index}`), '');
  write(join(conf, 'a-dump.xml'), 'x'.repeat(5_000_000));
  symlinkSync('.', join(conf, 'loop'));
  write(join(conf, 'core-site.xml'), '<include href="parts/ha.xml"/><include href="../conf/zoo.cfg"/>');
  expect(readdirSync(on(''), { recursive: true }).sort().join(' ')).toBe(
    'core-site.xml hdfs-site.xml parts parts/ha.xml scripts scripts/fence.sh topology.yaml zoo.cfg',
  );
  expect(leftOutWarning(lab)).toContain('lack a-dump.xml, loop, parts.');
  expect(readdirSync(on('..'))).toEqual(['hadoop']);
  expect(ownFileNames(placeIn(lab))).toEqual([]);
});

test("a host's commands are its own files, also where an earlier release linked to the installation", async () => {
  const { home, lab, shell } = await labOnDisk();
  const [installed, sbin] = [join(home, 'installation/start-dfs.sh'), join(lab.dir, 'homes/m2/hadoop/sbin')];
  write(installed, 'installed');
  mkdirSync(dirname(sbin), { recursive: true });
  symlinkSync(dirname(installed), sbin);
  const { HADOOP_HOME, ZOOKEEPER_HOME } = shell();
  for (const directory of [sbin, `${HADOOP_HOME}/bin`, `${ZOOKEEPER_HOME}/bin`]) {
    const script = join(directory, 'start-dfs.sh');
    expect([realpathSync(script), statSync(script).nlink]).toEqual([script, 1]);
  }
  write(join(sbin, 'start-dfs.sh'), 'edited');
  shell();
  expect([read(sbin, 'start-dfs.sh'), read(installed)]).toEqual(['edited', 'installed']);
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
