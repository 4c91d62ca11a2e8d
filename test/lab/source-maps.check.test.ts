/** Tests run dist/, so their stack traces and breakpoints depend on its source maps. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

test('a stack trace names the source file and its line', () => {
  const script = "import('./dist/base/duration.js').then(({ durationMs }) => durationMs('x', '--for'))";
  const { stderr } = spawnSync(process.execPath, ['--enable-source-maps', '-e', script], { cwd: root });
  const source = join(root, 'src/base/duration.ts');
  const lines = readFileSync(source, 'utf8').split('\n');
  expect(`${stderr}`).toContain(`${source}:${lines.findIndex((line) => line.includes('invalid duration')) + 1}:`);
});
