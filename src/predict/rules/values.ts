/** Rules about settings that do not take effect as they are written. */
import { withoutIds } from '../../config/hadoop/key-scopes.js';
import { changedBy, judgeKeys } from '../../config/hadoop/misspelt.js';
import { HADOOP_NAMES, splitKey, suffixesOf } from '../../config/hadoop/names.js';
import { keySet, SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import { straySettings } from '../../config/hadoop/stray-settings.js';
import type { Rule } from '../finding.js';
import { hasKey, RELEASES } from '../release.js';
import { hadoopWhere } from '../subject.js';

/** Keys that Hadoop reads without trimming them, and the effect of white space. */
const UNTRIMMED: Readonly<Record<string, string>> = {
  [SHARED_EDITS]: 'A NameNode accepts white space around the URI, but hdfs getconf -journalNodes fails to parse it.',
  'fs.defaultFS': 'Clients of Hadoop 3.3.6 fail to parse the address.',
  'ha.zookeeper.parent-znode': "It becomes part of the election znode's path.",
  'dfs.permissions.superusergroup': 'It becomes part of the name, so the members of the group are no superusers.',
  'dfs.hosts': 'It becomes part of the path, so a NameNode does not find the file.',
  'dfs.hosts.exclude': 'It becomes part of the path, so a NameNode does not find the file.',
  'dfs.datanode.hostname': 'It becomes part of the name under which a DataNode registers.',
  'dfs.nameservice.id': 'It becomes part of the id, which then matches no nameservice.',
};

export const VALUE_RULES: readonly Rule[] = [
  {
    id: 'invisible-character',
    severity: 'warning',
    condition: 'setting-misread',
    look: ({ conf }) =>
      straySettings(conf).map(({ key, meant, problem, remedy }) => ({
        title: problem,
        detail: 'Hadoop trims only ASCII white space, and does not convert full-width punctuation.',
        where: [{ ...hadoopWhere(conf, key), key: meant }],
        correction: remedy,
        changes: withoutIds(meant),
      })),
  },
  {
    id: 'white-space-in-value',
    severity: 'warning',
    condition: 'setting-misread',
    look: ({ conf, services }) =>
      Object.entries(UNTRIMMED).flatMap(([name, effect]) =>
        services
          .flatMap(({ id, nameNodeIds }) => nameNodeIds.map((nameNode) => keySet(conf, name, id, nameNode)))
          .filter((key) => conf.get(key) && /[ \t\r\n]/.test(conf.untrimmed(key) ?? ''))
          // Hadoop 3.4 trims fs.defaultFS.
          .filter((key) => conf.typeOf(key) !== 'text')
          .map((key) => ({
            title: `${key} contains ${conf.untrimmed(key)?.includes('\n') ? 'a line break' : 'white space'}`,
            detail: `Hadoop does not always trim this key. ${effect}`,
            where: [hadoopWhere(conf, key)],
            changes: name,
          })),
      ),
  },
  {
    id: 'suffix-ignored',
    severity: 'warning',
    condition: 'setting-ignored/suffix',
    look: ({ conf, roles }) =>
      judgeKeys(conf)
        .filter(({ verdict }) => verdict === 'ignored-id')
        .filter(({ key, name }) => roles.keysRead.has(name) && !roles.keysRead.has(key))
        .map(({ key, name }) => ({
          title: `${key} has no effect: ${name} takes no suffix`,
          detail: 'Only some keys can be set for one nameservice or NameNode. This one is read without a suffix.',
          where: [hadoopWhere(conf, key), hadoopWhere(conf, name)],
          values: { meant: name },
          changes: changedBy(conf, key, name),
        })),
  },
  {
    id: 'key-of-later-release',
    severity: 'note',
    condition: 'setting-ignored/later-release',
    look: ({ conf, release }) => {
      const ids = suffixesOf(conf);
      return [...conf.settings().keys()].flatMap((key) => {
        const { name } = splitKey(conf.writtenAs(key), ids);
        const since = RELEASES.slice(RELEASES.indexOf(release)).find((each) => hasKey(each, name));
        // Earlier releases read some keys of RPC and security under names that they compute.
        const isCertain = /^(dfs|hadoop\.zk)\./.test(name) || HADOOP_NAMES.has(name);
        if (since === undefined || since === release || !isCertain) return [];
        return [
          {
            title: `${key} is a key of Hadoop ${since.version}, but ${release.version} is assumed`,
            ...(HADOOP_NAMES.has(name) && { detail: 'The simulated times and the other findings still apply it.' }),
            where: [hadoopWhere(conf, key)],
            values: { version: since.version },
          },
        ];
      });
    },
  },
  {
    id: 'unit-of-later-release',
    severity: 'error',
    condition: 'unit-unsupported',
    look: ({ conf, release: { version, gaps } }) =>
      (gaps?.units ?? [])
        .filter((key) => /^\d+[a-z]+$/i.test(conf.settings().get(key) ?? ''))
        .map((key) => ({
          title: `Hadoop ${version} does not accept a unit in ${key}`,
          where: [hadoopWhere(conf, key)],
        })),
  },
];
