/** What each kind of role does with each signal. The same tests run on halab's roles and on Apache's daemons. */
import { readdirSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openLiveArena } from '../../src/arena/live.js';
import { openLab } from '../../src/cluster/lab.js';
import { readEvents } from '../../src/cluster/runtime/events.js';
import { hostRoot, logFile } from '../../src/cluster/state/state-dir.js';
import { isSettled, rolesOf } from '../../src/observe/cluster-state.js';
import { LabFixture } from './lab-fixture.js';

const MAIN_CLASSES = {
  namenode: 'NameNode',
  zkfc: 'DFSZKFailoverController',
  journalnode: 'JournalNode',
  datanode: 'DataNode',
};

/** `options` are those of `halab up`. */
export function testSignals(...options: string[]) {
  const lab = new LabFixture();
  let arena: ReturnType<typeof openLiveArena>;
  beforeAll(async () => {
    expect(await lab.halab('up', ...options)).toMatchObject({ code: 0 });
    arena = openLiveArena(openLab({ dir: lab.dir, name: undefined }));
  });
  afterAll(() => lab.end());

  const logOf = (id) => readFileSync(logFile(lab.dir, id), 'utf8');
  const filesOf = (host, pattern) =>
    readdirSync(hostRoot(lab.dir, host), { recursive: true }).filter((path) => pattern.test(path));
  const expiriesSince = (ms) =>
    readEvents(lab.dir, ms).flatMap((event) => (event.type === 'SessionExpired' ? event.session : []));
  async function settled() {
    await arena.start(await arena.resolve(['all']));
    await expect.poll(async () => isSettled(await lab.status())).toBe(true);
    expect(await lab.halab('hdfs', 'dfsadmin', '-rollEdits')).toMatchObject({ code: 0 });
    return BigInt.asIntN(64, BigInt((await lab.status()).lockHolder.session));
  }

  test('SIGQUIT logs a thread dump, and ends no role', async () => {
    await settled();
    const roles = await arena.resolve(['active-host']);
    await arena.signal(roles, 'SIGQUIT');
    for (const { id } of roles) await expect.poll(() => logOf(id)).toContain('Full thread dump');
    expect(roles.filter(({ id }) => !arena.isRunning(id))).toEqual([]);
  });

  test.each(['SIGTERM', 'SIGINT', 'SIGHUP'])(
    '%s ends each role, which releases only its lock files',
    async (signal) => {
      const session = await settled();
      const roles = await arena.resolve(['active-host']);
      const [{ host }] = roles;
      const [lengths, sinceMs] = [roles.map(({ id }) => logOf(id).length), Date.now()];
      expect(filesOf(host, /in_use\.lock$/).length).toBeGreaterThanOrEqual(3);
      await arena.signal(roles, signal);
      for (const [index, { id, kind }] of roles.entries()) {
        const said = logOf(id)
          .slice(lengths[index])
          .match(/RECEIVED SIGNAL.*|Shutting down \w+ at|Exiting with.*/g);
        const lines = [
          `RECEIVED SIGNAL ${constants.signals[signal]}: ${signal}`,
          `Shutting down ${MAIN_CLASSES[kind]} at`,
        ];
        expect([id, arena.isRunning(id), said]).toEqual([id, false, kind === 'zookeeper' ? null : lines]);
      }
      expect(filesOf(host, /in_use\.lock$/)).toEqual([]);
      expect(filesOf(host, /namenode.*edits_inprogress_\d+$/)).not.toEqual([]);
      await expect.poll(() => expiriesSince(sinceMs)).toContain(session);
    },
  );

  test('`halab up` resumes paused roles, and starts a former active again if it then aborts', async () => {
    await settled();
    const before = await lab.status();
    expect(await lab.halab('pause', 'active-host')).toMatchObject({ code: 0 });
    const writing = lab.halab('hdfs', 'dfs', '-mkdir', '/written-while-paused');
    await expect.poll(async () => (await lab.status()).active ?? before.active).not.toBe(before.active);
    process.kill(rolesOf(before).find(({ id }) => id === 'zk3').pid, 'SIGSTOP');
    const { code, err } = await lab.halab('up');
    expect(code, err).toBe(0);
    expect(err).toMatch(/resumed .*zkfc\d.*zk3/);
    expect((await arena.resolve(['all'])).filter(({ id }) => !arena.isRunning(id))).toEqual([]);
    await writing;
  });

  test('after `halab down`, a start does not wait for the session of the lock', async () => {
    const session = await settled();
    const sinceMs = Date.now();
    for (const command of ['down', 'up']) expect(await lab.halab(command)).toMatchObject({ code: 0 });
    expect(expiriesSince(sinceMs)).not.toContain(session);
  });
}
