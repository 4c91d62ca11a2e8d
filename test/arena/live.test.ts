/**
 * The live arena over a lab of plain processes: each verb, what an observer sees of it, and that all is mended. Of the
 * JournalNodes only jn3 is ever broken: one that was away is written to again only from the next segment on, and a
 * NameNode that cannot write to two ends itself.
 */
import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { Arena, LogLine, RoleEnded } from '../../src/arena/arena.js';
import { openLiveArena } from '../../src/arena/live.js';
import type { StampedEvent } from '../../src/base/events.js';
import { hasCode } from '../../src/base/errors.js';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { openLab } from '../../src/cluster/lab.js';
import type { Lab } from '../../src/cluster/plan/plan.js';
import { waitFor } from '../../src/cluster/process/ready.js';
import { isSettled, rolesOf, type ClusterState } from '../../src/observe/cluster-state.js';
import { LabFixture, masters } from '../cluster/lab-fixture.js';

const fixture = new LabFixture();
let lab: Lab;
let arena: Arena;
let leave: () => void;
const events: StampedEvent[] = [];
const ends: RoleEnded[] = [];
const logs: LogLine[] = [];

beforeAll(async () => {
  const { code, err } = await fixture.halab('up', masters);
  expect(code, err).toBe(0);
  lab = openLab({ dir: fixture.dir, name: undefined });
  arena = await openLiveArena(lab);
  leave = arena.listen({
    onEvent: (event) => events.push(event),
    onEnd: (end) => ends.push(end),
    onLog: (line) => logs.push(line),
  });
});

afterEach(async () => {
  // As often as it takes: an old active may end itself only when it hears again that it is not the one any more.
  await until('the lab to be whole', async () => {
    await arena.heal();
    const state = await arena.observe();
    return isSettled(state) && rolesOf(state).every((role) => role.answers);
  });
  events.length = ends.length = logs.length = 0;
});

afterAll(async () => {
  leave();
  await arena.close();
  await fixture.end();
});

function until(what: string, holds: (state: ClusterState) => boolean | Promise<boolean>): Promise<ClusterState> {
  return waitFor(lab, { what, limitMs: 90_000, pollMs: 200 }, async () => {
    const state = await arena.observe();
    return (await holds(state)) ? state : undefined;
  });
}
const happened = (what: string, holds: () => boolean): Promise<true> =>
  waitFor(lab, { what, limitMs: 90_000 }, async () => (holds() ? true : undefined));
const seen = (state: ClusterState, id: string) => rolesOf(state).find((role) => role.id === id)!;
const role = (id: string) => mappedRoles(arena.map).find((each) => each.id === id)!;
const other = (nameNode: string | undefined): string => (nameNode === 'nn1' ? 'nn2' : 'nn1');

test('what it is made of', async () => {
  expect(arena.kind).toBe('live');
  expect(arena.map).toMatchObject({ name: lab.plan.name, nameservice: 'hdfs-cluster', automaticFailover: true });
  // The profile is part of it.
  expect(arena.conf.getTimeMs('ha.zookeeper.session-timeout.ms')).toBeLessThan(10_000);
  expect(arena.client('client-1')).toBe(arena.client('client-1'));
  expect(Math.abs(arena.clock.wallMs() - Date.now())).toBeLessThan(1000);
  const { active } = await arena.observe();
  expect((await arena.resolve(['active', 'zk1'])).map(({ id }) => id)).toEqual(['zk1', active]);
  expect(await arena.parties(['active-host', '*'])).toEqual([role(active!).host, '*']);
  await expect(arena.resolve(['nn9'])).rejects.toMatchObject({ code: 'UNKNOWN_TARGET' });
});

