/** Whether a round may begin in a given state, what it kills, and how long it waits. */
import { describe, expect, test } from 'vitest';
import { planRound } from '../../../src/drill/kill-active/precondition.js';
import { scripted } from './scripted-arena.js';
import { fencing, MANUAL, THREE_NAME_NODES } from './states.js';

const plan = (arena, target, { chance = 0, ...options } = {}) =>
  planRound(arena, { target, limitMs: 1000, say: arena.say, commandLine: (args) => `lab ${args}`, ...options }, chance);

const planIn = (shape, roles, target, options) =>
  scripted({ ...shape, roles }, (arena) => plan(arena, target, options));

const STANDALONE = { hosts: ['nn1 zkfc1 zk1', 'nn2 zkfc2', 'jn1'] };
const MANUAL_STANDALONE = { hosts: ['nn1 zk1', 'nn2', 'jn1'], automaticFailover: false };
const CANNOT_FENCE = { zkfc2: fencing(false) };
const NO_LOCK = { service: { lockHolder: undefined } };
const STARTING = { safeMode: true, safeModeReason: 'starting' };

describe('the plan', () => {
  test.each([
    ['active', 'nn2', {}],
    ['zkfc', 'zkfc2', {}],
    ['host', 'nn2 zkfc2 jn2 zk2', {}],
    ['zk-leader', 'zk2', {}],
    ['jn', 'jn1', { chance: 0.33 }],
    ['jn', 'jn2', { chance: 0.34 }],
    ['jn', 'jn3', { chance: 0.99 }],
  ])('of --target %s kills %s, if nn2 is active: %j', async (target, victims, options) => {
    expect(await planIn({}, { nn1: 'standby', nn2: 'active' }, target, options)).toMatchObject({
      ...{ target, victims: victims.split(' '), active: 'nn2', standby: 'nn1', promote: undefined },
      before: { active: 'nn2' },
    });
  });

  test.each([
    ['active', {}, 'nn2'],
    ['host', {}, 'nn2'],
    ['jn', {}, undefined],
    ['active', { nn2: { health: 'unhealthy' } }, 'nn3'],
    ['active', { nn2: 'observer' }, 'nn3'],
  ])('with manual failover, --target %s and %j promotes %s', async (target, roles, promote) => {
    const shape = { ...MANUAL, hosts: [...MANUAL.hosts, 'nn3'] };
    expect((await planIn(shape, roles, target)).promote).toBe(promote);
  });

  test.each(['down', { inSync: false }, { formatted: false }])('spares a JournalNode that is %j', async (jn1) => {
    const shape = { hosts: ['nn1 jn1 jn2', 'nn2 jn3 jn4 jn5'], automaticFailover: false };
    expect((await planIn(shape, { jn1 }, 'jn')).victims).toEqual(['jn2']);
  });
});

test.each([
  ['jn', 'there is no standby', {}, { nn2: 'down' }, 'jn1'],
  ['jn', 'the standby is starting', {}, { nn2: STARTING }, 'jn1'],
  ['jn', 'ZooKeeper has no quorum', {}, { zk1: 'down', zk2: 'looking', zk3: 'down' }, 'jn1'],
  ['zk-leader', 'there is no standby', {}, { nn2: 'down' }, 'zk2'],
  ['zk-leader', 'ZooKeeper is standalone', STANDALONE, { zk1: 'standalone' }, 'zk1'],
  ['zkfc', 'fencing always fails', {}, CANNOT_FENCE, 'zkfc1'],
  ['active', 'the active has lost the lock with its ZKFC', {}, { zkfc1: 'down', ...NO_LOCK }, 'nn1'],
  ['active', 'a third NameNode is down', THREE_NAME_NODES, { nn3: 'down' }, 'nn1'],
  ['active', 'both quorums lack a member', {}, { jn3: 'down', zk3: 'looking' }, 'nn1'],
  ['active', 'too few JournalNodes answer the probe', {}, { jn2: 'silent', jn3: 'silent' }, 'nn1'],
  ['host', 'some of its roles are down', {}, { jn1: 'down', zk1: 'down' }, 'nn1 zkfc1'],
  ['host', 'another JournalNode is out of sync', {}, { jn3: { inSync: false } }, 'nn1 zkfc1 jn1 zk1'],
  ['host', 'it has the only ZooKeeper server, but failover is manual', MANUAL_STANDALONE, {}, 'nn1 zk1'],
])('--target %s may begin although %s', async (target, _, shape, roles, victims) => {
  expect((await planIn(shape, roles, target)).victims).toEqual(victims.split(' '));
});

