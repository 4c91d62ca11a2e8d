/** Hadoop's script and its words in a lab's shell, where nothing runs yet. */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { LabFixture, root, run } from '../cluster/lab-fixture.js';

const lab = new LabFixture();
beforeAll(async () => {
  expect((await lab.on('m1', 'true')).code).toBe(0);
});
afterAll(() => lab.end());

test("without HADOOP_CONF_DIR the configuration is the lab's", async () => {
  for (const line of ['unset HADOOP_CONF_DIR HADOOP_HOME', 'HADOOP_CONF_DIR=', 'true']) {
    const { code, out } = await lab.on('m2', `${line}; hdfs getconf -namenodes`);
    expect([code, out]).toEqual([0, 'm1 m2\n']);
  }
});

test("commands by their whole path, as pages print them; curl knows the lab's hosts", async () => {
  const line =
    '"$HADOOP_HOME/bin/hdfs" getconf -namenodes; cd "$HADOOP_HOME" && ls etc/hadoop/*-site.xml sbin/start-dfs.sh; ' +
    '[ "$("$ZOOKEEPER_HOME/bin/zkServer.sh" version 2>&1)" = "$(zkServer.sh version 2>&1)" ]';
  expect(await lab.on('m2', line)).toEqual({
    code: 0,
    out: 'm1 m2\netc/hadoop/core-site.xml\netc/hadoop/hdfs-site.xml\nsbin/start-dfs.sh\n',
    err: '',
  });
  const curl = (await lab.on('m2', 'grep -F -e m1: -e localhost:8480 "$CURL_HOME/.curlrc"')).out;
  expect(curl).toMatch(/^connect-to = "m1::127\.\S+11:"\nconnect-to = "localhost:8480:127\.\S+12:8480"\n$/);
});

test('messages name the host of the lab, not the machine, as the one that called', async () => {
  const lines = [
    'hdfs haadmin -getServiceState nn1',
    'hdfs dfs -ls hdfs://m1:9000/',
    'hdfs dfs -mkdir hdfs://m1:9000/x',
  ];
  for (const line of lines)
    expect((await lab.on('m2', line)).err).toMatch(
      /Call From m2\/127\.\S+ to m1:9000 failed on connection exception: .* Connection refused/,
    );
});

test('--config is the one that counts', async () => {
  const conf = join(lab.home, 'other');
  mkdirSync(conf);
  writeFileSync(
    join(conf, 'core-site.xml'),
    '<configuration><property><name>a</name><value>b</value></property></configuration>',
  );
  const { out } = await lab.on('m1', `hdfs --config ${conf} getconf -confKey a`);
  expect(out).toBe('b\n');
});

test('--workers: the same on several hosts, by name or from a file', async () => {
  const none = { code: 0, out: 'm1: namenode is not running.\nm2: namenode is not running.\n', err: '' };
  expect(await lab.on('m1', 'hdfs --workers --hostnames "m1 m2" --daemon status namenode')).toEqual(none);
  // A check that goes over all daemons of all hosts takes 1 for one that has died.
  const absent = { code: 3, out: 'namenode is not running.\n', err: '' };
  expect(await lab.on('m3', 'hdfs --daemon status namenode')).toEqual(absent);
  const file = join(lab.home, 'two-hosts');
  writeFileSync(file, '# those with a NameNode\nm1\n\nm2 # the second\n');
  expect(await lab.on('m3', `hdfs --workers --hosts ${file} --daemon status namenode`)).toEqual(none);
  expect(await lab.on('m1', 'hdfs --workers --hostnames m3 --daemon start namenode')).toEqual({
    code: 0,
    out: 'm3: there is no namenode on m3\n',
    err: '',
  });
  // Nobody named: the hosts of the DataNodes, as the workers file would.
  expect(await lab.on('m1', 'hadoop-daemons.sh status journalnode 2>&-')).toEqual({
    code: 0,
    out: 'm1: journalnode is not running.\nm2: journalnode is not running.\nm3: journalnode is not running.\n',
    err: '',
  });
  expect(await lab.on('m1', 'hdfs --workers --hostnames m9 --daemon start namenode')).toMatchObject({
    code: 0,
    out: 'm9: ssh: Could not resolve hostname m9: Name or service not known\n',
  });
  expect(await lab.on('m1', `hdfs --workers --hosts ${file} --hostnames m1 --daemon status namenode`)).toMatchObject({
    code: 1,
    err: 'ERROR: Both HADOOP_WORKERS and HADOOP_WORKER_NAMES were defined. Aborting.\n',
  });
});

