/**
 * Faults put into the code on purpose, as data: each is one line changed, and the check that has to notice. They show
 * that the checks are able to fail.
 */
import type { ScenarioName } from '../../src/campaign/scenario.js';
import type { Strike } from '../../src/campaign/strikes.js';
import type { Mutation } from './compiled.js';

export interface Mutant extends Mutation {
  readonly name: string;
  readonly scenario: ScenarioName;
  /** Any of these. */
  readonly caughtBy: readonly string[];
  /** Where it showed last: the search through all seeds begins here. */
  readonly from?: number;
  /** These, instead of each seed's storm: for what a storm seldom brings about. */
  readonly strikes?: readonly Strike[];
}

const MACHINES = ['m1', 'm2', 'm3'];

/** Each NameNode in turn is alone, and alive: whoever was active does not hear that it has to step down. */
const CUT_OFF = ['m1', 'm2'].map((machine, index): Strike => {
  const others = [...MACHINES, 'c1', 'c2', 'c3'].filter((other) => other !== machine);
  return { atMs: 2000 + 8000 * index, type: 'fault', fault: { type: 'cut', from: [machine], to: others }, forMs: 6000 };
});

/** Each NameNode in turn stands still with its ZKFC, and wakes up with what it knew. */
const FROZEN = [1, 2].flatMap((side) =>
  ['nn', 'zkfc'].map((kind): Strike => ({ atMs: 9000 * side - 7000, type: 'pause', target: kind + side, forMs: 6000 })),
);

/** All replicas lose at once what is not on their disks. */
const ALL_DARK = [6000, 14_000].flatMap((atMs) =>
  MACHINES.map((machine): Strike => ({ atMs, type: 'power', machine, forMs: 500 })),
);

/** Each client in turn is heard, and hears nothing. */
const UNANSWERED = ['c1', 'c2', 'c3', 'c4'].map((client, index): Strike => {
  const fault = { type: 'cut', from: MACHINES, to: [client], oneWay: true } as const;
  return { atMs: 300 + 1900 * index, type: 'fault', fault, forMs: 1200 };
});

