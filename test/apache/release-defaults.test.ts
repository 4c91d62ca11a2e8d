/**
 * The defaults that `predict --hadoop` assumes are those in the jars. These tests fetch no Hadoop 3.5, so it is
 * compared only after `halab up --hadoop 3.5.0` has fetched it.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { directoryOf, isBefore } from '../../src/cluster/runtime/apache/release.js';
import { RELEASE_GAPS } from '../../src/config/hadoop/gen/release-gaps.js';
import { RELEASE_DEFAULTS } from '../../src/config/hadoop/gen/release-defaults.js';
import { readPropertyFile } from '../../src/config/hadoop/xml.js';
import { ZOOKEEPER_GAPS } from '../../src/config/zookeeper/release-gaps.js';
import { DISK } from '../../src/config/input-file.js';
import { LATER_PROVIDERS } from '../../src/predict/rules/classes.js';
import { gapsOf, zooKeeperGapsOf } from './release-contents.js';

/** Keys of other file systems, of YARN's ZooKeeper client, of codecs, and families of keys. */
const IRRELEVANT = /^(fs\.(?!trash)|io\.|hadoop\.zk\.|hadoop\.security\.(crypto|sensitive))|\[/;

const jarOf = (version, name) =>
  join(directoryOf({ product: 'hadoop', version }, process.env), `hadoop-${name}-${version}.jar`);

function declared(version, name, file) {
  const work = mkdtempSync(join(tmpdir(), 'halab-defaults-'));
  try {
    execFileSync('jar', ['xf', jarOf(version, name), file], { cwd: work });
    return new Map(readPropertyFile(DISK, join(work, file)).map(({ name: key, value }) => [key, value ?? null]));
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** The keys that a release adds to those of 3.3.6, or gives another value. */
function changesOf(version) {
  const changes = (name, file) => {
    const before = declared('3.3.6', name, file);
    const changed = [...declared(version, name, file)].filter(
      ([key, value]) => before.get(key) !== value && !IRRELEVANT.test(key),
    );
    return Object.fromEntries(changed.sort(([a], [b]) => (a < b ? -1 : 1)));
  };
  return { core: changes('common', 'core-default.xml'), hdfs: changes('hdfs', 'hdfs-default.xml') };
}

describe.each(Object.keys(RELEASE_DEFAULTS))('Hadoop %s', (version) => {
  const isMissing = version === '3.5.0' && !existsSync(jarOf(version, 'hdfs'));

  test.skipIf(isMissing)('changes these defaults', () => {
    expect(RELEASE_DEFAULTS[version]).toEqual({ version, ...changesOf(version) });
  });

  test.skipIf(isMissing)('has the later proxy providers since 3.4', () => {
    const entries = execFileSync('jar', ['tf', jarOf(version, 'hdfs-client')], { encoding: 'utf8' });
    const found = LATER_PROVIDERS.filter((name) => entries.includes(`${name.replaceAll('.', '/')}.class`));
    expect(found).toEqual(isBefore(version, '3.4') ? [] : LATER_PROVIDERS);
  });
});

test.each(Object.keys(RELEASE_GAPS))('Hadoop %s lacks these keys, classes and units of 3.3.6', (version) => {
  expect(RELEASE_GAPS[version]).toEqual(gapsOf(version));
});

test.each(Object.keys(ZOOKEEPER_GAPS))('ZooKeeper %s lacks these keys of 3.8.4', (version) => {
  expect(ZOOKEEPER_GAPS[version]).toEqual(zooKeeperGapsOf(version));
});
