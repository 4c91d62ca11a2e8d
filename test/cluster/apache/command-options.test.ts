/** A JVM's generic options. test/apache/command-options.test.ts gives them to Apache's daemons. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { settingsWith } from '../../../src/cluster/runtime/apache/command-options.js';
import { HADOOP_NAMES } from '../../../src/config/hadoop/names.js';
import { daemonWords } from '../../../src/tools/daemon/daemon-words.js';
import { labOnDisk, write } from '../host-conf/fixture.js';

async function daemons(options) {
  const { home, lab, role, described } = await labOnDisk(options);
  const given = (id, ...words) => settingsWith(lab, role(id), described.cluster, daemonWords(words).commandLine);
  return { home, given };
}

test("no key of a directory or file takes the machine's path to a JVM", async () => {
  const { given } = await daemons();
  const keys = [...HADOOP_NAMES, 'dfs.domain.socket.path'].filter((key) => /\.(dirs?|paths?|file|volumes)$/.test(key));
  const options = keys.flatMap((key) => ['-D', `${key}=/machine`, `-D${key}.hdfs-cluster=/machine`]);
  expect(keys).toEqual(expect.arrayContaining(['dfs.name.dir', 'hadoop.tmp.dir']));
  for (const id of ['nn1', 'jn1', 'dn1']) {
    const values = [...given(id, ...options).settings.values()].filter((value) => value.includes('/machine'));
    expect(values.length).toBeGreaterThan(0);
    expect(values.filter((value) => !value.endsWith('lab/m1/machine'))).toEqual([]);
  }
});

test('-conf, variables and deprecated names apply, and what is dropped is named', async () => {
  const { home, given } = await daemons();
  const file = join(home, 'more.xml');
  write(
    file,
    `<configuration><property><name>dfs.name.dir</name><value>\${disk}/nn</value></property></configuration>`,
  );
  const words = ['-fs', 'real.invalid:8020', '-bootstrapStandby', `-conf=${file}`, '-Ddisk=/d', '-Ddfs.replication=2'];
  const { settings, dropped } = given('nn2', ...words);
  expect(Object.fromEntries(settings)).toMatchObject({
    'dfs.namenode.name.dir': expect.stringMatching(/lab\/m2\/d\/nn$/),
    'dfs.namenode.edits.dir': expect.stringMatching(/lab\/m2\/d\/nn$/),
    'dfs.replication': '2',
    'fs.defaultFS': 'hdfs://hdfs-cluster',
  });
  expect(dropped).toEqual(['fs.defaultFS', 'disk']);
});

test('a bootstrap may use other directories than the required ones, as the runbooks do', async () => {
  const { given } = await daemons({ set: { 'dfs.namenode.edits.dir': '/e', 'dfs.namenode.edits.dir.required': '/e' } });
  expect(Object.fromEntries(given('nn2', '-Ddfs.namenode.edits.dir.hdfs-cluster.nn2=/e/new').settings)).toMatchObject({
    'dfs.namenode.edits.dir': expect.stringMatching(/m2\/e\/new$/),
    'dfs.namenode.edits.dir.required': expect.stringMatching(/m2\/e$/),
  });
});

test("an address must be the lab's, and may have its shifted port", async () => {
  const { given } = await daemons({ oneAddress: true });
  const key = 'dfs.namenode.shared.edits.dir';
  const journal = (address) => given('nn1', `-D${key}=qjournal://${address}/j`).settings.get(`${key}.hdfs-cluster`);
  for (const address of ['m2:8485', 'm2:8685', '127.0.0.1:8685']) expect(journal(address)).toMatch(/:8685\/j$/);
  expect(() => journal('real.invalid:8485')).toThrow('real.invalid is not a host of lab');
});

test.for(['-format -D a=b -force', '-format --conf=/a -- -Da=b -force', '-format -force -fs a:1'])(
  'options that Hadoop ignores are removed: %s',
  (line) => expect(daemonWords(line.split(' '))).toEqual({ args: ['-format', '-force'], commandLine: {} }),
);
