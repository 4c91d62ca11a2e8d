import { crc32 as zlibs } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { crc32, crc32OfText } from '../../src/base/crc32.js';

test('a sum of any stretch of bytes, and of any text, is what zlib makes of it', async () => {
  const lengths = fc.uint8Array({ maxLength: 40 });
  await fc.assert(
    fc.property(lengths, fc.nat(40), fc.nat(40), fc.nat(0xffffffff), (bytes, one, other, before) => {
      const [start, end] = [one, other].map((at) => at % (bytes.length + 1)).sort((a, b) => a - b) as [number, number];
      // For nothing at all zlib's is 0, whatever stood before.
      const expected = start === end ? before : zlibs(bytes.subarray(start, end), before);
      expect(crc32(bytes, start, end, before)).toBe(expected);
    }),
  );
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) => {
      expect(crc32OfText(text)).toBe(zlibs(text));
    }),
  );
  const long = Buffer.alloc(5000, 'long');
  expect(crc32(long, 3, 4999, 7)).toBe(zlibs(long.subarray(3, 4999), 7));
});
