/**
 * DataNodes in the simulator, with NameNodes that say what a test tells them to, and a client that speaks the wire.
 * What is written, acknowledged and read is the test's to decide.
 */
import { sleep, type Host } from '../../src/host/host.js';
import { createWorld, type Instance, type World } from '../../src/host/sim/index.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { dataNodeConfigFrom } from '../../src/datanode/config.js';
import { startDataNode } from '../../src/datanode/data-node.js';
import { statusesOf } from '../../src/wire/data-transfer/ack.js';
import { TransferChannel } from '../../src/wire/data-transfer/channel.js';
import { ChunkChecksum } from '../../src/wire/data-transfer/checksum.js';
import { encodeDelimited, takeDelimited } from '../../src/wire/data-transfer/delimited.js';
import { encodeOp } from '../../src/wire/data-transfer/op.js';
import { encodePacketHeader, takePacket } from '../../src/wire/data-transfer/packet.js';
import {
  BlockOpResponseProto,
  ClientReadStatusProto,
  OpWriteBlockProto_BlockConstructionStage as Stage,
  PipelineAckProto,
  Status,
} from '../../src/wire/hadoop/gen/data-transfer.js';
import type {
  BlockReportRequestProto,
  CommitBlockSynchronizationRequestProto,
  DatanodeCommandProto,
  DatanodeRegistrationProto,
  HeartbeatRequestProto,
  ReceivedDeletedBlockInfoProto,
} from '../../src/wire/hadoop/gen/datanode-protocol.js';
import { NNHAStatusHeartbeatProto_State as HaState } from '../../src/wire/hadoop/gen/hdfs-server.js';
import {
  ChecksumTypeProto,
  StorageTypeProto,
  type DatanodeInfoProto,
  type ExtendedBlockProto,
  type RollingUpgradeStatusProto,
} from '../../src/wire/hadoop/gen/hdfs.js';
import { clientDatanodeProtocol } from '../../src/wire/hadoop/protocols/client-datanode.js';
import { datanodeProtocol } from '../../src/wire/hadoop/protocols/datanode.js';
import { JavaException, remoteException } from '../../src/wire/hadoop/rpc/exceptions.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import type { RequestOf } from '../../src/wire/hadoop/rpc/spec.js';
import { httpGet } from '../../src/wire/http/client.js';
import { bindProtocol, createRpcServer } from '../../src/wire/hadoop/rpc/server.js';

export const POOL = 'BP-1-127.0.2.1-1';
const PORT = 9866;

/** What a NameNode says, and what it has heard. */
export class SimulatedNameNode {
  clusterId = 'CID-1';
  cTime = 0n;
  isActive = false;
  /** Nobody is on its list of hosts. */
  isClosed = false;
  refused = 0;
  txid = 1n;
  upgrade: RollingUpgradeStatusProto | undefined;
  /** For the next heartbeat's answer, by the name of the DataNode. */
  readonly commands = new Map<string, DatanodeCommandProto[]>();
  readonly registered: DatanodeRegistrationProto[] = [];
  readonly reports: BlockReportRequestProto[] = [];
  readonly changes: { readonly from: string; readonly change: ReceivedDeletedBlockInfoProto }[] = [];
  /** Whose replicas were called damaged. */
  readonly bad: string[] = [];
  readonly synchronized: CommitBlockSynchronizationRequestProto[] = [];
  readonly heartbeats = new Map<string, HeartbeatRequestProto>();
  #lease = 0n;

  serve(host: Host): Promise<unknown> {
    const nameOf = ({ registration }: { registration: DatanodeRegistrationProto }): string =>
      registration.datanodeID.hostName;
    const handlers = bindProtocol(datanodeProtocol, {
      versionRequest: (_, call) =>
        call.reply({
          info: {
            buildVersion: '',
            unused: 0,
            blockPoolID: POOL,
            storageInfo: { layoutVersion: -66 >>> 0, namespceID: 7, clusterID: this.clusterId, cTime: this.cTime },
            softwareVersion: '3.3.6',
          },
        }),
      registerDatanode: ({ registration }, call) => {
        if (this.isClosed) {
          this.refused++;
          throw remoteException('org.apache.hadoop.hdfs.server.protocol.DisallowedDatanodeException', 'denied');
        }
        this.registered.push(registration);
        call.reply({ registration });
      },
      sendHeartbeat: (request, call) => {
        this.heartbeats.set(nameOf(request), request);
        const cmds = this.commands.get(nameOf(request)) ?? [];
        this.commands.delete(nameOf(request));
        const haStatus = { state: this.isActive ? HaState.ACTIVE : HaState.STANDBY, txid: this.txid };
        call.reply({
          cmds,
          haStatus,
          rollingUpgradeStatusV2: this.upgrade,
          fullBlockReportLeaseId: request.requestFullBlockReportLease === true ? ++this.#lease : 0n,
        });
      },
      blockReport: (request, call) => {
        this.reports.push(request);
        call.reply({});
      },
      blockReceivedAndDeleted: (request, call) => {
        for (const { blocks } of request.blocks)
          for (const change of blocks) this.changes.push({ from: nameOf(request), change });
        call.reply({});
      },
      commitBlockSynchronization: (request, call) => {
        this.synchronized.push(request);
        call.reply({});
      },
      errorReport: (_, call) => call.reply({}),
      reportBadBlocks: ({ blocks }, call) => {
        if (!this.isActive) throw remoteException(JavaException.STANDBY, 'not here');
        this.bad.push(...blocks.flatMap(({ locs }) => locs.map(({ id }) => id.hostName)));
        call.reply({});
      },
    });
    return createRpcServer(host, { host: host.id, port: 8020 }, { protocols: [handlers] });
  }
}

