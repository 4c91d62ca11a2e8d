/**
 * The election connections: one for each pair of servers, made by the one with the larger sid. It moves notifications
 * and knows nothing of votes. Mirrors org.apache.zookeeper.server.quorum.QuorumCnxManager.
 *
 * A server with the smaller sid that wants to talk connects, says who it is, and hangs up; the other then connects
 * back. Only the latest message to a server is kept while there is no connection, and the last one sent is sent again
 * on a new one: the peer may have died before it read it, and duplicates do no harm.
 *
 * A server that is not in our ensemble is talked to as well, at the address that it gives: it may be about to join.
 */
import type { Endpoint } from '../../base/endpoint.js';
import { hostPortText, isWildcard, parseHostPort } from '../../base/host-port.js';
import { messageOf } from '../../base/errors.js';
import type { QuorumServer } from '../../config/quorum-peer-config.js';
import type { Host, Stream, StreamHandler, Timer } from '../../host/host.js';
import { decodeInitialMessage, encodeInitialMessage } from '../../wire/zookeeper/election/initial-message.js';
import type { InitialMessage } from '../../wire/zookeeper/election/initial-message.js';
import {
  decodeNotification,
  encodeNotification,
  NotificationFrames,
} from '../../wire/zookeeper/election/notification.js';
import type { Notification } from '../../wire/zookeeper/election/notification.js';
import type { Electorate } from '../electorate.js';
import { listenAsPeer } from '../listen.js';
import { endpointsOf, textsOf } from '../peer-endpoints.js';

/**
 * Between two attempts to reach a server while we look for a leader. Apache waits for its next notification, up to a
 * minute.
 */
const RETRY_MS = 500;
/** A peer that does not read is cut off here. */
const MAX_QUEUED_BYTES = 4 * 1024 * 1024;
/** Servers that are not in our ensemble: more than these are turned away. */
const MAX_STRANGERS = 32;

interface Timeouts {
  /** QuorumCnxManager.cnxTO, and what holds where another address can be tried. */
  readonly connectMs: number;
  readonly reachabilityMs: number;
  /** How long a connection may take to say who it is. */
  readonly handshakeMs: number;
}

interface Peer {
  readonly sid: number;
  /** By its own word; what our ensemble says of it counts more. */
  address: Endpoint | undefined;
  /** Which of its addresses is tried: of several the one that answered last. */
  place: number;
  stream: Stream | undefined;
  connecting: Stream | undefined;
  /** The latest message, while it has not been sent. */
  waiting: Buffer | undefined;
  lastSent: Buffer | undefined;
  retry: Timer | undefined;
  /** Attempts in a row that reached nobody. */
  missed: number;
}

export class ElectionConnections {
  readonly #host: Host;
  readonly #sid: number;
  readonly #members: Electorate;
  readonly #own: () => QuorumServer;
  readonly #listenOnAllIPs: boolean;
  readonly #timeouts: Timeouts;
  readonly #deliver: (from: number, notification: Notification) => void;
  readonly #peers = new Map<number, Peer>();
  readonly #strangers = new Set<Stream>();
  #close: (() => Promise<void>) | undefined;
  #looking = false;
  #stopped = false;

  constructor(
    host: Host,
    options: {
      readonly sid: number;
      readonly members: Electorate;
      /** Our own line, whether or not we are in the ensemble. */
      readonly own: () => QuorumServer;
      readonly listenOnAllIPs: boolean;
      readonly timeouts: Timeouts;
    },
    deliver: (from: number, notification: Notification) => void,
  ) {
    this.#host = host;
    this.#sid = options.sid;
    this.#members = options.members;
    this.#own = options.own;
    this.#listenOnAllIPs = options.listenOnAllIPs;
    this.#timeouts = options.timeouts;
    this.#deliver = deliver;
  }

  /** Undefined for who is nowhere to be found. */
  #peerOf(sid: number): Peer | undefined {
    const known = this.#peers.get(sid);
    if (known !== undefined || sid === this.#sid || this.#members.server(sid) === undefined) return known;
    return this.#add(sid, undefined);
  }

