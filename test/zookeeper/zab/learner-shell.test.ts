/** A follower's stream, log and tree, with a scripted leader. */
import { describe, expect, test, vi } from 'vitest';
import { LabError } from '../../../src/base/errors.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { SNAPSHOT_SIGNATURE } from '../../../src/wire/zookeeper/quorum/packet-stream.js';
import { decodeRevalidate, decodeTouches, encodeRevalidated } from '../../../src/wire/zookeeper/quorum/payloads.js';
import { Membership } from '../../../src/zookeeper/membership.js';
import { members, request, txn } from './effects.js';
import { bytesOf, EPOCH, LAST, packetsOf, proposal, sent, startedPeer } from './scripted-peer.js';

const endOf = (host) => host.eventsOf('FollowingEnded').map(({ leader, reason }) => `${leader}: ${reason}`);

test('a follower logs, acknowledges and applies, and counts what it received', async () => {
  const { host, peer, server, snapshots, follow } = await startedPeer();
  const leader = await follow();
  expect(host.events.at(-1)).toEqual({ type: 'FollowingEstablished', leader: 3, epoch: 2n, zxid: LAST });
  expect([peer.mode, peer.epoch, server.setServing.mock.lastCall]).toEqual(['follower', 2n, ['follower']]);
  expect([snapshots.agreed.mock.calls.length, snapshots.applied.mock.calls.length]).toEqual([1, 0]);
  await leader.send(proposal(EPOCH + 1n), proposal(EPOCH + 2n), bytesOf('COMMIT', EPOCH + 1n));
  expect(sent(leader)).toEqual(['ACK 0x200000001', 'ACK 0x200000002']);
  expect(server.apply.mock.calls).toEqual([[txn(EPOCH + 1n)]]);
  expect(snapshots.applied).toHaveBeenCalledOnce();
  expect(peer.status()).toMatchObject({
    leader: 3,
    followers: 0,
    syncedFollowers: 0,
    observers: [],
    leadingSinceMs: undefined,
    counts: { learner_proposal_received_count: 2, learner_commit_received_count: 1 },
  });
});

test('a follower stores the accepted epoch at LEADERINFO, and the current one only at NEWLEADER', async () => {
  const { storage, register } = await startedPeer();
  const leader = await register();
  await leader.send(bytesOf('DIFF', LAST));
  expect(storage).toMatchObject({ acceptedEpoch: 2n, currentEpoch: 1n });
  await leader.send(bytesOf('NEWLEADER', EPOCH));
  expect(storage).toMatchObject({ acceptedEpoch: 2n, currentEpoch: 2n });
});

test('an observer applies INFORM without an acknowledgement', async () => {
  const servers = members(3).servers.map((each) => (each.sid === 1 ? { ...each, type: 'observer' } : each));
  const { peer, server, follow } = await startedPeer({ ensemble: new Membership({ servers }) });
  const leader = await follow();
  await leader.send(bytesOf('INFORM', EPOCH + 1n, txn(EPOCH + 1n).bytes));
  expect([peer.mode, sent(leader), server.lastProcessedZxid]).toEqual(['observer', [], EPOCH + 1n]);
  expect(peer.status().counts.learner_commit_received_count).toBe(1);
});

test('sessions and syncs go to the leader, and its answers to the server', async () => {
  const { peer, server, follow } = await startedPeer();
  const leader = await follow();
  peer.revalidate(7n, 3000);
  expect(packetsOf(leader).map(decodeRevalidate)).toEqual([{ sessionId: 7n, timeoutMs: 3000 }]);
  await leader.send(bytesOf('REVALIDATE', -1n, encodeRevalidated(7n, false)), bytesOf('PING', EPOCH));
  expect(server.revalidated.mock.calls).toEqual([[7n, false]]);
  expect(packetsOf(leader).map(decodeTouches)).toEqual([new Map([[7n, 4000]])]);
  peer.submit(request(Op.setData, 1));
  peer.submit(request(Op.sync, 1));
  expect([sent(leader), peer.status().pendingSyncs]).toEqual([['REQUEST', 'REQUEST'], 1]);
  await leader.send(bytesOf('SYNC'), bytesOf('SYNC'));
  expect(server.syncDone.mock.calls).toEqual([[request(Op.sync, 1)]]);
});

describe('connecting', () => {
  async function toTwoAddresses() {
    const more = [{ host: 'other', quorumPort: 2999, electionPort: 3999 }];
    const servers = members(3).servers.map((each) => (each.sid === 3 ? { ...each, more } : each));
    const started = await startedPeer({ ensemble: new Membership({ servers }), connectToLearnerMasterLimit: 3 });
    await started.join();
    return { ...started, streams: started.host.connects('m3:2888', 'other:2999') };
  }

  test('the first of the addresses that answers is used, and the others are closed', async () => {
    const { host, streams } = await toTwoAddresses();
    await streams[1].accept();
    expect(streams.map(({ state, timeoutMs }) => `${state} ${timeoutMs}`)).toEqual(['destroyed 3000', 'open 3000']);
    expect([sent(streams[1]), endOf(host)]).toEqual([['FOLLOWERINFO 0x100000000'], []]);
    await streams[1].close();
    expect(endOf(host)).toEqual(['3: the connection to the leader, server 3, is gone: closed']);
  });

  test('an attempt fails only when every address has, and the last failure is reported', async () => {
    const { host, streams } = await toTwoAddresses();
    await streams[0].close('refused');
    await host.pass(2995);
    host.connects();
    await streams[1].close('timed out');
    expect(endOf(host)).toEqual(['3: no connection to the leader, server 3, at m3:2888: timed out']);
  });

  test('a stop ends the attempts', async () => {
    const { host, peer, streams } = await toTwoAddresses();
    await peer.stop();
    await host.pass();
    expect([streams.map(({ state }) => state), host.timers, endOf(host)]).toEqual([['destroyed', 'destroyed'], 0, []]);
  });
});

