/** Validates the Hadoop keys that a lesson sets. */
import { findHadoopKey } from '../../config/hadoop/keys.js';
import { judgeKey } from '../../config/hadoop/misspelt.js';
import { LAYOUT_KEYS } from './layout.js';

/** Covers the deprecated and the suffixed forms of the layout's keys too. */
const PLACES = /[.-](address|dir|port)(\.|$)/;

export function settingProblem(key: string): { readonly message: string; readonly remedy: string } | undefined {
  if (Object.hasOwn(LAYOUT_KEYS, key) || PLACES.test(key))
    return { message: `${key} cannot be changed`, remedy: 'Remove it: the addresses and directories are fixed.' };
  if (findHadoopKey(key) !== undefined) return undefined;
  const { meant: near } = judgeKey(key);
  return {
    message: `unknown key ${key}${near === undefined ? '' : `; did you mean ${near}?`}`,
    remedy: 'Use a key of core-site.xml or hdfs-site.xml.',
  };
}