describe('processes', () => {
  test('killed: another takes over; healed: it is back', async () => {
    const { active } = await arena.observe();
    await arena.kill(await arena.resolve(['active']));
    expect(seen(await arena.observe(), active!).answers).toBe(false);
    const after = await until('the other to take over', (state) => state.active === other(active));
    expect(after.lockHolder?.id).toBe(other(active));
    await happened('its end to be told', () => ends.length > 0);
    expect(ends).toEqual([{ role: active, how: 'kill', code: 137, reason: 'killed' }]);
    for (const type of ['RoleKilled', 'LockCreated', 'BecameActive'])
      await happened(`${type} to be told`, () => events.some((event) => event.type === type));
    await arena.heal();
    expect(seen(await arena.observe(), active!).answers).toBe(true);
  });

  test('paused and resumed', async () => {
    const [zkfc] = await arena.resolve(['standby-zkfc']);
    await arena.pause([zkfc!]);
    expect(seen(await arena.observe(), zkfc!.id)).toMatchObject({ answers: false, detail: 'stopped by SIGSTOP' });
    await arena.resume([zkfc!]);
    expect(seen(await arena.observe(), zkfc!.id).answers).toBe(true);
    await arena.pause([zkfc!]);
    await arena.heal();
    expect(seen(await arena.observe(), zkfc!.id).answers).toBe(true);
    await happened('both to be told', () => events.filter(({ type }) => type === 'RoleResumed').length === 2);
    expect(ends).toEqual([]);
  });

  test('stopped in order stays stopped', async () => {
    await arena.stop([role('jn3')]);
    await arena.heal();
    expect(seen(await arena.observe(), 'jn3')).toMatchObject({ answers: false, detail: 'not running' });
    await happened('its end to be told', () => ends.length > 0);
    expect(ends).toEqual([{ role: 'jn3', how: 'exit', code: 0, reason: 'stopped' }]);
    await arena.start([role('jn3'), role('jn1')]);
    expect(seen(await arena.observe(), 'jn3').answers).toBe(true);
  });

  // The active is fenced a moment later, which is not what it died of.
  test.each(['zk3', 'active'])('%s just vanishes', async (target) => {
    const { id } = (await arena.resolve([target]))[0]!;
    const pid = Number(readFileSync(`${lab.dir}/pids/${id}.pid`, 'utf8'));
    process.kill(pid, 'SIGKILL');
    await happened('its end to be told', () => ends.length > 0);
    expect(ends).toEqual([{ role: id, how: 'crash', code: 1, reason: `process ${pid} no longer exists` }]);
  });

  test('those that do not run cannot be killed', async () => {
    await arena.kill([role('zk1')]);
    await expect(arena.kill([role('zk1')])).rejects.toMatchObject({ code: 'NOT_RUNNING' });
  });
});

describe('sessions', () => {
  test("of the active's ZKFC: it loses the lock, and somebody is active again", async () => {
    const before = await arena.observe();
    const [zkfc] = await arena.resolve(['active-zkfc']);
    await arena.expireSession(zkfc!);
    await happened('the ZKFC to hear of it', () =>
      events.some(
        (event) => event.role === zkfc!.id && event.type === 'ZooKeeperSessionChanged' && event.to === 'expired',
      ),
    );
    const after = await until(
      'another session to hold the lock',
      (state) => isSettled(state) && state.lockHolder?.session !== before.lockHolder?.session,
    );
    expect(after.breadcrumb).toBe(after.active);
  });

  test("of the standby's ZKFC: the active does not notice", async () => {
    const before = await arena.observe();
    const [zkfc] = await arena.resolve(['standby-zkfc']);
    await arena.expireSession(zkfc!);
    await happened('the ZKFC to be back in a new one', () => {
      const told = events.flatMap((event) =>
        event.role === zkfc!.id && event.type === 'ZooKeeperSessionChanged' ? [event] : [],
      );
      return (
        told.at(-2)?.to === 'expired' &&
        told.at(-1)?.to === 'connected' &&
        told.at(-1)!.session !== told.at(-2)!.session
      );
    });
    expect((await arena.observe()).lockHolder).toEqual(before.lockHolder);
  });

  test('of nobody else', async () => {
    await expect(arena.expireSession(role('nn1'))).rejects.toMatchObject({ code: 'UNSUPPORTED' });
  });
});

describe('commands', () => {
  test('on a host, with what they print', async () => {
    const { active } = await arena.observe();
    const { exitCode, stdout, stderr } = await arena.command(['hdfs', 'haadmin', '-getServiceState', active!], {
      host: 'm3',
    });
    expect(exitCode, stderr).toBe(0);
    expect(stdout.trim()).toBe('active');
  });

  test('that fail, read what they are given, or are not there', async () => {
    expect((await arena.command(['hdfs', 'haadmin', '-getServiceState', 'nn9'])).exitCode).not.toBe(0);
    expect(await arena.command(['sh', '-c', 'cat; echo $HALAB_HOST'], { host: 'm2', stdin: 'given\n' })).toEqual({
      exitCode: 0,
      stdout: 'given\nm2',
      stderr: '',
    });
    expect((await arena.command(['sh', '-c', 'kill -9 $$'])).exitCode).toBe(137);
    await expect(arena.command(['halab-nonesuch'])).rejects.toMatchObject({ code: 'EXEC_FAILED' });
    await expect(arena.command([])).rejects.toMatchObject({ code: 'USAGE' });
  });
});

