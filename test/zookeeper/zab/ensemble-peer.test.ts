/** A server's way from looking to leading or following and back, with scripted peers. */
import { describe, expect, test } from 'vitest';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { encodeSuccessor } from '../../../src/wire/zookeeper/quorum/payloads.js';
import { Membership } from '../../../src/zookeeper/membership.js';
import { members, reconfigTxn, request } from './effects.js';
import { bytesOf, EPOCH, LAST, peerOf, proposal, startedPeer, votesOn } from './scripted-peer.js';

const changed = (sid: number, change: object, ensemble = members(3)) =>
  new Membership({ servers: ensemble.servers.map((each) => (each.sid === sid ? { ...each, ...change } : each)) });
const rounds = (host) => host.eventsOf('LookingStarted').length;

describe('opening the ports', () => {
  test.each(['m1:2888', 'm1:3888'])('%s in use is tried three times, a second apart', async (address) => {
    const { host, peer } = peerOf();
    host.taken.add(address);
    let error: Error | undefined;
    peer.open().catch((reason) => (error = reason));
    await host.pass(1999);
    expect(error).toBeUndefined();
    await host.pass(1);
    expect(error).toMatchObject({ code: 'ADDRESS_IN_USE' });
  });

  test('electionPortBindRetry=0 tries until the port is free, and leaves the quorum port closed', async () => {
    const { host, peer } = peerOf({ electionPortTries: 0 });
    host.taken.add('m1:3888');
    const opened = peer.open();
    await host.pass(9000);
    host.taken.clear();
    await Promise.all([opened, host.pass(1000)]);
    expect([...host.listeners.keys()]).toEqual(['m1:3888']);
  });
});

describe('looking', () => {
  test('the vote waits until the disk has the history that it names', async () => {
    const { host, peer, server, snapshots, storage } = peerOf();
    storage.whenDurable.mockImplementation(() => {});
    await peer.open();
    peer.start(server, snapshots);
    await host.pass(1000);
    expect([host.events, peer.mode, peer.epoch, peer.isBusy]).toEqual([[], 'looking', 1n, false]);
    storage.whenDurable.mock.lastCall[0]();
    expect(host.events).toEqual([
      { type: 'LookingStarted', round: 1n },
      { type: 'VoteChanged', round: 1n, leader: 1, zxid: LAST, epoch: 1n },
    ]);
  });

  test('each change of the vote is reported once, and a notification is logged as Apache does', async () => {
    const { host, vote } = await startedPeer({ ensemble: members(5) });
    await vote(2, 'LOOKING', 2, { round: 26n });
    await host.pass(1000);
    expect(host.eventsOf('VoteChanged').map(({ leader, round }) => [leader, round])).toEqual([
      [1, 1n],
      [2, 26n],
    ]);
    expect(host.lines).toContain(
      'info Notification: my state:LOOKING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x1a, n.peerEpoch:0x1, ' +
        'n.zxid:0x100000002',
    );
  });

  test('requests are dropped, and a reconfig is refused', async () => {
    const { peer, storage } = await startedPeer();
    peer.submit(request(Op.setData, 1));
    peer.revalidate(7n, 3000);
    expect(peer.reconfigured({}, 1n)).toBe(ErrorCode.UNIMPLEMENTED);
    expect(peer.status()).toMatchObject({ leader: undefined, pendingSyncs: 0, lastLoggedZxid: LAST });
    expect(storage.reload).not.toHaveBeenCalled();
  });

  test.each([
    [{}, 5000],
    [{ quorumCnxnTimeoutMs: 700 }, 700],
  ])('with %j, a silent election connection is closed after %i ms', async (settings, limitMs) => {
    const { host } = await startedPeer(settings);
    const stream = host.incoming('m1:3888');
    await host.pass(limitMs - 1);
    expect(stream.state).toBe('open');
    await host.pass(1);
    expect(stream.state).toBe('destroyed');
  });

  test.each([
    [1000, 2000],
    [3000, 3000],
  ])('with a tick of %i ms, read-only mode begins after %i ms and ends with the election', async (tickTimeMs, ms) => {
    const { host, peer, server, join } = await startedPeer({ readOnlyEnabled: true, tickTimeMs });
    const modes = () => [peer.mode, ...server.setServing.mock.lastCall];
    await host.pass(ms - 1);
    expect(modes()).toEqual(['looking', 'looking']);
    await host.pass(1);
    expect(modes()).toEqual(['read-only', 'read-only']);
    expect(host.lines).toContain('info Read-only server started');
    await join();
    expect(modes()).toEqual(['looking', 'looking']);
  });

  test.each([
    ['by default', false, async () => {}],
    ['after an election', true, ({ follow }) => follow()],
    ['after a stop', true, ({ peer }) => peer.stop()],
  ])('read-only mode does not begin %s', async (_, readOnlyEnabled, action) => {
    const started = await startedPeer({ readOnlyEnabled });
    await action(started);
    await started.host.pass(3000);
    expect(started.server.setServing).not.toHaveBeenCalledWith('read-only');
  });
});

