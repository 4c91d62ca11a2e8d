/** The Java workload of lab/examples, under the drills in which the manual's other clients fail. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';
import { jvmOptions } from './jvm.js';

test("Apache's client survives a period without an active NameNode and a lost reply, but not safe mode", async () => {
  const classes = mkdtempSync(join(tmpdir(), 'halab-workload-'));
  const source = join(root, 'lab/examples/workloads/Workload.java');
  const jars = join(root, '.cache/apache/hadoop/*');
  expect(await run('javac', ['-proc:none', '-cp', jars, '-d', classes, source])).toMatchObject({ code: 0 });
  const java = ['java', ...jvmOptions('hadoop', [classes]), 'Workload'];
  const options = ['--drill', 'no-active', 'lost-reply', 'safe-mode', '--json', '--timeout', '240'];
  const { out, err } = await run(join(root, 'lab/bin/halab'), ['run', ...options, '--', ...java]);
  expect(out, err).not.toBe('');
  expect(JSON.parse(out).drills).toMatchObject([
    { outcome: 'survived' },
    { outcome: 'survived' },
    { outcome: 'failed', firstFailure: { output: expect.stringContaining('SafeModeException') } },
  ]);
});
