/**
 * A failover rehearsed with somebody's own metadata: `halab up` over a copy of Hadoop's name directory, in which every
 * feature has been used (test/apache/java/RichMetadata.java), labelled as Hadoop 2.10 would.
 */
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { LabFixture, masters } from './lab-fixture.js';
import { copyRichMetadata } from './rich-metadata.js';

const at = new LabFixture();
afterAll(() => at.end());

test('a name directory is brought along, and its metadata lives through a failover', async () => {
  const current = join(at.dir, 'm1/root/hdfs/namenode/current');
  copyRichMetadata(current, -63);

  const up = await at.halab('up', masters);
  expect(up.code, up.err).toBe(0);
  const look = 'hdfs dfs -ls -R /snap/.snapshot; hdfs dfs -getfacl /dir; hdfs dfs -count -q /dir';
  const before = await at.on('m2', look);
  expect(before.out).toContain('/snap/.snapshot/s1/deleted');
  expect(before.out).toContain('default:user:ann:rwx');
  expect((await at.halab('kill', 'active')).code).toBe(0);
  expect((await at.on('m2', 'hdfs dfs -mkdir /snap/after')).code).toBe(0);
  expect((await at.on('m2', look)).out).toBe(before.out);
});
