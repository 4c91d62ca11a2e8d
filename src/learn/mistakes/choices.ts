/** Random choices among items. */
import type { Random } from '../../base/prng.js';

export interface Choices extends Pick<Random, 'below'> {
  /** The list must not be empty. */
  pick<T>(items: readonly T[]): T;
  shuffle<T>(items: readonly T[]): T[];
}

export function choicesOf(random: Pick<Random, 'below'>): Choices {
  const below = (bound: number): number => random.below(bound);
  return {
    below,
    pick: <T>(items: readonly T[]): T => items[below(items.length)] as T,
    shuffle<T>(items: readonly T[]): T[] {
      const rest = [...items];
      return items.flatMap(() => rest.splice(below(rest.length), 1));
    },
  };
}
