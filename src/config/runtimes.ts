/** What a user writes to choose the program that runs a role: a version, a directory, or `halab`. */
import { resolve } from 'node:path';

/** The choice of halab's own implementation. */
export const OWN_RUNTIME = 'halab';

/** Choices by `hadoop`, a kind of role, or a role's id. The most specific one applies. */
export type RuntimeChoices = Readonly<Record<string, string>>;

/** A directory with such a name is written with a slash: `./3.4.3`. */
export const isVersion = (choice: string): boolean => /^\d+(\.\d+)*([.-][A-Za-z0-9]+)*$/.test(choice);

/** Negative if `a` is the older version. */
export const compareVersions = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

/** The same choice, with a directory as an absolute path. */
export function absoluteChoice(choice: string, base: string): string {
  if (choice === OWN_RUNTIME || isVersion(choice)) return choice;
  return resolve(base, choice);
}
