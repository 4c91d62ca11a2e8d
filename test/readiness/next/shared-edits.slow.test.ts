/** Every JournalNode has lost its directory. The steps keep each acknowledged file. */
import { expect, test } from 'vitest';
import { DEFAULT_SHAPE } from '../../oracle/cases.js';
import { openCluster } from './cluster.js';
import { followNext } from './follow.js';
import { perform } from './mistakes.js';

const WIPE = ['stop journalnode', 'disk wipe jn1 jn2 jn3', 'start journalnode'];

async function after(steps, work) {
  const cluster = await openCluster(1, DEFAULT_SHAPE, 'active');
  try {
    await perform(cluster, steps);
    await work(cluster);
    for (const { name, content } of cluster.files)
      expect((await cluster.apache(`hdfs dfs -cat /${name}`)).stdout).toBe(content);
    expect(cluster.files.length).toBe(steps.filter((step) => step === 'put').length);
  } finally {
    await cluster.arena.close();
  }
}

const initializations = ({ trail }) => trail.filter((step) => step.includes('-initializeSharedEdits'));

test.for([
  ['were stopped in order', ['put', 'stop zkfc namenode', ...WIPE]],
  ['went on running', ['put', 'hdfs dfsadmin -rollEdits', 'put', ...WIPE]],
  ['had failed over', ['put', 'kill active', 'put', 'start namenode', 'put', 'stop zkfc namenode', ...WIPE]],
  ['had failed over and back', ['put', 'restart active', 'put', 'restart active', 'put', 'kill all', ...WIPE]],
])('the last active NameNode supplies the edits, if the NameNodes %s', ([, steps]) =>
  after(steps, async (cluster) => {
    const followed = await followNext(cluster);
    expect(followed).toMatchObject({ outcome: 'ready' });
    expect(initializations(followed)).toHaveLength(1);
  }),
);

// The disks look the same when a single NameNode is converted to HA, and when the active one was lost too.
test('if only one NameNode has a directory, a person decides, and the command that is named works', () =>
  after(['haadmin -failover nn2 nn1', 'put', 'stop zkfc namenode', 'disk wipe nn2', ...WIPE], async (cluster) => {
    const { outcome, text } = await followNext(cluster);
    const [, line, host] = /run `(.*?)` on (\w+)/.exec(text.replace(/\s+/g, ' '));
    expect([outcome, host]).toEqual(['person', 'm1']);
    expect(await cluster.apache(line, { host })).toMatchObject({ exitCode: 0 });
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
  }));
