/** Records the state that a release's runbook script leaves on each host, for runbook-run.slow.test.ts. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ENGINE = 'test/runbook/engine';

/** Only the release's own stubs are sure to fit its script, and they work only inside a test. */
const testOf = (target) => `
import { cpSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { StubCluster } from './stub-cluster.js';

test('a run stops nn2, and fails at the bootstrap', () => {
  const target = ${JSON.stringify(target)};
  const cluster = new StubCluster('rebuild-standby');
  cluster.hook('before', '*-bootstrapStandby*', 'exit 1');
  const { code, out } = cluster.follow('m2', 'STANDBY_ID=nn2');
  expect([code, cluster.calls]).toEqual([1, ['m2 stop namenode']]);
  for (const host of ['m1', 'm2'])
    cpSync(cluster.root + '/' + host + '/.runbook', target + '/' + host + '/.runbook', {
      recursive: true,
      filter: (path) => !path.endsWith('.log'),
    });
  const run = /--continue (\\S+)\\n/.exec(out)[1];
  writeFileSync(target + '/run.json', JSON.stringify({ run }));
});
`;

/** Writes the hosts' homes to `runbook-hosts` in `cwd`, without the logs, and returns the id of the `run`. */
export function recordRunbookRun(root, cwd) {
  if (!existsSync(join(root, ENGINE, 'stub-cluster.ts'))) return undefined;
  const [file, target] = [join(root, ENGINE, 'recording.slow.test.ts'), join(cwd, 'runbook-hosts')];
  writeFileSync(file, testOf(target));
  try {
    execFileSync('npx', ['vitest', 'run', file], { cwd: root });
  } finally {
    rmSync(file);
  }
  return JSON.parse(readFileSync(join(target, 'run.json'), 'utf8'));
}
