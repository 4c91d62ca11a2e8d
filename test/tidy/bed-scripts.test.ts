/** shellcheck accepts the scripts that build the test bed, and its launcher. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from './sources.js';

test("shellcheck accepts the test bed's scripts", () => {
  const cwd = join(root, 'test/apache/bed');
  const scripts = readdirSync(cwd).filter((name) => name.endsWith('.bash'));
  expect(scripts).toContain('hdfs.bash');
  const { status, stdout, error } = spawnSync('shellcheck', scripts, { cwd, encoding: 'utf8' });
  expect(status, error?.message ?? stdout).toBe(0);
});
