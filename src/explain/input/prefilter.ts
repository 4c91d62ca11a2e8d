/** Searches bytes for many fixed strings at once, so that irrelevant lines are never decoded or parsed. */

const GRAM_BYTES = 4;
const HASH_BITS = 16;
const MAX_STRIDE = 8;

interface Candidate {
  readonly text: string;
  readonly fragment: Buffer;
  /** Where the hashed bytes are in the fragment. */
  readonly offset: number;
}

/** What most lines of a log contain. */
const COMMON = Buffer.from(
  ' INFO org.apache.hadoop.hdfs.server.namenode.FSNamesystem: BLOCK* .blockmanagement.BlockManager' +
    ' .datanode.DataNode .zookeeper.server. java.lang.Thread java.io.IOException: transactions for the of to is in' +
    ' from with block file ',
);
const COMMON_GRAMS = new Set(Array.from({ length: COMMON.length - GRAM_BYTES + 1 }, (_, at) => COMMON.readInt32LE(at)));

/** Prefers bytes that are not common, because each sample that equals them costs a comparison. */
function rareOffset(fragment: Buffer, first: number, stride: number): number {
  for (let offset = first; offset + GRAM_BYTES <= fragment.length; offset += stride)
    if (!COMMON_GRAMS.has(fragment.readInt32LE(offset))) return offset;
  return first;
}

const hash = (gram: number): number => Math.imul(gram, 0x9e3779b1) >>> (32 - HASH_BITS);

/**
 * Prefilter hashes four bytes at every `stride`-th position. It indexes each fragment at one offset per remainder of
 * `stride`, so one sample falls on each occurrence. The shortest fragment determines the stride, and so the speed.
 */
export class Prefilter {
  readonly fragments: readonly string[];
  readonly #stride: number;
  readonly #bucketByHash = new Uint16Array(1 << HASH_BITS);
  readonly #buckets: Candidate[][] = [[]];

  constructor(fragments: readonly string[]) {
    this.fragments = [...new Set(fragments)];
    const encoded = this.fragments.map((text) => Buffer.from(text));
    this.#stride = Math.min(MAX_STRIDE, ...encoded.map(({ length }) => length - GRAM_BYTES + 1));
    if (this.#stride < 1) throw new RangeError(`A fragment needs at least ${GRAM_BYTES} bytes`);
    for (const fragment of encoded) {
      const text = fragment.toString();
      for (let first = 0; first < this.#stride; first++) {
        const offset = rareOffset(fragment, first, this.#stride);
        const key = hash(fragment.readInt32LE(offset));
        this.#bucketByHash[key] ||= this.#buckets.push([]) - 1;
        this.#buckets[this.#bucketByHash[key] ?? 0]?.push({ text, fragment, offset });
      }
    }
  }

  /** Returns one position inside each occurrence, in ascending order, with the fragment found there. */
  search(bytes: Buffer): Hit[] {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const stride = this.#stride;
    const bucketByHash = this.#bucketByHash;
    const hits: Hit[] = [];
    for (let at = 0, last = bytes.length - GRAM_BYTES; at <= last; at += stride) {
      const bucket = bucketByHash[hash(view.getInt32(at, true))];
      if (!bucket) continue;
      for (const { text, fragment, offset } of this.#buckets[bucket] ?? [])
        if (occursAt(bytes, fragment, at - offset)) hits.push({ at, fragment: text });
    }
    return hits;
  }
}

export interface Hit {
  readonly at: number;
  readonly fragment: string;
}

function occursAt(bytes: Buffer, fragment: Buffer, start: number): boolean {
  if (start < 0 || start + fragment.length > bytes.length) return false;
  for (let index = fragment.length - 1; index >= 0; index--) if (bytes[start + index] !== fragment[index]) return false;
  return true;
}
