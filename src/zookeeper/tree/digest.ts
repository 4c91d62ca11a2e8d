/**
 * The digest of a node, and so of the tree (their sum): servers send it along with transactions and compare, to notice
 * that they have grown apart. Held as a number: exact below 2^53, that is two million nodes; beyond it a peer would
 * only log a mismatch. Mirrors org.apache.zookeeper.server.DigestCalculator (version 2) and util.AdHash.
 */
import { crc32, crc32OfText } from '../../base/crc32.js';
import { PERSISTED, STAT_BYTES, putStatPersisted, type StatPersisted } from '../../wire/zookeeper/data/stat.js';

export const DIGEST_VERSION = 2;

/** The tree's digest after a transaction. */
export interface PastDigest {
  readonly zxid: bigint;
  readonly digest: number;
}

/** The digests after every 128th zxid, the newest 1024 of them: at the same zxid they are the same on all servers. */
export class DigestHistory {
  #all: PastDigest[] = [];

  get all(): readonly PastDigest[] {
    return this.#all;
  }

  add(zxid: bigint, digest: number): void {
    if ((zxid & 127n) !== 0n) return;
    this.#all.push({ zxid, digest });
    if (this.#all.length > 1024) this.#all.shift();
  }

  clear(): void {
    this.#all = [];
  }
}

const NOTHING = Buffer.alloc(0);
const persisted = Buffer.alloc(STAT_BYTES);

const NOT_COVERED = '/zookeeper/';

/**
 * CRC-32 of path, data and stat; 0 for everything below /zookeeper, which is not covered. `path` is '' for the root.
 */
export function nodeDigest(path: string, data: Buffer | null, stat: StatPersisted): number {
  if (path.startsWith(NOT_COVERED)) return 0;
  const bytes = data ?? NOTHING;
  putStatPersisted(persisted, stat, 0);
  return withStat(crc32(bytes, 0, bytes.length, crc32OfText(path)), persisted, 0);
}

/** The same of a node's own bytes: its data begins four bytes behind its path, its stat at `tail`. */
export function recordDigest(bytes: Buffer, path: number, pathEnd: number, dataLength: number, tail: number): number {
  let same = 0;
  while (same < NOT_COVERED.length && bytes[path + same] === NOT_COVERED.charCodeAt(same)) same++;
  if (same === NOT_COVERED.length && path + same <= pathEnd) return 0;
  return withStat(crc32(bytes, pathEnd + 4, pathEnd + 4 + dataLength, crc32(bytes, path, pathEnd)), bytes, tail);
}

/** The fields are not summed up in the order in which they are kept: pzxid comes before the times. */
function withStat(sum: number, bytes: Buffer, at: number): number {
  const zxids = crc32(bytes, at, at + PERSISTED.ctime, sum);
  return crc32(
    bytes,
    at + PERSISTED.ctime,
    at + PERSISTED.pzxid,
    crc32(bytes, at + PERSISTED.pzxid, at + STAT_BYTES, zxids),
  );
}
