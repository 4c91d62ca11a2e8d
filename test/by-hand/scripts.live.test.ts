/** Hadoop's scripts on blank hosts. The values are those of the scripts of Hadoop 3.5.0, without pdsh. */
import { mkdtempSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { hostPath } from '../../src/cluster/state/state-dir.js';
import { BlankLab } from './blank-lab.js';
import { EDITS, POND_HOSTS, writePond } from './pond.js';

const lab = new BlankLab();
beforeAll(() => lab.create('--hosts', POND_HOSTS.join(), '--profile', 'fast'));
afterAll(() => lab.end());

const stopAfterTest = (): void => onTestFinished(async () => void (await lab.halab('down')));

const STATUS = 'hdfs --workers --daemon status datanode';
const stopped = (name: string): string => `${name}: datanode is not running.\n`;
const unresolved = (name: string): string =>
  `${name}: ssh: Could not resolve hostname ${name}: Name or service not known\n`;

test.for<[string, Record<string, string | undefined>, string, string]>([
  ['localhost is a host', { workers: 'localhost\nbirch\n' }, stopped('localhost') + stopped('birch'), ''],
  ['an unknown host stops no other', { workers: 'oak birch\n' }, unresolved('oak') + stopped('birch'), ''],
  ['a comma separates nothing', { workers: 'ash,birch\n' }, unresolved('ash,birch'), ''],
  ['a carriage return is part of the name', { workers: 'ash\r\n' }, unresolved('ash\\r'), ''],
  ['workers hides slaves', { workers: 'ash\n', slaves: 'birch\n' }, stopped('ash'), ''],
  [
    'slaves alone is read',
    { workers: undefined, slaves: 'birch\n' },
    stopped('birch'),
    "WARNING: 'slaves' file has been deprecated. Please use 'workers' file instead.\n",
  ],
  [
    'hadoop-env.sh may name the file',
    { 'hadoop-env.sh': 'export HADOOP_SLAVES=$HADOOP_CONF_DIR/mine\n', 'mine': 'cedar\n' },
    stopped('cedar'),
    'WARNING: HADOOP_SLAVES has been replaced by HADOOP_WORKERS. Using value of HADOOP_SLAVES.\n',
  ],
])('--workers exits with 0, and %s', async ([, files, out, err]) => {
  writePond(lab, { files });
  expect(await lab.on('ash', STATUS)).toEqual({ code: 0, out, err });
});

test('with HADOOP_WORKERS, start-dfs.sh refuses every step but that of the DataNodes', async () => {
  writePond(lab, { files: { 'hadoop-env.sh': 'HADOOP_WORKERS=$HADOOP_CONF_DIR/workers\n', 'workers': 'oak\n' } });
  const err = 'ERROR: Both HADOOP_WORKERS and HADOOP_WORKER_NAMES were defined. Aborting.\n'.repeat(3);
  const out = expect.stringContaining(unresolved('oak'));
  expect(await lab.on('ash', 'start-dfs.sh')).toEqual({ code: 3, out, err });
  expect(await lab.on('ash', 'stop-dfs.sh')).toEqual({ code: 1, out, err });
});

test.for([
  'hadoop-daemon.sh --config "$HADOOP_CONF_DIR" --script hdfs start namenode',
  'hadoop-daemons.sh --script hdfs start datanode',
  'hadoop-daemon.sh namenode start',
])('%s fails as in Hadoop 3', async (line) => {
  const err = expect.stringContaining('ERROR: --daemon must be followed by either "start", "stop", or "status".');
  expect(await lab.on('ash', line)).toMatchObject({ code: 1, err });
});

test("--config and --hosts take a tutorial's paths", async () => {
  writePond(lab, { files: { mine: 'cedar\n' } });
  const conf = '/opt/module/hadoop-3.1.3/etc/hadoop';
  const line = `hadoop-daemons.sh --config ${conf} --hosts ${conf}/mine status datanode`;
  expect(await lab.type('ash', line)).toBe(stopped('cedar'));
});

test("logs and pid files are where each host's env files say", async () => {
  stopAfterTest();
  writePond(lab);
  lab.write(
    'ash',
    'hadoop-env.sh',
    'export HADOOP_LOG_DIR=/pond/logs HADOOP_PID_DIR=$HOME/pids\nHADOOP_IDENT_STRING=me\n',
  );
  await lab.type('ash', 'echo ZOO_LOG_DIR=/pond/zk-logs > "$ZOOCFGDIR/zookeeper-env.sh"; mkdir -p /pond/logs');
  await lab.type('ash', 'zkServer.sh start; hdfs --workers --hostnames "ash birch" --daemon start journalnode');
  expect(await lab.type('ash', 'grep -rl JournalNode /pond/logs')).toMatch(/\/hadoop-me-journalnode-ash\.log\n$/);
  expect(await lab.type('ash', 'ls /pond/zk-logs')).toMatch(/^zookeeper-.*-server-ash\.out\n$/);
  expect(await lab.type('ash', 'ls "$HADOOP_HOME/logs"')).toBe('');
  expect(await lab.type('birch', 'ls "$HADOOP_HOME/logs"')).toMatch(/-journalnode-birch\.log\n$/);
  const pid = await lab.type('ash', 'cat ~/pids/hadoop-me-journalnode.pid');
  expect(await lab.type('ash', 'hdfs --daemon status journalnode')).toContain(`process ${pid.trim()}.`);

  // The script looks for the pid file only where hadoop-env.sh has it now.
  const configured = lab.read('ash', 'hadoop-env.sh');
  lab.write('ash', 'hadoop-env.sh', '');
  expect(await lab.type('ash', 'stop-dfs.sh > /dev/null; jps')).toContain('JournalNode');
  lab.write('ash', 'hadoop-env.sh', configured);
  expect(await lab.type('ash', 'stop-dfs.sh > /dev/null; jps')).not.toContain('JournalNode');
});

test('a log directory that leads out of the lab is not used', async () => {
  stopAfterTest();
  const outside = mkdtempSync(join(lab.home, 'outside-'));
  writePond(lab, { files: { 'hadoop-env.sh': 'HADOOP_LOG_DIR=/out/logs HADOOP_PID_DIR=/out\n' } });
  symlinkSync(outside, hostPath(lab.dir, 'cedar', '/out'));
  await lab.type('cedar', 'hdfs --daemon start journalnode');
  expect(readdirSync(outside)).toEqual([]);
});

test('a NameNode takes its id from dfs.ha.namenode.id, whatever its host', async () => {
  stopAfterTest();
  writePond(lab, { settings: { 'dfs.ha.namenode.id': 'east', [EDITS]: 'qjournal://birch:8485/pond' } });
  await lab.type('birch', 'hdfs --daemon start journalnode && hdfs namenode -format -nonInteractive');
  const { code, err } = await lab.on('birch', 'hdfs --daemon start namenode');
  expect([code, err]).toEqual([1, expect.stringMatching(/ash.*8020|ash.*9870/)]);
});

test("a shared directory is refused with this lab's hosts", async () => {
  writePond(lab, { settings: { [EDITS]: 'file:///mnt/shared' } });
  const { err } = await lab.on('ash', 'hdfs namenode -format -nonInteractive');
  expect(err).toContain('use qjournal://ash:8485;birch:8485;cedar:8485/');
});
