/** A recorded run at any of its moments, forwards and backwards. */
import { describe, expect, test } from 'vitest';
import { renderFrame } from '../../src/dashboard/frame.js';
import { initialState, update, type DashboardState } from '../../src/dashboard/model.js';
import { Replay } from '../../src/dashboard/replay.js';
import { played, replayLines, replayPicture } from '../../src/dashboard/replay-screen.js';
import { plainText } from '../../src/dashboard/text.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { hostile, killActive, storm } from '../report/samples.js';

process.env['TZ'] = 'UTC';

const { result, entries } = killActive;
const replay = new Replay(result, entries);
const start = (): DashboardState =>
  replay.at(
    {
      ...initialState(replay.fromMs),
      replay: { run: result.id, fromMs: replay.fromMs, toMs: replay.toMs, paused: true, speed: 1 },
    },
    replay.fromMs,
  );
const killedMs = result.startedAtMs + result.failovers[0]!.beganMs;

const stateOf = (state: DashboardState, id: string): string | undefined => {
  const role = rolesOf(state.status!).find((each) => each.id === id) as
    | { state?: string; haState?: string }
    | undefined;
  return role?.state === 'running' ? role.haState : role?.state;
};

describe('a moment of a run', () => {
  test('before, in and after the failover', () => {
    const { from, to } = result.failovers[0]!;
    const before = replay.at(start(), killedMs - 1);
    expect(before.status).toMatchObject({ active: from, lockHolder: { id: from }, faults: [] });
    const during = replay.at(start(), killedMs + 100);
    expect(during.status).toMatchObject({ active: undefined, breadcrumb: from });
    expect(stateOf(during, from!)).toBe('dead');
    const after = replay.at(start(), replay.toMs);
    expect(after.status).toMatchObject({ active: to, lockHolder: { id: to }, breadcrumb: to });
    expect(stateOf(after, from!)).toBe('STANDBY');
    expect(after.drill).toMatchObject({ verdict: 'passed', steps: [{ phase: 'done' }, { phase: 'done' }] });
    expect(before.drill!.verdict).toBeUndefined();
  });

  test('is the same whichever way it is come to; what the user chose stays', () => {
    const selected = { ...start(), selected: 'nn2', scroll: 3, showDetail: true };
    const there = replay.at(selected, killedMs);
    expect(replay.at(replay.at(selected, replay.toMs), killedMs)).toEqual(there);
    expect(there).toMatchObject({ selected: 'nn2', scroll: 3, showDetail: true });
  });

  test('the faults in force then', () => {
    const made = new Replay(hostile.result, hostile.entries);
    const faultsAt = (ms: number): unknown =>
      made.at(initialState(0), hostile.result.startedAtMs + ms).status!.faults.map(({ id }) => id);
    expect([19_000, 20_500, 30_000, 50_000].map(faultsAt)).toEqual([[], ['f1'], ['f1', 'f2'], ['f2']]);
  });

  test('the screen', async () => {
    const text = renderFrame(replay.at(start(), killedMs + 200), { width: 120, height: 40 })
      .map((line) => plainText(line).trimEnd())
      .join('\n');
    await expect(text).toMatchFileSnapshot('replay.screen.txt');
  });
});

describe('keys of a replay', () => {
  test('steps go from one thing that happened to the next, and back again', () => {
    let state = start();
    const moments = [state.nowMs];
    while (state.nowMs < replay.toMs) {
      state = played(replay, result.id, state, 'forward');
      expect(state.nowMs).toBeGreaterThan(moments.at(-1)!);
      moments.push(state.nowMs);
    }
    expect(moments).toContain(killedMs);
    for (const moment of moments.slice(0, -1).reverse()) {
      state = played(replay, result.id, state, 'back');
      expect(state.nowMs).toBe(moment);
    }
    expect(played(replay, result.id, state, 'back').nowMs).toBe(replay.fromMs);
  });

  test('space stops and goes on, at the end it begins anew; the speed has bounds', () => {
    const going = played(replay, result.id, start(), 'toggle');
    expect(going.replay!.paused).toBe(false);
    expect(played(replay, result.id, going, 'toggle').replay!.paused).toBe(true);
    const ended = played(replay, result.id, replay.at(start(), replay.toMs), 'toggle');
    expect([ended.nowMs, ended.replay!.paused]).toEqual([replay.fromMs, false]);
    let state = start();
    for (let n = 0; n < 20; n++) state = played(replay, result.id, state, 'faster');
    expect(state.replay!.speed).toBe(64);
    for (let n = 0; n < 20; n++) state = played(replay, result.id, state, 'slower');
    expect(state.replay!.speed).toBe(0.0625);
  });

  test('nothing can be done to it; life has no keys to play with', () => {
    const tried = update(start(), { type: 'key', key: 'k' });
    expect(tried.effects).toEqual([]);
    expect(tried.state.message!.text).toContain('this is over');
    expect(update(start(), { type: 'key', key: 'space' }).effects).toEqual([{ type: 'play', play: 'toggle' }]);
    expect(update(initialState(0), { type: 'key', key: 'space' }).effects).toEqual([]);
  });
});

test('without a terminal: lines, or a picture', () => {
  expect(replayLines(killActive)[1]).toMatch(/^active nn\d {3}lock holder nn\d session 0x/);
  for (const sample of [killActive, storm, hostile])
    expect(replayPicture(sample, { width: 120, height: 40 })).toContain(`replay of ${sample.result.id}`);
});
