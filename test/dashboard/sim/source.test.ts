/** The time controls of a simulation, and what its screen and its picture show. */
import { expect, test } from 'vitest';
import { runScreen } from '../../../src/dashboard/screen.js';
import { pictureOf } from '../../../src/dashboard/sim/picture.js';
import { checkActions } from '../../../src/dashboard/sim/script.js';
import { simServices } from '../../../src/dashboard/sim/services.js';
import type { SimSource } from '../../../src/dashboard/sim/source.js';
import { plainText } from '../../../src/dashboard/text.js';
import { open, perform, play, run, screenOf, wait } from './session.js';

test('a frozen NameNode: skip, step back, undo, and act differently', async () => {
  const source = await open();
  await run(source, 'pause active');
  expect(screenOf(source)).toMatch(/^SIMULATED 0:01\.001 1x paused .*nn1 NOT ANSWERING/);
  await play(source, 'skip');
  const promotedMs = source.time.atMs;
  expect(screenOf(source)).toMatch(/^SIMULATED 1:1\d\.\d+ .*nn1 STALE {2}● nn2 ACTIVE/);
  await play(source, 'back', 'back');
  expect(screenOf(source)).not.toContain('nn2 ACTIVE');
  await play(source, 'forward', 'forward');
  expect(source.time.atMs).toBe(promotedMs);

  await play(source, 'start');
  expect(screenOf(source)).toContain('1 action ahead: x drop');
  await run(source, 'kill jn1');
  expect(source.actions).toEqual([{ atMs: 1001, command: ['kill', 'jn1'] }]);
  expect(source.time.endMs).toBe(1001);
  await play(source, 'undo');
  expect(source.actions).toEqual([]);
  expect(screenOf(source)).toMatch(/^SIMULATED 0:01\.000 .*● nn1 ACTIVE\nReadiness {2}ready/);
});

test.for([
  ['kill active', 'NO_SUCH_ROLE_NOW', false],
  ['net cut m1 m9', 'UNKNOWN_TARGET', false],
  ['kill nn2 --power-loss', 'USAGE', false],
  ['kill nn1', 'NOT_RUNNING', true],
  ['heal f9', 'NOT_FOUND', true],
  ['disk wipe jn1', 'ALREADY_RUNNING', true],
] as const)('`%s` is refused, and leaves the run and its later actions', async ([line, code, isRepeated]) => {
  const actions = [
    ['kill', 'nn1'],
    ['kill', 'jn2'],
  ].map((command, index) => ({ atMs: 2000 + index * 11, command }));
  let kills = 0;
  const onEvent = ({ type }) => {
    if (type === 'RoleKilled') kills++;
  };
  const source = await open({ actions, isWriting: true, onEvent });
  await source.seek(3000);
  const end = source.digest();
  await source.seek(2010.5);
  const state = () => [source.actions, source.time, source.digest(), screenOf(source)];
  const [before, killsBefore] = [state(), kills];
  expect(await run(source, line)).toMatchObject({ code });
  expect(state()).toEqual(before);
  expect(kills > killsBefore).toBe(isRepeated);
  await play(source, 'end');
  expect(source.digest()).toBe(end);
});

test('a listener that ignores rewinds gets each event once, although a command was refused', async () => {
  const eventsOf = async (lines) => {
    const events = [];
    let source: SimSource | undefined;
    source = await open({ onEvent: (event) => source && source.time.rewound === undefined && events.push(event) });
    await perform(source, lines);
    await source.seek(3000);
    return events;
  };
  expect(await eventsOf(['kill nn1', 'kill nn1'])).toEqual(await eventsOf(['kill nn1']));
});

test('a command that fails after it has done something is an action', async () => {
  const source = await open();
  await run(source, 'kill jn1');
  expect(await run(source, 'disk wipe jn1 jn2')).toMatchObject({ code: 'ALREADY_RUNNING' });
  expect((await run(source, 'haadmin -failover nn1 nn9')).exitCode).not.toBe(0);
  expect(source.actions.map(({ command }) => command[0])).toEqual(['kill', 'disk', 'haadmin']);
});

test('the last frame before a pause shows the time at which the run stopped', async () => {
  // Each slice ends after a few steps, and most get no frame.
  let nowMs = 0;
  const clock = { nowMs: () => (nowMs += 4), after: () => ({ cancel() {} }) };
  const source = await open({ clock, speed: Infinity, isWriting: true });
  let shownMs = 0;
  source.start(() => (shownMs = source.time.atMs));
  for (let round = 0; round < 5; round++) {
    source.play('toggle');
    for (let turn = 0; turn < 7; turn++) await new Promise(setImmediate);
    source.pause();
    await source.arrived();
    expect(shownMs).toBe(source.time.atMs);
  }
});

test('the header keeps the label, the time and the speed on a small screen', async () => {
  const source = await open({ profile: 'fast' });
  await perform(source, ['pause active', 6000, 'writer start', 500]);
  source.setSpeed(0.001);
  expect(screenOf(source, 'Overview', { width: 40, height: 10 })).toMatch(/^SIM 0:07\.502 0\.001x paused/);
});