describe('faults', () => {
  test('a host that is dark: seen by everybody, mended by heal', async () => {
    const changes: string[] = [];
    const stop = arena.listen({ onFault: ({ phase, fault }) => changes.push(`${fault.id} ${phase}`) });
    const { active } = await arena.observe();
    const { host } = role(active!);
    const fault = await arena.inflict({ type: 'cut', from: await arena.parties(['active-host']), to: ['*'] });
    expect(arena.faults()).toEqual([fault]);
    const dark = await arena.observe();
    for (const each of rolesOf(dark)) {
      expect(each.answers, each.id).toBe(each.host !== host);
      if (each.host === host) expect(each.detail).toBe(`cut off by ${fault.id}`);
    }
    // The lock is read from servers that serve, the dark one notwithstanding.
    await until(
      'the other to take over',
      (state) => state.active === other(active) && state.lockHolder?.id === state.active,
    );
    await arena.heal([fault.id]);
    expect(arena.faults()).toEqual([]);
    expect(changes).toEqual([`${fault.id} begun`, `${fault.id} ended`]);
    stop();
  });

  test('a role started where nobody can see it', async () => {
    await arena.kill([role('jn3')]);
    const { id } = await arena.inflict({ type: 'cut', from: ['m3'], to: ['*'] });
    await arena.start([role('jn3')]);
    expect(seen(await arena.observe(), 'jn3').answers).toBe(false);
    await arena.heal([id]);
    expect(seen(await arena.observe(), 'jn3').answers).toBe(true);
  });

  test.each([300, 0.001])('one that ends by itself, after %d ms', async (forMs) => {
    const changes: string[] = [];
    const stop = arena.listen({ onFault: ({ phase, fault }) => changes.push(`${fault.fault.type} ${phase}`) });
    await arena.inflict({ type: 'slowDisk', on: ['jn1'], delayMs: 5 }, { forMs });
    await happened('its end', () => changes.length === 2);
    expect(changes).toEqual(['slowDisk begun', 'slowDisk ended']);
    expect(arena.faults()).toEqual([]);
    stop();
  });

  test('a full disk: what a role logs is heard', async () => {
    await arena.inflict({ type: 'fullDisk', on: ['jn3'] });
    expect(await arena.command(['hdfs', 'dfs', '-mkdir', '/full'])).toMatchObject({ exitCode: 0 });
    await happened('a warning', () => logs.some(({ role: by, level }) => by === 'jn3' && level !== 'info'));
  });

  test('what cannot be', async () => {
    await expect(arena.inflict({ type: 'cut', from: ['m1'], to: ['m1'] })).rejects.toMatchObject({
      code: 'UNSUPPORTED',
    });
    await expect(arena.heal(['f9999'])).rejects.toMatchObject({ code: 'NOT_FOUND' });
    expect(arena.faults()).toEqual([]);
  });
});

test('power lost and restored', async () => {
  const { active } = await arena.observe();
  const { host } = role(active!);
  await arena.losePower([host]);
  const gone = rolesOf(await arena.observe({ timeoutMs: 500 })).filter((each) => each.host === host);
  expect(gone.map(({ answers }) => answers)).toEqual(gone.map(() => false));
  await until('the other to take over', (state) => state.active === other(active));
  await happened('all ends to be told', () => ends.length === gone.length);
  expect(ends.map(({ how, reason }) => `${how}: ${reason}`)).toEqual(gone.map(() => `power: ${host} lost power`));
  await arena.restorePower([host]);
  expect(arena.faults()).toEqual([]);
  expect(rolesOf(await arena.observe()).every((each) => each.answers)).toBe(true);
});

describe('disks', () => {
  test('one that is in use is not wiped', async () => {
    await expect(arena.wipe(role('jn1'))).rejects.toMatchObject({ code: 'ALREADY_RUNNING' });
    await expect(arena.corrupt(role('zkfc1'))).rejects.toMatchObject({ code: 'UNSUPPORTED' });
    await expect(arena.dropSegment(role('nn1'))).rejects.toMatchObject({ code: 'UNSUPPORTED' });
  });

  test('a ZooKeeper server that lost all it had copies it from the others', async () => {
    const [follower] = await arena.resolve(['zk-follower']);
    await arena.kill([follower!]);
    await arena.wipe(follower!);
    await arena.start([follower!]);
    const state = await until('it to follow', (now) => seen(now, follower!.id).mode === 'follower');
    expect(state.lockHolder?.id).toBe(state.active);
  });

  test('an image that is damaged is not taken for one', async () => {
    const { active } = await arena.observe();
    const standby = role(other(active));
    await arena.kill([standby]);
    await arena.corrupt(standby);
    // Where it has an older one, it begins with that; else it ends.
    const begun = await arena.start([standby]).then(
      () => true,
      (error: unknown) => !hasCode(error, 'ROLE_DIED'),
    );
    await happened('what it finds', () => logs.some(({ text }) => text.includes('is corrupt with MD5 checksum')));
    // The remedy: the image of the other one.
    if (begun) await arena.kill([standby]);
    await arena.wipe(standby);
    const { exitCode, stderr } = await arena.command(['hdfs', 'namenode', '-bootstrapStandby', '-nonInteractive'], {
      host: standby.host,
    });
    expect(exitCode, stderr).toBe(0);
    await arena.start([standby]);
  });
});
