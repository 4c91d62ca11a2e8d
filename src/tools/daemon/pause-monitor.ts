/**
 * Tells in a role's log that its process stood still: a lack of memory or processors, a SIGSTOP, a virtual machine that
 * was moved. Mirrors JvmPauseMonitor, with V8's collectors.
 */
import type { Host } from '../../host/host.js';

const PERIOD_MS = 500;
const INFO_MS = 1000;
const WARN_MS = 10_000;

export function watchForPauses({ clock, log, machine }: Host): void {
  // Counted on while the process runs.
  const { collectors = [], pauses } = machine?.() ?? {};
  const counts = (): { runs: number; timeMs: number }[] => collectors.map(({ runs, timeMs }) => ({ runs, timeMs }));
  let before = counts();
  let lastMs = clock.nowMs();
  clock.every(PERIOD_MS, () => {
    const nowMs = clock.nowMs();
    const pauseMs = Math.round(nowMs - lastMs - PERIOD_MS);
    lastMs = nowMs;
    const earlier = before;
    before = counts();
    if (pauses !== undefined) pauses.totalMs += Math.max(0, pauseMs);
    if (pauseMs <= INFO_MS) return;
    if (pauses !== undefined) pauses[pauseMs > WARN_MS ? 'long' : 'short']++;
    // A collection is counted right after it.
    clock.soon(() => {
      const collections = collectors.flatMap(({ name, runs, timeMs }, at) => {
        const { runs: runsBefore, timeMs: timeBefore } = earlier[at]!;
        const took = `count=${runs - runsBefore} time=${Math.round(timeMs - timeBefore)}ms`;
        return runs === runsBefore ? [] : `GC pool '${name}' had collection(s): ${took}`;
      });
      log[pauseMs > WARN_MS ? 'warn' : 'info'](
        `Detected pause in JVM or host machine (eg GC): pause of approximately ${pauseMs}ms\n` +
          (collections.length === 0 ? 'No GCs detected' : collections.join('\n')),
      );
    });
  });
}
