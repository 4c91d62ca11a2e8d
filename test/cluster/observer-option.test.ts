/** `--observers` with the user's own files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeClusterFiles } from '../../src/cluster/cluster-files.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { observersOfPlan } from '../../src/cluster/plan/plan.js';
import { shapedSource } from '../../src/cluster/shaped-lab.js';
import { nameNodes, ownFiles } from '../drill/file/own-files.js';

async function planned(topology: string, observers?: number) {
  const copy = writeClusterFiles(
    shapedSource({ topology, shape: { observers } }),
    join(topology, `../copy${observers}`),
  );
  const { draft, cluster } = await draftPlan(copy);
  return { ids: observersOfPlan(draft).map(({ id }) => id), conf: cluster.conf };
}

test('the last NameNodes of dfs.ha.namenodes start as observers, and no setting changes', async () => {
  const { conf } = ownFiles({ ...nameNodes(4), 'dfs.ha.namenodes.hdfs-cluster': 'nn4,nn2,nn3,nn1' });
  const [two, none] = [await planned(conf, 2), await planned(conf)];
  expect([two.ids, none.ids]).toEqual([['nn3', 'nn1'], []]);
  expect([...two.conf.settings()]).toEqual([...none.conf.settings()]);
});

test('it replaces the number of a topology file', async () => {
  const { conf } = ownFiles(nameNodes(3));
  const hosts = [1, 2, 3].map((number) => `  m${number}: [zookeeper, journalnode, namenode, zkfc]`);
  writeFileSync(join(conf, 'topology.yaml'), ['observers: 1', 'hosts:', ...hosts].join('\n'));
  expect([(await planned(conf)).ids, (await planned(conf, 0)).ids]).toEqual([['nn3'], []]);
});

test.each([
  [2, 1, 'Omit the option'],
  [3, 2, 'Specify at most 1'],
])('of %i NameNodes, %i leave no standby', async (count, observers, remedy) => {
  const { conf } = ownFiles(nameNodes(count));
  await expect(planned(conf, observers)).rejects.toMatchObject({
    code: 'USAGE',
    message: expect.stringContaining(
      `--observers ${observers} leaves no standby NameNode: ${conf}/hdfs-site.xml: line`,
    ),
    remedy: expect.stringContaining(remedy),
  });
});