  #add(sid: number, address: Endpoint | undefined): Peer {
    const peer: Peer = {
      sid,
      address,
      place: 0,
      stream: undefined,
      connecting: undefined,
      waiting: undefined,
      lastSent: undefined,
      retry: undefined,
      missed: 0,
    };
    this.#peers.set(sid, peer);
    return peer;
  }

  /** Opens the election port. Rejects LabError ADDRESS_IN_USE, ADDRESS_NOT_AVAILABLE. */
  async start(): Promise<void> {
    this.#close = await listenAsPeer(this.#host, this.#own(), 'electionPort', this.#listenOnAllIPs, (stream) =>
      this.#accept(stream),
    );
  }

  /** Our own line has changed. Rejects as `start` does. */
  async move(): Promise<void> {
    await this.#close?.();
    if (!this.#stopped) await this.start();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    for (const peer of this.#peers.values()) {
      peer.retry?.cancel();
      peer.stream?.destroy();
      peer.connecting?.destroy();
    }
    for (const stream of [...this.#strangers]) stream.destroy();
    await this.#close?.();
  }

  /** While looking, servers that cannot be reached are tried again and again. */
  setLooking(looking: boolean): void {
    this.#looking = looking;
    if (looking) return;
    for (const peer of this.#peers.values()) {
      peer.retry?.cancel();
      peer.retry = undefined;
    }
  }

  send(to: number, notification: Notification): void {
    const peer = this.#peerOf(to);
    if (peer === undefined || this.#stopped) return;
    peer.waiting = encodeNotification(notification);
    if (peer.stream !== undefined) this.#flush(peer);
    else this.#connect(peer);
  }

  connectAll(): void {
    for (const sid of new Set([...this.#members.voters, ...this.#peers.keys()])) {
      const peer = this.#peerOf(sid);
      if (peer !== undefined && (this.#members.isVoter(sid) || peer.waiting !== undefined)) this.#connect(peer);
    }
  }

  #flush(peer: Peer): void {
    const stream = peer.stream!;
    if (stream.queuedBytes > MAX_QUEUED_BYTES) {
      this.#host.log.warn(`election: server ${peer.sid} does not read; connection closed`);
      stream.destroy();
      return;
    }
    if (peer.waiting !== undefined) {
      peer.lastSent = peer.waiting;
      peer.waiting = undefined;
    }
    if (peer.lastSent !== undefined) stream.write(peer.lastSent);
  }

  #connect(peer: Peer): void {
    if (this.#stopped || peer.stream !== undefined || peer.connecting !== undefined) return;
    const server = this.#members.server(peer.sid);
    const places = server === undefined ? [] : endpointsOf(server, 'electionPort');
    const address = places[peer.place % places.length] ?? peer.address;
    if (address === undefined) return;
    const own = textsOf(this.#own(), 'electionPort');
    const handler: StreamHandler = {
      onOpen: () => {
        peer.connecting = undefined;
        peer.missed = 0;
        if (this.#stopped) {
          stream.destroy();
          return;
        }
        stream.write(encodeInitialMessage({ sid: this.#sid, addresses: own }));
        if (peer.sid > this.#sid) {
          // It is theirs to make the connection: now they know that we are here.
          this.#host.log.info(
            `Have smaller server identifier, so dropping the connection: (myId:${this.#sid} --> sid:${peer.sid})`,
          );
          stream.end();
          this.#retryLater(peer);
        } else {
          this.#keep(peer, stream);
        }
      },
      onData: (chunk) => receive(chunk),
      onClose: (error) => {
        if (peer.connecting === stream) {
          peer.connecting = undefined;
          // Servers that start together miss each other once; after that it is told, and not again and again.
          if (++peer.missed === 2)
            this.#host.log.warn(
              `Cannot open channel to ${peer.sid} at election address ${hostPortText(address.host, address.port)}: ` +
                `${error?.message ?? 'closed'}`,
            );
          peer.place++;
          if (peer.place % places.length > 0) this.#connect(peer);
          else this.#retryLater(peer);
        }
        this.#lost(peer, stream);
      },
    };
    const { connectMs, reachabilityMs } = this.#timeouts;
    const timeoutMs = places.length > 1 ? Math.min(connectMs, reachabilityMs) : connectMs;
    const stream = this.#host.net.connect(address, { timeoutMs }, handler);
    const receive = this.#receiver(peer, stream);
    peer.connecting = stream;
  }

  #retryLater(peer: Peer): void {
    if (!this.#looking || this.#stopped || !this.#members.isVoter(peer.sid)) return;
    peer.retry?.cancel();
    peer.retry = this.#host.clock.after(RETRY_MS, () => {
      peer.retry = undefined;
      this.#connect(peer);
    });
  }

  #keep(peer: Peer, stream: Stream): void {
    const old = peer.stream;
    peer.stream = stream;
    old?.destroy();
    peer.retry?.cancel();
    peer.retry = undefined;
    this.#flush(peer);
  }

  #lost(peer: Peer, stream: Stream): void {
    if (peer.stream === stream) {
      peer.stream = undefined;
      if (!this.#stopped) this.#host.log.warn(`Connection broken for id ${peer.sid}, my id = ${this.#sid}`);
      this.#retryLater(peer);
    }
    const { sid, stream: current, connecting } = peer;
    if (current === undefined && connecting === undefined && this.#members.server(sid) === undefined)
      this.#peers.delete(sid);
  }

  #accept(stream: Stream): StreamHandler {
    let held: Buffer = Buffer.alloc(0);
    let peer: Peer | undefined;
    let receive: ((chunk: Buffer) => void) | undefined;
    this.#strangers.add(stream);
    const from = hostPortText(stream.remote.host, stream.remote.port);
    const { handshakeMs } = this.#timeouts;
    const handshake = this.#host.clock.after(handshakeMs, () => {
      this.#host.log.warn(`election: ${from} did not identify itself within ${handshakeMs} ms; connection closed`);
      stream.destroy();
    });
    return {
      onData: (chunk) => {
        if (receive !== undefined) {
          receive(chunk);
          return;
        }
        held = held.length === 0 ? chunk : Buffer.concat([held, chunk]);
        let initial: ReturnType<typeof decodeInitialMessage>;
        try {
          initial = decodeInitialMessage(held);
        } catch (error) {
          this.#host.log.warn(`election: connection from ${from} closed: ${(error as Error).message}`);
          stream.destroy();
          return;
        }
        if (initial === undefined) return;
        handshake.cancel();
        this.#strangers.delete(stream);
        peer = this.#identify(initial.message, stream, from);
        if (peer === undefined) return;
        receive = this.#receiver(peer, stream);
        this.#keep(peer, stream);
        if (held.length > initial.length) receive(held.subarray(initial.length));
      },
      onClose: () => {
        handshake.cancel();
        this.#strangers.delete(stream);
        if (peer !== undefined) this.#lost(peer, stream);
      },
    };
  }

  /** The peer whose connection this is to be; undefined if it is not kept. */
  #identify({ sid, addresses }: InitialMessage, stream: Stream, from: string): Peer | undefined {
    const peer = this.#peerOf(sid) ?? this.#stranger(sid, addresses[0] ?? '', stream.remote.host);
    if (peer === undefined) {
      this.#host.log.warn(
        sid === this.#sid
          ? `We got a connection request from a server with our own ID: ${from} has myid ${sid} as well`
          : `election: ${from} claims to be server ${sid}, which is not an ensemble member; too many non-members are ` +
              'connected',
      );
      stream.destroy();
      return undefined;
    }
    if (sid > this.#sid) return peer;
    // Ours to make. What we have may be half dead: the peer would not have knocked otherwise.
    stream.destroy();
    const old = peer.stream;
    peer.stream = undefined;
    old?.destroy();
    this.#connect(peer);
    return undefined;
  }

  #stranger(sid: number, text: string, from: string): Peer | undefined {
    const strangers = [...this.#peers.keys()].filter((other) => this.#members.server(other) === undefined);
    if (sid === this.#sid || strangers.length >= MAX_STRANGERS) return undefined;
    const { host, port } = parseHostPort(text) ?? {};
    this.#host.log.info(`election: server ${sid} at ${text}, which is not among our servers, asks for the leader`);
    if (host === undefined || port === undefined) return this.#add(sid, undefined);
    // Who listens everywhere does so where it came from.
    return this.#add(sid, { host: isWildcard(host) ? from : host, port });
  }

  #receiver(peer: Peer, stream: Stream): (chunk: Buffer) => void {
    const frames = new NotificationFrames();
    return (chunk) => {
      if (peer.stream !== stream) return;
      let complete: Buffer[];
      try {
        complete = frames.push(chunk);
      } catch (error) {
        this.#host.log.warn(`election: connection to server ${peer.sid} closed: ${messageOf(error)}`);
        stream.destroy();
        return;
      }
      for (const frame of complete) {
        let notification: Notification;
        try {
          notification = decodeNotification(frame);
        } catch (error) {
          this.#host.log.warn(`election: a message of server ${peer.sid} ignored: ${messageOf(error)}`);
          continue;
        }
        this.#deliver(peer.sid, notification);
      }
    };
  }
}