export class DataNodeWorld {
  readonly world: World;
  readonly nn1 = new SimulatedNameNode();
  readonly nn2 = new SimulatedNameNode();
  readonly #overrides: Readonly<Record<string, string>>;
  readonly instances = new Map<string, Instance>();
  #client!: Host;
  /** What the files say since the DataNodes have started. */
  rewritten: Readonly<Record<string, string>> = {};

  constructor(count: number, overrides: Readonly<Record<string, string>> = {}) {
    this.world = createWorld({ seed: 1 });
    this.#overrides = overrides;
    for (const [index, name] of ['nn1', 'nn2'].entries()) {
      this.world.addMachine(name, `127.0.2.${index + 1}`);
      this.world.machine(name).launch(name, (host) => (index === 0 ? this.nn1 : this.nn2).serve(host));
    }
    this.world.addMachine('client', '127.0.2.9');
    this.world.machine('client').launch('client', (host) => {
      this.#client = host;
    });
    for (let n = 1; n <= count; n++) {
      this.world.addMachine(`dn${n}`, `127.0.2.${10 + n}`);
      this.start(`dn${n}`);
    }
  }

  start(name: string): void {
    const properties = {
      'dfs.nameservices': 'ns',
      'dfs.ha.namenodes.ns': 'nn1,nn2',
      'dfs.namenode.rpc-address.ns.nn1': 'nn1:8020',
      'dfs.namenode.rpc-address.ns.nn2': 'nn2:8020',
      'dfs.datanode.data.dir': '/data1,/data2',
      'dfs.datanode.failed.volumes.tolerated': '1',
      ...this.#overrides,
    };
    const address = `127.0.2.${10 + Number(name.slice(2))}`;
    const reread = async () => configurationOf({ ...properties, ...this.rewritten });
    const config = dataNodeConfigFrom(configurationOf(properties), { user: 'hdfs', hostName: name, address, reread });
    this.instances.set(
      name,
      this.world.machine(name).launch(name, (host) => startDataNode(host, config)),
    );
  }

  /** Runs until it holds; fails after a minute of virtual time. */
  async until(what: string, holds: () => boolean, limitMs = 60_000): Promise<void> {
    await this.world.run({ untilMs: this.world.nowMs + limitMs, until: holds });
    if (!holds()) throw new Error(`${what}: not within ${limitMs} ms`);
  }

  pass(ms: number): Promise<unknown> {
    return this.world.run({ untilMs: this.world.nowMs + ms });
  }

  /** For the client: of what runs `during` something. */
  wait(ms: number): Promise<void> {
    return sleep(this.#client.clock, ms);
  }

  /** Runs the world until this is done. */
  async during<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const over = (): void => {
      isDone = true;
    };
    work.then(over, over);
    await this.until('what the client does', () => isDone, 300_000);
    return work;
  }

  async ready(count: number): Promise<this> {
    await this.until(
      'all DataNodes have reported',
      () => this.nn1.reports.length >= count && this.nn2.reports.length >= count,
    );
    return this;
  }

  /** Somebody does this on the DataNode's machine. */
  async on<T>(name: string, work: (host: Host) => Promise<T>): Promise<T> {
    let done: T | undefined;
    let isDone = false;
    this.world.machine(name).launch('somebody', async (host) => {
      done = await work(host);
      isDone = true;
    });
    await this.until('it is done', () => isDone);
    return done as T;
  }

