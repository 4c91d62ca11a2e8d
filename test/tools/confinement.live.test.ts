/** The kernel's confinement of the lab shell and of `--with`. drawn-escapes.live.test.ts has generated cases. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { LANDLOCK_ABI, landlockAbi } from '../../src/host/live/landlock.js';
import { copyMasters, LabFixture, root, run } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';
import { lastingDirectory } from './mock-machine.js';

const box = mkdtempSync(join(lastingDirectory(), 'halab-confinement-'));
const [conf, home, other, work] = ['conf', 'home', 'other', 'home/project'].map((name) => join(box, name));
const myid = put(join(box, 'data/zk/myid'), 'real');
const lab = new LabFixture();
const env = { HOME: home, XDG_DATA_HOME: '', XDG_CACHE_HOME: '' };

const halabIn = (cwd, variables, command, ...args) =>
  run('env', ['-C', cwd, join(root, 'lab/bin/halab'), command, '--dir', lab.dir, ...args], { ...env, ...variables });
const halab = (...args) => halabIn(work, {}, ...args);
const shell = (line, ...options) => halab('shell', 'm1', ...options, '-c', line);

beforeAll(async () => {
  copyMasters(conf);
  const zoo = join(conf, 'zoo.cfg');
  writeFileSync(zoo, readFileSync(zoo, 'utf8').replace(/^dataDir=.*/m, `dataDir=${join(box, 'data/zk')}`));
  for (const directory of [other, work, join(home, '.ssh')]) mkdirSync(directory, { recursive: true });
  expect((await lab.halab('up', conf)).code).toBe(0);
});
afterAll(async () => {
  await lab.end();
  rmSync(box, { recursive: true });
});

test('a program changes the lab, temporary files and the directory in which the shell began', async () => {
  const line =
    'for d in "$HALAB_ROOT" /tmp "$TMPDIR" .; do f=$(mktemp -p "$d") && echo x > "$f" && /bin/rm "$f" || exit; done';
  expect(await shell(`${line}; echo x > /dev/null`)).toMatchObject({ code: 0, err: '' });
});

test('/dev/stderr stays writable if it is a file elsewhere', async () => {
  const line = `"$0" shell --dir "$1" -c 'echo text > /dev/stderr' 2> ${join(other, 'log')}`;
  await run('bash', ['-c', line, join(root, 'lab/bin/halab'), lab.dir], env);
  expect(readFileSync(join(other, 'log'), 'utf8')).toBe('text\n');
});

describe('a denied write', () => {
  const file = join(other, 'file');

  test.for([
    `echo x > ${file}`,
    `D=${other}; echo x >> "$D/file" 2>&1; true`,
    'echo x > ../../other/file',
    `touch ${file}`,
    `cp /etc/passwd ${file}`,
    `"$HALAB_NODE" -e 'fs.writeFileSync("${file}", "")'`,
    `hdfs dfs -touchz file://${file}`,
  ])('names the option that allows it: %s', async (line) => {
    onTestFinished(() => rmSync(file, { force: true }));
    const [advice, ...more] = (await shell(line)).err.match(/--allow-write \S+/g) ?? [];
    expect([existsSync(file), more]).toEqual([false, []]);
    expect(await shell(line, ...advice.split(' '))).toMatchObject({ code: 0, err: '' });
    expect(existsSync(file)).toBe(true);
  });

  test("to the machine's storage names the host's file", async () => {
    const { code, err } = await halabIn(box, {}, 'shell', 'm1', '-c', `echo 1 > ${myid}`);
    const [onHost] = /"\$HALAB_ROOT"\S+/.exec(err);
    expect((await shell(`echo 01 > ${onHost} && cat ${myid}`)).out).toBe('01\n');
    expect([code, readFileSync(myid, 'utf8')]).toEqual([1, 'real']);
  });

  test.for([
    [`ssh-keygen -q -N '' -f ~/.ssh/new`, 'needs no keys'],
    [`"$HALAB_NODE" -e 'fs.truncateSync("${myid}")'; true`, `"$HALAB_ROOT"${myid}\n`],
    [`B=${box}; "$HALAB_NODE" -e "fs.truncateSync(\\"$B/data/zk/myid\\", 0)"; true`, `"$HALAB_ROOT"${myid}\n`],
  ])('to a protected path is explained: %s', async ([line, advice]) => {
    expect((await shell(line)).err).toContain(advice);
  });

  test('beside ~/.ssh names the places that work', async () => {
    const { err } = await halabIn(home, { TMPDIR: home }, 'shell', 'm1', '-c', 'echo x > new');
    expect(err).toContain(`because it contains ${home}/.ssh`);
    const line = 'echo x > project/new && echo x > "$(mktemp -d)/new"';
    expect(await halabIn(home, { TMPDIR: home }, 'shell', 'm1', '-c', line)).toMatchObject({ code: 0, err: '' });
  });

  test('by rm keeps the file, and copies nothing to the trash', async () => {
    const kept = put(join(other, 'kept'));
    expect(await shell(`rm ${kept}`)).toMatchObject({ code: 1, err: expect.stringContaining('--allow-write') });
    expect([kept, join(home, '.local/share/Trash/files/kept')].map(existsSync)).toEqual([true, false]);
  });
});

