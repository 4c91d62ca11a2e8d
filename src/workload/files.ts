/**
 * Files with bytes that somebody writes, appends to, truncates, reads and deletes while things break, and that remember
 * what was acknowledged; and the judgement in the end: every acknowledged byte is there, every file is closed, every
 * block has its replicas again. For drills and campaigns alike: it knows a Host and a client of HDFS alone.
 */
import { LabError, messageOf } from '../base/errors.js';
import { SeededRandom } from '../base/prng.js';
import { sleep, type Host } from '../host/host.js';
import type { DfsClient } from '../hdfs-client/dfs-client.js';
import type { Sink } from '../hdfs-client/file-data.js';

export interface WrittenFile {
  readonly path: string;
  /** Decides the bytes. */
  readonly seed: number;
  /** Handed to the client. */
  given: number;
  /** Of those, so many were acknowledged: by hflush, hsync or close. */
  acknowledged: number;
  /** `left`: the client gave it up, and its lease has to run out. */
  state: 'written' | 'closed' | 'left';
  /** Its deletion was asked for: it may be there or not. */
  deleted: boolean;
}

export interface FileWritersOptions {
  /** Exists. */
  readonly directory: string;
  /** Mean pause between two pieces. */
  readonly pauseMs: number;
  readonly pieceBytes: number;
  /** Pieces of a file, each acknowledged before the next. */
  readonly pieces: number;
  /**
   * hsync instead of hflush: what is acknowledged outlives a loss of power. Its pieces are multiples of this many
   * bytes, those of a checksum: the checksum of a part is written over when more comes, and a power loss in between
   * costs the part, with Hadoop's DataNodes too.
   */
  readonly syncedBy?: number;
  /** Chance (0..1) that it does something to an older file before it begins a new one. */
  readonly revisits: number;
  /**
   * Beside appending, reading and deleting that may be: a truncation, at times under a snapshot of `directory`; two or
   * three replicas; or taking an open file away from whoever writes it, as HBase does with a region server's log.
   */
  readonly meddles?: boolean;
  readonly working: () => boolean;
  /** Bytes that nobody wrote were read. */
  readonly onWrong: (what: string) => void;
  /** `acknowledged`: a piece, or the end of a file. */
  readonly onTold?: (path: string, what: 'acknowledged' | 'failed', tookMs: number, error?: string) => void;
}

/** A prime, so that bytes which are out of place by some chunks, packets or blocks differ from the right ones. */
const PERIOD = 4093;
const noise = new SeededRandom(1);
const TWO_PERIODS = Buffer.alloc(
  2 * PERIOD,
  Uint8Array.from({ length: PERIOD }, () => noise.below(256)),
);

/** What a file holds from an offset on. */
export function contentOf({ seed }: Pick<WrittenFile, 'seed'>, from: number, length: number): Buffer {
  const start = (from + 13 * seed) % PERIOD;
  return Buffer.alloc(length, TWO_PERIODS.subarray(start, start + PERIOD));
}

/** One writer. Resolves once `over` says so and nothing is under way. */
export async function writeFiles(
  host: Host,
  client: DfsClient,
  files: WrittenFile[],
  options: FileWritersOptions & { readonly over?: () => boolean },
): Promise<void> {
  const { random, clock, log } = host;
  const { directory, pauseMs, working, revisits, over = () => false } = options;
  const pause = (): Promise<void> => sleep(clock, pauseMs * (0.5 + random.unit()));
  const born = `${clock.wallMs().toString(36)}${random.below(1 << 16).toString(36)}`;
  const own: WrittenFile[] = [];
  for (let number = 0; !over(); number++) {
    await pause();
    if (!working()) continue;
    const file: WrittenFile = {
      path: `${directory}/${host.id}-${born}-${number}`,
      seed: random.below(256),
      given: 0,
      acknowledged: 0,
      state: 'written',
      deleted: false,
    };
    const startMs = clock.nowMs();
    const known = own.filter(({ state, deleted }) => state === 'closed' && !deleted);
    const old = known.length > 0 && random.unit() < revisits ? known[random.below(known.length)]! : undefined;
    try {
      if (old === undefined) {
        files.push(file);
        own.push(file);
        await writePieces(host, await client.create(file.path), file, options, pause);
      } else {
        const choice = random.below(options.meddles === true ? 20 : 10);
        if (choice < 4) {
          old.state = 'written';
          await writePieces(host, await client.append(old.path), old, options, pause);
        } else if (choice < 8) await compare(client, old, options.onWrong);
        else if (choice < 10) {
          old.deleted = true;
          await client.call('delete', { src: old.path, recursive: false });
        } else if (choice < 14) await truncate(host, client, old, options, pause);
        else if (choice < 17) await client.call('setReplication', { src: old.path, replication: 2 + random.below(2) });
        else {
          const { path: src } = files.findLast(({ state }) => state !== 'closed') ?? old;
          await client.call('recoverLease', { src, clientName: client.clientName });
        }
      }
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      const struck = old ?? file;
      if (struck.state === 'written') struck.state = 'left';
      log.warn(`${struck.path}: write abandoned: ${messageOf(error)}`);
      options.onTold?.(struck.path, 'failed', clock.nowMs() - startMs, messageOf(error));
    }
    if (own.length > 30) own.splice(0, 10);
  }
}