  async page(name: string, path: string): Promise<string> {
    const request = { endpoint: { host: name, port: 9864 }, path, connectTimeoutMs: 5000, timeoutMs: 5000 };
    return (await this.during(httpGet(this.#client, request, 1_000_000))).toString();
  }

  /** An administrator's question. */
  ask<M extends keyof (typeof clientDatanodeProtocol)['methods']>(
    name: string,
    method: M,
    request: RequestOf<(typeof clientDatanodeProtocol)['methods'][M]>,
  ): Promise<unknown> {
    const client = createRpcClient(this.#client, { user: 'hdfs' });
    return client.call(clientDatanodeProtocol, method, { host: name, port: 9867 }, request);
  }

  connect(name: string): Promise<TransferChannel> {
    return TransferChannel.connect(this.#client, { host: name, port: PORT }, 5000);
  }

  info(name: string): DatanodeInfoProto {
    const id = this.nn1.registered.findLast(({ datanodeID }) => datanodeID.hostName === name)!.datanodeID;
    return { id };
  }

  /** Opens a pipeline over these DataNodes; the first answer is checked by the caller. */
  async open(
    names: readonly string[],
    block: ExtendedBlockProto,
    options: Partial<Parameters<typeof encodeOp<'writeBlock'>>[1]> = {},
  ): Promise<Pipeline> {
    const channel = await this.connect(names[0]!);
    const targets = names.slice(1).map((name) => this.info(name));
    channel.write(
      encodeOp('writeBlock', {
        header: { baseHeader: { block }, clientName: 'client' },
        targets,
        stage: Stage.PIPELINE_SETUP_CREATE,
        pipelineSize: names.length,
        minBytesRcvd: 0n,
        maxBytesRcvd: 0n,
        latestGenerationStamp: 0n,
        requestedChecksum: CHECKSUM.proto,
        targetStorageTypes: targets.map(() => StorageTypeProto.DISK),
        targetPinnings: [],
        targetStorageIds: [],
        ...options,
      }),
    );
    const answer = await channel.next((queue) => takeDelimited(queue, BlockOpResponseProto), 30_000);
    return new Pipeline(channel, answer);
  }

  /** What a reader gets, or the words of the refusal. */
  async read(name: string, block: ExtendedBlockProto, offset: number, length: number): Promise<Buffer | string> {
    const channel = await this.connect(name);
    const header = { baseHeader: { block }, clientName: 'client' };
    channel.write(encodeOp('readBlock', { header, offset: BigInt(offset), len: BigInt(length) }));
    const answer = await channel.next((queue) => takeDelimited(queue, BlockOpResponseProto), 30_000);
    if (answer.status !== Status.SUCCESS) return answer.message!;
    const parts: Buffer[] = [];
    for (;;) {
      const packet = await channel.next(takePacket, 30_000);
      if (packet.lastPacketInBlock) break;
      const isChecked = packet.checksums.length > 0;
      if (isChecked && CHECKSUM.firstBad(packet.data, packet.checksums) >= 0) throw new Error('checksums do not fit');
      parts.push(packet.data);
    }
    channel.write(encodeDelimited(ClientReadStatusProto, { status: Status.CHECKSUM_OK }));
    channel.end();
    const from = offset - Number(answer.readOpChecksumInfo!.chunkOffset);
    return Buffer.concat(parts).subarray(from, from + length);
  }
}

const CHECKSUM = new ChunkChecksum(ChecksumTypeProto.CHECKSUM_CRC32C, 512);

export class Pipeline {
  readonly channel: TransferChannel;
  readonly answer: BlockOpResponseProto;
  #seqno = 0;

  constructor(channel: TransferChannel, answer: BlockOpResponseProto) {
    this.channel = channel;
    this.answer = answer;
  }

  send(offset: number, data: Buffer, options: { isLast?: boolean; syncs?: boolean; sums?: Buffer } = {}): void {
    const sums = options.sums ?? CHECKSUM.compute(data);
    const { isLast = false, syncs = false } = options;
    const header = { offsetInBlock: offset, seqno: this.#seqno++, lastPacketInBlock: isLast, syncBlock: syncs };
    this.channel.write(Buffer.concat([encodePacketHeader(header, sums.length, data.length), sums, data]));
  }

  /** Sends it and waits for the acknowledgement: the packet's number, and each node's status. */
  async write(offset: number, data: Buffer, options: Parameters<Pipeline['send']>[2] = {}): Promise<Status[]> {
    this.send(offset, data, options);
    return this.acknowledged();
  }

  async acknowledged(): Promise<Status[]> {
    return statusesOf(await this.channel.next((queue) => takeDelimited(queue, PipelineAckProto), 60_000));
  }

  close(offset: number): Promise<Status[]> {
    return this.write(offset, Buffer.alloc(0), { isLast: true });
  }
}

/** Bytes that differ everywhere. */
export function bytes(length: number): Buffer {
  const out = Buffer.alloc(length);
  for (let i = 0; i < length; i++) out[i] = (i * 2654435761) >>> 24;
  return out;
}
