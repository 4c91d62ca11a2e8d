/** An unfinished run of a release's runbook script, in state format 2. runbook-run.mjs has its history. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { StubCluster } from '../runbook/engine/stub-cluster.js';
import { startsIn } from '../runbook/printed.js';
import { filesOf, releases } from './releases.js';

test.each(releases.filter(({ commands }) => commands.includes('kill-active --with <>')))(
  'a run of release $name is shown and left unchanged, until it is abandoned',
  (release) => {
    const { dir, expected } = filesOf(release);
    const { run } = expected.runbookRun;
    const cluster = new StubCluster('rebuild-standby');
    cpSync(join(dir, 'runbook-hosts'), cluster.root, { recursive: true });
    cluster.remove('m2/run/namenode');
    const state = (): string => cluster.read(`m2/.runbook/rebuild-standby-ns1/${run}`);
    const stored = state();
    expect(stored).toMatch(/^2\|/);

    const shown = cluster.follow('m2', 'STANDBY_ID=nn2');
    expect(shown.out).toContain(`The run ${run} of rebuild-standby is unfinished. operator@m2 began it`);
    expect(shown.code).toBe(4);
    expect(cluster.follow('m2', `--continue ${run}`)).toMatchObject({
      code: 2,
      out: expect.stringContaining('belongs to another script'),
    });
    expect([state(), cluster.calls]).toEqual([stored, []]);

    const abandoned = cluster.type('m2', `${cluster.script} --abandon`);
    expect(startsIn(abandoned.out)).toEqual([['m2', 'hdfs --daemon start namenode']]);
    expect(cluster.follow('m2', 'STANDBY_ID=nn2').code).toBe(0);
  },
);
