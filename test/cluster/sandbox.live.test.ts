/** Live labs with the user's scripts, foreign addresses and interrupted commands. Mocks stand in for production. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { accepts } from '../../src/cluster/plan/addresses.js';
import { labProcesses } from '../../src/cluster/process/strays.js';
import { root, run } from './lab-fixture.js';
import { put, Sandbox } from './sandbox-fixture.js';

const HALAB = join(root, 'lab/bin/halab');
const UP = ['--profile', 'fast', '--timeout', '200'];

/** A sandbox with a state home and a temporary directory of its own. */
function user() {
  const box = new Sandbox();
  const env = { XDG_STATE_HOME: join(box.home, 'state'), TMPDIR: join(box.home, 'tmp') };
  mkdirSync(env.TMPDIR);
  const pids = () =>
    [...labProcesses()].flatMap(([pid, { HALAB_DIR }]) => (HALAB_DIR.startsWith(box.top) ? [pid] : []));
  onTestFinished(() => run(HALAB, ['down', '--all'], env));
  const start = (...args) => {
    const child = spawn(HALAB, args, { env: { ...process.env, ...env }, stdio: 'ignore' });
    onTestFinished(() => child.kill('SIGKILL'));
    return child;
  };
  const anywhere = (...args) => run(HALAB, args, env);
  const halab = (command, ...args) => anywhere(command, '--dir', box.dir, ...args);
  return { box, env, pids, start, anywhere, halab };
}

const drillWith = (box, more) =>
  put(join(box.home, 'd.yaml'), `drill: d\ntitle: t\nlesson: l\nexpect: [{outage: {atMost: 600s}}]\n${more}\n`);

function addScripts(box) {
  const marks = join(box.home, 'marks');
  mkdirSync(marks);
  const script = (name) => put(join(box.home, name), `#!/bin/sh\ntouch '${marks}/${name}'\necho /rack\n`, 0o755);
  box.set('dfs.ha.fencing.methods', `shell(${script('fence.sh')} $target_host)`);
  box.set('net.topology.script.file.name', script('racks.sh'));
  for (const name of ['hadoop-env.sh', 'java.env']) put(join(box.conf, name), `touch '${marks}/${name}'\n`);
  return () => readdirSync(marks).sort();
}

describe('scripts', () => {
  test('predict, a simulated drill and drill check run none, and report the lines', async () => {
    const { box, anywhere } = user();
    const ran = addScripts(box);
    const drill = drillWith(box, 'topology: conf\nsteps: [{kill: active}, {wait: 5s}]');
    for (const args of [
      ['predict', box.conf, '--runs', '1', '--failure', 'active-killed'],
      ['predict', box.conf, '--findings'],
      ['drill', 'run', drill, '--sim'],
      ['drill', 'check', drill],
    ]) {
      const { code, out, err } = await anywhere(...args);
      expect(code, err).toBe(0);
      // Where a line wraps depends on the length of the temporary directory's path.
      const text = (out + err).replace(/\s+/g, ' ');
      for (const name of ['hadoop-env.sh', 'java.env']) expect(text).toContain(`${name}: line 1: not evaluated`);
    }
    expect(ran()).toEqual([]);
  });

  test('without consent a lab fails over and names what it has not tested; with --scripts run they run', async () => {
    const { box, halab } = user();
    const ran = addScripts(box);
    expect(await halab('up', box.conf, ...UP)).toMatchObject({ code: 0 });
    const named = ['hadoop-env.sh', 'java.env', 'racks.sh', 'fence.sh'];
    const killed = await halab('kill-active', '--json');
    for (const { out } of [killed, await halab('check', '--json')])
      expect(
        JSON.parse(out)
          .notTested.map(({ what }) => named.find((name) => what.includes(name)))
          .sort(),
      ).toEqual(named.toSorted());
    expect(killed.code).toBe(0);
    for (const command of ['check', 'show'])
      expect((await halab(command)).out.replace(/\s+/g, ' ')).toMatch(/Not tested.*fence command.*--scripts run/);
    const ssh = await halab('shell', '-c', 'zkCli.sh ls / && ssh -p 1 127.0.9.9 poweroff && scp -P 1 a 127.0.9.9:b');
    expect(ssh).toMatchObject({
      code: 0,
      err: expect.stringContaining('stubbed, not run: ssh -p 1 127.0.9.9 poweroff'),
    });
    const logs = ['zkfc1', 'zkfc2', 'nn1'].map((id) => readFileSync(join(box.dir, 'logs', `${id}.log`), 'utf8')).join();
    expect(logs).toContain(`Stubbed fence command ${box.home}/fence.sh $target_host`);
    expect(logs).toContain(`Stubbed topology script ${box.home}/racks.sh`);
    expect(ran()).toEqual([]);

    expect(await halab('up', '--scripts', 'run', '--timeout', '200')).toMatchObject({ code: 0 });
    expect(await halab('kill-active')).toMatchObject({ code: 0, out: expect.not.stringContaining('Not tested') });
    await expect.poll(ran).toEqual(['fence.sh', 'hadoop-env.sh', 'java.env', 'racks.sh']);
  });
});

