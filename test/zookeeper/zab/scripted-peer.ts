/** One real EnsemblePeer. The test plays the other servers on the wire; the disk and the tree are stand-ins. */
import { vi } from 'vitest';
import { makeZxid } from '../../../src/base/zxid.js';
import { quorumPeerConfig } from '../../../src/config/quorum-peer-config.js';
import { encodeInitialMessage } from '../../../src/wire/zookeeper/election/initial-message.js';
import {
  decodeNotification,
  encodeNotification,
  NotificationFrames,
  PeerState,
} from '../../../src/wire/zookeeper/election/notification.js';
import { encodePacket, packet } from '../../../src/wire/zookeeper/quorum/packet.js';
import { PacketStream } from '../../../src/wire/zookeeper/quorum/packet-stream.js';
import { PacketType } from '../../../src/wire/zookeeper/quorum/packet-type.js';
import { encodeAckEpoch, encodeLeaderInfo, encodeLearnerInfo } from '../../../src/wire/zookeeper/quorum/payloads.js';
import { History } from '../../../src/zookeeper/storage/history.js';
import { EnsemblePeer } from '../../../src/zookeeper/zab/ensemble-peer.js';
import { ScriptedHost } from '../scripted-host.js';
import { members, packetText, txn } from './effects.js';

/** The end of the history that the peer starts with, in epoch 1. */
export const LAST = makeZxid(1, 2);
/** NEWLEADER's zxid in the next epoch. */
export const EPOCH = makeZxid(2, 0);

export const bytesOf = (type: string, zxid = -1n, data: Buffer | null = null) =>
  encodePacket(packet(PacketType[type], zxid, data));

export const proposal = (zxid: bigint, { bytes } = txn(zxid)) => bytesOf('PROPOSAL', zxid, bytes);

/** Returns the packets that were written to a stream since the last call. */
export function packetsOf(stream) {
  const packets = [];
  new PacketStream(2 ** 20, { onPacket: (p) => packets.push(p) }).push(stream.take());
  return packets;
}

export const sent = (stream) => packetsOf(stream).map(packetText);

export const votesOn = (stream) => new NotificationFrames().push(stream.take()).map(decodeNotification);

/** Its syncs end at the next turn. */
export function storageOf(host: ScriptedHost) {
  const history = new History(100);
  for (const zxid of [LAST - 1n, LAST]) history.append(txn(zxid));
  history.commit(LAST);
  const storage = {
    history,
    acceptedEpoch: 1n,
    currentEpoch: 1n,
    effort: { slowSyncs: 0, times: {} },
    get electionZxid() {
      return history.lastZxid;
    },
    append(txns) {
      for (const each of txns) history.append(each);
    },
    setAcceptedEpoch: (epoch) => Object.assign(storage, { acceptedEpoch: epoch }),
    setCurrentEpoch: (epoch) => Object.assign(storage, { currentEpoch: epoch }),
    whenDurable: vi.fn(host.clock.soon),
    after: (work) => work(),
    floor: vi.fn(async (zxid) => history.at(zxid)),
    read: vi.fn((after, through) => history.after(after).filter(({ zxid }) => zxid <= through)),
    truncate: vi.fn(),
    replace: vi.fn(({ zxid }) => history.reset(zxid)),
    reload: vi.fn(async () => {}),
  };
  return storage;
}

export function serverOf() {
  const calls = [
    'setServing',
    'syncDone',
    'reset',
    'touchSessions',
    'revalidated',
    'snapshot',
    'restore',
    'adoptSession',
  ];
  const server = {
    ...Object.fromEntries(calls.map((name) => [name, vi.fn()])),
    lastProcessedZxid: LAST,
    members: { set: vi.fn(), logged: undefined },
    listen: vi.fn(async () => {}),
    takeTouchedSessions: () => new Map([[7n, 4000]]),
    prepare: vi.fn((_request, zxid) => txn(zxid)),
    apply: vi.fn(({ zxid }) => Object.assign(server, { lastProcessedZxid: zxid })),
  };
  return server;
}

