/** The Hadoop keys that name local directories, and how each daemon reads their values. */
import type { Configuration } from './contract.js';
import { currentName } from './deprecated.js';
import { HDFS_DEFAULTS } from './gen/hdfs-default.js';

export interface StorageKey {
  /** Its current name, without a suffix. */
  readonly name: string;
  /**
   * - `data`: a role's own data.
   * - `checkpoints`, `exports`: further copies of the namespace.
   * - `shared edits`: a journal, which is a directory only on NFS.
   * - `defaults`: the directories of the keys that are not set.
   * - `nothing`: the daemon only looks at the directory's volume.
   */
  readonly holds: 'data' | 'checkpoints' | 'exports' | 'shared edits' | 'defaults' | 'nothing';
  /** A NameNode's list of URIs, a DataNode's list of volumes, or one plain path. */
  readonly syntax: 'uris' | 'volumes' | 'path';
}

export const STORAGE_KEYS: readonly StorageKey[] = [
  { name: 'dfs.namenode.name.dir', holds: 'data', syntax: 'uris' },
  { name: 'dfs.namenode.edits.dir', holds: 'data', syntax: 'uris' },
  { name: 'dfs.namenode.edits.dir.required', holds: 'data', syntax: 'uris' },
  { name: 'dfs.datanode.data.dir', holds: 'data', syntax: 'volumes' },
  { name: 'dfs.journalnode.edits.dir', holds: 'data', syntax: 'path' },
  { name: 'dfs.namenode.checkpoint.dir', holds: 'checkpoints', syntax: 'uris' },
  { name: 'dfs.namenode.checkpoint.edits.dir', holds: 'checkpoints', syntax: 'uris' },
  { name: 'dfs.namenode.legacy-oiv-image.dir', holds: 'exports', syntax: 'path' },
  { name: 'dfs.namenode.shared.edits.dir', holds: 'shared edits', syntax: 'uris' },
  { name: 'hadoop.tmp.dir', holds: 'defaults', syntax: 'path' },
  { name: 'dfs.namenode.resource.checked.volumes', holds: 'nothing', syntax: 'uris' },
];

const BY_NAME: ReadonlyMap<string, StorageKey> = new Map(STORAGE_KEYS.map((entry) => [entry.name, entry]));

/** `key` may be a deprecated name, and may have any suffix that does not make it another key, as `.perm` does. */
export function storageKeyOf(key: string): StorageKey | undefined {
  const named = (name: string): StorageKey | undefined => BY_NAME.get(currentName(name));
  const [suffixed] = [...key.matchAll(/\./g)].flatMap(({ index }) => named(key.slice(0, index)) ?? []);
  return named(key) ?? (Object.hasOwn(HDFS_DEFAULTS, currentName(key)) ? undefined : suffixed);
}

/** A file: URI of the characters that java.net.URI accepts. */
const URI = /^file:(?:\/\/[^/]*)?(\/(?:[\w.~!$&'()*+,;=:@/-]|[^\0-\x7f]|%[0-9a-fA-F]{2})*)(?:[?#]\S*)?$/;

export const withoutScheme = (text: string): string => text.replace(/^file:(\/\/[^/]*)?(?=\/)/, '');

/** Util.stringAsURI: only a valid URI has escapes. Hadoop takes an invalid one for a relative path, which we do not. */
export function pathOf(text: string): string {
  const decode = (escapes: string): string => Buffer.from(escapes.replaceAll('%', ''), 'hex').toString('utf8');
  return URI.exec(text)?.[1]?.replace(/(%\w\w)+/g, decode) ?? withoutScheme(text);
}

/** `[SSD]file:///a`. A DataNode decodes no escapes. */
export function volumeOf(text: string): { readonly tag: string; readonly uri: string; readonly path: string } {
  const [, tag = '', uri = ''] = /^(?:\[(\w*)\])?[\t-\r ]*(.*)$/.exec(text) ?? [];
  return { tag, uri, path: withoutScheme(uri) };
}

/** The local directories of a key, which may be relative. Throws LabError `BAD_CONFIG` for an unreadable value. */
export function directoriesOf(conf: Configuration, key: string): readonly string[] {
  const syntax = storageKeyOf(key)?.syntax;
  if (syntax === undefined) return [];
  const paths =
    syntax === 'path'
      ? [withoutScheme(conf.get(key) ?? '')]
      : conf.getList(key).map((text) => (syntax === 'uris' ? pathOf(text) : volumeOf(text).path));
  return paths.filter((path) => path !== '' && !/^\w+:/.test(path));
}
