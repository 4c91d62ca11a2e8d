/** The election connections of server 2, as Apache's QuorumCnxManager makes them: the larger id connects. */
import { describe, expect, test } from 'vitest';
import { encodeInitialMessage } from '../../../src/wire/zookeeper/election/initial-message.js';
import { encodeNotification } from '../../../src/wire/zookeeper/election/notification.js';
import { ElectionConnections } from '../../../src/zookeeper/election/connections.js';
import { Electorate } from '../../../src/zookeeper/electorate.js';
import { members } from '../zab/effects.js';
import { ScriptedHost } from '../scripted-host.js';
import { Membership } from '../../../src/zookeeper/membership.js';

const vote = (round: number) => ({
  state: 0,
  leader: 2,
  zxid: 0n,
  round: BigInt(round),
  peerEpoch: 0n,
  version: 2,
  config: '',
});
const bytesOf = (round: number) => encodeNotification(vote(round));
const hello = (sid: number, address = `m${sid}:3888`) => encodeInitialMessage({ sid, addresses: [address] });
const NOTHING = Buffer.alloc(0);

/** Servers 1 to 3 vote, and 4 observes. */
async function started({ ensemble = members(3, 1), isLooking = true } = {}) {
  const host = new ScriptedHost();
  const received = [];
  const own = { ...ensemble.server(2) };
  const timeouts = { connectMs: 5000, reachabilityMs: 1000, handshakeMs: 3000 };
  const connections = new ElectionConnections(
    host,
    { sid: 2, members: new Electorate(ensemble), own: () => own, listenOnAllIPs: false, timeouts },
    (from, { round }) => received.push(`${from}: ${round}`),
  );
  await connections.start();
  if (isLooking) connections.setLooking(true);
  async function from(sid: number, address?: string) {
    const stream = host.incoming('m2:3888');
    await stream.send(hello(sid, address));
    return stream;
  }
  async function toFirst() {
    connections.send(1, vote(1));
    const [stream] = host.connects('m1:3888');
    await stream.accept();
    stream.take();
    return stream;
  }
  return { host, connections, received, own, from, toFirst };
}

describe('a connection to a smaller id', () => {
  test('carries the latest vote that waited, then later votes, and the replies', async () => {
    const { host, connections, received } = await started();
    connections.send(1, vote(1));
    connections.send(1, vote(2));
    const [stream] = host.connects('m1:3888');
    expect(stream.timeoutMs).toBe(5000);
    await stream.accept();
    expect(stream.take()).toEqual(Buffer.concat([hello(2), bytesOf(2)]));
    connections.send(1, vote(3));
    expect(stream.take()).toEqual(bytesOf(3));
    await stream.send(bytesOf(7).subarray(0, 9), Buffer.concat([bytesOf(7).subarray(9), bytesOf(8)]));
    expect(received).toEqual(['1: 7', '1: 8']);
    await host.pass(10_000);
    host.connects();
  });

  test('is made again 500 ms after it breaks, and repeats the last vote', async () => {
    const { host, toFirst } = await started();
    await (await toFirst()).close();
    expect(host.lines).toEqual(['warn Connection broken for id 1, my id = 2']);
    await host.pass(499);
    host.connects();
    await host.pass(1);
    const [again] = host.connects('m1:3888');
    await again.accept();
    expect(again.take()).toEqual(Buffer.concat([hello(2), bytesOf(1)]));
  });

  test('is replaced if that server connects, since it may be half open', async () => {
    const { host, from, toFirst, received } = await started();
    const old = await toFirst();
    expect((await from(1)).state).toBe('destroyed');
    expect(old.state).toBe('destroyed');
    const [fresh] = host.connects('m1:3888');
    await fresh.accept();
    await old.send(bytesOf(5));
    await fresh.send(bytesOf(6));
    expect(received).toEqual(['1: 6']);
  });

  test('is closed if the peer does not read', async () => {
    const { connections, toFirst } = await started();
    const stream = await toFirst();
    stream.queuedBytes = 4 * 2 ** 20;
    connections.send(1, vote(2));
    expect(stream.take()).toEqual(bytesOf(2));
    stream.queuedBytes++;
    connections.send(1, vote(3));
    expect([stream.state, stream.take()]).toEqual(['destroyed', NOTHING]);
  });
});

