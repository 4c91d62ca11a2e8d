/**
 * Real write errors in a live lab: each role reports the file, only the active NameNode exits, and nothing acknowledged
 * is lost. RLIMIT_FSIZE makes writes fail in the middle of a record, as a full disk does, and needs no root.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { clientHost } from '../../src/cluster/client-host.js';
import { readEvents } from '../../src/cluster/runtime/events.js';
import { openLab, type Lab } from '../../src/cluster/lab.js';
import { readPidFile } from '../../src/cluster/process/pid-file.js';
import { hostRoot, logFile, pidFile } from '../../src/cluster/state/state-dir.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import type { RoleStatus } from '../../src/cluster/status.js';
import type { Workload } from '../../src/workload/writer.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { lostOf, writerOn } from './lab-writer.js';
import { copyMasters, LabFixture } from './lab-fixture.js';

const possible = process.platform === 'linux' && spawnSync('prlimit', ['--version']).status === 0;

describe.runIf(possible)('a full disk', () => {
  const at = new LabFixture();
  const directory = '/written';
  let lab: Lab;
  let workload: Workload;

  beforeAll(async () => {
    const conf = join(at.home, 'conf');
    copyMasters(conf);
    const file = join(conf, 'hdfs-site.xml');
    // A roll and a checkpoint soon: a JournalNode takes part again from the next segment on, and images are what a
    // standby writes.
    const property = (name: string, value: string): string =>
      `<property><name>${name}</name><value>${value}</value></property>`;
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace(
        '</configuration>',
        [
          property('dfs.namenode.checkpoint.txns', '100'),
          property('dfs.namenode.checkpoint.check.period', '1'),
          property('dfs.ha.log-roll.period', '1'),
          property('dfs.ha.tail-edits.period', '1'),
          '</configuration>',
        ].join(''),
      ),
    );
    const up = await at.halab('up', conf);
    expect(up.code, up.err).toBe(0);
    lab = openLab({ dir: at.dir, name: undefined });
    workload = writerOn(lab, directory, 2);
    await workload.begin();
  }, 180_000);
  afterAll(async () => {
    await workload.stop();
    await at.end();
  });

  const find = async (match: (role: RoleStatus) => boolean): Promise<RoleStatus> =>
    rolesOf(await at.status()).find(match)!;
  const until = async (what: string, holds: () => boolean, limitMs = 120_000): Promise<void> => {
    for (const end = Date.now() + limitMs; !holds(); await sleep(20))
      if (Date.now() > end) throw new Error(`not within ${limitMs} ms: ${what}`);
  };

  const logOf = ({ id }: RoleStatus): string => readFileSync(logFile(at.dir, id), 'utf8');
  const limit = ({ pid }: RoleStatus, bytes: number | string): void =>
    void execFileSync('prlimit', ['--pid', String(pid), `--fsize=${bytes}:unlimited`]);
  /** The limit applies to the role's log too, which needs room for the error. */
  const fill = (role: RoleStatus, roomBytes: number): void => limit(role, logOf(role).length + roomBytes);
  const pids = async () => rolesOf(await at.status()).map(({ id, pid }) => ({ id, pid }));

  /** Fills the disk until the role logs `error`, checks that no process exits and writes go on, and heals the disk. */
  async function survives(role: RoleStatus, roomBytes: number, error: RegExp, work = () => sleep(20)): Promise<void> {
    const before = await pids();
    fill(role, roomBytes);
    while (!error.test(logOf(role))) await work();
    await workload.nextAcknowledged(Date.now());
    limit(role, 'unlimited');
    expect(await pids()).toEqual(before);
  }

  test('of a JournalNode', async () => {
    const role = await find(({ id }) => id === 'jn3');
    await survives(role, 4096, /ERROR .*\/root\/journalnode\/\S+: .*edits_inprogress_\d+: .*too large/i);
    const written = BigInt((await find(({ id }) => id === 'nn1')).txid!);
    await expect.poll(async () => BigInt((await find(({ id }) => id === role.id)).txid ?? 0) > written).toBe(true);
  });

  test('of a ZooKeeper server', async () => {
    const role = await find(({ kind, mode }) => kind === 'zookeeper' && mode === 'follower');
    const all = (await at.status()).hosts.map(({ address }) => `${address}:2181`).join(',');
    const client = new ZooKeeperClient(clientHost(lab, 'client-zk'), { connectString: all, sessionTimeoutMs: 10_000 });
    await client.connected(10_000);
    await client.create('/filled', null);
    let acknowledged = 0;
    await survives(role, 100_000, /Severe unrecoverable error.*version-2\/log\.\w+: .*file too large/i, () =>
      client.setData('/filled', Buffer.alloc(4000), -1).then(
        () => {
          acknowledged += 1;
        },
        () => sleep(10),
      ),
    );
    await client.close();
    // Asked itself, as far as it has come.
    const there = new ZooKeeperClient(clientHost(lab, 'client-zk'), {
      connectString: `${role.address}:2181`,
      sessionTimeoutMs: 10_000,
    });
    await there.connected(30_000);
    await there.sync('/filled');
    expect((await there.getData('/filled')).stat.version).toBeGreaterThanOrEqual(acknowledged);
    await there.close();
  });

  test('of the standby NameNode, whose image finds no room', async () => {
    await until('some namespace', () => workload.acknowledged.length > 400);
    const role = await find(({ haState }) => haState === 'STANDBY');
    await survives(role, 4096, /Exception in doCheckpoint: \/root\S+\/current\/fsimage\.ckpt_\d+: .*too large/i);
    await until('the next checkpoint to fail', () => logOf(role).includes('No image directories available!'));
    expect(readdirSync(join(hostRoot(at.dir, role.host), 'root/hdfs/namenode/current')).join()).not.toContain('.ckpt_');
    const restartedMs = Date.now();
    expect(await at.halab('restart', role.id)).toMatchObject({ code: 0 });
    await until('a checkpoint', () =>
      readEvents(at.dir, restartedMs).some((event) => event.type === 'CheckpointSaved' && event.role === role.id),
    );
  });

  test('of the active NameNode: the other takes over, and nothing acknowledged is lost', async () => {
    await expect
      .poll(
        async () =>
          rolesOf(await at.status()).filter(({ kind, haState }) => kind === 'namenode' && haState === 'STANDBY').length,
        { timeout: 90_000 },
      )
      .toBe(1);
    const role = await find(({ haState }) => haState === 'ACTIVE');
    fill(role, 4096);
    await until(`${role.id} to exit`, () => readPidFile(pidFile(at.dir, role.id)).kind !== 'alive');
    expect(logOf(role)).toMatch(/Exiting with status 1: Error: no edits directory is left: \/root\S+: .*too large/i);
    await workload.nextAcknowledged(Date.now());
    expect((await at.status()).active).not.toBe(role.id);
    expect(await at.halab('start', role.id)).toMatchObject({ code: 0 });
    await until('500 acknowledged writes', () => workload.acknowledged.length > 500);
    await workload.stop();
    expect(await lostOf(lab, directory, workload)).toEqual([]);
  });
});
