/** When lab/build/setup.mjs builds again. The installation and the bundler are mocks. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const FILES = {
  'tsconfig.json': '{}',
  'package-lock.json': '{}',
  'lab/build/packages.mjs': 'export const isInstalled = () => true, install = undefined;',
  'lab/build/bundle.mjs': "(await import('node:fs')).mkdirSync(process.argv[2], { recursive: true });",
};

test('a changed source or --force causes a build, and a changed document does not', () => {
  const root = mkdtempSync(join(tmpdir(), 'halab-build-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  cpSync(new URL('../../lab/build', import.meta.url), join(root, 'lab/build'), { recursive: true });
  mkdirSync(join(root, 'src'));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(root, name), text);
  function builds(...flags) {
    const args = [join(root, 'lab/build/setup.mjs'), '--minimal', ...flags];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect(status, stderr).toBe(0);
    return stderr.includes('compiling');
  }
  expect([builds(), builds(), builds('--force')]).toEqual([true, false, true]);
  for (const [name, expected] of Object.entries({ 'a.ts': true, 'a.cts': true, 'a.json': true, 'a.md': false })) {
    writeFileSync(join(root, 'src', name), '');
    expect(builds(), name).toBe(expected);
  }
});
