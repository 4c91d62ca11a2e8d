import { deflateSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { adler32 } from '../../src/base/adler32.js';

/** A zlib stream ends with it. */
const zlibs = (bytes: Uint8Array): number => deflateSync(bytes).subarray(-4).readUInt32BE(0);

test("it is zlib's, wherever the bytes begin and are cut, and also where its sums grow fastest", async () => {
  const contents = fc.oneof(
    fc.uint8Array({ maxLength: 9000, size: 'max' }),
    fc.nat(20_000).map((length) => new Uint8Array(length).fill(0xff)),
  );
  await fc.assert(
    fc.property(contents, fc.nat(2000), (bytes, cut) => {
      expect(adler32(bytes.subarray(cut), adler32(bytes.subarray(0, cut)))).toBe(zlibs(bytes));
    }),
  );
});
