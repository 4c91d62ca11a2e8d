/** A truncation can make a short block the file's last one, while a snapshot still has further blocks after it. */
import { expect, onTestFinished, test } from 'vitest';
import { callsOver } from '../../../src/hdfs-client/call.js';
import { dfsClientFor } from '../../../src/hdfs-client/dfs-client.js';
import { FailoverProxyShell } from '../../../src/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../../src/host/host.js';
import { nameNodesOf, PATIENT } from '../../../src/workload/writer.js';
import { DEFAULT_SHAPE } from '../../oracle/cases.js';
import { openCluster } from '../../readiness/next/cluster.js';

const TWO_BLOCKS = ['dfs -put - /d/f <aaaa', 'dfs -appendToFile -n - /d/f <bbb'];
const SNAPSHOT = 'dfs -createSnapshot /d s';
const TRUNCATE = 'dfs -truncate -w 4 /d/f';
const APPEND = 'dfs -appendToFile - /d/f <cc';
const CONCAT = ['dfs -put - /d/f <aaaa', 'dfs -put - /d/g <bb', 'dfs -put - /d/h <b', 'dfs -concat /d/f /d/g /d/h'];

async function clusterAfter(steps) {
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
  return { ...cluster, hdfs, contents };
}

// The columns are the snapshot's content, the file's content, and the number of blocks in both.
test.for([
  ['an append with a new block', [...TWO_BLOCKS, SNAPSHOT, TRUNCATE, APPEND], 'aaaabbb', 'aaaacc', 3],
  ['a concatenation', [...CONCAT, SNAPSHOT, TRUNCATE, APPEND], 'aaaabbb', 'aaaacc', 4],
  ['a later snapshot', [...TWO_BLOCKS, SNAPSHOT, TRUNCATE, `${SNAPSHOT}2`, APPEND, APPEND], 'aaaabbb', 'aaaacccc', 3],
  ['a snapshot that ends in the block', [...TWO_BLOCKS, TRUNCATE, SNAPSHOT, APPEND], 'aaaa', 'aaaacc', 1],
])('an append leaves the snapshot unchanged after %s', async ([, steps, then, now, blocks]) => {
  const { hdfs, contents } = await clusterAfter(steps);
  expect(await contents()).toEqual([then, now]);
  await hdfs('haadmin -failover nn1 nn2');
  expect(await contents()).toEqual([then, now]);
  expect(await hdfs('dfsadmin -report')).toContain(`Num of Blocks: ${blocks}\n`);
});

/** Appends "cc". nn1 executes the first call of `method` and is killed, so the client repeats the call on nn2. */
async function appendWithLostReply(arena, method) {
  const host = arena.client('client-1');
  const direct = callsOver(new FailoverProxyShell(host, nameNodesOf(arena.map), { ...PATIENT, user: 'hdfs' }));
  let hasFailedOver = false;
  const call = async (name, request) => {
    if (name !== method || hasFailedOver) return direct(name, request);
    hasFailedOver = true;
    const { id } = await arena.inflict({ type: 'cut', from: ['nn1'], to: ['client-1'], oneWay: true });
    const reply = direct(name, request);
    await sleep(arena.clock, 500);
    await arena.kill(await arena.resolve(['nn1']));
    await arena.heal([id]);
    return reply;
  };
  const client = dfsClientFor(host, arena.conf, { user: 'hdfs', call });
  // A truncation within a block keeps the file open until that block has been recovered.
  while (!(await direct('isFileClosed', { src: '/d/f' })).result) await sleep(arena.clock, 100);
  const file = await client.append('/d/f');
  await file.write(Buffer.from('cc'));
  await file.close();
  client.close();
}

/** In this virtual time, a ZKFC notices that its NameNode has restarted. */
const HEALTH_CHECK_MS = 5000;

const NEW_BLOCK_CALLS = ['append', 'addBlock', 'complete'];
const SAME_BLOCK_CALLS = ['append', 'updateBlockForPipeline', 'updatePipeline', 'complete'];

const TRUNCATIONS = [
  ['at the end of a block', [SNAPSHOT, TRUNCATE], NEW_BLOCK_CALLS, 'aaaabbb', 'aaaacc', 3],
  ['within a block', [SNAPSHOT, 'dfs -truncate -w 2 /d/f'], SAME_BLOCK_CALLS, 'aaaabbb', 'aacc', 3],
  ['before the snapshot', [TRUNCATE, SNAPSHOT], SAME_BLOCK_CALLS, 'aaaa', 'aaaacc', 1],
];

test.for(TRUNCATIONS.flatMap(([where, steps, methods, ...rest]) => methods.map((it) => [where, it, steps, ...rest])))(
  'after a truncation %s, an append survives a failover during %s',
  async ([, method, steps, then, now, blocks]) => {
    const { arena, run, pass, hdfs, contents } = await clusterAfter([...TWO_BLOCKS, ...steps]);
    await run(() => appendWithLostReply(arena, method));
    expect(await hdfs('haadmin -getServiceState nn2')).toBe('active\n');
    expect(await contents()).toEqual([then, now]);

    // nn1 now replays the whole append from the journal.
    await run(() => arena.heal());
    await hdfs('dfsadmin -safemode wait');
    await pass(HEALTH_CHECK_MS);
    await hdfs('haadmin -failover nn2 nn1');
    expect(await contents()).toEqual([then, now]);
    expect(await hdfs('dfsadmin -report')).toContain(`Num of Blocks: ${blocks}\n`);
  },
);
