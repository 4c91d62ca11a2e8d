/** Characters that Java does not trim change what Hadoop and ZooKeeper read, and halab names them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { misspelt } from '../../src/config/hadoop/misspelt.js';
import { parseHostPort } from '../../src/config/hadoop/nameservice.js';
import { loadConfiguration } from '../../src/config/hadoop/read.js';
import { parseJavaProperties } from '../../src/config/properties.js';
import { invisibleIn } from '../../src/config/zookeeper/invisible.js';
import { targetOf } from '../../src/observe/watch/target.js';
import { confWith } from '../zkfc/settings.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-stray-'));
afterAll(() => rmSync(dir, { recursive: true }));

const FENCING = 'dfs.ha.fencing.methods';
const CHARACTERS = [
  ['\u00a0', 'a no-break space (U+00A0)'],
  ['\u3000', 'a full-width space (U+3000)'],
  ['\u200b', 'a zero-width space (U+200B)'],
  ['\u2003', 'a Unicode space (U+2003)'],
  ['\u200e', 'a zero-width character (U+200E)'],
];

test.each(CHARACTERS)('%j after a name hides the key, and the warning has its line', (character, name) => {
  const file = join(dir, 'hdfs-site.xml');
  const property = `<property><name> ${FENCING}${character}</name><value>sshfence</value></property>`;
  writeFileSync(file, `<configuration>\n${property}\n</configuration>`);
  const conf = loadConfiguration(dir);
  expect(conf.get(FENCING)).toBeUndefined();
  expect(misspelt(conf)).toEqual([expect.stringContaining(`${file}: line 2: ${name} in its name hides ${FENCING}`)]);
});

test.each(CHARACTERS)('%j after a value makes it no number and no boolean', (character, name) => {
  const conf = configurationOf({
    'dfs.replication': `2${character}`,
    'dfs.ha.automatic-failover.enabled': 'true',
    'dfs.ha.automatic-failover.enabled.ns': `true${character}`,
  });
  expect(() => conf.getInt('dfs.replication')).toThrow(`it contains ${name}`);
  expect(conf.getBoolean('dfs.ha.automatic-failover.enabled.ns')).toBe(false);
  expect(misspelt(conf)[1]).toContain(`the value of dfs.ha.automatic-failover.enabled.ns contains ${name}`);
});

test('a full-width comma does not separate the items of a list', () => {
  const conf = configurationOf({ 'dfs.ha.namenodes.ns': 'nn1\uff0cnn2' });
  expect(conf.getList('dfs.ha.namenodes.ns')).toHaveLength(1);
  expect(misspelt(conf)).toEqual([expect.stringContaining('replace the character U+FF0C with ","')]);
});

test.each([
  ['a comment', { [FENCING]: 'sshfence # 主备\uff0c切换' }],
  ['a password', { 'ha.zookeeper.auth': 'digest:hdfs:pass\uff01word' }],
  ["another program's value", { 'site.motto': 'a\u00a0b' }],
])('%s gets no warning', (_, settings) => {
  expect(misspelt(configurationOf(settings))).toEqual([]);
});

const inZooCfg = (line: string): string | undefined =>
  invisibleIn(parseJavaProperties(Buffer.from(line).toString('latin1'), 'zoo.cfg')[0])?.problem;

test.each(CHARACTERS)('%j is named in zoo.cfg', (character, name) => {
  expect(inZooCfg(`${character}tickTime=2000`)).toBe(`${name} hides tickTime from ZooKeeper`);
  expect(inZooCfg(`tickTime=2000${character}`)).toBe(`the value of tickTime contains ${name}`);
});

test('zoo.cfg may have a letter whose last byte is that of a no-break space', () => {
  expect(inZooCfg('dataDir=/data/voilà')).toBeUndefined();
});

test('a full-width equals sign in zoo.cfg is named without the value after it', () => {
  expect(inZooCfg('ssl.keyStore.password\uff1dsecret')).toBe(
    'a full-width "=" (U+FF1D) hides ssl.keyStore.password from ZooKeeper',
  );
});

test('the notes of a watched cluster name a stray character in its files', () => {
  const { notes } = targetOf(confWith({ 'dfs.replication\u00a0': '2' }), {});
  expect(notes).toContainEqual(expect.stringContaining('given: a no-break space (U+00A0) in its name hides'));
});

test.each([
  ['ash\uff1a8020', 'a full-width ":" (U+FF1A)', 'replace the character U+FF1A with ":"'],
  ['ash\u3002example:8020', 'an ideographic full stop (U+3002)', 'replace the character U+3002 with "."'],
  ['node\u20131:8020', 'a typographic dash (U+2013)', 'replace the character U+2013 with "-"'],
])('the address %j is refused for its character, and not for its host', (address, name, remedy) => {
  expect(() => parseHostPort(address, 8020, 'key')).toThrow(
    expect.objectContaining({ message: expect.stringContaining(name), remedy }),
  );
});

test.each([
  ['<?xml version=\u201c1.0\u201d?>\n<configuration/>', 'U+201C'],
  ['<configuration><!-- \uff0c --><property\uff1e</property></configuration>', 'U+FF1E'],
  ['<configuration><!-- \uff0c --><property></configuration>', 'Expected closing tag'],
])('the XML %j is refused with %s', (text, words) => {
  writeFileSync(join(dir, 'hdfs-site.xml'), text);
  expect(() => loadConfiguration(dir)).toThrow(words);
});
