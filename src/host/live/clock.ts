/** Node's clock and timers as a Clock. */
import type { Clock, Timer } from '../host.js';

/** Node counts a timer's milliseconds in 31 bits, 24 days, and ends a longer one at once. */
const LONGEST_MS = 2 ** 31 - 1;

export const liveClock: Clock = Object.freeze({
  // `performance` would load ten modules of Node into every command.
  nowMs: () => process.uptime() * 1000,
  wallMs: () => Date.now(),
  after(delayMs: number, callback: () => void): Timer {
    if (delayMs > LONGEST_MS) {
      let timer = liveClock.after(LONGEST_MS, () => {
        timer = liveClock.after(delayMs - LONGEST_MS, callback);
      });
      return { cancel: () => timer.cancel() };
    }
    // A time that has passed: newer Nodes warn of a negative wait.
    const handle = setTimeout(callback, Math.max(0, delayMs));
    return { cancel: () => clearTimeout(handle) };
  },
  every(periodMs: number, callback: () => void): Timer {
    let timer = liveClock.after(periodMs, tick);
    function tick(): void {
      timer = liveClock.after(periodMs, tick);
      callback();
    }
    return { cancel: () => timer.cancel() };
  },
  // The check phase comes after every socket that is readable now has been read.
  soon: (callback: () => void) => void setImmediate(callback),
});
