/** When RoundSupervisor releases the steps of an ordinary round, and what it restores. */
import { describe, expect, test } from 'vitest';
import { resumeService, RoundSupervisor } from '../../../src/drill/kill-active/supervisor.js';
import { scripted } from './scripted-arena.js';
import { MANUAL, planOf } from './states.js';

const optionsOf = (arena, more) => ({ limitMs: 2000, user: 'hdfs', say: arena.say, ...more });

/** Calls `work` with a supervisor whose round has just killed `victims`, at 0 ms. */
const afterKill = ({ shape = {}, target = 'active', victims = ['nn1'], signal }, work) =>
  scripted(shape, async (arena) => {
    const supervisor = new RoundSupervisor(arena, planOf(arena.map, { target }), optionsOf(arena, { signal }));
    for (const id of victims) arena.set({ [id]: 'down' });
    if (victims.length > 0) supervisor.note({ kind: 'action', targets: victims });
    const decide = async (does) => [
      await supervisor.mayBegin({ action: { does } }, arena.writers),
      arena.clock.nowMs(),
    ];
    return work({ arena, supervisor, decide });
  });

test('the kill follows a warm-up, and there is nothing to restore before it', () =>
  afterKill({ victims: [] }, async ({ arena, supervisor, decide }) => {
    supervisor.note({ kind: 'step', phase: 'begun' });
    expect(await decide('kill')).toEqual([true, 300]);
    await supervisor.restore();
    expect(supervisor).toMatchObject({ hasBegun: false, killed: [], resumed: false, hasPromoted: false });
    expect([arena.timeline, arena.probes]).toEqual([[], []]);
  }));

describe('the restart', () => {
  test('follows 300 ms after the first write of the new active', () =>
    afterKill({}, async ({ arena, supervisor, decide }) => {
      supervisor.note({ kind: 'step', phase: 'done' });
      supervisor.note({ kind: 'fault', phase: 'failed' });
      arena.setAfter(1000, { nn2: 'active' });
      expect([await decide('start'), supervisor.resumed]).toEqual([[true, 1300], true]);
      await supervisor.restore();
      expect(arena.said).toEqual(['waiting up to 2 s for a new active to acknowledge a write', '[start nn1]']);
    }));

  test('is refused if only the old active acknowledges writes, and is left to the restoration', () =>
    afterKill({ target: 'zkfc', victims: ['zkfc1', 'jn1'] }, async ({ arena, supervisor, decide }) => {
      expect([await decide('start'), supervisor.resumed]).toEqual([[false, 2000], false]);
      await supervisor.restore();
      expect(arena.said.slice(1)).toEqual(['start zkfc1, jn1', '[start zkfc1 jn1]']);
      expect(arena.calls).toEqual(['hdfs: rollEdits']);
    }));

  test.each([
    [false, [true, 4350]],
    [true, [false, 6000]],
  ])('without a failover, needs a write after 4 s of watching (the active hangs: %s)', (hangs, decision) =>
    afterKill({ target: 'jn', victims: ['jn1'] }, async ({ arena, decide }) => {
      arena.clock.after(3900, () => Object.assign(arena, { hangs }));
      expect(await decide('start')).toEqual(decision);
      expect(arena.timeline).toEqual(['4000 waiting up to 2 s for HDFS to acknowledge a write']);
    }),
  );

  test('is refused at once after a failed promotion', () =>
    afterKill({ shape: MANUAL }, async ({ arena, supervisor, decide }) => {
      expect(await decide('run')).toEqual([true, 0]);
      supervisor.note({ kind: 'action', targets: [] });
      for (const phase of ['failed', 'done']) supervisor.note({ kind: 'step', phase });
      expect(await decide('start')).toEqual([false, 0]);
      expect(supervisor).toMatchObject({ hasBegun: true, killed: ['nn1'], hasPromoted: true });
      expect(arena.said).toEqual(['failover is manual: promoting nn2 as an operator would']);
    }));
});

test.each([
  [1000, 1000],
  [9000, 2150],
])('the last step waits for the restart, and for ZooKeeper up to the limit (a leader at %i ms)', (leaderMs, atMs) =>
  afterKill({ target: 'zk-leader', victims: ['zk2'] }, async ({ arena, decide }) => {
    arena.setAfter(leaderMs, { zk3: 'leader' });
    expect([await decide('wait'), arena.said]).toEqual([[true, atMs], ['[start zk2]']]);
  }),
);

test.each(['kill', 'start'])('an interruption ends the wait before the step `%s`', (does) =>
  afterKill({ signal: AbortSignal.abort('Ctrl-C') }, ({ decide }) =>
    expect(decide(does)).rejects.toMatchObject({
      code: 'NOT_READY',
      message: 'the round was interrupted',
      cause: 'Ctrl-C',
    }),
  ),
);

describe('resumeService', () => {
  test('waits for the failover, although there is no standby, before it rolls the edit log', () =>
    scripted({ roles: { nn1: 'down' } }, async (arena) => {
      arena.setAfter(3000, { nn2: 'active' });
      await resumeService(arena, ['jn1'], optionsOf(arena));
      expect(arena.said).toEqual([expect.stringMatching(/^waiting: no NameNode is active\./)]);
      expect(arena.calls).toEqual(['hdfs: rollEdits']);
    }));

  test('only warns if HDFS needs a repair', () =>
    scripted({ roles: { nn1: 'safe-mode' } }, async (arena) => {
      await resumeService(arena, ['jn1'], optionsOf(arena));
      expect(arena.said).toEqual([
        expect.stringMatching(/^warning: HDFS does not accept writes: nn1 is in safe mode\. .*end the safe mode/),
      ]);
    }));

  test('rolls the edit log of every nameservice, also after one has failed', () =>
    scripted({}, async (arena) => {
      const other = arena.openOther();
      arena.hangs = true;
      await resumeService(arena, ['jn3'], optionsOf(arena, { others: [other] }));
      expect(arena.said).toEqual(['warning: ns: no NameNode accepted rollEdits within 10 s']);
      expect(other.calls).toEqual(['hdfs: rollEdits']);
    }));
});
