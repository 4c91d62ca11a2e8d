/** Which exits the faults justify. The reasons are as Hadoop 3.3.6 and 3.4.3 log them. */
import { expect, test } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import type { LabEvent } from '../../src/base/events.js';
import type { Fault } from '../../src/base/fault.js';
import { AbortCheck } from '../../src/checks/aborts.js';
import { Violations } from '../../src/checks/check.js';
import { MAP } from '../drill/runner/fake-arena.js';

const FLUSH = 'Error: flush failed for required journal (JournalAndStream(mgr=QJM to [10.0.0.1:8485], stream=null))';
const BEHIND = 'java.lang.IllegalStateException: Cannot start writing at txid 49 when there is a stream available';
const NO_NAME = 'java.lang.IllegalArgumentException: Unable to construct journal, qjournal://m1:8485;m2:8485/ns';
const NO_ZK = 'ZK Failover Controller failed: Failed to reEstablish connection with ZooKeeper';
const NO_SPACE = 'could not start: /data/jn: no space left on the disk';

type History = (check: AbortCheck) => void;

const fault =
  (what: Fault, endedMs?: number): History =>
  (check) => {
    const inForce = { id: JSON.stringify(what), fault: what, sinceMs: 0 };
    check.onFault('begun', inForce, 0);
    if (endedMs !== undefined) check.onFault('ended', inForce, endedMs);
  };
const event =
  (role: string, what: LabEvent, atMs = 0): History =>
  (check) =>
    check.onEvent({ ...what, role, wallMs: atMs }, atMs);
const killed =
  (role: string): History =>
  (check) =>
    check.onEnd(role, { how: 'kill', code: 137, reason: 'killed' }, 0);
const cut = (from: string, to: string, endedMs?: number): History =>
  fault({ type: 'cut', from: [from], to: [to] }, endedMs);
const promised = (role: string, epoch: bigint): History =>
  event(role, { type: 'EpochPromised', journal: 'ns', epoch, previous: 0n });
const writes = (epoch: bigint): History => event('nn1', { type: 'WriterEpochEstablished', journal: 'ns', epoch });
const recovers = (source: number): History => {
  const { host, ports } = mappedRoles(MAP).find(({ id }) => id === `jn${source}`);
  return event('nn1', { type: 'RecoveryDecided', firstTxid: 1n, copies: [], chosen: `${host}:${ports[0]}` });
};
const recovered = event('nn1', { type: 'SegmentsRecovered', lastTxid: 2n, segments: 1 });
const rolled = event(
  'jn2',
  { type: 'SegmentFinalized', journal: 'ns', firstTxid: 1n, lastTxid: 2n, epoch: 1n },
  90_000,
);

/** The role exits after 100 s. */
function violationsOf(role: string, reason: string, history: readonly History[]): readonly string[] {
  const violations = new Violations();
  const check = new AbortCheck(MAP, violations.report);
  for (const happen of history) happen(check);
  check.onEnd(role, { how: 'exit', code: 1, reason }, 100_000);
  return violations.list.map(({ message }) => message);
}

test.each<[string, string, string, History[]]>([
  ['two JournalNodes are cut off', 'nn1', FLUSH, [cut('m1', 'm2'), cut('jn3', 'nn1')]],
  ['one is down, and one has a full disk', 'nn1', FLUSH, [killed('jn2'), fault({ type: 'fullDisk', on: ['m3'] })]],
  ['one has not rolled since its fault', 'nn1', FLUSH, [cut('m1', 'm2', 1000), killed('jn3')]],
  ['a newer writer exists', 'nn1', FLUSH, [writes(1n), promised('jn1', 2n), promised('jn2', 2n)]],
  ['the source of its recovery is down', 'nn1', FLUSH, [recovers(2), killed('jn2')]],
  ['the NameNode was paused', 'nn1', FLUSH, [event('lab', { type: 'RolePaused', target: 'nn1' })]],
  ['a name does not resolve', 'nn1', NO_NAME, [fault({ type: 'unresolved', from: ['*'], to: ['m2'] })]],
  ['ZooKeeper was split a moment ago', 'zkfc1', NO_ZK, [cut('zk2', 'zk3', 95_000)]],
  ['its disk is full', 'jn1', NO_SPACE, [fault({ type: 'fullDisk', on: ['jn1'] })]],
])('an exit is justified if %s', (_, role, reason, history) => {
  expect(violationsOf(role, reason, history)).toEqual([]);
});

test.each<[string, string, string, History[], string]>([
  ['its reason is no lost dependency', 'nn1', BEHIND, [cut('m1', '*')], 'for a reason that no fault justifies'],
  ['its reason is unknown', 'zk1', 'something new', [cut('m1', '*')], 'for a reason that no fault justifies'],
  ['only one JournalNode is lost', 'nn1', FLUSH, [cut('m1', 'm2'), killed('jn2')], 'a majority'],
  ['the faults are on other links', 'nn1', FLUSH, [cut('m2', 'm3'), cut('nn2', '*'), killed('jn1')], 'a majority'],
  ['one has rolled since its fault', 'nn1', FLUSH, [cut('m1', 'm2', 1000), rolled, killed('jn3')], 'a majority'],
  ['another one is the source of its recovery', 'nn1', FLUSH, [recovers(1), killed('jn2')], 'a majority'],
  ['its recovery is over', 'nn1', FLUSH, [recovers(2), recovered, killed('jn2')], 'a majority'],
  ['it is the newest writer', 'nn1', FLUSH, [promised('jn1', 2n), promised('jn2', 2n), writes(2n)], 'a majority'],
  ['names resolve', 'nn1', NO_NAME, [cut('m1', '*')], 'name resolution'],
  ['the split of ZooKeeper is long over', 'zkfc1', NO_ZK, [cut('zk2', 'zk3', 60_000), killed('jn1')], 'ZooKeeper:'],
  ['another disk is full', 'jn1', NO_SPACE, [fault({ type: 'fullDisk', on: ['m2'] })], 'its disk'],
])('an exit is a violation if %s', (_, role, reason, history, why) => {
  expect(violationsOf(role, reason, history)).toEqual([expect.stringContaining(why)]);
});
