/** The key that runs the Next step, on a simulated cluster. */
import { expect, test } from 'vitest';
import { readinessOf } from '../../src/dashboard/readiness.js';
import { Keyboard } from './keyboard.js';
import { open, perform, run, wait } from './sim/session.js';

async function after(...steps) {
  const source = await open({ profile: 'fast' });
  await perform(source, [...steps, 2000]);
  return { source, keys: new Keyboard(source.scene('Overview')) };
}

test('n repairs two faults step by step, and shows each whole command before it runs', async () => {
  const { source, keys } = await after('kill jn3 nn2', 'disk wipe nn2');
  for (const line of ['start jn3', 'shell m2 -- hdfs namenode -bootstrapStandby -nonInteractive', 'start nn2']) {
    expect(keys.text).toContain('n next');
    expect(keys.press('n')).toEqual([]);
    expect(keys.rows).toHaveLength(24);
    expect(keys.rows.join(' ')).toMatch(new RegExp(`Esc cancels +\\w.*\\. Press n again to run: halab ${line} k kill`));
    expect(keys.press('n')).toEqual([{ type: 'run', command: line.split(' ') }]);
    expect((await run(source, line)).exitCode).toBe(0);
    await wait(source, 2000);
    keys.state.scene = source.scene('Overview');
  }
});

test("n offers the panel's step, also where check prints another", async () => {
  const { keys } = await after('kill jn3');
  readinessOf(keys.state.scene).next = { nextStep: 'End the faults.', command: 'heal' };
  expect(keys.text).toMatch(/Next: .*:start jn3/);
  expect(keys.press('n n')).toEqual([{ type: 'run', command: ['start', 'jn3'] }]);
});

test("without a step in the panel, n takes check's, and opens a log at once", async () => {
  const { keys } = await after();
  readinessOf(keys.state.scene).next = { nextStep: 'Look for the reason.', command: 'logs nn2' };
  expect(keys.press('n')).toEqual([]);
  expect(keys.state).toMatchObject({ view: 'Logs', logFilter: { role: 'nn2' } });
});

test('a step does not run if it was cancelled or has changed, or on a cluster that is only read', async () => {
  const { source, keys } = await after('kill jn3');
  const { scene } = keys.state;
  expect(keys.press('n escape n down n')).toEqual([]);
  await perform(source, ['kill jn2', 3000]);
  keys.state.scene = source.scene('Overview');
  expect(keys.press('n')).toEqual([]);
  expect(keys.text).toContain('The next step has changed, so nothing was run.');
  expect(keys.press('n n')).toEqual([{ type: 'run', command: expect.arrayContaining(['start', 'jn2', 'jn3']) }]);
  for (const [mode, message] of [
    [{ watched: { endpoints: [], pollMs: 1000 } }, 'This cluster is watched read-only.'],
    [{ replay: { failovers: [] } }, 'A recording cannot be changed.'],
  ]) {
    const reader = new Keyboard({ ...scene, sim: undefined, ...mode });
    expect(reader.press('! n n')).toEqual([]);
    expect(reader.state.message.text).toBe(message);
  }
});

test.each([
  [[], 'There is no next step to run.'],
  [['hdfs dfs -mkdir /a', 'kill nn1 nn2', 'disk wipe nn1 nn2'], 'The next step has no command: A person must decide'],
])('after %j, n says why it runs nothing', async (steps, message) => {
  const { keys } = await after(...steps);
  expect(keys.press('n n')).toEqual([]);
  expect(keys.text).toContain(message);
  expect(keys.text).not.toContain('n next');
});
