/** Apache's daemons with directories in their options, at whose paths the machine has data. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { copyMasters, LabFixture } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';

const lab = new LabFixture();
afterAll(() => lab.end());

test("-D and -conf name the host's directories", { timeout: 600_000 }, async () => {
  const [conf, real] = [join(lab.home, 'conf'), join(lab.home, 'real')];
  copyMasters(conf);
  const roles = '[zookeeper, journalnode, namenode, zkfc]';
  const hosts = `{m1: ${roles}, m2: ${roles}, m3: [zookeeper, journalnode]}`;
  put(join(conf, 'topology.yaml'), `hosts: ${hosts}\nruntimes: {namenode: 3.3.6, journalnode: 3.3.6}\n`);
  const stored = ['m1/nn/current', 'm1/jn/j/current', 'm2/standby/current'];
  for (const name of stored) put(join(real, name.slice(3), 'mine'));
  const before = readdirSync(real, { recursive: true });
  const settings = { 'dfs.name.dir': `${real}/nn`, 'dfs.namenode.shared.edits.dir': 'qjournal://m1:8485/j' };
  const xml = Object.entries(settings).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  );
  const file = put(join(lab.home, 'more.xml'), `<configuration>${xml.join('')}</configuration>`);
  const lines = [
    `hdfs --daemon start journalnode -D dfs.journalnode.edits.dir=${real}/jn`,
    `hdfs namenode -conf ${file} -format -force`,
    `hdfs --daemon start namenode -conf ${file}`,
    `ssh m2 hdfs namenode -conf ${file} -bootstrapStandby -Ddfs.name.dir=${real}/standby -force`,
  ];
  const { code, err } = await lab.halab('shell', 'm1', '--topology', conf, '-c', lines.join(' && '));
  expect(readdirSync(real, { recursive: true })).toEqual(before);
  expect(code, err).toBe(0);
  expect(stored.filter((name) => existsSync(join(lab.dir, name.slice(0, 2), real, name.slice(3), 'VERSION')))).toEqual(
    stored,
  );
});
