/** A file that is being written. Mirrors DFSOutputStream. */
import type { LabError } from '../base/errors.js';
import { ChunkChecksum } from '../wire/data-transfer/checksum.js';
import type { NameNodeCall } from './call.js';
import type { Sink } from './file-data.js';
import { Packets, type PacketOptions } from './packets.js';
import type { StreamedFile, StreamerHandler, StreamerShell } from './streamer-shell.js';

export interface WriterOptions extends Omit<PacketOptions, 'checksum' | 'blockSize' | 'syncBlocks'> {
  readonly clientName: string;
  /** dfs.client.write.max-packets-in-flight */
  readonly maxPackets: number;
}

interface Waiter {
  readonly seqno: number;
  readonly resolve: () => void;
  readonly reject: (error: LabError) => void;
}

export class FileWriter implements Sink {
  readonly #call: NameNodeCall;
  readonly #file: StreamedFile;
  readonly #options: WriterOptions;
  readonly #over: () => void;
  readonly #packets: Packets;
  readonly #streamer: StreamerShell;
  #given = -1;
  #done = -1;
  #waiters: Waiter[] = [];
  #error: LabError | undefined;
  #ended: 'no' | 'closing' | 'closed' = 'no';
  /** Blocks since the NameNode was last made to write down which there are. */
  #unsaved = true;

  /** `over`: the file is no longer open. */
  constructor(
    call: NameNodeCall,
    file: StreamedFile,
    options: WriterOptions,
    streamer: (handler: StreamerHandler) => StreamerShell,
    over: () => void,
  ) {
    this.#call = call;
    this.#file = file;
    this.#options = options;
    this.#over = over;
    this.#streamer = streamer({
      progress: (seqno) => this.#progress(seqno),
      closed: () => {
        this.#ended = 'closed';
        this.#over();
        this.#progress(Infinity);
      },
      failed: (error) => {
        this.#error = error;
        this.#over();
        for (const waiter of this.#waiters.splice(0)) waiter.reject(error);
      },
    });
    const checksum = ChunkChecksum.from(file.checksum);
    const { syncBlocks, blockSize } = file;
    this.#packets = new Packets({ ...options, checksum, syncBlocks, blockSize: Number(blockSize) }, (packet) => {
      this.#given = packet.seqno;
      if (packet.last) this.#unsaved = true;
      this.#streamer.send(packet);
    });
  }

  write(bytes: Buffer): void | Promise<void> {
    if (this.#error !== undefined) throw this.#error;
    this.#packets.write(bytes);
    const { maxPackets } = this.#options;
    if (this.#given - this.#done > maxPackets) return this.#until(this.#given - maxPackets / 2);
  }

  hflush(): Promise<void> {
    return this.#flush(false);
  }

  hsync(): Promise<void> {
    return this.#flush(true);
  }

  async #flush(sync: boolean): Promise<void> {
    this.#streamer.flushed();
    await this.#until(this.#packets.flush(sync));
    if (!this.#unsaved) return;
    this.#unsaved = false;
    const { src, fileId } = this.#file;
    await this.#call('fsync', { src, client: this.#options.clientName, lastBlockLength: -1n, fileId });
  }

  async close(): Promise<void> {
    if (this.#ended === 'no') {
      this.#ended = 'closing';
      if (this.#error === undefined) {
        this.#packets.end();
        this.#streamer.end();
      }
    }
    if (this.#ended !== 'closed') await this.#until(Infinity);
  }

  abort(): void {
    if (this.#ended === 'closed') return;
    this.#ended = 'closed';
    this.#streamer.abort();
    this.#over();
  }

  #until(seqno: number): Promise<void> {
    if (this.#error !== undefined) return Promise.reject(this.#error);
    if (this.#done >= seqno) return Promise.resolve();
    return new Promise((resolve, reject) => this.#waiters.push({ seqno, resolve, reject }));
  }

  #progress(seqno: number): void {
    this.#done = seqno;
    if (this.#waiters.length === 0) return;
    const ready = this.#waiters.filter((waiter) => waiter.seqno <= seqno);
    if (ready.length === 0) return;
    this.#waiters = this.#waiters.filter((waiter) => waiter.seqno > seqno);
    for (const waiter of ready) waiter.resolve();
  }
}
