/** Watching a real cluster whose endpoints misbehave. Each endpoint is a mock on loopback. */
import { once } from 'node:events';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer as createHttpsServer } from 'node:https';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { watchCluster } from '../../src/api/watch-cluster.js';
import { crossCheck } from '../../src/observe/watch/cross-checks.js';
import { readWatchTarget } from '../../src/observe/watch/target.js';
import { ZooKeeperReader } from '../../src/observe/watch/zookeeper-reader.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { ClusterSource } from '../../src/dashboard/sources/cluster.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { nextNetwork } from '../network.js';
import { root, run } from '../cluster/lab-fixture.js';
import { siteDirectory } from './watched-sim.js';

const network = nextNetwork();
const [m1, m2] = [`${network}.1`, `${network}.2`];
const LONG_MS = 60_000;
const WITHOUT_CURL = { PATH: '/nonexistent' };
const halab = (...args) => run(join(root, 'lab/bin/halab'), args);
let servers: Server[];
let requests: string[];

beforeEach(() => {
  [servers, requests] = [[], []];
});
afterEach(() => {
  for (const server of servers) server.close();
});

const configuration = (more = {}) =>
  siteDirectory({
    'dfs.nameservices': 'prod',
    'dfs.ha.namenodes.prod': 'a,b',
    'dfs.namenode.rpc-address.prod.a': `${m1}:8020`,
    'dfs.namenode.rpc-address.prod.b': `${m2}:8020`,
    ...more,
  });

function watch(more = {}, env = {}, dir = configuration(more)) {
  const watcher = watchCluster(dir, env);
  onTestFinished(() => watcher.close());
  return watcher;
}

/** Without `reply`, the server never answers. */
async function serve(host, port, reply?) {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (data) => requests.push(String(data)));
    if (reply) socket.once('data', (data) => socket.end(reply(String(data))));
  });
  servers.push(server);
  await once(server.listen(port, host), 'listening');
  return server;
}

