/**
 * kazoo, go-zookeeper, Curator, Apache's Java client and its shell at work on four server processes of ours, by TLS and
 * SASL. Each keeps its one session, its watch and its writes while servers are killed and the ensemble is changed.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { root } from '../cluster/lab-fixture.js';
import { store, storePath } from '../config/stores/stores.js';
import { startWorkers, type Order, type Worker } from './zookeeper-clients/workers.js';
import { ZooServers } from './zookeeper-mixed/zoo-servers.js';

const SIDS = [1, 2, 3, 4];
const ALICE = 'CN=alice,OU=a b,O=lab';
/** kazoo, go-zookeeper and Curator have locks. */
const COUNTERS = 3;
const COUNTS_A_ROUND = 5;

const servers = new ZooServers();
const connectString = SIDS.map((sid) => `${servers.host(sid)}:2281`).join(',');
const jaas = join(servers.directory, 'jaas.conf');
const processes = new Map<number, ChildProcess>();
let workers: Worker[] = [];
let round = 0;

const memberLine = (sid: number): string =>
  `server.${sid}=${servers.host(sid)}:2888:3888:participant;${servers.host(sid)}:2181`;

function configure(sid: number): void {
  const home = join(servers.directory, String(sid));
  mkdirSync(home);
  writeFileSync(join(home, 'myid'), String(sid));
  const lines = [
    ...[`dataDir=${home}`, 'tickTime=1000', 'initLimit=60', 'syncLimit=60', 'maxSessionTimeout=60000'],
    ...['admin.enableServer=false', 'reconfigEnabled=true', ...SIDS.map(memberLine)],
    ...['secureClientPort=2281', `secureClientPortAddress=${servers.host(sid)}`],
    'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
    ...[`ssl.keyStore.location=${storePath('server.p12')}`, 'ssl.keyStore.password=secret'],
    ...[`ssl.trustStore.location=${storePath('trust.p12')}`, 'ssl.trustStore.password=secret'],
    ...['ssl.hostnameVerification=false', `X509AuthenticationProvider.superUser=${ALICE}`],
    'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  ];
  writeFileSync(join(home, 'zoo.cfg'), `${lines.join('\n')}\n`);
}

function start(sid: number): void {
  const args = [join(root, 'lab/run.cjs'), 'zk-server', 'start-foreground', join(servers.directory, `${sid}/zoo.cfg`)];
  const env = { ...process.env, SERVER_JVMFLAGS: `-Djava.security.auth.login.config=${jaas}` };
  processes.set(sid, spawn(process.execPath, args, { env, stdio: 'ignore' }));
}

async function kill(sid: number): Promise<void> {
  const server = processes.get(sid)!;
  if (server.kill('SIGKILL')) await once(server, 'exit');
}

/** With a session of the test's own. */
async function look<T>(use: (client: ZooKeeperClient) => Promise<T>): Promise<T> {
  const { certificates: trusted } = store('trust.jks');
  const tls = { ...store('client.jks'), trusted, protocols: ['TLSv1.2'], checksHost: false };
  const host = createLiveHost({ id: 'test', logLevel: 'error' });
  const client = new ZooKeeperClient(host, { connectString, sessionTimeoutMs: 60_000, tls });
  try {
    await client.connected(240_000);
    return await use(client);
  } finally {
    await client.close();
  }
}

const all = (order: Order, what = (_name: string) => ''): Promise<unknown> =>
  Promise.all(workers.map((worker) => worker.do(order, what(worker.name))));

/** All write at once behind the trouble. When it is over they hear of a change, and count. */
async function workThrough(trouble: () => Promise<void>, mend = (): void => {}): Promise<void> {
  const text = String(++round);
  await all('watch');
  await trouble();
  await all('write', (name) => `/written/${name}-${text}`);
  mend();
  await servers.serving(...SIDS);
  await look((client) => client.setData('/signal', Buffer.from(text)));
  await all('hear', () => text);
  for (let count = 0; count < COUNTS_A_ROUND; count++) await all('count');
  await look(async (client) => {
    expect(String((await client.getData('/count')).data)).toBe(String(round * COUNTERS * COUNTS_A_ROUND));
    expect((await client.getChildren('/written')).children).toHaveLength(round * workers.length);
    // They are ephemeral, and were made once.
    expect((await client.getChildren('/owned')).children).toHaveLength(workers.length);
  });
}

beforeAll(async () => {
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  writeFileSync(
    jaas,
    `Server { ${module} user_bob="secret"; };\nClient { ${module} username="bob" password="secret"; };`,
  );
  for (const sid of SIDS) configure(sid);
  for (const sid of SIDS) start(sid);
  await servers.serving(...SIDS);
  await look(async (client) => {
    for (const path of ['/owned', '/written', '/signal', '/count', '/lock'])
      await client.create(path, Buffer.from('0'));
  });
  workers = await startWorkers(connectString, jaas, servers.directory);
  await all('own', (name) => `/owned/${name}`);
});

afterAll(async () => {
  await Promise.all([...workers.map((worker) => worker.end()), ...[...processes.keys()].map(kill)]);
  await servers.stopAll();
});

test('each is known by its certificate and, but for go-zookeeper, by its password', () =>
  look(async (client) => {
    for (const { name } of workers) {
      const ids = (await client.getAcl(`/owned/${name}`)).acl.map(({ id }) => `${id.scheme}:${id.id}`);
      expect(ids.sort(), name).toEqual([...(name === 'go' ? [] : ['sasl:bob']), `x509:${ALICE}`]);
    }
  }));

test('the leader is killed, then each other server: every session has to move', async () => {
  const leader = await servers.serving(...SIDS);
  for (const sid of new Set([leader, ...SIDS]))
    await workThrough(
      () => kill(sid),
      () => start(sid),
    );
});

test.each(['kazoo', 'go', 'curator', 'java', 'zkCli'])('%s takes the leader out, and in again', async (name) => {
  const worker = workers.find((one) => one.name === name)!;
  const leader = await servers.serving(...SIDS);
  const members = (): Promise<string> =>
    look(async (client) => String((await client.getData('/zookeeper/config')).data));
  await workThrough(async () => {
    await worker.do('remove', String(leader));
    await expect.poll(() => servers.mode(leader)).not.toBe('leader');
  });
  expect(await members()).not.toContain(memberLine(leader));
  await workThrough(() => worker.do('add', memberLine(leader)));
  expect(await members()).toContain(memberLine(leader));
});
