/** A lab in which an earlier release did not decode a name directory's URI opens whole. */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ScriptLab } from '../runbook/script-lab.js';

test('up renames a directory that was named with its escapes', async () => {
  const lab = new ScriptLab();
  onTestFinished(() => lab.end());
  await lab.up({ 'dfs.namenode.name.dir': 'file:///data/my%20name' });
  await lab.well('m1', 'hdfs dfs -mkdir /kept');
  await lab.halab('down');
  for (const host of ['m1', 'm2'])
    renameSync(join(lab.dir, host, 'data/my name'), join(lab.dir, host, 'data/my%20name'));
  const { code, err } = await lab.halab('up');
  expect(code, err).toBe(0);
  expect(await lab.well('m1', 'hdfs dfs -ls -C /')).toBe('/kept\n');
});
