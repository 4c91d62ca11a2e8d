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

test("the command's calls count on Apache's NameNodes, and the lab's own do not", async () => {
  const outcomeOf = async (line) => {
    const options = ['--hadoop', '3.3.6', '--drill', 'kill-active', '--json', '--timeout', '240'];
    const { out, err } = await run(join(root, 'lab/bin/halab'), ['run', ...options, '--', 'sh', '-c', line]);
    expect(out, err).not.toBe('');
    return JSON.parse(out).drills[0];
  };
  // The first run also follows a redirect to a DataNode.
  const upload = 'curl -sSfL -X PUT -d text "$HALAB_ACTIVE_WEBHDFS/webhdfs/v1/file?op=CREATE&user.name=$(id -un)"';
  const line = `if [ $HALAB_RUN = 1 ]; then ${upload}; else hdfs dfs -mkdir "/$HALAB_RUN"; fi`;
  expect(await outcomeOf(line)).toMatchObject({ outcome: 'survived' });
  expect(await outcomeOf('sleep 0.2')).toMatchObject({ outcome: 'inconclusive', callsDuringFault: 0 });
}, 600_000);
