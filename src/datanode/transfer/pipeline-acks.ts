/**
 * Which acknowledgement goes upstream when: in the order of the packets, each after the packet is stored here and after
 * the next node has acknowledged it. Decides only. Mirrors BlockReceiver.PacketResponder.
 */
import { ioException } from '../refusal.js';
import { Status } from '../../wire/hadoop/gen/data-transfer.js';

export interface PacketInFlight {
  readonly seqno: number;
  /** Where the packet ends in the block. */
  readonly end: number;
  readonly isLast: boolean;
  /** When it went on to the next node. */
  readonly sentMs: number;
  /** Undefined until it is stored. */
  status: Status | undefined;
}

export interface AckToSend {
  readonly packet: PacketInFlight;
  readonly replies: readonly Status[];
}

export class PipelineAcks {
  readonly #packets: PacketInFlight[] = [];
  /** What the next node said of the packets at the head, in their order; undefined where there is none. */
  readonly #below: (readonly Status[])[] | undefined;
  /** What is said of the nodes below once one of them is gone. */
  #lost: readonly Status[] | undefined;
  #isOver = false;

  constructor(hasMirror: boolean) {
    this.#below = hasMirror ? [] : undefined;
  }

  add(packet: PacketInFlight): void {
    this.#packets.push(packet);
  }

  /**
   * The next node has answered to the packet that is returned. Throws an IOException for one that is not due, or if our
   * data is corrupt.
   */
  answered(seqno: number, replies: readonly Status[]): PacketInFlight {
    const packet = this.#packets[this.#below!.length];
    if (packet?.seqno !== seqno) throw ioException(`seqno: expected=${packet?.seqno}, received=${seqno}`);
    if (replies[0] === Status.ERROR_CHECKSUM)
      throw ioException(
        'Shutting down writer and responder since the down streams reported the data sent by this thread is corrupt',
      );
    this.#below!.push(replies);
    return packet;
  }

  /** A node below is gone, and `replies` say which: the writer is told once, and is then to set up another pipeline. */
  mirrorLost(replies: readonly Status[]): void {
    this.#lost = replies;
  }

  get isMirrorLost(): boolean {
    return this.#lost !== undefined;
  }

  /** The next that may be sent, taken; undefined while there is none. */
  take(): AckToSend | undefined {
    const packet = this.#packets[0];
    if (packet === undefined || this.#isOver) return undefined;
    const below = this.#below?.[0];
    if (this.#below !== undefined && below === undefined) {
      if (this.#lost === undefined) return undefined;
      this.#isOver = true;
      return { packet, replies: [Status.SUCCESS, ...this.#lost] };
    }
    if (packet.status === undefined) return undefined;
    this.#packets.shift();
    this.#below?.shift();
    this.#isOver = packet.isLast || packet.status !== Status.SUCCESS;
    return { packet, replies: [packet.status, ...(below ?? [])] };
  }
}