describe('a larger id', () => {
  test('is only greeted, again and again, until it connects back and gets the vote', async () => {
    const { host, connections, from } = await started();
    connections.send(3, vote(1));
    for (const waitMs of [500, 499]) {
      const [knock] = host.connects('m3:3888');
      await knock.accept();
      expect([knock.state, knock.take()]).toEqual(['ended', hello(2)]);
      await host.pass(waitMs);
    }
    expect((await from(3)).take()).toEqual(bytesOf(1));
    expect(host.timers).toBe(0);
    expect(host.lines).toContain('info Have smaller server identifier, so dropping the connection: (myId:2 --> sid:3)');
  });

  test('may send its greeting in pieces, with a vote right after it', async () => {
    const { host, received } = await started();
    const stream = host.incoming('m2:3888');
    const bytes = Buffer.concat([hello(3), bytesOf(4)]);
    await stream.send(bytes.subarray(0, 5), bytes.subarray(5, 12), bytes.subarray(12), bytesOf(5));
    await host.pass(10_000);
    expect([stream.state, stream.take(), received]).toEqual(['open', NOTHING, ['3: 4', '3: 5']]);
  });

  test('replaces its earlier connection, whose end then changes nothing', async () => {
    const { host, connections, from } = await started();
    const [old, fresh] = [await from(3), await from(3)];
    connections.send(3, vote(1));
    expect([old.state, fresh.take()]).toEqual(['destroyed', bytesOf(1)]);
    expect([host.lines, host.timers]).toEqual([[], 0]);
    await fresh.close();
    await host.pass(500);
    host.connects('m3:3888');
  });
});

describe('an unreachable server', () => {
  async function refuse(host, address, times) {
    for (let count = 0; count < times; count++) {
      await host.connects(address)[0].close('refused');
      await host.pass(500);
    }
  }

  test('is reported once for each outage, at the second failure', async () => {
    const { host, connections } = await started();
    const warnings = () => host.lines.filter((line) => line.includes('Cannot open'));
    connections.send(1, vote(1));
    await refuse(host, 'm1:3888', 1);
    expect(warnings()).toEqual([]);
    await refuse(host, 'm1:3888', 3);
    expect(warnings()).toEqual(['warn Cannot open channel to 1 at election address m1:3888: refused']);
    const [stream] = host.connects('m1:3888');
    await stream.accept();
    await stream.close();
    await host.pass(500);
    await refuse(host, 'm1:3888', 2);
    expect(warnings()).toHaveLength(2);
  });

  test.each([
    ['is an observer', 4, true],
    ['is not needed for an election', 1, false],
  ])('is not tried again if it %s', async (_, sid, isLooking) => {
    const { host, connections } = await started({ isLooking });
    connections.send(sid, vote(1));
    await refuse(host, `m${sid}:3888`, 1);
    host.connects();
  });

  test.each([
    [true, ['m1:3888']],
    [false, []],
  ])('after setLooking(%s), a pending retry connects to %j', async (isLooking, addresses) => {
    const { host, connections, toFirst } = await started();
    await (await toFirst()).close();
    connections.setLooking(isLooking);
    await host.pass(500);
    host.connects(...addresses);
  });

  test('with several addresses, each is tried at once with the shorter timeout', async () => {
    const [first, ...others] = members(3).servers;
    const more = [{ host: 'other', quorumPort: 2888, electionPort: 3999 }];
    const { host, connections } = await started({
      ensemble: new Membership({ servers: [{ ...first, more }, ...others] }),
    });
    connections.send(1, vote(1));
    const [stream] = host.connects('m1:3888');
    expect(stream.timeoutMs).toBe(1000);
    await stream.close('timeout');
    await host.connects('other:3999')[0].close('timeout');
    host.connects();
    await host.pass(500);
    host.connects('m1:3888');
  });
});

