/** Which bugs a release and its settings expose, and how that is printed. */
import { describe, expect, test } from 'vitest';
import { bareVersion } from '../../src/bugs/advice.js';
import { knownBugs } from '../../src/bugs/catalogue.js';
import { isExposed } from '../../src/bugs/exposure.js';
import { addKnownBugs } from '../../src/bugs/review-text.js';
import { reviewBugs, type Installed } from '../../src/bugs/review.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { unreadKeysOf } from '../../src/predict/release.js';
import { PLAIN_STYLE, TextPage } from '../../src/report/text-page.js';
import { SAMPLE_RELEASES, sampleBug } from './sample.js';

const TAILING = 'dfs.ha.tail-edits.in-progress';
const EDITS = 'dfs.namenode.shared.edits.dir';
const [CONNECT, WRITE] = ['ipc.client.connect.timeout', 'dfs.qjournal.write-txns.timeout.ms'];
const QUORUM = 'ha.zookeeper.quorum';
const bug = sampleBug({
  releases: {
    ...SAMPLE_RELEASES,
    affected: ['3.1.1 to 3.1.4', '3.3.2 to 3.3.6'],
    fixed: ['3.2.4', '3.4.0 and later'],
    unaffected: ['3.3.0 to 3.3.1'],
  },
  exposedBy: [{ key: TAILING, is: true }],
  signature: [{ by: 'namenode', text: 'The sample has failed' }],
  workaround: { text: 'Avoid it.', cost: { unverified: 'None.' }, config: { hadoop: { [TAILING]: false } } },
});

const site = (values: Record<string, string> = { [TAILING]: 'true' }, nameservice = 'a') => ({
  conf: configurationOf({ 'dfs.ha.namenodes.a': 'x,y', 'dfs.ha.namenodes.b': 'x,y,z', ...values }),
  unreadKeys: [],
  nameservice,
  nameNodeId: 'x',
  zooKeepers: 3,
});
const hadoop = (version: string | null, more: Partial<Installed> = {}): Installed => ({
  product: 'hadoop',
  version,
  sites: [site()],
  ...more,
});

function textOf(installed: readonly Installed[], isVerbose = false): string {
  const page = new TextPage(PLAIN_STYLE);
  addKnownBugs(page, reviewBugs([bug], installed), { isVerbose });
  return page.toString();
}

test.each([
  ['3.3.6', 'release', ['3.4.0']],
  ['3.1.4', 'release', ['3.2.4']],
  ['3.3.1', 'release', []],
  ['3.2.4', 'release', []],
  ['3.9.12', 'release', []],
  ['3.3', 'line', ['3.4.0']],
  ['3.1', 'line', ['3.2.4']],
  ['3.4', 'line', []],
  ['3.3.7', 'unlisted', ['3.4.0']],
  ['2.7.7', 'unlisted', []],
  ['Unknown', 'unlisted', []],
  ['3.1.1.7.1.9.0-387', 'vendor', ['3.2.4']],
  ['3.3.6-amzn-3', 'vendor', ['3.4.0']],
  ['3.0.0-cdh6.3.2', 'vendor', []],
  ['3.4.0-SNAPSHOT', 'vendor', []],
])('%s is taken as %s, with bugs that are fixed in %j', (version, basis, fixes) => {
  const [release] = reviewBugs([bug], [hadoop(version)]);
  expect([release?.basis, release?.bugs.map(({ fixedIn }) => fixedIn)]).toEqual([basis, fixes]);
  const text = textOf([hadoop(version)]);
  expect(text.includes('may have')).toBe(basis !== 'release');
  expect(text.includes('proves nothing')).toBe(basis === 'vendor');
  expect(text).toContain('Every release has others.');
  expect(text).not.toMatch(/safe/i);
});

test('a bug takes one line, and its advice needs --verbose', () => {
  expect(textOf([hadoop('3.3.6')]).split('\n')).toEqual([
    'Known bugs that Hadoop 3.3.6 has with these settings:',
    '  HDFS-1: A title (outage; fixed in 3.4.0)',
    expect.stringContaining('Every release has others.'),
    expect.stringContaining('`halab bugs ID`'),
  ]);
  expect(textOf([hadoop('3.3.6')], true)).toMatch(
    /is true\n +What happens\.\n +Fix: Avoid it\. Unverified cost: None\. Upgrade .*\sHadoop\s+3\.4\.0/,
  );
  expect(textOf([hadoop(null)])).toContain('no daemon reported its release');
});