const http = (head, body = '') => `HTTP/1.1 ${head}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
const bean = (attributes) => http('200 OK', JSON.stringify({ beans: [attributes] }));
const count = (text) => requests.join('').split(text).length - 1;

/** The fatal RpcResponseHeaderProto with which a Kerberized server refuses a client. */
function kerberosRefusal() {
  const field = (tag, text) => [tag, text.length, ...Buffer.from(text)];
  const header = [
    0x08,
    0xff,
    0xff,
    0xff,
    0xff,
    0x0f,
    0x10,
    2,
    ...field(0x22, 'org.apache.hadoop.security.AccessControlException'),
    ...field(0x2a, 'SIMPLE authentication is not enabled.'),
  ];
  return Buffer.from([0, 0, 0, header.length + 1, header.length, ...header]);
}

test.each([
  ['kerberos', http('401 Unauthorized\r\nWWW-Authenticate: Negotiate'), 1],
  ['denied', http('403 Forbidden'), 1],
  ['error', http('200 OK', '<html>'), 2],
  ['error', 'SSH-2.0\r\n\r\n', 2],
])('/jmx is reported as %s, and a refusal is not provoked again (%#)', async (reason, reply, expected) => {
  await serve(m1, 9870, () => reply);
  const watcher = watch({}, WITHOUT_CURL);
  await watcher.poll(LONG_MS);
  const { endpoints } = await watcher.poll(LONG_MS);
  expect(endpoints.map(({ unavailable }) => unavailable)).toEqual(['down', reason, 'down', 'down']);
  expect(count('GET')).toBe(expected);
});

test('/jmx substitutes for an RPC port that needs Kerberos', async () => {
  for (const host of [m1, m2]) await serve(host, 8020, kerberosRefusal);
  await serve(m1, 9870, () => bean({ State: 'active', JournalTransactionInfo: '{"LastAppliedOrWrittenTxId":"x"}' }));
  const status = await watch().poll(LONG_MS);
  expect(status.active).toBe('a');
  expect(rolesOf(status)[1]).toMatchObject({ id: 'b', unavailable: 'kerberos', state: 'running' });
});

test('a NameNode that dies after refusing access is reported as down by the next poll', async () => {
  const server = await serve(m1, 8020, kerberosRefusal);
  const watcher = watch();
  await watcher.poll(LONG_MS);
  server.close();
  expect(rolesOf(await watcher.poll(LONG_MS))[0].unavailable).toBe('down');
});

test('a ZooKeeper server that excludes srvr from its whitelist is reported as such', async () => {
  await serve(m1, 2181, () => 'srvr is not executed because it is not in the whitelist.\n');
  const watcher = watch({ 'dfs.ha.automatic-failover.enabled': true, 'ha.zookeeper.quorum.prod': `${m1}/chroot` });
  expect(watcher.target.map.electionZnode).toBe('/chroot/hadoop-ha/prod');
  await expect.poll(async () => rolesOf(await watcher.poll(50))[0].unavailable, { timeout: LONG_MS }).toBe('whitelist');
});

test('requests do not pile up at a stalled NameNode', async () => {
  for (const port of [8020, 9870]) await serve(m1, port);
  const watcher = watch();
  for (let n = 0; n < 5; n++) expect(rolesOf(await watcher.poll(20))[0].unavailable).toBe('slow');
  await expect.poll(() => [count('getServiceStatus'), count('GET')], { timeout: LONG_MS }).toEqual([1, 1]);
});

test('a failover that falls between two polls is still derived', async () => {
  const states = ['standby', 'active'];
  for (const [n, host] of [m1, m2].entries()) await serve(host, 9870, () => bean({ State: states[n] }));
  const source = new ClusterSource(watch(), LONG_MS);
  await source.poll();
  states.reverse();
  await source.poll();
  expect(source.scene('Overview').history.services.get('prod').account.last).toMatchObject({
    from: 'b',
    to: 'a',
  });
});

test('only the nameservice of fs.defaultFS is watched unless another is selected', () => {
  const dir = configuration({
    'dfs.nameservices': 'backup,prod',
    'fs.defaultFS': 'hdfs://prod',
    'dfs.namenode.rpc-address.backup': `${m1}:9000`,
  });
  const ports = (nameservice?) => readWatchTarget(dir, {}, nameservice).daemons.map(({ endpoint }) => endpoint.port);
  expect([ports(), ports('backup')]).toEqual([[8020, 8020], [9000]]);
  expect(() => ports('test')).toThrow('unknown nameservice test');
});

test('status lists the addresses, runs no script, and exits although a request is unanswered', async () => {
  for (const port of [8020, 9870]) await serve(m1, port);
  const dir = configuration();
  writeFileSync(join(dir, 'hadoop-env.sh'), `touch ${dir}/ran\n`);
  expect((await halab('status', '--cluster', dir, '--dry-run')).out).toContain(`${m2}:9870`);
  expect(requests).toEqual([]);
  const { code, out, err } = await halab('status', '--cluster', dir, '--timeout', '100');
  expect(code).toBe(0);
  expect(err).toContain(`${m1}:8020`);
  expect(out).toMatch(/active unknown[\s\S]* a +slow/);
  expect(existsSync(join(dir, 'ran'))).toBe(false);
});

/** Resolves with the file of the server's certificate. */
async function serveHttps(dir) {
  const [key, cert] = [join(dir, 'key.pem'), join(dir, 'cert.pem')];
  const request = `req -x509 -newkey ed25519 -nodes -subj /CN=a -addext subjectAltName=IP:${m1}`.split(' ');
  await run('openssl', [...request, '-keyout', key, '-out', cert]);
  const server = createHttpsServer({ key: readFileSync(key), cert: readFileSync(cert) }, (_, response) =>
    response.end('{"beans":[{"State":"active"}]}'),
  );
  servers.push(server);
  await once(server.listen(9871, m1), 'listening');
  return cert;
}

test('HTTPS certificates are verified, against NODE_EXTRA_CA_CERTS too', async () => {
  const dir = configuration({ 'dfs.http.policy': 'HTTPS_ONLY' });
  const cert = await serveHttps(dir);
  const { endpoints } = await watch({ 'dfs.http.policy': 'HTTPS_ONLY' }).poll(LONG_MS);
  expect(endpoints[1].detail).toContain('not trusted');
  const args = ['status', '--cluster', dir, '--timeout', String(LONG_MS)];
  expect((await run(join(root, 'lab/bin/halab'), args, { NODE_EXTRA_CA_CERTS: cert })).out).toContain('active a');
});

test('the trust store of ssl-client.xml is used, and one that cannot be read is reported', async () => {
  const dir = configuration({ 'dfs.http.policy': 'HTTPS_ONLY' });
  const cert = await serveHttps(dir);
  const store = join(dir, 'trust.p12');
  await run('openssl', ['pkcs12', '-export', '-nokeys', '-in', cert, '-out', store, '-passout', 'pass:secret']);
  const withPassword = (password) => {
    const ssl = siteDirectory({ 'ssl.client.truststore.location': store, 'ssl.client.truststore.password': password });
    copyFileSync(join(ssl, 'hdfs-site.xml'), join(dir, 'ssl-client.xml'));
    return watch({}, {}, dir);
  };
  expect((await withPassword('secret').poll(LONG_MS)).active).toBe('a');
  const refused = withPassword('wrong');
  expect(refused.target.notes.join()).toMatch(/trust\.p12: .*password is wrong/);
  expect((await refused.poll(LONG_MS)).endpoints[1].detail).toContain('not trusted');
});

test('/jmx gets the user name, as simple authentication without anonymous access requires', async () => {
  const refusal = http('401 Unauthorized\r\nWWW-Authenticate: PseudoAuth');
  await serve(m1, 9870, (request) => (request.includes('&user.name=a%26b ') ? bean({ State: 'active' }) : refusal));
  expect((await watch({}, { HADOOP_USER_NAME: 'a&b' }).poll(LONG_MS)).active).toBe('a');
});

test('SPNEGO without curl names the missing program', async () => {
  await serve(m1, 9870, () => http('401 Unauthorized\r\nWWW-Authenticate: Negotiate'));
  expect((await watch({}, WITHOUT_CURL).poll(LONG_MS)).endpoints[1].detail).toBe('SPNEGO needs curl on the PATH');
});

test('the service port is polled in place of the client port', async () => {
  for (const port of [8020, 8022]) await serve(m1, port, port === 8022 ? kerberosRefusal : undefined);
  const status = await watch({ 'dfs.namenode.servicerpc-address.prod.a': `${m1}:8022` }).poll(LONG_MS);
  expect(status.endpoints[0]).toMatchObject({ address: `${m1}:8022`, unavailable: 'kerberos' });
  expect(rolesOf(status)[0].port).toBe(8020);
});

test('an overloaded NameNode keeps the state that /jmx reports, and is marked as slow', async () => {
  await serve(m1, 8020);
  await serve(m1, 9870, () => bean({ State: 'active' }));
  const watcher = watch();
  await expect
    .poll(async () => rolesOf(await watcher.poll(100))[0], { timeout: LONG_MS })
    .toMatchObject({ haState: 'ACTIVE', unavailable: 'slow', detail: expect.stringContaining('active according to') });
});

test("Hadoop 2's web port is tried only if the configuration names none", async () => {
  await serve(m1, 50070, () => bean({ State: 'active' }));
  expect((await watch({ 'dfs.namenode.http-address.prod.a': `${m1}:9870` }).poll(LONG_MS)).active).toBeUndefined();
  expect(requests).toEqual([]);
  const watcher = watch();
  expect(watcher.endpoints[1].protocol).toContain('port 50070 if refused');
  expect((await watcher.poll(LONG_MS)).active).toBe('a');
});

test('check names the known bugs of the releases and settings that the daemons report', async () => {
  const properties = Object.entries({
    'dfs.ha.tail-edits.in-progress': 'true',
    'dfs.namenode.shared.edits.dir': `qjournal://${m1}:8485/prod`,
  }).map(([key, value]) => ({ key, value }));
  const daemon = (attributes) => (request) =>
    request.includes('/conf') ? http('200 OK', JSON.stringify({ properties })) : bean(attributes);
  await serve(m1, 9870, daemon({ State: 'active', Version: '3.3.6, r1be7', VmName: 'OpenJDK' }));
  await serve(m2, 9870, daemon({ State: 'standby', Version: '3.4.1, r4d78', VmName: 'OpenJDK' }));
  const { out, code } = await halab('check', '--cluster', configuration());
  expect(out).toMatch(/Hadoop 3\.3\.6 \(a\) has.*HDFS-16689.*Hadoop 3\.4\.1 \(b\) has(?!.*HDFS-16689)/s);
  expect(code).toBe(2);
});