test('configured addresses outside the lab are neither dialled nor bound; a typed one is dialled', async () => {
  const { box, halab } = user();
  let connections = 0;
  const mock = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, '127.0.9.20');
  onTestFinished(() => mock.close());
  await once(mock, 'listening');
  const production = `127.0.9.20:${mock.address().port}`;
  box.set('fs.defaultFS', `hdfs://${production}`);
  box.set('dfs.nameservices', 'hdfs-cluster,dr');
  box.set('dfs.internal.nameservices', 'hdfs-cluster');
  box.set('dfs.ha.namenodes.dr', 'a,b');
  for (const id of ['a', 'b'])
    for (const kind of ['rpc', 'http']) box.set(`dfs.namenode.${kind}-address.dr.${id}`, production);
  box.set(
    'dfs.client.failover.proxy.provider.dr',
    'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
  );
  put(
    join(box.conf, 'zookeeper-env.sh'),
    'JVMFLAGS="-Dzookeeper.admin.serverAddress=127.0.9.23 -Dzookeeper.admin.serverPort=18089"',
  );
  expect(await halab('up', box.conf, ...UP)).toMatchObject({ code: 0 });
  for (const line of [
    'dfs -rm -r /x',
    'dfs -ls hdfs://dr/',
    'dfs -ls webhdfs://dr/',
    'haadmin -ns dr -getServiceState a',
  ]) {
    const { code, err } = await halab('shell', '-c', `hdfs ${line}`);
    expect(code).not.toBe(0);
    expect(err).toMatch(/hdfs-site.xml: line \d+: \S+: 127.0.9.20 is not a host of this lab/);
  }
  expect([connections, await accepts('127.0.9.23', 18089)]).toEqual([0, false]);
  await halab('shell', '--scripts', 'run', '-c', `hdfs dfs -ls hdfs://${production}/`);
  expect(connections).toBeGreaterThan(0);
});

describe('no process is left', () => {
  test.each(['SIGINT', 'SIGHUP', 'SIGKILL'])('by a drill that gets %s', async (signal) => {
    const { box, env, pids, start } = user();
    const mark = join(box.home, 'mark');
    const task = put(join(box.home, 'task.sh'), `#!/bin/sh\ntouch '${mark}'\nexec sleep 600\n`, 0o755);
    const drill = drillWith(box, `topology: fast\nsteps: [{pause: jn3}, {run: {command: ${task}}}]`);
    const child = start('drill', 'run', drill);
    await expect.poll(() => existsSync(mark)).toBe(true);
    // A process has no readable environment during its exec.
    await expect.poll(pids).toHaveLength(14);
    child.kill(signal);
    await expect.poll(() => [pids(), readdirSync(env.TMPDIR)]).toEqual([[], []]);
  });

  test.each(['SIGINT', 'SIGKILL'])('by an up that gets %s, except those that ran before', async (signal) => {
    const { box, pids, start, halab } = user();
    await halab('shell', '--topology', box.conf, '--profile', 'fast', '-c', 'hdfs --daemon start journalnode');
    const before = pids();
    expect(before).toHaveLength(1);
    // Without it the start cannot finish before the signal arrives.
    await halab('pause', 'jn1');
    const child = start('up', '--dir', box.dir, '--timeout', '200');
    await expect.poll(() => pids().length).toBe(13);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual(signal === 'SIGINT' ? [130, null] : [null, signal]);
    if (signal === 'SIGINT') expect(pids()).toEqual(before);
    await expect.poll(pids).toEqual(before);
  });

  test('by down --all, which finds every lab that list shows', async () => {
    const { box, pids, anywhere } = user();
    const [elsewhere, gone] = ['elsewhere', 'gone'].map((name) => join(box.home, name));
    for (const place of [
      ['--name', 'one'],
      ['--dir', elsewhere],
      ['--dir', gone],
    ])
      await anywhere('shell', ...place, '-c', 'hdfs --daemon start journalnode');
    await anywhere('shell', '--name', 'idle', '-c', 'true');
    rmSync(gone, { recursive: true });
    const listed = async () =>
      JSON.parse((await anywhere('list', '--json')).out).map(({ name, state }) => `${name} ${state}`);
    expect(await listed()).toEqual(['book partial', 'null orphaned', 'idle down', 'one partial']);
    expect(await anywhere('down', '--all')).toMatchObject({ code: 0 });
    expect([pids(), await listed()]).toEqual([[], ['book down', 'idle down', 'one down']]);
    await anywhere('down', '--all', '--wipe');
    expect([await listed(), existsSync(elsewhere)]).toEqual([[], false]);
  });

  test('where only ps describes processes and the time zone has changed', async () => {
    const { box, env, pids } = user();
    const preload = put(join(box.home, 'mac.cjs'), "Object.defineProperty(process, 'platform', { value: 'darwin' })");
    const mac = (TZ, ...args) =>
      run(HALAB, [...args, '--dir', box.dir], { ...env, TZ, NODE_OPTIONS: `--require ${preload}` });
    await mac('UTC0', 'shell', '-c', 'hdfs --daemon start journalnode; zkServer.sh start');
    expect(pids()).toHaveLength(2);
    rmSync(join(box.dir, 'pids/zk1.pid'));
    expect(JSON.parse((await mac('JST-9', 'down', '--json')).out).strays).toHaveLength(1);
    expect(pids()).toEqual([]);
  });
});
