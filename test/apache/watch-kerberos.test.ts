/** `--cluster` against Apache's NameNode with Kerberos for RPC, and HTTPS with SPNEGO for its web server. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';
import { nextNetwork } from '../network.js';
import { siteDirectory } from '../observe/watched-sim.js';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { eventually, runRole, startRole, type JavaServer } from './apache.js';
import { REALM, startKdc } from './kdc.js';

const network = nextNetwork();
const address = `${network}.1`;
const home = mkdtempSync(join(tmpdir(), 'kerberos-'));
const at = (name) => join(home, name);
const kdc = await startKdc(address, [`hdfs/${address}`, `HTTP/${address}`, 'operator']);
const ticket = { KRB5_CONFIG: kdc.config, KRB5CCNAME: `FILE:${at('ticket')}` };
let nameNode: JavaServer | undefined;

const writeSite = (name, settings) => renameSync(join(siteDirectory(settings), 'hdfs-site.xml'), at(name));
const inHome = (program, args) => execFileSync(program, args.split(' '), { cwd: home, stdio: 'pipe' });

async function halab(command, env) {
  const args = [command, '--cluster', home, '--json', '--timeout', '60000'];
  return JSON.parse((await run(join(root, 'lab/bin/halab'), args, env)).out);
}

beforeAll(async () => {
  inHome(
    'openssl',
    `req -x509 -newkey rsa:2048 -nodes -subj /CN=nn -addext subjectAltName=IP:${address} -keyout key -out cert`,
  );
  inHome('openssl', 'pkcs12 -export -inkey key -in cert -out server.p12 -passout pass:secret');
  inHome('keytool', '-importcert -noprompt -file cert -storetype JKS -keystore trust.jks -storepass secret');
  writeFileSync(at('signature'), 'secret');
  writeSite('ssl-server.xml', {
    'ssl.server.keystore.location': at('server.p12'),
    'ssl.server.keystore.type': 'pkcs12',
    'ssl.server.keystore.password': 'secret',
    'ssl.server.keystore.keypassword': 'secret',
  });
  writeSite('ssl-client.xml', {
    'ssl.client.truststore.location': at('trust.jks'),
    'ssl.client.truststore.password': 'secret',
  });
  writeSite('core-site.xml', {
    'hadoop.tmp.dir': at('tmp'),
    'hadoop.security.authentication': 'kerberos',
    'hadoop.http.filter.initializers': 'org.apache.hadoop.security.AuthenticationFilterInitializer',
    'hadoop.http.authentication.type': 'kerberos',
    'hadoop.http.authentication.kerberos.principal': `HTTP/${address}@${REALM}`,
    'hadoop.http.authentication.kerberos.keytab': kdc.keytab('HTTP'),
    'hadoop.http.authentication.signature.secret.file': at('signature'),
  });
  // Only nn2 runs, as a standby.
  writeSite('hdfs-site.xml', {
    'dfs.nameservices': 'secure',
    'dfs.ha.namenodes.secure': 'nn1,nn2',
    'dfs.ha.namenode.id': 'nn2',
    'dfs.namenode.rpc-address.secure.nn1': `${network}.2:8020`,
    'dfs.namenode.rpc-address.secure.nn2': `${address}:8020`,
    'dfs.namenode.https-address.secure.nn1': `${network}.2:9871`,
    'dfs.namenode.https-address.secure.nn2': `${address}:9871`,
    'dfs.namenode.shared.edits.dir': `file://${at('shared')}`,
    'dfs.http.policy': 'HTTPS_ONLY',
    'dfs.block.access.token.enable': true,
    'dfs.namenode.kerberos.principal': `hdfs/${address}@${REALM}`,
    'dfs.namenode.keytab.file': kdc.keytab('hdfs'),
    'dfs.ha.log-roll.period': 777,
  });
  execFileSync('kinit', ['-k', '-t', kdc.keytab('operator'), 'operator'], { env: { ...process.env, ...ticket } });
  const options = { classpath: 'hadoop', conf: home, properties: { 'java.security.krb5.conf': kdc.config } };
  expect(await runRole(apacheRuntime, 'namenode', ['-format', '-nonInteractive'], options)).toMatchObject({ code: 0 });
  nameNode = startRole(apacheRuntime, 'namenode', [], options);
  const exited = nameNode.exited.then(() => nameNode.output());
  const started = eventually('the RPC port', async () => {
    const { endpoints } = await halab('status', ticket);
    return endpoints[2].unavailable === 'kerberos' ? 'started' : undefined;
  });
  expect(await Promise.race([started, exited])).toBe('started');
});

afterAll(async () => {
  nameNode?.kill('SIGKILL');
  await Promise.all([nameNode?.exited, kdc.stop()]);
});

test("with the user's ticket, /jmx and /conf are read after one SPNEGO exchange", async () => {
  const curl = execFileSync('sh', ['-c', 'command -v curl'], { encoding: 'utf8' }).trim();
  writeFileSync(at('curl'), `#!/bin/sh\necho run >> '${at('runs')}'\nexec '${curl}' "$@"\n`, { mode: 0o755 });
  const { hosts, endpoints } = await halab('status', { ...ticket, PATH: `${home}:${process.env.PATH}` });
  expect(endpoints.map(({ unavailable }) => unavailable)).toEqual(['down', 'down', 'kerberos', undefined]);
  expect(hosts[1].roles[0]).toMatchObject({
    haState: 'STANDBY',
    configSource: 'daemon',
    config: { namenode: { rollPeriodMs: 777_000 } },
  });
  expect(readFileSync(at('runs'), 'utf8')).toBe('run\n');
  expect((await halab('check', ticket)).findings.map(({ id }) => id)).toContain('no-active');
});

test('without a ticket, the state is unverified and the remedy is named', async () => {
  const { findings, unverified } = await halab('check', { ...ticket, KRB5CCNAME: `FILE:${at('none')}` });
  expect(findings.map(({ id }) => id)).not.toContain('no-active');
  expect(unverified[0]).toMatchObject({
    decisive: true,
    summary: expect.stringMatching(/^nn2 could not be read.*kinit/),
  });
});

test('without the trust store, the server is refused', async () => {
  rmSync(at('ssl-client.xml'));
  expect((await halab('status', ticket)).endpoints[3].detail).toContain('not trusted');
});