test('a redirect is shown with its target, and is not followed', async () => {
  await serve(m1, 9870, () => http(`302 Found\r\nLocation: http://${m2}:9999/login`));
  await serve(m2, 9999);
  expect((await watch().poll(LONG_MS)).endpoints[1].detail).toBe(`HTTP 302, redirected to http://${m2}:9999/login`);
  expect(count('GET')).toBe(1);
});

test("ZooKeeper's read-only mode is recognized", async () => {
  await serve(
    m1,
    2181,
    () => 'READ-ONLY mode; serving only read-only clients\nZookeeper version: 3.8.4\nMode: read-only\n',
  );
  const status = await watch({ 'dfs.ha.automatic-failover.enabled': true, 'ha.zookeeper.quorum': m1 }).poll(LONG_MS);
  expect(rolesOf(status)[0]).toMatchObject({ mode: 'looking', detail: 'in read-only mode, without a quorum' });
});

test('wchp is not sent to a server that has many watches', async () => {
  await serve(m1, 2181, (word) => (word === 'srvr' ? 'Mode: standalone\n' : 'Total watches:250000\n'));
  const watcher = watch({ 'dfs.ha.automatic-failover.enabled': true, 'ha.zookeeper.quorum': m1 });
  await expect.poll(() => watcher.poll(20).then(() => count('srvr')), { timeout: LONG_MS }).toBeGreaterThan(2);
  expect([count('wchs'), count('wchp')]).toEqual([1, 0]);
});

