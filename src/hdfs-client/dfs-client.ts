/**
 * Files of HDFS, read and written through any failover: what `hdfs dfs`, drills, workloads and WebHDFS share. Mirrors
 * DFSClient, as far as it is about bytes; all else is a call to the NameNode (`call`).
 *
 *   const client = dfsClientFor(host, conf, { user, call: callsOver(proxy) });
 *   const file = await client.create('/a');
 *   await file.write(bytes);          // waits only if much is under way
 *   await file.close();               // complete: all is on the DataNodes
 *   for await (const piece of (await client.open('/a')).read()) ...
 *   client.close();
 *
 * Errors are LabErrors: `REMOTE` with Hadoop's class name and words, or why nobody could be reached.
 */
import type { Configuration } from '../config/hadoop/contract.js';
import type { DataClientOptions } from './blocks/options.js';
import type { Host, Timer } from '../host/host.js';
import { messageOf } from '../base/errors.js';
import { AddBlockFlagProto, CreateFlagProto } from '../wire/hadoop/gen/client-namenode-protocol.js';
import type { HdfsFileStatusProto, LocatedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import type { NameNodeCall } from './call.js';
import { dfsClientOptionsFrom, type DfsClientOptions } from './data-config.js';
import { fileChecksum } from './file-checksum.js';
import type { AppendOptions, CreateOptions, FileChecksum, FileData, OpenFile, OpenOptions, Sink } from './file-data.js';
import { FileReader } from './file-reader.js';
import { FileWriter } from './file-writer.js';
import { openBlockOf, StreamerShell, type StreamedFile } from './streamer-shell.js';

/** The storage policy of files that are in memory first. */
const LAZY_PERSIST_POLICY = 15;
/** Half of the time after which others may take a file over. */
const RENEWAL_MS = 30_000;

export function dfsClientFor(
  host: Host,
  conf: Configuration,
  { user, call }: { readonly user: string; readonly call: NameNodeCall },
): DfsClient {
  return new DfsClient(host, call, dfsClientOptionsFrom(conf, user));
}

export class DfsClient implements FileData {
  /** Leases belong to it. */
  readonly clientName: string;
  readonly call: NameNodeCall;
  readonly #host: Host;
  readonly #options: DfsClientOptions;
  readonly #data: DataClientOptions;
  /** Files being written. */
  readonly #open = new Set<Sink>();
  #renewal: Timer | undefined;

  constructor(host: Host, call: NameNodeCall, options: DfsClientOptions) {
    this.#host = host;
    this.call = call;
    this.#options = options;
    this.clientName = `DFSClient_NONMAPREDUCE_${host.random.below(2 ** 31)}_1`;
    this.#data = { ...options, clientName: this.clientName };
  }

  open(path: string, { verifyChecksum = true }: OpenOptions = {}): Promise<OpenFile> {
    return FileReader.open(this.#host, this.call, path, { ...this.#options, ...this.#data, verifyChecksum });
  }

  async create(path: string, given: CreateOptions = {}): Promise<Sink> {
    const { overwrite = true, createParent = true, lazyPersist = false, permission = 0o666 } = given;
    const blockSize = given.blockSize ?? this.#options.blockSize;
    const replication = lazyPersist ? 1 : (given.replication ?? this.#options.replication);
    const { flags = ['CREATE', overwrite ? 'OVERWRITE' : '', lazyPersist ? 'LAZY_PERSIST' : ''] } = given;
    const { fs } = await this.call('create', {
      src: path,
      // A mask takes the sticky bit away, too; a mode that has been through one already stays as it is.
      masked: { perm: given.unmasked === undefined ? permission & 0o777 & ~this.#options.umask : permission },
      unmasked: { perm: given.unmasked ?? permission },
      clientName: this.clientName,
      createFlag: numbersOf(CreateFlagProto, flags).reduce((all, flag) => all | flag, 0),
      createParent,
      replication,
      blockSize: BigInt(blockSize),
      cryptoProtocolVersion: [2],
    });
    return this.#writer(path, {
      ...placeOf({ block_replication: replication, blocksize: BigInt(blockSize), ...fs }),
      blockFlags: numbersOf(AddBlockFlagProto, flags),
      syncBlocks: flags.includes('SYNC_BLOCK'),
    });
  }

  async append(path: string, { newBlock = false }: AppendOptions = {}): Promise<Sink> {
    const flag = CreateFlagProto.APPEND | (newBlock ? CreateFlagProto.NEW_BLOCK : 0);
    const { block, stat } = await this.call('append', { src: path, clientName: this.clientName, flag });
    const status = stat ?? (await this.call('getFileInfo', { src: path })).fs!;
    return this.#writer(path, placeOf(status), block, newBlock);
  }

  checksum(path: string): Promise<FileChecksum> {
    return fileChecksum(this.#host, this.call, path, this.#data, this.#options.compositeSums);
  }

  /** Files that are being written stay open until their lease runs out. */
  close(): void {
    for (const file of this.#open) file.abort();
    this.#renewal?.cancel();
  }

  #writer(src: string, place: Place, last?: LocatedBlockProto, newBlock = false): Sink {
    const { checksum, streamer, packetSize, maxPackets } = this.#options;
    const { replication, ...others } = place;
    const file = { src, checksum, ...others };
    const append = last === undefined || newBlock ? undefined : openBlockOf(last);
    const previous = newBlock ? last?.b : undefined;
    const startAt = Number(append?.block.numBytes ?? 0n);
    const writer = new FileWriter(
      this.call,
      file,
      { packetSize, maxPackets, startAt, clientName: this.clientName },
      (handler) => {
        const options = {
          ...streamer,
          replication,
          ...(append === undefined ? {} : { append }),
          ...(previous === undefined ? {} : { previous }),
        };
        return new StreamerShell(this.#host, this.call, file, options, this.#data, handler);
      },
      () => this.#forget(writer),
    );
    this.#open.add(writer);
    this.#renewal ??= this.#host.clock.every(RENEWAL_MS, () => this.#renew());
    return writer;
  }

  #forget(writer: Sink): void {
    this.#open.delete(writer);
    if (this.#open.size > 0) return;
    this.#renewal?.cancel();
    this.#renewal = undefined;
  }

  #renew(): void {
    this.call('renewLease', { clientName: this.clientName }).catch((error: unknown) =>
      this.#host.log.warn(`impl.LeaseRenewer: renewLease: ${messageOf(error)}`),
    );
  }
}

interface Place extends Omit<StreamedFile, 'src' | 'checksum'> {
  readonly replication: number;
}

function placeOf(status: Partial<HdfsFileStatusProto>): Place {
  const { block_replication = 1, blocksize = 0n, fileId = 0n, storagePolicy } = status;
  return {
    replication: block_replication,
    blockSize: blocksize,
    fileId,
    lazyPersist: storagePolicy === LAZY_PERSIST_POLICY,
    blockFlags: [],
    syncBlocks: false,
  };
}

/** Of those that the protocol knows. */
function numbersOf<T extends number>(known: Readonly<Record<string, T>>, flags: readonly string[]): T[] {
  return flags.flatMap((flag) => known[flag] ?? []);
}
