/** A starting NameNode reads the shared edits before it opens its RPC port. */
import { expect, test } from 'vitest';
import { httpGet } from '../../src/wire/http/client.js';
import { inSimulatedCluster } from './sim-session.js';

test('it has applied the finalized segments when RPC opens', () =>
  inSimulatedCluster(async (lab) => {
    const { id } = await lab.role('standby');
    await lab.kill(id);
    await lab.hdfs('dfs -mkdir /missed');
    await lab.hdfs('dfsadmin -rollEdits');
    await lab.start(id);
    const types = lab.events.filter(({ role }) => role === id).map(({ type }) => type);
    expect(types.slice(0, 2)).toEqual(['EditsCaughtUp', 'RoleStarted']);
  }));

test('with silent JournalNodes it is in startup mode for 20 s, and then becomes a standby', () =>
  inSimulatedCluster(async (lab) => {
    const { id, host, httpPort } = await lab.role('standby');
    await lab.kill(id);
    await lab.arena.inflict({ type: 'cut', from: [id], to: ['jn1', 'jn2', 'jn3'] });
    const started = lab.start(id);
    await lab.pass(18_000);
    expect(await lab.role(id)).toMatchObject({ answers: false, detail: expect.stringContaining('refused') });
    const path = '/jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus';
    const request = { endpoint: { host, port: httpPort }, path, connectTimeoutMs: 1000, timeoutMs: 1000 };
    expect(String(await httpGet(lab.arena.client('client-web'), request, 10_000))).toContain('"initializing"');
    await started;
    expect(await lab.role(id)).toMatchObject({ haState: 'STANDBY' });
    expect(lab.logs).toContainEqual(expect.stringMatching(`^${id} Unable to determine input streams`));
  }));