test('the loop runs on a painter and a clock that it is given, and virtual time follows the speed', async () => {
  const timers = new Set();
  let [nowMs, screen, listener] = [0, '', undefined];
  const clock = {
    nowMs: () => nowMs,
    after(delayMs, callback) {
      const timer = { atMs: nowMs + delayMs, callback, cancel: () => timers.delete(timer) };
      timers.add(timer);
      return timer;
    },
  };
  const source = await open({ clock, paused: false });
  const elapse = async (ms) => {
    await source.arrived();
    await expect.poll(() => timers.size, { interval: 1 }).toBe(source.time.paused ? 1 : 2);
    nowMs += ms;
    for (const timer of [...timers]) if (timer.atMs <= nowMs && timer.cancel()) timer.callback();
  };
  const closed = new AbortController();
  const painter = {
    size: () => ({ width: 80, height: 24 }),
    paint: (lines) => (screen = lines.map(plainText).join('\n')),
    close() {},
  };
  const openPainter = async (given) => {
    listener = given;
    return painter;
  };
  const left = runScreen(source, simServices(source), { openPainter, clock, canQuit: false, signal: closed.signal });
  const shows = (text) => expect.poll(() => screen, { interval: 1 }).toContain(text);
  await shows('0:01.000 1x');
  await elapse(200);
  await shows('0:01.200 1x');
  for (const key of ['q', 'escape', '-', '-', '-']) listener.onKey(key);
  await elapse(200);
  await shows('0:01.202 0.01x');
  expect(screen).not.toContain('quit');
  listener.onKey('space');
  await elapse(2000);
  await shows('0:01.202 0.01x paused');
  closed.abort();
  await left;
});

test('the picture has the lock, the epochs, broken links and named messages', async () => {
  const source = await open({ messages: true });
  await perform(source, ['net cut m3 m2', 'kill nn1']);
  await play(source, 'skip');
  const picture = JSON.parse(JSON.stringify(pictureOf(source)));
  const roles = Object.fromEntries(picture.hosts.flatMap((host) => host.roles.map((role) => [role.id, role])));
  expect(picture).toMatchObject({ active: 'nn2', lock: { zkfc: 'zkfc2', nameNode: 'nn2' } });
  expect(picture.links).toMatchObject([{ id: 'f1', type: 'cut', from: ['m3'], to: ['m2'], oneWay: false }]);
  expect(roles).toMatchObject({
    nn1: { process: 'dead' },
    nn2: { state: 'active', epoch: '2' },
    zkfc2: { holdsLock: true },
    jn2: { epoch: '2' },
    jn3: { epoch: '1' },
  });
  expect(picture.messages).toEqual(
    expect.arrayContaining(
      [
        { from: 'zk3', to: 'zk1', protocol: 'zab', label: 'PROPOSAL', blocked: false },
        { from: 'zk3', to: 'zk2', label: 'PROPOSAL', blocked: true },
        { from: 'zkfc2', protocol: 'zookeeper', label: 'create', heartbeat: false },
        { from: 'nn2', to: 'jn1', protocol: 'rpc', label: 'newEpoch' },
        { from: 'zkfc2', to: 'nn2', label: 'monitorHealth', heartbeat: true },
      ].map((message) => expect.objectContaining(message)),
    ),
  );
  await wait(source, 20_000);
  expect(source.messages).toHaveLength(200);
});

test.each([
  [{}, /a list of at most 1000/],
  [Array(1001).fill({ atMs: 1, command: ['heal'] }), /a list of at most 1000/],
  [[null], /Action 1: expected a time/],
  [[{ atMs: 1.5, command: ['heal'] }], /expected a time/],
  [[{ atMs: 1e12, command: ['heal'] }], /expected a time/],
  [[5, 4].map((atMs) => ({ atMs, command: ['heal'] })), /Action 2: expected a time from 5/],
  [[{ atMs: 1, command: 'heal' }], /expected 1 to 64 words/],
  [[{ atMs: 1, command: ['x'.repeat(1001)] }], /expected 1 to 64 words/],
])('an invalid list of actions is refused (%#)', (actions, message) => {
  expect(() => checkActions(actions)).toThrow(message);
});

test('in a paused simulation, heal answers at once and reports its result later', async () => {
  const source = await open({ profile: 'fast' });
  const services = simServices(source);
  expect(await services.run(['heal'])).toEqual({ ok: true, output: 'Nothing to heal.' });
  expect(await services.run(['heal', 'f9'])).toMatchObject({ ok: false });
  await perform(source, ['pause active', 10_000]);
  expect(await services.run(['heal'])).toEqual({ ok: true, output: 'it finishes as time passes' });
  await wait(source, 10_000);
  expect(screenOf(source)).toMatch(/ready: nn1 can take over[\s\S]*heal: nn1 exited and was started again/);
});
