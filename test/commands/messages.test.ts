/** What the shared commands print, on a simulated cluster. */
import { describe, expect, test } from 'vitest';
import { findDrill } from '../../src/api/drills.js';
import { program } from '../../src/cli/program.js';
import { resultLine } from '../../src/dashboard/commands.js';
import { runScreen } from '../../src/dashboard/screen.js';
import { simServices } from '../../src/dashboard/sim/services.js';
import { plainText } from '../../src/dashboard/text.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { open, perform, run, wait } from '../dashboard/sim/session.js';

const outputOf = async (source, line) => (await run(source, line)).output;
const stateOf = (source, id) => rolesOf(source.scene('Overview').history.status).find((role) => role.id === id);

test.each(['nn2 --hadoop 3.4.3', 'zk1 --zookeeper 3.9.7'])('the simulator refuses restart %s', async (words) => {
  const source = await open();
  expect(await outputOf(source, `restart ${words}`)).toContain('cannot be upgraded');
  expect(stateOf(source, words.split(' ')[0])).toMatchObject({ state: 'running', answers: true });
});

describe('heal', () => {
  test.for([
    ['fast', 'pause nn1', 10_000, 'heal'],
    ['production', 'pause nn1', 80_000, 'heal'],
    ['production', 'pause m1', 30_000, 'heal'],
    ['production', 'net isolate m1', 70_000, 'heal'],
    ['production', 'net isolate m1', 70_000, 'heal f1'],
  ])('brings the standby back: %s, %s, %i ms, %s', async ([profile, fault, ms, line]) => {
    const source = await open({ profile });
    await perform(source, [fault, ms]);
    expect(stateOf(source, 'nn2').haState).toBe('ACTIVE');
    expect(await outputOf(source, line)).toMatch(/\nnn1 exited and was started again$/);
    await wait(source, 60_000);
    expect(stateOf(source, 'nn1')).toMatchObject({ state: 'running', haState: 'STANDBY' });
  });

  test('takes no virtual time on a healthy cluster', async () => {
    const source = await open();
    expect(await source.run(['heal'])).toEqual({ exitCode: 0, output: 'Nothing to heal.' });
  });

  test('names what remains, and the commands that it names repair it', async () => {
    const source = await open({ profile: 'fast' });
    await perform(source, ['stop jn3', 'kill dn1', 'net cut dn2 dn3']);
    const output = await outputOf(source, 'heal f1');
    const remaining = 'Remaining: dn1 is down (run `:heal`); jn3 is stopped (run `:start jn3`)';
    expect(resultLine(['heal'], output)).toBe(remaining);
    await perform(source, ['heal', 'start jn3', 2000]);
    expect(await outputOf(source, 'heal')).toBe('Nothing to heal.');
    await run(source, 'down');
    expect(JSON.parse(await outputOf(source, 'heal --json')).remaining).toMatchObject([{ command: 'up' }]);
    await run(source, 'up');
    expect(await outputOf(source, 'heal')).toBe('Nothing to heal.');
  });

  test('in a stored action without --wait, it leaves the replaced active down', async () => {
    const actions = [
      { atMs: 3000, command: ['pause', 'nn1'] },
      { atMs: 13_000, command: ['heal'] },
    ];
    const source = await open({ profile: 'fast', actions });
    await source.seek(30_000);
    expect(stateOf(source, 'nn1').state).toBe('dead');
    await run(source, 'heal');
    expect(source.actions.at(-1).command).toEqual(['heal', '--wait', '30']);
  });
});

test('a process that is already in the requested state is not reported as changed', async () => {
  const source = await open({ profile: 'fast' });
  await perform(source, ['pause dn1', 'stop dn3']);
  expect(await outputOf(source, 'pause datanode')).toBe('dn1 is already paused\ndn2 paused\ndn3 was not running');
  await run(source, 'resume dn1');
  expect(await run(source, 'resume dn1 dn2')).toEqual({ exitCode: 0, output: 'dn1 was not paused\ndn2 resumed' });
  expect(await run(source, 'stop dn2 dn3')).toEqual({ exitCode: 0, output: 'dn2 stopped\ndn3 was not running' });
});

test('usage errors suggest what was meant', async () => {
  const source = await open({ profile: 'fast' });
  expect(await outputOf(source, 'start')).toContain('`halab up`');
  expect(await outputOf(source, 'stop')).toContain('`halab down`');
  expect(await outputOf(source, 'kill actve')).toContain('did you mean active?');
  expect(await outputOf(source, 'kill nn9')).not.toContain('did you mean');
  expect(() => findDrill('zombie')).toThrow(/did you mean .*zombie-wakes/);
});

test('the help begins with the first commands of a new user', () => {
  const commands = program()
    .helpInformation()
    .match(/^ {2}\S+( \S+)?/gm);
  expect(commands.slice(0, 5).join('')).toBe('  halab up  halab dash  halab haadmin  halab kill-active  halab learn');
});

test("the dashboard shows each of haadmin's rows as soon as it is known, and what heal leaves", async () => {
  const source = await open();
  await perform(source, ['net isolate m2', 'stop dn3']);
  let [screen, listener] = ['', undefined];
  const paint = (lines) => (screen = lines.map(plainText).join('\n'));
  const openPainter = async (given) => {
    listener = given;
    return { size: () => ({ width: 80, height: 24 }), paint, close() {} };
  };
  const closed = new AbortController();
  const left = runScreen(source, simServices(source), { openPainter, signal: closed.signal });
  const after = async (keys, ms, pattern) => {
    for (const key of keys) listener.onKey(key === ' ' ? 'space' : key);
    await source.arrived();
    await wait(source, ms);
    await expect.poll(() => screen, { interval: 10 }).toMatch(pattern);
  };
  await expect.poll(() => screen, { interval: 1 }).not.toBe('');
  await after([...':haadmin -getAllServiceState', 'enter'], 1000, /m1:9000 +active/);
  expect(screen).toMatch(/Running: halab haadmin/);
  await after([], 20_000, /m2:9000 +Failed to connect/);
  await after(['escape', 'h'], 30_000, /heal: Remaining: dn3 is stopped \(run `:start dn3`\)/);
  closed.abort();
  await left;
});
