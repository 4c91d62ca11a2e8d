/** A simulation is a function of its seed and its actions, and of nothing that the user does to look at it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pictureOf } from '../../../src/dashboard/sim/picture.js';
import { SPEEDS } from '../../../src/dashboard/sim/source.js';
import { VIEWS } from '../../../src/dashboard/state.js';
import { anyCommand, open, play, screenOf } from './session.js';

const numRuns = Number(process.env.SIM_DASH_RUNS ?? 4);
const END_MS = 12_000;
const SIZE = { width: 120, height: 40 };
const seeds = fc.nat(10_000);

/** A clock whose readings jump by these steps, so that slices end at arbitrary events. Its timers are due at once. */
function jumpingClock(steps) {
  let [nowMs, count] = [0, 0];
  return {
    nowMs: () => (nowMs += steps[count++ % steps.length]),
    after(_, callback) {
      const timer = setImmediate(callback);
      return { cancel: () => clearImmediate(timer) };
    },
  };
}

const disturbances = fc.array(
  fc.oneof(
    fc.record({ command: anyCommand }),
    fc.record({ command: anyCommand }),
    fc.record({ speed: fc.constantFrom(...SPEEDS), frames: fc.integer({ min: 1, max: 8 }) }),
    fc.record({ byMs: fc.double({ min: -1000, max: 3000, noNaN: true }) }),
    fc.record({ view: fc.constantFrom(...VIEWS) }),
    fc.record({ query: fc.constantFrom('status', 'check') }),
  ),
  { minLength: 10, maxLength: 16 },
);

const screensOf = (source) => VIEWS.map((view) => screenOf(source, view, SIZE));

test('the same seed and actions give the same events, however the time was sliced', async () => {
  const jumps = fc.array(fc.integer({ min: 1, max: 12 }), { minLength: 1, maxLength: 5 });
  const property = fc.property(seeds, disturbances, jumps, async (seed, steps, clockSteps) => {
    const sliced = await open({ seed, profile: 'fast', clock: jumpingClock(clockSteps), messages: true });
    let onFrame = () => {};
    sliced.start(() => onFrame());
    for (const { command, speed, frames, byMs, view, query } of steps) {
      if (command) void sliced.run(command);
      if (byMs !== undefined) await sliced.seek(sliced.time.atMs + byMs);
      if (view) screenOf(sliced, view);
      if (query) await sliced.run([query]);
      if (speed) {
        sliced.setSpeed(speed);
        sliced.play('toggle');
        for (let frame = 0; frame < frames; frame++) await new Promise((resolve) => (onFrame = resolve));
        sliced.pause();
      }
      await sliced.arrived();
      pictureOf(sliced);
    }
    const endMs = Math.ceil(sliced.time.endMs) + 3000;
    await sliced.seek(endMs);
    sliced.setSpeed(1);

    const straight = await open({ seed, profile: 'fast', actions: JSON.parse(JSON.stringify(sliced.actions)) });
    await straight.seek(endMs);
    // The digest covers the time of every step of the simulator, and every field of every event.
    expect(sliced.digest()).toBe(straight.digest());
    expect(screensOf(sliced)).toEqual(screensOf(straight));
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
}, 600_000);

test('a rewind restores the screen of every view, and the run then repeats itself', async () => {
  const times = fc.integer({ min: 1001, max: END_MS });
  const scripts = fc
    .array(fc.record({ atMs: times, command: anyCommand }), { minLength: 2, maxLength: 5 })
    .map((actions) => actions.toSorted((a, b) => a.atMs - b.atMs));
  const property = fc.property(seeds, scripts, fc.nat(4), async (seed, actions, eventCount) => {
    const source = await open({ seed, profile: 'fast', actions, messages: true });
    await source.seek(actions[0].atMs);
    // Stepping stops between two whole milliseconds.
    for (let count = 0; count < eventCount && source.time.atMs < END_MS; count++) {
      source.play('forward');
      await Promise.race([source.arrived(), new Promise((resolve) => setTimeout(resolve, 100))]);
      source.pause();
      await source.arrived();
    }
    const { atMs } = source.time;
    const state = () => ({ screens: screensOf(source), digest: source.digest(), hosts: pictureOf(source).hosts });
    const before = state();
    await source.seek(Math.max(END_MS, atMs) + 1000);
    const after = state();
    expect(after.digest).not.toBe(before.digest);
    await source.seek(atMs);
    expect(state()).toEqual(before);
    await play(source, 'end');
    expect(state()).toEqual(after);
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
}, 600_000);

test('another seed gives another run', async () => {
  const [one, other] = [await open({ seed: 1 }), await open({ seed: 2 })];
  expect(one.digest()).not.toBe(other.digest());
});
