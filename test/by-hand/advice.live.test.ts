/** What `check` says about files that look right, or that were right for Hadoop 2. No daemon runs. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { reviewFiles } from '../../src/cluster/diagnosis/setup/review.js';
import { openLab } from '../../src/cluster/lab.js';
import type { SetupProblem } from '../../src/observe/cluster-state.js';
import { BlankLab, withKey } from './blank-lab.js';
import { type Changes, EDITS, ENSEMBLE, POND_HOSTS, QUORUM, SETTINGS, STANDALONE, writePond } from './pond.js';

const lab = new BlankLab();
beforeAll(() => lab.create('--hosts', POND_HOSTS.join()));
afterAll(() => lab.end());

const review = (): readonly SetupProblem[] => reviewFiles(openLab({ dir: lab.dir, name: undefined }));

function firstProblem(changes: Changes): SetupProblem | undefined {
  writePond(lab, changes);
  return review()[0];
}

test('the correct files have no problem', () => {
  expect(firstProblem({})).toBeUndefined();
});

test.for([
  ['dfs.namenode.rpc-address.pond.west', 'birch\uff1a8020', 'a full-width ":" (U+FF1A)'],
  ['dfs.namenode.http-address.pond.west', 'birch:9870\u00a0', 'a no-break space (U+00A0)'],
  [QUORUM, 'ash:2181\uff0cbirch:2181\uff0ccedar:2181', 'a full-width "," (U+FF0C)'],
  [QUORUM, 'ash:2181\u3001birch:2181,cedar:2181', 'an ideographic comma (U+3001)'],
  [EDITS, 'qjournal://ash:8485\uff1bbirch:8485;cedar:8485/pond', 'a full-width ";" (U+FF1B)'],
  [EDITS, 'qjournal\uff1a//ash:8485;birch:8485;cedar:8485/pond', 'a full-width ":" (U+FF1A)'],
  ['dfs.ha.namenodes.pond', 'east\uff0cwest', 'a full-width "," (U+FF0C)'],
  ['fs.defaultFS', 'hdfs\uff1a//pond', 'a full-width ":" (U+FF1A)'],
  ['dfs.ha.fencing.methods', 'shell\uff08/bin/true\uff09', 'a full-width "(" (U+FF08)'],
])('%s = %j is named by its character', ([key, value, name]) => {
  expect(firstProblem({ settings: { [key]: value } })).toMatchObject({
    key,
    value: SETTINGS[key],
    summary: expect.stringContaining(name),
    nextStep: expect.stringMatching(/(replace|delete) the character U\+/),
  });
});

test.for<[string, Changes, string]>([
  ['a key', { settings: { 'dfs.nameservices': '', 'dfs\u3002nameservices': 'pond' } }, 'U+3002'],
  ['a server line', { files: { 'zoo.cfg': ENSEMBLE.replace('cedar:', 'cedar\uff1a') } }, 'U+FF1A'],
  ['the name of a server line', { files: { 'zoo.cfg': ENSEMBLE.replace('3=', '3\uff1d') } }, 'U+FF1D'],
  ['dataDir', { files: { 'zoo.cfg': ENSEMBLE.replace('/pond/zk', '/pond/zk\u3000') } }, 'U+3000'],
  ['workers', { files: { workers: 'ash\uff0cbirch\uff0ccedar\n' } }, 'U+FF0C'],
  ['the markup', { files: { 'core-site.xml': '<configuration><!-- \uff0c --><\uff0fconfiguration>' } }, 'U+FF0F'],
])('such a character in %s is named', ([, changes, code]) => {
  expect(firstProblem(changes)?.summary).toContain(code);
});

test.for(['file:///mnt/shared', '/mnt/shared', 'bookkeeper://ash:2181/journal', 'qjournal://ash:8485', ''])(
  "for the shared edits %j, the advice has this lab's hosts, and works",
  (value) => {
    const problem = firstProblem({ settings: { [EDITS]: value } });
    expect(problem).toMatchObject({ key: EDITS, effect: 'stops' });
    expect(problem?.summary.includes('only through JournalNodes')).toBe(value.includes('/mnt'));
    expect(
      firstProblem({ settings: { [EDITS]: /qjournal:\S+(?=\.$)/.exec(problem?.nextStep ?? '')?.[0] ?? '' } }),
    ).toBeUndefined();
    expect(problem?.nextStep).toContain(SETTINGS[EDITS]);
  },
);

test.for(['slaves', 'slave', 'worker', 'wokers'])(
  'DataNodes that are listed in %s are copied to workers',
  async (file) => {
    const problem = firstProblem({ files: { workers: 'localhost\n', [file]: 'birch\ncedar\n' } });
    expect(problem).toMatchObject({
      effect: 'pending',
      summary: expect.stringContaining(`reads workers, not ${file}`),
    });
    expect(problem?.typed).toHaveLength(POND_HOSTS.length);
    for (const { host, line } of problem?.typed ?? []) await lab.type(host, line);
    expect(review()).toEqual([]);
  },
);

test('a workers file with hosts of its own is not replaced', () => {
  const problem = firstProblem({ files: { workers: 'ash\n', slaves: 'ash\nbirch\ncedar\n' } });
  expect(problem?.nextStep).toBe('In workers on ash, birch and cedar, add birch and cedar.');
  expect(problem?.typed).toBeUndefined();
});

test.for<[string, Changes['files']]>([
  ['without a workers file', { workers: undefined, slaves: 'ash\nbirch\n' }],
  ['beside a complete workers file', { slaves: 'ash\nbirch\n' }],
])('slaves is no problem %s', ([, files]) => {
  expect(firstProblem({ files })).toBeUndefined();
});

test.for([
  ['workers', 'ash\r\nbirch\r\ncedar\r\n', 'Windows line endings'],
  ['workers', 'ash,birch,cedar\n', 'a comma'],
  ['hadoop-env.sh', 'export HADOOP_SLAVES=$HADOOP_CONF_DIR/workers\n', 'with HADOOP_SLAVES'],
  ['hadoop-env.sh', 'export HADOOP_WORKERS=$HADOOP_CONF_DIR/workers\n', 'with HADOOP_WORKERS'],
])('%s with %j is named', ([file, text, words]) => {
  expect(firstProblem({ files: { [file]: text } })).toMatchObject({ file, summary: expect.stringContaining(words) });
});

test.for([
  ['east', 'birch', 'west'],
  ['west', 'ash', 'east'],
  ['nn1', 'ash', 'east'],
])('dfs.ha.namenode.id = %s on every host is wrong on %s', ([id, host, value]) => {
  const key = 'dfs.ha.namenode.id';
  expect(firstProblem({ settings: { [key]: id } })).toMatchObject({ hosts: [host], key, value, effect: 'stops' });
  for (const [own, ownId] of Object.entries({ ash: 'east', birch: 'west' }))
    lab.write(own, 'hdfs-site.xml', withKey(lab.read(own, 'hdfs-site.xml'), 'hdfs-site.xml', key, ownId));
  expect(review()).toEqual([]);
});

test.for<[string, Changes, string | undefined]>([
  ['correct files', { settings: { [QUORUM]: 'ash:2181' } }, undefined],
  ['an unclosed tag', { files: { 'core-site.xml': '<configuration><property></configuration>' } }, 'core-site.xml'],
  ['a full-width colon', { settings: { [QUORUM]: 'ash\uff1a2181' } }, 'core-site.xml'],
  ['an unknown host', { settings: { [QUORUM]: 'ahs:2181' } }, 'core-site.xml'],
  ['a misspelled key', { settings: { [QUORUM]: '', 'ha.zookeeper.qourum': 'ash:2181' } }, 'core-site.xml'],
  ['a quorum of three', {}, 'zoo.cfg'],
])('one standalone ZooKeeper with %s', ([, { settings, files }, file]) => {
  writePond(lab, { settings, files: { ...files, 'zoo.cfg': undefined } });
  lab.write('ash', 'zoo.cfg', STANDALONE);
  expect(review()[0]?.file).toBe(file);
});
