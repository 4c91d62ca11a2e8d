/** A rehearsal with a user's configuration, whose paths exist on this machine. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';
import { directoryWith } from '../predict/files.js';
import { LIMIT_MS } from './clusters.js';

const contentsOf = (dir) =>
  readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .sort()
    .map((name) => [name, statSync(join(dir, name)).isFile() && readFileSync(join(dir, name), 'utf8')]);

test("the commands touch none of the user's paths, whatever characters they have", { timeout: LIMIT_MS }, async () => {
  const real = mkdtempSync(join(tmpdir(), 'halab-real-'));
  const journal = join(real, `jn $(touch ${real}/injected) "x"`);
  for (const dir of [join(journal, 'ns1'), join(real, 'nn')]) {
    mkdirSync(join(dir, 'current'), { recursive: true });
    writeFileSync(join(dir, 'current', 'VERSION'), 'production');
  }
  const hadoop = { 'dfs.journalnode.edits.dir': journal, 'dfs.namenode.name.dir': `/../..${real}/nn` };
  const conf = directoryWith({ hadoop, files: { workers: 'j1\n' } });
  onTestFinished(() => {
    for (const dir of [real, conf]) rmSync(dir, { recursive: true });
  });
  const before = [real, conf].map(contentsOf);
  const { out, err } = await run(join(root, 'lab/bin/halab'), [
    'runbook',
    'replace-journal-disk',
    '--rehearse',
    conf,
    '--scripts',
    'stub',
  ]);
  expect(out, err).toMatch(/^PASSED replace-journal-disk/);
  expect(err).toMatch(/^j3 \| Step 1 of 3\. Stop the JournalNode\n.*majority\nj3 \| +\+ hdfs --daemon stop j/m);
  expect([real, conf].map(contentsOf)).toEqual(before);
});
