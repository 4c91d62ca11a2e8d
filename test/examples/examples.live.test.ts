/** The examples in other languages, each run as its first line says. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pythonPackages } from '../apache/python.js';
import { root } from '../cluster/lab-fixture.js';
import { examples, shell } from './shell.js';

async function pythonFor(example) {
  const requirements = readFileSync(join(examples, example, 'requirements.txt'), 'utf8');
  const PYTHONPATH = await pythonPackages(...requirements.trim().split('\n'));
  expect(PYTHONPATH, 'python3 needs pip').toBeDefined();
  return { PYTHONPATH, PYTHONDONTWRITEBYTECODE: '1' };
}

test('pytest', async () => {
  const out = await shell(join(examples, 'pytest'), 'python3 -m pytest -p no:cacheprovider', await pythonFor('pytest'));
  expect(out).toContain('2 passed');
});

test('kazoo', async () => {
  const line = 'halab run -- python3 -m pytest -p no:cacheprovider';
  expect(await shell(join(examples, 'kazoo'), line, await pythonFor('kazoo'))).toContain('2 passed');
});

test('Go', async () => {
  const out = await shell(join(examples, 'go'), 'halab run -- go test -count=1 -v .');
  expect(out).toContain('--- PASS: TestDirectorySurvivesFailover');
});

test('JUnit', async () => {
  // Maven writes beside the sources.
  const copy = join(root, '.cache/examples/junit');
  rmSync(copy, { recursive: true, force: true });
  cpSync(join(examples, 'junit'), copy, { recursive: true });
  const env = { PATH: `${join(root, 'lab/bin')}:${process.env.PATH}` };
  expect(await shell(copy, 'mvn -B -ntp test', env)).toContain('Tests run: 2, Failures: 0, Errors: 0, Skipped: 0');
});

test('the Python and Go workloads run on a healthy lab', async () => {
  const script = [
    'HALAB_RUN=1 python3 workloads/native.py',
    'HALAB_RUN=2 python3 workloads/webhdfs.py',
    'HALAB_RUN=3 go -C go run -buildvcs=false ./workload',
    'hdfs dfs -count /work',
  ].join(' && ');
  const out = await shell(examples, `halab run -- sh -c '${script}'`, await pythonFor('workloads'));
  // They leave one empty directory.
  expect(out).toMatch(/^ +1 +0 +0 \/work$/m);
});
