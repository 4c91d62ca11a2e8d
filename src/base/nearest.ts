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

/** For configuration keys and ids, which resemble each other: at most two changes, and one in a short word. */
export const nearestSpelling = (word: string, allowed: readonly string[]): string | undefined =>
  nearestWord(word, allowed, word.length < 6 ? 1 : 2);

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
