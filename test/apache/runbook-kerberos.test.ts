/** A script in a Kerberized lab, with Apache's clients and a ticket cache. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LIMIT_MS } from '../runbook/clusters.js';
import { ScriptLab } from '../runbook/script-lab.js';
import { apacheTools } from './apache-tools.js';

test('rebuild-standby needs a ticket, and completes with one', { timeout: LIMIT_MS }, async () => {
  const lab = new ScriptLab();
  onTestFinished(() => lab.end());
  await lab.up({ 'hadoop.security.authentication': 'kerberos' }, '--kerberos', '--hadoop', '3.3.6');
  const conf = join(lab.home, 'client');
  expect(await lab.halab('conf', conf)).toMatchObject({ code: 0 });
  const { used } = await apacheTools({ directory: lab.programs, conf, resident: false });
  await lab.well('m1', 'echo secret | hdfs dfs -put - /file');
  await lab.halab('stop', 'nn2');
  rmSync(join(lab.dir, 'm2/data/name'), { recursive: true });
  await lab.write('rebuild-standby', ['--var', 'STANDBY_ID=nn2']);

  const without = await lab.follow('m1', 'bash rebuild-standby.sh');
  expect(without).toMatchObject({ code: 2, out: expect.stringContaining('Run kinit') });
  await lab.well('m1', 'kinit -kt "$KRB5_CLIENT_KTNAME" hdfs@HALAB.TEST');
  const { code, all } = await lab.follow('m1', 'bash rebuild-standby.sh');
  expect(code, all).toBe(0);
  expect(used()).toEqual(expect.arrayContaining(['haadmin Hadoop 3.3.6', 'dfsadmin Hadoop 3.3.6']));
  await lab.halab('kill', 'nn1');
  expect(await lab.well('m2', 'hdfs dfs -cat /file')).toBe('secret\n');
});