/** Server 1 of `ensemble`, before `open`. A tick is 1 s; initLimit is 10 ticks and syncLimit 5. */
export function peerOf({ ensemble = members(3), next = undefined, ...settings } = {}) {
  const host = new ScriptedHost();
  const config = quorumPeerConfig({
    sid: 1,
    servers: ensemble.servers,
    client: { host: 'm1', port: 2181 },
    dataDir: '/data',
    tickTimeMs: 1000,
    ...settings,
  });
  const [storage, server] = [storageOf(host), serverOf()];
  const files = config.reconfigEnabled ? { propose: vi.fn(), activate: vi.fn() } : undefined;
  const snapshots = { agreed: vi.fn(), applied: vi.fn() };
  const peer = new EnsemblePeer(host, config, storage, { files, active: ensemble, next });
  const voters = new Map();

  /** The election connection of another server. */
  async function voter(sid: number) {
    if (!voters.has(sid)) {
      const stream = host.incoming([...host.listeners.keys()].find((address) => address.includes(':3')));
      voters.set(sid, stream);
      await stream.send(encodeInitialMessage({ sid, addresses: [`m${sid}:3888`] }));
    }
    return voters.get(sid);
  }

  async function vote(sid: number, state: string, leader: number, more = {}) {
    const round = host.eventsOf('LookingStarted').at(-1).round;
    const notification = { state: PeerState[state], leader, zxid: LAST, round, peerEpoch: 1n, config: '', ...more };
    await (await voter(sid)).send(encodeNotification(notification));
  }

  /** A learner connects to this server, and acknowledges the epoch with a history that ends at `zxid`. */
  async function learner(sid: number, { zxid = LAST, type = 'FOLLOWERINFO', before = (_stream) => {} } = {}) {
    const stream = host.incoming('m1:2888', `m${sid}`);
    const info = encodeLearnerInfo({ sid, protocolVersion: 0x10000, configVersion: 0n });
    await stream.send(bytesOf(type, makeZxid(1, 0), info));
    stream.take();
    before(stream);
    await stream.send(bytesOf('ACKEPOCH', zxid, encodeAckEpoch(1n)));
    return stream;
  }

  const self = {
    ...{ host, storage, server, files, snapshots, peer, voter, vote, learner },
    async start() {
      await peer.open();
      peer.start(server, snapshots);
      await host.pass();
      host.connects(...[...new Set([...ensemble.voters, ...(next?.voters ?? [])])].flatMap(electionAddressOf));
      return self;
    },
    /** Servers 2 and 3 elect this one. */
    async elect() {
      for (const sid of [2, 3]) await vote(sid, 'LOOKING', 1, { zxid: storage.history.lastZxid });
      await host.pass();
    },
    /** Leads with server 2, and returns its stream. */
    async lead() {
      await self.elect();
      const stream = await learner(2);
      await stream.send(bytesOf('ACK', EPOCH));
      stream.take();
      return stream;
    },
    /** Servers 2 and 3 report that 3 leads. */
    async join() {
      await vote(2, 'FOLLOWING', 3);
      await vote(3, 'LEADING', 3);
    },
    /** Joins server 3 up to ACKEPOCH, and returns the stream to it. */
    async register() {
      await self.join();
      const [stream] = host.connects('m3:2888');
      await stream.accept();
      await stream.send(bytesOf('LEADERINFO', EPOCH, encodeLeaderInfo(0x10000)));
      return stream;
    },
    async follow(newLeader: Buffer | null = null) {
      const stream = await self.register();
      await stream.send(bytesOf('DIFF', LAST), bytesOf('NEWLEADER', EPOCH, newLeader), bytesOf('UPTODATE'));
      stream.take();
      return stream;
    },
  };
  return self;
}

const electionAddressOf = (sid: number) => (sid === 1 ? [] : `m${sid}:3888`);

export const startedPeer = (options = {}) => peerOf(options).start();
