/** An unfinished run of a release's runbook script, in state format 2. runbook-run.mjs has its history. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { StubCluster } from '../runbook/engine/stub-cluster.js';
import { startsIn } from '../runbook/printed.js';
import { filesOf, releases, since } from './releases.js';

test.each(releases.filter(since('0.7.0')))(
  'a run of release $name is shown and left unchanged, until it is continued or abandoned',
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
    expect([state(), cluster.calls]).toEqual([stored, []]);

    const continued = cluster.follow('m2', `--continue ${run}`);
    // Only a script that has not changed since that release continues its run.
    const [, scriptId] = /^SCRIPT_ID=(\S+)$/m.exec(cluster.type('m2', 'grep ^SCRIPT_ID= rebuild-standby.sh').out);
    if (stored.includes(scriptId)) {
      expect(continued).toMatchObject({ code: 0, out: expect.stringContaining('rebuild-standby is complete') });
      return;
    }
    expect(continued).toMatchObject({ code: 2, out: expect.stringContaining('belongs to another script') });
    expect([state(), cluster.calls]).toEqual([stored, []]);

    const abandoned = cluster.type('m2', `${cluster.script} --abandon`);
    expect(startsIn(abandoned.out)).toEqual([['m2', 'hdfs --daemon start namenode']]);
    expect(cluster.follow('m2', 'STANDBY_ID=nn2').code).toBe(0);
  },
);
