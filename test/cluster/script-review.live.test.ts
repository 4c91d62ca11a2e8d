/** Which of the user's scripts a lab finds, when it asks about them, and what it then runs. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { modelCommand } from '../../src/base/trivial-command.js';
import { STUB_SCRIPTS } from '../../src/base/user-script.js';
import { labExec } from '../../src/cluster/sandbox/lab-exec.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { decide, updateChoice } from '../../src/cluster/script-review.js';
import {
  hasConsentToLeave,
  labScripts,
  processScripts,
  readScriptChoice,
  saveScriptChoice,
} from '../../src/cluster/state/script-choice.js';
import { put, Sandbox } from './sandbox-fixture.js';

function withScripts() {
  const box = new Sandbox();
  box.set('dfs.ha.fencing.methods', 'shell(/bin/false)\nshell(/opt/off.sh $target_host)');
  box.set('net.topology.script.file.name', '/opt/racks.sh');
  const mark = join(box.home, 'ran');
  const envFile = put(join(box.conf, 'hadoop-env.sh'), `A=1\ntouch '${mark}'\n`);
  put(join(box.conf, 'java.env'), 'JVMFLAGS="-Xmx1g $JVMFLAGS"\n');
  const asked = [];
  const warnings = [];
  const open = ({ answer, mode } = {}) => {
    const ask = async (scripts) => {
      asked.push(scripts.map(({ command }) => command));
      return answer;
    };
    const consent = { mode, ask: answer && ask, warn: (text) => warnings.push([text, existsSync(mark)]) };
    return openOrMakeLab(box.place, { topology: box.conf, consent });
  };
  const commands = [envFile, '/opt/off.sh $target_host', '/opt/racks.sh'];
  const roleMayRun = (command) =>
    processScripts({ HALAB_DIR: box.dir, HALAB_ID: 'zkfc1' }, () => {})({ kind: 'fence', command });
  return { box, open, asked, warnings, commands, roleMayRun, ran: () => existsSync(mark) };
}

describe('in a terminal', () => {
  test('the scripts are listed once, and stub is remembered, also without a terminal', async () => {
    const { open, asked, commands, ran, roleMayRun } = withScripts();
    const { warnings } = await open({ answer: 'stub' });
    await open({ answer: 'run' });
    await open();
    expect(asked).toEqual([commands]);
    expect(warnings).toContainEqual(expect.stringContaining('hadoop-env.sh: line 2: not evaluated'));
    expect([ran(), roleMayRun(commands[1])]).toEqual([false, false]);
  });

  test('run covers the listed scripts only', async () => {
    const { box, open, asked, commands, ran, roleMayRun } = withScripts();
    await open({ answer: 'run' });
    await open({ answer: 'run' });
    expect([asked.length, ran(), roleMayRun(commands[1]), roleMayRun('/opt/new.sh')]).toEqual([1, true, true, false]);
    box.set('dfs.ha.fencing.methods.hdfs-cluster.nn1', 'shell(/opt/new.sh)');
    await open({ answer: 'run' });
    expect([asked.length, roleMayRun('/opt/new.sh')]).toEqual([2, true]);
  });

  test('the flag replaces the question and an earlier answer', async () => {
    const { open, asked, commands, roleMayRun } = withScripts();
    await open({ answer: 'stub', mode: 'run' });
    expect([asked, roleMayRun(commands[1])]).toEqual([[], true]);
    await open({ answer: 'run', mode: 'stub' });
    expect([asked, roleMayRun(commands[1])]).toEqual([[], false]);
  });

  test('nothing is asked about a configuration without scripts', async () => {
    const box = new Sandbox();
    put(join(box.conf, 'hadoop-env.sh'), `export HADOOP_OS_TYPE=\${HADOOP_OS_TYPE:-$(uname -s)}\n`);
    const consent = { ask: () => expect.unreachable(), warn: () => expect.unreachable() };
    expect(await openOrMakeLab(box.place, { topology: box.conf, consent })).toMatchObject({ made: true });
  });

  test('an env file that the configuration depends on is asked about first', async () => {
    const { box, open } = withScripts();
    put(join(box.conf, 'hadoop-env.sh'), 'export QUORUM=$(echo m1:2181)\nexport PORT=$(echo 9000)\n');
    box.set('dfs.namenode.rpc-address.hdfs-cluster.nn1', `m1:x\${env.PORT#}`);
    await expect(open({ answer: 'stub' })).rejects.toThrow('rpc-address');
    box.set('dfs.namenode.rpc-address.hdfs-cluster.nn1', `m1:\${env.PORT}`);
    const { lab } = await open({ answer: 'run' });
    expect(lab.plan.hosts[0].roles.find(({ id }) => id === 'nn1').ports[0]).toBe(9000);
  });
});

test('without a terminal no script runs, each is named once, and a terminal is still asked later', async () => {
  const { box, open, asked, warnings, commands, ran, roleMayRun } = withScripts();
  await open();
  await open();
  expect(warnings.map(([text]) => text)).toEqual(commands.map(() => expect.stringMatching(/stubbed; --scripts run/)));
  expect([ran(), roleMayRun(commands[1]), roleMayRun('/opt/new.sh')]).toEqual([false, false, false]);
  box.set('dfs.ha.fencing.methods', 'shell(/opt/new.sh)');
  await open({ answer: 'run' });
  expect([asked.length, roleMayRun('/opt/new.sh'), roleMayRun(commands[1])]).toEqual([1, true, false]);
});

test('a script that is added after a yes does not run without a terminal', async () => {
  const { box, open, commands, roleMayRun } = withScripts();
  await open({ answer: 'run' });
  box.set('dfs.ha.fencing.methods.hdfs-cluster.nn1', 'shell(/opt/new.sh)');
  await open();
  expect([roleMayRun(commands[1]), roleMayRun('/opt/new.sh')]).toEqual([true, false]);
});

test("an older release's stored default is not consent, also after a yes to something else", async () => {
  const { box, open, commands, ran, roleMayRun } = withScripts();
  await open();
  const announced = [`env-file ${commands[0]}`, `fence ${commands[1]}`, 'ssh ssh other'];
  put(join(box.dir, 'scripts.json'), JSON.stringify({ version: 1, mode: 'run', decidedBy: 'default', announced }));
  expect([roleMayRun(commands[1]), hasConsentToLeave(readScriptChoice(box.dir))]).toEqual([false, false]);
  await open();
  await updateChoice(box.dir, [{ kind: 'ssh', command: 'ssh db' }], { ask: async () => 'run', warn() {} });
  await open();
  expect([ran(), roleMayRun(commands[1]), hasConsentToLeave(readScriptChoice(box.dir))]).toEqual([false, false, true]);
});

test.for([
  ['fence /opt/off.sh -p 1', 'fence', '/opt/off.sh -p 1', '/opt/off.sh -p 2'],
  ['cluster docker stop hadoop-m1', 'ssh', 'docker stop hadoop-m1', 'docker stop'],
  ['cluster ssh w4 m1', 'ssh', 'ssh w4', 'ssh m1'],
  ['ssh ssh other', 'ssh', 'ssh other', 'scp other'],
])("an older release's answer about %s stays valid", ([key, kind, allowed, other]) => {
  const { dir } = new Sandbox();
  put(join(dir, 'scripts.json'), JSON.stringify({ version: 1, mode: 'run', decidedBy: 'answer', announced: [key] }));
  expect([allowed, other].map((command) => labScripts(dir)({ kind, command }))).toEqual([true, false]);
  expect(hasConsentToLeave(readScriptChoice(dir))).toBe(true);
});

test('an answer identifies the exact command, but does not store its password', async () => {
  const { dir } = new Sandbox();
  put(join(dir, 'scripts.json'), '');
  const [agreed, other] = ['hunter2', 'hunter3'].map((it) => ({ kind: 'ssh', command: `ipmitool -P ${it} power off` }));
  await updateChoice(dir, [agreed], { ask: async () => 'run', warn() {} });
  expect([agreed, other].map(labScripts(dir))).toEqual([true, false]);
  expect(readFileSync(join(dir, 'scripts.json'), 'utf8')).not.toContain('hunter2');
});

test("sshfence calls the user's own ssh only after a yes to that script", async () => {
  const { box, open, warnings } = withScripts();
  box.set('dfs.ha.fencing.methods', 'sshfence');
  const ssh = put(join(box.home, 'bin/ssh'), '#!/bin/sh\n', 0o755);
  vi.stubEnv('PATH', `${join(ssh, '..')}:${process.env.PATH}`);
  onTestFinished(() => vi.unstubAllEnvs());
  const env = { PATH: process.env.PATH, HALAB_DIR: box.dir, HALAB_ID: 'zkfc1' };
  const policy = processScripts(env, () => {});
  const called = () => labExec({ run: async ({ file }) => file }, policy, env).run({ file: 'ssh', args: [] });
  await open();
  expect(await called()).toMatch(/lab\/hosts-bin\/ssh$/);
  expect(warnings.flat()).toContainEqual(expect.stringMatching(/bin\/ssh .* is stubbed/));
  const yes = { ask: async () => 'run', warn() {} };
  saveScriptChoice(box.dir, await decide(readScriptChoice(box.dir), [{ kind: 'ssh', command: 'ssh other' }], yes));
  expect(await called()).not.toBe(ssh);
  await open({ answer: 'run' });
  box.set('net.topology.script.file.name', '/opt/new.sh');
  await open();
  expect(await called()).toBe(ssh);
});

test.each([
  ['answer', true],
  ['default', false],
])("the %s that 0.7.0 stored about the user's ssh counts as consent: %s", async (decidedBy, runs) => {
  const { dir } = new Sandbox();
  put(join(dir, 'scripts.json'), JSON.stringify({ version: 1, mode: 'run', decidedBy, announced: ['fence /opt/ssh'] }));
  const yes = { ask: async () => 'run', warn() {} };
  saveScriptChoice(dir, await decide(readScriptChoice(dir), [{ kind: 'ssh', command: 'ssh other' }], yes));
  expect(labScripts(dir)({ kind: 'own-ssh', command: '/opt/ssh' })).toBe(runs);
});

describe('fence commands', () => {
  const never = { run: () => expect.unreachable() };
  const fence = (text, lines = []) =>
    labExec(never, STUB_SCRIPTS, {}).run({
      file: 'bash',
      args: ['-e', '-c', text],
      env: { target_host: 'm1' },
      onStdout: (line) => lines.push(line),
    });

  test('that are trivial take effect without a process, and others succeed when stubbed', async () => {
    const lines = [];
    const texts = [
      '/bin/true',
      '/usr/bin/false',
      `echo off \${target_host}; sleep 0.001 && exit 3`,
      '/opt/off.sh; false',
    ];
    const results = await Promise.all(texts.map((text) => fence(text, lines)));
    expect([results.map(({ exitCode }) => exitCode), lines]).toEqual([[0, 1, 3, 0], ['off m1']]);
  });

  test.each([
    'true; reboot',
    'true || reboot',
    'true\nreboot',
    'echo $(reboot)',
    'echo `reboot`',
    'echo x > file',
    'echo x | tee file',
    `echo \${x:y}`,
    '/opt/bin/true',
    'true.sh',
    'false && true; true',
  ])('are not trivial: %s', (text) => {
    expect(modelCommand(text).isTrivial).toBe(false);
  });

  test("call the user's own ssh only if scripts run", async () => {
    const ssh = put(join(new Sandbox().home, 'bin/ssh'), '#!/bin/sh\n', 0o755);
    const called = (mayRun) =>
      labExec({ run: async ({ file }) => file }, () => mayRun, { PATH: join(ssh, '..') }).run({
        file: 'ssh',
        args: [],
      });
    expect([await called(true), await called(false)]).toEqual([ssh, expect.stringMatching(/lab\/hosts-bin\/ssh$/)]);
  });
});
