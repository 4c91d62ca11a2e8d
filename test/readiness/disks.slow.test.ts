/** What `check` reports about failing disks, during a fault and right after it. */
import { expect, test } from 'vitest';
import { assessReadiness } from '../../src/readiness/assess.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';

const findingsOf = async (arena) => assessReadiness(arena.map, await arena.observe()).findings;
const lackOfDataNodes = async (arena) => (await findingsOf(arena)).find(({ id }) => id === 'no-datanode');

function inCluster(seed, settings, work) {
  return inCase(seed, work, { shape: { ...DEFAULT_SHAPE, files: 0, settings } });
}

test.for([10, 20, 30])('healed DataNodes count after their heartbeat of every %i s, as for a client', (seconds) =>
  inCluster(seconds, { 'dfs.heartbeat.interval': `${seconds}` }, async ({ arena, pass, hdfs }) => {
    const on = (await arena.resolve(['datanode'])).map(({ id }) => id);
    const { id } = await arena.inflict({ type: 'fullDisk', on });
    await pass(2000 * seconds);
    await arena.heal([id]);
    expect(await lackOfDataNodes(arena)).toBeDefined();
    await expect(hdfs('dfs -put - /early', 'text')).rejects.toThrow('could only be written to 0');
    await pass(1000 * seconds);
    expect(await lackOfDataNodes(arena)).toBeUndefined();
    await hdfs('dfs -put - /late', 'text');
  }),
);

test('the next step names the reserve, which no wait ends', () =>
  inCluster(1, { 'dfs.datanode.du.reserved': `${2 ** 50}` }, async ({ arena, hdfs }) => {
    await expect(hdfs('dfs -put - /file', 'text')).rejects.toThrow('could only be written to 0');
    expect((await lackOfDataNodes(arena)).nextStep).toContain('dfs.datanode.du.reserved');
  }));

test.for(['fullDisk', 'readOnlyDisk', 'failingSync'])(
  'a failed name directory is attributed to %s only while that lasts',
  (type) =>
    inCluster(1, { 'dfs.namenode.checkpoint.period': '60' }, async ({ arena, pass, hdfs }) => {
      const failure = async () => (await findingsOf(arena)).find(({ evidence }) => /NameDirStatuses/.test(evidence));
      const [standby] = await arena.resolve(['standby']);
      const { id } = await arena.inflict({ type, on: [standby.id] });
      await hdfs('dfsadmin -rollEdits');
      await pass(150_000);
      expect((await failure()).rootCauses).toMatchObject([{ type: 'fault', target: id }]);
      await arena.heal([id]);
      await pass(1000);
      expect((await failure()).rootCauses).toEqual([]);
    }),
);
