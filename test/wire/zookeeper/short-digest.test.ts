import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { shortDigest } from '../../../src/wire/zookeeper/txn/short-digest.js';

test('a digest is the CRC-32 in hexadecimal, as recordings have it', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 2000, size: 'max' }), (it) => shortDigest(it) === crc32(it).toString(16)),
    { examples: [[new Uint8Array(0)]] },
  );
});