describe('a refusal', () => {
  const run = (command) => `\n  Run \`lab ${command}\`, then try again.`;
  const [OTHER_TARGET, RETRY] = ['Choose another --target.', ' Then try again, or raise --timeout.'];
  const lost = (id, quorum, why) => `killing ${id} would leave no ${quorum} quorum.\n  ${why}.`;
  const late = (why) => `after 1 s of waiting, ${why}`;

  test.each([
    ['zkfc', 'failover is manual, so there is no ZKFC', MANUAL, {}, 'Omit --target to kill the active NameNode.'],
    ['zk-leader', 'the ZooKeeper leader is not running.', MANUAL, {}, OTHER_TARGET],
    ['zkfc', "the active NameNode's ZKFC is not running.", { hosts: ['nn1', 'nn2 zkfc2'] }, {}, OTHER_TARGET],
    ['jn', lost('jn1', 'JournalNode', '0 of 1 would remain'), STANDALONE, { zk1: 'standalone' }, OTHER_TARGET],
    ['host', lost('zk1', 'ZooKeeper', '0 of 1 would remain'), STANDALONE, { zk1: 'standalone' }, OTHER_TARGET],
    [
      'host',
      lost('jn1, jn2', 'JournalNode', '1 of 3 would remain'),
      { ...MANUAL, hosts: ['nn1 jn1 jn2', 'nn2 jn3'] },
      {},
      OTHER_TARGET,
    ],
    [
      'jn',
      lost('jn1', 'JournalNode', 'jn3 is down'),
      {},
      { jn3: 'down', nn2: 'down' },
      `Start jn3.${run('start jn3')}`,
    ],
    ['zk-leader', lost('zk2', 'ZooKeeper', 'zk3 is down'), {}, { zk3: 'down' }, `Start zk3.${run('start zk3')}`],
    [
      'host',
      late(lost('zk1', 'ZooKeeper', 'zk3 is looking for a leader')),
      {},
      { zk3: 'looking' },
      `Wait for the leader election.${RETRY}`,
    ],
    ['jn', late('no active NameNode answers.'), {}, { nn1: 'silent' }, `Wait for its answer.${RETRY}`],
    ['host', late('no active NameNode answers.'), {}, { nn1: 'silent' }, `Wait for its answer.${RETRY}`],
    ['active', late('no standby NameNode answers.'), {}, { nn2: 'silent' }, `Wait for its answer.${RETRY}`],
  ])('of --target %s says: %j', (target, reason, shape, roles, remedy) =>
    expect(planIn(shape, roles, target)).rejects.toMatchObject({
      code: 'NOT_READY',
      message: `nothing was killed: ${reason}`,
      remedy,
    }),
  );

  const aborted = { answers: false, state: 'dead', exit: { code: 1, summary: 'its disk is full' } };
  test.each([
    ['jn', 'nn1 is in safe mode.\n  Safe mode was turned on manually on nn1.', { nn1: 'safe-mode' }],
    ['jn', 'nn1, nn2 are active at the same time.', { nn2: 'active' }],
    ['jn', late('nn1 is active without the lock.\n  The lock is free.'), NO_LOCK],
    ['active', 'zkfc2 cannot fence nn1', CANNOT_FENCE],
    ['zkfc', 'no standby (nn2 is down).\n  nn2 is not running.', { nn2: 'down' }],
    ['zk-leader', 'no ZooKeeper quorum', { zk1: 'down', zk2: 'looking', zk3: 'down' }],
    ['active', 'zkfc2 is down.', { nn2: STARTING, zkfc2: 'down' }],
    ['active', 'zkfc2 is down.\n  zkfc2 aborted: its disk is full.', { zkfc2: aborted }],
  ])('of --target %s gives the finding of `check`: %j', (target, reason, roles) =>
    expect(planIn({}, roles, target)).rejects.toThrow(`nothing was killed: ${reason}`),
  );

  test('names the root cause of a finding', async () => {
    const roles = { nn1: aborted, nn2: 'down' };
    const { message } = await planIn({}, roles, 'active').catch((error) => error);
    expect(message).toMatch(
      /^nothing was killed: no NameNode is active \(.*\)\.\n {2}nn1 aborted: its disk is full\.$/,
    );
  });

  test('comes at once if one of the obstacles needs a repair, and names that one', () =>
    scripted({ roles: { nn1: 'safe-mode', nn2: STARTING } }, async (arena) => {
      await expect(plan(arena, 'active')).rejects.toThrow('nothing was killed: nn1 is in safe mode.');
      expect([arena.probes, arena.timeline]).toEqual([[0], []]);
    }));
});

describe('waiting', () => {
  test.each([
    ['nn3 is initializing', { nn3: 'initializing' }],
    ['nn3 is in safe mode', { nn3: STARTING }],
    ['zkfc3 is not in the election', { zkfc3: { inElection: false } }],
    ['too few DataNodes (dn1 is not registered with nn3)', { dn1: { liveAt: ['nn1', 'nn2'] } }],
  ])('lasts while a third NameNode could win the election unprepared: %s', (reason, roles) => {
    const ready = { nn3: 'up', zkfc3: 'up', dn1: { liveAt: ['nn1', 'nn2', 'nn3'] } };
    return scripted({ hosts: [...THREE_NAME_NODES.hosts, 'dn1'], roles: { ...ready, ...roles } }, async (arena) => {
      arena.setAfter(400, ready);
      await plan(arena, 'active');
      expect([arena.said, arena.probes.at(-1)]).toEqual([[expect.stringContaining(`waiting: ${reason}.`)], 500]);
    });
  });

  test('reports each reason once', () =>
    scripted({ roles: { nn2: 'silent' } }, async (arena) => {
      arena.setAfter(400, { nn2: STARTING });
      arena.setAfter(900, { nn2: 'up' });
      await plan(arena, 'active');
      expect(arena.timeline).toEqual([
        '0 waiting: no standby NameNode answers. Wait for its answer.',
        '500 waiting: nn2 is in safe mode. nn2 is starting up. Wait for nn2 to read the shared edits.',
      ]);
    }));

  test('ends with an interruption', () =>
    expect(planIn({}, {}, 'active', { signal: AbortSignal.abort('Ctrl-C') })).rejects.toBe('Ctrl-C'));
});
