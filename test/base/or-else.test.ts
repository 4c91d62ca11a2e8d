import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { orElse } from '../../src/base/or-else.js';

const refuse = (): never => {
  throw new LabError('MALFORMED', 'damaged');
};

test.each<[string, () => unknown]>([
  ['a missing file', () => readFileSync(new URL('no-such-file', import.meta.url))],
  ['a path with a NUL', () => readFileSync('a\0b')],
  ['damaged JSON', () => JSON.parse('{')],
  ['truncated bytes', () => Buffer.of(1).readInt32BE()],
  ['a LabError', refuse],
])('%s gives the fallback', (_name, read) => {
  expect(orElse(read, 'fallback')).toBe('fallback');
});

test('a programming error is thrown', () => {
  expect(() => orElse(() => JSON.parse('{}').missing.field, 0)).toThrow(TypeError);
  expect(() => orElse(new Function('return undeclared') as () => number, 0)).toThrow(ReferenceError);
});
