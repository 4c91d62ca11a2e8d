/** What `--cluster` watches of a cluster of Hadoop 3.4 that resolves its JournalNodes, or whose ZKFCs use TLS. */
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { endpointText } from '../../src/base/host-port.js';
import { discover, startOf } from '../../src/observe/watch/discovery.js';
import { siteDirectory } from './watched-sim.js';

const FILES = {
  'dfs.nameservices': 'prod',
  'dfs.ha.namenodes.prod': 'a,b',
  'dfs.namenode.rpc-address.prod.a': 'ha:8020',
  'dfs.namenode.rpc-address.prod.b': 'hb:8020',
  'dfs.ha.automatic-failover.enabled': 'true',
  'ha.zookeeper.quorum': 'z1:2281',
  'dfs.namenode.shared.edits.dir': 'qjournal://journals:8485/prod',
  'dfs.namenode.edits.qjournals.resolution-enabled': 'true',
};
const ADDRESSES = { journals: ['192.0.2.3', '192.0.2.1', '2001:db8::1', '192.0.2.2'], j4: ['192.0.2.4'] };

const host = {
  clock: { after: () => ({ cancel: () => {} }) },
  net: { resolve: async (name) => ADDRESSES[name] ?? Promise.reject(new LabError('HOST_UNKNOWN', name)) },
};

async function watched(kind: string, changes = {}) {
  const start = startOf(siteDirectory({ ...FILES, ...changes }), {});
  const { daemons, notes } = await discover(start, { host, user: 'visitor', timeoutMs: 5000 });
  const found = daemons.filter((daemon) => daemon.kind === kind);
  return { found: found.map(({ id, endpoint, web }) => `${id} ${endpointText(web ?? endpoint)}`), notes };
}

test('each address of a name is a JournalNode', async () => {
  expect(await watched('journalnode', { 'dfs.namenode.shared.edits.dir': 'qjournal://journals;j4/prod' })).toEqual({
    found: ['jn1 192.0.2.1:8480', 'jn2 192.0.2.2:8480', 'jn3 192.0.2.3:8480', 'jn4 j4:8480'],
    notes: [],
  });
});

test('without the key, a name is one JournalNode', async () => {
  const { found } = await watched('journalnode', { 'dfs.namenode.edits.qjournals.resolution-enabled': undefined });
  expect(found).toEqual(['jn1 journals:8480']);
});

test.each([
  [{ 'dfs.namenode.shared.edits.dir': 'qjournal://journals;gone/prod' }, 'gone does not resolve'],
  [{ 'hadoop.security.authentication': 'kerberos' }, 'need the name of each host behind journals'],
])('with %j, no JournalNode is watched', async (changes, reason) => {
  expect(await watched('journalnode', changes)).toEqual({ found: [], notes: [expect.stringContaining(reason)] });
});

test("ZooKeeper's TLS port is not probed in plain text", async () => {
  expect((await watched('zookeeper')).found).toEqual(['zk1 z1:2281']);
  expect(await watched('zookeeper', { 'dfs.ha.zkfc.client.ssl.enabled': 'true' })).toEqual({
    found: [],
    notes: [expect.stringContaining('ZooKeeper is not watched: dfs.ha.zkfc.client.ssl.enabled is set')],
  });
});
