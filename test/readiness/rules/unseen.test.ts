/** What a verdict admits that it has not verified. */
import { expect, test } from 'vitest';
import { revealLines, watchedLine } from '../../../src/readiness/text.js';
import { strictly } from '../../../src/readiness/unseen-links.js';
import { cluster, fencing, hanging, readinessAfter, refusing, set, shape, TRUE, WATCHED } from './states.js';
import { defectsOf, READY } from './verdicts.js';

const SSH = { type: 'ssh', port: 22 };
const UNLISTED = set('zkfc2', { inElection: undefined });
const tailing = (sinceLoadMs, sinceListingMs, listingMs) =>
  set('nn2', { tailing: { sinceLoadMs, sinceListingMs, listingMs } });
const read = (targets, sinceReadMs = 1000) => set(targets, { sinceReadMs });
const NO_READ = tailing(undefined, undefined, 5);
const SESSION = ['standby-zkfc', 'zkfc2 to ZooKeeper'];
const FENCING = ['fencing', 'fencing by zkfc2'];
const JOURNAL = ['journal-quorum', 'nn2 to JournalNodes'];
const HEARTBEATS = ['no-datanode', 'DataNodes to nn2'];

test.each([
  ['everything answers', []],
  ['sshfence has a fallback', [fencing(SSH, TRUE)]],
  ['the fencing is a script', [fencing({ type: 'script' })]],
  // The standby reads once a minute, and 20 s are allowed for the polls.
  ['the standby has loaded edits lately', [tailing(80_000, undefined, 5)]],
  ['a majority has served its listing', [tailing(undefined, 1000, 4999), read('jn1 jn2')]],
  ['only a roll can show a read', [tailing(200_000, undefined, undefined)]],
  ['one DataNode is on time', [set('namenode', { missedHeartbeats: { late: 2, silent: 0 } })]],
  ['the standby does not answer', [hanging('nn2')]],
])('no link is unseen if %s', (_, changes) => {
  const readiness = readinessAfter(WATCHED, changes);
  expect(readiness.unverified.filter(({ link }) => link)).toEqual([]);
  expect(strictly(readiness)).toEqual(readiness);
});

test.each([
  ['the watches cannot be listed', [UNLISTED, set('zk1', { lockWatchers: [] })], SESSION, /AdminServer/],
  ['a server is not watched', [UNLISTED, set('nn1', { quorumAddresses: 5 })], SESSION, /every ZooKeeper server/],
  [
    'a server has too many watches',
    [UNLISTED, set('zk1 zk2', { lockWatchers: [] }), set('zk3', { hasManyWatches: true })],
    SESSION,
    /zkfc2; .*too many/,
  ],
  [
    'the watches do not identify the ZKFC',
    [UNLISTED, set('zookeeper', { lockWatchers: [] }), refusing('zk1')],
    SESSION,
    /log of zkfc2\.$/,
  ],
  ['the methods are not known', [set('zkfc2', { config: undefined })], FENCING, /dfs\.ha\.fencing\.methods/],
  ['only sshfence can succeed', [fencing({ ...TRUE, succeeds: false }, SSH)], FENCING, /^On m2/],
  // The next read has succeeded or timed out after one more minute, the allowance, and the timeout of 20 s.
  ['the last load is too old', [tailing(80_001, undefined, 5)], JOURNAL, /100 s for nn2/],
  ['no roll has shown a read', [tailing(200_001, undefined, undefined)], JOURNAL, /3 min 40 s for nn2/],
  [
    'only a minority has served the listing',
    [tailing(undefined, 1000, 5), read('jn1'), read('jn2', 80_001)],
    JOURNAL,
    /--strict/,
  ],
  ['the listing was slow', [tailing(undefined, 1000, 5000), read('journalnode')], JOURNAL, /--strict/],
  ['the listing is too old', [tailing(undefined, 80_001, 5), read('journalnode')], JOURNAL, /--strict/],
  ['the heartbeats cannot be read', [set('nn2', { missedHeartbeats: undefined })], HEARTBEATS, /nn2/],
  ['all heartbeats are late', [set('nn2', { missedHeartbeats: { late: 3, silent: 0 } })], HEARTBEATS, /nn2/],
])('a link is unseen if %s, which makes a strict verdict unknown', (_, changes, [id, link], reveal) => {
  const readiness = readinessAfter(WATCHED, changes);
  expect(readiness.unverified.filter((each) => each.link)).toMatchObject([{ id, link, decisive: false }]);
  expect(defectsOf(readiness)).toEqual([]);
  expect(revealLines(readiness)).toEqual([expect.stringMatching(reveal)]);
  expect(watchedLine(readiness, Infinity)).toMatch(new RegExp(`^(ready|at risk): .*; not seen: ${link}$`));
  const strict = strictly(readiness);
  expect(watchedLine(strict)).toBe(`unknown; not seen: ${link}`);
  expect(strict.unverified.filter(({ decisive }) => decisive)).toMatchObject([{ id }]);
});

