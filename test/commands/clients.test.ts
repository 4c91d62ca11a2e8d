/** The commands for a client's tests, in a simulation: `status --wait`, and `client` as a target. */
import { expect, test, vi } from 'vitest';
import type { Perform } from '../../src/commands/command.js';
import { addStatusCommands } from '../../src/commands/definitions/status.js';
import { newProgram } from '../../src/commands/program.js';
import { open, perform, run } from '../dashboard/sim/session.js';

const fast = () => open({ profile: 'fast' });

test('status --wait returns when the new active acknowledges a write, and leaves the namespace as it was', async () => {
  const source = await fast();
  const listing = async () =>
    (await run(source, 'hdfs dfs -stat %Y,%X,%a /')).output + (await run(source, 'hdfs dfs -count /')).output;
  const before = await listing();
  expect(before).toMatch(/^\d+,\d+,755/);
  await perform(source, [2000, 'pause nn1']);
  const { exitCode, output } = await run(source, 'status --wait');
  expect([exitCode, output.split('\n').at(-1)]).toEqual([0, 'nn2 acknowledged a write']);
  await run(source, 'kill nn1');
  expect(await listing()).toBe(before);
});

test.for([
  ['is frozen', ['pause nn1 zkfc1 zkfc2'], /nn1: no answer/],
  ['is in safe mode', ['hold safe-mode'], /nn1: .*safe mode/],
  ['has no journal quorum', ['net cut nn1 journalnode', 'pause zkfc2'], /nn1: /],
  ['does not exist', ['hold no-active'], /nn1: .*standby/],
] as const)('status --wait exits with 1 if the active %s', async ([, steps, reason]) => {
  const source = await fast();
  await perform(source, steps);
  const { exitCode, output } = await run(source, 'status --wait 2s');
  expect(exitCode).toBe(1);
  expect(output).toContain('No NameNode accepted a write within 2000 ms.');
  expect(output).toMatch(reason);
  expect(output).not.toContain('acknowledged a write');
});

test('status --wait refuses a real cluster before its implementation is loaded', async () => {
  const load = vi.fn();
  const perform = vi.fn<Perform>();
  const halab = newProgram(perform, {});
  addStatusCommands(halab, { status: load, check: load });
  halab.parse(['status', '--wait', '--cluster', '/conf'], { from: 'user' });
  await expect(perform.mock.calls[0][0]()).rejects.toMatchObject({
    code: 'USAGE',
    message: expect.stringContaining('never writes to a real cluster'),
  });
  expect(load).not.toHaveBeenCalled();
});

test('a fault against client stops clients, but neither the roles nor the probes', async () => {
  const source = await fast();
  const list = async () => (await run(source, 'hdfs dfs -Ddfs.client.failover.max.attempts=1 -ls /')).exitCode;
  await perform(source, ['net refuse namenode --from client', 'net isolate client', 10_000]);
  const { exitCode, output } = await run(source, 'status --wait 2s');
  expect([exitCode, output.split('\n').at(-1)]).toEqual([0, 'nn1 acknowledged a write']);
  expect(output).toContain('clients cannot');
  expect(output).not.toContain('unreachable');
  await run(source, 'heal f2');
  expect(await list()).toBe(1);
  await run(source, 'heal');
  expect(await list()).toBe(0);
});

test.for([
  ['net cut client client', 'no traffic between clients'],
  ['net unresolve m1 --from client', "clients do not use the lab's name resolution"],
  ['net refuse client', 'no role connects to a client'],
  ['disk full client', 'only network faults apply to clients'],
  ['kill client', 'client is not a process or a host'],
])('%s is refused', async ([line, reason]) => {
  const { exitCode, output } = await run(await fast(), line);
  expect(exitCode).not.toBe(0);
  expect(output).toContain(reason);
});
