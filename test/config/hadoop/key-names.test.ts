/** `halab up`, `predict` and the drill parser judge generated keys and misspellings alike. */
import { rmSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/prng.js';
import { nearestWord } from '../../../src/base/nearest.js';
import { DEPRECATED_KEYS } from '../../../src/config/hadoop/deprecated.js';
import { RELEASE_DEFAULTS } from '../../../src/config/hadoop/gen/release-defaults.js';
import { HADOOP_KEYS } from '../../../src/config/hadoop/keys.js';
import { judgeKey, misspelt } from '../../../src/config/hadoop/misspelt.js';
import { ID_KEYS } from '../../../src/config/hadoop/key-scopes.js';
import { HADOOP_NAMES, isHadoopKey, splitKey } from '../../../src/config/hadoop/names.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { NAME_RULES } from '../../../src/predict/rules/names.js';
import { readSubject } from '../../../src/predict/subject.js';
import { parseVariation } from '../../../src/predict/vary.js';
import { directoryWith } from '../../predict/files.js';

const IDS = ['ns1.nn1', 'ns1', 'nn1', 'ns1.nn2', 'nn2'];
const later = Object.values(RELEASE_DEFAULTS).flatMap(({ core, hdfs }) => Object.keys({ ...core, ...hdfs }));

const VALID = [
  ...[...HADOOP_NAMES, ...later].filter((key) => !DEPRECATED_KEYS.has(key) && !key.includes('[')),
  ...ID_KEYS.flatMap((key) => [`${key}.ns1`, `${key}.ns1.nn2`]),
  ...['disk', 'ssd', 'archive', 'ram_disk'].flatMap((type) => [
    `dfs.datanode.du.reserved.${type}`,
    `dfs.datanode.du.reserved.pct.${type}`,
  ]),
  'ipc.8020.backoff.enable',
  'ipc.9000.callqueue.impl',
  'hadoop.proxyuser.hive.hosts',
  'hadoop.proxyuser.oozie.groups',
  'fs.obs.impl',
  'fs.hdfs.impl.disable.cache',
  'fs.AbstractFileSystem.ofs.impl',
  'dfs.namenode.edits.journal-plugin.bookkeeper',
];

const suggestionIn = (text: string): string | undefined => /did you mean (\S+)\?/.exec(text)?.[1];

/** What `up` and `predict` suggest for each key. They read the keys from the files of a valid cluster. */
async function suggestionsFor(keys: readonly string[]) {
  const dir = directoryWith();
  const subject = await readSubject(dir).finally(() => rmSync(dir, { recursive: true }));
  const added = keys.filter((key) => !subject.conf.settings().has(key)).map((key) => [key, 'nn1,nn2'] as const);
  const conf = subject.conf.amended(new Map(added), 'site', []);
  const findings = NAME_RULES.filter(({ id }) => id === 'misspelt-key' || id === 'unknown-suffix').flatMap(({ look }) =>
    look({ ...subject, conf }),
  );
  return {
    up: new Map(misspelt(conf).map((text) => [/(\S+): unknown Hadoop key/.exec(text)?.[1], suggestionIn(text)])),
    predict: new Map(findings.map(({ where, values }) => [where[0]?.key, values.meant])),
  };
}

/** What the drill parser suggests. It refuses the file if it suggests anything. */
function drillSuggestion(key: string): string | undefined {
  const rest = 'steps: [{wait: 1s}]\nexpect: [{failovers: {atMost: 0}}]';
  try {
    parseDrill(`drill: d\ntitle: t\nlesson: l\nconfig: {hadoop: {"${key}": 1}}\n${rest}`, 'd.yaml');
    return undefined;
  } catch (error) {
    return suggestionIn(error.message) ?? error.message;
  }
}

/** Drops, doubles, replaces or transposes one character of the name. */
function typoOf(key: string, random: SeededRandom): string {
  const at = 1 + random.below(key.replace(/\.ns1.*/, '').length - 2);
  const [a, b] = [key[at], key[at + 1]];
  const edits = [`${b}`, `${a}${a}${b}`, `q${b}`, `${b}${a}`];
  return key.slice(0, at) + edits[random.below(edits.length)] + key.slice(at + 2);
}

test('every declared key is accepted, also with its suffixes', async () => {
  expect(await suggestionsFor(VALID)).toEqual({ up: new Map(), predict: new Map() });
  expect(VALID.filter((key) => judgeKey(key, IDS).verdict !== 'known')).toEqual([]);
  expect(VALID.filter(drillSuggestion)).toEqual([]);
});

describe('generated misspellings', () => {
  const random = new SeededRandom(1);
  // The keys of other file systems are left out, because a misspelt scheme is taken for another file system.
  const originals = VALID.filter((key) => !key.startsWith('fs.') && random.below(6) === 0);
  const typos = new Map(originals.map((key) => [typoOf(key, random), key]));
  for (const typo of typos.keys()) if (judgeKey(typo, IDS).verdict === 'known') typos.delete(typo);

  test('get the same suggestion from up and predict, which is nearly always the original', async () => {
    const { up, predict } = await suggestionsFor([...typos.keys()]);
    expect(typos.size).toBeGreaterThan(100);
    expect(up).toEqual(predict);
    expect([...typos.keys()].filter((typo) => !up.has(typo))).toEqual([]);
    expect([...typos].filter(([typo, key]) => up.get(typo) !== key).length).toBeLessThan(typos.size / 50);
  });

  test('are refused in a drill with that suggestion, unless earlier releases accepted them', async () => {
    const { up } = await suggestionsFor([...typos.keys()]);
    const names = HADOOP_KEYS.map(({ key }) => key).filter((key) => !key.endsWith('*'));
    const wasRefused = (key: string): boolean => !isHadoopKey(key) && nearestWord(key, names) !== undefined;
    const refused = [...typos.keys()].filter(wasRefused);
    expect(refused.length).toBeGreaterThan(50);
    expect(refused.map(drillSuggestion)).toEqual(refused.map((typo) => up.get(typo)));
    expect([...typos.keys()].filter((typo) => !refused.includes(typo) && drillSuggestion(typo))).toEqual([]);
  });
});

test.each([
  ['ipc.client.conect.timeout', 'ipc.client.connect.timeout'],
  ['ipc.8020.backof.enable', 'ipc.8020.backoff.enable'],
  ['ipc8020.backoff.enable', 'ipc.8020.backoff.enable'],
  ['hadoop.proxyuser.hive.host', 'hadoop.proxyuser.hive.hosts'],
  ['fs.s3a.blok.size', 'fs.s3a.block.size'],
  ['dfs.datanode.du.reserved.sdd', 'dfs.datanode.du.reserved.ssd'],
  ['dfs.namenode.name.dir.restor', 'dfs.namenode.name.dir.restore'],
  ['ha.zookeeper.session-timeout', 'ha.zookeeper.session-timeout.ms'],
  ['ha.zookeeper.session-timeout.ms.nss1', 'ha.zookeeper.session-timeout.ms.ns1'],
  ['dfs.permission', 'dfs.permissions.enabled'],
  ['fs.s3n.block.size', undefined],
  ['ha.zookeeper.ssl.keystore.location', undefined],
  ['dfs.datanode.du.reserved./data/1', undefined],
])('for %s, up and predict suggest %s', async (key, meant) => {
  const { up, predict } = await suggestionsFor([key]);
  expect([up.get(key), predict.get(key)]).toEqual([meant, meant]);
});

test("a key keeps its name although an id equals its last part, so the JVM's allow-list judges the key itself", () => {
  const lastParts = [...HADOOP_NAMES].map((key) => key.slice(key.lastIndexOf('.') + 1));
  expect([...HADOOP_NAMES].filter((key) => splitKey(key, lastParts).name !== key)).toEqual([]);
});

test('up does not take the address of a NameNode that is not listed for a misspelling', async () => {
  expect((await suggestionsFor(['dfs.namenode.rpc-address.ns1.nn3'])).up).toEqual(new Map());
});

test('--vary accepts a storage type, and refuses a key with a port that has no effect', () => {
  expect(parseVariation('dfs.datanode.du.reserved.ssd=1,2').of).toBe('hadoop');
  expect(() => parseVariation('ipc.8020.backoff.enable=true,false')).toThrow('has no effect in a lab');
});