test.each([
  [[refusing('jn2 jn3')], 'not ready: no JournalNode quorum (jn2, jn3 are down)'],
  [[set('nn1', { rpcUnavailable: 'slow' })], 'unknown: the RPC port of nn1 is not responding'],
])('an unseen link adds nothing to a verdict that is decided: %#', (changes, line) => {
  const readiness = strictly(readinessAfter(WATCHED, NO_READ, changes));
  expect([watchedLine(readiness, Infinity), revealLines(readiness)]).toEqual([line, []]);
});

test('on a narrow line, the unseen links displace the successor, but never a risk', () => {
  const caveat = 'not seen: zkfc2 to ZooKeeper, nn2 to JournalNodes';
  const [ready, whole] = [readinessAfter(WATCHED, NO_READ, UNLISTED), `${READY}; ${caveat}`];
  expect([whole.length, whole.length - 1].map((width) => watchedLine(ready, width))).toEqual([
    whole,
    `ready; ${caveat}`,
  ]);
  expect(watchedLine(readinessAfter(WATCHED, NO_READ, UNLISTED, refusing('jn3')), 30)).toBe(
    `at risk: jn3 is down; ${caveat}`,
  );
});

const uncheckedAfter = (...changes) =>
  readinessAfter(changes).unverified.flatMap(({ id, decisive, link }) => (decisive || link ? [] : id));

test("a lab leaves only the edits' contents unchecked, and a real cluster also what is on the standby's host", () => {
  expect(uncheckedAfter()).toEqual(['edits-gap']);
  expect(uncheckedAfter(WATCHED)).toEqual([
    'edits-gap',
    'journal-unresolved',
    'standby-unreachable',
    'standby-storage',
    'no-datanode',
  ]);
  expect(defectsOf(readinessAfter(WATCHED))).toEqual([]);
  expect(uncheckedAfter(WATCHED, refusing('nn2'))).toEqual(['edits-gap']);
});

test.each([
  ['a script', [], [fencing({ type: 'script' }, TRUE)], ['fencing']],
  ['a script that is never run', [], [fencing(TRUE, { type: 'script' })], []],
  ["sshfence's key", [], [fencing(SSH)], ['fencing']],
  ['fencing that does nothing, without JournalNodes', [shape({ jn: 0 }), fencing()], [fencing(TRUE)], ['fencing']],
  ['a lab without DataNodes', [], [shape({ dn: 0 })], ['no-datanode']],
  [
    'a cluster without DataNodes',
    WATCHED,
    [set('namenode', { dataNodeCounts: { live: 0, dead: 0 } })],
    ['no-datanode'],
  ],
  ['segments that cannot be listed', WATCHED, [set('nn2', { txid: '19' })], ['edits-gap']],
  ["a JournalNode's /jmx", WATCHED, [set('jn1', { jmxProblem: 'HTTP 500' })], ['journal-degraded']],
  [
    'an ACL on the election',
    WATCHED,
    [cluster({ electionUnreadable: { why: 'NoAuth', closed: true } })],
    ['breadcrumb-mismatch'],
  ],
  ["settings from the NameNode's /conf", WATCHED, [set('zkfc2', { configSource: 'daemon' })], ['fencing']],
  ['settings from two sources', WATCHED, [set('zkfc2', { configSource: 'mixed' })], ['fencing']],
  ['settings from the local files', WATCHED, [set('nn2', { configSource: 'files' })], ['fencing']],
])('what remains unchecked with %s', (_, base, changes, added) => {
  expect(uncheckedAfter(base, changes).toSorted()).toEqual([...uncheckedAfter(base), ...added].toSorted());
  expect(defectsOf(readinessAfter(base, changes))).toEqual([]);
});

test('a lab knows all of its links', () => {
  expect(revealLines(readinessAfter())).toEqual([]);
});

test('what decides the verdict is listed first', () => {
  expect(readinessAfter(WATCHED, set('nn2', { rpcUnavailable: 'slow' })).unverified[0].decisive).toBe(true);
});