test.for(['find -name myid -delete', 'git init -q "$TMPDIR/g"; git --git-dir "$TMPDIR/g/.git" clean -fdx'])(
  'a program that finds the storage by itself cannot change it: %s',
  async (line) => {
    const { code, err } = await halabIn(join(box, 'data'), {}, 'shell', 'm1', '-c', line);
    expect([code, readFileSync(myid, 'utf8')]).toEqual([1, 'real']);
    expect(err).toMatch(/myid.*Permission denied/);
  },
);

test('--allow-write refuses storage and a missing path, and only --unconfined reaches storage', async () => {
  expect((await shell('true', '--allow-write', myid)).err).toContain('Only --unconfined');
  expect((await shell('true', '--allow-write', join(other, 'missing'))).err).toContain('no such file');
  expect((await shell(`echo 2 > ${myid}`, '--allow-write', box)).code).toBe(1);
  expect(await shell(`printf real > ${myid}`, '--unconfined')).toMatchObject({ code: 0, err: '' });
});

test("without Landlock, the shell and --with refuse to open beside the machine's data", async () => {
  const preload = put(join(box, 'mac.cjs'), "Object.defineProperty(process, 'platform', { value: 'darwin' })");
  const onMac = { NODE_OPTIONS: `--require ${preload}` };
  const refused = { out: '', err: expect.stringContaining(`its own data in ${join(box, 'data/zk')}`) };
  expect(await halabIn(work, onMac, 'shell', '-c', 'echo opened')).toMatchObject(refused);
  expect((await halabIn(work, onMac, 'shell', '--unconfined', '-c', 'echo opened')).out).toBe('opened\n');
  rmSync(myid);
  onTestFinished(() => void put(myid, 'real'));
  expect((await halabIn(work, onMac, 'shell', '-c', 'echo opened')).out).toBe('opened\n');
});

test("the roles' ports and another shell's processes stay visible", async () => {
  const { pid } = (await lab.status()).hosts[0].roles.find(({ kind }) => kind === 'namenode');
  const sleeper = (await shell('sleep 600 > /dev/null 2>&1 & echo $!')).out;
  const line = 'lsof -t -iTCP:9000 -sTCP:LISTEN; fuser 9000/tcp 2> /dev/null; echo; pgrep sleep; pkill sleep; ss -tlnp';
  const { out } = await shell(line);
  expect(out.startsWith(`${pid}\n ${pid}\n${sleeper}`), out).toBe(true);
  expect(out).toContain(`"java",pid=${pid}`);
});

test('a ZKFC can still find ports after the shell that started it has ended', async () => {
  expect((await shell('hdfs --daemon stop zkfc && hdfs --daemon start zkfc')).code).toBe(0);
  const { pid } = (await lab.status()).hosts[0].roles.find(({ kind }) => kind === 'zkfc');
  const inspector = /HALAB_INSPECTOR=([^\0]*)/.exec(readFileSync(`/proc/${pid}/environ`, 'utf8'))[1];
  expect((await shell(`HALAB_INSPECTOR='${inspector}' fuser -s 9000/tcp`)).code).toBe(0);
  expect((await lab.halab('restart', 'zkfc1')).code).toBe(0);
  await expect.poll(() => existsSync(inspector)).toBe(false);
});

test("kill-active confines the user's command, and reports a denied write", async () => {
  const write = put(join(work, 'write.cjs'), `require('fs').writeFileSync('${myid}', '');`);
  const line = `yes | head -n 1; "$HALAB_NODE" ${write}; kill -9 $(lsof -t -iTCP:9000 -sTCP:LISTEN)`;
  const { code, out } = await halab('kill-active', '--with', line);
  expect([code, readFileSync(myid, 'utf8')], out).toEqual([0, 'real']);
  expect(out).toMatch(/Refused +write\s+\S+\/myid/);
});

test('other ports need consent', async () => {
  const [tcp, udp] = [createServer((socket) => socket.resume().end()), createSocket('udp4')];
  onTestFinished(() => void [tcp.close(), udp.close()]);
  await Promise.all([once(tcp.listen(0, '127.0.0.1'), 'listening'), once(udp.bind(0, '127.0.0.1'), 'listening')]);
  const lines = [`echo > /dev/tcp/127.0.0.1/${tcp.address().port}`];
  if (landlockAbi() >= LANDLOCK_ABI.udp) lines.push(`echo > /dev/udp/127.0.0.1/${udp.address().port}`);
  for (const line of lines) expect((await shell(line)).err).toContain('Permission denied');
  expect(
    (await shell(`hdfs dfs -D ipc.client.connect.max.retries=0 -ls hdfs://127.0.0.1:${tcp.address().port}/`)).err,
  ).toContain('--scripts run');
  expect((await shell('curl -s m1:50070/jmx && echo ruok | nc m1 2181')).code).toBe(0);
  expect(await shell(lines.join(' && '), '--scripts', 'run')).toMatchObject({ code: 0, err: '' });
});
