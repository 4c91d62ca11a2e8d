/** The right word for a misspelt one: the nearest of those that are allowed, if one is near. Pure. */

/** Undefined: none is near enough to be meant. `most`: changes that a slip may make. */
export function nearestWord(
  word: string,
  allowed: readonly string[],
  most = Math.max(1, Math.floor(word.length / 3)),
): string | undefined {
  let best: string | undefined;
  let least = most + 1;
  const lower = word.toLowerCase();
  for (const candidate of allowed) {
    if (Math.abs(word.length - candidate.length) >= least) continue;
    const distance = editDistance(lower, candidate.toLowerCase(), least);
    if (distance < least) {
      least = distance;
      best = candidate;
    }
  }
  return best;
}

/** The most changes that a misspelt key or id may have. */
export const MOST_CHANGES = 2;

/** For configuration keys and ids, which resemble each other: at most two changes, and one in a short word. */
export const nearestSpelling = (word: string, allowed: readonly string[]): string | undefined =>
  nearestWord(word, allowed, word.length < 6 ? 1 : MOST_CHANGES);

/**
 * Indexes a long list of names. The function returns, in their order, the few that can be within two changes of a word:
 * those of a similar length and with nearly the same letters.
 */
export function spellingIndex(names: readonly string[]): (word: string) => readonly string[] {
  const byLength: { readonly name: string; readonly order: number; readonly letters: number }[][] = [];
  for (const [order, name] of names.entries())
    (byLength[name.length] ??= []).push({ name, order, letters: lettersOf(name) });
  return (word) => {
    const own = lettersOf(word);
    // A change adds at most one letter, and removes at most one.
    return byLength
      .slice(Math.max(0, word.length - MOST_CHANGES), word.length + MOST_CHANGES + 1)
      .flatMap((all) => all.filter(({ letters }) => hasFewBits(letters & ~own) && hasFewBits(own & ~letters)))
      .sort((a, b) => a.order - b.order)
      .map(({ name }) => name);
  };
}

/** One bit for each character that occurs. The two cases of a letter share theirs. */
function lettersOf(word: string): number {
  let letters = 0;
  for (const character of word.toLowerCase()) letters |= 1 << (character.charCodeAt(0) & 31);
  return letters;
}

function hasFewBits(bits: number): boolean {
  let rest = bits;
  for (let cleared = 0; cleared < MOST_CHANGES; cleared++) rest &= rest - 1;
  return rest === 0;
}

/** Letters to add, drop, change or swap with their neighbour; `limit` is as good as more. */
function editDistance(a: string, b: string, limit: number): number {
  // Configuration keys share long prefixes, which cost nothing.
  let start = 0;
  while (start < a.length && a[start] === b[start]) start++;
  const [rows, columns] = [a.length - start, b.length - start];
  let beforeLast: number[] = [];
  let last: number[] = [];
  for (let column = 0; column <= Math.min(columns, limit); column++) last.push(column);
  for (let row = 1; row <= rows; row++) {
    // A cell that is `limit` or more columns off the diagonal costs at least `limit`, and is not computed.
    const line = [row];
    let cheapest = row;
    for (let column = 1; column <= Math.min(columns, row + limit); column++) {
      let cost = limit;
      if (row - column < limit) {
        const i = start + row - 1;
        const j = start + column - 1;
        const replace = (last[column - 1] ?? limit) + (a[i] === b[j] ? 0 : 1);
        cost = Math.min((last[column] ?? limit) + 1, line[column - 1]! + 1, replace);
        if (row > 1 && column > 1 && a[i] === b[j - 1] && a[i - 1] === b[j])
          cost = Math.min(cost, (beforeLast[column - 2] ?? limit) + 1);
      }
      line.push(cost);
      cheapest = Math.min(cheapest, cost);
    }
    if (cheapest >= limit) return limit;
    beforeLast = last;
    last = line;
  }
  return Math.min(limit, last[columns] ?? limit);
}
