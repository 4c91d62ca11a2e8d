import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventQueue } from '../../../src/host/sim/queue.js';

test('events leave by time, then in the order of scheduling, and cancelled ones never', async () => {
  const step = fc.oneof(fc.constantFrom(0, 0.5, 1, 2, 7, Infinity), fc.constantFrom('take', 'cancel'));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
      const queue = new EventQueue();
      const waiting = [];
      let nowMs = 0;
      const take = () => {
        const next = queue.peek();
        // The sort is stable.
        expect(next).toBe(waiting.sort((a, b) => a.atMs - b.atMs || 0).shift());
        if (next === undefined) return;
        queue.take(next);
        nowMs = next.atMs;
      };
      for (const it of steps) {
        if (it === 'take') take();
        else if (it === 'cancel') waiting.splice(waiting.length >> 1, 1)[0]?.cancel();
        else waiting.push(it === 0 ? queue.pushNow(nowMs, take, undefined) : queue.push(nowMs + it, take, undefined));
      }
      while (waiting.length > 0) take();
      expect(queue.peek()).toBeUndefined();
    }),
  );
});
