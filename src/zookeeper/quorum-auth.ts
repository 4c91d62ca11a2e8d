/**
 * How servers log in to each other by SASL (`quorum.auth.*`), on the quorum port and the election port alike: a Net
 * around the host's own, so that election and broadcast know nothing of it. What either side writes waits until the
 * other one is known. Mirrors SaslQuorumAuthServer and SaslQuorumAuthLearner of
 * org.apache.zookeeper.server.quorum.auth.
 *
 * On the quorum port the conversation comes first; on the election port it follows the message that says who connects.
 * While not every server demands it (a rolling switch-on), those that begin without it are let in.
 */
import { hasCode, LabError, messageOf } from '../base/errors.js';
import { hostPortText } from '../base/host-port.js';
import type { QuorumAuthConfig } from '../config/quorum-peer-config.js';
import type { ConnectOptions, Endpoint, Host, Net, Stream, StreamHandler } from '../host/host.js';
import { DigestMd5Client, DigestMd5Server, randomText } from '../wire/sasl/digest-md5.js';
import { decodeInitialMessage, isInitialMessage } from '../wire/zookeeper/election/initial-message.js';
import { AuthStatus, decodeAuthPacket, encodeAuthPacket, isAuthPacket } from '../wire/zookeeper/quorum/auth-packet.js';

const SERVICE = { service: 'zookeeper-quorum', serverName: 'zk-quorum-sasl-md5' } as const;

/** The host's Net, on which every connection is made and accepted as `auth` demands. */
export function authenticatedNet(host: Host, auth: QuorumAuthConfig): Net {
  const { net } = host;
  return {
    ...net,
    listen: (endpoint, accept, options) =>
      net.listen(
        endpoint,
        (raw) => {
          const stream = new HeldStream();
          stream.raw = raw;
          return new Doorkeeper(host, auth, stream, accept(stream));
        },
        options,
      ),
    connect: (endpoint, options, handler) =>
      auth.login === undefined
        ? net.connect(endpoint, options, handler)
        : new Newcomer(host, auth.login, handler).connect(endpoint, options),
  };
}

/** A stream whose writes, and whose end, wait until `release`. */
class HeldStream implements Stream {
  raw!: Stream;
  /** Called with the first piece; what it returns goes out at once. */
  first: ((piece: Uint8Array) => Uint8Array | undefined) | undefined;
  #held: Uint8Array[] | undefined = [];
  #heldBytes = 0;
  #ends = false;

  get local(): Endpoint {
    return this.raw.local;
  }

  get remote(): Endpoint {
    return this.raw.remote;
  }

  get queuedBytes(): number {
    return this.raw.queuedBytes + this.#heldBytes;
  }

