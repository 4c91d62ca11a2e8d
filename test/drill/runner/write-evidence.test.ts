/** Which acknowledgements prove that a writer is served. */
import { describe, expect, test } from 'vitest';
import { WriteEvidence } from '../../../src/drill/runner/write-evidence.js';
import { FakeArena } from './fake-arena.js';

/** Returns the answer to `ask`, which is called at 0 ms, and its time. Operations end at `atMs`, or else before it. */
async function answerOf(ask, operations, pauseMs = 0) {
  const { clock } = new FakeArena();
  const evidence = new WriteEvidence(clock, pauseMs);
  for (const { atMs, ...fact } of operations) {
    const add = () => evidence.add({ outcome: 'acknowledged', retries: 0, tookMs: 1, ...fact }, clock.wallMs());
    if (atMs === undefined) add();
    else clock.after(atMs, add);
  }
  return [await clock.until(ask(evidence)), clock.nowMs()];
}

describe('nextWrite', () => {
  test.each([
    ['accepts a write that was issued after the call', { tookMs: 9, by: 'nn1' }, undefined, 10],
    ['accepts a write whose server is not known', {}, undefined, 10],
    ['accepts a write that was retried', { retries: 2 }, undefined, 10],
    ['accepts a write of another server than the excluded one', { by: 'nn2' }, 'nn1', 10],
    ['ignores a write of the excluded server', { by: 'nn1' }, 'nn1', 50],
    ['ignores a write that was already in flight', { tookMs: 11 }, undefined, 50],
    ['ignores a write that was issued in the same millisecond', { tookMs: 10 }, undefined, 50],
    ['ignores a write that failed', { outcome: 'failed' }, undefined, 50],
  ])('%s', async (_, first, except, atMs) => {
    const operations = [
      { atMs: 10, ...first },
      { atMs: 50, by: 'nn2' },
    ];
    expect(await answerOf((evidence) => evidence.nextWrite(except), operations)).toEqual([true, atMs]);
  });
});

test.each([
  ['is true at the next acknowledgement', [{ atMs: 990 }], 0, [true, 990]],
  ['is false after a second without one', [{}, { tookMs: 0 }], 0, [false, 1000]],
  ["allows for three of the writer's pauses", [], 200, [false, 1600]],
  ['allows for three times the latest latency', [{ tookMs: 900 }, { tookMs: 400 }], 200, [false, 2800]],
  ['does not take an outage for latency', [{ tookMs: 100 }, { tookMs: 9000, retries: 1 }], 0, [false, 1300]],
])('isServed %s', async (_, operations, pauseMs, expected) => {
  expect(await answerOf((evidence) => evidence.isServed(), operations, pauseMs)).toEqual(expected);
});
