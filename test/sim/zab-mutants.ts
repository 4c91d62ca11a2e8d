/**
 * Faults that ZooKeeper's releases have had, as they would look in this code; the numbers are those of its tracker.
 * 1192, 1343 and 2355 are in mutants.ts. No storm can show 3145, since it needs a fuzzy snapshot and ours are not: it
 * is held by test/zookeeper/tree/random.test.ts.
 */
import type { Strike } from '../../src/campaign/strikes.js';
import type { Mutant } from './mutants.js';

/** A server falls behind, and is cut off while its snapshot trickles in. Then the readers come. */
const BROKEN_SNAPSHOT: readonly Strike[] = [
  { atMs: 0, type: 'kill', target: 'zk1', forMs: 7000 },
  ...['r1', 'r2'].map((target): Strike => ({ atMs: 0, type: 'kill', target, forMs: 15_000 })),
  {
    atMs: 7000,
    type: 'fault',
    fault: { type: 'bandwidth', from: ['*'], to: ['m1'], bytesPerSecond: 1500 },
    forMs: 2500,
  },
  { atMs: 9500, type: 'fault', fault: { type: 'cut', from: ['m1'], to: ['m2', 'm3'] }, forMs: 8000 },
];

export const ZAB_MUTANTS: readonly Mutant[] = [
  {
    name: 'the leader is established before its own disk has the epoch',
    file: 'zookeeper/zab/new-epoch.ts',
    find: '!this.#synchronized.has(this.#sid) || ',
    replace: '',
    scenario: 'zk',
    caughtBy: ['PromiseOnDisk'],
    from: 14,
  },
  {
    name: '3911, 4643, 4646, 4785: the epoch is stored and NEWLEADER acknowledged before the history is logged',
    file: 'zookeeper/zab/learner.ts',
    find: 'this.#history.flush(effects);',
    replace: "if (this.#phase !== 'synchronizing') this.#history.flush(effects);",
    scenario: 'zk',
    caughtBy: ['HistoryBeforeEpoch'],
  },
  {
    name: '3023: what was proposed during a synchronization is acknowledged before NEWLEADER',
    file: 'zookeeper/zab/received-history.ts',
    find: "effects.push({ type: 'acknowledge', zxids, after: 'sync' });",
    replace: "effects.unshift({ type: 'acknowledge', zxids });",
    scenario: 'zk',
    caughtBy: ['AckAfterSync'],
    from: 5,
  },
  {
    name: '4394: a COMMIT between NEWLEADER and UPTODATE is not expected',
    file: 'zookeeper/zab/learner.ts',
    find: 'this.#history.commit(zxid, effects)',
    replace: "(this.#phase === 'acknowledged' ? undefined : this.#history).commit(zxid, effects)",
    scenario: 'zk',
    caughtBy: ['NoCrash'],
  },
  {
    name: '4712: a follower tells its leader where its tree ends, and its log is longer',
    file: 'zookeeper/zab/learner-shell.ts',
    find: 'const { lastZxid, lastCommitted } = history;',
    replace: 'const { lastCommitted } = history, lastZxid = lastCommitted;',
    scenario: 'zk',
    caughtBy: ['NoCrash'],
    from: 2,
  },
  {
    name: '2845: the tree keeps what is cut from the log',
    file: 'zookeeper/storage/storage.ts',
    find: 'this.history.lastCommitted > zxid || zxid < this.history.floor',
    replace: 'zxid < this.history.floor',
    scenario: 'zk',
    caughtBy: ['NoCrash'],
    from: 5,
  },
  {
    name: '3642, 5094: a learner whose snapshot broke off goes on with half a tree',
    file: 'zookeeper/zab/ensemble-peer.ts',
    find: ' === this.#storage.history.lastCommitted',
    replace: ' !== undefined',
    scenario: 'readonly',
    caughtBy: ['ReadOnlyKeepsTree'],
    strikes: BROKEN_SNAPSHOT,
    from: 9,
  },
  {
    name: '3104: a snapshot holds less than its zxid says',
    file: 'zookeeper/zab/leader-shell.ts',
    find: "plan.mode === 'SNAP' ? server.lastProcessedZxid : plan.after",
    replace: "plan.mode === 'SNAP' ? lastZxid : plan.after",
    scenario: 'zk',
    caughtBy: ['ServersAgree'],
    from: 33,
  },
  {
    name: '4925: a DIFF leaves out what is no longer in memory',
    file: 'zookeeper/storage/storage.ts',
    find: 'return this.#readOld(after, floor < through ? floor : through, recent);',
    replace: 'return recent;',
    scenario: 'zk',
    caughtBy: ['Converges'],
    from: 2,
  },
  {
    name: '4882: the log goes on behind a write that failed',
    file: 'zookeeper/storage/write-queue.ts',
    find: 'await this.#log.append(txns);',
    replace: 'await this.#log.append(txns).catch(() => this.#log.roll().catch(() => {}));',
    scenario: 'zk',
    caughtBy: ['AckedTransactionKept'],
    from: 2,
  },
  {
    name: '1154, 1156: a follower that is ahead is not cut back',
    file: 'zookeeper/zab/synchronization.ts',
    find: "{ mode: 'TRUNC', after: committed }",
    replace: "{ mode: 'DIFF', after: committed }",
    scenario: 'zk',
    caughtBy: ['ServersAgree'],
    from: 40,
  },
  {
    name: '1319, 1412: a follower keeps what only it has of an epoch that is over',
    file: 'zookeeper/zab/synchronization.ts',
    find: "mode: common === peerLastZxid ? 'DIFF' : 'TRUNC'",
    replace: "mode: 'DIFF'",
    scenario: 'zk',
    caughtBy: ['ServersAgree'],
    from: 7,
  },
  {
    name: '962: proposals overtake the history that a follower is sent',
    file: 'zookeeper/zab/leader-shell.ts',
    find: 'connection.held = [];',
    replace: '',
    scenario: 'zk',
    caughtBy: ['Converges'],
    from: 20,
  },
  {
    name: '1514: an election goes back to an earlier round',
    file: 'zookeeper/election/fast-leader-election.ts',
    find: 'n.round < this.#round && this.#proposed.leader !== NOBODY',
    replace: 'false',
    scenario: 'zk',
    caughtBy: ['RoundOnlyGrows'],
  },
];
