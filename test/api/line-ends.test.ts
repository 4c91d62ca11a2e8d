import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findCrlf } from '../../src/api/line-ends.js';

test.each([
  ['kill', '#!/bin/bash\r\nexit\r\n', '"FILE"', '', true],
  ['my kill.sh', 'exit\r\n', "bash 'FILE' nn1", '', true],
  ['mixed.sh', '#!/bin/sh\nexit\r\n', 'true;"FILE"&', '', true],
  ['kill.py', '#!/usr/bin/python3\r\n', './outer.sh', "outer.sh: line 2: 'FILE': cannot execute", true],
  ['kill.sh', '#!/bin/bash\nexit\n', '"FILE"', '', false],
  ['hdfs-site.xml', '<configuration/>\r\n', 'grep x "FILE" /dev/zero /', '', false],
])('%s with %j', (name, content, line, output, isFound) => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, name);
  writeFileSync(file, content, { mode: 0o755 });
  expect(findCrlf(line.replace('FILE', file), output.replace('FILE', file))).toBe(isFound ? file : undefined);
});

test('without a file, the command line or the output shows the line ends', () => {
  expect(findCrlf('halab kill active\r', '')).toBe('the command');
  expect(findCrlf('make', "/usr/bin/env: 'bash\\r': No such file or directory")).toBe('a script that it runs');
});
