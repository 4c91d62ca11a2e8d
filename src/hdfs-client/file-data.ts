/** Files as whoever reads or writes their bytes knows them: on HDFS (DfsClient), or on this machine's disk. */

export interface OpenFile {
  /** When it was opened. */
  readonly length: number;
  /** In pieces as they come, from `from` to `to` (not included) or the end. Any number of times, in any order. */
  read(from?: number, to?: number): AsyncIterable<Buffer>;
  close(): void;
}

export interface Sink {
  /** The bytes must not change afterwards. A promise: so much is under way that the writer is to wait. */
  write(bytes: Buffer): void | Promise<void>;
  /** Whoever opens the file from now on sees what was written before. */
  hflush(): Promise<void>;
  /** The same, and it is on disk. */
  hsync(): Promise<void>;
  /** Resolves when the file is complete. */
  close(): Promise<void>;
  /** Leaves it as it is. */
  abort(): void;
}

export interface OpenOptions {
  readonly verifyChecksum?: boolean;
}

export interface CreateOptions {
  /** What is there goes; otherwise it is an error. Default: true. */
  readonly overwrite?: boolean;
  readonly createParent?: boolean;
  readonly replication?: number;
  readonly blockSize?: number;
  /** Before the umask. */
  readonly permission?: number;
  /** The same where somebody else's umask has been at work on it: what a default access list is applied to. */
  readonly unmasked?: number | undefined;
  /** In memory first, and one replica. */
  readonly lazyPersist?: boolean;
  /** Hadoop's names of CreateFlag, which then count in the place of `overwrite` and `lazyPersist`. */
  readonly flags?: readonly string[] | undefined;
  /** On a disk: beside the file one with its checksums. HDFS has them anyway. */
  readonly writeChecksum?: boolean;
}

export interface AppendOptions {
  /** The last block stays as it is. */
  readonly newBlock?: boolean;
}

export interface FileChecksum {
  /** `MD5-of-0MD5-of-512CRC32C` */
  readonly algorithm: string;
  readonly bytes: Buffer;
}

export interface FileData {
  readonly clientName: string;
  open(path: string, options?: OpenOptions): Promise<OpenFile>;
  create(path: string, options?: CreateOptions): Promise<Sink>;
  append(path: string, options?: AppendOptions): Promise<Sink>;
  /** Undefined where files have none. */
  checksum(path: string): Promise<FileChecksum | undefined>;
}
