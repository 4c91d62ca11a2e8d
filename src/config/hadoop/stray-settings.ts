/** The settings of the site files whose name or value has a stray character (../stray-characters.ts). */
import { javaTrim } from '../properties.js';
import { firstStrayIn, withoutStrays } from '../stray-characters.js';
import { withoutIds } from './key-scopes.js';
import type { LoadedConfiguration } from './load.js';
import { isHadoopKey } from './names.js';
import { shownHadoopValue } from './shown.js';

export interface StraySetting {
  /** As Hadoop reads it. */
  readonly key: string;
  /** As an editor shows it. */
  readonly meant: string;
  readonly problem: string;
  readonly remedy: string;
}

export const visibleName = (key: string): string => javaTrim(withoutStrays(key));

export function straySettings(conf: LoadedConfiguration): readonly StraySetting[] {
  return [...conf.settings().keys()].flatMap((key) => {
    const meant = visibleName(key);
    const inName = firstStrayIn(key);
    if (inName !== undefined)
      return { key, meant, problem: `${inName.name} in its name hides ${meant} from Hadoop`, remedy: inName.remedy };
    const written = conf.untrimmed(key) ?? '';
    const value = key.startsWith('dfs.ha.fencing.methods') ? written.replace(/#.*/g, '') : written;
    const inValue = firstStrayIn(value);
    if (inValue === undefined || !isHadoopKey(withoutIds(key))) return [];
    // A full-width character could be a part of a password.
    const plain = withoutStrays(value);
    const isSecret = visibleName(inValue.character) !== '' && shownHadoopValue(key, plain) !== plain;
    const problem = `the value of ${key} contains ${inValue.name}`;
    return isSecret ? [] : { key, meant, problem, remedy: inValue.remedy };
  });
}

/** One line for each, with its file and line. */
export const strayWarnings = (conf: LoadedConfiguration): readonly string[] =>
  straySettings(conf).map(({ key, problem, remedy }) => `${conf.sourceOf(key)}: ${problem}; ${remedy}`);
