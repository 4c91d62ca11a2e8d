/** The reader's language and progress. They last only for this visit if the browser denies local storage. */
import { orElse } from '../../../base/or-else.js';
const PREFIX = 'halab-learn-1:';
const visit = new Map<string, string>();

type Key = 'language' | `completed:${string}`;

export function recall(key: Key): string | undefined {
  return orElse(() => visit.get(key) ?? globalThis.localStorage?.getItem(PREFIX + key) ?? undefined, undefined);
}

export function remember(key: Key, value: string): void {
  visit.set(key, value);
  try {
    localStorage.setItem(PREFIX + key, value);
  } catch {
    // `visit` has the value.
  }
}
