import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { makeDirectory } from '../../../src/host/live/make-directory.js';

const home = mkdtempSync(join(tmpdir(), 'halab-make-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));
writeFileSync(join(home, 'file'), '');

test('with its parents, and where it is already', () => {
  for (const path of [join(home, 'a/b/c'), join(home, 'a/b'), '/']) {
    makeDirectory(path);
    expect(statSync(path).isDirectory()).toBe(true);
  }
});

const WAY = /a file is where a directory should be/;
const refused: readonly (readonly [path: string, reason: RegExp])[] = [
  ...(process.platform === 'linux' ? [['/proc/lab/x', /cannot create the directory/] as const] : []),
  ['/dev/null/lab', WAY],
  [join(home, 'file'), WAY],
  [join(home, 'file/lab'), WAY],
  [join(home, 'n'.repeat(300)), /use a shorter path/],
];

test.each(refused)('%s is refused, with a reason', (path, reason) => {
  let told: unknown;
  try {
    makeDirectory(path);
  } catch (error) {
    told = error;
  }
  expect(told).toMatchObject({ code: 'DISK_FAILED', message: expect.stringContaining(path) });
  expect(String(told)).toMatch(reason);
});