test('check exits with the code of the verdict, and prints no command for a lab', async () => {
  await serve(m1, 9870, () => bean({ State: 'active' }));
  const check = (...flags) => halab('check', '--cluster', configuration(), '--timeout', String(LONG_MS), ...flags);
  const text = await check();
  expect([text.code, text.out]).toEqual([2, expect.stringMatching(/^NOT READY: no standby \(b is down\)/)]);
  expect(text.out).not.toContain('halab ');
  expect((await check('--prometheus')).out).toContain(
    'halab_readiness_verdict{cluster="prod",verdict="not-ready"} 1\n',
  );
  expect((await check('--prometheus', '--json')).code).toBe(3);
  const status = await halab('status', '--cluster', configuration(), '--timeout', String(LONG_MS), '--json');
  expect(JSON.parse(status.out).readiness.verdict).toBe('not-ready');
});

test('a cluster that refuses every connection is not said to have stopped', async () => {
  const { out } = await halab('check', '--cluster', configuration());
  expect(out).toMatch(/^NOT READY: no daemon accepts connections\n.*firewall/s);
});

test.each([
  [['0x1', '0x2'], true],
  [['0x1'], false],
  [['0x2'], true],
  [[], undefined],
  [undefined, undefined],
])("with the lock's watchers %j, the standby's ZKFC is in the election: %s", (lockWatchers, expected) => {
  const { map } = watch({ 'dfs.ha.automatic-failover.enabled': true, 'ha.zookeeper.quorum': m1 }).target;
  const roles = rolesOf(map).map((role) =>
    role.kind === 'zookeeper' ? { ...role, mode: 'standalone', lockWatchers } : role,
  );
  const zkfc = roles.find(({ id }) => id === 'zkfc2');
  expect(crossCheck(map, roles, { lockHolder: { id: 'a', session: '0x1' } }, zkfc).inElection).toBe(expected);
});

