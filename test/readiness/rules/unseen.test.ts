/** What a verdict admits that it has not verified. */
import { expect, test } from 'vitest';
import { prometheusText } from '../../../src/readiness/prometheus.js';
import { revealLines, watchedLine } from '../../../src/readiness/text.js';
import { strictly } from '../../../src/readiness/unseen-links.js';
import {
  cluster,
  fencing,
  hanging,
  readinessAfter,
  refusing,
  set,
  shape,
  stateAfter,
  TRUE,
  WATCHED,
} from './states.js';
import { defectsOf } from './verdicts.js';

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
  ['there is no DataNode', [set('namenode', { dataNodeCounts: { live: 0, dead: 0 }, missedHeartbeats: undefined })]],
])('no link is unseen if %s', (_, changes) => {
  const readiness = readinessAfter(WATCHED, changes);
  expect(readiness.unverified.filter(({ link }) => link)).toEqual([]);
  expect(strictly(readiness)).toEqual(readiness);
});

test.each([
  ['the watches cannot be listed', [UNLISTED, set('zk1', { lockWatchers: [] })], SESSION, /of zk2, zk3\. Or/],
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
  // The next read has succeeded or timed out after one more minute, the allowance, and the timeout of 20 s.
  ['the last load is too old', [tailing(80_001, undefined, 5)], JOURNAL, /--wait 100\..*nn2/],
  ['no roll has shown a read', [tailing(200_001, undefined, undefined)], JOURNAL, /--wait 220\..*nn2/],
  [
    'only a minority has served the listing',
    [tailing(undefined, 1000, 5), read('jn1'), read('jn2', 80_001)],
    JOURNAL,
    /--wait/,
  ],
  ['the listing was slow', [tailing(undefined, 1000, 5000), read('journalnode')], JOURNAL, /--wait/],
  ['the listing is too old', [tailing(undefined, 80_001, 5), read('journalnode')], JOURNAL, /--wait/],
  ['the heartbeats cannot be read', [set('nn2', { missedHeartbeats: undefined })], HEARTBEATS, /nn2/],
  ['all heartbeats are late', [set('nn2', { missedHeartbeats: { late: 3, silent: 0 } })], HEARTBEATS, /nn2/],
])('a link is unseen if %s, which makes the verdict unknown', (_, changes, [id, link], reveal) => {
  const readiness = readinessAfter(WATCHED, changes);
  expect(readiness.verdict).toBe('unknown');
  expect(readiness.unverified.filter((each) => each.link)).toMatchObject([{ id, link }]);
  expect(readiness.unverified.filter(({ decisive }) => decisive)).toMatchObject([{ id, link }]);
  expect(defectsOf(readiness)).toEqual([]);
  expect(revealLines(readiness)).toEqual([expect.stringMatching(reveal)]);
  expect(watchedLine(readiness)).toMatch(new RegExp(`^unknown(, at best at risk: .*)?; not seen: ${link}$`));
  expect(strictly(readiness)).toEqual(readiness);
});

test("sshfence's login, which no setting shows, decides only a strict verdict", () => {
  const readiness = readinessAfter(WATCHED, fencing({ ...TRUE, succeeds: false }, SSH));
  expect([watchedLine(readiness), revealLines(readiness)]).toEqual(['at risk: sshfence needs m1 to be up', []]);
  expect(readiness.unverified.filter(({ link }) => link)).toMatchObject([{ id: 'fencing', decisive: false }]);
  const strict = strictly(readiness);
  expect(watchedLine(strict)).toMatch(/^unknown, .*; not seen: fencing by zkfc2$/);
  expect(revealLines(strict)).toEqual([expect.stringMatching(/^On m2/)]);
});

test.each([
  [[refusing('jn2 jn3')], 'not ready: no JournalNode quorum (jn2, jn3 are down)'],
  [[set('nn1', { rpcUnavailable: 'slow' })], 'unknown: the RPC port of nn1 is not responding'],
])('an unseen link adds nothing to a verdict that is decided: %#', (changes, line) => {
  const readiness = strictly(readinessAfter(WATCHED, NO_READ, changes));
  expect([watchedLine(readiness, Infinity), revealLines(readiness)]).toEqual([line, []]);
});

test('even a narrow line names every unseen link, and the risk that is known', () => {
  const caveat = 'not seen: zkfc2 to ZooKeeper, nn2 to JournalNodes';
  expect(watchedLine(readinessAfter(WATCHED, NO_READ, UNLISTED), 30)).toBe(`unknown; ${caveat}`);
  expect(watchedLine(readinessAfter(WATCHED, NO_READ, UNLISTED, refusing('jn3')), 30)).toBe(
    `unknown, at best at risk: jn3 is down; ${caveat}`,
  );
});

test.each([
  ['a healthy cluster', [], 'unknown', ['id="standby-zkfc",link="zkfc2 to ZooKeeper"} 1']],
  ['a NameNode that hangs', [set('nn1', { rpcUnavailable: 'slow' })], 'unknown', []],
  ['a lost quorum', [refusing('jn2 jn3')], 'not-ready', []],
])('the gauges tell an unseen link from an outage: %s', (_, changes, verdict, links) => {
  const all = [WATCHED, UNLISTED, changes];
  const text = prometheusText('c', stateAfter(all).state, readinessAfter(all));
  expect(text.match(/(?<=verdict=")[a-z-]+(?="} 1)/g)).toEqual([verdict]);
  expect(text.match(/(?<=^halab_readiness_unseen_links.*,)id=.*/gm) ?? []).toEqual(links);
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
