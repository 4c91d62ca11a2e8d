/** Following a role's log file. */
import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { LogTail } from '../../src/cluster/process/logs.js';

const directory = mkdtempSync(join(tmpdir(), 'halab-logs-'));
const path = join(directory, 'nn1.log');
beforeEach(() => rmSync(path, { force: true }));
afterAll(() => rmSync(directory, { recursive: true }));

const record = (text: string, level = 'INFO '): string => `2026-11-21 10:00:00,123 ${level} nn1: ${text}\n`;
const texts = (tail: LogTail): readonly string[] => tail.read().map(({ text }) => text);

test('returns the last lines of a long log, and then only new ones', () => {
  writeFileSync(path, Array.from({ length: 10_000 }, (_, index) => record(`line ${index}`)).join(''));
  expect(texts(new LogTail('nn1', path, 0))).toEqual([]);
  expect(texts(new LogTail('nn1', path, 5000))[0]).toBe('line 5000');
  expect(texts(new LogTail('nn1', path, Infinity))).toHaveLength(10_000);
  const tail = new LogTail('nn1', path, 2);
  expect(texts(tail)).toEqual(['line 9998', 'line 9999']);
  expect(texts(tail)).toEqual([]);
  appendFileSync(path, record('a') + record('b') + record('c'));
  expect(texts(tail)).toEqual(['a', 'b', 'c']);
});

test('waits for the file to appear, and for the end of a line', () => {
  const tail = new LogTail('nn1', path, 10);
  expect(texts(tail)).toEqual([]);
  const bytes = Buffer.from(record('né'));
  writeFileSync(path, bytes.subarray(0, -2));
  expect(texts(tail)).toEqual([]);
  appendFileSync(path, bytes.subarray(-2));
  expect(texts(tail)).toEqual(['né']);
});

test("gives a stack trace its record's time and level, also across reads", () => {
  const tail = new LogTail('nn1', path, 10);
  writeFileSync(path, record('failed', 'ERROR'));
  const [first] = tail.read();
  appendFileSync(path, '\tat main\n');
  expect(first).toMatchObject({ level: 'error', wallMs: new Date(2026, 10, 21, 10, 0, 0, 123).getTime() });
  expect(tail.read()).toEqual([{ ...first, text: '\tat main', continued: true }]);
});

test.each([
  ['truncated', () => writeFileSync(path, record('x')), ['x']],
  ['truncated and already longer', () => writeFileSync(path, record('x') + record('y')), ['x', 'y']],
  [
    'rotated',
    () => {
      renameSync(path, `${path}.1`);
      writeFileSync(path, record('x') + record('y'));
    },
    ['x', 'y'],
  ],
])('starts again in a log that was %s', (_, change, expected) => {
  writeFileSync(path, record('old line'));
  const tail = new LogTail('nn1', path, 10);
  tail.read();
  change();
  expect(texts(tail)).toEqual(expected);
});