describe('TRUNC', () => {
  async function truncating() {
    const started = await startedPeer();
    const leader = await started.register();
    leader.take();
    await leader.send(bytesOf('TRUNC', LAST), bytesOf('NEWLEADER', EPOCH));
    const [[zxid, , finish]] = started.storage.truncate.mock.calls;
    expect([zxid, leader.isPaused, sent(leader)]).toEqual([LAST, true, []]);
    return { ...started, leader, finish };
  }

  test('holds up the stream until the log is cut', async () => {
    const { host, leader, finish } = await truncating();
    finish(true);
    await host.pass();
    expect([leader.isPaused, sent(leader)]).toEqual([false, ['ACK 0x200000000']]);
  });

  test('that is impossible makes the next registration, and only that, ask for a snapshot', async () => {
    const { host, leader, finish, register, storage } = await truncating();
    finish(false);
    await host.pass();
    expect([leader.state, storage.currentEpoch]).toEqual(['destroyed', 1n]);
    expect(packetsOf(await register()).at(-1).zxid).toBe(-1n);
  });
});

describe('SNAP', () => {
  /** No session, no ACL, and the path that ends the nodes. */
  const EMPTY_TREE = Buffer.from('0000000000000000000000012f', 'hex');

  async function receiving() {
    const started = await startedPeer({ initLimit: 2 });
    const pieces = [];
    const sink = { push: vi.fn((records) => pieces.push(Buffer.from(records))), end: vi.fn() };
    started.server.restore.mockReturnValue(sink);
    started.server.snapshot.mockReturnValue({ zxid: LAST + 9n });
    const leader = await started.register();
    leader.take();
    await leader.send(bytesOf('SNAP', LAST + 9n));
    return { ...started, leader, sink, pieces };
  }

  test('replaces the tree and then the log, however long its bytes keep coming', async () => {
    const { host, leader, sink, pieces, server, storage, peer } = await receiving();
    for (const byte of EMPTY_TREE) {
      await host.pass(1000);
      await leader.send(Buffer.from([byte]));
    }
    expect(storage.replace).not.toHaveBeenCalled();
    await leader.send(SNAPSHOT_SIGNATURE, bytesOf('NEWLEADER', EPOCH));
    expect([server.restore.mock.calls, Buffer.concat(pieces)]).toEqual([[[LAST + 9n]], EMPTY_TREE]);
    expect(sink.end).toHaveBeenCalledOnce();
    expect([storage.history.lastZxid, sent(leader)]).toEqual([LAST + 9n, ['ACK 0x200000000']]);
    await peer.stop();
    expect(server.reset).not.toHaveBeenCalled();
  });

  test('that breaks off empties the tree, which is reloaded from disk before the next vote', async () => {
    const { host, leader, server, storage } = await receiving();
    let loaded = () => {};
    server.reset.mockImplementation(() => Object.assign(server, { lastProcessedZxid: 0n }));
    storage.reload.mockReturnValue(new Promise((resolve) => (loaded = resolve)));
    await leader.close('reset');
    expect([storage.replace.mock.calls, host.eventsOf('LookingStarted').length]).toEqual([[], 1]);
    loaded();
    await host.pass();
    expect(host.eventsOf('LookingStarted')).toHaveLength(2);
  });

  test('that breaks off ends the process if the disk cannot be read either', async () => {
    const { host, leader, server, storage } = await receiving();
    server.lastProcessedZxid = 0n;
    storage.reload.mockRejectedValue(new Error('unreadable'));
    await leader.close();
    expect(host.exits).toEqual(['1 Error: unreadable']);
  });

  test('that is malformed ends the following', async () => {
    const { host, leader, sink } = await receiving();
    sink.push.mockImplementation(() => {
      throw new LabError('MALFORMED', 'a bad node');
    });
    await leader.send(EMPTY_TREE);
    expect(endOf(host)).toEqual(['3: the leader, server 3, sent malformed data: a bad node']);
  });

  test('during the broadcast is malformed', async () => {
    const { host, follow } = await startedPeer();
    await (await follow()).send(bytesOf('SNAP', LAST), EMPTY_TREE);
    expect(endOf(host)).toEqual(['3: the leader, server 3, sent malformed data: unexpected snapshot']);
  });
});

test("a silent leader is reported as syncLimit's expiry, and the stream is closed", async () => {
  const { host, follow } = await startedPeer();
  const leader = await follow();
  const before = host.events.length;
  await host.pass(5500);
  const timer = { timer: 'leader-contact', target: '3' };
  expect(host.events.slice(before, before + 3)).toEqual([
    { type: 'TimerStarted', ...timer, key: 'syncLimit', timeoutMs: 5000, elapsedMs: 5500 },
    { type: 'TimerEnded', ...timer, expired: true },
    { type: 'FollowingEnded', leader: 3, reason: 'the leader, server 3, was silent for 5500 ms' },
  ]);
  expect(leader.state).toBe('destroyed');
});

test.each([
  [new LabError('CORRUPT', 'the digest differs'), /^1 .*the digest differs/],
  [new TypeError('a defect'), /^1 learning failed: TypeError: a defect\n +at /],
])('a transaction that cannot be applied ends the process: %s', async (error, exit) => {
  const { host, server, follow } = await startedPeer();
  server.apply.mockImplementation(() => {
    throw error;
  });
  await (await follow()).send(proposal(EPOCH + 1n), bytesOf('COMMIT', EPOCH + 1n));
  expect(host.exits).toEqual([expect.stringMatching(exit)]);
});
