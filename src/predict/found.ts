/** Waiting in an arena's own time. */
import { sleep, type Clock } from '../host/host.js';

/** Looks every `pollMs` until something is there; undefined: not within the limit. */
export async function found<T>(
  clock: Clock,
  limitMs: number,
  look: () => T | undefined | Promise<T | undefined>,
  pollMs: number,
): Promise<T | undefined> {
  const untilMs = clock.nowMs() + limitMs;
  for (;;) {
    const value = await look();
    if (value !== undefined || clock.nowMs() >= untilMs) return value;
    await sleep(clock, pollMs);
  }
}
