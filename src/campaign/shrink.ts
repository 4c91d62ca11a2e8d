/**
 * The shortest list of strikes with which a failing seed still fails: what is left is what matters. Delta debugging
 * (Zeller's ddmin) over the list, within a limit of runs and of time.
 */
import { runSeed } from './campaign.js';
import type { Scenario } from './scenario.js';
import type { Strike } from './strikes.js';

export interface ShrinkLimits {
  readonly runs: number;
  readonly ms: number;
}

export interface Shrunk {
  /** The broken promise that each shorter list had to break, too. */
  readonly check: string;
  readonly before: number;
  /** Undefined: the list alone does not repeat the failure, the storm does. */
  readonly strikes: readonly Strike[] | undefined;
  readonly runs: number;
  /** A limit ended the search: there may be a shorter one. */
  readonly limited: boolean;
}

/** Undefined if the seed does not fail. */
export async function shrinkSeed(scenario: Scenario, seed: number, limits: ShrinkLimits): Promise<Shrunk | undefined> {
  const all: Strike[] = [];
  const { violations } = await runSeed(scenario, seed, { stopEarly: true, onStrike: (strike) => all.push(strike) });
  const first = violations[0];
  if (first === undefined) return undefined;
  let runs = 1;
  const fails = async (strikes: readonly Strike[]): Promise<boolean> => {
    runs++;
    const result = await runSeed(scenario, seed, { stopEarly: true, strikes });
    return result.violations.some(({ check }) => check === first.check);
  };
  const endMs = performance.now() + limits.ms;
  const spent = (): boolean => runs >= limits.runs || performance.now() >= endMs;
  const found = (await fails(all)) ? await shortest(all, fails, spent) : undefined;
  return { check: first.check, before: all.length, strikes: found, runs, limited: spent() };
}

/** `list` fails. Gives back a part of it that fails, and no more when any one of its entries is missing. */
export async function shortest<T>(
  list: readonly T[],
  fails: (part: readonly T[]) => Promise<boolean>,
  spent: () => boolean,
): Promise<readonly T[]> {
  let left = list;
  let pieces = Math.min(2, left.length);
  while (left.length > 0 && !spent()) {
    const size = Math.ceil(left.length / pieces);
    const starts = Array.from({ length: Math.ceil(left.length / size) }, (_, index) => index * size);
    let shorter: readonly T[] | undefined;
    // A piece alone, then all but one; of two pieces these are the same.
    for (const at of pieces > 2 ? starts : []) {
      if (spent()) return left;
      const piece = left.slice(at, at + size);
      if (await fails(piece)) {
        shorter = piece;
        pieces = 2;
        break;
      }
    }
    for (const at of shorter === undefined ? starts : []) {
      if (spent()) return left;
      const rest = [...left.slice(0, at), ...left.slice(at + size)];
      if (await fails(rest)) {
        shorter = rest;
        pieces = Math.max(2, pieces - 1);
        break;
      }
    }
    if (shorter !== undefined) {
      left = shorter;
      pieces = Math.min(pieces, left.length);
    } else if (pieces >= left.length) return left;
    else pieces = Math.min(2 * pieces, left.length);
  }
  return left;
}
