/** The rule about a key that no NameNode or ZKFC uses, because each finds another value under a longer suffix. */
import { keysTried, NAMENODE_KEYS, NAMESERVICE_KEYS, ZKFC_KEYS } from '../../config/hadoop/key-scopes.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { nameNodeIds, ownNameserviceIds, SHARED_EDITS, suffixed } from '../../config/hadoop/nameservice.js';
import type { Rule, Said } from '../finding.js';
import { hadoopWhere } from '../subject.js';

/** The keys that DFSUtil.setGenericConf replaces in a NameNode or a ZKFC. */
const REPLACED = [...NAMESERVICE_KEYS, ...NAMENODE_KEYS, ...ZKFC_KEYS];

/** For each NameNode of a nameservice, the keys that it tries, in order. */
function lookups(conf: LoadedConfiguration, name: string, id: string): (readonly string[])[] {
  const ids = nameNodeIds(conf, id);
  return (ids.length === 0 ? [''] : ids).map((nameNode) => keysTried(name, id, nameNode));
}

/** Reports `key` if it is set, and no NameNode that would fall back to it has its value. */
function overridden(conf: LoadedConfiguration, key: string, tried: readonly (readonly string[])[]): Said[] {
  const where = hadoopWhere(conf, key);
  if (where.line === undefined || !where.value || conf.resourceOf(key)?.endsWith('-default.xml')) return [];
  const used = new Set(tried.map((keys) => keys.find((each) => conf.untrimmed(each)) ?? key));
  const winners = [...used].map((each) => hadoopWhere(conf, each));
  const comparable = (value = ''): string =>
    value.replace(/\s+/g, '').replace(/^(true|false)$/i, (it) => it.toLowerCase());
  if (winners.length === 0 || winners.some(({ value }) => comparable(value) === comparable(where.value))) return [];
  const keys = winners.map((each) => each.key).join(', ');
  return [
    {
      title: `${where.key} is overridden by ${keys}`,
      detail:
        'A NameNode and its ZKFC use the key with the longest suffix.' +
        (key === SHARED_EDITS ? ' Only the JournalNodes read the plain key, to synchronize with each other.' : ''),
      where: [where, ...winners],
      values: { key: where.key, keys },
    },
  ];
}

export const OVERRIDE_RULES: readonly Rule[] = [
  {
    id: 'plain-key-overridden',
    severity: 'warning',
    condition: 'setting-overridden/suffix',
    // In the merged configuration, a host's own values have suffixes that no file has.
    look: ({ conf: merged, copies }) => {
      const ids = ownNameserviceIds(merged);
      return copies.flatMap((conf) =>
        REPLACED.flatMap((name) => {
          const tried = ids.map((id) => lookups(conf, name, id));
          return [
            ...overridden(conf, name, tried.flat()),
            ...ids.flatMap((id, index) => overridden(conf, suffixed(name, id), tried[index] ?? [])),
          ];
        }),
      );
    },
  },
];
