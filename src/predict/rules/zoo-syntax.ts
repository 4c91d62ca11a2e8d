/** Rules about text in zoo.cfg that ZooKeeper reads differently than its author intended. */
import { shownSetting } from '../../base/shown/setting.js';
import { hasComment } from '../../config/zookeeper/values.js';
import { invisibleIn, visibleKey } from '../../config/zookeeper/invisible.js';
import type { Rule } from '../finding.js';
import { zooWhere } from '../subject.js';

export const ZOO_SYNTAX_RULES: readonly Rule[] = [
  {
    id: 'zoo-invisible-character',
    severity: 'warning',
    condition: 'setting-misread',
    look: ({ zoo }) =>
      zoo.flatMap(({ file }) =>
        [...file.properties.values()].flatMap((property) => {
          const found = invisibleIn(property);
          if (found === undefined) return [];
          return [
            {
              title: found.problem,
              detail: 'ZooKeeper reads zoo.cfg as ISO 8859-1, so the character becomes part of the key or value.',
              where: [{ ...zooWhere(file, property.key), key: visibleKey(property) }],
              correction: found.remedy,
              changes: visibleKey(property),
            },
          ];
        }),
      ),
  },
  {
    id: 'zoo-comment-in-value',
    severity: 'warning',
    condition: 'setting-misread/comment',
    look: ({ zoo }) =>
      zoo.flatMap(({ file }) =>
        [...file.properties.values()].filter(hasComment).map(({ key, value }) => ({
          title: `the comment after ${key} is part of its value`,
          detail: `zoo.cfg has no end-of-line comments: ZooKeeper uses the whole text "${shownSetting(key, value)}".`,
          where: [zooWhere(file, key)],
          ...(/^data(Log)?Dir$/.test(key) && { condition: 'setting-misread/comment-in-directory' }),
        })),
      ),
  },
];
