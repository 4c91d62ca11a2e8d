/** `kill-active --with` and real signals. test/drill/kill-active/command.test.ts has the verdicts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { processFacts } from '../../src/cluster/process/processes.js';
import type { RunningLab } from '../../src/index.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { LabFixture, masters, root } from '../cluster/lab-fixture.js';

const lab = new LabFixture();
let api: RunningLab;
beforeAll(async () => {
  api = await lab.start({ topology: masters });
});
afterAll(() => lab.end());

const notRunning = async (fixture = lab) => rolesOf(await fixture.status()).filter(({ state }) => state !== 'running');

test('a script that kills the standby fails, and the report names that standby', async () => {
  const active = await api.waitForActive();
  const reason = `${active} stayed active: the command killed ${active === 'nn1' ? 'nn2' : 'nn1'} (standby)`;
  const { code, out } = await lab.halab('kill-active', '--with', 'pkill -9 -f NameNode', '--on', 'standby');
  expect([code, out]).toEqual([1, expect.stringContaining(reason)]);
  expect(out).toContain("Repeat     halab kill-active --with 'pkill -9 -f NameNode' --on standby");
  expect(await lab.halab('show')).toMatchObject({
    out: expect.stringContaining(reason),
    err: expect.stringMatching(/this run was recorded \d+ s ago/),
  });
  expect(await notRunning()).toEqual([]);
});

test.for([
  ['pkill -STOP -f NameNode', 'active', ['paused']],
  ['pkill -9 -f NameNode; hdfs --daemon start namenode', 'active', ['killed', 'started']],
  ['hdfs --daemon stop namenode', 'active', ['stopped']],
  ['[ "$HALAB_OUTSIDE" ] && hdfs haadmin -failover $HALAB_ACTIVE $HALAB_STANDBY', 'client', ['demoted']],
])('through the API: %s', async ([line, on, effects]) => {
  const role = await api.waitForActive();
  expect(await api.killActive({ with: line, on })).toMatchObject({
    passed: 1,
    rounds: [{ failedOver: true, command: { effects: effects.map((effect) => ({ role, effect, by: 'command' })) } }],
  });
  expect(await notRunning()).toEqual([]);
});

test('Ctrl-C ends a script with a relative path, and restores the lab', async () => {
  const script = '#!/bin/sh\npkill -9 -f NameNode\nsleep 600 &\necho $! > pid\nwait\n';
  writeFileSync(join(lab.home, 'hang.sh'), script, { mode: 0o755 });
  const args = ['kill-active', '--with', './hang.sh', '--dir', lab.dir];
  const child = spawn(join(root, 'lab/bin/halab'), args, { cwd: lab.home, stdio: 'ignore' });
  const pid = () => Number(readFileSync(join(lab.home, 'pid'), 'utf8'));
  await expect.poll(pid).toBeGreaterThan(0);
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([130, null]);
  expect([processFacts(pid()), await notRunning()]).toEqual([undefined, []]);
});

test('a script does not outlive a SIGKILL of halab', async () => {
  const args = ['kill-active', '--with', 'sleep 600 & echo $! > orphan; wait', '--dir', lab.dir];
  const child = spawn(join(root, 'lab/bin/halab'), args, { cwd: lab.home, stdio: 'ignore' });
  const pid = () => Number(readFileSync(join(lab.home, 'orphan'), 'utf8'));
  await expect.poll(pid).toBeGreaterThan(0);
  child.kill('SIGKILL');
  await expect.poll(() => processFacts(pid())).toBeUndefined();
});

test('a script with Windows line ends is named', async () => {
  const script = join(lab.home, 'crlf.sh');
  writeFileSync(script, '#!/bin/bash\r\nhalab kill active\r\n', { mode: 0o755 });
  const { error } = await api.killActive({ with: `'${script}'` });
  expect(error).toContain(`${script} has Windows line ends`);
});

test('with manual failover, a promotion right after kill -9 is no violation; stop() waits for a round', async () => {
  const manual = new LabFixture();
  onTestFinished(() => manual.end());
  const running = await manual.start({ profile: 'fast', dataNodes: 0, manualFailover: true });
  const line = 'pkill -9 -f NameNode';
  const { rounds } = await running.killActive({ with: line });
  expect(rounds).toMatchObject([{ passed: true, manual: true, conflicts: [], killed: [rounds[0].from] }]);

  const onProgress = (text) => text.startsWith('waiting up to') && void running.stop();
  await expect(running.killActive({ with: line, onProgress })).rejects.toMatchObject({ code: 'CLOSED' });
  await running.stop();
  expect(manual.processes()).toEqual([]);
});
