/**
 * One TCP connection as a Stream: what was written during one turn goes out in one piece, `queuedBytes` and `onDrain`
 * follow the marks of host.ts, and `onClose` comes once, last, with a LabError or nothing. While a fault concerns it,
 * what passes in either direction takes a detour; what the faults mean for it, faults.ts says.
 */
import type { Socket } from 'node:net';
import { LabError } from '../../base/errors.js';
import type { LinkState } from '../../base/fault-policy.js';
import { endpointText } from '../../base/host-port.js';
import type { Random } from '../../base/prng.js';
import type { Endpoint, Stream, StreamHandler } from '../host.js';
import { MACHINE, RELAYED_ADDRESS } from './client-address.js';
import { Detour } from './detour.js';
import { streamError } from './errors.js';

const HIGH_MARK_BYTES = 1024 * 1024;
const LOW_MARK_BYTES = 256 * 1024;
/** Pieces up to this are copied into one buffer: cheaper than one entry of a writev each. */
const GATHER_BYTES = 64 * 1024;
/** After `end`, how long the peer may take to end as well. */
const LINGER_MS = 2000;

export class LiveStream implements Stream {
  readonly #socket: Socket;
  #handler: StreamHandler | undefined;
  readonly #givenRemote: Endpoint | undefined;
  #local: Endpoint | undefined;
  #remote: Endpoint | undefined;

  #pending: Uint8Array[] = [];
  #pendingBytes = 0;
  #flushScheduled = false;
  #aboveHigh = false;

  #open: boolean;
  #ending = false;
  #destroyed = false;
  #peerEnded = false;
  #closed = false;
  #error: Error | undefined;

  /** While a fault concerns it: one a direction. */
  #detours: { readonly out: Detour; readonly back: Detour } | undefined;
  /** The receiver asked for a pause. */
  #paused = false;
  #leave: (() => void) | undefined;

  /**
   * `connectingTo`: not yet connected; writes wait. The handler of an accepted stream is set with `start` before it
   * reads.
   */
  constructor(socket: Socket, connectingTo: Endpoint | undefined) {
    this.#socket = socket;
    this.#open = connectingTo === undefined;
    this.#givenRemote = connectingTo;
  }

