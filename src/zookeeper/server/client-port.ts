/**
 * The port that clients connect to: it lets them in, up to the limits, cuts what they send into packets, holds up those
 * whose requests pile up or who do not read, and closes those that say nothing. What a packet means is its owner's
 * business. Mirrors org.apache.zookeeper.server.NIOServerCnxnFactory and its ConnectionExpirerThread.
 */
import { hasCode } from '../../base/errors.js';
import { isWildcard } from '../../base/host-port.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { Endpoint, Host, Listener, Stream, StreamHandler, Timer } from '../../host/host.js';
import { ClientConnection } from './connection.js';
import type { ConnectionOwner } from './connection.js';
import { isFourLetterWord, wordBytes } from './four-letter-words.js';
import { sessionText } from './session-id.js';
import type { ServerStats } from './stats.js';

export interface PortOwner {
  /** A whole packet. Throws LabError MALFORMED: the connection is closed. */
  packet(connection: ClientConnection, frame: Buffer): void;
  /** The answer; the connection is over after it. `argument`: the mask that follows `stmk`. */
  fourLetterWord(word: string, argument: bigint): string | Promise<string>;
  /** True: requests pile up, and it has to wait for an answer; `pump` is called then. */
  holds(connection: ClientConnection): boolean;
  readonly stats: ServerStats;
  /** Nothing comes over this connection any more. */
  gone(connection: ClientConnection): void;
}

const HIGH_WATER_BYTES = 1 << 20;

export class ClientPort implements ConnectionOwner {
  readonly connections = new Set<ClientConnection>();
  readonly #host: Host;
  readonly #config: QuorumPeerConfig;
  readonly #owner: PortOwner;
  readonly #byAddress = new Map<string, number>();
  #listener: Listener | undefined;
  /** The port for TLS alone. */
  #secure: Listener | undefined;
  #idleTimer: Timer | undefined;
  #dirty: ClientConnection[] = [];

  constructor(host: Host, config: QuorumPeerConfig, owner: PortOwner) {
    this.#host = host;
    this.#config = config;
    this.#owner = owner;
  }

