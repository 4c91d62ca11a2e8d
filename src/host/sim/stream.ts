/**
 * One end of a TCP connection. The process's half (pending bytes, pauses, callbacks) dies with the process; the
 * kernel's half (what is queued, in flight and received) goes on: it delivers, resets, or waits behind a cut link.
 */
import { LabError } from '../../base/errors.js';
import type { Endpoint, Stream, StreamHandler } from '../host.js';
import type { Kernel, Process } from './kernel.js';
import type { Link } from './links.js';
import type { SimPlace } from './place.js';

const HIGH_MARK_BYTES = 1024 * 1024;
const LOW_MARK_BYTES = 256 * 1024;
/** In flight or received and not yet read: then the sender's kernel waits. */
const WINDOW_BYTES = 256 * 1024;
/** Longest piece that one `onData` gets, as with Node's sockets. */
const PIECE_BYTES = 64 * 1024;
/** Over a narrow link bytes trickle, so that what is long can break off in its middle. */
const PACKET_BYTES = 1460;
const LINGER_MS = 2000;
/** One in so many pieces is torn in two on its way. */
const TEAR_ONE_IN = 24;

type Segment =
  { readonly kind: 'data'; readonly bytes: Buffer } | { readonly kind: 'end' } | { readonly kind: 'reset' };

/** The machine a stream lives on, as far as streams care. */
export interface StreamMachine {
  readonly name: string;
  readonly isUp: boolean;
  /** Grows at every start: what was open before is gone. */
  readonly boot: number;
  whenUp(callback: () => void): void;
  forget(stream: SimStream): void;
}

export class SimStream implements Stream {
  readonly local: Endpoint;
  readonly remote: Endpoint;
  readonly process: Process;
  readonly #kernel: Kernel;
  readonly #machine: StreamMachine;
  readonly #boot: number;
  /** From here to the peer, and back; from the joining on. */
  #out!: Link;
  #back!: Link;
  #peer: SimStream | undefined;
  #handler: StreamHandler | undefined;

  #phase: 'connecting' | 'open' | 'closed' = 'connecting';
  #ending = false;

  // The process's half.
  #pending: Uint8Array[] = [];
  #pendingBytes = 0;
  #flushScheduled = false;
  #aboveHigh = false;
  #pausedByRole = false;

  // The kernel's half, sending.
  #queue: Segment[] = [];
  #queueBytes = 0;
  /** Sent, and not yet read by the peer. */
  #outstanding = 0;
  /** Sent, in order: one line for all, so that nothing overtakes. The first `#due` have had their time. */
  readonly #onTheWay: Segment[] = [];
  #due = 0;
  #waitsForHealing = false;
  #lastArrivalMs = 0;
  #finSent = false;

  // The kernel's half, receiving.
  #received: Buffer[] = [];
  #peerEnded = false;
  /** Half-open: so many faults keep both directions silent. */
  #silences = 0;

  constructor(kernel: Kernel, process: Process, machine: StreamMachine, ends: { local: Endpoint; remote: Endpoint }) {
    this.#kernel = kernel;
    this.process = process;
    this.#machine = machine;
    this.#boot = machine.boot;
    this.local = ends.local;
    this.remote = ends.remote;
  }

  // --- connecting

  get isConnecting(): boolean {
    return this.#phase === 'connecting';
  }

  setHandler(handler: StreamHandler): void {
    this.#handler = handler;
  }

  /** Kernel: the connection stands; `notBeforeMs` is when this end knows. */
  join(peer: SimStream, out: Link, back: Link, notBeforeMs: number): void {
    this.#peer = peer;
    this.#out = out;
    this.#back = back;
    this.#phase = 'open';
    this.#lastArrivalMs = notBeforeMs;
  }

