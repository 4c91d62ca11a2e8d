/** The short way to write a file into an image gives the bytes of the long one. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { inodeMessage } from '../../../src/namenode/image/inode-messages.js';
import { plainFiles } from '../../../src/namenode/image/plain-files.js';
import { InodeFile } from '../../../src/namenode/namespace/inode.js';
import { StringTableBuilder } from '../../../src/wire/fsimage/strings.js';
import { INodeSection_INode } from '../../../src/wire/hadoop/gen/fsimage.js';

/** Java's longs, as near as a number comes to them. */
const long = fc.oneof(fc.nat(), fc.maxSafeNat(), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n).map(Number));
const owner = fc.constantFrom('hdfs', 'bob');
const block = fc.record({
  blockId: fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
  generationStamp: long,
  numBytes: long,
});
const file = fc.record({
  id: fc.maxSafeNat(),
  name: fc.string({ unit: 'grapheme', maxLength: 200, size: 'max' }),
  user: owner,
  group: owner,
  mode: fc.constantFrom(0o644, 0o1777),
  mtime: long,
  atime: long,
  replication: fc.nat(512),
  blockSize: long,
  storagePolicyId: fc.nat(15),
  blocks: fc.array(block),
});

test('whatever its name, its times and its blocks are', async () => {
  const [short, strings] = [plainFiles(new StringTableBuilder()), new StringTableBuilder()];
  await fc.assert(
    fc.property(file, ({ blocks, ...fields }) => {
      const inode = Object.assign(new InodeFile(fields), { blocks });
      expect(short.encode(inode).finish()).toEqual(INodeSection_INode.encode(inodeMessage(inode, strings)).finish());
    }),
    { numRuns: 500 },
  );
});
