/** Carries out what a Streamer decides: calls to the NameNode, connections to DataNodes. */
import { hasCode, LabError, unreachable } from '../base/errors.js';
import { Driver, type Carried } from '../base/machine.js';
import { exchange } from './blocks/exchange.js';
import {
  blockText,
  dataEndpoint,
  targetsOf,
  targetText,
  type DataClientOptions,
  type Target,
} from './blocks/options.js';
import { Pipeline } from './blocks/pipeline.js';
import type { Host } from '../host/host.js';
import { encodeOp } from '../wire/data-transfer/op.js';
import { encodePacketHeader, HEARTBEAT_SEQNO } from '../wire/data-transfer/packet.js';
import {
  OpWriteBlockProto_BlockConstructionStage as Stage,
  type ChecksumProto,
} from '../wire/hadoop/gen/data-transfer.js';
import type { AddBlockFlagProto } from '../wire/hadoop/gen/client-namenode-protocol.js';
import type { LocatedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import { remoteClassName, remoteException } from '../wire/hadoop/rpc/exceptions.js';
import type { NameNodeCall } from './call.js';
import type { OutPacket } from './packets.js';
import { Streamer } from './streamer.js';
import type { OpenBlock, StreamerEffect, StreamerInput, StreamerOptions } from './streamer-types.js';

export interface StreamedFile {
  readonly src: string;
  readonly fileId: bigint;
  readonly blockSize: bigint;
  readonly checksum: ChecksumProto;
  readonly lazyPersist: boolean;
  readonly blockFlags: AddBlockFlagProto[];
  /** Each block is on disk when it ends. */
  readonly syncBlocks: boolean;
}

export interface StreamerHandler {
  progress(seqno: number): void;
  closed(): void;
  failed(error: LabError): void;
}

type ConnectEffect = Extract<StreamerEffect, { readonly type: 'connect' }>;

const FULL = /\.(DSQuota|QuotaByStorageType)ExceededException$/;
const NOT_REPLICATED_YET = 'org.apache.hadoop.hdfs.server.namenode.NotReplicatedYetException';

export function openBlockOf(located: LocatedBlockProto): OpenBlock {
  return { block: located.b, targets: targetsOf(located), token: located.blockToken };
}

export class StreamerShell {
  readonly #host: Host;
  readonly #call: NameNodeCall;
  readonly #file: StreamedFile;
  readonly #client: DataClientOptions;
  readonly #handler: StreamerHandler;
  readonly #driver: Driver<StreamerInput, StreamerEffect>;
  #pipeline: Pipeline | undefined;

  constructor(
    host: Host,
    call: NameNodeCall,
    file: StreamedFile,
    options: StreamerOptions,
    client: DataClientOptions,
    handler: StreamerHandler,
  ) {
    this.#host = host;
    this.#call = call;
    this.#file = file;
    this.#client = client;
    this.#handler = handler;
    this.#driver = new Driver(new Streamer(options), {
      clock: host.clock,
      carryOut: (effect) => this.#carryOut(effect),
    });
  }

  send(packet: OutPacket): void {
    this.#driver.feed({ type: 'packet', packet });
  }

  flushed(): void {
    this.#driver.feed({ type: 'flushed' });
  }

  end(): void {
    this.#driver.feed({ type: 'end' });
  }

  /** The file stays as it is, its lease with it. */
  abort(): void {
    this.#driver.stop();
    this.#pipeline?.close();
  }

  #carryOut(effect: Carried<StreamerEffect>): void {
    const { src, fileId } = this.#file;
    const { clientName } = this.#client;
    switch (effect.type) {
      case 'send':
        this.#pipeline!.send(effect.packet.pieces);
        return;
      case 'progress':
        this.#handler.progress(effect.seqno);
        return;
      case 'heartbeat': {
        const place = { offsetInBlock: 0, seqno: HEARTBEAT_SEQNO, lastPacketInBlock: false, syncBlock: false };
        this.#pipeline?.send([encodePacketHeader(place, 0, 0)]);
        return;
      }
      case 'connect':
        this.#connect(effect);
        return;
      case 'disconnect':
        this.#pipeline?.close();
        this.#pipeline = undefined;
        return;
      case 'allocate': {
        const excludeNodes = [...effect.excluded];
        this.#ask(async () => {
          const request = {
            src,
            clientName,
            fileId,
            previous: effect.previous,
            excludeNodes,
            favoredNodes: [],
            flags: this.#file.blockFlags,
          };
          return { type: 'located', open: openBlockOf((await this.#call('addBlock', request)).block) };
        });
        return;
      }
      case 'abandon':
        this.#ask(async () => {
          await this.#call('abandonBlock', { b: effect.block, src, holder: clientName, fileId });
          return { type: 'abandoned' };
        });
        return;
      case 'replace': {
        const { block, targets } = effect.open;
        this.#ask(async () => {
          const { block: located } = await this.#call('getAdditionalDatanode', {
            src,
            fileId,
            clientName,
            blk: block,
            existings: targets.map(({ node }) => node),
            existingStorageUuids: targets.map(({ storageId }) => storageId),
            excludes: [...effect.excluded],
            numAdditionalNodes: 1,
          });
          return { type: 'located', open: openBlockOf(located) };
        });
        return;
      }
      case 'transfer':
        this.#ask(() => this.#transfer(effect.open, effect.from, effect.to));
        return;
      case 'renew':
        this.#ask(async () => {
          const { block } = await this.#call('updateBlockForPipeline', { block: effect.block, clientName });
          return { type: 'renewed', generationStamp: block.b.generationStamp, token: block.blockToken };
        });
        return;
      case 'update':
        this.#ask(async () => {
          await this.#call('updatePipeline', {
            clientName,
            oldBlock: effect.old,
            newBlock: effect.renewed,
            newNodes: effect.targets.map(({ node }) => node.id),
            storageIDs: effect.targets.map(({ storageId }) => storageId),
          });
          return { type: 'updated' };
        });
        return;
      case 'complete':
        this.#ask(async () => {
          const { result } = await this.#call('complete', { src, clientName, last: effect.last, fileId });
          return { type: 'completed', done: result };
        });
        return;
      case 'closed':
        this.#driver.stop();
        this.#handler.closed();
        return;
      case 'fail':
        this.abort();
        this.#handler.failed(effect.error ?? remoteException('java.io.IOException', effect.why ?? ''));
        return;
      default:
        unreachable(effect);
    }
  }

  #ask(work: () => Promise<StreamerInput>): void {
    work().then(
      (input) => this.#driver.feed(input),
      (error: unknown) => {
        if (!(error instanceof LabError)) throw error;
        const why = remoteClassName(error) ?? '';
        this.#driver.feed({ type: 'refused', error, later: why === NOT_REPLICATED_YET, isFull: FULL.test(why) });
      },
    );
  }

  #connect(effect: ConnectEffect): void {
    const { block, targets, token } = effect.open;
    const { blockSize, checksum, lazyPersist } = this.#file;
    this.#pipeline?.close();
    let isOpen = false;
    const pipeline = new Pipeline(
      this.#host,
      { ...effect, block: { ...block, numBytes: blockSize }, targets, token, checksum, lazyPersist },
      this.#client,
      {
        ready: () => {
          isOpen = true;
          this.#driver.feed({ type: 'ready' });
        },
        acknowledged: (seqno) => this.#driver.feed({ type: 'acknowledged', seqno }),
        broken: (bad, reason) => {
          this.#tellBroken(effect, bad, reason, isOpen);
          this.#driver.feed({ type: 'broken', bad });
        },
      },
    );
    this.#pipeline = pipeline;
  }

  /** In the words of Hadoop's client, for those who watch it. */
  #tellBroken({ open, stage }: ConnectEffect, bad: number, reason: Error, isOpen: boolean): void {
    const warn = (text: string): void => this.#host.log.warn(`hdfs.DataStreamer: ${text}`);
    const block = blockText(open.block);
    const nodes = open.targets.map(targetText);
    if (!isOpen && stage === Stage.PIPELINE_SETUP_CREATE) {
      warn(`Exception in createBlockOutputStream ${block}: ${reason.message}`);
      warn(`Abandoning ${block}`);
      warn(`Excluding datanode ${nodes[bad]}`);
      return;
    }
    warn(`Exception for ${block}: ${reason.message}`);
    warn(`Error Recovery for ${block} in pipeline [${nodes.join(', ')}]: datanode ${bad}(${nodes[bad]}) is bad.`);
  }

  /** One DataNode gives another what it has of the block. */
  async #transfer({ block, token }: OpenBlock, from: Target, to: Target): Promise<StreamerInput> {
    const { clientName, socketTimeoutMs } = this.#client;
    const request = encodeOp('transferBlock', {
      header: { baseHeader: { block, token }, clientName },
      targets: [to.node],
      targetStorageTypes: [to.storageType as 1],
      targetStorageIds: [to.storageId],
    });
    try {
      await exchange(
        this.#host,
        { endpoint: dataEndpoint(from.node, this.#client), token },
        request,
        2 * socketTimeoutMs,
      );
      return { type: 'transferred', ok: true };
    } catch (error) {
      if (!(error instanceof LabError) || hasCode(error, 'ASSERTION')) throw error;
      this.#host.log.warn(`hdfs.DataStreamer: transferBlock: ${error.message}`);
      return { type: 'transferred', ok: false };
    }
  }
}
