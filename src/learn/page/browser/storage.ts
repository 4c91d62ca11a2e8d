/** The reader's language and progress. They last only for this visit if the browser denies local storage. */
import { orElse } from '../../../base/or-else.js';
const PREFIX = 'halab-learn-1:';
/** What could not be stored. */
const visit = new Map<string, string>();

type Key = 'language' | `${'completed' | 'progress' | 'section'}:${string}`;

export function recall(key: Key): string | undefined {
  return orElse(() => visit.get(key) ?? globalThis.localStorage?.getItem(PREFIX + key) ?? undefined, undefined);
}

export function remember(key: Key, value: string): void {
  try {
    localStorage.setItem(PREFIX + key, value);
    visit.delete(key);
  } catch {
    visit.set(key, value);
  }
}
