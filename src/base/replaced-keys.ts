/** How results report the values of the user's files that a profile replaced. */

export interface ReplacedKeys {
  /** The keys whose values in the user's files the profile replaced. Absent if there are none. */
  readonly replacedByProfile?: readonly string[];
}

export const replacedKeys = (keys: readonly string[] = []): ReplacedKeys =>
  keys.length === 0 ? {} : { replacedByProfile: keys };

/** One sentence, or none if nothing was replaced. */
export function replacedLines(profile: string, keys: readonly string[] = []): readonly string[] {
  if (keys.length === 0) return [];
  return [`The profile ${profile} replaces your ${keys.length === 1 ? 'value' : 'values'} of ${keys.join(', ')}.`];
}