  start(handler: StreamHandler): void {
    this.#handler = handler;
    const socket = this.#socket;
    const deliver = (chunk: Uint8Array): void => {
      if (!this.#ending && !this.#destroyed) handler.onData(chunk as Buffer);
    };
    socket.on('data', (chunk: Buffer) => {
      if (this.#detours === undefined) {
        // An answer that is ready at once needs no tick of its own.
        this.#flushScheduled = true;
        deliver(chunk);
        this.#flushScheduled = false;
        this.#flush();
      } else {
        this.#detours.back.pushBytes(chunk, deliver);
        this.#regulate();
      }
    });
    socket.on('end', () => this.#soonerOrLater(() => this.#endedByPeer()));
    socket.on('error', (error) => {
      this.#error ??= error;
    });
    socket.on('close', () => {
      if (this.#closed) this.#leave?.();
      else this.#soonerOrLater(() => this.#finish());
    });
    socket.on('connect', () => {
      if (this.#destroyed) return;
      // Where nobody listens, the kernel may give a socket the very port that it asks for, and TCP then lets it reach
      // itself. It would also keep the port from whoever is about to listen there.
      if (socket.localPort === socket.remotePort && socket.localAddress === socket.remoteAddress) {
        this.fail(Object.assign(new Error('the socket connected to itself'), { code: 'ECONNREFUSED' }));
        return;
      }
      this.#open = true;
      handler.onOpen?.();
      this.#scheduleFlush();
    });
  }

  /**
   * The peer sends no more, and so it is over. But it may wait for the answer to what it sent last (`echo ruok | nc
   * host 2181`), and roles answer at the end of the turn: so we end after the next one.
   */
  #endedByPeer(): void {
    this.#peerEnded = true;
    if (this.#handler?.onPeerEnd !== undefined) {
      if (!this.#ending && !this.#destroyed) this.#handler.onPeerEnd();
      return;
    }
    setImmediate(() =>
      setImmediate(() => {
        if (this.#closed || this.#destroyed || this.#ending) return;
        this.#flush();
        // Under a fault our own end may take its time, or never get there: for us it is over now.
        if (this.#detours === undefined) this.#socket.end();
        else this.#close();
      }),
    );
  }

  #sendEnd(): void {
    if (this.#detours === undefined) this.#socket.end();
    else this.#detours.out.push(0, () => this.#socket.end());
  }

  /** Word of the peer's end takes the same way as its bytes. */
  #soonerOrLater(tell: () => void): void {
    if (this.#detours === undefined || this.#destroyed) tell();
    else this.#detours.back.push(0, tell);
  }

  /** The connection never comes to be (name unknown, time-out). */
  fail(error: Error): void {
    this.#error ??= error;
    this.#socket.destroy();
  }

  get isOpen(): boolean {
    return this.#open;
  }

  #finish(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#pending = [];
    this.#pendingBytes = 0;
    if (this.#socket.closed) this.#leave?.();
    // After an orderly end, or when it was us who closed, how the kernel took leave is of no interest.
    const orderly = this.#destroyed || this.#ending || this.#peerEnded;
    const error = orderly || this.#error === undefined ? undefined : streamError(this.#error, this.remote);
    this.#handler?.onClose(error);
  }

  get local(): Endpoint {
    const { localAddress, localPort } = this.#socket;
    if (localAddress !== undefined && localPort !== undefined)
      this.#local ??= { host: plainAddress(localAddress), port: localPort };
    return this.#local ?? { host: '0.0.0.0', port: 0 };
  }

  get remote(): Endpoint {
    if (this.#givenRemote !== undefined) return this.#givenRemote;
    const { remoteAddress, remotePort } = this.#socket;
    if (remoteAddress !== undefined && remotePort !== undefined)
      this.#remote ??= { host: plainAddress(remoteAddress), port: remotePort };
    return this.#remote ?? { host: '0.0.0.0', port: 0 };
  }

  get queuedBytes(): number {
    const underway = this.#pendingBytes + this.#socket.writableLength;
    return this.#detours === undefined ? underway : underway + this.#detours.out.bytes;
  }

  write(bytes: Uint8Array): void {
    if (this.#ending || this.#destroyed || this.#closed || bytes.length === 0) return;
    this.#pending.push(bytes);
    this.#pendingBytes += bytes.length;
    if (this.queuedBytes > HIGH_MARK_BYTES) this.#aboveHigh = true;
    if (this.#open) this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#flushScheduled) return;
    this.#flushScheduled = true;
    process.nextTick(() => {
      this.#flushScheduled = false;
      this.#flush();
    });
  }

  #flush(): void {
    const pieces = this.#pending;
    if (pieces.length === 0 || this.#destroyed || this.#closed) return;
    const total = this.#pendingBytes;
    this.#pending = [];
    this.#pendingBytes = 0;
    // To be told of a write costs a tick of its own, and only who waits for a drain needs that.
    const written = this.#aboveHigh ? this.#written : undefined;
    if (this.#detours !== undefined) {
      const send = (piece: Uint8Array): void => void this.#socket.write(piece, this.#written);
      this.#detours.out.pushBytes(Buffer.concat(pieces, total), send);
    } else if (pieces.length === 1) {
      this.#socket.write(pieces[0]!, written);
    } else if (total <= GATHER_BYTES) {
      this.#socket.write(Buffer.concat(pieces, total), written);
    } else {
      this.#socket.cork();
      for (const piece of pieces) this.#socket.write(piece, written);
      this.#socket.uncork();
    }
  }

  readonly #written = (): void => {
    if (!this.#aboveHigh || this.#closed || this.#destroyed || this.queuedBytes >= LOW_MARK_BYTES) return;
    this.#aboveHigh = false;
    this.#handler?.onDrain?.();
  };

  pause(): void {
    this.#paused = true;
    if (this.#detours === undefined) this.#socket.pause();
    else this.#regulate();
  }

  resume(): void {
    this.#paused = false;
    if (this.#closed) return;
    if (this.#detours === undefined) this.#socket.resume();
    else this.#regulate();
  }

  end(): void {
    if (this.#ending || this.#destroyed || this.#closed) return;
    this.#ending = true;
    this.#flush();
    this.#sendEnd();
    // Closing with unread bytes would send a reset, which may overtake what we sent last: read on, and forget it.
    this.resume();
    const timer = setTimeout(() => this.#close(), LINGER_MS);
    timer.unref();
    this.#socket.once('close', () => {
      // Under a fault, word of the peer's end may still be on its way.
      if (this.#closed) clearTimeout(timer);
    });
  }

  destroy(): void {
    if (this.#destroyed || this.#closed) return;
    this.#destroyed = true;
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#detours?.out.clear();
    this.#close();
  }

  /** For us it is over. The peer hears of it, and of what was written before an orderly end, when the link lets it. */
  #close(): void {
    if (this.#detours === undefined) {
      this.#socket.destroy();
      return;
    }
    this.#destroyed = true;
    this.#detours.back.clear();
    this.#socket.unref();
    this.#detours.out.abandon();
    this.#detours.back.abandon();
    this.#detours.out.push(0, () => this.#socket.destroySoon());
    setImmediate(() => this.#finish());
  }

  // --- under faults ---

  /** `leave` is called when no fault can concern it any more. */
  watched(leave: () => void): void {
    this.#leave = leave;
  }

  /** The state of the link from here, and back; both sound: as if nobody had ever asked. */
  carry(there: LinkState, andBack: LinkState, random: Random): void {
    const moved = (): void => this.#moved();
    const { out, back } = (this.#detours ??= { out: new Detour(random, moved), back: new Detour(random, moved) });
    out.carry(there);
    back.carry(andBack);
    back.run();
    out.run();
    this.#moved();
  }

  /** Whoever forgot this connection answers its next packet with a reset. */
  reset(): void {
    this.#detours?.out.clear();
    this.#detours?.back.clear();
    this.#detours = undefined;
    this.#error ??= new LabError('CONNECTION_RESET', `${endpointText(this.remote)}: connection reset by the peer`);
    if (this.#socket.closed) this.#finish();
    else this.#socket.resetAndDestroy();
  }

  get isCarrying(): boolean {
    return this.#detours !== undefined;
  }

  #moved(): void {
    if (this.#detours === undefined) return;
    this.#regulate();
    const { out, back } = this.#detours;
    if (out.isOver && back.isOver) this.#detours = undefined;
  }

  /** The socket is read only as far as there is room for it. */
  #regulate(): void {
    if (this.#detours === undefined) return;
    const { back } = this.#detours;
    back.hold(this.#paused);
    const full = back.isCut || back.bytes > (this.#socket.isPaused() ? LOW_MARK_BYTES : HIGH_MARK_BYTES);
    if ((full || this.#paused) && !this.#ending) this.#socket.pause();
    else this.#socket.resume();
  }
}

/** The address that a role sees: `127.0.0.1` for `::ffff:127.0.0.1`, and for the lab's own outside clients. */
function plainAddress(address: string): string {
  const plain = address.startsWith('::ffff:') ? address.slice(7) : address;
  return plain === RELAYED_ADDRESS ? MACHINE : plain;
}
