/** The results, errors and progress of rounds, with the real runner and writers, and stand-ins for the NameNodes. */
import { describe, expect, test } from 'vitest';
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { lossCauseOf } from '../../../src/bugs/lost-writes.js';
import { runKillRounds } from '../../../src/drill/kill-active/rounds.js';
import { scripted } from './scripted-arena.js';

const HOSTS = ['nn1 zkfc1', 'nn2 zkfc2', 'jn1 jn2 jn3'];
const SEE_LOGS = 'See `lab check` and `lab logs`.';

function takeOver(arena, id) {
  arena.set({ [id]: 'active' });
  arena.emit(id, { type: 'BecameActive', txid: 1n });
}

/**
 * By default, the other NameNode takes over 200 ms after a kill. `atKill` and `prepare` receive the arena. A rejection
 * is returned as `refusal`.
 */
const play = ({ prepare, atKill, takesOver = true, shape, ...options } = {}) =>
  scripted({ hosts: HOSTS, ...shape }, async (arena) => {
    arena.after.kill = ([{ id }]) => {
      if (takesOver) arena.clock.after(200, () => takeOver(arena, id === 'nn1' ? 'nn2' : 'nn1'));
      atKill?.(arena);
    };
    prepare?.(arena);
    const outcome = await runKillRounds(arena, {
      ...{ target: 'active', rounds: 1, limitMs: 1000, profile: 'fast', source: 'conf', repeat: 'again', user: 'hdfs' },
      ...{ commandLine: (args) => `lab ${args}`, say: arena.say, ...options },
    }).catch((refusal) => ({ refusal }));
    return { ...outcome, ...outcome.rounds?.at(-1), error: outcome.error, arena };
  });

const failure = (code, message, remedy = SEE_LOGS) => ({ code, message, remedy });

describe('a round that passes', () => {
  test('has its result, reports its progress, is recorded, and removes its directory', async () => {
    const recorded = [];
    const openRecording = async (meta) => ({
      id: `${meta.mode} ${meta.source} ${meta.repeat}`,
      append: ({ kind }) => kind === 'verdict' && recorded.push(kind),
      finish: ({ verdict }) => recorded.push(verdict),
      close: () => recorded.push('closed'),
    });
    const { arena, run, result, ...seen } = await play({ openRecording });
    expect(seen).toMatchObject({ passed: true, error: undefined, warnings: [] });
    expect(result).toStrictEqual({
      outages: [expect.objectContaining({ durationMs: result.outageMs, cause: 'nn1 killed' })],
      ...{ fault: 'active', killed: ['nn1'], from: 'nn1', to: 'nn2', failedOver: true, manual: false, passed: true },
      ...{ outageMs: expect.closeTo(250, -2.4), outageOpen: false, zooKeeperOutageMs: 0, zooKeeperOutageOpen: false },
      ...{ acknowledged: run.client.acknowledged, hdfsAcknowledged: run.client.acknowledged },
      ...{ times: run.failovers[0].times, readBack: true, missing: [], conflicts: [] },
    });
    expect([run.id, recorded]).toEqual(['sim conf again', ['verdict', 'passed', 'closed']]);
    expect(arena.said.filter((text) => !text.startsWith('['))).toEqual([
      'start writing',
      'kill nn1',
      'waiting up to 1 s for a new active to acknowledge a write',
      'start nn1',
    ]);
    expect(arena.calls).toEqual([expect.stringMatching(/^hdfs: delete -r \/halab-kill-active-\w+$/)]);
  });

  test('reports the first failure to fence, what left the lab, and what it could not show', async () => {
    const clientProblems = [{ nameservice: 'ns', summary: 'no proxy provider is set' }];
    const { arena, result, warnings } = await play({
      shape: { roles: { service: { clientProblems } } },
      prepare: ({ map }) => Object.assign(mappedRoles(map).at(-1), { runtime: { version: '3.3.6' } }),
      atKill(arena) {
        arena.emit('zkfc2', { type: 'OutsideCommand', command: 'ssh db1', outcome: 'refused' });
        for (const reason of ['first', 'second']) arena.emit('zkfc2', { type: 'FencingFailed', target: 'nn1', reason });
      },
    });
    expect(arena.said.filter((text) => text.includes('fence'))).toEqual(['zkfc2 could not fence nn1']);
    expect(result.outside).toEqual([{ command: 'ssh db1', outcome: 'refused', count: 1 }]);
    expect(result.notChecked).toContainEqual(expect.objectContaining({ text: 'AcknowledgedOnMajority' }));
    expect(warnings).toEqual([
      "clients with these files cannot connect to ns: no proxy provider is set. This test's writer does not use them.",
    ]);
  });

  test('ends with the last of its failovers', async () => {
    const atKill = (arena) => {
      arena.after.start = () => {
        arena.set({ nn2: 'down' });
        arena.emit('lab', { type: 'RoleKilled', target: 'nn2' });
        takeOver(arena, 'nn1');
      };
    };
    expect((await play({ atKill })).result).toMatchObject({ passed: true, from: 'nn1', to: 'nn1', failedOver: false });
  });
});

