/** The closing lines of .ci/run. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const summary = fileURLToPath(new URL('../../.ci/summary.mjs', import.meta.url));
const report = (...skipped) => ({ 'test.json': JSON.stringify({ passed: 2, skipped, failures: [] }) });
const file = 'test/cluster/zk-server.live.test.ts';

test.each([
  [
    'an expected skip',
    report({ file, name: 'an ensemble > IPv6 in every place' }),
    0,
    /^skipped .*\n2 passed, 0 failed, 1 skipped\n$/,
  ],
  [
    'another skip',
    report({ file, name: 'other' }),
    1,
    /^UNEXPECTED SKIP .*other\n.*\n2 passed, 1 failed, 1 skipped\n$/,
  ],
  [
    'a failed installation',
    { ...report(), 'installing maven.failed': '' },
    1,
    /^FAILED installing maven\n2 passed, 1 f/,
  ],
  ['a missing report', { 'test.failed': '' }, 1, /no test passed\n0 passed, 1 failed, 0 skipped\n$/],
])('%s', (_name, files, exitCode, output) => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-ci-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const { status, stdout } = spawnSync(process.execPath, [summary, directory, 'test'], { encoding: 'utf8' });
  expect(stdout).toMatch(output);
  expect(status).toBe(exitCode);
});

test('a failure shows the whole terminal screen that did not match', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'halab-ci-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const screen = Array.from({ length: 24 }, (_, row) => `row ${row}`).join('\n');
  writeFileSync(join(cwd, 'a.test.js'), `test('a', () => expect(${JSON.stringify(screen)}).toMatch(/other/));`);
  const vitest = join(summary, '../../node_modules/vitest/vitest.mjs');
  const args = [vitest, 'run', '--globals', '--reporter', join(summary, '../failures.mjs')];
  const env = { CI_REPORT: join(cwd, 'report.json') };
  expect(spawnSync(process.execPath, args, { cwd, env }).status).toBe(1);
  expect(JSON.parse(readFileSync(env.CI_REPORT, 'utf8')).failures).toEqual([expect.stringContaining(screen)]);
});