test('only the nameservices with the settings are named, and only the bugs of the product', () => {
  const sites = [site({}, 'a'), site(undefined, 'b')];
  const releases = reviewBugs([bug], [hadoop('3.3.6', { sites }), { product: 'zookeeper', version: '3.3.6', sites }]);
  expect(releases.map(({ bugs }) => bugs.map(({ nameservices }) => nameservices))).toEqual([[['b']], []]);
  expect(reviewBugs([bug], [hadoop('3.3.6', { sites: [site({})] })])[0]?.bugs).toEqual([]);
});

test("during an upgrade, a NameNode's bug is not attributed to the JournalNodes", () => {
  const nameNode = (id: string, version: string) => hadoop(version, { role: { id, kind: 'namenode' } });
  const journalNode = hadoop('3.3.5', { role: { id: 'jn1', kind: 'journalnode' } });
  const all = [nameNode('nn1', '3.3.6'), nameNode('nn2', '3.4.0'), journalNode];
  expect(reviewBugs([bug], all).map(({ roles, bugs }) => `${roles} ${bugs.length}`)).toEqual([
    'nn1 1',
    'nn2 0',
    'jn1 0',
  ]);
  expect(textOf(all)).toContain('Hadoop 3.3.6 (nn1) has');
  expect(reviewBugs([bug], [journalNode])[0]?.bugs).toHaveLength(1);
});

describe('in the catalogue', () => {
  const review = (versions: readonly string[], values = {}) => {
    const sites = [site({ [EDITS]: 'qjournal://a:1;b:1;c:1/a', ...values })];
    return reviewBugs(
      knownBugs(),
      versions.map((version) => hadoop(version, { sites })),
    );
  };
  function printed(versions: readonly string[], isVerbose = false) {
    const page = new TextPage(PLAIN_STYLE);
    addKnownBugs(page, review(versions), { isVerbose });
    const text = page.toString();
    return { text: text.replace(/\s+/g, ' '), listed: text.match(/(?<=^ {2})[\w-]+(?=: )/gm) };
  }

  test.each([
    ['3.1.1.7.1.9.0-387', '3.1.2'],
    ['3.1.1', '3.1.2'],
    ['3.1.0', '3.1.2'],
    ['3.0.0-cdh6.3.2', '3.1.2'],
    ['2.10.3', '2.10.2'],
    ['3.3.7', '3.3.6'],
    ['3.6.0', '3.5.0'],
  ])('%s gets the list of %s', (version, nearest) => {
    const [own, other] = review([version, nearest], { [TAILING]: 'true' }).map(({ bugs }) => bugs.map(({ id }) => id));
    expect(own).toEqual(other);
  });

  test('the bugs of every cluster and of upgrades share a line, and the data keeps them', () => {
    const { text, listed } = printed(['3.4.1']);
    expect(listed).toEqual(['HDFS-4957', 'HDFS-16688']);
    expect(text).toContain(
      '2 in every cluster (mkdirs-not-synced, journal-sync-duplicate) and 3 with a rolling upgrade',
    );
    expect(review(['3.4.1'])[0]?.bugs).toHaveLength(7);
  });

  test('a bug that another release fixes has its own line, whatever the settings', () => {
    expect(printed(['3.3.6']).listed).toEqual(['HDFS-4957', 'HDFS-17231', 'HDFS-16688']);
  });

  test('--verbose lists all, with data loss first', () => {
    const { listed } = printed(['3.4.1'], true);
    expect(listed).toHaveLength(7);
    expect(listed?.slice(0, 2)).toEqual(['HDFS-17164', 'mkdirs-not-synced']);
  });

  test('the bugs of upgrades are listed while the daemons run different releases', () => {
    expect(printed(['3.3.6', '3.4.1']).listed?.[0]).toBe('HDFS-17164');
  });

  test('every title begins with its trigger', () => {
    for (const { title } of knownBugs()) expect(title).toMatch(/^(?:If|After|While) .+, /);
  });
});

