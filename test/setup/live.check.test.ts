/** What a failed live test prints. The lab here is a mock: a directory with a log. */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

const HEAD = `
import { mkdirSync, readdirSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { beforeAll, describe, expect, test } from 'vitest';
import { run } from ${JSON.stringify(here('../cluster/lab-fixture.ts'))};
const isOpen = (path) => readdirSync('/proc/self/fd').some((fd) => {
  try { return readlinkSync('/proc/self/fd/' + fd) === path } catch {}
});
async function removedLab(name) {
  const dir = tmpdir() + '/' + name;
  mkdirSync(dir + '/logs', { recursive: true });
  writeFileSync(dir + '/lab.json', '{}');
  writeFileSync(dir + '/logs/nn1.log', 'FIRST LINE\\n' + 'filler\\n'.repeat(50) + name.toUpperCase() + ' ENDS\\n');
  while (!isOpen(dir + '/logs/nn1.log')) await new Promise((resolve) => setTimeout(resolve, 20));
  rmSync(dir, { recursive: true });
  await run('sh', ['-c', 'echo $0_COMMAND ENDS; false', name.toUpperCase()]);
}
`;

test('a failed test or hook prints its failed commands and keeps its logs, also of a removed lab', async () => {
  const project = realpathSync(mkdtempSync(join(tmpdir(), 'halab-setup-')));
  onTestFinished(() => rmSync(project, { recursive: true }));
  mkdirSync(join(project, 'tmp'));
  symlinkSync(here('../../node_modules'), join(project, 'node_modules'));
  const config = { test: { setupFiles: [here('live.ts')], testTimeout: 60_000, hookTimeout: 60_000 } };
  const files = {
    'vitest.config.mjs': `export default ${JSON.stringify(config)};`,
    'test.test.js': `${HEAD}
      test('passes', () => removedLab('passing'));
      test('fails', async () => { await removedLab('failing'); expect.fail(); });`,
    'hook.test.js': `${HEAD}
      describe('a', () => {
        beforeAll(async () => { await removedLab('hook'); expect.fail(); });
        test('b', () => {});
      });`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const { all, exitCode } = await execa(process.execPath, ['node_modules/vitest/vitest.mjs', 'run'], {
    cwd: project,
    env: { TMPDIR: join(project, 'tmp'), CI_LOGS: join(project, 'kept') },
    all: true,
    reject: false,
  });
  expect(exitCode).toBe(1);
  expect(all.match(/^(FIRST LINE|\w+ ENDS)$/gm)?.sort(), all).toEqual([
    'FAILING ENDS',
    'FAILING_COMMAND ENDS',
    'HOOK ENDS',
    'HOOK_COMMAND ENDS',
  ]);
  const kept = readdirSync(join(project, 'kept'), { recursive: true }).filter((path) => path.endsWith('.log'));
  const ends = kept.map((path) => readFileSync(join(project, 'kept', path), 'utf8').replaceAll('filler\n', ''));
  expect(ends.sort()).toEqual(['FIRST LINE\nFAILING ENDS\n', 'FIRST LINE\nHOOK ENDS\n']);
});
