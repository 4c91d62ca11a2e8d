/** What the names mean: fixed ones by the map alone, moving ones by how the cluster looks. */
import { describe, expect, test } from 'vitest';
import { hasCode } from '../../src/base/errors.js';
import type { ClusterState } from '../../src/observe/cluster-state.js';
import {
  MOVING_TARGETS,
  movingTarget,
  possibleRoles,
  resolveParties,
  resolveRoles,
} from '../../src/observe/targets.js';
import { sampleMap, sampleState } from './sample.js';

const settled = sampleState({
  zk1: { mode: 'follower' },
  zk2: { mode: 'leader' },
  zk3: { mode: 'follower' },
  nn1: { haState: 'STANDBY' },
  nn2: { haState: 'ACTIVE' },
});
const never = (): Promise<ClusterState> => Promise.reject(new Error('looked, though no name moves'));
const codeOf = (work: Promise<unknown>): Promise<unknown> =>
  work.then(
    () => 'resolved',
    (error: unknown) => (hasCode(error, 'UNKNOWN_TARGET', 'NO_SUCH_ROLE_NOW') ? error.code : error),
  );
const ids = async (names: readonly string[], state: ClusterState = settled): Promise<readonly string[]> =>
  (await resolveRoles(sampleMap, names, async () => state)).map((role) => role.id);

describe('roles', () => {
  test.each([
    [['nn1'], ['nn1']],
    [['M3'], ['zk3', 'jn3']],
    [['zkfc'], ['zkfc1', 'zkfc2']],
    [
      ['nn2', 'nn1', 'nn2'],
      ['nn1', 'nn2'],
    ],
  ])('%j needs no look', async (names, expected) => {
    const found = await resolveRoles(sampleMap, names, never);
    expect(found.map((role) => role.id)).toEqual(expected);
  });

  test('all of them', async () => {
    expect(await resolveRoles(sampleMap, ['all'], never)).toHaveLength(10);
  });

  test.each([
    ['active', ['nn2']],
    ['standby', ['nn1']],
    ['active-zkfc', ['zkfc2']],
    ['standby-zkfc', ['zkfc1']],
    ['active-host', ['zk2', 'jn2', 'nn2', 'zkfc2']],
    ['standby-host', ['zk1', 'jn1', 'nn1', 'zkfc1']],
    ['zk-leader', ['zk2']],
    ['zk-follower', ['zk1']],
    ['zk:minority', ['zk1']],
    ['zk:majority', ['zk1', 'zk3']],
    ['jn:minority', ['jn1']],
    ['jn:majority', ['jn1', 'jn2']],
  ])('%s', async (name, expected) => {
    expect(await ids([name])).toEqual(expected);
  });

  test('of several nameservices each has an active of its own', async () => {
    const ofOne = <T extends { nameNodeId?: string; kind: string }>(role: T): T =>
      role.kind === 'namenode' || role.kind === 'zkfc' ? { ...role, nameservices: ['ns1'] } : role;
    const hosts = sampleMap.hosts.map((host) => ({ ...host, roles: host.roles.map(ofOne) }));
    const map = { ...sampleMap, nameservice: 'ns1', others: [{ ...sampleMap, nameservice: 'ns2' }], hosts };
    const state = { ...settled, hosts: settled.hosts.map((host) => ({ ...host, roles: host.roles.map(ofOne) })) };
    const found = async (name: string): Promise<readonly string[]> =>
      (await resolveRoles(map, [name], async () => state)).map(({ id }) => id);
    expect([await found('ns1.active'), await found('zk-leader')]).toEqual([['nn2'], ['zk2']]);
    await expect(found('ns2.active')).rejects.toThrow('no NameNode is active');
    await expect(found('active')).rejects.toMatchObject({
      message: 'active is ambiguous: the lab has the nameservices ns1, ns2',
      remedy: 'Specify ns1.active or ns2.active.',
    });
  });

  test('one look for many names', async () => {
    let looks = 0;
    await resolveRoles(sampleMap, ['active', 'zk-leader', 'jn1'], async () => {
      looks++;
      return settled;
    });
    expect(looks).toBe(1);
  });

  test('a second, longer look where nobody is meant and somebody has not answered', async () => {
    const looks: number[] = [];
    const slow = async (timeoutMs: number): Promise<ClusterState> => {
      looks.push(timeoutMs);
      return looks.length === 1 ? sampleState({ nn1: { haState: 'STANDBY' } }) : settled;
    };
    const [active] = await resolveRoles(sampleMap, ['active'], slow);
    expect(active?.id).toBe('nn2');
    expect(looks).toHaveLength(2);
    expect(looks[1]).toBeGreaterThan(looks[0]!);
  });

  test('an observer of the ensemble has no vote', () => {
    const state = sampleState({ zk1: { mode: 'observer' }, zk2: { mode: 'leader' }, zk3: { mode: 'follower' } });
    expect(movingTarget(sampleMap, state, 'zk:majority')).toEqual(['zk3']);
    expect(() => movingTarget(sampleMap, state, 'zk:minority')).toThrow('a group of 2 has no minority');
  });

  test('nobody, and nothing of that name', async () => {
    const unsettled = sampleState({});
    for (const name of ['active', 'standby-zkfc', 'active-host', 'zk-leader', 'zk-follower'])
      expect(await codeOf(ids([name], unsettled)), name).toBe('NO_SUCH_ROLE_NOW');
    for (const name of ['nn3', '', '*', 'jn:all', 'client-1'])
      expect(await codeOf(resolveRoles(sampleMap, ['active', name], never)), name).toBe('UNKNOWN_TARGET');
  });
});

describe('parties of a fault', () => {
  test.each([
    [['m1'], ['m1']],
    [['M1'], ['m1']],
    [['*'], ['*']],
    [
      ['client-1', 'nn1'],
      ['client-1', 'nn1'],
    ],
    [['namenode'], ['nn1', 'nn2']],
  ])('%j needs no look', async (names, expected) => {
    expect(await resolveParties(sampleMap, names, never)).toEqual(expected);
  });

  test.each([
    ['active', ['nn2']],
    ['active-host', ['m2']],
    ['standby-host', ['m1']],
    ['jn:majority', ['jn1', 'jn2']],
  ])('%s', async (name, expected) => {
    expect(await resolveParties(sampleMap, [name], async () => settled)).toEqual(expected);
  });

  test('nothing of that name', async () => {
    expect(await codeOf(resolveParties(sampleMap, ['m4'], never))).toBe('UNKNOWN_TARGET');
    expect(await codeOf(resolveParties(sampleMap, ['client-'], never))).toBe('UNKNOWN_TARGET');
  });
});

test.each([...MOVING_TARGETS, 'm3', 'zkfc', 'nn1'])(
  '%s can mean each role that it means in some state',
  async (name) => {
    const states = [1, 2, 3].flatMap((leader) =>
      [1, 2].map((active) =>
        sampleState({
          ...Object.fromEntries([1, 2, 3].map((sid) => [`zk${sid}`, { mode: sid === leader ? 'leader' : 'follower' }])),
          [`nn${active}`]: { haState: 'ACTIVE' },
          [`nn${3 - active}`]: { haState: 'STANDBY' },
        }),
      ),
    );
    const meant = (await Promise.all(states.map((state) => ids([name], state)))).flat();
    const possible = possibleRoles(sampleMap, name).map(({ id }) => id);
    const kinds = (all: string[]) => new Set(all.map((id) => id.slice(0, -1)));
    expect(possible).toEqual(expect.arrayContaining(meant));
    expect(kinds(possible)).toEqual(kinds(meant));
  },
);
