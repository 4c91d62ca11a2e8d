import { expect, test } from 'vitest';
import { hadoopSettings } from '../../../src/cluster/runtime/apache/hadoop-settings.js';
import { kerberizedLab } from '../kerberos/fixture.js';
import { Sandbox } from '../sandbox-fixture.js';

test('a DataNode reports its address as its name, so that any client can follow a WebHDFS redirect', async () => {
  const { lab, described, role } = await kerberizedLab(new Sandbox());
  const { settings } = hadoopSettings(lab, role('dn1'), described.cluster);
  expect(settings.get('dfs.datanode.hostname')).toBe(lab.plan.hosts[0].address);
});