describe('an exposure', () => {
  test('ignores a key that the release does not read', () => {
    const key = 'dfs.ha.nn.not-become-active-in-safemode';
    const on = (version: string) =>
      isExposed([{ key, is: 'true' }], { ...site({ [key]: 'true' }), unreadKeys: unreadKeysOf(version) });
    expect(['3.2.4', '3.3.0', '3.1.1.7.1.9.0-387'].map(on)).toEqual([false, true, true]);
  });

  test.each([
    [{ key: TAILING, is: 'true' }, { [TAILING]: ' TRUE ' }, true],
    [{ key: TAILING, is: 'true' }, { [TAILING]: 'yes' }, false],
    [{ key: TAILING, is: 'true' }, { [`${TAILING}.a`]: 'true' }, false],
    [{ key: TAILING, is: 'false' }, {}, true],
    [{ key: 'dfs.ha.automatic-failover.enabled', is: 'true' }, { 'dfs.ha.automatic-failover.enabled.a': 'true' }, true],
    [
      { key: 'dfs.ha.automatic-failover.enabled', is: 'true' },
      { 'dfs.ha.automatic-failover.enabled.b': 'true' },
      false,
    ],
    [{ key: 'dfs.ha.log-roll.period', atLeast: '120' }, { 'dfs.ha.log-roll.period': '2m' }, true],
    [{ key: 'dfs.ha.log-roll.period', atLeast: '2m' }, { 'dfs.ha.log-roll.period': '119' }, false],
    [{ key: 'dfs.ha.log-roll.period', atLeast: '2m' }, { 'dfs.ha.log-roll.period': 'soon' }, true],
    [{ key: CONNECT, atLeast: WRITE }, {}, true],
    [{ key: CONNECT, atLeast: WRITE }, { [WRITE]: '60000' }, false],
    [{ nameNodes: 3 }, {}, false],
    [{ nameNodes: 2 }, {}, true],
    [{ zooKeepers: 5 }, {}, false],
    [{ journalNodes: 3 }, { [`${EDITS}.a`]: 'qjournal://a:1;b:1;c:1/a' }, true],
    [{ journalNodes: 1 }, { [EDITS]: 'file:///mnt/edits' }, false],
    [{ journalNodes: 1 }, { [EDITS]: 'file:/mnt/edits' }, false],
    [{ hostNamesIn: EDITS }, { [EDITS]: 'qjournal://10.0.0.1:8485;[::1]:8485/name' }, false],
    [{ hostNamesIn: EDITS }, { [EDITS]: 'qjournal://10.0.0.1:8485;j2/name' }, true],
    [{ hostNamesIn: QUORUM }, { [QUORUM]: '10.0.0.1:2181, 10.0.0.2/chroot' }, false],
    [{ hostNamesIn: QUORUM }, { [QUORUM]: 'z1:2181' }, true],
  ])('%j with %j is %s', (exposure, values, expected) => {
    expect(isExposed([exposure], site(values))).toBe(expected);
  });
});

test.each([
  ['3.8.4-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c, built on 2024-02-12 22:16 UTC', '3.8.4'],
  ['3.6.3--6401e4ad2087061bc6b9f80dec2d69f2e3c8660a, built on 04/08/2021 16:35 GMT', '3.6.3'],
  ['3.4.6-1569965, built on 02/20/2014 09:09 GMT', '3.4.6'],
  ['3.5.5.7.1.9.0-387-6401e4ad2087061bc6b9f80dec2d69f2e3c8660a, built on', '3.5.5.7.1.9.0-387'],
  ['3.4.6-292--1, built on', '3.4.6-292--1'],
  ['3.3.6, r1be78238728da9266a4f88195058f08fd012bf9c', '3.3.6'],
  ['3.3.6-amzn-3', '3.3.6-amzn-3'],
])('a daemon that reports %s runs %s', (reported, version) => {
  expect(bareVersion(reported)).toBe(version);
});
