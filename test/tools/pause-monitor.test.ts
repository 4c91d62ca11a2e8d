/** A process that stood still says so, with what its collectors did meanwhile. */
import { expect, test } from 'vitest';
import { watchForPauses } from '../../src/tools/daemon/pause-monitor.js';
import type { Host } from '../../src/host/host.js';

test('a pause is told when it is over: a short one never, a long one as a warning', () => {
  const lines: string[] = [];
  const scavenge = { name: 'Scavenge', runs: 5, timeMs: 10 };
  let nowMs = 0;
  let look!: () => void;
  watchForPauses({
    clock: {
      nowMs: () => nowMs,
      every: (_: number, callback: () => void) => (look = callback),
      soon: (now: () => void) => now(),
    },
    log: { info: (text: string) => lines.push(`info ${text}`), warn: (text: string) => lines.push(`warn ${text}`) },
    machine: () => ({ collectors: [scavenge] }),
  } as unknown as Host);
  const after = (ms: number): void => {
    nowMs += ms;
    look();
  };
  after(1500);
  after(5500);
  scavenge.runs = 7;
  scavenge.timeMs = 910;
  after(12_500);
  const pause = 'Detected pause in JVM or host machine (eg GC): pause of approximately';
  expect(lines).toEqual([
    `info ${pause} 5000ms\nNo GCs detected`,
    `warn ${pause} 12000ms\nGC pool 'Scavenge' had collection(s): count=2 time=900ms`,
  ]);
});
