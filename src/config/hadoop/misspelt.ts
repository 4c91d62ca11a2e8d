/** Decides whether a key is a misspelling of one of Hadoop's. Hadoop would ignore it and use the default. */
import { nearestSpelling, nearestWord, spellingIndex } from '../../base/nearest.js';
import { currentName } from './deprecated.js';
import { THE_LAB } from './for-lab.js';
import { ID_KEYS } from './key-scopes.js';
import type { LoadedConfiguration } from './load.js';
import { isHadoopKey, namesLike, splitKey, splitsOf, suffixesOf, type SplitKey } from './names.js';
import { suffixed } from './nameservice.js';
import { strayWarnings, visibleName } from './stray-settings.js';

export interface JudgedKey extends SplitKey {
  /**
   * `ignored-id`: the name takes no id. `unknown-id`: it takes one, but the suffix is not among the ids.
   * `stray`: the key has a character that an editor does not show, which stray-settings.ts reports.
   */
  readonly verdict: 'known' | 'stray' | 'ignored-id' | 'unknown-id' | 'misspelt' | 'unknown';
  /** The whole key that was probably intended. */
  readonly meant?: string | undefined;
}

const idKeysNear = spellingIndex(ID_KEYS);

/** `ids` are the suffixes that the cluster defines, if they are known. */
export function judgeKey(key: string, ids: readonly string[] = []): JudgedKey {
  if (visibleName(key) !== key) return { name: key, suffix: '', verdict: 'stray', meant: visibleName(key) };
  const split = splitKey(key, ids);
  if (isHadoopKey(split.name))
    return { ...split, verdict: ids.includes(split.suffix) && !ID_KEYS.includes(split.name) ? 'ignored-id' : 'known' };
  const owner = splitsOf(key).find(({ name }) => ID_KEYS.includes(name));
  // Some keys extend one that takes an id, such as dfs.namenode.name.dir.restore.
  const names = namesLike(key, split.name).filter((name) => owner === undefined || name.startsWith(`${owner.name}.`));
  const near = isHadoopKey(`${split.name}.ms`) ? `${split.name}.ms` : nearestSpelling(split.name, names);
  if (near !== undefined) return { ...split, verdict: 'misspelt', meant: suffixed(currentName(near), split.suffix) };
  if (owner !== undefined) {
    const id = nearestSpelling(owner.suffix, ids);
    return { ...owner, verdict: 'unknown-id', meant: id && `${owner.name}.${id}` };
  }
  // Without a known id as evidence, two changes are too many: ha.zookeeper.ssl.* is not ha.zookeeper.acl.
  for (const each of splitsOf(key)) {
    const name = nearestWord(each.name, idKeysNear(each.name), 1);
    if (name !== undefined) return { ...each, verdict: 'misspelt', meant: `${name}.${each.suffix}` };
  }
  return { ...split, verdict: 'unknown' };
}

type JudgedKeys = readonly (JudgedKey & { readonly key: string })[];

/** Several rules ask about the same configuration, which never changes. */
const judged = new WeakMap<LoadedConfiguration, JudgedKeys>();

/** Judges every key that the configuration sets. */
export function judgeKeys(conf: LoadedConfiguration): JudgedKeys {
  const ids = suffixesOf(conf);
  const keys = judged.get(conf) ?? [...conf.settings().keys()].map((key) => ({ key, ...judgeKey(key, ids) }));
  judged.set(conf, keys);
  return keys;
}

/** The key, without its suffix, whose value changes if `key` is renamed to `meant`. */
export function changedBy(conf: LoadedConfiguration, key: string, meant: string | undefined): string | undefined {
  if (meant === undefined || conf.untrimmed(meant)?.trim() === conf.untrimmed(key)?.trim()) return undefined;
  return splitKey(meant, suffixesOf(conf)).name;
}

/** A warning for each misspelt key of the configuration, and for each stray character. */
export function misspelt(conf: LoadedConfiguration): readonly string[] {
  const settings = conf.settings();
  const typos = judgeKeys(conf).flatMap(({ key, verdict, meant }) => {
    if (meant === undefined || verdict === 'stray') return [];
    // The id may also be that of a NameNode that was removed, or of a nameservice that the lab leaves out.
    if (verdict === 'unknown-id' && (settings.has(meant) || conf.sourceOf('dfs.nameservices') === THE_LAB)) return [];
    return [`${conf.sourceOf(key)}: ${key}: unknown Hadoop key; did you mean ${meant}?`];
  });
  return [...strayWarnings(conf), ...typos];
}
