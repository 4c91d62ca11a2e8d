/** How CommandSupervisor decides a round, and what it reports. Commands begin at 300 ms, after the warm-up. */
import { describe, expect, test } from 'vitest';
import { CommandSupervisor } from '../../../src/drill/kill-active/command-supervisor.js';
import { cut, scripted } from './scripted-arena.js';
import { MANUAL, planOf } from './states.js';

const EXITED = { exitCode: 0, timedOut: false, stdout: '', stderr: '', shown: (output) => output };
const runOf = (startedAtMs) => ({ startedAtMs, title: 'x', steps: [{ index: 0 }, { index: 2 }], explanation: [] });

function supervise(arena, options, findCrlf) {
  const plan = planOf(arena.map, { before: arena.state });
  const all = { limitMs: 5000, user: 'hdfs', say: arena.say, remedy: 'See the logs.', ...options };
  const supervisor = new CommandSupervisor(arena, plan, { line: './kill.sh', on: 'm1', findCrlf }, all);
  arena.listen({ onEvent: ({ role, wallMs, ...event }) => supervisor.note({ kind: 'event', role, wallMs, event }) });
  return supervisor;
}

/**
 * Takes the steps in the runner's order. `script` and `promote` stand in for the two commands, and may return parts of
 * their results. `atMs` is the time of the decision to restore the lab.
 */
const play = (script, { shape = {}, promote, findCrlf, isFederated, ...options } = {}) =>
  scripted(shape, async (arena) => {
    const other = isFederated ? arena.openOther() : undefined;
    const supervisor = supervise(arena, { ...options, others: other && [other] }, findCrlf);
    const startedAtMs = arena.clock.wallMs();
    const may = (does) => supervisor.mayBegin({ action: { does } }, arena.writers);
    const run = async (command) => {
      if ((await may('run')) !== true) return;
      supervisor.onCommandEnded({ ...EXITED, ...(await command(arena, { supervisor, other })) });
    };
    const decide = async () => {
      await run(script);
      if (!arena.map.automaticFailover) await run(promote);
      return may('call');
    };
    const passed = await decide().catch((error) => error.message);
    const [atMs, probes] = [arena.clock.nowMs(), [...arena.probes]];
    if (passed === true) {
      await supervisor.undo();
      arena.say(`last step: ${await may('wait')}`);
    }
    // Without an active, the restoration would wait for a minute.
    arena.after.start = ([{ id }]) => arena.state.active ?? arena.set({ [id]: 'active' });
    await supervisor.restore();
    const result = supervisor.conclude(runOf(startedAtMs));
    return {
      ...result,
      passed,
      atMs,
      probes,
      reason: supervisor.error?.message.split(':')[0],
      arena,
      supervisor,
      other,
    };
  });

const kill = async (arena, ...ids) => arena.kill(await arena.resolve(ids));

/** A script that kills nn1, after which nn2 takes over. */
const failOver = (afterMs, result) => async (arena) => {
  await kill(arena, 'nn1');
  arena.setAfter(afterMs, { nn2: 'active' });
  return result;
};

/** A script that changes states at once, and again after each of the delays in `later`. */
const change =
  (now, later = {}) =>
  (arena) => {
    arena.set(now);
    for (const [delayMs, changes] of Object.entries(later)) arena.setAfter(Number(delayMs), changes);
  };

describe('a takeover', () => {
  test('passes 300 ms after the first write. Probes begin a second after the command, twice a second', async () => {
    const { arena, ...seen } = await play(failOver(2200));
    expect(seen).toMatchObject({ passed: true, atMs: 2800, probes: [1300, 1800, 2300], reason: undefined, title: 'x' });
    expect(seen.supervisor).toMatchObject({ hasBegun: true, resumed: true, killed: ['nn1'], hasPromoted: false });
    expect(seen.steps).toStrictEqual([{ index: 0 }, { index: 2 }]);
    expect(arena.timeline).toEqual([
      '300 [kill nn1]',
      '300 waiting up to 5 s for a new active to acknowledge a write',
      ...['2800 start nn1', '2800 [start nn1]'],
      '2850 last step: true',
    ]);
  });

  test('passes if the old active has taken over again when the command ends', async () => {
    const script = async (arena) => {
      change({ nn1: 'standby', nn2: 'active' }, { 500: { nn1: 'active', nn2: 'standby' } })(arena);
      await arena.pass(1000);
    };
    expect(await play(script)).toMatchObject({ passed: true, atMs: 1650 });
  });

  test('passes although one probe saw no NameNode that could take over', async () => {
    const later = { 1200: { nn2: 'standby' }, 1700: { nn2: 'paused' }, 2200: { nn2: 'active' } };
    expect(await play(change({ nn1: 'down', nn2: 'paused' }, later))).toMatchObject({ passed: true, atMs: 2800 });
  });

  test('is awaited if the active cannot write, because it may abort', async () => {
    const script = (arena) => {
      arena.hangs = true;
      arena.clock.after(4000, () => Object.assign(arena, { hangs: false }).set({ nn1: 'down', nn2: 'active' }));
    };
    expect(await play(script)).toMatchObject({ passed: true, atMs: 4600 });
  });

  test('is followed by a wait for ZooKeeper, up to the limit', async () => {
    const { arena } = await play(failOver(0), { shape: { roles: { zk2: 'looking' } } });
    expect(arena.timeline.at(-1)).toBe('5650 last step: true');
  });
});

