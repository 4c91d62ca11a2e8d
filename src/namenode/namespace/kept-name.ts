/** Names of new inodes, made fit to be kept. Hadoop shares frequent names too (NameCache). */

/** V8 copies a shorter piece of a string. A longer one is a view, which keeps the whole in memory. */
const SHORTEST_VIEW = 13;
const MOST_SHARED = 4096;
const recent = new Map<string, string>();

/** The same text without the path that it was cut from. Inodes that get one name at about the same time share it. */
export function keptName(name: string): string {
  if (name.length < SHORTEST_VIEW) return name;
  let kept = recent.get(name);
  if (kept === undefined) {
    if (recent.size === MOST_SHARED) recent.clear();
    kept = Buffer.from(name).toString();
    recent.set(kept, kept);
  }
  return kept;
}
