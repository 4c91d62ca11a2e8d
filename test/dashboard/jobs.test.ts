/** The dashboard's loop around a shell, Ctrl-Z and running commands. terminal.live.test.ts has the real terminal. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { runScreen } from '../../src/dashboard/screen.js';
import { ClusterSource } from '../../src/dashboard/sources/cluster.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { plainText } from '../../src/dashboard/text.js';
import { watcherOf } from '../observe/watched-sim.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { killActive } from '../report/samples.js';
import { Keyboard } from './keyboard.js';
import { open, perform } from './sim/session.js';

const live = { ...new ReplaySource(killActive).scene(), replay: undefined };

/** `calls` lists what the loop has asked for. A job or a command lasts until `end` or `fail`. */
async function dashboard(scene = live, options = {}) {
  const it = { calls: [], screen: '', closed: new AbortController() };
  const lasting = (call) => {
    it.calls.push(call);
    return new Promise((end, fail) => Object.assign(it, { end, fail }));
  };
  const pair = (first, second) => () => {
    it.calls.push(first);
    return () => it.calls.push(second);
  };
  const source = { dir: '/lab', start() {}, scene: () => scene, suspend: pair('suspend source', 'resume source') };
  const jobs = { shell: (host) => lasting(`shell ${host}`), suspend: () => lasting('stop'), running: () => [] };
  const openPainter = async (listener) => {
    it.listener = listener;
    return {
      size: () => ({ width: 80, height: 24 }),
      paint: (lines) => Object.assign(it, { screen: lines.map(plainText).join('\n') }),
      release: pair('release', 'reclaim'),
      close: () => it.calls.push('close'),
    };
  };
  const services = { jobs, run: (command) => lasting(command.join(' ')) };
  it.left = runScreen(source, services, { openPainter, signal: it.closed.signal, ...options });
  it.shows = (text) => expect.poll(() => it.screen, { interval: 1 }).toContain(text);
  it.press = (keys) => keys.split(' ').forEach(it.listener.onKey);
  onTestFinished(() => it.closed.abort());
  await it.shows('Readiness');
  return it;
}

test('a shell has the terminal to itself, and one that cannot start gives it back', async () => {
  const it = await dashboard();
  it.press('end !');
  it.screen = '';
  it.press('h q');
  it.listener.onResize();
  expect(it.screen).toBe('');
  it.fail(new Error('no such lab'));
  await it.shows('no such lab');
  expect(it.calls).toEqual(['release', 'shell m3', 'reclaim']);
});

test('a dashboard that is terminated during a shell does not take the terminal again', async () => {
  const it = await dashboard();
  it.press('home !');
  it.closed.abort();
  it.end(0);
  await it.left;
  expect(it.calls).toEqual(['release', 'shell m1', 'close']);
});

test('Ctrl-Z keeps a half-typed command', async () => {
  const it = await dashboard();
  it.press(': a b C-z');
  await expect.poll(() => it.calls, { interval: 1 }).toContain('stop');
  it.screen = '';
  it.end();
  await it.shows(':ab');
  expect(it.calls).toEqual(['suspend source', 'release', 'stop', 'reclaim', 'resume source']);
});

test('the playground has no shell and no Ctrl-Z, and runs a step once until it has ended', async () => {
  const source = await open({ profile: 'fast' });
  await perform(source, ['kill jn3', 1000]);
  const it = await dashboard(source.scene('Overview'), { canQuit: false });
  it.press('C-z !');
  await it.shows('A simulation has no shell.');
  it.press('n n n n');
  expect(it.calls).toEqual(['start jn3']);
  await it.shows('Already running: halab start jn3');
  it.end({ ok: false, output: 'failed' });
  await it.shows('✕ halab start jn3');
  it.press('n n');
  expect(it.calls).toEqual(['start jn3', 'start jn3']);
});

test('the header has no write rate for a second that was partly suspended', () => {
  const headerAfter = (ms) =>
    new Keyboard({ ...live, writer: { lost: 0 }, suspensions: [{ fromMs: 0, toMs: live.nowMs - ms }] }).rows[0];
  expect(headerAfter(500)).not.toContain('writes/s');
  expect(headerAfter(2000)).toContain('writes/s');
});

test('a recording continues where it was suspended', async () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const source = new ReplaySource(killActive);
  source.start();
  const { nowMs } = source.scene();
  const resume = await source.suspend();
  vi.advanceTimersByTime(60_000);
  resume();
  vi.advanceTimersByTime(10);
  expect(source.scene().nowMs).toBe(nowMs + 10);
});

test("a watched cluster's failover does not last until the dashboard is continued", () =>
  inCase(
    1,
    async ({ arena, pass }) => {
      const source = new ClusterSource(watcherOf(arena), 2000);
      const poll = async () => {
        await source.poll();
        return new Keyboard({ ...source.scene('Overview'), nowMs: arena.clock.wallMs() }).text;
      };
      await poll();
      await arena.kill(await arena.resolve(['active']));
      expect(await poll()).toContain('Failing over');
      const resume = await source.suspend();
      await pass(20_000);
      resume();
      const screen = await poll();
      expect(screen).toMatch(/● nn\d ACTIVE[\s\S]*holds lock/);
      expect(screen).not.toMatch(/about \d+ s/);
    },
    { shape: DEFAULT_SHAPE },
  ));
