/** `halab up --kerberos` from the start to the end. The other kerberos-* files have its faults and its clients. */
import { afterAll, expect, test } from 'vitest';
import { hasCode } from '../../src/base/errors.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { haServiceProtocol } from '../../src/wire/hadoop/protocols/ha-service.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { TestLab } from './lab.js';

const lab = new TestLab();
afterAll(() => lab.end());

test("halab's clients work across a failover, others are rejected, and check names a dead KDC", async () => {
  await lab.well('up', '--kerberos', '--datanodes', '1');
  expect(await lab.on('m1', 'echo secret | hdfs dfs -put - /file')).toMatchObject({ code: 0 });

  const { address, port, httpPort } = rolesOf(await lab.status()).find(({ id }) => id === 'nn1');
  const rpc = createRpcClient(createLiveHost({ id: 'simple' }), { user: 'hdfs' });
  const refusal = await rpc.call(haServiceProtocol, 'monitorHealth', { host: address, port }, {}).catch((it) => it);
  rpc.close();
  expect(hasCode(refusal, 'REMOTE') && refusal.message).toContain('SIMPLE authentication is not enabled');
  expect((await fetch(`http://${address}:${httpPort}/webhdfs/v1/file?op=OPEN&user.name=hdfs`)).status).toBe(401);

  await lab.well('stale-keytab', 'jn3');
  expect(JSON.parse((await lab.halab('check', '--json')).out).findings).toMatchObject([
    { id: 'stale-keytab', roles: ['jn3'], evidence: expect.stringContaining('keytab') },
  ]);
  await lab.well('heal');

  await lab.well('kill', 'nn1');
  expect(await lab.well('hdfs', 'dfs', '-cat', '/file')).toBe('secret\n');

  await lab.well('kill', 'kdc');
  const { findings } = JSON.parse((await lab.halab('check', '--json')).out);
  expect(findings.map(({ id, command }) => [id, command])).toEqual([
    ['no-standby', 'start kdc nn1'],
    ['kdc-unavailable', 'start kdc'],
  ]);
  await lab.well('down', '--wipe');
  expect(lab.processes()).toEqual([]);
});
