/** Rotated files, their followers and their summaries. */
import { appendFileSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LineTail } from '../../src/host/live/line-tail.js';
import { ROTATION_BYTES } from '../../src/host/live/rotation.js';
import { fileAppender } from '../../src/host/live/sink.js';

let dir = '';
let path = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'halab-rotation-'));
  path = join(dir, 'nn1.log');
});
afterEach(() => rmSync(dir, { recursive: true }));

const LINE_BYTES = 32 * 1024;
const PER_FILE = ROTATION_BYTES / LINE_BYTES;
const numbered = (number) => `${String(number).padEnd(LINE_BYTES - 1, '.')}\n`;
const rotate = () => renameSync(path, `${path}.1`);

test.each([1, 100, PER_FILE])('a follower that reads after every %i lines gets each once, in order', (period) => {
  const [append, tail, seen] = [fileAppender(path), new LineTail(path), []];
  const count = 3 * PER_FILE + 5;
  for (let number = 0; number < count; number++) {
    append(numbered(number));
    if (number % period === 0 || number === count - 1)
      seen.push(...tail.read().map((line) => Number.parseInt(line, 10)));
  }
  expect(seen).toEqual(Array.from({ length: count }, (_, number) => number));
  expect(readdirSync(dir).map((name) => [name, statSync(join(dir, name)).size])).toEqual([
    ['nn1.log', 5 * LINE_BYTES],
    ['nn1.log.1', ROTATION_BYTES],
  ]);
});

test("a quiet appender follows another one's rotations, as the DataNodes of one process must", () => {
  const [quiet, busy] = [fileAppender(path), fileAppender(path)];
  quiet('first\n');
  for (let number = 0; number <= 2 * PER_FILE; number++) busy(numbered(number));
  const tail = LineTail.atEnd(path);
  quiet('second\n');
  expect(tail.read()).toEqual(['second']);
});

test('a file that is already too long is rotated at the first line', () => {
  writeFileSync(path, numbered(0).repeat(PER_FILE + 1));
  fileAppender(path)('new\n');
  expect(statSync(path).size).toBe(4);
});

test('a follower gets the lines that reach the rotated file late, and waits while there is no current file', () => {
  writeFileSync(path, 'old\n');
  const tail = LineTail.atEnd(path);
  appendFileSync(path, 'a\n');
  rotate();
  expect(tail.read()).toEqual(['a']);
  writeFileSync(path, 'b\n');
  expect(tail.read()).toEqual(['b']);
  appendFileSync(`${path}.1`, 'late\n');
  expect(tail.read()).toEqual(['late']);
  expect(tail.read()).toEqual([]);
});

test('the unfinished line of a killed writer does not hold up the next file', () => {
  writeFileSync(path, 'a\ncut');
  rotate();
  writeFileSync(path, 'b\n');
  const tail = new LineTail(path);
  expect([tail.read(100), tail.read(100), tail.read(100)]).toEqual([['a'], ['b'], []]);
});

test('the last lines, the matching lines and the text since a mark include the rotated file', () => {
  writeFileSync(path, 'one x\n');
  const mark = LineTail.atEnd(path);
  appendFileSync(path, 'two\n');
  rotate();
  writeFileSync(path, 'three x x\nfour x');
  expect(new LineTail(path).readLast(() => false)).toEqual(['one x', 'two', 'three x x']);
  expect(new LineTail(path).readMatching('x')).toEqual(['one x', 'three x x']);
  expect(mark.peek()).toBe('two\nthree x x\nfour x');
});