  get endpoint(): Endpoint | undefined {
    return (this.#listener ?? this.#secure)?.endpoint;
  }

  /** Rejects LabError `ADDRESS_IN_USE` / `ADDRESS_NOT_AVAILABLE`. */
  async listen(client = this.#config.client): Promise<void> {
    const { secureClient, clientTls, clientPortUnification } = this.#config;
    const { net, log } = this.#host;
    const refused = ({ host, port }: Endpoint, why: string): void => {
      this.#owner.stats.authFailures++;
      log.warn(`${host}:${port}: no TLS: ${why}`);
    };
    // As there, clients may come from anywhere.
    const tls = (alsoPlain: boolean) => ({ tls: clientTls && { ...clientTls, checksHost: false, alsoPlain, refused } });
    // A zoo.cfg without a client port makes a server that takes no clients.
    if (client !== undefined) {
      log.info(`binding to port ${javaAddress(client)}`);
      // Who is connected stays so.
      await this.#listener?.close();
      this.#listener = undefined;
      const options = clientPortUnification ? tls(true) : {};
      this.#listener = await net.listen(client, (stream) => this.#accept(stream, false), options);
    }
    if (secureClient !== undefined && this.#secure === undefined) {
      log.info(`binding to port ${javaAddress(secureClient)}`);
      this.#secure = await net.listen(secureClient, (stream) => this.#accept(stream, true), tls(false));
    }
    this.#idleTimer?.cancel();
    this.#awaitNextBucket();
  }

  /** Idempotent. */
  async close(): Promise<void> {
    this.destroyAll();
    this.#idleTimer?.cancel();
    this.#idleTimer = undefined;
    const listeners = [this.#listener, this.#secure];
    this.#listener = this.#secure = undefined;
    await Promise.all(listeners.map((listener) => listener?.close()));
  }

  destroyAll(): void {
    for (const connection of [...this.connections]) this.destroy(connection);
  }

  /** There is no ensemble to ask any more; who was answered in this very moment gets the answer. */
  dismissAll(): void {
    for (const connection of [...this.connections]) {
      if (connection.mark > 0) this.end(connection);
      else this.destroy(connection);
    }
  }

  #accept(stream: Stream, isSecure: boolean): StreamHandler {
    const address = stream.remote.host;
    const refusal = this.#refusal(address);
    if (refusal !== undefined) {
      this.#owner.stats.connectionsRejected++;
      this.#host.log.warn(refusal);
      stream.destroy();
      return { onData() {}, onClose() {} };
    }
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? 0) + 1);
    const { clock } = this.#host;
    const connection = new ClientConnection(this, stream, {
      maxFrame: this.#config.juteMaxBuffer,
      nowMs: clock.nowMs(),
      wallMs: clock.wallMs(),
      bucketMs: this.#config.sessionlessTimeoutMs,
      isSecure,
    });
    if (stream.peerName !== undefined) {
      if (stream.peerName === this.#config.x509SuperUser)
        connection.addIdentity({ scheme: 'super', id: stream.peerName });
      connection.addIdentity({ scheme: 'x509', id: stream.peerName });
    }
    this.connections.add(connection);
    const handler: StreamHandler = {
      onData: (chunk) => {
        if (connection.state === 'closed') return;
        connection.frames.push(chunk);
        this.#owner.stats.bytesReceived += chunk.length;
        connection.lastHeardMs = clock.nowMs();
        // What can be answered now leaves now: a client that reads one node after the other waits for nothing else.
        connection.gather();
        this.pump(connection);
        connection.flush();
      },
      onDrain: () => this.pump(connection),
      onClose: () => this.#forget(connection),
    };
    // `echo conf | nc host 2181`: nothing more comes, and the answer is still being looked for.
    connection.outlastsPeer = () => {
      handler.onPeerEnd = () => {};
    };
    return handler;
  }

