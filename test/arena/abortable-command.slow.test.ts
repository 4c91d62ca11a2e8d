/** Which processes an aborted command takes with it. */
import { expect, onTestFinished, test } from 'vitest';
import { runAbortable } from '../../src/arena/abortable-command.js';
import { send } from '../../src/cluster/process/control.js';
import { processFacts } from '../../src/cluster/process/processes.js';

// Without SHLVL, a bash whose input is a socket reads ~/.bashrc.
const env = { PATH: process.env.PATH, SHLVL: '1', HALAB_DIR: '/no/lab' };
const isAlive = (pid) => processFacts(pid) !== undefined;
const SLEEPER = `/bin/sh -c 'echo $$; exec /bin/sleep 60'`;

async function start(line) {
  const kill = new AbortController();
  let result: ReturnType<typeof runAbortable>;
  const pid = await new Promise((resolve) => {
    result = runAbortable(['bash', '-c', line], env, {
      signal: kill.signal,
      onOutput: (text) => resolve(Number(text)),
    });
  });
  onTestFinished(() => void (isAlive(pid) && send(pid, 'SIGKILL')));
  expect(isAlive(pid)).toBe(true);
  return { pid, result, kill };
}

test('a running command is killed with its child', async () => {
  const { pid, result, kill } = await start(`trap '' TERM; ${SLEEPER}; true`);
  kill.abort();
  await expect.poll(() => isAlive(pid)).toBe(false);
  expect(await result).toMatchObject({ exitCode: 137, stdout: String(pid) });
});

test.each([
  ['without its environment', `env -i ${SLEEPER} &`],
  ['in another process group', `set -m; ${SLEEPER} &`],
])('a background process %s is found and killed', async (_, line) => {
  const { pid, result, kill } = await start(line);
  expect((await result).hasBackgroundProcesses()).toBe(true);
  kill.abort();
  await expect.poll(() => isAlive(pid)).toBe(false);
});

test('a role that the command started is not one of its processes', async () => {
  const { result } = await start(`set -m; HALAB_ID=nn1 ${SLEEPER} &`);
  expect((await result).hasBackgroundProcesses()).toBe(false);
});
