/** A role's standard error is its log, and cannot be reopened when the log rotates. */
import { spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROTATION_BYTES } from '../../src/host/live/rotation.js';

test('the report of a crash survives any number of rotations', () => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-stderr-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, 'nn1.log');
  const program = `
    import { standardErrorLog } from '${new URL('../../dist/host/live/sink.js', import.meta.url)}';
    const log = standardErrorLog(process.argv[1]);
    for (let count = 0; count < 3; count++) log.write('x'.repeat(${ROTATION_BYTES}));
    log.write('last line');
    process.stderr.write('crashed');`;
  const output = openSync(path, 'a');
  spawnSync(process.execPath, ['--input-type=module', '-e', program, path], { stdio: ['ignore', output, output] });
  closeSync(output);
  expect([path, join(dir, 'nn1.out')].map((file) => readFileSync(file, 'utf8'))).toEqual(['last line', 'crashed']);
});
