/**
 * Finds the smallest change of the timers that meets a budget. It starts with every timer at its floor. Then it gives
 * each one back as much as the budget allows, the riskiest first. A timer that gets all of it back is not changed, so
 * no change can be left out.
 */
import type { Timer } from './timers.js';

/** The changed timers, by their keys. */
export type Values = ReadonlyMap<string, number>;

/** Resolves with those of `runs` that exceed their budget, less `marginMs`, with these values. */
export type Misses<Run> = (values: Values, runs: readonly Run[], marginMs: number) => Promise<readonly Run[]>;

/** The same failure takes a few milliseconds more or less with another seed. */
const MARGIN_MS = 200;

export const floorsOf = (timers: readonly Timer[]): Values =>
  new Map(timers.flatMap(({ key, floor, value }) => (floor < value ? [[key, floor] as const] : [])));

/** The runs must meet their budgets at the floors. No timer that delays them is longer than `longestMs`. */
export async function smallestChange<Run>(
  timers: readonly Timer[],
  runs: readonly Run[],
  misses: Misses<Run>,
  longestMs: number,
): Promise<Values> {
  const values = new Map(floorsOf(timers));
  for (const { key, floor, value, step } of timers.filter((timer) => values.has(timer.key))) {
    values.delete(key);
    const affected = await misses(values, runs, 0);
    if (affected.length === 0) continue;
    let [low, high] = [Math.floor(floor / step), Math.ceil(Math.min(value, longestMs + step) / step)];
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if ((await misses(new Map(values).set(key, middle * step), affected, MARGIN_MS)).length === 0) low = middle;
      else high = middle;
    }
    values.set(key, Math.max(floor, low * step));
  }
  return values;
}
