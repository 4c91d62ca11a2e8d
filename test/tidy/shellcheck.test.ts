/** shellcheck accepts the lab shell and the test bed. test/runbook/script.check.test.ts has the runbooks. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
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

test('shellcheck accepts the lab shell', () => {
  const parts = [
    ...readdirSync(join(root, 'lab/host')).map((name) => `host/${name}`),
    'host-program.bash',
    'host.bash',
  ];
  // The parts share their variables, also with the host's table of paths.
  const table = ['storage', 'known', 'logs', 'home', 'real_lab', 'hosts', 'around', 'aliases'];
  const declared = `#!/bin/bash\nexport ${table.map((name) => `_halab_${name}`).join(' ')}`;
  const input = [
    declared,
    ...parts.map((name) => readFileSync(join(root, 'lab', name), 'utf8').replace(/^#!.*/, '')),
  ].join('\n');
  // These are about `name= other=`, words such as `access=read`, code in single quotes, `A && B || C`, and `source`.
  const style = '--exclude=SC1007,SC2209,SC2016,SC2015,SC1090,SC1091';
  const { status, stdout, error } = spawnSync('shellcheck', [style, '-'], { input, encoding: 'utf8' });
  expect(status, error?.message ?? stdout).toBe(0);
});
