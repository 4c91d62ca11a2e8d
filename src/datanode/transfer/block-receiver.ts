/**
 * Takes the packets of one block: to the next node first, then to disk, then acknowledges them. Mirrors BlockReceiver;
 * what is acknowledged when is decided by pipeline-acks.ts.
 */
import { hasCode, messageOf } from '../../base/errors.js';
import { encodePipelineAck, outOfBandStatus, statusesOf, UNKNOWN_SEQNO } from '../../wire/data-transfer/ack.js';
import type { TransferChannel } from '../../wire/data-transfer/channel.js';
import type { ChunkChecksum } from '../../wire/data-transfer/checksum.js';
import { takeDelimited } from '../../wire/data-transfer/delimited.js';
import { takePacket, type Packet } from '../../wire/data-transfer/packet.js';
import { PipelineAckProto, Status } from '../../wire/hadoop/gen/data-transfer.js';
import type { DatanodeIDProto } from '../../wire/hadoop/gen/hdfs.js';
import type { Rate } from '../../wire/hadoop/rpc/server-metrics.js';
import { ioException } from '../refusal.js';
import type { BlockWriter } from '../store/block-writer.js';
import type { Replica, ReplicaUser } from '../store/replica.js';
import { timeoutFor, type TransferNode } from './node.js';
import { PipelineAcks, type PacketInFlight } from './pipeline-acks.js';

/** Bytes that may wait for the disk before the sender is held back. */
const MAX_UNSTORED_BYTES = 4 * 1024 * 1024;

export interface Reception {
  readonly replica: Replica;
  readonly writer: BlockWriter;
  readonly checksum: ChunkChecksum;
  readonly mirror: TransferChannel | undefined;
  /** How many nodes follow. */
  readonly hops: number;
  /** A client waits for acknowledgements; a DataNode that copies a block does not. */
  readonly acknowledges: boolean;
  /** Who is told of if the data is damaged. */
  readonly source?: DatanodeIDProto | undefined;
  /** After each packet: to throttle, to tell of progress. */
  readonly passed?: (bytes: number) => Promise<void>;
  /** All packets are here and stored; the files are closed. */
  finish(isDurable: boolean): Promise<void>;
}

export class BlockReceiver implements ReplicaUser {
  readonly #node: TransferNode;
  readonly #upstream: TransferChannel;
  #reception: Reception | undefined;
  #acks = new PipelineAcks(false);
  #unstored = 0;
  #isDurable = false;
  #isStopped = false;
  #failure: unknown;
  #settled: (() => void) | undefined;
  readonly #over: Promise<void>;
  #setOver!: () => void;

