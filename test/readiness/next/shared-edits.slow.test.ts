/** Every JournalNode has lost its directory. The steps keep each acknowledged file. */
import { expect, onTestFinished, test } from 'vitest';
import { DEFAULT_SHAPE } from '../../oracle/cases.js';
import { openCluster } from './cluster.js';
import { followNext } from './follow.js';
import { perform } from './mistakes.js';

const WIPE = ['stop journalnode', 'disk wipe jn1 jn2 jn3', 'start journalnode'];

/** The standby saves an image after each roll, and the active gets a copy. */
const CHECKPOINTS = {
  'dfs.namenode.checkpoint.txns': '1',
  'dfs.namenode.checkpoint.check.period': '1s',
  'dfs.ha.tail-edits.period': '1s',
};
const CHECKPOINT = ['hdfs dfsadmin -rollEdits', 'status', 'status', 'status'];

async function after(steps, work, settings = {}) {
  const cluster = await openCluster(1, { ...DEFAULT_SHAPE, settings }, 'active');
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
  [
    'had failed over',
    ['put', 'kill active', 'start namenode', ...CHECKPOINT, 'put', 'stop zkfc namenode', ...WIPE],
    CHECKPOINTS,
  ],
  ['were killed', ['put', 'restart active', ...CHECKPOINT, 'put', 'kill all', ...WIPE], CHECKPOINTS],
])('the last active NameNode supplies the edits, if the NameNodes %s', ([, steps, settings]) =>
  after(
    steps,
    async (cluster) => {
      const followed = await followNext(cluster);
      expect(followed).toMatchObject({ outcome: 'ready' });
      expect(initializations(followed)).toHaveLength(1);
    },
    settings,
  ),
);

test('no NameNode supplies the edits if each has only a part of them', async () => {
  const cluster = await openCluster(1, DEFAULT_SHAPE, 'active');
  onTestFinished(() => cluster.arena.close());
  await perform(cluster, ['put', 'restart active', 'put', 'stop zkfc namenode', ...WIPE]);
  const followed = await followNext(cluster);
  expect([followed.outcome, followed.text.includes('-initializeSharedEdits')]).toEqual(['person', false]);
});

// The disks look the same when a single NameNode is converted to HA, and when the active one was lost too.
test('if only one NameNode has a directory, a person decides, and the command that is named works', () =>
  after(['haadmin -failover nn2 nn1', 'put', 'stop zkfc namenode', 'disk wipe nn2', ...WIPE], async (cluster) => {
    const { outcome, text } = await followNext(cluster);
    const [, line, host] = /run `(.*?)` on (\w+)/.exec(text.replace(/\s+/g, ' '));
    expect([outcome, host]).toEqual(['person', 'm1']);
    expect(await cluster.apache(line, { host })).toMatchObject({ exitCode: 0 });
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
  }));
