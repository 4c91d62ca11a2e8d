/**
 * A connection into a pipeline of DataNodes: packets go to the first of them, which sends them on; what comes back says
 * of each packet who has it. What is to be done when one of them fails is its owner's business (hdfs-client).
 * Mirrors DataStreamer.createBlockOutputStream and ResponseProcessor.
 */
import { LabError, messageOf } from '../../base/errors.js';
import type { Host, Stream } from '../../host/host.js';
import { ByteQueue } from '../../wire/byte-queue.js';
import { statusesOf } from '../../wire/data-transfer/ack.js';
import { takeDelimited } from '../../wire/data-transfer/delimited.js';
import { encodeOp } from '../../wire/data-transfer/op.js';
import {
  BlockOpResponseProto,
  PipelineAckProto,
  Status,
  type ChecksumProto,
  type OpWriteBlockProto_BlockConstructionStage as Stage,
} from '../../wire/hadoop/gen/data-transfer.js';
import type { ExtendedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import type { TokenProto } from '../../wire/hadoop/gen/security.js';
import { checkStatus } from './exchange.js';
import { connectToDataNode } from './connect.js';
import { dataEndpoint, transferAddress, type DataClientOptions, type Target } from './options.js';

export interface PipelineRequest {
  /** `numBytes`: how long the block may become. */
  readonly block: ExtendedBlockProto;
  readonly token: TokenProto;
  readonly targets: readonly Target[];
  readonly stage: Stage;
  readonly acknowledgedBytes: number;
  readonly sentBytes: number;
  /** Of a pipeline that replaces another one; otherwise 0. */
  readonly generationStamp: bigint;
  readonly checksum: ChecksumProto;
  readonly lazyPersist: boolean;
}

export interface PipelineHandler {
  /** All DataNodes are there. */
  ready(): void;
  acknowledged(seqno: number): void;
  /** The last word. `bad`: which of the targets is to blame. */
  broken(bad: number, reason: LabError): void;
}

/** Beside the socket's time-out, for each DataNode. */
const READ_EXTENSION_MS = 5000;

export class Pipeline {
  readonly #host: Host;
  readonly #targets: readonly Target[];
  readonly #handler: PipelineHandler;
  readonly #stream: Stream;
  readonly #queue = new ByteQueue();
  readonly #silenceMs: number;
  #heardMs: number;
  #watch: { cancel(): void };
  #state: 'opening' | 'open' | 'over' = 'opening';

  constructor(host: Host, request: PipelineRequest, options: DataClientOptions, handler: PipelineHandler) {
    this.#host = host;
    this.#targets = request.targets;
    this.#handler = handler;
    this.#silenceMs = options.socketTimeoutMs + READ_EXTENSION_MS * request.targets.length;
    this.#heardMs = host.clock.nowMs();
    const endpoint = dataEndpoint(request.targets[0]!.node, options);
    this.#stream = connectToDataNode(host, { endpoint, token: request.token }, this.#silenceMs, {
      onOpen: () => this.#stream.write(encodeRequest(request, options.clientName)),
      onData: (chunk) => this.#received(chunk),
      onClose: (error) =>
        this.#break(
          0,
          error instanceof LabError
            ? error
            : new LabError('CONNECTION_CLOSED', `${endpoint.host}:${endpoint.port} closed the connection`),
        ),
    });
    this.#watch = this.#watchAfter(this.#silenceMs);
  }

  /** The pieces must not change afterwards. */
  send(pieces: readonly Uint8Array[]): void {
    if (this.#state === 'over') return;
    for (const piece of pieces) this.#stream.write(piece);
  }

  /** The handler hears nothing more. */
  close(): void {
    if (this.#state === 'over') return;
    this.#end();
    this.#stream.destroy();
  }

  #end(): void {
    this.#state = 'over';
    this.#watch.cancel();
  }

  #break(bad: number, reason: LabError): void {
    if (this.#state === 'over') return;
    this.#end();
    this.#stream.destroy();
    this.#handler.broken(bad, reason);
  }

  /** Heartbeats are answered too, so that silence means trouble. */
  #watchAfter(delayMs: number): { cancel(): void } {
    return this.#host.clock.after(delayMs, () => {
      const leftMs = this.#heardMs + this.#silenceMs - this.#host.clock.nowMs();
      if (leftMs > 0) this.#watch = this.#watchAfter(leftMs);
      else this.#break(0, new LabError('RPC_TIMEOUT', `no answer from the pipeline within ${this.#silenceMs} ms`));
    });
  }

  #received(chunk: Buffer): void {
    this.#heardMs = this.#host.clock.nowMs();
    this.#queue.push(chunk);
    try {
      while (this.#state !== 'over' && this.#next());
    } catch (error) {
      this.#break(0, error instanceof LabError ? error : new LabError('MALFORMED', messageOf(error)));
    }
  }

  #next(): boolean {
    if (this.#state === 'opening') {
      const answer = takeDelimited(this.#queue, BlockOpResponseProto);
      if (answer === undefined) return false;
      this.#opened(answer);
      return true;
    }
    const ack = takeDelimited(this.#queue, PipelineAckProto);
    if (ack === undefined) return false;
    const bad = statusesOf(ack).findLastIndex((status) => status !== Status.SUCCESS);
    if (bad >= 0) this.#break(bad, new LabError('CONNECTION_CLOSED', `Bad response from datanode ${bad}`));
    else if (ack.seqno >= 0n) this.#handler.acknowledged(Number(ack.seqno));
    return true;
  }

  #opened(answer: BlockOpResponseProto): void {
    const { firstBadLink = '' } = answer;
    const first = this.#targets[0]!.node.id;
    try {
      checkStatus(answer, { host: first.ipAddr, port: first.xferPort });
    } catch (error) {
      const bad = this.#targets.findIndex(({ node }) => transferAddress(node) === firstBadLink);
      this.#break(Math.max(0, bad), error as LabError);
      return;
    }
    this.#state = 'open';
    this.#handler.ready();
  }
}

function encodeRequest(request: PipelineRequest, clientName: string): Buffer {
  const { block, token, targets, stage, checksum } = request;
  const [first, ...others] = targets;
  return encodeOp('writeBlock', {
    header: { baseHeader: { block, token }, clientName },
    targets: others.map(({ node }) => node),
    stage,
    pipelineSize: targets.length,
    minBytesRcvd: BigInt(request.acknowledgedBytes),
    maxBytesRcvd: BigInt(request.sentBytes),
    latestGenerationStamp: request.generationStamp,
    requestedChecksum: checksum,
    cachingStrategy: {},
    storageType: first!.storageType as 1,
    targetStorageTypes: others.map(({ storageType }) => storageType as 1),
    allowLazyPersist: request.lazyPersist,
    pinning: false,
    targetPinnings: others.map(() => false),
    storageId: first!.storageId,
    targetStorageIds: others.map(({ storageId }) => storageId),
  });
}
