/** Runs on one lab take turns, and a run that is killed blocks nothing. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openLab } from '../../src/cluster/lab.js';
import { takeRunLock } from '../../src/cluster/process/lab-lock.js';
import { LabFixture, masters, root } from '../cluster/lab-fixture.js';

const lab = new LabFixture();
beforeAll(() => lab.start({ topology: masters }));
afterAll(() => lab.end());

const opened = (): ReturnType<typeof openLab> => openLab({ dir: lab.dir, name: undefined });

const outputs = new Map<ChildProcess, string>();

/** Starts a command, and resolves once it has printed `text`. */
function started(program: string, words: readonly string[], text: string): Promise<ChildProcess> {
  const child = spawn(join(root, program), [...words, '--dir', lab.dir], { stdio: ['ignore', 'pipe', 'pipe'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => outputs.set(child, `${outputs.get(child) ?? ''}${chunk}`));
  return new Promise((resolve, reject) => {
    child.stderr.on('data', () => outputs.get(child)?.includes(text) && resolve(child));
    child.once('close', () => reject(new Error(`${program} ended without "${text}":\n${outputs.get(child)}`)));
  });
}

test('kill-active, its script and a drill wait for a run, and then all pass', async () => {
  // The step would never end if it waited for its own drill.
  const drill = join(lab.home, 'nested.yaml');
  const step = JSON.stringify(`'${join(root, 'lab/bin/halab')}' up`);
  const header = 'drill: nested\ntitle: A step runs halab\nlesson: None';
  writeFileSync(drill, `${header}\nsteps: [run: {command: ${step}}]\nexpect: [failovers: {atMost: 0}]\n`);
  const lock = await takeRunLock(opened(), 'kill-active');
  onTestFinished(lock.release);
  const waiting = `waiting for process ${process.pid}, which is running kill-active on this lab`;
  const children = await Promise.all([
    started('lab/bin/halab', ['kill-active'], waiting),
    started('lab/kill-active.sh', [], waiting),
    started('lab/bin/halab', ['drill', 'run', drill, '--existing', '--yes'], waiting),
  ]);
  const interrupted = await started('lab/bin/halab', ['kill-active'], waiting);
  interrupted.kill('SIGINT');
  expect(await once(interrupted, 'exit')).toEqual([130, null]);
  expect(await lab.halab('up', '--timeout', '100ms')).toMatchObject({
    code: 1,
    err: expect.stringContaining(`process ${process.pid} is running kill-active`),
  });
  const exits = Promise.all(children.map(async (child) => (await once(child, 'close'))[0]));
  await lock.release();
  expect(await exits, children.map((child) => outputs.get(child)).join('\n')).toEqual([0, 0, 0]);
});

test('`halab up` in a lab shell waits for a run too', async () => {
  const lock = await takeRunLock(opened(), 'kill-active');
  onTestFinished(lock.release);
  const command = ['shell', 'm1', '--dir', lab.dir, '--', join(root, 'lab/bin/halab'), 'up', '--timeout', '100ms'];
  expect(spawnSync(join(root, 'lab/bin/halab'), command, { encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`process ${process.pid} is running kill-active`),
  });
});

test('kill-active holds the lock during its round, and not after it has been killed', async () => {
  const child = await started('lab/bin/halab', ['kill-active', '--rounds', '9'], 'start writing');
  await expect(takeRunLock(opened(), 'a test', { waitMs: 0 })).rejects.toMatchObject({
    code: 'LOCKED',
    message: expect.stringContaining(`process ${child.pid} is running kill-active`),
  });
  child.kill('SIGKILL');
  await once(child, 'exit');
  await (await takeRunLock(opened(), 'a test', { waitMs: 0 })).release();
});

test('two runs in one process, as in the dashboard, take turns too', async () => {
  const first = await takeRunLock(opened(), 'kill-active');
  const notices: string[] = [];
  const notice = (text: string): void => {
    notices.push(text);
    void first.release();
  };
  await (await takeRunLock(opened(), 'kill-active', { notice })).release();
  expect(notices).toEqual([expect.stringContaining('which is running kill-active')]);
});
