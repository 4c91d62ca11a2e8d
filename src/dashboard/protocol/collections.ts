/** Copy-on-write updates of the bounded collections that hold protocol facts. */

/** Returns `map` with `key` set. */
export function withEntry<K, V>(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
  return new Map(map).set(key, value);
}

export function withoutEntry<K, V>(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
  if (!map.has(key)) return map;
  const next = new Map(map);
  next.delete(key);
  return next;
}

/** Returns the last `limit` items of `list` followed by `item`. */
export function withLast<T>(list: readonly T[], item: T, limit: number): readonly T[] {
  return [...list.slice(Math.max(0, list.length + 1 - limit)), item];
}
