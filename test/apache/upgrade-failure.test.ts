/** `halab runbook --rehearse --to` with a release that fails. */
import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import { cacheDirectory } from '../../src/cluster/runtime/apache/release.js';
import { fetchForRoles } from '../../src/cluster/upgrade/releases.js';
import { LabFixture } from '../cluster/lab-fixture.js';
import { LIMIT_MS, topologyFor } from '../runbook/clusters.js';

test("a release that cannot start is a result with the daemon's own error", { timeout: LIMIT_MS }, async () => {
  const at = new LabFixture();
  onTestFinished(() => at.end());
  await fetchForRoles({}, [{ kind: 'namenode' }], [{ version: '3.4.3' }], {});
  const [jars, incomplete] = [join(cacheDirectory(process.env), 'hadoop-3.4.3'), join(at.home, 'incomplete')];
  mkdirSync(incomplete);
  for (const name of readdirSync(jars).filter((each) => !each.startsWith('jetty-server-')))
    symlinkSync(join(jars, name), join(incomplete, name));
  const options = ['--rehearse', topologyFor('rolling-upgrade'), '--hadoop', '3.3.6', '--to', incomplete];
  const { code, out } = await at.halab('runbook', 'rolling-upgrade', ...options);
  expect(out).toMatch(/^FAILED rolling-upgrade at Procedure, step \d+$/m);
  expect(out).toContain('\n  m3$ hdfs --daemon start journalnode\n');
  expect(out).toMatch(/^jn3 \(Hadoop 3\.4\.3\) exited with this error\n(.+\n)*.*org.eclipse.jetty/m);
  expect(out).toMatch(/anything was lost is unknown.*ACLs +not compared.*the rehearsal did not reach/s);
  expect(code).toBe(1);
  expect(strayProcesses(at.dir)).toEqual([]);
});
