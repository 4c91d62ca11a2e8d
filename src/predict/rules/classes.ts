/** Rules about values that name Java classes. */
import { unknownClasses } from '../../config/hadoop/class-names.js';
import type { Rule } from '../finding.js';
import { hadoopWhere } from '../subject.js';

export const CLASS_RULES: readonly Rule[] = [
  {
    id: 'misspelt-class',
    severity: 'error',
    look: ({ conf }) =>
      unknownClasses(conf)
        .filter(({ meant }) => meant !== undefined)
        .map(({ key, className, effect, meant }) => ({
          title: `Hadoop has no class ${className}`,
          why: `The class cannot be loaded, so ${effect}.`,
          where: [hadoopWhere(conf, key)],
          remedy: `write ${meant}`,
        })),
  },
  {
    id: 'unknown-class',
    severity: 'warning',
    look: ({ conf }) =>
      unknownClasses(conf)
        .filter(({ meant }) => meant === undefined)
        .map(({ key, className, effect }) => ({
          title: `${className} is not part of Hadoop 3.3.6`,
          why: `Where the class is missing from the classpath, ${effect}. The lab does not load it.`,
          where: [hadoopWhere(conf, key)],
          remedy: 'check the name, and that its jar is installed on every host that reads this setting',
        })),
  },
];