test('connectAll tries the voters that have no connection, and others only if a vote waits for them', async () => {
  const { host, connections, from } = await started({ isLooking: false });
  await from(3);
  await (await from(4)).close();
  connections.connectAll();
  await host.connects('m1:3888')[0].close();
  connections.send(4, vote(1));
  await host.connects('m4:3888')[0].close();
  connections.connectAll();
  host.connects('m1:3888', 'm4:3888');
});

test.each([2, 9])('a vote for server %i, which is this one or unknown, goes nowhere', async (sid) => {
  const { host, connections } = await started();
  connections.send(sid, vote(1));
  host.connects();
});

describe('a server that is not a member', () => {
  test.each([
    ['new:3999', ['new:3999']],
    ['0.0.0.0:3999', ['peer:3999']],
    ['no port', []],
  ])('with a smaller id and the address %s is called back at %j', async (address, expected) => {
    const { host, from } = await started();
    await from(0, address);
    host.connects(...expected);
  });

  test('is answered, and at most 32 are connected at a time', async () => {
    const { connections, from } = await started();
    await from(3);
    const streams = [];
    for (let sid = 100; sid < 133; sid++) streams.push(await from(sid));
    expect(streams.map(({ state }) => state)).toEqual([...Array(32).fill('open'), 'destroyed']);
    await from(100);
    expect((await from(200)).state).toBe('destroyed');
    await streams[1].close();
    const admitted = await from(200);
    connections.send(200, vote(1));
    expect(admitted.take()).toEqual(bytesOf(1));
  });
});

describe('bad input', () => {
  test.each([
    ['our own id', hello(2), /connection request from a server with our own ID: peer:5000 has myid 2/],
    ['an unknown protocol', Buffer.alloc(8, 0x80), /from peer:5000 closed: unknown election protocol/],
    ['a frame without a length', Buffer.concat([hello(3), Buffer.alloc(4)]), /server 3 closed: malformed election/],
  ])('%s closes the connection', async (_, bytes, warning) => {
    const { host } = await started({ isLooking: false });
    const stream = host.incoming('m2:3888');
    await stream.send(bytes);
    expect([stream.state, host.timers, host.lines[0]]).toEqual(['destroyed', 0, expect.stringMatching(warning)]);
  });

  test('a malformed vote is skipped, and the next is delivered', async () => {
    const { from, received } = await started();
    await (await from(3)).send(Buffer.concat([encodeNotification({ ...vote(1), state: 9 }), bytesOf(2)]));
    expect(received).toEqual(['3: 2']);
  });

  test('a silent peer is disconnected after the handshake timeout', async () => {
    const { host } = await started();
    const stream = host.incoming('m2:3888');
    await host.pass(2999);
    expect(stream.state).toBe('open');
    await host.pass(1);
    expect(stream.state).toBe('destroyed');
  });
});

test('move listens at the new address only, unless the server has stopped', async () => {
  const { host, connections, own } = await started();
  own.electionPort = 3999;
  await connections.move();
  expect([...host.listeners.keys()]).toEqual(['m2:3999']);
  await Promise.all([connections.move(), connections.stop()]);
  expect(host.listeners.size).toBe(0);
});

test('stop closes every connection and the port, and nothing follows', async () => {
  const { host, connections, from } = await started({ ensemble: members(4) });
  connections.send(4, vote(1));
  await host.connects('m4:3888')[0].close();
  connections.send(1, vote(1));
  const streams = [...host.connects('m1:3888'), await from(3), host.incoming('m2:3888')];
  await connections.stop();
  await host.pass();
  expect(streams.map(({ state }) => state)).toEqual(['destroyed', 'destroyed', 'destroyed']);
  connections.send(3, vote(2));
  connections.connectAll();
  host.connects();
  expect([host.listeners.size, host.timers, host.lines]).toEqual([0, 0, []]);
});
