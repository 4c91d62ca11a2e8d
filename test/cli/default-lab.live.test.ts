/** Hadoop's and ZooKeeper's client commands, typed outside a lab's shell. */
import { mkdirSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';

test('client commands use the running lab unless their command line names another cluster', async () => {
  const home = mkdtempSync(join(tmpdir(), 'default-lab-'));
  const empty = join(home, 'empty');
  mkdirSync(empty);
  const typed = (line, env = {}) => {
    const [command, ...words] = line.split(' ');
    return run(join(root, 'lab/bin', command), words, { XDG_STATE_HOME: home, ...env });
  };
  const states = 'hdfs haadmin -getAllServiceState';

  expect(await typed(states)).toMatchObject({ code: 255, err: expect.stringContaining('`halab up`') });
  expect(await typed('halab haadmin -getAllServiceState')).toMatchObject({
    code: 1,
    err: expect.stringContaining('`halab up`'),
  });

  onTestFinished(() => typed('halab down --all --wipe'));
  const up = await typed('halab up --profile fast --timeout 240');
  expect(up.out).toContain(`Logs       ${join(home, 'halab/book/logs')}\n`);
  expect(readdirSync(join(home, 'halab/book/logs'))).toContain('nn1.log');
  expect((await fetch(/Web UI +(\S+)/.exec(up.out)[1])).status).toBe(200);

  expect(await typed(states)).toMatchObject({ code: 0, out: expect.stringMatching(/m\d:9000 +active/) });
  expect((await typed('hadoop fs -mkdir /from-outside')).code).toBe(0);
  expect((await typed('halab hdfs --name=book dfs -ls /')).out).toContain('/from-outside');
  expect((await typed('zkCli.sh ls /')).out).toContain('hadoop-ha');

  const defaultFs = 'getconf -confKey fs.defaultFS';
  expect((await typed(`hdfs ${defaultFs}`)).out).toBe('hdfs://hdfs-cluster\n');
  expect((await typed(`hdfs --config ${empty} ${defaultFs}`)).out).toBe('file:///\n');
  for (const name of ['HADOOP_CONF_DIR', 'HADOOP_HOME'])
    expect(await typed(`hdfs ${defaultFs}`, { [name]: empty })).toMatchObject({
      out: 'hdfs://hdfs-cluster\n',
      err: `halab: Using the running lab book, not ${name}=${empty}. For another cluster, specify --config DIR.\n`,
    });
  const production = { HADOOP_CONF_DIR: empty, ZOOCFGDIR: empty };
  const oneLine = expect.stringMatching(/^halab: Using the running lab book.*\n$/);
  const tuning = join(home, 'tuning.xml');
  const site = (key, value) =>
    `<configuration><property><name>${key}</name><value>${value}</value></property></configuration>`;
  writeFileSync(tuning, site('dfs.replication', 1));
  for (const line of [
    `hdfs dfs -conf ${tuning} -test -d /from-outside`,
    'hadoop fs -fs hdfs://hdfs-cluster -test -d /from-outside',
    'hdfs dfsadmin -fs hdfs://m1:9000 -safemode get',
    'refresh-namenodes.sh',
    'zkCli.sh ls /hadoop-ha',
    'zkCli.sh -server m1:2181,m2:2181 ls /hadoop-ha',
  ])
    expect(await typed(line, production), line).toMatchObject({ code: 0, err: oneLine });
  writeFileSync(tuning, site('fs.defaultFS', 'hdfs://other'));
  expect(await typed(`hdfs getconf -conf ${tuning} -confKey fs.defaultFS`)).toMatchObject({
    out: 'hdfs://other\n',
    err: '',
  });
  for (const line of [
    'hdfs zkfc -formatZK -force',
    'hdfs namenode -format',
    'hadoop-daemon.sh stop namenode',
    'zkServer.sh stop',
    'zkCleanup.sh -n 3',
    'zkServer-initialize.sh --force',
  ])
    expect((await typed(line, production)).err, line).toContain('a lab is running, and this command acts on one host');
  const exported = join(home, 'exported');
  await typed(`halab conf ${exported}`);
  expect(await typed(states, { HADOOP_CONF_DIR: exported })).toMatchObject({
    out: expect.stringMatching(/127\.[\d.]+:9000 +active/),
    err: '',
  });
  expect((await typed('hdfs getconf -fs file:/// -confKey dfs.nameservices')).code).not.toBe(0);
  expect((await typed(`halab hdfs ${defaultFs}`, { HADOOP_CONF_DIR: empty })).out).toBe('hdfs://hdfs-cluster\n');
  expect((await typed('halab haadmin --name')).code).toBe(2);

  // One process is enough for a lab to count as running.
  await typed('halab shell --name other m1 -- hdfs --daemon start journalnode');
  expect((await typed('hdfs dfs -ls /')).out).toContain('/from-outside');
  await typed('halab down');
  expect((await typed(`hdfs ${defaultFs}`)).out).toBe('hdfs://hdfs-cluster\n');

  await typed('halab up --name mine --profile fast --timeout 240');
  expect((await typed(states, production)).err).toContain('  halab hdfs --name mine\n  halab hdfs --name other\n');
  expect(await typed('halab status')).toMatchObject({
    out: expect.stringMatching(/^lab book/),
    err: expect.stringContaining('add --name mine or --name other'),
  });
  await typed('halab down --name other');
  expect((await typed(states)).out).toMatch(/m\d:9000 +active/);
  expect((await typed(`halab ${states}`)).out).toMatch(/m\d:9000 +active/);
  expect((await typed('zkCli.sh ls /')).out).toContain('hadoop-ha');

  // halab's own commands select the same lab, except those that could destroy the wrong one.
  const implied = { code: 0, err: expect.stringContaining('using lab mine') };
  expect(await typed('halab status')).toMatchObject({ ...implied, out: expect.stringMatching(/^lab mine/) });
  expect((await typed('halab status --name book')).out).toMatch(/^lab book/);
  expect(await typed('halab dash --once')).toMatchObject({ ...implied, out: expect.stringContaining('mine') });
  expect(await typed('halab stop dn3')).toMatchObject(implied);
  expect(await typed('halab disk wipe dn3')).toMatchObject({
    code: 2,
    err: expect.stringContaining('--name book or --name mine'),
  });
  expect(await typed('halab start dn3')).toMatchObject({ ...implied, out: expect.stringContaining('dn3 started') });
  expect(await typed('halab net delay dn3 nn1 1ms')).toMatchObject(implied);
  expect(await typed('halab heal')).toMatchObject({ ...implied, out: expect.stringContaining('f1 healed') });
  expect(await typed('halab down --wipe')).toMatchObject({
    out: expect.stringContaining('lab book is down'),
    err: expect.stringContaining('add --name mine'),
  });
  expect(await typed('halab status')).toMatchObject({ err: '', out: expect.stringMatching(/active nn\d/) });

  expect((await typed('stop-dfs.sh', production)).err).toContain('Using the running lab mine');
  expect((await typed('halab status')).out).not.toMatch(/active nn\d/);

  await typed('halab down --all');
  expect(await typed(`hdfs ${defaultFs}`, production)).toMatchObject({ out: 'file:///\n', err: '' });
  expect((await typed('halab haadmin --name mine -getServiceState nn1')).err).toContain('`halab up --name mine`');
  expect((await typed('halab kill-active --name mine')).err).toContain('`halab up --name mine`');
  expect(await typed(states)).toMatchObject({ code: 255, err: expect.stringContaining('`halab up`') });
}, 300_000);
