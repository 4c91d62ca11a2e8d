/**
 * The port for data: reads one operation after the other from each connection. Mirrors DataXceiverServer and the loop
 * of DataXceiver. Short-circuit reads need a Unix socket that hands over file descriptors: they are refused as Hadoop
 * refuses them over TCP, and clients then read over the connection.
 */
import { hasCode, messageOf } from '../../base/errors.js';
import { sleep, type Listener } from '../../host/host.js';
import { TransferChannel } from '../../wire/data-transfer/channel.js';
import { encodeDelimited } from '../../wire/data-transfer/delimited.js';
import { takeOp, type DataTransferOp } from '../../wire/data-transfer/op.js';
import {
  BlockOpResponseProto,
  ReleaseShortCircuitAccessResponseProto,
  ShortCircuitShmResponseProto,
  Status,
} from '../../wire/hadoop/gen/data-transfer.js';
import { Rate } from '../../wire/hadoop/rpc/server-metrics.js';
import { ioException } from '../refusal.js';
import { blockChecksum } from './block-checksum.js';
import type { TransferNode } from './node.js';
import { copyBlock, readBlock } from './read-block.js';
import { replaceBlock } from './replace-block.js';
import { transferBlock } from './transfer-block.js';
import { writeBlock } from './write-block.js';

/** Between two looks whether a pool is open. */
const POOL_LOOK_MS = 100;

type Timed = 'readBlock' | 'writeBlock' | 'blockChecksum' | 'copyBlock' | 'replaceBlock';

export class TransferServer {
  readonly #node: TransferNode;
  readonly #channels = new Set<TransferChannel>();
  readonly #running = new Set<Promise<void>>();
  #listener: Listener | undefined;
  /** Of operations that went well. */
  readonly rates: Readonly<Record<Timed, Rate>> = {
    readBlock: new Rate(),
    writeBlock: new Rate(),
    blockChecksum: new Rate(),
    copyBlock: new Rate(),
    replaceBlock: new Rate(),
  };

  constructor(node: TransferNode) {
    this.#node = node;
  }

  async listen(): Promise<void> {
    const { host, config } = this.#node;
    this.#listener = await host.net.listen(config.transfer, (stream) => {
      const channel = TransferChannel.accepted(host.clock, stream);
      const serving = this.#serve(channel).finally(() => this.#running.delete(serving));
      this.#running.add(serving);
      return channel;
    });
  }

  get endpoint(): Listener['endpoint'] {
    return this.#listener!.endpoint;
  }

  /** Connections that are served: xceivers, in Hadoop's words. */
  get active(): number {
    return this.#channels.size;
  }

  async close(): Promise<void> {
    await this.#listener?.close();
    for (const channel of this.#channels) channel.destroy();
    await Promise.all(this.#running);
  }

  async #serve(channel: TransferChannel): Promise<void> {
    const { host, config, counters } = this.#node;
    if (this.#channels.size >= config.maxTransfers) {
      host.log.warn(
        `Xceiver count ${this.#channels.size + 1} exceeds the limit of concurrent xceivers: ${config.maxTransfers}`,
      );
      channel.destroy();
      return;
    }
    this.#channels.add(channel);
    let op: DataTransferOp | undefined;
    try {
      for (let goesOn = true; goesOn;) {
        const waitMs = op === undefined ? config.socketTimeoutMs : config.keepAliveMs;
        op = undefined;
        op = await channel.next(takeOp, waitMs);
        const startedMs = host.clock.nowMs();
        await this.#poolIsOpen(op, channel);
        goesOn = await this.#carryOut(op, channel);
        const nowMs = host.clock.nowMs();
        if (op.op in this.rates) this.rates[op.op as Timed].add(nowMs - startedMs, nowMs);
      }
    } catch (error) {
      this.#node.suspect(error);
      // Between two operations it is usual that the other side goes.
      const isUsual = op === undefined && hasCode(error, 'NO_ANSWER', 'CONNECTION_CLOSED', 'CONNECTION_RESET');
      if (!isUsual) {
        counters.networkErrors += 1;
        const from = channel.remote;
        host.log.info(
          `DataXceiver error processing ${op?.op ?? 'unknown'} operation src: ${from}: ${messageOf(error)}`,
        );
      }
    } finally {
      channel.end();
      this.#channels.delete(channel);
    }
  }

  /**
   * A DataNode that has just begun does not know its replicas yet, and whoever comes then is not to hear that there are
   * none: writers who were asked to wait for a restart come at once. Mirrors DataXceiver.checkAndWaitForBP.
   */
  async #poolIsOpen({ header }: DataTransferOp, channel: TransferChannel): Promise<void> {
    const { host, config, store } = this.#node;
    if (!('header' in header)) return;
    const { poolId } = ('baseHeader' in header.header ? header.header.baseHeader : header.header).block;
    const untilMs = host.clock.nowMs() + config.poolReadyMs;
    while (!store.poolIds.includes(poolId)) {
      if (!channel.isOpen || host.clock.nowMs() > untilMs)
        throw ioException(`Not ready to serve the block pool, ${poolId}.`);
      await sleep(host.clock, POOL_LOOK_MS);
    }
  }

  /** True: another operation may follow on the same connection. */
  async #carryOut(request: DataTransferOp, channel: TransferChannel): Promise<boolean> {
    const node = this.#node;
    switch (request.op) {
      case 'writeBlock':
        await writeBlock(node, channel, request.header);
        return false;
      case 'readBlock':
        return readBlock(node, channel, request.header);
      case 'blockChecksum':
        await blockChecksum(node, channel, request.header);
        return false;
      case 'transferBlock':
        await transferBlock(node, channel, request.header);
        return false;
      case 'copyBlock':
        await copyBlock(node, channel, request.header);
        return false;
      case 'replaceBlock':
        await replaceBlock(node, channel, request.header);
        return false;
      case 'requestShortCircuitFds':
        channel.write(
          encodeDelimited(BlockOpResponseProto, {
            status: Status.ERROR,
            message: 'You cannot pass file descriptors over anything but a UNIX domain socket.',
          }),
        );
        return false;
      case 'releaseShortCircuitFds':
        channel.write(
          encodeDelimited(ReleaseShortCircuitAccessResponseProto, {
            status: Status.ERROR_INVALID,
            error: 'Short-circuit shared memory segments are not supported by this DataNode',
          }),
        );
        return false;
      case 'requestShortCircuitShm': {
        const error = 'must request a shared memory segment over a UNIX domain socket.';
        const from = channel.remote;
        channel.write(
          encodeDelimited(ShortCircuitShmResponseProto, {
            status: Status.ERROR_INVALID,
            error: `Bad request from ${from}: ${error}`,
          }),
        );
        return false;
      }
    }
  }
}