test('a follower tells those who look of its leader and the established epoch', async () => {
  const { follow, vote, voter, host } = await startedPeer();
  await follow();
  (await voter(2)).take();
  await vote(2, 'LOOKING', 2);
  expect(votesOn(await voter(2))).toMatchObject([{ state: 1, leader: 3, peerEpoch: 2n }]);
  expect(host.eventsOf('VoteChanged')).toHaveLength(1);
});

describe('after failed attempts', () => {
  test('a follower waits longer each time, up to a second, and not at all after a success', async () => {
    const { host, join, follow } = await startedPeer();
    async function failAfter(pauseMs: number) {
      await join();
      if (pauseMs > 0) await host.pass(pauseMs - 1);
      if (pauseMs > 0) host.connects();
      await host.pass(Math.sign(pauseMs));
      const [stream] = host.connects('m3:2888');
      await stream.accept();
      await stream.close();
    }
    await failAfter(0);
    await (await follow()).close();
    for (const pauseMs of [0, 50, 100, 200, 400, 800, 1000, 1000]) await failAfter(pauseMs);
  });

  test('a leader waits at most 200 ms, so that its followers still find it', async () => {
    const { host, elect } = await startedPeer();
    host.taken.add('m1:2888');
    for (const pauseMs of [0, 0, 50, 100, 200, 200]) {
      const before = rounds(host);
      await elect();
      await host.pass(pauseMs);
      expect(rounds(host)).toBe(before + 1);
    }
    await elect();
    await host.pass(199);
    expect(rounds(host)).toBe(7);
  });
});

test('the metrics time elections, synchronizations and outages', async () => {
  const { host, peer, lead, register } = await startedPeer();
  await host.pass(30);
  const follower = await lead();
  await follower.close();
  while (peer.mode === 'leader') await host.pass(100);
  const awayMs = host.nowMs;
  const stream = await register();
  await host.pass(40);
  await stream.send(bytesOf('DIFF', LAST), bytesOf('NEWLEADER', EPOCH), bytesOf('UPTODATE'));
  const { times, counts } = peer.status();
  expect(Object.entries(times).map(([name, { count }]) => `${name} ${count}`)).toEqual([
    'election_time 2',
    'follower_sync_time 1',
    'observer_sync_time 0',
    'unavailable_time 2',
    'leader_unavailable_time 1',
  ]);
  expect([times.follower_sync_time.sum, times.leader_unavailable_time.sum, counts.looking_count]).toEqual([40, 30, 2]);
  expect(times.unavailable_time.sum).toBe(times.election_time.sum + host.nowMs - awayMs);
});

describe('leaving', () => {
  test.each([
    ['lead', [{ type: 'LeadershipEnded', reason: 'disk full' }]],
    ['follow', [{ type: 'FollowingEnded', leader: 3, reason: 'disk full' }]],
  ])('a server that withdraws after %s() stops serving, closes everything and never votes again', async (role, end) => {
    const started = await startedPeer();
    const { host, peer, server } = started;
    const stream = await started[role]();
    const before = host.events.length;
    await peer.withdraw('disk full');
    await host.pass(20_000);
    expect(host.events.slice(before)).toEqual(end);
    expect([peer.mode, ...server.setServing.mock.lastCall]).toEqual(['looking', 'looking']);
    expect(peer.status()).toMatchObject({ leader: undefined, followers: 0 });
    expect([stream.state, host.listeners.size, host.timers]).toEqual(['destroyed', 0, 0]);
  });

  test('a server that withdraws while looking reports no end of a role', async () => {
    const { host, peer } = await startedPeer();
    await peer.withdraw('disk full');
    expect(host.events.map(({ type }) => type)).toEqual(['LookingStarted', 'VoteChanged']);
  });
});

