/** Where a NameNode keeps its namespace: the keys of its directories and of its edits. */
import { LabError } from '../base/errors.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { exampleJournal, hostsNamedIn } from '../config/hadoop/examples.js';
import { keySet, nameNodeIds } from '../config/hadoop/nameservice.js';
import { pathOf } from '../config/hadoop/storage-keys.js';

export interface StorageConfig {
  readonly haEnabled: boolean;
  /** dfs.namenode.name.dir */
  readonly imageDirs: readonly string[];
  /** dfs.namenode.edits.dir: directories of this machine alone. */
  readonly editsDirs: readonly string[];
  /** dfs.namenode.edits.dir.required: the NameNode ends with the first of them that fails. */
  readonly requiredEditsDirs: readonly string[];
  /** JournalNodes' edits: with HA the shared ones; a NameNode alone may keep its own there (dfs.namenode.edits.dir). */
  readonly sharedEdits: string | undefined;
}

export function bad(conf: Configuration, key: string, problem: string, remedy: string): LabError {
  return new LabError('BAD_CONFIG', `${conf.sourceOf(key)}: ${key}: ${problem}`, { remedy, data: { key } });
}

const isQuorumJournal = (text: string): boolean => text.startsWith('qjournal://');

/** Throws LabError `BAD_CONFIG`. */
export function storageConfigFrom(conf: Configuration, ns: string | undefined, nn: string | undefined): StorageConfig {
  const haEnabled = ns !== undefined && nameNodeIds(conf, ns).length > 1;
  const shared = sharedEditsOf(conf, haEnabled, keySet(conf, 'dfs.namenode.shared.edits.dir', ns, nn));
  const imageDirs = directories(conf, 'dfs.namenode.name.dir', ns, nn);
  const editsKey = keySet(conf, 'dfs.namenode.edits.dir', ns, nn);
  // The default names dfs.namenode.name.dir: for a NameNode, what that is under its own suffix.
  const isDefault = conf.get(editsKey) === undefined || conf.sourceOf(editsKey) === 'default';
  const edits = isDefault ? [] : conf.getList(editsKey);
  const quorum = edits.find(isQuorumJournal);
  const local = edits.filter((text) => !isQuorumJournal(text));
  const editsDirs = isDefault
    ? imageDirs
    : local.length === 0 && quorum !== undefined
      ? []
      : pathsOf(conf, editsKey, local);
  return {
    haEnabled,
    imageDirs,
    editsDirs,
    requiredEditsDirs: requiredOf(conf, editsDirs),
    sharedEdits: shared ?? quorum,
  };
}

function sharedEditsOf(conf: Configuration, withHa: boolean, key: string): string | undefined {
  const text = conf.get(key);
  if (text === undefined || text === '') {
    if (!withHa) return undefined;
    throw bad(
      conf,
      'dfs.namenode.shared.edits.dir',
      'is not set, and HA needs shared edits',
      `set it to ${exampleJournal(hostsNamedIn(conf))}`,
    );
  }
  if (!withHa)
    throw bad(
      conf,
      key,
      'Invalid configuration: a shared edits dir must not be specified if HA is not enabled.',
      'Remove it, or list at least two NameNodes in dfs.ha.namenodes.<nameservice>.',
    );
  if (!isQuorumJournal(text)) {
    throw bad(
      conf,
      key,
      `"${text}" is not a quorum journal, and no other shared edits are supported`,
      `use ${exampleJournal(hostsNamedIn(conf))}`,
    );
  }
  return text;
}

/** Comma-separated paths or file: URIs; duplicates count once. */
export function directories(
  conf: Configuration,
  key: string,
  ns: string | undefined,
  nn: string | undefined,
): readonly string[] {
  const where = keySet(conf, key, ns, nn);
  return pathsOf(conf, where, conf.getList(where));
}

function pathsOf(conf: Configuration, where: string, texts: readonly string[]): readonly string[] {
  const found = texts.map((text) => {
    const path = pathOf(text).replace(/(?<=.)\/+$/, '');
    if (!path.startsWith('/'))
      throw bad(conf, where, `"${text}" is not an absolute path`, 'write an absolute path, or file:///path');
    return path;
  });
  if (found.length === 0) throw bad(conf, where, 'names no directory', 'name at least one absolute path');
  return Object.freeze([...new Set(found)]);
}

/** The same of a key that may name none; JournalNodes are none. */
export function listed(conf: Configuration, key: string): readonly string[] {
  const texts = conf.getList(key).filter((text) => !isQuorumJournal(text));
  return texts.length === 0 ? [] : pathsOf(conf, key, texts);
}

function requiredOf(conf: Configuration, editsDirs: readonly string[]): readonly string[] {
  const key = 'dfs.namenode.edits.dir.required';
  const required = listed(conf, key);
  const unknown = required.find((dir) => !editsDirs.includes(dir));
  if (unknown !== undefined)
    throw bad(
      conf,
      key,
      `Required edits directory ${unknown} not found: dfs.namenode.edits.dir=${editsDirs.join(',')}`,
      'name it in dfs.namenode.edits.dir too',
    );
  return required;
}