test('a daemon in the background gets its generic options and its log level', async () => {
  const line =
    'hdfs --loglevel debug --daemon start journalnode -D dfs.journalnode.http-address=0.0.0.0:8499 && ' +
    'for n in $(seq 200); do (exec 3<>/dev/tcp/$HALAB_ADDRESS/8499) 2>&- && echo open && break; sleep 0.05; done; ' +
    'hdfs jmxget -server m1 -port 8499 -service JournalNode Version 2>&- | grep -o "^Version=3.3.6"; ' +
    'pid=$(hdfs --daemon status journalnode | grep -o "[0-9]*"); ' +
    'tr "\\\\0" "\\\\n" < /proc/$pid/environ | grep HALAB_LOG_LEVEL; ' +
    'hdfs --daemon stop journalnode';
  // The lab's files do not have that port.
  expect(await lab.halab('shell', 'm1', '--unconfined', '-c', line)).toEqual({
    code: 0,
    out: 'open\nVersion=3.3.6\nHALAB_LOG_LEVEL=debug\n',
    err: '',
  });
});

test('several questions are answered on one pipe', async () => {
  const start = 'hdfs --workers --hostnames "m1 m2 m3" --daemon start journalnode && hdfs namenode -format -force';
  expect((await lab.on('m1', start)).code).toBe(0);
  const no = await lab.on('m1', 'printf "q\\nY\\nn\\n" | hdfs namenode -format');
  expect(no.code).toBe(1);
  expect(no.err).toContain('(Y or N) Invalid input: q\nRe-format filesystem in');
  expect(no.err).toContain('Format aborted in QJM to');
  // Both answers count; the JournalNodes themselves still refuse to lose what they hold.
  const yes = await lab.on('m1', 'printf "Y\\nY\\n" | hdfs namenode -format');
  expect([yes.code, yes.err]).toEqual([1, expect.stringContaining('the current directory is not empty')]);
  const nothing = await lab.on('m1', 'hdfs namenode -format < /dev/null');
  expect([nothing.code, nothing.err]).toEqual([1, expect.stringContaining('Format aborted in Storage Directory')]);
});

test.each([
  ['missing', 'rm', 3],
  ['stale', `echo ${process.pid} >`, 1],
])('with a %s pid file the scripts stop nothing, and halab still does', async (_state, damage, status) => {
  const states = async () =>
    rolesOf(await lab.status()).flatMap(({ id, state }) => (id === 'jn3' || id === 'zk3' ? [state] : []));
  expect((await lab.halab('start', 'jn3', 'zk3')).code).toBe(0);
  expect((await lab.on('m3', `${damage} "$HADOOP_PID_DIR"/*-journalnode.pid && ${damage} "$ZOOPIDFILE"`)).code).toBe(0);
  expect((await lab.on('m3', 'hdfs --daemon status journalnode')).code).toBe(status);
  expect(await lab.on('m3', 'hdfs --daemon stop journalnode')).toEqual({ code: 0, out: '', err: '' });
  expect((await lab.on('m3', 'hdfs --daemon status journalnode')).code).toBe(3);
  expect((await lab.on('m3', 'hdfs --daemon start journalnode')).err).toContain('still has its ports');
  expect((await lab.on('m3', 'zkServer.sh stop')).code).toBe(0);
  expect(await states()).toEqual(['running', 'running']);
  expect((await lab.halab('stop', 'jn3', 'zk3')).code).toBe(0);
  expect(await states()).toEqual(['stopped', 'stopped']);
});

test('the scripts stop a role that an earlier release launched without a pid file on its host', async () => {
  expect((await lab.halab('start', 'jn3')).code).toBe(0);
  const line = 'rm "$HADOOP_PID_DIR"/*.pid "$HALAB_DIR/pids/jn3.pid.copied" && hdfs --daemon stop journalnode';
  expect((await lab.on('m3', line)).code).toBe(0);
  expect(rolesOf(await lab.status()).find(({ id }) => id === 'jn3')).toMatchObject({ state: 'stopped' });
});

test.each(['SIGTERM', 'SIGHUP'])('%s ends halab shell and its command', async (signal) => {
  const words = [
    'shell',
    '--dir',
    lab.dir,
    'm1',
    '-c',
    'trap "echo ended; kill \\$!" TERM; sleep 600 & echo begun; wait',
  ];
  const shell = execa(join(root, 'lab/bin/halab'), words, { reject: false });
  await once(shell.stdout, 'data');
  process.kill(shell.pid, signal);
  expect(await shell).toMatchObject({ signal, stdout: 'begun\nended' });
});

test("a function that the user exports replaces the lab's program in halab shell", async () => {
  const words = ['shell', '--dir', lab.dir, 'm1', '--', 'jps'];
  const { out } = await run(join(root, 'lab/bin/halab'), words, { 'BASH_FUNC_jps%%': '() { echo mine; }' });
  expect(out).toBe('mine\n');
});