  /** Why nobody more is let in from there; undefined: there is room. */
  #refusal(address: string): string | undefined {
    const { maxClientCnxns, maxCnxns } = this.#config;
    if (maxCnxns > 0 && this.connections.size >= maxCnxns)
      return `Too many connections ${this.connections.size} - max is ${maxCnxns} (maxCnxns)`;
    if (maxClientCnxns > 0 && (this.#byAddress.get(address) ?? 0) >= maxClientCnxns)
      return `Too many connections from /${address} - max is ${maxClientCnxns} (maxClientCnxns)`;
    return undefined;
  }

  /** Handles what has come, as far as it may be handled now; what a peer sends never throws beyond this. */
  pump(connection: ClientConnection): void {
    // Handling a packet may bring us here again: the loop below goes on with what has become possible.
    if (connection.pumping) return;
    connection.pumping = true;
    connection.touched = false;
    try {
      while (this.#mayRead(connection)) {
        if (connection.state === 'handshake' && this.#fourLetterWord(connection)) return;
        const frame = connection.frames.next();
        if (frame === undefined) return;
        connection.packetsReceived++;
        this.#owner.packet(connection, frame);
      }
    } catch (error) {
      if (!hasCode(error, 'MALFORMED')) throw error;
      this.hangUp(connection, error.message);
    } finally {
      connection.pumping = false;
    }
  }

  #mayRead(connection: ClientConnection): boolean {
    if (connection.state === 'closed') return false;
    const wait =
      connection.state === 'opening' ||
      this.#owner.holds(connection) ||
      connection.stream.queuedBytes > HIGH_WATER_BYTES;
    if (wait !== connection.paused) {
      connection.paused = wait;
      if (wait) connection.stream.pause();
      else connection.stream.resume();
    }
    return !wait;
  }

  /** True: the connection is for one; it is answered and over, or has yet to say all. */
  #fourLetterWord(connection: ClientConnection): boolean {
    const head = connection.frames.peek(4);
    if (head === undefined || !isFourLetterWord(head)) return false;
    const word = head.toString('latin1');
    const whole = connection.frames.peek(wordBytes(word, this.#config));
    if (whole === undefined) return true;
    connection.packetsReceived++;
    const argument = whole.length === 12 ? whole.readBigInt64BE(4) : 0n;
    const answer = this.#owner.fourLetterWord(word, argument);
    const tell = (text: string): void => {
      if (connection.state === 'closed') return;
      connection.writeText(text);
      this.end(connection);
    };
    if (typeof answer === 'string') tell(answer);
    else {
      // Nothing more is taken from there.
      connection.state = 'opening';
      connection.outlastsPeer();
      answer.then(tell, () => this.destroy(connection));
    }
    return true;
  }

  dirty(connection: ClientConnection): void {
    if (this.#dirty.length === 0) this.#host.clock.soon(() => this.#flush());
    this.#dirty.push(connection);
  }

  sent(): void {
    this.#owner.stats.packetsSent++;
  }

  notified(bytes: number): void {
    this.#owner.stats.watchBytes += bytes;
  }

  #flush(): void {
    const dirty = this.#dirty;
    this.#dirty = [];
    for (const connection of dirty) connection.flush();
  }

  /** As `end`, and the log says why. */
  hangUp(connection: ClientConnection, why: string): void {
    if (connection.state === 'closed') return;
    const session = connection.sessionId === 0n ? '' : `, session ${sessionText(connection.sessionId)}`;
    const { host, port } = connection.stream.remote;
    this.#host.log.warn(`closing the connection of ${host}:${port}${session}: ${why}`);
    this.end(connection);
  }

  /** Sends what is queued, then closes. */
  end(connection: ClientConnection): void {
    if (connection.state === 'closed') return;
    connection.flush();
    connection.state = 'closed';
    connection.stream.end();
    this.#owner.gone(connection);
  }

  destroy(connection: ClientConnection): void {
    if (connection.state === 'closed') return;
    connection.state = 'closed';
    connection.stream.destroy();
    this.#owner.gone(connection);
  }

  /** The network has let go of it: only now does it no longer count for the limits. */
  #forget(connection: ClientConnection): void {
    if (connection.state !== 'closed') {
      const { host, port } = connection.stream.remote;
      this.#host.log.warn(
        `Unable to read additional data from client, it probably closed the socket: address = /${host}:${port}, ` +
          `session = ${sessionText(connection.sessionId)}`,
      );
      this.#owner.stats.connectionsDropped++;
      connection.state = 'closed';
      this.#owner.gone(connection);
    }
    if (!this.connections.delete(connection)) return;
    const count = (this.#byAddress.get(connection.address) ?? 1) - 1;
    if (count === 0) this.#byAddress.delete(connection.address);
    else this.#byAddress.set(connection.address, count);
  }

  #awaitNextBucket(): void {
    const { clock } = this.#host;
    const bucketMs = this.#config.sessionlessTimeoutMs;
    this.#idleTimer = clock.after(bucketMs - (clock.nowMs() % bucketMs), () => {
      this.#closeIdle(clock.nowMs());
      this.#awaitNextBucket();
    });
  }

  /** The connection, not the session: that is for the leader to decide. */
  #closeIdle(nowMs: number): void {
    for (const connection of [...this.connections]) {
      if (connection.state === 'closed' || connection.paused || connection.idleUntilMs > nowMs) continue;
      if (connection.state === 'handshake') this.#owner.stats.sessionlessExpired++;
      this.destroy(connection);
    }
  }
}

/** As Java writes it. Many scripts wait for `binding to port 0.0.0.0/0.0.0.0:2181` in a server's log. */
function javaAddress({ host, port }: Endpoint): string {
  return isWildcard(host) ? `0.0.0.0/0.0.0.0:${port}` : `/${host}:${port}`;
}