async function writePieces(
  { clock, random }: Host,
  sink: Sink,
  file: WrittenFile,
  { pieces, pieceBytes, syncedBy, working, onTold }: FileWritersOptions,
  pause: () => Promise<void>,
): Promise<void> {
  const unit = syncedBy ?? 1;
  const lengthOf = (most: number): number => unit * (1 + random.below(Math.ceil(most / unit)));
  const acknowledged = async (work: () => Promise<void>): Promise<void> => {
    const startMs = clock.nowMs();
    await work();
    file.acknowledged = file.given;
    onTold?.(file.path, 'acknowledged', clock.nowMs() - startMs);
  };
  try {
    for (let piece = 0; piece < pieces && (piece === 0 || working()); piece++) {
      const bytes = contentOf(file, file.given, lengthOf(2 * pieceBytes));
      file.given += bytes.length;
      await sink.write(bytes);
      await acknowledged(() => (syncedBy === undefined ? sink.hflush() : sink.hsync()));
      await pause();
    }
    const last = contentOf(file, file.given, lengthOf(pieceBytes));
    file.given += last.length;
    await sink.write(last);
    await acknowledged(() => sink.close());
    file.state = 'closed';
  } catch (error) {
    sink.abort();
    throw error;
  }
}

/** Until it is closed again, the file may have either length. */
async function truncate(
  { random }: Host,
  client: DfsClient,
  file: WrittenFile,
  { directory: snapshotRoot, syncedBy: unit = 1 }: FileWritersOptions,
  pause: () => Promise<void>,
): Promise<void> {
  const { path: src } = file;
  const length = unit * random.below(Math.ceil(file.given / unit) || 1);
  // What a snapshot has is not cut: DataNodes make a shorter copy of it.
  const snapshot = random.below(2) === 0 ? { snapshotRoot, snapshotName: `s${random.below(2 ** 30)}` } : undefined;
  if (snapshot !== undefined) {
    await client.call('allowSnapshot', { snapshotRoot });
    await client.call('createSnapshot', snapshot);
  }
  file.state = 'written';
  file.acknowledged = length;
  let { result } = await client.call('truncate', { src, newLength: BigInt(length), clientName: client.clientName });
  if (snapshot !== undefined && random.below(2) === 0) await client.call('deleteSnapshot', snapshot);
  while (!result) {
    await pause();
    ({ result } = await client.call('isFileClosed', { src }));
  }
  file.given = length;
  file.state = 'closed';
}

/** Resolves with how many bytes there are. What is read must be what was written; it may be less than all. */
async function compare(client: DfsClient, file: WrittenFile, onWrong: (what: string) => void): Promise<number> {
  const open = await client.open(file.path);
  let at = 0;
  try {
    for await (const piece of open.read()) {
      const expected = contentOf(file, at, piece.length);
      if (at + piece.length > file.given || !piece.equals(expected)) {
        onWrong(`${file.path} contains bytes that were never written, between offsets ${at} and ${at + piece.length}`);
        break;
      }
      at += piece.length;
    }
  } finally {
    open.close();
  }
  return at;
}

export type FileFinding = 'AcknowledgedBytesKept' | 'FileClosed' | 'ReplicationRestored' | 'ReadsWhatWasWritten';