describe('a round fails, and no further one follows', () => {
  const hang = (arena) => Object.assign(arena, { hangs: true });
  const exitWith = (exitCode) => (arena) => {
    arena.command = async () => ({ exitCode, stdout: '', stderr: 'refused' });
  };
  const cannotStart = (arena) => {
    arena.start = () => Promise.reject(new Error('the port is in use'));
  };
  const command = { line: 'x', on: 'active' };

  test.each([
    ['NO_TAKEOVER', 'no other NameNode acknowledged a write within 1 s', { takesOver: false }],
    [
      'NO_TAKEOVER',
      'no NameNode acknowledged a write within 1 s',
      {
        ...{ target: 'jn', takesOver: false },
        atKill: (arena) => hang(arena).clock.after(5100, () => Object.assign(arena, { hangs: false })),
      },
    ],
    [
      'NOT_READY',
      expect.stringMatching(/^expected that BecameActive .*within 1 s: \w/),
      { takesOver: false, atKill: (arena) => arena.set({ nn2: 'active' }) },
    ],
    ['NOT_READY', 'the port is in use', { prepare: cannotStart }],
    [
      'NOT_READY',
      expect.stringMatching(/-transitionToActive .* exited with code 255 .*: refused$/),
      { shape: { automaticFailover: false }, takesOver: false, prepare: exitWith(255) },
    ],
    [
      'NO_TAKEOVER',
      expect.stringMatching(/^no other NameNode was left to take over: the command /),
      {
        ...{ command, limitMs: 3000 },
        prepare(arena) {
          arena.after.start = () => takeOver(arena, 'nn2');
          arena.command = async () => {
            arena.set({ nn1: 'down', nn2: 'down' });
            return { exitCode: 0, stdout: '', stderr: '' };
          };
        },
      },
    ],
  ])('with %s (%#)', async (code, message, options) => {
    const prepare = (arena) => {
      // Without an active, the restoration would wait for a minute.
      arena.after.start = () => arena.state.active ?? takeOver(arena, 'nn2');
      options.prepare?.(arena);
    };
    expect(await play({ ...options, rounds: 2, prepare })).toMatchObject({
      passed: false,
      rounds: [{ result: { passed: false } }],
      error: failure(code, message),
    });
  });

  test("with the restoration's error, even if the command failed too", async () => {
    const prepare = (arena) => {
      cannotStart(arena);
      arena.command = async () => {
        await arena.kill(await arena.resolve(['nn1']));
        return { exitCode: 3, stdout: '', stderr: '' };
      };
    };
    expect(await play({ command, prepare })).toMatchObject({
      error: failure('NOT_READY', 'the port is in use'),
      result: { passed: false, readBack: false, killed: ['nn1'], command: { exitCode: 3, host: 'm1' } },
    });
  });

  test('with an open outage and no read-back if no NameNode is active in the end', async () => {
    const { result } = await play({ takesOver: false, atKill: (arena) => hang(arena).set({ nn2: 'down' }) });
    expect(result).toMatchObject({ passed: false, outageOpen: true, readBack: false, to: 'nn1', failedOver: false });
  });
});

test('a lost write fails the run, but the next round follows after a pause', async () => {
  const atKill = (arena) => {
    arena.written.delete('w0-0');
    arena.after.kill = () => takeOver(arena, 'nn1');
  };
  const prepare = (arena) => Object.assign(arena.client('client-check').random, { unit: () => 0.5 });
  const { arena, rounds, ...seen } = await play({ rounds: 2, atKill, prepare });
  expect(seen).toMatchObject({ passed: false, error: undefined });
  expect(rounds.map(({ result }) => result)).toMatchObject([
    { passed: false, missing: [expect.stringMatching(/w0-0 was acknowledged by nn1 but is missing$/)] },
    { passed: true, from: 'nn2', to: 'nn1' },
  ]);
  const [first, second] = arena.timeline.filter((line) => line.endsWith('start writing'));
  expect([first, second]).toEqual(['0 round 1/2: start writing', expect.stringContaining(' round 2/2: ')]);
  const beganMs = Number.parseInt(second, 10);
  expect(arena.probes.filter((atMs) => atMs <= beganMs).slice(-2)).toEqual([beganMs - 2500, beganMs]);
});

