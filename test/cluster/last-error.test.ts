/** The reason that is quoted for a role that exits during startup. */
import { appendFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lastError } from '../../src/cluster/process/ready.js';
import { LineTail } from '../../src/host/live/line-tail.js';

const record = (level: string, text: string): string => `2026-01-01 00:00:00,000 ${level} nn1: ${text}\n`;
const earlier = record('ERROR', 'from an earlier process');

test.each([
  ['', undefined],
  [record('INFO', 'Number of missing blocks: 0'), undefined],
  [record('ERROR', 'not formatted') + record('INFO', 'Shutting down'), 'not formatted'],
  [`${record('INFO', 'Starting')}RangeError: out of memory\n`, 'RangeError: out of memory'],
  [
    `${record('ERROR', 'Failed.')}java.io.IOException: old layout\n${'\tat a.B.c(B.java:1)\n'.repeat(50)}`,
    'Failed.\njava.io.IOException: old layout',
  ],
  ['2026-01-01 00:00:00,000 [myid:1] - ERROR [main:o.a.z.Main@99] - Invalid config\n', 'Invalid config'],
])('the reason in %j is %s', (text, reason) => {
  const path = join(mkdtempSync(join(tmpdir(), 'halab-log-')), 'nn1.log');
  writeFileSync(path, earlier);
  const launch = LineTail.atEnd(path);
  appendFileSync(path, text);
  expect(lastError(launch.peek())).toBe(reason);
});