test.each([
  ['standalone', [m1, m2], true],
  ['standalone', [m1], false],
  ['follower', [m1], undefined],
  ['standalone', [m1, 'monitor'], undefined],
  ['standalone', ['gateway', 'gateway'], true],
  ['standalone', ['gateway'], undefined],
])("behind an ACL, a %s server's watchers at %j put zkfc2 in the election: %s", (mode, lockWatcherHosts, expected) => {
  const { map } = watch({ 'dfs.ha.automatic-failover.enabled': true, 'ha.zookeeper.quorum': m1 }).target;
  const facts = { mode, lockWatcherHosts, lockWatchers: lockWatcherHosts.map((_, index) => `0x${index}`) };
  const roles = rolesOf(map).map((role) => (role.kind === 'zookeeper' ? { ...role, ...facts } : role));
  const zkfc = roles.find(({ id }) => id === 'zkfc2');
  expect(crossCheck(map, roles, { electionUnreadable: { closed: true } }, zkfc).inElection).toBe(expected);
});

test.each([
  ['lists few watches', 2181, 1000, ['0x8000000000000001']],
  ['has many watches', 2181, 1001, undefined],
  ['belongs to another server', 2182, 1, undefined],
])('an AdminServer that %s', async (_, port, watches, lockWatchers) => {
  await serve(m1, 2181, (word) => (word === 'srvr' ? 'Mode: standalone\n' : 'not in the whitelist'));
  const paths = '{"/hadoop-ha/prod/ActiveStandbyElectorLock":[-9223372036854775807]}';
  const answer = `{"client_port":${port},"num_total_watches":${watches},"path_to_session_ids":${paths}}`;
  await serve(m1, 8080, () => http('200 OK', answer));
  const [server] = watch({ 'dfs.ha.automatic-failover.enabled': true, 'ha.zookeeper.quorum': m1 }).target.daemons;
  const reader = new ZooKeeperReader(createLiveHost({ id: 'w' }), server, '/hadoop-ha/prod/ActiveStandbyElectorLock');
  for (let n = 0; n < 2; n++) expect((await reader.readWatchers()).lockWatchers).toEqual(lockWatchers);
  expect([count('wchs'), count('/configuration'), count('watches_by_path')]).toEqual(
    lockWatchers ? [1, 2, 2] : [1, 1, 0],
  );
});

test('--dry-run does not contact a web address, and one that is no NameNode gives the verdict unknown', async () => {
  await serve(m1, 9870, () => http('200 OK', '<html>'));
  const url = `http://${m1}:9870`;
  for (const command of ['status', 'check'])
    expect((await halab(command, '--cluster', url, '--dry-run')).out).toContain(`${m1}:9870  HTTP GET /conf`);
  expect(requests).toEqual([]);
  expect(await halab('check', '--cluster', url)).toMatchObject({
    code: 3,
    out: expect.stringMatching(/^UNKNOWN: .*not a Hadoop/),
  });
});

test('the polling interval has a lower bound', async () => {
  const { code, err } = await halab('dash', '--cluster', configuration(), '--interval', '10ms');
  expect([code, err]).toEqual([2, expect.stringContaining('expected 1s to 1h')]);
});

test('runbook --cluster exits with 1 and prints no command if a precondition is false', async () => {
  const dir = configuration();
  const text = await halab('runbook', 'rebuild-standby', '--cluster', dir);
  expect(text).toMatchObject({ code: 1, out: expect.stringContaining(`a on ${m1} is down`) });
  expect(text.out).not.toContain('hdfs ');
  const { out } = await halab('runbook', 'rebuild-standby', '--cluster', dir, '--json');
  expect(Object.keys(JSON.parse(out))).toEqual(['id', 'title', 'cluster']);
  // Nothing that can be seen from outside contradicts this one.
  const other = await halab('runbook', 'restore-formatted-journal', '--cluster', dir, '--var=ACTIVE_ID=b', '--full');
  expect(other).toMatchObject({ code: 0, out: expect.stringContaining('STANDBY_ID=a') });
});
