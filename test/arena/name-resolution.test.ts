/** What roles and clients do when the name of a host stops resolving. */
import { expect, test } from 'vitest';
import { httpGet } from '../../src/wire/http/client.js';
import { inSimulatedCluster } from './sim-session.js';

const unresolved = (...to: string[]) => ({ type: 'unresolved', from: ['*'], to }) as const;
const NO_JOURNAL = /Unable to construct journal, qjournal:\S+: java.net.UnknownHostException: m3:8485/;

test('running roles keep the addresses that they resolved, also when they reconnect', () =>
  inSimulatedCluster(async (lab) => {
    await lab.arena.inflict(unresolved('m3'));
    await lab.kill('jn3', 'zk3');
    await lab.start('jn3', 'zk3');
    await lab.pass(3000);
    await lab.hdfs('dfsadmin -rollEdits', 'm1');
    await lab.kill('jn2');
    expect(await lab.hdfs('dfs -mkdir /a', 'm1')).toMatchObject({ exitCode: 0 });
    expect(await lab.role('zk3')).toMatchObject({ mode: expect.stringMatching(/leader|follower/) });
    expect(lab.exits).toEqual([]);
  }));

test('the standby exits while becoming active, and no NameNode starts until the name is back (HDFS-4957)', () =>
  inSimulatedCluster(async (lab) => {
    const { id, host } = await lab.role('standby');
    await lab.arena.inflict(unresolved('jn3'));
    await lab.kill('active');
    await lab.pass(5000);
    expect(lab.exits).toEqual([expect.stringMatching(NO_JOURNAL)]);
    await expect(lab.start(id)).rejects.toThrow(NO_JOURNAL);
    expect((await lab.hdfs('namenode -format -force', host)).stderr).toMatch(NO_JOURNAL);
    await lab.arena.heal();
    await lab.start(id);
    expect(await lab.hdfs('dfs -mkdir /a')).toMatchObject({ exitCode: 0 });
  }));

test('an active that steps down exits as well', () =>
  inSimulatedCluster(async (lab) => {
    const { id } = await lab.role('active');
    await lab.arena.inflict({ ...unresolved('m3'), from: [id] });
    await lab.kill('active-zkfc');
    await lab.pass(20_000);
    expect(lab.exits).toEqual([expect.stringMatching(NO_JOURNAL)]);
    expect(lab.exits[0]).toMatch(new RegExp(`^${id} 1 `));
    expect(await lab.hdfs('dfs -mkdir /a')).toMatchObject({ exitCode: 0 });
  }));

test('a new client skips a NameNode whose name is gone, and a host still resolves its own name', () =>
  inSimulatedCluster(async (lab) => {
    const { id, host } = await lab.role('standby');
    await lab.arena.inflict(unresolved(host));
    expect(await lab.hdfs('dfs -mkdir /a')).toMatchObject({ exitCode: 0 });
    expect((await lab.hdfs(`dfs -ls hdfs://${host}:9000/`)).stderr).toContain(`UnknownHostException: ${host}`);
    expect((await lab.hdfs(`haadmin -getServiceState ${id}`, host)).stdout).toBe('standby\n');
  }));

test('a process that started without the name resolves it once the fault has expired', () =>
  inSimulatedCluster(async (lab) => {
    await lab.arena.inflict(unresolved('m3'), { forMs: 1000 });
    const client = lab.arena.client('client-late');
    const request = { endpoint: { host: 'M3', port: 8480 }, path: '/', connectTimeoutMs: 100, timeoutMs: 100 };
    await expect(httpGet(client, request, 1000)).rejects.toMatchObject({ code: 'HOST_UNKNOWN' });
    await lab.pass(1000);
    expect(String(await httpGet(client, request, 1000))).toContain('JournalNode');
  }));
