/** The names of Hadoop's configuration keys, whether or not a lab uses them. */
import { MOST_CHANGES, spellingIndex } from '../../base/nearest.js';
import { HADOOP_RELEASE_KEYS } from '../release-keys.js';
import type { Configuration } from './contract.js';
import { CODE_DEFAULTS } from './defaults.js';
import { DEPRECATED_KEYS } from './deprecated.js';
import { CORE_DEFAULTS } from './gen/core-default.js';
import { HDFS_DEFAULTS } from './gen/hdfs-default.js';
import { ID_KEYS } from './key-scopes.js';
import { findHadoopKey, HADOOP_KEYS } from './keys.js';

const STORAGE_TYPE_KEYS = ['dfs.datanode.du.reserved', 'dfs.datanode.du.reserved.pct'].flatMap((name) =>
  ['disk', 'ssd', 'archive', 'ram_disk', 'nvdimm', 'provided'].map((type) => `${name}.${type}`),
);

/** Keys that contain a port, a user or a URI scheme. */
const TEMPLATES = [
  ...Object.keys(CORE_DEFAULTS).filter((key) => key.includes('[port_number]')),
  ...['hosts', 'groups', 'users'].map((list) => `hadoop.proxyuser.[user].${list}`),
  'fs.[scheme].impl',
  'fs.[scheme].impl.disable.cache',
  'fs.AbstractFileSystem.[scheme].impl',
  'dfs.namenode.edits.journal-plugin.[scheme]',
];

/** The keys of Hadoop 3.3.6, without patterns. */
export const HADOOP_NAMES: ReadonlySet<string> = new Set(
  [
    ...Object.keys(HDFS_DEFAULTS),
    ...Object.keys(CORE_DEFAULTS),
    ...Object.keys(CODE_DEFAULTS),
    ...DEPRECATED_KEYS.keys(),
    ...HADOOP_KEYS.map(({ key }) => key),
    ...ID_KEYS,
    'dfs.cluster.administrators',
    'hadoop.security.group.mapping.ldap.search.attr.memberof',
    'hadoop.security.group.mapping.ldap.url',
  ].filter((key) => !/[*[]/.test(key)),
);

/** The text before and after each template's placeholder, and the placeholder's position among its parts. */
const TEMPLATE_PARTS = TEMPLATES.map((template) => {
  const [before = '', placeholder = '', after = ''] = template.split(/(\[\w+\])/);
  return { before, placeholder, after, index: before.split('.').length - 1 };
});

/** The templates, filled in with the number in `key`, or with the part that it has in the same position. */
function templatesFor(key: string): readonly string[] {
  const [parts, port] = [key.split('.'), /\d+/.exec(key)?.[0]];
  return TEMPLATE_PARTS.map(
    ({ before, placeholder, after, index }) =>
      before + ((placeholder === '[port_number]' ? port : parts[index]) ?? placeholder) + after,
  );
}

const fitsTemplate = (key: string): boolean =>
  TEMPLATE_PARTS.some(({ before }) => key.startsWith(before)) && templatesFor(key).includes(key);

/** Whether any supported release has the key. */
export const isHadoopKey = (key: string): boolean =>
  HADOOP_NAMES.has(key) || HADOOP_RELEASE_KEYS.typesOf(key).length > 0 || fitsTemplate(key) || !!findHadoopKey(key);

let namesNear: ReturnType<typeof spellingIndex> | undefined;

/**
 * The keys for which `key`, which is `name` with a suffix, may be mistaken. Other file systems copy the keys of those
 * that Hadoop includes.
 */
export function namesLike(key: string, name: string): readonly string[] {
  const isOfOtherScheme = (other: string): boolean => {
    const [, scheme] = /^fs\.(\w+)\./.exec(other) ?? [];
    return !!scheme && HADOOP_NAMES.has(`fs.AbstractFileSystem.${scheme}.impl`) && !key.includes(`.${scheme}.`);
  };
  namesNear ??= spellingIndex([
    ...new Set([...HADOOP_NAMES, ...HADOOP_RELEASE_KEYS.names().filter((each) => !each.includes('['))]),
    ...STORAGE_TYPE_KEYS,
  ]);
  const templates = templatesFor(key).filter(({ length }) => Math.abs(length - name.length) <= MOST_CHANGES);
  return [...namesNear(name), ...templates].filter((other) => !isOfOtherScheme(other));
}

export interface SplitKey {
  readonly name: string;
  /** Empty if there is none. */
  readonly suffix: string;
}

/** Every way to split the key at a dot, shortest name first. */
export const splitsOf = (key: string): readonly SplitKey[] =>
  [...key.matchAll(/\./g)].map(({ index }) => ({ name: key.slice(0, index), suffix: key.slice(index + 1) }));

/** Separates a key from its storage type, or from one of `ids`. */
export function splitKey(key: string, ids: readonly string[]): SplitKey {
  const splits = isHadoopKey(key) ? [] : splitsOf(key);
  const found = STORAGE_TYPE_KEYS.includes(key) ? splits.at(-1) : splits.find(({ suffix }) => ids.includes(suffix));
  return found ?? { name: key, suffix: '' };
}

/** The suffixes that select one of these nameservices or its NameNodes. */
export function suffixesOf(conf: Configuration, nameservices = conf.getList('dfs.nameservices')): readonly string[] {
  return nameservices.flatMap((id) => {
    const nameNodes = conf.getList(`dfs.ha.namenodes.${id}`);
    return [...nameNodes.map((nameNode) => `${id}.${nameNode}`), id, ...nameNodes];
  });
}
