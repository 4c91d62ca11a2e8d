/** A truncation can make a short block the file's last one, while a snapshot still has further blocks after it. */
import { expect, onTestFinished, test } from 'vitest';
import { DEFAULT_SHAPE } from '../../oracle/cases.js';
import { openCluster } from '../../readiness/next/cluster.js';

const TWO_BLOCKS = ['dfs -put - /d/f <aaaa', 'dfs -appendToFile -n - /d/f <bbb'];
const SNAPSHOT = 'dfs -createSnapshot /d s';
const TRUNCATE = 'dfs -truncate -w 4 /d/f';
const APPEND = 'dfs -appendToFile - /d/f <cc';
const CONCAT = ['dfs -put - /d/f <aaaa', 'dfs -put - /d/g <bb', 'dfs -put - /d/h <b', 'dfs -concat /d/f /d/g /d/h'];

// The columns are the snapshot's content, the file's content, and the number of blocks in both.
test.for([
  ['an append with a new block', [...TWO_BLOCKS, SNAPSHOT, TRUNCATE, APPEND], 'aaaabbb', 'aaaacc', 3],
  ['a concatenation', [...CONCAT, SNAPSHOT, TRUNCATE, APPEND], 'aaaabbb', 'aaaacc', 4],
  ['a later snapshot', [...TWO_BLOCKS, SNAPSHOT, TRUNCATE, `${SNAPSHOT}2`, APPEND, APPEND], 'aaaabbb', 'aaaacccc', 3],
  ['a snapshot that ends in the block', [...TWO_BLOCKS, TRUNCATE, SNAPSHOT, APPEND], 'aaaa', 'aaaacc', 1],
])('an append leaves the snapshot unchanged after %s', async ([, steps, then, now, blocks]) => {
  const cluster = await openCluster(1, { ...DEFAULT_SHAPE, profile: 'fast', settings: {} }, 'active');
  onTestFinished(() => cluster.arena.close());
  const hdfs = async (step) => {
    const [line, stdin] = step.split(' <');
    const result = await cluster.apache(`hdfs ${line}`, { stdin });
    expect(result, `${step}: ${result.stderr}`).toMatchObject({ exitCode: 0 });
    return result.stdout;
  };
  for (const step of ['dfs -mkdir /d', 'dfsadmin -allowSnapshot /d', ...steps]) await hdfs(step);
  const contents = async () => [await hdfs('dfs -cat /d/.snapshot/s/f'), await hdfs('dfs -cat /d/f')];
  expect(await contents()).toEqual([then, now]);
  await hdfs('haadmin -failover nn1 nn2');
  expect(await contents()).toEqual([then, now]);
  expect(await hdfs('dfsadmin -report')).toContain(`Num of Blocks: ${blocks}\n`);
});
