/**
 * What every Arena must do. Of the JournalNodes only jn3 is ever broken: one that was away takes part again only from
 * the next segment, and a NameNode that cannot write to two of them aborts.
 */
import { afterEach, describe, expect, test as plainTest } from 'vitest';
import { actOn, undoAfter } from '../../src/arena/actions.js';
import type { Arena } from '../../src/arena/arena.js';
import { expireSessions } from '../../src/arena/sessions.js';
import { connectStringOf, mappedRoles } from '../../src/base/cluster-map.js';
import { hasCode } from '../../src/base/errors.js';
import { sleep } from '../../src/host/host.js';
import { isSettled, rolesOf } from '../../src/observe/cluster-state.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { sessionText } from '../../src/zookeeper/server/session-id.js';

const seen = (state, id) => rolesOf(state).find((role) => role.id === id);
const other = (nameNode) => (nameNode === 'nn1' ? 'nn2' : 'nn1');

/**
 * Defines the tests for the cluster of test/cluster/masters.yaml. `opened` returns the Arena that all tests share, and
 * `drive` runs its clock while `work` is pending. Returns the helpers for further tests on the same Arena.
 */
export function arenaContract(opened, drive = (work) => work()) {
  let arena: Arena;
  const [events, ends, logs] = [[], [], []];
  const role = (id) => mappedRoles(arena.map).find((each) => each.id === id);

  async function happened(what, isDone) {
    const deadlineMs = arena.clock.nowMs() + 90_000;
    while (!(await isDone())) {
      if (arena.clock.nowMs() > deadlineMs) throw new Error(`timed out waiting for ${what}`);
      await sleep(arena.clock, 50);
    }
  }

  async function until(what, isDone) {
    for (let polls = 0; polls < 450; polls++) {
      const state = await arena.observe();
      if (await isDone(state)) return state;
      await sleep(arena.clock, 200);
    }
    throw new Error(`timed out waiting for ${what}`);
  }

  const test = (name, body) =>
    plainTest(name, async () => {
      arena = opened();
      events.length = ends.length = logs.length = 0;
      const leave = arena.listen({
        onEvent: (event) => events.push(event),
        onEnd: (end) => ends.push(end),
        onLog: (line) => logs.push(line),
      });
      await drive(body).finally(leave);
    });

  // A former active may abort only when it learns that it has been replaced, so one healing is not always enough.
  afterEach(() =>
    drive(() =>
      until('the cluster to recover', async () => {
        await arena.heal();
        const state = await arena.observe();
        return isSettled(state) && rolesOf(state).every(({ answers }) => answers);
      }),
    ),
  );

  test('describes its cluster and resolves targets', async () => {
    expect(arena.map).toMatchObject({ nameservice: 'hdfs-cluster', automaticFailover: true });
    // The profile is part of it.
    expect((await arena.configuration()).getTimeMs('ha.zookeeper.session-timeout.ms')).toBeLessThan(10_000);
    expect(arena.client('client-1')).toBe(arena.client('client-1'));
    const { active } = await arena.observe();
    expect((await arena.resolve(['active', 'zk1'])).map(({ id }) => id)).toEqual(['zk1', active]);
    expect(await arena.parties(['active-host', '*'])).toEqual([role(active).host, '*']);
    await expect(arena.resolve(['nn9'])).rejects.toMatchObject({ code: 'UNKNOWN_TARGET' });
  });

  // This comes before any failover. Apache's ZKFC leaves the election for a second if it finds its NameNode demoted,
  // and then has no session, although the cluster looks settled.
  test("the expiry of the standby's session leaves the lock alone", async () => {
    const before = await arena.observe();
    const [zkfc] = await arena.resolve(['standby-zkfc']);
    await arena.expireSession(zkfc);
    await happened('the ZKFC to be back in a new one', () => {
      const told = events.flatMap((event) =>
        event.role === zkfc.id && event.type === 'ZooKeeperSessionChanged' ? [event] : [],
      );
      return (
        told.at(-2)?.to === 'expired' && told.at(-1)?.to === 'connected' && told.at(-1).session !== told.at(-2).session
      );
    });
    expect((await arena.observe()).lockHolder).toEqual(before.lockHolder);
  });

  describe('processes', () => {
    test('the standby replaces a killed active, and healing restarts it', async () => {
      const { active } = await arena.observe();
      expect(await arena.kill(await arena.resolve(['active']))).toMatchObject([{ id: active, changed: true }]);
      expect(arena.isRunning(active)).toBe(false);
      expect(seen(await arena.observe(), active).answers).toBe(false);
      const after = await until('the other to take over', (state) => state.active === other(active));
      expect(after.lockHolder?.id).toBe(other(active));
      await happened('its end to be reported', () => ends.length > 0);
      expect(ends).toEqual([{ role: active, how: 'kill', code: 137, reason: expect.stringContaining('killed') }]);
      for (const type of ['RoleKilled', 'LockCreated', 'BecameActive'])
        await happened(`${type} to be reported`, () => events.some((event) => event.type === type));
      expect(await arena.heal()).toEqual({ faults: [], resumed: [], started: [active] });
      expect(arena.isRunning(active)).toBe(true);
      expect(seen(await arena.observe(), active).answers).toBe(true);
    });

    test('paused and resumed', async () => {
      const [zkfc] = await arena.resolve(['standby-zkfc']);
      await arena.pause([zkfc]);
      expect(seen(await arena.observe(), zkfc.id)).toMatchObject({ answers: false, detail: 'stopped by SIGSTOP' });
      await arena.resume([zkfc]);
      expect(seen(await arena.observe(), zkfc.id).answers).toBe(true);
      await arena.pause([zkfc]);
      expect(arena.isRunning(zkfc.id)).toBe(false);
      expect(await arena.heal()).toEqual({ faults: [], resumed: [zkfc.id], started: [] });
      expect(seen(await arena.observe(), zkfc.id).answers).toBe(true);
      await happened('both to be reported', () => events.filter(({ type }) => type === 'RoleResumed').length === 2);
      expect(ends).toEqual([]);
    });

    test('healing does not start a role that was stopped', async () => {
      await arena.stop([role('jn3')]);
      await arena.heal();
      expect(seen(await arena.observe(), 'jn3')).toMatchObject({ answers: false, detail: 'not running' });
      await happened('its end to be reported', () => ends.length > 0);
      const reason = role('jn3').runtime === undefined ? 'stopped' : 'RECEIVED SIGNAL 15: SIGTERM';
      expect(ends).toEqual([{ role: 'jn3', how: 'exit', code: 0, reason }]);
      expect(await arena.start([role('jn1'), role('jn3')])).toMatchObject([
        { id: 'jn1', changed: false },
        { id: 'jn3', changed: true },
      ]);
      expect(seen(await arena.observe(), 'jn3').answers).toBe(true);
    });

    test('a restart replaces the process', async () => {
      expect(await arena.restart([role('jn3')])).toMatchObject([{ id: 'jn3', changed: true }]);
      expect(seen(await arena.observe(), 'jn3').answers).toBe(true);
      await happened('the exit', () => ends.length > 0);
      expect(ends).toMatchObject([{ role: 'jn3', how: 'exit' }]);
    });

    test('a move to another release is refused without a prepared upgrade, and the role keeps running', async () => {
      const code = role('jn3').runtime === undefined ? 'UNSUPPORTED' : 'UPGRADE_REFUSED';
      await expect(arena.move([role('jn3')], { hadoop: '3.4.3' })).rejects.toMatchObject({ code });
      expect(arena.isRunning('jn3')).toBe(true);
    });

    test('a timed undo starts only what the action killed, and an abort ends the wait', async () => {
      await arena.stop([role('jn3')]);
      const { affected, undo } = await actOn(arena, 'kill', ['zk3', 'jn3']);
      expect(Object.fromEntries(affected.map(({ id, changed }) => [id, changed]))).toEqual({ zk3: true, jn3: false });
      const beganMs = arena.clock.nowMs();
      await undoAfter(arena, undo, 300, new AbortController().signal);
      expect(arena.clock.nowMs() - beganMs).toBeGreaterThanOrEqual(299);
      expect([arena.isRunning('zk3'), arena.isRunning('jn3')]).toEqual([true, false]);
      await arena.start([role('jn3')]);
      await undoAfter(arena, (await actOn(arena, 'pause', ['jn3'])).undo, 86_400_000, AbortSignal.abort());
      expect(arena.isRunning('jn3')).toBe(true);
    });

    test('a role that is not running cannot be killed', async () => {
      await arena.kill([role('zk1')]);
      await expect(arena.kill([role('zk1')])).rejects.toMatchObject({ code: 'NOT_RUNNING' });
    });
  });

  describe('sessions', () => {
    test("the active's ZKFC loses the lock with its session", async () => {
      const before = await arena.observe();
      const [zkfc] = await arena.resolve(['active-zkfc']);
      await arena.expireSession(zkfc);
      await happened('the ZKFC to notice', () =>
        events.some(
          (event) => event.role === zkfc.id && event.type === 'ZooKeeperSessionChanged' && event.to === 'expired',
        ),
      );
      const after = await until(
        'another session to hold the lock',
        (state) => isSettled(state) && state.lockHolder?.session !== before.lockHolder?.session,
      );
      expect(after.breadcrumb).toBe(after.active);
      // The other ZKFC can finish its takeover before this one has a new session.
      await happened(
        'the ZKFC to rejoin',
        () =>
          events.findLast(({ role, type }) => role === zkfc.id && type === 'ZooKeeperSessionChanged').to ===
          'connected',
      );
    });

    test("a client's session is listed, and expires through a cut against clients", async () => {
      const client = new ZooKeeperClient(arena.client('client-session'), {
        connectString: connectStringOf(arena.map),
        sessionTimeoutMs: 30_000,
      });
      await client.connected(30_000);
      const { lockHolder } = await arena.observe();
      const sessions = await arena.sessions();
      expect(sessions).toContainEqual(
        expect.objectContaining({ id: client.sessionId, role: undefined, connectedTo: expect.stringMatching(/^zk/) }),
      );
      expect(sessions.find(({ id }) => id === BigInt(lockHolder.session))?.role).toMatch(/^zkfc/);

      const id = sessionText(client.sessionId);
      const cut = await arena.inflict({ type: 'cut', from: await arena.parties(['client']), to: ['*'] });
      expect(await expireSessions(arena, ['client'])).toContainEqual({ of: 'session', id });
      await until(
        'the lock to be read with its old holder',
        (state) => state.lockHolder?.session === lockHolder.session,
      );
      await arena.heal([cut.id]);
      await happened('the client to notice', () => client.connection.over);
    });

    test('only a ZKFC has a session', async () => {
      await expect(arena.expireSession(role('nn1'))).rejects.toMatchObject({ code: 'UNSUPPORTED' });
    });
  });

  describe('commands', () => {
    test('run on a host and return their output', async () => {
      const { active } = await arena.observe();
      const { exitCode, stdout, stderr } = await arena.command(['hdfs', 'haadmin', '-getServiceState', active], {
        host: 'm3',
      });
      expect(exitCode, stderr).toBe(0);
      expect(stdout.trim()).toBe('active');
    });

    test('without a host are an outside client, which an isolated first host does not affect', async () => {
      // A restarted JournalNode takes no edits until the next segment, and an active nn2 would then lose its quorum.
      expect((await arena.command(['hdfs', 'dfsadmin', '-rollEdits'])).exitCode).toBe(0);
      const fault = await arena.inflict({ type: 'cut', from: ['m1'], to: ['*'] });
      await until('nn2 to become active', ({ active }) => active === 'nn2');
      const states = (words, options) => arena.command(['hdfs', 'haadmin', ...words, '-getAllServiceState'], options);
      const rowsOf = ({ stdout }) => stdout.match(/^m\d|(?<= {5})(active|standby|Failed to connect)/gm);
      const pieces = [];
      const [outside, inside, written] = await Promise.all([
        states([], { onOutput: (text) => pieces.push(text) }),
        states(['-D', 'ipc.client.connect.max.retries.on.timeouts=0'], { host: 'm1' }),
        arena.command(['hdfs', 'dfs', '-mkdir', '-p', '/outside']),
      ]);
      expect(rowsOf(outside)).toEqual(['m1', 'Failed to connect', 'm2', 'active']);
      expect(outside.stderr).toBe('');
      expect(pieces.join('')).toContain(outside.stdout);
      expect(rowsOf(inside).slice(2)).toEqual(['m2', 'Failed to connect']);
      expect(written).toMatchObject({ exitCode: 0 });
      expect((await arena.command(['zkCli.sh', '-server', 'm2:2181', 'ls', '/'])).stdout).toContain('hadoop-ha');
      await arena.heal([fault.id]);
    });

    test('an error is an exit code', async () => {
      expect((await arena.command(['hdfs', 'haadmin', '-getServiceState', 'nn9'])).exitCode).not.toBe(0);
    });
  });

  describe('faults', () => {
    test('an unreachable host is observed as cut off until it is healed', async () => {
      const changes = [];
      const stop = arena.listen({ onFault: ({ phase, fault }) => changes.push(`${fault.id} ${phase}`) });
      const { active } = await arena.observe();
      const { host } = role(active);
      const fault = await arena.inflict({ type: 'cut', from: await arena.parties(['active-host']), to: ['*'] });
      expect(arena.faults()).toEqual([fault]);
      const dark = await arena.observe();
      for (const each of rolesOf(dark)) {
        expect(each.answers, each.id).toBe(each.host !== host);
        if (each.host === host) expect(each.detail).toBe(`cut off by ${fault.id}`);
      }
      await until(
        'the other to take over',
        (state) => state.active === other(active) && state.lockHolder?.id === state.active,
      );
      expect(await arena.heal([fault.id])).toEqual({ faults: [fault], resumed: [], started: [] });
      expect(arena.faults()).toEqual([]);
      expect(changes).toEqual([`${fault.id} begun`, `${fault.id} ended`]);
      stop();
    });

    test('a role can start on an unreachable host', async () => {
      await arena.kill([role('jn3')]);
      const { id } = await arena.inflict({ type: 'cut', from: ['m3'], to: ['*'] });
      await arena.start([role('jn3')]);
      expect(seen(await arena.observe(), 'jn3').answers).toBe(false);
      await arena.heal([id]);
      // A JVM is slow to answer its first request.
      const healed = seen(await arena.observe({ timeoutMs: 10_000 }), 'jn3');
      expect(healed.answers, healed.detail).toBe(true);
    });

    for (const forMs of [300, 0.001])
      test(`a fault ends by itself after ${forMs} ms`, async () => {
        const changes = [];
        const stop = arena.listen({ onFault: ({ phase, fault }) => changes.push(`${fault.fault.type} ${phase}`) });
        await arena.inflict({ type: 'delay', from: ['jn3'], to: ['m1'], delayMs: 5 }, { forMs });
        await happened('its end', () => changes.length === 2);
        expect(changes).toEqual(['delay begun', 'delay ended']);
        expect(arena.faults()).toEqual([]);
        stop();
      });

    test("the log of a role with a full disk reaches listeners, or Apache's daemon refuses the fault", async () => {
      const filling = arena.inflict({ type: 'fullDisk', on: ['jn3'] });
      if (role('jn3').runtime !== undefined) return expect(filling).rejects.toMatchObject({ code: 'UNSUPPORTED' });
      await filling;
      expect(await arena.command(['hdfs', 'dfs', '-mkdir', '/full'])).toMatchObject({ exitCode: 0 });
      await happened('a warning', () => logs.some(({ role: by, level }) => by === 'jn3' && level !== 'info'));
    });

    test('impossible faults are refused', async () => {
      await expect(arena.inflict({ type: 'cut', from: ['m1'], to: ['m1'] })).rejects.toMatchObject({
        code: 'UNSUPPORTED',
      });
      await expect(arena.inflict({ type: 'fullDisk', on: ['jn9'] })).rejects.toMatchObject({ code: 'UNKNOWN_TARGET' });
      const never = arena.inflict({ type: 'fullDisk', on: ['jn3'] }, { forMs: 0 });
      await expect(never).rejects.toMatchObject({ code: 'USAGE' });
      await expect(arena.heal(['f9999'])).rejects.toMatchObject({ code: 'NOT_FOUND' });
      expect(arena.faults()).toEqual([]);
    });
  });

  test('power lost and restored', async () => {
    const { active } = await arena.observe();
    const { host } = role(active);
    await expect(actOn(arena, 'powerLoss', [active])).rejects.toMatchObject({ code: 'USAGE' });
    const affected = await arena.losePower([host]);
    const gone = rolesOf(await arena.observe({ timeoutMs: 500 })).filter((each) => each.host === host);
    expect(gone.map(({ answers }) => answers)).toEqual(gone.map(() => false));
    expect(affected).toMatchObject(gone.map(({ id }) => ({ id, changed: true })));
    await until('the other to take over', (state) => state.active === other(active));
    await happened('all ends to be reported', () => ends.length === gone.length);
    expect(ends.map(({ how, reason }) => `${how}: ${reason}`)).toEqual(gone.map(() => `power: ${host} lost power`));
    await arena.restorePower([host]);
    expect(arena.faults()).toEqual([]);
    expect(rolesOf(await arena.observe()).every((each) => each.answers)).toBe(true);
  });

  test('restored power does not start a role that was stopped', async () => {
    await arena.stop([role('jn3')]);
    await arena.losePower(['m3']);
    await arena.restorePower(['m3']);
    const running = [arena.isRunning('zk3'), arena.isRunning('jn3')];
    await arena.start([role('jn3')]);
    expect(running).toEqual([true, false]);
  });

  describe('disks', () => {
    test('data is changed only where the role allows it', async () => {
      await expect(arena.wipe(role('jn1'))).rejects.toMatchObject({ code: 'ALREADY_RUNNING' });
      await expect(arena.corrupt(role('zkfc1'))).rejects.toMatchObject({ code: 'UNSUPPORTED' });
      await expect(arena.dropSegment(role('nn1'))).rejects.toMatchObject({ code: 'UNSUPPORTED' });
    });

    test('data is copied only to a stopped role of the same kind', async () => {
      await expect(arena.copyData(role('jn1'), role('jn2'))).rejects.toMatchObject({ code: 'ALREADY_RUNNING' });
      // A JournalNode that has restarted takes no edits until the next roll.
      const roll = async () =>
        expect(await arena.command(['hdfs', 'dfsadmin', '-rollEdits'])).toMatchObject({ exitCode: 0 });
      await roll();
      await arena.stop([role('jn2')]);
      for (const source of ['nn1', 'jn2'])
        await expect(arena.copyData(role(source), role('jn2'))).rejects.toMatchObject({ code: 'USAGE' });
      await arena.wipe(role('jn2'));
      expect(await arena.copyData(role('jn1'), role('jn2'))).toEqual([expect.stringContaining('journal')]);
      await arena.start([role('jn2')]);
      await until('it to have the journal', (now) => seen(now, 'jn2').formatted === true);
      await roll();
    });

    test('a wiped ZooKeeper server synchronizes from the leader', async () => {
      const [follower] = await arena.resolve(['zk-follower']);
      await arena.kill([follower]);
      expect(await arena.wipe(follower)).toEqual([expect.stringContaining('zookeeper')]);
      await arena.start([follower]);
      const state = await until('it to follow', (now) => seen(now, follower.id).mode === 'follower');
      expect(state.lockHolder?.id).toBe(state.active);
    });

    test('a corrupt image is detected, and bootstrapping replaces it', async () => {
      const { active } = await arena.observe();
      const standby = role(other(active));
      await arena.kill([standby]);
      expect(await arena.corrupt(standby)).toEqual([expect.stringMatching(/\/current\/fsimage_\d+$/)]);
      // It starts if it has an older image.
      const begun = await arena.start([standby]).then(
        () => true,
        (error) => !hasCode(error, 'ROLE_DIED'),
      );
      // Apache parses the image before it compares the checksum.
      const finding = standby.runtime === undefined ? 'is corrupt with MD5 checksum' : 'Failed to load image from';
      await happened('what it finds', () => logs.some(({ text }) => text.includes(finding)));
      if (begun) await arena.kill([standby]);
      await arena.wipe(standby);
      // Apache's JournalNodes cannot list edits from before a segment that an earlier kill left in progress.
      const activeFs = `hdfs://${role(active).host}:${role(active).ports[0]}`;
      for (const args of [['-safemode', 'enter'], ['-saveNamespace'], ['-safemode', 'leave']])
        expect(await arena.command(['hdfs', 'dfsadmin', '-fs', activeFs, ...args])).toMatchObject({ exitCode: 0 });
      const bootstrap = ['hdfs', 'namenode', '-bootstrapStandby', '-nonInteractive'];
      const { exitCode, stdout, stderr } = await arena.command(bootstrap, { host: standby.host });
      expect(exitCode, `${stdout}${stderr}`.slice(-4000)).toBe(0);
      await arena.start([standby]);
    });
  });

  return { test, happened, ends };
}
