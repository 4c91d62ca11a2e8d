/**
 * Lines as pages on HDFS HA print them, typed on a lab's host: ssh to the next one, whole paths of installations that
 * are not there, metadata copied by scp, logs and files where Hadoop has them.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openLiveArena } from '../../src/arena/live.js';
import { openLab } from '../../src/cluster/lab.js';
import { copyMasters, LabFixture, root, run } from '../cluster/lab-fixture.js';

const lab = new LabFixture();
afterAll(() => lab.end());

test('by ssh daemons are started and seen; their logs have names, nc and hostname know the hosts', async () => {
  // What `source /etc/profile` does to the PATH on Debian.
  const line = 'PATH=/usr/bin:/bin; /opt/module/zookeeper-3.5.7/bin/zkServer.sh start; hdfs --daemon start journalnode';
  const started = await lab.on('m1', `ssh root@m3 '${line}' 2>&-`);
  expect(started).toEqual({ code: 0, out: 'Starting zookeeper ... STARTED\n', err: '' });
  const typed = await lab.on(
    'm1',
    "for host in m3; do ssh -T $host << 'end'\nhostname\njps | wc -l\nexit 3\nend\ndone",
  );
  expect(typed).toEqual({ code: 3, out: 'm3\n3\n', err: '' });
  const logs =
    'cd /usr/local/hadoop/ && ls logs; ls /usr/local/zookeeper/logs; wc -l < logs/hadoop-*-journalnode-m3.log';
  expect((await lab.on('m3', logs)).out).toMatch(
    /^hadoop-\S+-journalnode-m3\.log\nzookeeper-\S+-server-m3\.out\n\d+\n$/,
  );
  expect((await lab.on('m3', 'for to in localhost m3; do nc -z $to 2181 && echo open; done')).out).toBe('open\nopen\n');
});

test('metadata is copied to another host, and looked at where the files say it is', async () => {
  const made = 'cd "$HALAB_ROOT" && mkdir -p data/nn-x/current && echo id=1 > data/nn-x/current/VERSION';
  const copied = await lab.on('m1', `${made} && scp -r /data/nn-x/current root@m2:/data/nn-x/`);
  expect(copied).toEqual({ code: 0, out: '', err: '' });
  const there = 'cat /data/nn-x/current/VERSION; ls /data/nn-x/cur*; rm -rf /data/nn-x/* && ls /data/nn-x';
  expect(await lab.on('m2', there)).toEqual({ code: 0, out: 'id=1\nVERSION\n', err: '' });
  expect((await lab.on('m1', 'cat /data/nn-x/current/VERSION')).out).toBe('id=1\n');
  const synced = await lab.on('m1', 'rsync -av /data/nn-x/ m2:/data/nn-x && ssh m2 ls /data/nn-x');
  const listed = 'sending incremental file list\ncurrent/\ncurrent/VERSION\n';
  expect(synced).toEqual({ code: 0, out: `${listed}current\n`, err: '' });
});

test("Apache's tools read the host's files, and ssh runs a script from its input", async () => {
  const line = 'mkdir /halab-test-local && echo x | tee /halab-test-local/f && hdfs dfs -put /halab-test-local/f ';
  expect(await lab.on('m1', `${line} file://${lab.home}/copy && cat ${lab.home}/copy`)).toEqual({
    code: 0,
    out: 'x\nx\n',
    err: expect.stringMatching(/^mkdir: \/halab-test-local is stored in the lab.*\ntee: \S+\/f is stored.*\n$/),
  });
  expect((await lab.on('m1', `echo 'echo $(hostname) $2' | ssh m2 bash -s a b`)).out).toBe('m2 b\n');
});

test('what hdfs is asked to do by sudo or su is done by the one user of a lab; others are themselves', async () => {
  const printed = 'echo "$HADOOP_USER_NAME"';
  const lines = [
    'sudo -u hdfs hdfs --daemon status namenode',
    "su - hdfs -c 'hdfs --daemon status namenode'",
    `su alice -c 'jps > /dev/null; ${printed}'`,
  ];
  expect((await lab.on('m1', lines.join('; '))).out).toBe(`${'namenode is not running.\n'.repeat(2)}alice\n`);
});

test('what a lab has not is told', async () => {
  expect(await lab.on('m1', 'yarn-daemon.sh start resourcemanager')).toEqual({
    code: 1,
    out: '',
    err: 'there is no YARN in the lab: no resourcemanager here\n',
  });
  expect(await lab.on('m1', 'nonsense')).toEqual({
    code: 127,
    out: '',
    err: expect.stringMatching(/^bash: (line 1: )?nonsense: command not found\n$/),
  });
  expect(await lab.on('m1', 'ssh m3 mount')).toMatchObject({ code: 127, err: expect.stringContaining('mount') });
});

test('a line that a program runs, with no shell around it, is on the host, too', async () => {
  const args = ['shell', '--dir', lab.dir, 'm1', '-c', 'yarn-daemon.sh start nodemanager'];
  expect((await run(join(root, 'lab/bin/halab'), args, { SHLVL: '0' })).err).toContain('there is no YARN in the lab');
});

test("a command after -- meets the shell's functions too", async () => {
  await lab.on('m1', 'mkdir -p "$HALAB_ROOT/halab-test-direct"');
  expect(await lab.halab('shell', 'm1', '--', 'test', '-d', '/halab-test-direct')).toMatchObject({ code: 0 });
});

const pidOf = (id) => readFileSync(join(lab.dir, 'pids', `${id}.pid`), 'utf8').split('\n')[0];
const stateOf = async (host) =>
  (await lab.status()).hosts.find(({ name }) => name === host).roles.map((it) => it.state);

test("paths that the caller has expanded are the remote host's, and its pids are not", async () => {
  await lab.on('m1', 'halab start jn1 jn2');
  const lines = [
    `ssh m2 "cat '$HADOOP_PID_DIR'/*journalnode.pid"`,
    `ssh m2 "cat < '$HADOOP_HOME'/pids/*journalnode.pid"`,
    'ssh m2 pgrep -F /var/run/hadoop-hdfs-journalnode.pid',
    `scp "m2:$HADOOP_PID_DIR/*journalnode.pid" ${lab.home}/pid && cat ${lab.home}/pid`,
  ];
  expect(await lab.on('m1', lines.join('; '))).toEqual({ code: 0, out: `${pidOf('jn2')}\n`.repeat(4), err: '' });
  const signals = `ssh m2 'kill -0 ${pidOf('jn1')} || echo ${pidOf('jn1')} | xargs kill -0 || kill -0 ${pidOf('jn2')}'`;
  const { code, err } = await lab.on('m1', signals);
  expect([code, err.match(/No such process on m2: it is jn1/g).length]).toEqual([0, 2]);
});

test('logs are regular files, also after a rotation', async () => {
  await lab.on('m1', 'halab start jn1');
  const search = async (word) => (await lab.on('m1', `cd "$HADOOP_LOG_DIR" && grep -rl ${word} .`)).out;
  expect(await search('INFO')).toMatch(/^\.\/hadoop-\S+-journalnode-m1\.log\n$/);
  const log = join(lab.dir, 'logs/jn1.log');
  renameSync(log, `${log}.1`);
  writeFileSync(log, 'rotated\n');
  expect(await search('rotated')).toContain('journalnode-m1.log');
});

test('scp copies to a new name, and ssh runs that copy', async () => {
  writeFileSync(join(lab.home, 'a.sh'), '#!/bin/sh\nhostname\n');
  const copy = join(lab.home, 'b.sh');
  const calls = `${copy}; sh ${copy}; bash /halab-test/hadoop/bin/hdfs getconf -namenodes`;
  expect((await lab.on('m1', `scp ${lab.home}/a.sh m2:${copy} && ssh m2 '${calls}'`)).out).toBe('m2\nm2\nm1 m2\n');
  expect(existsSync(copy)).toBe(false);
});

test('scp puts a source into a missing directory only if that is its parent', async () => {
  const copies = [
    'mkdir -p /halab-test-a/hadoop && touch /halab-test-a/hadoop/f',
    'scp -r /halab-test-a/hadoop m2:/halab-test-a/hadoop && scp -r /halab-test-a/hadoop m3:/halab-test-a',
    'scp /halab-test-a/hadoop/f m2:/halab-test-a/hadoop-env.sh',
  ];
  expect((await lab.on('m1', copies.join(' && '))).code).toBe(0);
  const files = async (host) => (await lab.on(host, 'cd /halab-test-a && find . -type f | LC_ALL=C sort')).out;
  expect([await files('m2'), await files('m3')]).toEqual(['./hadoop-env.sh\n./hadoop/f\n', './hadoop/f\n']);
});

test("every usual way to push a file reaches the host's configuration directory", async () => {
  const ways = [
    'scp FILE "m2:$HADOOP_CONF_DIR"',
    "scp FILE 'm2:$HADOOP_HOME/etc/hadoop/FILE'",
    'scp FILE m2:/etc/hadoop/conf',
    'ssh m2 mkdir -p /halab-test/hadoop-3/etc/hadoop && rsync -az -e ssh FILE m2:/halab-test/hadoop-3/etc/hadoop',
    'mkdir -p etc/hadoop && cp FILE etc/hadoop && scp -r etc m2:/halab-test/hadoop',
    'ssh m2 tee /halab-test/hadoop/etc/hadoop/FILE < FILE',
    `scp FILE "m2:${join(root, 'configs/book')}"`,
  ];
  const lines = ways.map((way, at) => `touch FILE && ${way}`.replaceAll('FILE', `pushed-${at}`));
  expect(await lab.on('m1', [`cd ${lab.home}`, ...lines].join(' && '))).toEqual({ code: 0, out: '', err: '' });
  const pushed = async (host) => (await lab.on(host, 'ls "$HADOOP_CONF_DIR"')).out.match(/pushed-\d/g);
  expect([await pushed('m1'), await pushed('m2')]).toEqual([null, ways.map((_, at) => `pushed-${at}`)]);
});

test("docker acts on the lab's host, and passes on only other containers", async () => {
  const mocks = join(lab.home, 'mocks');
  mkdirSync(mocks);
  writeFileSync(join(mocks, 'docker'), '#!/bin/sh\necho "machine: $*"\n', { mode: 0o755 });
  const env = { PATH: `${mocks}:${process.env.PATH}` };
  const typed = async (line, ...options) =>
    (await run(join(root, 'lab/bin/halab'), ['shell', '--dir', lab.dir, ...options, '-c', line], env)).out;
  expect(await typed('docker start m3; docker exec -e A=b m3 sh -c "hostname; echo \\$A"')).toBe('m3\nm3\nb\n');
  expect(new Set(await stateOf('m3'))).toEqual(new Set(['running']));
  expect(await typed('docker stop m3')).toBe('m3\n');
  expect(new Set(await stateOf('m3'))).toEqual(new Set(['stopped']));
  expect(await typed('docker restart m3')).toBe('m3\n');
  expect(await typed('sudo docker kill m3; docker top m3; docker stop db')).toBe('m3\n');
  expect(await typed('docker stop db', '--scripts', 'run')).toBe('machine: stop db\n');
  expect(new Set(await stateOf('m3'))).toEqual(new Set(['dead']));
});

test("a drill's client step sees the user's program by its pid, and a host does not", async () => {
  await lab.on('m1', 'true');
  const arena = openLiveArena(openLab({ dir: lab.dir }));
  const lists = async (words, host) =>
    (await arena.command(['ps', '-o', 'pid=', ...words], { host })).stdout.split(/\s+/).includes(`${process.pid}`);
  const byPid = ['-p', `${process.pid}`];
  expect([await lists(byPid), await lists(byPid, 'm1'), await lists(['-e'])]).toEqual([true, false, false]);
});

test('a shell that has no table, as in a lab that an earlier release started, derives it', async () => {
  await lab.on('m1', 'true');
  rmSync(join(lab.dir, 'homes/m1/paths.bash'));
  expect((await lab.on('m1', 'realpath -m /root/hdfs/namenode')).out).toBe(`${lab.dir}/m1/root/hdfs/namenode\n`);
});

test("the default lab's shell does not stand in for a named lab at whose paths the machine has data", async () => {
  const [conf, data] = [join(lab.home, 'conf'), join(lab.home, 'zookeeper')];
  copyMasters(conf);
  writeFileSync(join(conf, 'zoo.cfg'), `\ndataLogDir=${data}\n`, { flag: 'a' });
  const halab = (...args) => run(join(root, 'lab/bin/halab'), args, { XDG_STATE_HOME: join(lab.home, 'state') });
  onTestFinished(() => halab('down', '--name', 'mine'));
  expect((await halab('shell', '--name', 'mine', '--topology', conf, '-c', 'halab start jn1')).code).toBe(0);
  expect(await halab('shell', '-c', 'true')).toMatchObject({ code: 0, err: expect.stringContaining('--name mine') });
  mkdirSync(join(data, 'version-2'), { recursive: true });
  expect([(await halab('shell', '-c', `rm -r ${data}`)).code, existsSync(data)]).toEqual([2, true]);
  expect((await halab('shell', '--name', 'mine', '--paths')).out).toMatch(new RegExp(`^${data} +storage`, 'm'));
});

test("storage that depends on the user's environment stays the host's after a nested shell", async () => {
  const [conf, home, dir] = ['env-conf', 'installation', 'env-lab'].map((name) => join(lab.home, name));
  copyMasters(conf);
  const site = readFileSync(join(conf, 'hdfs-site.xml'), 'utf8')
    .replace('/root/hdfs/namenode', `\${env.HADOOP_HOME}/nn`)
    .replace('/root/hdfs/datanode', `\${hadoop.home.dir}/dn`)
    .replace('/root/journalnode/data/', `\${env.DISK}/jn`);
  writeFileSync(join(conf, 'hdfs-site.xml'), site);
  const real = ['nn', 'dn', 'jn'].map((name) => join(home, name));
  for (const path of real) mkdirSync(path, { recursive: true });
  const line = `ssh m2 true && DISK=/halab-test halab shell m3 -c true && rm -rf ${real.join(' ')}`;
  const args = ['shell', '--dir', dir, '--topology', conf, '-c', line];
  expect((await run(join(root, 'lab/bin/halab'), args, { HADOOP_HOME: home, DISK: home })).code).toBe(0);
  expect(real.filter(existsSync)).toEqual(real);
});