  /** Process: the connection has come to be. */
  opened(): void {
    if (this.#phase === 'closed') return;
    this.#handler?.onOpen?.();
    this.#scheduleFlush();
  }

  /** Process: the connection never comes to be. */
  refuse(error: LabError): void {
    if (this.#phase !== 'connecting') return;
    this.#close(error);
  }

  // --- faults

  /** Who talks to whom; undefined before it is known. */
  get ends(): { readonly here: SimPlace; readonly there: SimPlace } | undefined {
    return this.#phase === 'open' ? { here: this.#out.from, there: this.#out.to } : undefined;
  }

  /** Kernel: nothing goes either way from now on, and nobody is told. */
  silence(): void {
    this.#silences++;
    this.#peer!.#silences++;
  }

  /** Kernel: nobody on the way knows the connection any more: both ends meet a reset. */
  endSilence(): void {
    for (const end of [this, this.#peer!]) if (--end.#silences === 0) end.#takeReset();
  }

  // --- the process writes

  get queuedBytes(): number {
    return this.#pendingBytes + this.#queueBytes;
  }

  write(bytes: Uint8Array): void {
    if (this.#ending || this.#phase === 'closed' || bytes.length === 0 || this.process.dead) return;
    this.#pending.push(bytes);
    this.#pendingBytes += bytes.length;
    if (this.queuedBytes > HIGH_MARK_BYTES) this.#aboveHigh = true;
    if (this.#phase === 'open') this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#flushScheduled || this.#pending.length === 0) return;
    this.#flushScheduled = true;
    this.#kernel.whenSettled(this.#turnIsOver);
  }

  readonly #turnIsOver = (): void => this.process.dispatch(this.#flushTurn);
  readonly #flushTurn = (): void => {
    this.#flushScheduled = false;
    this.#flush();
  };

  /** Hands what is pending to the kernel: bytes that do not change any more, by the Host's contract. */
  #flush(): void {
    const pending = this.#pending;
    if (pending.length === 0 || this.#phase !== 'open') return;
    const bytes = pending.length === 1 ? bufferOf(pending[0]!) : Buffer.concat(pending, this.#pendingBytes);
    this.#pending = [];
    this.#pendingBytes = 0;
    const most = this.#out.isNarrow ? PACKET_BYTES : PIECE_BYTES;
    if (bytes.length <= most) this.#queue.push({ kind: 'data', bytes });
    else
      for (let at = 0; at < bytes.length; at += most)
        this.#queue.push({ kind: 'data', bytes: bytes.subarray(at, at + most) });
    this.#queueBytes += bytes.length;
    this.#pump();
    this.#kernel.onSend?.({
      from: this.#out.from,
      to: this.#out.to,
      fromPort: this.local.port,
      toPort: this.remote.port,
      bytes,
      sentMs: this.#kernel.nowMs,
      arrivesMs: Math.max(this.#lastArrivalMs, this.#kernel.nowMs),
      isCut: this.#out.isCut || this.#silences > 0,
    });
  }

  pause(): void {
    this.#pausedByRole = true;
  }

  resume(): void {
    if (!this.#pausedByRole || this.process.dead) return;
    this.#pausedByRole = false;
    if (this.#phase === 'open') this.process.schedule(0, this.#delivers);
  }

  end(): void {
    if (this.#ending || this.#phase === 'closed' || this.process.dead) return;
    if (this.#phase === 'connecting') {
      this.destroy();
      return;
    }
    this.#flush();
    this.#ending = true;
    this.#queue.push({ kind: 'end' });
    this.#pump();
    this.#pausedByRole = false;
    this.process.schedule(0, this.#delivers);
    this.process.schedule(LINGER_MS, () => this.#close(undefined));
  }

  destroy(): void {
    if (this.#phase === 'closed' || this.process.dead) return;
    this.#leave();
    this.process.schedule(0, () => this.#announce(undefined));
  }

  /** Kernel: the process is gone, its sockets are closed for it. */
  abandon(): void {
    if (this.#phase !== 'closed') this.#leave();
  }

  /** Closed on this side: the peer is told, by a reset if there is something unread. */
  #leave(): void {
    const connected = this.#phase === 'open';
    this.#phase = 'closed';
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#machine.forget(this);
    if (!connected) return;
    if (this.#received.length > 0) {
      this.#queue = [];
      this.#queueBytes = 0;
      this.#send({ kind: 'reset' });
    } else if (!this.#finSent) {
      this.#queue.push({ kind: 'end' });
      this.#pump();
    }
    this.#received = [];
  }

  // --- the process is told

  /** Process: over; the peer is told if it does not know. */
  #close(error: LabError | undefined): void {
    if (this.#phase === 'closed') return;
    if (error === undefined) this.#flush();
    this.#leave();
    this.#announce(error);
  }

  #announce(error: LabError | undefined): void {
    const handler = this.#handler;
    this.#handler = undefined;
    handler?.onClose(error);
  }

  readonly #delivers = (): void => this.#deliver();

  #deliver(): void {
    while (this.#phase === 'open' && !this.#pausedByRole && this.#received.length > 0) {
      const bytes = this.#received.shift()!;
      this.#peer!.#consumed(bytes.length);
      if (this.#ending) continue;
      this.#handler?.onData(bytes);
    }
    if (this.#phase === 'open' && this.#peerEnded && this.#received.length === 0) this.#close(undefined);
  }

  // --- the kernel sends

  #pump(): void {
    while (this.#queue.length > 0) {
      const segment = this.#queue[0]!;
      if (segment.kind === 'data') {
        if (this.#outstanding >= WINDOW_BYTES) return;
        this.#outstanding += segment.bytes.length;
        this.#queueBytes -= segment.bytes.length;
      }
      this.#queue.shift();
      if (segment.kind === 'end') this.#finSent = true;
      if (segment.kind === 'data' && segment.bytes.length > 1 && this.#kernel.random.below(TEAR_ONE_IN) === 0) {
        const at = 1 + this.#kernel.random.below(segment.bytes.length - 1);
        this.#send({ kind: 'data', bytes: segment.bytes.subarray(0, at) });
        this.#send({ kind: 'data', bytes: segment.bytes.subarray(at) });
      } else {
        this.#send(segment);
      }
    }
  }

  #send(segment: Segment): void {
    if (this.#silences > 0) return;
    if (!this.#machine.isUp || this.#machine.boot !== this.#boot) return;
    const arrival =
      Math.max(this.#lastArrivalMs, this.#kernel.nowMs + this.#out.latencyMs()) +
      (segment.kind === 'data' ? this.#out.transmissionMs(segment.bytes.length) : 0);
    this.#lastArrivalMs = arrival;
    this.#onTheWay.push(segment);
    this.#kernel.schedule(arrival - this.#kernel.nowMs, this.#arrives);
  }

  readonly #arrives = (): void => {
    this.#due++;
    this.#handOver();
  };

  #handOver(): void {
    const target = this.#peer!.#machine;
    while (this.#due > 0 && !this.#waitsForHealing) {
      const isLost = this.#silences > 0;
      if (!isLost && (this.#out.isCut || !target.isUp)) {
        this.#waitForHealing(target);
        return;
      }
      this.#due--;
      const segment = this.#onTheWay.shift()!;
      if (!isLost) this.#peer!.#take(segment);
    }
  }

  #waitForHealing(target: StreamMachine): void {
    this.#waitsForHealing = true;
    const again = (): void => {
      this.#kernel.schedule(this.#out.retransmissionMs() + this.#out.latencyMs(), () => {
        // A machine that has lost its power sends nothing again.
        if (!this.#machine.isUp || this.#machine.boot !== this.#boot) return;
        this.#waitsForHealing = false;
        this.#handOver();
      });
    };
    if (this.#out.isCut) this.#out.whenHealed(again);
    else target.whenUp(again);
  }

  /** The peer has read so much; its acknowledgement needs the way back. */
  #consumed(bytes: number): void {
    if (this.#back.isCut) this.#back.whenHealed(() => this.#free(bytes));
    else this.#free(bytes);
  }

  #free(bytes: number): void {
    this.#outstanding -= bytes;
    this.#pump();
    if (!this.#aboveHigh || this.#phase !== 'open' || this.queuedBytes >= LOW_MARK_BYTES) return;
    this.#aboveHigh = false;
    this.process.schedule(0, () => {
      if (this.#phase === 'open') this.#handler?.onDrain?.();
    });
  }

  // --- the kernel receives

  #take(segment: Segment): void {
    if (this.#phase === 'closed' || this.#machine.boot !== this.#boot) {
      // Nobody here any more. Whoever still sends data learns it; ends and resets need no answer.
      if (segment.kind === 'data') this.#kernel.schedule(this.#back.latencyMs(), () => this.#peer!.#takeReset());
      return;
    }
    if (segment.kind === 'reset') {
      this.#takeReset();
      return;
    }
    if (segment.kind === 'data') this.#received.push(segment.bytes);
    else this.#peerEnded = true;
    this.process.dispatch(this.#delivers);
  }

  #takeReset(): void {
    if (this.#phase !== 'open' || !this.#machine.isUp || this.#machine.boot !== this.#boot) return;
    this.process.dispatch(() => {
      if (this.#phase !== 'open') return;
      // No answer to a reset: we just close.
      this.#finSent = true;
      this.#queue = [];
      this.#received = [];
      const orderly = this.#ending;
      this.#close(
        orderly
          ? undefined
          : new LabError('CONNECTION_RESET', `${this.remote.host}:${this.remote.port}: connection reset by the peer`, {
              data: { ...this.remote },
            }),
      );
    });
  }
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
