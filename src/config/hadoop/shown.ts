/**
 * A configuration as a daemon shows it to anybody at /conf: each value as it is written and as it is read, where it
 * comes from, and no secrets. Mirrors what org.apache.hadoop.conf.Configuration keeps of a property. Hadoop hides only
 * the keys that it lists, and only in JSON.
 */
import { basename } from 'node:path';
import { REDACTED } from '../../base/shown/forms.js';
import { shownSetting } from '../../base/shown/setting.js';
import type { Configuration } from './contract.js';
import { CODE_DEFAULTS } from './defaults.js';
import { currentName } from './deprecated.js';
import { CORE_DEFAULTS } from './gen/core-default.js';
import { HDFS_DEFAULTS } from './gen/hdfs-default.js';

export interface ShownProperty {
  readonly name: string;
  readonly written: string;
  readonly value: string;
  readonly final: boolean;
  /** The name of a file, or Hadoop's words for what is none. */
  readonly source: string;
}

/** What a daemon's web address needs to know. `site`: the machine that it runs on, where there is one. */
export function webSettings<Site>(conf: Configuration, site: Site) {
  return Object.freeze({
    get properties() {
      return conf.entries();
    },
    shown: () => shownProperties(conf),
    site,
  });
}

/** What may be shown of a value. Hadoop's default of the key helps to decide. */
export function shownHadoopValue(key: string, value: string): string {
  const name = currentName(key);
  const parts = name.split('.');
  // A key of HA can end with a nameservice and a NameNode id.
  const suffixes = /^(ha|dfs\.(ha|namenode|journalnode))\./.test(name) ? [0, 1, 2] : [0];
  const standards = suffixes.map((count) => defaultOf(parts.slice(0, parts.length - count).join('.')));
  return shownSetting(
    name,
    value,
    standards.find((standard) => standard !== undefined),
  );
}

const defaultOf = (name: string): string | undefined =>
  [HDFS_DEFAULTS, CORE_DEFAULTS, CODE_DEFAULTS].find((table) => Object.hasOwn(table, name))?.[name];

export function shownProperties(conf: Configuration): readonly ShownProperty[] {
  const marked = conf.getList('hadoop.security.sensitive-config-keys').map(patternOf);
  const values = conf.entries();
  return [...conf.rawEntries()].map(([name, written]) => {
    // As in Hadoop, the user can hide further keys.
    const isMarked = marked.some((pattern) => pattern.test(name));
    const shown = (text: string): string => (isMarked ? REDACTED : shownHadoopValue(name, text));
    return {
      name,
      written: shown(written),
      value: shown(values.get(name) ?? written),
      final: conf.isFinal(name),
      source: sourceOf(name, conf.sourceOf(name)),
    };
  });
}

/** One that cannot be read hides everything. */
function patternOf(text: string): RegExp {
  try {
    return new RegExp(text.replace(/^\(\?i\)/, ''), text.startsWith('(?i)') ? 'i' : '');
  } catch {
    return /^/;
  }
}

function sourceOf(name: string, source: string): string {
  if (source === 'default') return Object.hasOwn(HDFS_DEFAULTS, name) ? 'hdfs-default.xml' : 'core-default.xml';
  const file = /^(.*): line \d+$/.exec(source)?.[1];
  if (file !== undefined) return basename(file);
  return source === 'the command line' ? 'from command line' : 'programmatically';
}
