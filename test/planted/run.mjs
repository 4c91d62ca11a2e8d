/**
 * Plants each fault of faults.mjs in a copy of this checkout, and runs the test file that must catch it.
 *
 *   npm run test:faults -- [PART OF A NAME...]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyCheckout } from '../checkout-copy.mjs';
import { FAULTS } from './faults.mjs';

const wanted = process.argv.slice(2);
const chosen = FAULTS.filter(({ name }) => wanted.length === 0 || wanted.some((part) => name.includes(part)));
if (chosen.length === 0) {
  console.error(`No fault in test/planted/faults.mjs has ${wanted.join(' or ')} in its name.`);
  process.exit(2);
}

const copy = mkdtempSync(join(tmpdir(), 'halab-faults-'));
copyCheckout(copy);

/** Returns the first test that fails, if any. */
function firstFailure(...files) {
  const words = ['node_modules/vitest/vitest.mjs', 'run', ...files, '--mode=gate', '--bail=1'];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: copy,
    env: { ...process.env, NO_COLOR: '1' },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  const failed = / FAIL .*?(test\/.*\n.*)/.exec(stdout + stderr)?.[1];
  if (status !== 0 && failed === undefined) throw new Error(`${files.join(' ')} did not run:\n${stdout}${stderr}`);
  return failed?.replace('\n', ': ').slice(0, 240);
}

let caught = 0;
try {
  const control = firstFailure(...new Set(chosen.map(({ caughtBy }) => caughtBy)));
  if (control !== undefined) throw new Error(`A test fails without any fault: ${control}`);
  for (const { name, file, find, replace, caughtBy } of chosen) {
    const path = join(copy, file);
    const text = readFileSync(path, 'utf8');
    writeFileSync(path, text.split(find).join(replace));
    const failed = firstFailure(caughtBy);
    writeFileSync(path, text);
    if (failed !== undefined) caught++;
    console.log(`${failed === undefined ? 'MISSED' : 'caught'} ${name}\n       ${failed ?? caughtBy}`);
  }
} finally {
  rmSync(copy, { recursive: true, force: true });
}
console.log(`${caught} of ${chosen.length} caught`);
process.exitCode = caught === chosen.length ? 0 : 1;
