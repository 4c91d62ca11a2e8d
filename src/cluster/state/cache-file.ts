/** A result that took long to compute, stored for the next command. It may be deleted at any time. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { crc32 } from 'node:zlib';
import { orElse } from '../../base/or-else.js';
import { packageRoot } from '../../config/package-root.js';
import { replaceFile } from './state-file.js';

const CHECKSUM_BYTES = 4;

/** It also covers the build, so that no other code ever reads the value, and the format needs no version. */
function checksumOf(key: string, body: Buffer): number {
  const build = `${readFileSync(join(packageRoot, 'package.json'))} ${statSync(import.meta.filename).mtimeMs}`;
  return crc32(body, crc32(`${build} ${key}`));
}

/** Undefined if the file is absent or damaged, or was written by another build or with another key. */
export function readCacheFile<T>(path: string, key: string): T | undefined {
  return orElse(() => {
    const bytes = statSync(path).isFile() ? readFileSync(path) : Buffer.alloc(0);
    const body = bytes.subarray(CHECKSUM_BYTES);
    return bytes.readUInt32BE() === checksumOf(key, body) ? (deserialize(body) as T) : undefined;
  }, undefined);
}

/** On a full or read-only disk, the next command repeats the work. */
export function writeCacheFile(path: string, key: string, value: unknown): void {
  orElse(() => {
    const [checksum, body] = [Buffer.alloc(CHECKSUM_BYTES), serialize(value)];
    checksum.writeUInt32BE(checksumOf(key, body));
    replaceFile(path, Buffer.concat([checksum, body]));
  }, undefined);
}