  constructor(node: TransferNode, upstream: TransferChannel) {
    this.#node = node;
    this.#upstream = upstream;
    this.#over = new Promise((resolve) => {
      this.#setOver = resolve;
    });
  }

  /** Somebody else takes the replica over: the writer is cut off. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#upstream.destroy();
    this.#reception?.mirror?.destroy();
    return this.#over;
  }

  announceRestart(): void {
    if (this.#reception?.acknowledges === true)
      this.#upstream.write(encodePipelineAck(UNKNOWN_SEQNO, [Status.OOB_RESTART]));
  }

  /** The replica is nobody's any more; for every way in which a write ends. */
  release(replica: Replica | undefined): void {
    if (replica?.writer === this) replica.writer = undefined;
    this.#setOver();
  }

  /** Resolves when the block is whole and acknowledged. The files are closed in any case. */
  async receive(reception: Reception): Promise<void> {
    this.#reception = reception;
    const { writer, mirror, acknowledges } = reception;
    this.#acks = new PipelineAcks(mirror !== undefined && acknowledges);
    let isClosed = false;
    const finished = new Promise<void>((resolve) => {
      this.#settled = resolve;
    });
    if (mirror !== undefined && acknowledges) void this.#listen(mirror);
    if (acknowledges) this.#node.counters.responders += 1;
    try {
      while (await this.#takePacket());
      if (acknowledges) await finished;
      if (this.#failure !== undefined) throw this.#failure;
      if (!acknowledges) {
        await writer.settle();
        await writer.close();
        isClosed = true;
        await reception.finish(this.#isDurable);
      }
      isClosed = true;
    } catch (error) {
      throw this.#failure ?? error;
    } finally {
      if (acknowledges) this.#node.counters.responders -= 1;
      this.#settle();
      mirror?.end();
      if (!isClosed) {
        // What came is kept: a new pipeline may go on with it.
        await writer.settle().catch(() => undefined);
        await writer.close().catch(() => undefined);
      }
    }
  }

  /** False after the last one. */
  async #takePacket(): Promise<boolean> {
    const { replica, mirror, acknowledges, passed, hops } = this.#reception!;
    const packet = await this.#upstream.next(takePacket, timeoutFor(this.#node, hops));
    if (this.#failure !== undefined) throw this.#failure;
    const end = packet.offsetInBlock + packet.data.length;
    if (packet.offsetInBlock > replica.received)
      throw ioException(
        `Received an out-of-sequence packet for ${replica.name} at offset ${packet.offsetInBlock}. Expecting packet ` +
          `starting at ${replica.received}`,
      );
    replica.received = Math.max(replica.received, end);
    if (!this.#acks.isMirrorLost) mirror?.write(packet.bytes);
    const { seqno, lastPacketInBlock: isLast } = packet;
    const inFlight: PacketInFlight = { seqno, end, isLast, sentMs: this.#node.host.clock.nowMs(), status: undefined };
    if (acknowledges) this.#acks.add(inFlight);
    if (packet.data.length > 0 && !(await this.#store(packet))) {
      // Behind the acknowledgements of those before it.
      await this.#reception!.writer.settle();
      inFlight.status = Status.ERROR_CHECKSUM;
      this.#sendAcks();
      throw ioException(
        `Terminating due to a checksum error. Unexpected checksum mismatch while writing ${replica.name}`,
      );
    }
    const stored = this.#makeSafe(packet);
    if (acknowledges) {
      this.#unstored += packet.data.length;
      const done = stored.then(
        () => {
          this.#unstored -= packet.data.length;
          inFlight.status = Status.SUCCESS;
          this.#sendAcks();
        },
        (error: unknown) => this.#fail(error),
      );
      if (this.#unstored > MAX_UNSTORED_BYTES) await done;
    } else await stored;
    this.#node.counters.bytesWritten += packet.data.length;
    replica.reserved -= packet.data.length;
    if (mirror?.isFull === true)
      await this.#timed(
        mirror.drained(),
        (took) => `Slow BlockReceiver write packet to mirror took ${took}, downstream DNs=[${mirror.remote}]`,
      );
    await passed?.(packet.data.length);
    return !packet.lastPacketInBlock;
  }

  /** False: the data is not what its checksums say. The last node looks, and each one where no client is writing. */
  async #store({ data, checksums, offsetInBlock }: Packet): Promise<boolean> {
    const { writer, checksum, mirror, acknowledges, source, replica } = this.#reception!;
    const isSameKind =
      writer.checksum.type === checksum.type && writer.checksum.bytesPerChecksum === checksum.bytesPerChecksum;
    if (checksums.length > 0 && checksums.length !== checksum.bytesFor(data.length))
      throw ioException(
        `Invalid checksum length: received length is ${checksums.length} but expected length is ` +
          `${checksum.bytesFor(data.length)}`,
      );
    const isChecked = checksums.length > 0 && (mirror === undefined || !acknowledges || !isSameKind);
    if (isChecked && checksum.firstBad(data, checksums) >= 0) {
      this.#node.host.log.warn(`Checksum error in block ${replica.name} from ${this.#upstream.remote}`);
      if (source !== undefined && !acknowledges) {
        this.#node.reportBad(replica, source);
      }
      return false;
    }
    await writer.write(offsetInBlock, data, isSameKind && checksums.length > 0 ? checksums : undefined);
    return true;
  }

  /** With the system, or on disk where the writer asks for it: hsync, or a close under dfs.datanode.synconclose. */
  #makeSafe(packet: Packet): Promise<void> {
    const { writer, replica } = this.#reception!;
    const atClose = packet.lastPacketInBlock && this.#node.config.syncOnClose;
    if (packet.lastPacketInBlock) this.#isDurable = packet.syncBlock || atClose;
    const isSync = packet.syncBlock || atClose;
    const { counters } = this.#node;
    if (isSync) counters.fsyncs += 1;
    const volume = `volume=${replica.volume.path}`;
    return isSync
      ? this.#timed(writer.sync(), (took) => `Slow flushOrSync took ${took}, isSync:true, ${volume}`, counters.syncing)
      : this.#timed(
          writer.settle(),
          (took) => `Slow BlockReceiver write data to disk cost:${took}, ${volume}`,
          counters.flushing,
        );
  }

  async #timed(work: Promise<void>, remark: (took: string) => string, rate?: Rate): Promise<void> {
    const { host, config } = this.#node;
    const startedMs = host.clock.nowMs();
    await work;
    const nowMs = host.clock.nowMs();
    rate?.add(nowMs - startedMs, nowMs);
    const tookMs = Math.round(nowMs - startedMs);
    if (tookMs <= config.slowIoWarningMs) return;
    const took = `${tookMs}ms (threshold=${config.slowIoWarningMs}ms)`;
    host.log.warn(`${remark(took)}, blockId=${this.#reception!.replica.blockId}`);
  }

  // --- acknowledgements

  async #listen(mirror: TransferChannel): Promise<void> {
    const { hops } = this.#reception!;
    const takeAck = (queue: Parameters<typeof takePacket>[0]): PipelineAckProto | undefined =>
      takeDelimited(queue, PipelineAckProto);
    for (;;) {
      let ack: PipelineAckProto;
      try {
        ack = await mirror.next(takeAck, timeoutFor(this.#node, hops));
      } catch (error) {
        this.#lose(mirror, [Status.ERROR], error);
        return;
      }
      if (outOfBandStatus(ack) !== undefined) {
        this.#upstream.write(encodePipelineAck(UNKNOWN_SEQNO, [Status.SUCCESS, ...statusesOf(ack)]));
        continue;
      }
      // Hadoop's DataNode tells of a lost node in the answer to no packet.
      if (Number(ack.seqno) === UNKNOWN_SEQNO && statusesOf(ack).some((status) => status !== Status.SUCCESS)) {
        this.#lose(mirror, statusesOf(ack), ioException('the next node reports an error'));
        return;
      }
      let packet: PacketInFlight;
      try {
        packet = this.#acks.answered(Number(ack.seqno), statusesOf(ack));
      } catch (error) {
        this.#fail(error);
        return;
      }
      const nowMs = this.#node.host.clock.nowMs();
      this.#node.counters.acknowledging.add(nowMs - packet.sentMs, nowMs);
      this.#sendAcks();
      if (packet.isLast) return;
    }
  }

  /** `replies`: of the nodes below, the lost one among them. */
  #lose(mirror: TransferChannel, replies: readonly Status[], error: unknown): void {
    if (this.#settled === undefined) return;
    this.#node.host.log.info(`${this.#reception!.replica.name}: a node downstream is lost: ${messageOf(error)}`);
    this.#acks.mirrorLost(replies);
    this.#sendAcks();
    // It may only have fallen silent: nothing waits for it any more.
    mirror.destroy();
    // The writer sets up another pipeline, and ends this one.
    this.#upstream.whenOver(() => this.#fail(error));
  }

  #sendAcks(): void {
    if (this.#failure !== undefined) return;
    for (let ack = this.#acks.take(); ack !== undefined; ack = this.#acks.take()) {
      const { packet, replies } = ack;
      const isWhole = packet.isLast && packet.status === Status.SUCCESS;
      if (isWhole) {
        // Acknowledged when it is finished here.
        this.#finish().then(
          () => {
            this.#upstream.write(encodePipelineAck(packet.seqno, replies));
            this.#settle();
          },
          (error: unknown) => this.#fail(error),
        );
        return;
      }
      const { replica } = this.#reception!;
      if (replies.every((reply) => reply === Status.SUCCESS))
        replica.acknowledged = Math.max(replica.acknowledged, packet.end);
      this.#upstream.write(encodePipelineAck(packet.seqno, replies));
    }
  }

  async #finish(): Promise<void> {
    const { writer, finish } = this.#reception!;
    await writer.close();
    await finish(this.#isDurable);
  }

  #settle(): void {
    this.#settled?.();
    this.#settled = undefined;
  }

  /** No more is acknowledged: whoever writes finds this node bad. */
  #fail(error: unknown): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    if (!this.#isStopped && !hasCode(error, 'CONNECTION_CLOSED'))
      this.#node.host.log.warn(`${this.#reception!.replica.name}: ${messageOf(error)}`);
    this.#upstream.end();
    this.#settle();
  }
}
