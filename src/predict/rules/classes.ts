/** Rules about values that name Java classes. */
import { unknownClasses } from '../../config/hadoop/class-names.js';
import type { Rule } from '../finding.js';
import { hadoopWhere, type Subject } from '../subject.js';

/** Proxy providers that Hadoop has had since 3.4. */
export const LATER_PROVIDERS = [
  'RouterObserverReadProxyProvider',
  'RouterObserverReadConfiguredFailoverProxyProvider',
].map((name) => `org.apache.hadoop.hdfs.server.namenode.ha.${name}`);

function missingClasses({ conf, release: { defaults, gaps } }: Subject): ReturnType<typeof unknownClasses> {
  if (gaps !== undefined) return unknownClasses(conf, gaps.classes);
  const later = defaults === undefined ? [] : [...LATER_PROVIDERS, ...Object.values(defaults).flatMap(Object.values)];
  return unknownClasses(conf).filter(({ className }) => !later.includes(className));
}

export const CLASS_RULES: readonly Rule[] = [
  {
    id: 'misspelt-class',
    severity: 'error',
    condition: 'missing-class/misspelt',
    look: (subject) =>
      missingClasses(subject)
        .filter(({ meant }) => meant !== undefined)
        .map(({ key, className, effect, meant }) => ({
          title: `Hadoop has no class ${className}`,
          detail: `The class cannot be loaded, so ${effect}.`,
          where: [hadoopWhere(subject.conf, key)],
          values: { meant },
        })),
  },
  {
    id: 'unknown-class',
    severity: 'warning',
    condition: 'missing-class',
    look: (subject) =>
      missingClasses(subject)
        .filter(({ meant }) => meant === undefined)
        .map(({ key, className, effect }) => ({
          title: `${className} is not part of Hadoop ${subject.release.version}`,
          detail: `Where the class is missing from the classpath, ${effect}. The lab does not load it.`,
          where: [hadoopWhere(subject.conf, key)],
        })),
  },
];