describe("Apache's active answers repeated calls while its journal is stalled", () => {
  /** The journal stalls at the kill. `end` follows after 15 s, and the stall ends with it. */
  const stall = (end, options) =>
    play({
      ...{ target: 'jn', takesOver: false, limitMs: 30_000, lossCauseOf, ...options },
      prepare({ map }) {
        for (const role of mappedRoles(map)) role.runtime = { version: '3.3.6' };
      },
      atKill(arena) {
        arena.unsynced = new Set();
        arena.clock.after(15_000, () => {
          end(arena);
          arena.unsynced = undefined;
        });
      },
    });
  const sync = ({ unsynced, written }) => {
    for (const name of unsynced) written.add(name);
  };
  const abort = (arena) => {
    arena.set({ nn1: 'down' });
    takeOver(arena, 'nn2');
  };

  test('if it aborts, the round fails with the whole outage and the known bug', async () => {
    const { result, run } = await stall(abort);
    expect(result).toMatchObject({ passed: false, outageOpen: false, lossCause: { writes: run.client.lostCount } });
    expect(result.outageMs).toBeGreaterThan(15_000);
    expect(result.lossCause.exposed).toContain('after 2.0 s');
  });

  test('if the journal returns, service resumes only then, and no bug is named', async () => {
    const { result, run } = await stall(sync);
    expect([result.passed, result.lossCause]).toEqual([true, undefined]);
    expect(result.outageMs).toBeGreaterThan(15_000);
    expect(run.steps[1].begunMs).toBeGreaterThan(15_000);
    expect(run.client.uncounted).toMatchObject([{ lost: 0, repeated: 12 }]);
  });

  test('the serve phase of a new active lasts until a write is durable', async () => {
    const { result } = await stall(sync, { target: 'active', takesOver: true });
    expect(result.times.phases.serve).toBeGreaterThan(14_000);
  });
});

test('an outage stays open if the writes after the failover are lost', async () => {
  const atKill = (arena) => {
    arena.written.add = () => arena.written;
  };
  const { result, run } = await play({ atKill });
  expect(result).toMatchObject({ passed: false, outageOpen: true });
  expect(run.failovers).toMatchObject([{ writeAcknowledged: false }]);
});

describe('nothing is killed', () => {
  const soon = (roles) => ({ prepare: (arena) => arena.setAfter(50, roles) });

  test.each([
    [{ code: 'BAD_CONFIG' }, { shape: { hosts: ['nn1 zkfc1', 'jn1 jn2 jn3'] } }],
    [
      failure('NOT_READY', expect.stringMatching(/^nothing was killed: no standby/), expect.stringContaining('start')),
      soon({ nn2: 'down' }),
    ],
    [
      failure('NOT_READY', 'nothing was killed: nn2 became active during the first writes'),
      soon({ nn1: 'standby', nn2: 'active' }),
    ],
    [
      failure('NOT_READY', 'nothing was killed: timed out after 60 s waiting for the first writes'),
      { prepare: (arena) => Object.assign(arena, { hangs: true }) },
    ],
  ])('if the round cannot begin, also after its first writes (%#)', async (error, options) => {
    const { refusal, arena } = await play(options);
    expect(refusal).toMatchObject(error);
    expect(arena.said).not.toContain('[kill nn1]');
  });
});

describe('a second round that cannot begin', () => {
  /** Calls `change` with the arena when the first round has been recorded. */
  function playTwo(change, options) {
    let arena = null;
    const openRecording = async () => ({ append() {}, finish() {}, close: () => change(arena) });
    const prepare = (given) => {
      arena = given;
    };
    return play({ rounds: 2, openRecording, prepare, ...options });
  }

  test('ends the run with its own remedy, and keeps the first round', async () => {
    const { error, ...seen } = await playTwo((arena) => arena.set({ nn1: 'down' }));
    expect(seen).toMatchObject({ passed: false, rounds: [{ result: { passed: true } }] });
    expect(error).toMatchObject({ code: 'NOT_READY', remedy: expect.stringContaining('`lab start nn1`') });
    expect(error.message).toBe(`round 2/2: ${error.cause.message}`);
  });

  test('does not hide an unexpected error', async () => {
    const bug = new TypeError('a bug');
    const { refusal } = await playTwo((arena) => Object.assign(arena, { observe: () => Promise.reject(bug) }));
    expect(refusal).toBe(bug);
  });

  test('after an interruption in the pause, reports the first round', async () => {
    const [interruption, reported] = [new AbortController(), []];
    const { refusal } = await playTwo(({ clock }) => clock.after(1, () => interruption.abort('Ctrl-C')), {
      signal: interruption.signal,
      onInterrupted: (rounds) => reported.push(rounds),
    });
    const error = { code: 'NOT_READY', message: 'interrupted after 1 of 2 rounds' };
    expect([refusal, reported]).toMatchObject(['Ctrl-C', [{ passed: false, rounds: [{}], error }]]);
  });
});

test.each([
  ['before the takeover is not reported', 100, []],
  ['after the takeover is reported with its verdict', 1500, [true]],
])('a round that is interrupted %s', async (_, afterMs, expected) => {
  const [interruption, reported] = [new AbortController(), []];
  const { refusal } = await play({
    signal: interruption.signal,
    atKill: ({ clock }) => clock.after(afterMs, () => interruption.abort('Ctrl-C')),
    onInterrupted: ({ rounds }) => reported.push(rounds[0]?.result.passed),
  });
  expect([refusal, reported]).toEqual(['Ctrl-C', expected]);
});