describe('a round fails', () => {
  test.each([
    ['nn1 stayed active', change({}), 1900],
    ['no other NameNode was left to take over', change({ nn1: 'down', nn2: 'down' }), 1800],
    ['in the end, nn1 was active, but in safe mode', change({ nn1: 'safe-mode' }), 1800],
    ['no other NameNode acknowledged a write within 5 s', failOver(5100), 5300],
  ])('without a takeover: %s', async (reason, script, atMs) => {
    const { supervisor, steps, ...seen } = await play(script);
    expect(seen).toMatchObject({ passed: false, reason, atMs });
    expect([supervisor.resumed, steps]).toEqual([false, [{ index: 0, error: supervisor.error.message }, { index: 2 }]]);
  });

  test('if the command goes on to kill the new active', async () => {
    const script = async (arena) => {
      await failOver(100)(arena);
      await arena.pass(1000);
      await kill(arena, 'nn2');
    };
    const { supervisor, ...seen } = await play(script);
    expect(seen).toMatchObject({ passed: false, reason: 'in the end, every NameNode was down', atMs: 2800 });
    expect([supervisor.error.remedy, seen.command.allDown]).toEqual(['See the logs.', [{ fromMs: 1300 }]]);
  });

  test('at a limit that is shorter than a second', async () => {
    expect(await play(failOver(900), { limitMs: 500 })).toMatchObject({ passed: false, atMs: 800 });
  });

  test("by the command's exit code, and names a script with Windows line ends", async () => {
    const findCrlf = (output) => output.split(':')[0];
    const { reason } = await play(failOver(0, { exitCode: 2, stderr: 'kill.sh: syntax error' }), { findCrlf });
    expect(reason).toBe('the command exited with code 2; kill.sh has Windows line ends (CRLF)');
  });

  test('if the command timed out', async () => {
    const { reason, command } = await play(failOver(0, { exitCode: 137, timedOut: true }));
    expect([reason, command]).toMatchObject([expect.stringContaining('did not exit'), { exitCode: null }]);
  });
});

describe('with manual failover', () => {
  const manual = (script, promote) => play(script, { shape: MANUAL, promote });

  test('halab promotes the standby as soon as the command has killed the active', async () => {
    const { arena, ...seen } = await manual(change({ nn1: 'down' }), change({}, { 200: { nn2: 'active' } }));
    expect(seen).toMatchObject({ passed: true, atMs: 800, probes: [300], supervisor: { hasPromoted: true } });
    expect(seen.title).toBe('x; failover is manual, so halab ran haadmin to promote nn2');
    expect(arena.timeline.slice(0, 2)).toEqual([
      '300 failover is manual: promoting nn2 as an operator would',
      '300 waiting up to 5 s for a new active to acknowledge a write',
    ]);
  });

  test.each([
    [1, 300],
    [0, 1800],
  ])('a promotion without effect fails the round (exit code %i)', async (exitCode, atMs) => {
    const seen = await manual(change({ nn1: 'down' }), () => ({ exitCode }));
    expect(seen).toMatchObject({ passed: false, atMs, command: { exitCode: 0 } });
    expect(seen.reason).toBe('failover is manual, and the standby could not be promoted');
  });

  test.each([
    ['has promoted it', { nn1: 'standby', nn2: 'active' }, true, 650],
    ['has paused the active', { nn1: 'paused' }, false, 1300],
    ['has left an active that does not answer', { nn1: 'silent' }, false, 5300],
  ])('halab does not promote the standby if the command %s', async (_, roles, passed, atMs) => {
    const seen = await manual(change(roles, { 6000: { nn1: 'up' } }));
    expect(seen).toMatchObject({ passed, atMs, title: 'x', supervisor: { hasPromoted: false } });
  });
});

describe('background processes', () => {
  const KILLED = "kill the command's background processes";

  /** Leaves a process that ends after `forMs`, unless it is killed. */
  const leaving = (forMs, script) => async (arena, context) => {
    const endMs = arena.clock.nowMs() + forMs;
    await script(arena);
    return { hasBackgroundProcesses: () => !context.supervisor.commandSignal.aborted && arena.clock.nowMs() < endMs };
  };

  test.each([
    ['are awaited, also for longer than the limit', 8000, failOver(1000), 5000, 8650, false],
    ['are killed 15 s after the exit', Infinity, failOver(1000), 5000, 15_650, true],
    ['are left until the takeover if that is later', Infinity, failOver(17_200), 20_000, 18_150, true],
  ])('%s', async (_, forMs, script, limitMs, atMs, backgroundKilled) => {
    const { arena, ...seen } = await play(leaving(forMs, script), { limitMs });
    expect(seen).toMatchObject({ passed: true, atMs, probes: [], command: { backgroundKilled, durationMs: 0 } });
    expect(arena.said.filter((text) => text === KILLED).length).toBe(Number(backgroundKilled));
  });

  test('do not extend the limit without a takeover, and are killed before the restoration', async () => {
    const { arena, ...seen } = await play(leaving(Infinity, change({ nn2: 'down' })));
    expect(seen).toMatchObject({ passed: false, reason: 'nn1 stayed active', command: { backgroundKilled: true } });
    expect(arena.timeline.slice(1, 3)).toEqual([`5350 ${KILLED}`, '5350 start nn2']);
  });

  test('leave the new active only the limit to serve again after their end', async () => {
    const script = change({ nn1: 'standby', nn2: 'active' }, { 1000: { nn2: 'standby' } });
    expect(await play(leaving(3000, script))).toMatchObject({ passed: false, atMs: 8300 });
  });
});

