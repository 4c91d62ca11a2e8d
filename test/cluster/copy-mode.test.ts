/** A file that `halab conf` writes is no more readable than its originals. */
import { chmodSync, mkdirSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeCopy } from '../../src/cluster/plan/copy-mode.js';

test.each([
  ['644', '755', '644'],
  ['640', '755', '640'],
  ['600', '755', '600'],
  ['444', '755', '644'],
  ['644', '700', '600'],
  ['644 600', '755', '600'],
])('originals of mode %s in a directory of mode %s give %s', (modes, directoryMode, expected) => {
  const top = mkdtempSync(join(tmpdir(), 'halab-modes-'));
  mkdirSync(join(top, 'conf'));
  chmodSync(join(top, 'conf'), directoryMode);
  const originals = modes.split(' ').map((mode) => {
    writeFileSync(join(top, 'conf', mode), '');
    chmodSync(join(top, 'conf', mode), mode);
    return join(top, 'conf', mode);
  });
  const copy = join(top, 'copy');
  writeFileSync(copy, 'an earlier copy', { mode: 0o644 });
  writeCopy(copy, 'text', originals);
  expect((statSync(copy).mode & 0o777).toString(8)).toBe(expected);
});