describe('observerMasterPort', () => {
  test.each([
    [false, 'm1:2191'],
    [true, '0.0.0.0:2191'],
  ])('with quorumListenOnAllIPs=%s a follower relays from %s while it follows', async (listensOnAll, address) => {
    const { host, follow } = await startedPeer({ observerMasterPort: 2191, quorumListenOnAllIPs: listensOnAll });
    const leader = await follow();
    host.incoming(address);
    host.connects('m3:2888');
    await leader.close();
    expect(host.listeners.has(address)).toBe(false);
  });

  test.each([
    ['lead', 2191, ['m1:3888', 'm1:2888']],
    ['follow', 0, ['m1:3888']],
  ])('is not opened after %s() with port %i', async (role, observerMasterPort, addresses) => {
    const started = await startedPeer({ observerMasterPort });
    await started[role]();
    expect([...started.host.listeners.keys()]).toEqual(addresses);
  });

  test('in use does not keep a follower from serving', async () => {
    const { host, follow, peer } = await startedPeer({ observerMasterPort: 2191 });
    host.taken.add('m1:2191');
    await follow();
    expect([peer.mode, host.lines.at(-1)]).toEqual(['follower', 'warn cannot accept observers: m1:2191 is in use']);
    await peer.stop();
  });
});

describe('a reconfiguration', () => {
  const CHANGE = EPOCH + 1n;

  async function proposed(to: Membership) {
    const started = await startedPeer({ reconfigEnabled: true });
    const leader = await started.follow();
    await leader.send(proposal(CHANGE, reconfigTxn(CHANGE, to)));
    const commit = (successor = 3) => leader.send(bytesOf('COMMITANDACTIVATE', CHANGE, encodeSuccessor(successor)));
    return { ...started, commit };
  }

  test('is stored when it is proposed, and in force when it is committed', async () => {
    const { host, files, server, peer, commit } = await proposed(members(4));
    const versions = (mock) => mock.mock.calls.map(([{ version }]) => version);
    expect([files.propose, files.activate, server.members.set].map(versions)).toEqual([[CHANGE], [], [0n]]);
    await commit();
    expect([files.activate, server.members.set].map(versions)).toEqual([[CHANGE], [0n, CHANGE]]);
    expect(host.eventsOf('EnsembleChanged')).toEqual([
      { type: 'EnsembleChanged', zxid: 0n, voters: [1, 2, 3] },
      { type: 'EnsembleChanged', zxid: CHANGE, voters: [1, 2, 3, 4] },
    ]);
    expect([peer.mode, server.listen.mock.calls]).toEqual(['follower', []]);
  });

  test.each([
    [{ electionPort: 3999 }, 'm1:3999', []],
    [{ client: { host: 'm1', port: 2182 } }, 'm1:3888', [[{ host: 'm1', port: 2182 }]]],
    [{ client: { host: 'm1', port: 2181 } }, 'm1:3888', []],
  ])('to %j moves only that port', async (change, electionAddress, listens) => {
    const { host, server, commit } = await proposed(changed(1, change));
    await commit();
    expect([[...host.listeners.keys()], server.listen.mock.calls]).toEqual([[electionAddress], listens]);
  });

  test('to an election port in use ends the process', async () => {
    const { host, commit } = await proposed(changed(1, { electionPort: 3999 }));
    host.taken.add('m1:3999');
    await commit();
    expect(host.exits).toEqual([expect.stringMatching(/^1 .*m1:3999 is in use/)]);
  });

  test('that names another leader is followed without an election', async () => {
    const { host, commit } = await proposed(members(2));
    await commit(2);
    host.connects('m2:2888');
    expect(rounds(host)).toBe(1);
  });

  test('that names an unknown leader is followed by an election', async () => {
    const { host, commit } = await proposed(members(2));
    await commit(-1);
    expect(rounds(host)).toBe(2);
  });

  test.each([
    { reconfigEnabled: true, version: LAST, asked: [2, 3, 4] },
    { reconfigEnabled: true, version: 0n, asked: [2, 3] },
    { reconfigEnabled: false, version: LAST, asked: [2, 3] },
  ])('in the log at the start needs the votes of its members too, if it is newer: $asked', async (row) => {
    const { host, peer, server, snapshots } = peerOf({ reconfigEnabled: row.reconfigEnabled });
    server.members.logged = members(4).withVersion(row.version);
    await peer.open();
    peer.start(server, snapshots);
    await host.pass();
    host.connects(...row.asked.map((sid) => `m${sid}:3888`));
  });

  test('that a notification reports is stored', async () => {
    const { files, vote } = await startedPeer({ reconfigEnabled: true });
    await vote(2, 'LOOKING', 2, { config: members(4).withVersion(LAST).text });
    expect(files.activate.mock.calls).toMatchObject([[{ version: LAST, voters: [1, 2, 3, 4] }]]);
  });
});