describe('an interruption', () => {
  test('kills the command, whose exit code then does not count', async () => {
    const interruption = new AbortController();
    const script = async (arena, { supervisor }) => {
      await arena.pass(700);
      interruption.abort();
      expect(supervisor.commandSignal.aborted).toBe(true);
      return { exitCode: 137 };
    };
    const { arena, command, ...seen } = await play(script, { signal: interruption.signal });
    expect(seen).toMatchObject({ passed: 'the round was interrupted', atMs: 1000, reason: undefined });
    expect(command).toMatchObject({ exitCode: null, timedOut: false, durationMs: 700, output: '' });
    expect(arena.timeline).toEqual([]);
  });

  test('during the warm-up leaves nothing to restore or to report', async () => {
    const { arena, ...seen } = await play(undefined, { signal: AbortSignal.abort() });
    expect([seen.supervisor.hasBegun, seen.command, arena.probes]).toEqual([false, undefined, []]);
  });
});

describe('the report', () => {
  test('has the command, its output, and the states before it', async () => {
    const script = (arena) => arena.pass(200).then(() => failOver(0, { stdout: ' out', stderr: 'err\n' })(arena));
    expect((await play(script)).command).toStrictEqual({
      ...{ line: './kill.sh', host: 'm1', exitCode: 0, timedOut: false, durationMs: 200, output: 'out\nerr' },
      before: { nn1: 'active', nn2: 'standby' },
      effects: [{ role: 'nn1', effect: 'killed', by: 'command', atMs: 500, state: 'active' }],
      ...{ faults: [], faultsAtMs: [], allDown: [], backgroundKilled: false },
    });
  });

  test('keeps the end of a long output', async () => {
    const { output } = (await play(failOver(0, { stdout: `${'x'.repeat(20_000)}end` }))).command;
    expect([output.length, output.slice(-4)]).toEqual([8192, 'xend']);
  });

  test('lists as killed only what the command killed, and each role once', async () => {
    const script = async (arena) => {
      await kill(arena, 'nn1');
      await arena.start(await arena.resolve(['nn1', 'zkfc1']));
      arena.clock.after(1500, () => kill(arena, 'zk3'));
      return failOver(2000)(arena);
    };
    const { supervisor, command } = await play(script);
    expect([supervisor.killed, command.effects.at(-1)]).toMatchObject([['nn1'], { role: 'zk3', by: 'unknown' }]);
  });

  test('counts a NameNode that was down before among those that are down', async () => {
    const { command } = await play((arena) => kill(arena, 'nn1'), { shape: { roles: { nn2: 'down' } } });
    expect(command.allDown).toEqual([{ fromMs: 300 }]);
  });

  test('includes the roles of another nameservice, which are restored too', async () => {
    const script = (arena, { other }) => {
      other.set({ nn4: 'down' });
      return failOver(0)(arena);
    };
    const { command, other } = await play(script, { isFederated: true });
    expect(command.effects.slice(1)).toEqual([{ role: 'nn4', effect: 'exited', by: 'unknown', atMs: 650 }]);
    expect(other.said).toEqual(['[start nn4]']);
  });
});

describe('the edit log', () => {
  const inject = (arena, { supervisor }) => {
    const fault = cut('f1', arena.clock.wallMs());
    for (const phase of ['begun', 'ended']) supervisor.note({ kind: 'fault', phase, fault });
    supervisor.note({ kind: 'step', phase: 'begun' });
  };

  test.each([
    ['is not rolled if no JournalNode was affected', (arena) => kill(arena, 'nn2'), []],
    ['is rolled if a JournalNode was killed', (arena) => kill(arena, 'jn1'), ['hdfs: rollEdits']],
  ])('%s', async (_, script, calls) => {
    expect((await play(script)).arena.calls).toEqual(calls);
  });

  test('is rolled after a fault, for the JournalNodes that were in sync', async () => {
    const { arena, command } = await play(inject, { shape: { roles: { jn3: { inSync: false, txid: '1' } } } });
    expect(command).toMatchObject({ faults: ['link cut: jn3 ↔ zk3'], faultsAtMs: [300] });
    expect([arena.calls, arena.said.filter((text) => text.startsWith('warning'))]).toEqual([['hdfs: rollEdits'], []]);
  });
});
