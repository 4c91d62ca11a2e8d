/** The small runtime writes and reads every kind of field as protobuf's own library does. */
import { BinaryReader as TheirReader, BinaryWriter as TheirWriter } from '@bufbuild/protobuf/wire';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { AclEntryProto } from '../../src/wire/hadoop/gen/acl.js';
import { DatanodeStorageProto, StorageTypesProto } from '../../src/wire/hadoop/gen/hdfs.js';
import { BinaryReader, BinaryWriter } from '../../src/wire/protobuf.js';

const NUMBERS = ['uint32', 'int32', 'sint32', 'fixed32', 'sfixed32'] as const;
const LONGS = ['uint64', 'int64', 'sint64', 'fixed64', 'sfixed64'] as const;
const KINDS = [...NUMBERS, ...LONGS, 'bool', 'double', 'string', 'bytes'] as const;
type Kind = (typeof KINDS)[number];
type Field = readonly [Kind, unknown];
/** A message: fields, and messages among them. */
type Fields = readonly (Field | { readonly message: Fields })[];

const unsigned = (bits: 32 | 64) => fc.bigInt({ min: 0n, max: (1n << BigInt(bits)) - 1n });
const signed = (bits: 32 | 64) => unsigned(bits).map((value) => BigInt.asIntN(bits, value));
/** As many short numbers as long ones. */
const ofEachLength = (values: fc.Arbitrary<bigint>) =>
  fc.tuple(values, fc.nat(63)).map(([value, shift]) => value >> BigInt(shift));
const field: fc.Arbitrary<Field> = fc.oneof(
  ...NUMBERS.map((kind) =>
    ofEachLength((kind.startsWith('s') || kind === 'int32' ? signed : unsigned)(32)).map(
      (value): Field => [kind, Number(value)],
    ),
  ),
  ...LONGS.map((kind) =>
    ofEachLength((kind.startsWith('s') || kind === 'int64' ? signed : unsigned)(64)).map(
      (value): Field => [kind, value],
    ),
  ),
  fc.boolean().map((value): Field => ['bool', value]),
  fc.double().map((value): Field => ['double', value]),
  fc.string({ unit: 'grapheme', maxLength: 200 }).map((value): Field => ['string', value]),
  fc.uint8Array({ maxLength: 200 }).map((value): Field => ['bytes', Buffer.from(value)]),
);
const { message } = fc.letrec<{ message: Fields }>((tie) => ({
  message: fc.array(fc.oneof({ depthSize: 'small' }, field, fc.record({ message: tie('message') })), { maxLength: 30 }),
}));

type Writer = Record<Kind, (value: unknown) => void> & { fork(): unknown; join(): unknown; finish(): Uint8Array };
type Reader = Record<Kind, () => unknown> & { pos: number };

function write(writer: Writer, fields: Fields): Writer {
  for (const each of fields) {
    if ('message' in each) {
      writer.fork();
      write(writer, each.message);
      writer.join();
    } else writer[each[0]](each[1]);
  }
  return writer;
}

const flat = (fields: Fields): readonly Field[] =>
  fields.flatMap((each) => ('message' in each ? [['uint32', undefined] as const, ...flat(each.message)] : [each]));

test('it writes the same bytes, and reads them again', async () => {
  await fc.assert(
    fc.property(message, (fields) => {
      const bytes = write(new BinaryWriter() as unknown as Writer, fields).finish();
      const theirs = write(new TheirWriter() as unknown as Writer, fields).finish();
      expect(Buffer.compare(bytes, theirs)).toBe(0);
      const reader = new BinaryReader(bytes) as unknown as Reader;
      for (const [kind, value] of flat(fields)) {
        const read = reader[kind]();
        if (value !== undefined) expect(read).toEqual(value);
      }
      expect(reader.pos).toBe(bytes.length);
    }),
  );
});

test('of any bytes it reads what the library does, or refuses them as well', async () => {
  const attempt = (reader: Reader, kind: Kind): unknown => {
    try {
      const value = reader[kind]();
      return [value instanceof Uint8Array ? Buffer.from(value).toString('hex') : value, reader.pos];
    } catch (error) {
      expect(error).toBeInstanceOf(Error);
      return 'refused';
    }
  };
  const lengths = fc.array(fc.constantFrom(0, 1, 5, 0x7f, 0x80, 0xff), { maxLength: 12 });
  const bytes = fc.oneof(
    fc.uint8Array({ maxLength: 24 }),
    lengths.map((values) => Uint8Array.from(values)),
  );
  await fc.assert(
    fc.property(bytes, fc.constantFrom(...KINDS), (given, kind) => {
      const [ours, theirs] = [new BinaryReader(given), new TheirReader(given)] as unknown as [Reader, Reader];
      expect(attempt(ours, kind)).toEqual(attempt(theirs, kind));
    }),
    { numRuns: 2000 },
  );
});

test('messages written at once do not stand in each other', () => {
  const [one, other] = [new BinaryWriter(), new BinaryWriter()];
  for (let i = 0; i < 20_000; i++) {
    one.uint32(1);
    other.uint32(2);
  }
  const [first, second] = [one.finish(), other.finish()];
  const third = new BinaryWriter().string('x'.repeat(40_000)).finish();
  expect([first, second].map((bytes) => [bytes.length, new Set(bytes)])).toEqual([
    [20_000, new Set([1])],
    [20_000, new Set([2])],
  ]);
  expect(third.length).toBe(40_003);
});

test.each([0, 6, 33, -1])('%d, which is no storage type, counts as absent', (number) => {
  const odd = number as 1;
  const storage = DatanodeStorageProto.encode({ storageUuid: 'a', storageType: odd }).finish();
  expect(DatanodeStorageProto.decode(storage).storageType).toBeUndefined();
  const types = StorageTypesProto.encode({ storageTypes: [1, odd, 5] }).finish();
  expect(StorageTypesProto.decode(types).storageTypes).toEqual([1, 5]);
});

test.each([{ scope: 2 }, { type: 4 }, { permissions: -1 }, { permissions: 8 }])(
  'an ACL entry with %j lacks a field that is required',
  (odd) => {
    const bytes = AclEntryProto.encode({ scope: 0, type: 0, permissions: 7, ...odd } as AclEntryProto).finish();
    expect(() => AclEntryProto.decode(bytes)).toThrow('lacks a required field');
  },
);