  write(bytes: Uint8Array): void {
    if (this.#held === undefined) {
      this.raw.write(bytes);
      return;
    }
    const { first } = this;
    this.first = undefined;
    const rest = first === undefined ? bytes : first(bytes);
    if (rest === undefined) return;
    this.#held.push(rest);
    this.#heldBytes += rest.length;
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    this.#heldBytes = 0;
    for (const piece of held) this.raw.write(piece);
    if (this.#ends) this.raw.end();
  }

  pause(): void {
    this.raw.pause();
  }

  resume(): void {
    this.raw.resume();
  }

  end(): void {
    if (this.#held === undefined) this.raw.end();
    else this.#ends = true;
  }

  destroy(): void {
    this.raw.destroy();
  }
}

/** What both sides do with bytes: until the other is known they are the conversation's, then the handler's. */
abstract class Talk implements StreamHandler {
  protected readonly host: Host;
  protected readonly stream: HeldStream;
  protected readonly handler: StreamHandler;
  protected received: Buffer = Buffer.alloc(0);
  #isOpen = false;

  constructor(host: Host, stream: HeldStream, handler: StreamHandler) {
    this.host = host;
    this.stream = stream;
    this.handler = handler;
  }

  /** Takes what it can of `received`. Throws LabError AUTH_FAILED, MALFORMED: the connection is over. */
  protected abstract converse(): void;

  onData(chunk: Buffer): void {
    if (this.#isOpen) {
      this.handler.onData(chunk);
      return;
    }
    this.received = this.received.length === 0 ? chunk : Buffer.concat([this.received, chunk]);
    try {
      this.converse();
    } catch (error) {
      if (!hasCode(error, 'AUTH_FAILED') && !hasCode(error, 'MALFORMED')) throw error;
      const { host, port } = this.stream.remote;
      this.host.log.warn(`SASL with the server at ${hostPortText(host, port)} failed: ${messageOf(error)}`);
      this.stream.destroy();
    }
  }

  onDrain(): void {
    this.handler.onDrain?.();
  }

  onClose(error: Error | undefined): void {
    this.handler.onClose(error);
  }

  /** From now on the two talk to each other; `before` was held back. */
  protected open(before?: Buffer): void {
    this.#isOpen = true;
    this.stream.release();
    const bytes = before === undefined ? this.received : Buffer.concat([before, this.received]);
    this.received = Buffer.alloc(0);
    if (bytes.length > 0) this.handler.onData(bytes);
  }

  protected next(): ReturnType<typeof decodeAuthPacket> {
    const found = decodeAuthPacket(this.received);
    if (found !== undefined) this.received = this.received.subarray(found.length);
    return found;
  }

  protected say(status: number, token: Buffer | null): void {
    this.stream.raw.write(encodeAuthPacket({ status, token }));
  }
}

/** The side that connects. */
class Newcomer extends Talk {
  readonly #conversation: DigestMd5Client;

  constructor(host: Host, login: NonNullable<QuorumAuthConfig['login']>, handler: StreamHandler) {
    super(host, new HeldStream(), handler);
    this.#conversation = new DigestMd5Client({ ...SERVICE, clientNonce: randomText(host.random), ...login });
  }

  connect(endpoint: Endpoint, options: ConnectOptions): Stream {
    const { stream } = this;
    stream.first = (piece) => {
      const isElection = isInitialMessage(Buffer.from(piece.buffer, piece.byteOffset, piece.length));
      if (isElection) stream.raw.write(piece);
      this.say(AuthStatus.IN_PROGRESS, Buffer.alloc(0));
      return isElection ? undefined : piece;
    };
    stream.raw = this.host.net.connect(endpoint, options, this);
    return stream;
  }

  onOpen(): void {
    this.handler.onOpen?.();
  }

  protected converse(): void {
    const found = this.next();
    if (found === undefined) return;
    const { status, token } = found.packet;
    if (status === AuthStatus.ERROR) throw new LabError('AUTH_FAILED', 'it rejected our authentication: see its log');
    const answer = this.#conversation.answer(token ?? Buffer.alloc(0));
    if (answer === undefined) this.open();
    else this.say(AuthStatus.IN_PROGRESS, answer);
  }
}

/** The side that listens. */
class Doorkeeper extends Talk {
  readonly #auth: QuorumAuthConfig;
  readonly #conversation: DigestMd5Server;
  /** Who it says it is, on the election port. */
  #initial: Buffer | undefined;

  constructor(host: Host, auth: QuorumAuthConfig, stream: HeldStream, handler: StreamHandler) {
    super(host, stream, handler);
    this.#auth = auth;
    const passwordOf = (user: string): string | undefined => auth.users.get(user);
    this.#conversation = new DigestMd5Server({ ...SERVICE, nonce: randomText(host.random), passwordOf });
  }

  override onClose(error: Error | undefined): void {
    // A server that only says who it is, and hangs up, wants to be called back.
    if (this.#initial !== undefined && !this.#auth.isRequired) this.handler.onData(this.#initial);
    super.onClose(error);
  }

  protected converse(): void {
    while (this.received.length >= 8) {
      if (this.#initial === undefined && isInitialMessage(this.received)) {
        const found = decodeInitialMessage(this.received);
        if (found === undefined) return;
        this.#initial = this.received.subarray(0, found.length);
        this.received = this.received.subarray(found.length);
      } else if (!isAuthPacket(this.received)) {
        if (this.#auth.isRequired)
          throw new LabError('AUTH_FAILED', 'it does not authenticate, but authentication is required');
        this.#letIn();
        return;
      } else {
        const found = this.next();
        if (found === undefined) return;
        if (this.#answer(found.packet.token ?? Buffer.alloc(0))) return;
      }
    }
  }

  /** True: the conversation is over. */
  #answer(token: Buffer): boolean {
    try {
      const answer = this.#conversation.answer(token);
      const isKnown = this.#conversation.user !== undefined;
      this.say(isKnown ? AuthStatus.SUCCESS : AuthStatus.IN_PROGRESS, answer);
      if (isKnown) this.#letIn();
      return isKnown;
    } catch (error) {
      this.say(AuthStatus.ERROR, Buffer.alloc(0));
      throw error;
    }
  }

  #letIn(): void {
    const initial = this.#initial;
    this.#initial = undefined;
    this.open(initial);
  }
}
