/** faults/in-force.json as a stored format. */
import { expect, test } from 'vitest';
import { faultFileText, parseFaultFile } from '../../src/base/fault-file.js';

const PATH = '/lab/faults/in-force.json';
/** The fields of a file without a format number. */
const FORMAT_1 = {
  version: 3,
  lastFault: 2,
  faults: [{ id: 'f2', fault: { type: 'cut', from: ['m1'], to: ['m2'] }, sinceMs: 1_700_000_000_000 }],
  places: [{ role: 'nn1', host: 'm1', address: '127.0.1.1', ports: [9000, 50070] }],
} as const;

test('a file without a format number opens whole, and is written back with one', () => {
  const file = parseFaultFile(JSON.stringify(FORMAT_1), PATH);
  expect(file).toEqual(FORMAT_1);
  expect(JSON.parse(faultFileText(file))).toEqual({ format: 2, ...FORMAT_1 });
  expect(parseFaultFile(faultFileText(file), PATH)).toEqual(FORMAT_1);
});

test('a newer format is refused as newer, whatever its shape, without advice to replace it', () => {
  expect(() => parseFaultFile('{"format": 3, "faults": {}}', PATH)).toThrow(
    expect.objectContaining({
      code: 'NEWER_FORMAT',
      message: expect.stringContaining(PATH),
      remedy: expect.not.stringMatching(/heal|delete|remove/i),
    }),
  );
});

test.each(['', '{', 'null', '{"version": 1, "faults": {}}', '{"version": 1, "faults": [null]}'])(
  '%j is damaged, and the error names the file',
  (text) => {
    expect(() => parseFaultFile(text, PATH)).toThrow(
      expect.objectContaining({ code: 'MALFORMED', message: expect.stringContaining(PATH) }),
    );
  },
);
