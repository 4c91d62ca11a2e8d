/** Adapts a JVM's settings to a release before Hadoop 3.3 or ZooKeeper 3.8, and reports what a release ignores. */
import { LabError } from '../../../base/errors.js';
import { RELEASE_GAPS } from '../../../config/hadoop/gen/release-gaps.js';
import { keyTypeOf } from '../../../config/hadoop/key-types.js';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import { parseNumber } from '../../../config/hadoop/values.js';
import { OVERLAYS } from '../../../config/profile.js';
import { HADOOP_RELEASE_KEYS } from '../../../config/release-keys.js';
import { ZOOKEEPER_GAPS } from '../../../config/zookeeper/release-gaps.js';
import { lineOf, PRODUCTS } from '../../plan/releases.js';
import { isBefore, ofLine } from './release.js';

type Settings = ReadonlyMap<string, string>;

/** Keys that Hadoop 3 renamed. halab reads a configuration under the new names. */
const FORMER_NAMES: ReadonlyMap<string, string> = new Map([
  ['dfs.namenode.reconstruction.pending.timeout-sec', 'dfs.namenode.replication.pending.timeout-sec'],
  ['dfs.namenode.redundancy.considerLoad', 'dfs.namenode.replication.considerLoad'],
  ['dfs.namenode.redundancy.considerLoad.factor', 'dfs.namenode.replication.considerLoad.factor'],
  ['dfs.namenode.redundancy.interval.seconds', 'dfs.namenode.replication.interval'],
]);

/** The setting as this release reads it. Throws LabError `BAD_CONFIG` if it cannot be expressed. */
function adapted(version: string, key: string, value: string): readonly [key: string, value: string] {
  const gaps = ofLine(RELEASE_GAPS, version);
  const former = gaps?.keys.includes(key) ? FORMER_NAMES.get(key) : undefined;
  const type = keyTypeOf(key);
  const isInSeconds = type === 'seconds' || type === 'whole-seconds';
  const isInteger = isInSeconds && (former !== undefined || gaps?.units.includes(key) === true);
  const ms = isInteger ? parseNumber(value, 'seconds') : undefined;
  if (ms !== undefined && ms % 1000 !== 0)
    throw new LabError('BAD_CONFIG', `${key} is ${value}, but Hadoop ${version} accepts only whole seconds`, {
      remedy: 'Write a number of seconds, without a unit.',
      data: { key },
    });
  return [former ?? key, ms === undefined ? value : String(ms / 1000)];
}

/** Unchanged for Hadoop 3.3 and later. Throws LabError `BAD_CONFIG`. */
export const settingsFor = (version: string, settings: Settings): Settings =>
  new Map([...settings].map(([key, value]) => adapted(version, key, value)));

/** Whether only releases after both 3.3 and `version` have this key of HDFS. */
function isOfLaterRelease(version: string, key: string): boolean {
  const since = key.startsWith('dfs.') ? HADOOP_RELEASE_KEYS.since(key) : undefined;
  return since !== undefined && [version, PRODUCTS.hadoop.example].every((it) => isBefore(lineOf(it), lineOf(since)));
}

/** Warnings about the user's settings. Those of the profile `fast` are the lab's own. Throws LabError `BAD_CONFIG`. */
export function hadoopWarnings(version: string, conf: LoadedConfiguration): readonly string[] {
  const gaps = ofLine(RELEASE_GAPS, version);
  const [ignored, rewritten]: [string[], string[]] = [[], []];
  for (const [key, value] of conf.settings()) {
    if (isOfLaterRelease(version, key)) ignored.push(key);
    if (gaps === undefined || OVERLAYS.fast.hadoop[key] === value) continue;
    const [name, given] = adapted(version, key, value);
    if (name === key && gaps.keys.includes(key)) ignored.push(key);
    else if (given !== value || gaps.keys.includes(conf.writtenAs(key)))
      rewritten.push(`${conf.writtenAs(key)}=${value} as ${name}=${given}`);
  }
  const release = `Apache Hadoop ${lineOf(version)}`;
  return [
    ...listed(`${release} ignores these keys of later releases`, ignored),
    ...listed(`${release} cannot read these settings as written, so the lab passes`, rewritten),
  ];
}

/** `names` are keys of zoo.cfg and system properties. */
export function zooKeeperWarnings(version: string, names: readonly string[]): readonly string[] {
  const gaps = ofLine(ZOOKEEPER_GAPS, version) ?? [];
  const ignored = names.filter((name) => gaps.includes(name) || gaps.includes(name.replace(/^zookeeper\./, '')));
  return listed(`Apache ZooKeeper ${lineOf(version)} ignores these keys of later releases`, ignored);
}

const listed = (text: string, items: readonly string[]): readonly string[] =>
  items.length === 0 ? [] : [`${text}: ${[...items].sort().join(', ')}`];