export interface JudgeOptions {
  /** Replicas that every block is to have. */
  readonly replication: number;
  /** Until then leases run out, blocks are recovered and copied. */
  readonly limitMs: number;
  /** Called for each file that is still open: as `hdfs debug recoverLease`; without it, leases are waited for. */
  readonly recovers?: boolean;
}

/** `keptBytes` is the length that can still be read of a file that has lost bytes. Default: 0. */
type Flaw = readonly [check: FileFinding, message: string, isLost: boolean, keptBytes?: number];

/** What is wrong with them, in words; the cluster must serve. `isLost`: acknowledged bytes cannot be read. */
export async function judgeFiles(
  { clock }: Host,
  client: DfsClient,
  files: readonly WrittenFile[],
  { replication, limitMs, recovers = false }: JudgeOptions,
  report: (check: FileFinding, message: string, isLost: boolean, kept: { path: string; bytes: number }) => void,
): Promise<void> {
  const deadlineMs = clock.nowMs() + limitMs;
  // In rounds, so that all have the whole time: a hundred files that each need a moment would use it up one by one.
  for (let left = files; left.length > 0;) {
    const isLast = clock.nowMs() >= deadlineMs;
    const again: WrittenFile[] = [];
    for (const file of left) {
      const flaw: Flaw | undefined = await flawOf(client, file, { replication, recovers }, isLast).catch(
        (error: unknown) => {
          if (!(error instanceof LabError)) throw error;
          return ['AcknowledgedBytesKept', `${file.path} cannot be read: ${error.message}`, isPromised(file)] as const;
        },
      );
      if (flaw === undefined) continue;
      const [check, message, isLost, bytes = 0] = flaw;
      if (isLast) report(check, message, isLost, { path: file.path, bytes });
      else again.push(file);
    }
    left = again;
    if (left.length > 0) await sleep(clock, 500);
  }
}

const isPromised = ({ deleted, acknowledged }: WrittenFile): boolean => !deleted && acknowledged > 0;

/** `isLast`: a file that is open or lacks replicas is read too, because that alone loses nothing. */
async function flawOf(
  client: DfsClient,
  file: WrittenFile,
  { replication, recovers }: Omit<JudgeOptions, 'limitMs'>,
  isLast: boolean,
): Promise<Flaw | undefined> {
  const { path, acknowledged } = file;
  const { fs } = await client.call('getFileInfo', { src: path });
  if (fs === undefined)
    return file.deleted || acknowledged === 0
      ? undefined
      : ['AcknowledgedBytesKept', `${path} is missing, although ${acknowledged} bytes of it were acknowledged`, true];
  const { locations } = await client.call('getBlockLocations', { src: path, offset: 0n, length: 1n << 40n });
  const unlessLost = async (check: FileFinding, message: string): Promise<Flaw> => {
    if (!isLast || !isPromised(file)) return [check, message, false];
    const missing = locations?.blocks.find(({ locs, offset }) => locs.length === 0 && offset < acknowledged);
    if (missing !== undefined)
      return [
        'AcknowledgedBytesKept',
        `${path}: blk_${missing.b.blockId} has no replica`,
        true,
        Number(missing.offset),
      ];
    return (await contentFlawOf(client, file)) ?? [check, message, false];
  };
  if (locations?.underConstruction === true) {
    if (recovers && !isLast) await client.call('recoverLease', { src: path, clientName: client.clientName });
    return unlessLost('FileClosed', `${path} is still open for writing, although its writer has exited`);
  }
  const short = locations?.blocks.find(({ locs }) => locs.length < replication);
  if (short !== undefined) {
    const { blockId, numBytes } = short.b;
    return unlessLost(
      'ReplicationRestored',
      `${path}: blk_${blockId} of ${numBytes} bytes has ${short.locs.length} of ${replication} replicas`,
    );
  }
  return contentFlawOf(client, file);
}

async function contentFlawOf(client: DfsClient, file: WrittenFile): Promise<Flaw | undefined> {
  const { path, acknowledged } = file;
  let wrong: string | undefined;
  const length = await compare(client, file, (what) => (wrong = what));
  if (wrong !== undefined) return ['ReadsWhatWasWritten', wrong, length < acknowledged, length];
  return length < acknowledged
    ? ['AcknowledgedBytesKept', `${path} has ${length} bytes, but ${acknowledged} were acknowledged`, true, length]
    : undefined;
}
