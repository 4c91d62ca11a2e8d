/** The generator (mulberry32) with which the cases in apache/ were drawn. */
import { choicesOf } from '../../../src/learn/mistakes/choices.js';

export function randomOf(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  const below = (bound) => {
    state = (state + 0x6d2b79f5) | 0;
    let bits = Math.imul(state ^ (state >>> 15), state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return Math.floor((((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32) * bound);
  };
  return choicesOf({ below });
}
