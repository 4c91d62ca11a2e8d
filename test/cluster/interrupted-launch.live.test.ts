/** A command is killed after it has started a role, and before it has written the role's pid file. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import { labEnvironmentOf } from '../../src/cluster/process/process-environment.js';
import { cleanEnvironment, LabFixture, masters, root } from './lab-fixture.js';

const lab = new LabFixture();
beforeAll(async () => {
  expect((await lab.halab('up', masters)).code).toBe(0);
});
afterAll(() => lab.end());

const processesOfJn1 = (): readonly number[] =>
  strayProcesses(lab.dir).filter((pid) => labEnvironmentOf(pid)?.HALAB_ID === 'jn1');

/** A named pipe in the place of the first file that is written holds the command at that point. */
async function interrupt(...args: readonly string[]): Promise<void> {
  expect((await lab.halab('stop', 'jn1')).code).toBe(0);
  const pipe = join(lab.dir, 'pids', '.jn1.pid.birth');
  execFileSync('mkfifo', [pipe]);
  const env = cleanEnvironment();
  const command = spawn(join(root, 'lab/bin/halab'), [...args, '--dir', lab.dir], { env, stdio: 'ignore' });
  const exit = once(command, 'exit');
  try {
    await expect.poll(processesOfJn1).toHaveLength(1);
  } finally {
    command.kill('SIGKILL');
    await exit;
    rmSync(pipe, { force: true });
  }
}

test('the guard of up kills the process', async () => {
  await interrupt('up');
  await expect.poll(processesOfJn1).toEqual([]);
});

test.for([['up'], ['start', 'jn1'], ['shell', 'm1', '-c', 'hdfs --daemon start journalnode']])(
  'the next %s replaces the process',
  async (args) => {
    await interrupt('start', 'jn1');
    const [left] = processesOfJn1();
    expect(await lab.halab(...args)).toMatchObject({ code: 0 });
    expect(processesOfJn1()).toHaveLength(1);
    expect(processesOfJn1()).not.toContain(left);
  },
);
