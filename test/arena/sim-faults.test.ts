/** Each fault in a simulated cluster as an Observer outside sees it, or those whom it strikes. */
import { beforeAll, describe, expect, test } from 'vitest';
import { openSimArena, runInSim, type SimArena } from '../../src/arena/sim.js';
import { mappedRoles } from '../../src/base/cluster-map.js';
import type { Fault } from '../../src/base/fault.js';
import type { RoleEnded } from '../../src/arena/arena.js';
import { draftPlan, type Drafted } from '../../src/cluster/plan/draft.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { sleep } from '../../src/host/host.js';
import { client } from './sim-writer.js';

let drafted: Drafted;
beforeAll(async () => {
  drafted = await draftPlan('configs/book');
});

/** Ids of those that do not answer an observer. */
const silent = async (arena: SimArena): Promise<string[]> =>
  rolesOf(await arena.observe())
    .filter(({ answers }) => !answers)
    .map(({ id }) => id);

async function whileInForce<T>(fault: Fault, look: (arena: SimArena) => Promise<T>): Promise<T> {
  const arena = await openSimArena({ drafted, seed: 1 });
  const result = await runInSim(arena, async () => {
    await arena.inflict(fault);
    return look(arena);
  });
  await arena.close();
  return result;
}

describe('the network', () => {
  test('cut: a host is dark to everybody, a role to some', async () => {
    const m2 = ['zk2', 'jn2', 'nn2', 'zkfc2', 'dn2'];
    expect(await whileInForce({ type: 'cut', from: ['*'], to: ['m2'] }, silent)).toEqual(m2);
    expect(await whileInForce({ type: 'cut', from: ['*'], to: ['jn3'] }, silent)).toEqual(['jn3']);
    expect(await whileInForce({ type: 'cut', from: ['m1'], to: ['m2'] }, silent)).toEqual([]);
  });

  test('delay: late, and past the time-out no answer', async () => {
    const toObserver = { from: ['m3'], to: ['arena'] };
    expect(await whileInForce({ type: 'delay', ...toObserver, delayMs: 100 }, silent)).toEqual([]);
    expect(await whileInForce({ type: 'delay', ...toObserver, delayMs: 700 }, silent)).toEqual(['zk3', 'jn3']);
  });

  test('loss stalls streams, bandwidth slows them', async () => {
    expect(await whileInForce({ type: 'loss', from: ['arena'], to: ['m3'], chance: 0.99 }, silent)).toEqual([
      'zk3',
      'jn3',
      'dn3',
    ]);
    const narrow: Fault = { type: 'bandwidth', from: ['arena'], to: ['m3'], bytesPerSecond: 10 };
    expect(await whileInForce(narrow, silent)).toContain('jn3');
  });

  test('refuse: a port, while the others answer', async () => {
    const fault: Fault = { type: 'refuse', from: ['*'], to: ['nn1'], port: 9000 };
    const found = await whileInForce(
      fault,
      async (arena) => rolesOf(await arena.observe()).find(({ id }) => id === 'nn1')!,
    );
    expect(found).toMatchObject({ answers: false, detail: expect.stringContaining('refused') as unknown });
  });

  test('half-open: what an observer keeps open goes silent, and is reset at the end', async () => {
    const arena = await openSimArena({ drafted, seed: 1 });
    await runInSim(arena, async () => {
      expect(await silent(arena)).toEqual([]);
      const { id } = await arena.inflict({ type: 'halfOpen', from: ['arena'], to: ['nn1'] });
      expect(await silent(arena)).toEqual(['nn1']);
      await arena.heal([id]);
      await sleep(arena.clock, 100);
      expect(await silent(arena)).toEqual([]);
    });
  });
});

describe('disks and clocks', () => {
  /** What becomes of the cluster when each disk of these is so, and somebody writes. */
  async function written(fault: Fault, forMs = 5000): Promise<{ ended: string[]; ms: number | undefined }> {
    const arena = await openSimArena({ drafted, seed: 1 });
    const ends: RoleEnded[] = [];
    arena.listen({ onEnd: (end) => ends.push(end) });
    return runInSim(arena, async () => {
      const hdfs = client(arena, 'client-1');
      const mkdirs = (src: string) => hdfs.call('mkdirs', { src, masked: { perm: 0o755 }, createParent: true });
      await mkdirs('/before');
      await arena.inflict(fault, { forMs });
      const from = arena.clock.nowMs();
      let ms: number | undefined;
      mkdirs('/after').then(
        () => (ms = arena.clock.nowMs() - from),
        () => {},
      );
      await sleep(arena.clock, forMs);
      return { ended: ends.map(({ role, how, reason }) => `${role} ${how}: ${reason.split('\n')[0]}`), ms };
    });
  }

  test('slow: one of three JournalNodes costs nothing, two make writers wait', async () => {
    const one = await written({ type: 'slowDisk', on: ['jn1'], delayMs: 500 });
    expect(one.ms).toBeLessThan(100);
    const two = await written({ type: 'slowDisk', on: ['jn1', 'jn2'], delayMs: 500 });
    // Once for the write and once for its sync, as live.
    expect(two.ms).toBeGreaterThan(1000);
  });

  test('a majority of disks full: the active ends itself', async () => {
    const { ended, ms } = await written({ type: 'fullDisk', on: ['jn1', 'jn2'] }, 30_000);
    expect(ms).toBeUndefined();
    expect(ended.some((end) => /^nn\d exit/.test(end))).toBe(true);
    expect(ended.filter((end) => end.startsWith('jn'))).toEqual([]);
  });

  test('a kill that loses what was not synced', async () => {
    const arena = await openSimArena({ drafted, seed: 1 });
    await runInSim(arena, async () => {
      await arena.inflict({ type: 'unsyncedLost', on: ['*'] });
      const hdfs = client(arena, 'client-1');
      const paths: string[] = [];
      for (let n = 0; n < 20; n++) {
        await hdfs.call('mkdirs', { src: `/d${n}`, masked: { perm: 0o755 }, createParent: true });
        paths.push(`d${n}`);
      }
      await arena.kill(mappedRoles(arena.map));
      await arena.start(mappedRoles(arena.map));
      const names = (await hdfs.list('/'))?.map(({ path }) => path.toString());
      expect(names?.sort()).toEqual(paths.sort());
    });
  });

  test('a clock: what the role stores is as its clock has it', async () => {
    const mtime = await whileInForce({ type: 'clock', on: ['nn1', 'nn2'], byMs: 86_400_000 }, async (arena) => {
      const hdfs = client(arena, 'client-1');
      await hdfs.call('mkdirs', { src: '/d', masked: { perm: 0o755 }, createParent: true });
      const { response } = await hdfs.call('getFileInfo', { src: '/d' });
      return Number(response.fs!.modification_time) - arena.clock.wallMs();
    });
    expect(mtime).toBeGreaterThan(86_000_000);
  });
});