export const MUTANTS: readonly Mutant[] = [
  {
    name: 'a follower acknowledges a proposal before its disk has it',
    file: 'zookeeper/zab/received-history.ts',
    find: "effects.push({ type: 'acknowledge', zxids: this.#toAcknowledge, after: 'sync' });",
    replace: "effects.push({ type: 'acknowledge', zxids: this.#toAcknowledge });",
    scenario: 'zk',
    caughtBy: ['AckAfterSync'],
  },
  {
    name: 'a JournalNode answers before its disk has the edits',
    file: 'journal/journal-shell.ts',
    find: 'const durable = this.directory.sync();',
    replace: 'const durable = Promise.resolve();',
    scenario: 'qjm',
    caughtBy: ['RecoveryKeepsAcknowledged', 'AcknowledgedWriteKept'],
    from: 6,
  },
  {
    name: 'a JournalNode ignores the epoch it promised',
    file: 'journal/state/epochs.ts',
    find: 'if (info.epoch < this.#lastPromisedEpoch) {',
    replace: 'if (info.epoch < 0n) {',
    scenario: 'qjm',
    caughtBy: ['PromiseKept'],
    from: 2,
  },
  {
    name: 'votes are compared by sid alone',
    file: 'zookeeper/election/fast-leader-election.ts',
    find: 'if (a.peerEpoch !== b.peerEpoch)',
    replace: 'return a.leader > b.leader; if (a.peerEpoch !== b.peerEpoch)',
    scenario: 'zk',
    caughtBy: ['ElectedMostRecent', 'LeaderLogCompleteness'],
    from: 2,
  },
  {
    name: 'the old active is not fenced',
    file: 'zkfc/zk-failover-controller.ts',
    find: "return [{ type: 'findOldActive', data: input.data }];",
    replace: "return [{ type: 'fenced', ok: true, reason: '' }];",
    scenario: 'ha',
    caughtBy: ['ActiveBeforeFenced'],
    from: 21,
  },
  {
    name: 'an ephemeral node stays when its session ends',
    file: 'zookeeper/tree/data-tree.ts',
    find: 'const own = this.ephemerals.get(session);',
    replace: 'if (session !== 0n) return; const own = this.ephemerals.get(session);',
    scenario: 'zk',
    caughtBy: ['EphemeralOutlivesSession'],
    from: 2,
  },
  {
    name: 'a change of the ensemble is committed by the new one alone',
    file: 'zookeeper/zab/broadcast.ts',
    find: 'const held = active.reachedByQuorum(',
    replace: 'const held = (next ?? active).reachedByQuorum(',
    scenario: 'reconfig',
    caughtBy: ['CommittedLogDurability', 'LeaderLogCompleteness', 'TotalOrder', 'Agreement'],
    from: 25,
  },
  {
    name: 'a server without a quorum serves clients that have not allowed it',
    file: 'zookeeper/server/session-opening-shell.ts',
    find: 'readOnly !== true',
    replace: 'false',
    scenario: 'readonly',
    caughtBy: ['ReadOnlyByConsent'],
  },
  {
    name: 'a server without a quorum says that it has done a write',
    file: 'zookeeper/server/zookeeper-server.ts',
    find: 'ErrorCode.NOTREADONLY',
    replace: 'ErrorCode.OK',
    scenario: 'readonly',
    caughtBy: ['ReadOnlyRefusesWrites'],
  },
  {
    name: 'a server without a quorum does not tell a client that its local session is over',
    file: 'zookeeper/server/session-opening-shell.ts',
    find: 'this.validated(sessionId, false);',
    replace: ';',
    scenario: 'readonly',
    caughtBy: ['ReadsWithoutQuorum'],
  },
  // The same five, elsewhere, and their relatives.
  {
    name: 'a follower acknowledges NEWLEADER before its disk has the epoch',
    file: 'zookeeper/zab/learner.ts',
    find: "{ type: 'storeCurrentEpoch', epoch: this.epoch },",
    replace: '',
    scenario: 'zk',
    caughtBy: ['PromiseOnDisk'],
  },
  {
    name: 'an accepted epoch stays in memory',
    file: 'zookeeper/storage/storage.ts',
    find: "this.after(() => this.#writeEpoch('accepted', epoch));",
    replace: '',
    scenario: 'zk',
    caughtBy: ['PromiseOnDisk'],
  },
  {
    name: 'a server counts as durable what its disk has not synced',
    file: 'zookeeper/storage/txn-log.ts',
    find: 'await this.#sync(file);',
    replace: 'await file.settle();',
    scenario: 'zk',
    caughtBy: ['AckedTransactionKept'],
    strikes: ALL_DARK,
  },
  {
    name: 'a log that is cut keeps what is behind the cut',
    file: 'zookeeper/storage/txn-log.ts',
    find: 'let size = FILE_HEADER_BYTES;',
    replace: 'return; let size = FILE_HEADER_BYTES;',
    scenario: 'zk',
    caughtBy: ['ServersAgree', 'ElectedMostRecent', 'TotalOrder', 'Agreement'],
    from: 40,
  },
  {
    name: 'a leader does not ask which epochs its followers have accepted',
    file: 'zookeeper/zab/new-epoch.ts',
    find: 'if (acceptedEpoch >= this.#number)',
    replace: 'if (acceptedEpoch >= this.#number && sid === this.#sid)',
    scenario: 'zk',
    caughtBy: ['EpochIsNew', 'EpochOnlyGrows', 'Leadership1'],
    from: 108,
  },
  {
    name: 'a leader goes on although a follower is ahead of it',
    file: 'zookeeper/zab/leader.ts',
    find:
      'if (currentEpoch > this.#currentEpoch || (currentEpoch === this.#currentEpoch && p.zxid > ' +
      'this.#initialZxid)) {',
    replace: 'if (false) {',
    scenario: 'zk',
    caughtBy: ['LeaderMostRecent', 'LeaderLogCompleteness'],
    from: 165,
  },
  {
    name: 'a leader tells of its epoch before its disk has it',
    file: 'zookeeper/zab/leader.ts',
    find: "effects.push({ type: 'send', to: learner.id, packet: info, after: 'sync' });",
    replace: "effects.push({ type: 'send', to: learner.id, packet: info });",
    scenario: 'zk',
    caughtBy: ['PromiseOnDisk'],
  },
  {
    name: 'a leader commits what its own disk does not have',
    file: 'zookeeper/zab/broadcast.ts',
    find: 'this.#proposals.push(txn);',
    replace: 'this.#proposals.push(txn), this.#acked.set(this.#sid, txn.zxid);',
    scenario: 'zk',
    caughtBy: ['CommittedLogDurability'],
  },
  {
    name: 'an ephemeral node stays on followers',
    file: 'zookeeper/server/replica.ts',
    find: 'const result = this.tree.apply(header, record);',
    replace:
      "const result = this.tree.apply(header, record.kind === 'closeSession' && this.tracker === undefined ? { " +
      "kind: 'error', txn: { err: 0 } } : record);",
    scenario: 'zk',
    caughtBy: ['EphemeralOutlivesSession'],
    from: 2,
  },
  {
    name: 'a multi that fails is carried out in part',
    file: 'zookeeper/tree/data-tree.ts',
    find: 'else if (failed) {',
    replace: 'else if (false) {',
    scenario: 'zk',
    caughtBy: ['MultiAtomic'],
  },
  {
    name: 'a set does not look at the version',
    file: 'zookeeper/tree/refusal.ts',
    find: 'if (expected !== -1 && expected !== current)',
    replace: 'if (false)',
    scenario: 'zk',
    // Of a multi, too: one that had to fail for it goes through.
    caughtBy: ['VersionUnique', 'MultiAtomic'],
  },
  {
    name: 'a JournalNode promises an epoch twice',
    file: 'journal/state/epochs.ts',
    find: 'if (epoch <= this.#lastPromisedEpoch) {',
    replace: 'if (epoch < this.#lastPromisedEpoch) {',
    scenario: 'qjm',
    caughtBy: ['PromiseOnlyGrows', 'OneWriterAnEpoch'],
    from: 33,
  },
  {
    name: 'a JournalNode answers newEpoch and promises nothing',
    file: 'journal/state/epochs.ts',
    find: 'this.#promise(epoch, effects);',
    replace: '',
    scenario: 'qjm',
    caughtBy: ['EpochOnMajority', 'OneWriterAnEpoch'],
  },
  {
    name: 'a JournalNode does not write down which recovery it accepted',
    file: 'journal/journal-shell.ts',
    find: 'return directory.writePaxos(effect.segmentTxid, effect.data);',
    replace: 'return undefined;',
    scenario: 'qjm',
    caughtBy: ['RecoveryRemembered', 'RecoveryDecidesOnce', 'FinalizedEqual'],
    from: 2,
  },
  {
    name: 'a NameNode becomes active without the edits it lacks',
    file: 'namenode/core.ts',
    find: 'applied = await tailOnce(namespace, this.sharedEdits, { inProgressOk: false, onlyDurable: false });',
    replace: '{ applied = 0; if (namespace.lastTxid < upTo) namespace.lastTxid = upTo; }',
    scenario: 'ha',
    caughtBy: ['ReadsSeeAcknowledged', 'AcknowledgedWriteKept'],
    from: 2,
  },
  {
    name: 'a NameNode answers before its edit is on the journal',
    file: 'namenode/edit-log/edit-log.ts',
    find: 'await Promise.all([shared?.flush(), local]);',
    replace: 'await local;',
    scenario: 'ha',
    caughtBy: ['AcceptedBeyondFence', 'AcknowledgedWriteKept', 'ReadsSeeAcknowledged'],
    from: 64,
  },
  {
    name: 'fencing is reported and not done',
    file: 'zkfc/zk-failover-controller-shell.ts',
    find: 'const method = await fencer.fence({ target, addressText, transitionTo: undefined });',
    replace: "const method = 'shell';",
    scenario: 'ha',
    caughtBy: ['FencedIsOut'],
    from: 3,
    strikes: CUT_OFF,
  },
  {
    name: 'an old active that did not answer counts as standby',
    file: 'zkfc/zk-failover-controller.ts',
    find: 'return input.obeyed ? this.#spared() : this.#mustBeFenced(input.reason);',
    replace: 'return this.#spared();',
    scenario: 'ha',
    caughtBy: ['FencedIsOut'],
    from: 2,
    strikes: CUT_OFF,
  },
  // The quorum journal: what its machines leave to recovery and to the driver.
  {
    name: 'recovery ignores accepted epochs',
    file: 'journal/writer/state/recovery.ts',
    find:
      'return acceptedInEpoch !== undefined && acceptedInEpoch > lastWriterEpoch ? acceptedInEpoch : ' +
      'lastWriterEpoch;',
    replace: 'return lastWriterEpoch;',
    scenario: 'qjm',
    caughtBy: ['RecoveryTakesBestCopy', 'RecoveryDecidesOnce'],
    from: 7,
  },
  {
    name: 'recovery compares lengths only',
    file: 'journal/writer/state/recovery.ts',
    find: 'if (epochOfA !== epochOfB)',
    replace: 'if (false)',
    scenario: 'qjm',
    caughtBy: ['RecoveryTakesBestCopy', 'RecoveryDecidesOnce', 'RecoveryKeepsAcknowledged'],
    from: 7,
  },
  {
    name: 'a rare JournalNode batch is answered without a sync',
    file: 'journal/state/journal.ts',
    find: "this.#effects.push({ type: 'reply', call, reply: undefined, after: 'sync' });",
    replace:
      "this.#effects.push({ type: 'reply', call, reply: undefined, " +
      "...(this.#effects.length > 2 ? {} : { after: 'sync' }) });",
    scenario: 'qjm',
    caughtBy: ['AcknowledgedOnMajority'],
  },
  {
    name: 'an effect that must follow a sync is sent before it',
    file: 'base/machine.ts',
    find: "if (effect.after === 'sync')",
    replace: 'if (false)',
    scenario: 'qjm',
    caughtBy: ['RecoveryKeepsAcknowledged', 'AcknowledgedWriteKept'],
    from: 6,
  },
  // Fencing, and who goes on without it.
  {
    name: 'fencing that failed and goes on',
    file: 'zkfc/activation.ts',
    find: 'return this.#end.failed(reason);',
    replace: "this.#at.log('warn', reason);",
    scenario: 'ha',
    caughtBy: ['ActiveBeforeFenced', 'FencedBeforeBreadcrumb'],
    from: 6,
  },
  {
    name: 'fencing by no method that counts as done',
    file: 'zkfc/zk-failover-controller.ts',
    find: 'return input.method === undefined ? this.#notFenced(input.reason) : this.#fenced(input.method);',
    replace: "return this.#fenced(input.method ?? 'shell');",
    scenario: 'ha',
    caughtBy: ['FencedIsOut', 'ActiveBeforeFenced'],
    from: 3,
    strikes: CUT_OFF,
  },
  // The server half of ZooKeeper.
  {
    name: 'a request of a session that is closing is processed',
    file: 'zookeeper/server/session-tracker.ts',
    find: 'return session === undefined || session.closing ? undefined : session;',
    replace: 'return session;',
    scenario: 'zk',
    caughtBy: ['EphemeralOutlivesSession'],
    from: 29,
  },
  {
    name: 'a failed multi without rollback',
    file: 'zookeeper/tree/prepare.ts',
    find: '          this.#changes.rollback(header.zxid);',
    replace: '',
    scenario: 'zk',
    caughtBy: ['MultiAtomic'],
  },
  {
    name: 'a DataNode acknowledges before its disk has the bytes',
    file: 'datanode/store/block-writer.ts',
    find: 'await Promise.all([this.#data.sync(), this.#meta.sync()]);',
    replace: '',
    scenario: 'ha',
    caughtBy: ['AcknowledgedBytesKept'],
    from: 70,
    strikes: ALL_DARK,
  },
  {
    name: 'missing replicas are not made again',
    file: 'namenode/blocks/redundancy.ts',
    find: 'counts.live + coming < wanted || !spread ? levelOf(counts, wanted)',
    replace: 'counts.live < 0 ? levelOf(counts, wanted)',
    scenario: 'ha',
    caughtBy: ['ReplicationRestored'],
    from: 5,
  },
  {
    name: 'a DataNode obeys a NameNode whose claim to be active is older',
    file: 'datanode/pool/active-claims.ts',
    find: 'if (!isOurs && txid <= this.#lastTxid)',
    replace: 'if (false)',
    scenario: 'data',
    caughtBy: ['NewestActiveObeyed'],
    strikes: FROZEN,
  },
  {
    name: 'the lease of a writer that is gone never runs out',
    file: 'namenode/writing/recovery.ts',
    find: 'ns.leases.expired(hardLimitMs)',
    replace: '[]',
    scenario: 'data',
    caughtBy: ['FileClosed'],
  },
  {
    name: 'a NameNode that reads of a truncation in the edits does not carry it out',
    file: 'namenode/namespace/truncate.ts',
    find: 'ns.blockIndex.truncating(last, shorter);',
    replace: 'if (ns.isWritable) ns.blockIndex.truncating(last, shorter);',
    scenario: 'data',
    caughtBy: ['ReadsWhatWasWritten', 'FileClosed'],
    from: 112,
  },
  {
    name: 'a mistake in a call is caught, and answered as any failure',
    file: 'namenode/writing/pipeline.ts',
    find: 'files.blocks.parts.host.clock.nowMs();',
    replace: 'files.blocks.host.clock.nowMs();',
    scenario: 'data',
    caughtBy: ['NoCrash'],
  },
  {
    name: 'a NameNode aborts when a single JournalNode fails',
    file: 'journal/writer/state/quorum-call.ts',
    find: 'this.#failures.size > this.#addresses.length - this.#need',
    replace: 'this.#failures.size > 0',
    scenario: 'ha',
    caughtBy: ['AbortJustified'],
    strikes: [{ atMs: 12_000, type: 'kill', target: 'jn3', forMs: 4000 }],
    from: 50,
  },
  {
    name: 'a client of a lock forgets a node whose creation was not answered',
    file: 'zookeeper/recipes/contender.ts',
    find: "this.#made = 'perhaps';",
    replace: "this.#made = 'no';",
    scenario: 'recipes',
    caughtBy: ['Lock', 'SharedLock', 'Election'],
    from: 154,
  },
  {
    name: 'a leader that resigns deletes again, and hits the next one',
    file: 'zookeeper/recipes/claim.ts',
    find: "ask.op === 'create' || ask.op === 'delete'",
    replace: "ask.op === 'create'",
    scenario: 'recipes',
    caughtBy: ['PlainElection'],
    from: 25,
    strikes: UNANSWERED,
  },
];
