/** Which pauses of a simulated writer do not count as an outage. */
import { expect, test } from 'vitest';
import { longestGap } from '../../src/drill/runner/workload.js';
import { Pace } from '../../src/workload/pace.js';

test.for([0, 1, 200])('a rest that is interrupted after %i ms does not hide the wait before it', (restMs) => {
  let nowMs = 20_000;
  const clock = { nowMs: () => nowMs, wallMs: () => nowMs, after: () => ({ cancel() {} }) };
  const pace = new Pace(clock, { lanes: 1, pauseMs: 100, calmMs: 250 });
  void pace.next(true);
  nowMs += restMs;
  pace.stir();
  const acks = [20_000, nowMs + 3];
  expect(longestGap(acks, 0, Infinity, pace.restedMs).lengthMs).toBe(20_000);
  expect(longestGap(acks, 20_000, Infinity, pace.restedMs).lengthMs).toBe(3);
});
