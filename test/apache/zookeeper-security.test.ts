/** The doors of a server beside Apache's own client and servers: SASL with passwords of a JAAS file, and TLS. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { Perms } from '../../src/wire/zookeeper/data/acl.js';
import { store, storePath } from '../config/stores/stores.js';
import { eventually, java } from './apache.js';
import { ZooServers } from './zookeeper-mixed/zoo-servers.js';

const servers = new ZooServers();
afterAll(() => servers.stopAll());

const jaas = (name: string, password: string): string => {
  const file = join(servers.directory, `${name}-${password}.jaas`);
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  writeFileSync(
    file,
    `Server {\n  ${module}\n  user_super="adminsecret"\n  user_jürgen="grün\\"";\n};\n` +
      `Client { ${module} username="${name}" password="${password}"; };\n`,
  );
  return file;
};

/** One command of Apache's zkCli; what it printed. */
async function zkCli(sid: number, login: readonly [string, string], ...words: string[]): Promise<string> {
  const { stdout, stderr } = await java(
    'org.apache.zookeeper.ZooKeeperMain',
    ['-server', `${servers.host(sid)}:2181`, ...words],
    {
      classpath: 'zk',
      properties: { 'java.security.auth.login.config': jaas(...login) },
    },
  );
  return stdout + stderr;
}

describe('SASL with clients', () => {
  beforeAll(async () => {
    const lines = [
      'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      'sessionRequireClientSASLAuth=true',
      'admin.enableServer=false',
    ];
    const flags = [`java.security.auth.login.config=${jaas('jürgen', 'grün\\"')}`];
    await Promise.all([servers.start(1, 'apache', { lines, flags }), servers.start(2, 'ours', { lines, flags })]);
    await Promise.all([servers.serving(1), servers.serving(2)]);
  });

  test("Apache's zkCli logs in to ours, and is refused with a wrong password", async () => {
    expect(await zkCli(2, ['jürgen', 'grün\\"'], 'create', '/a', 'x', 'auth::cdrwa')).toContain('Created /a');
    expect(await zkCli(2, ['jürgen', 'grün\\"'], 'getAcl', '/a')).toContain("'sasl,'jürgen\n: cdrwa");
    expect(await zkCli(2, ['super', 'adminsecret'], 'get', '/a')).toMatch(/^x$/m);
    expect(await zkCli(2, ['super', 'guess'], 'ls', '/')).toMatch(/AuthFailed|failed to authenticate/i);
  });

  test("our client logs in to Apache's, and is refused with a wrong password", async () => {
    const client = (password: string): ZooKeeperClient =>
      new ZooKeeperClient(createLiveHost({ id: 'client' }), {
        connectString: `${servers.host(1)}:2181`,
        sessionTimeoutMs: 8000,
        sasl: { user: 'jürgen', password },
      });
    const known = client('grün"');
    expect(await known.whoAmI()).toContainEqual({ authScheme: 'sasl', user: 'jürgen' });
    await known.close();
    await expect(client('grün').getData('/')).rejects.toMatchObject({ code: 'AuthFailed' });
  });
});

test('servers of both makes log in to each other, and the switch-on goes one by one', async () => {
  const ensemble = new ZooServers();
  const sids = [1, 2, 3];
  const file = join(ensemble.directory, 'quorum.jaas');
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  writeFileSync(
    file,
    `QuorumServer { ${module} user_zk="secret"; };\nQuorumLearner { ${module} username="zk" password="secret"; };\n`,
  );
  const flags = [`java.security.auth.login.config=${file}`];
  const auth = (...names: string[]): string[] => names.map((name) => `quorum.auth.${name}=true`);
  const strict = ['admin.enableServer=false', ...auth('enableSasl', 'learnerRequireSasl', 'serverRequireSasl')];
  const soft = ['admin.enableServer=false', ...auth('enableSasl', 'learnerRequireSasl')];
  const make = (sid: number) => (sid === 2 ? 'apache' : 'ours');
  try {
    await Promise.all(sids.map((sid) => ensemble.start(sid, make(sid), { sids, flags, lines: soft })));
    await ensemble.serving(...sids);
    for (const sid of sids) {
      await ensemble.stop(sid);
      await ensemble.start(sid, make(sid), { sids, flags, lines: strict });
      await ensemble.serving(...sids);
    }
    // A stranger is not let in.
    await ensemble.stop(3);
    await ensemble.start(3, 'ours', { sids, lines: ['admin.enableServer=false'] });
    await ensemble.serving(1, 2);
    await eventually('a refusal', () =>
      /does not authenticate, but authentication is required/.test(ensemble.output(1)) ? true : undefined,
    );
    await expect(ensemble.mode(3)).resolves.toBeUndefined();
  } finally {
    await ensemble.stopAll();
  }
});

/** Of Java's client, and of servers: `ssl` or `ssl.quorum`. */
const stores = (of: string, own: string): readonly string[] => [
  `${of}.keyStore.location=${storePath(own)}`,
  `${of}.keyStore.password=secret`,
  `${of}.trustStore.location=${storePath('trust.p12')}`,
  `${of}.trustStore.password=secret`,
  // Loopback addresses of tests stand in no certificate.
  `${of}.hostnameVerification=false`,
];

test('TLS with clients, and between servers, switched on one by one', async () => {
  const ensemble = new ZooServers();
  const sids = [1, 2, 3];
  const lines = [
    'admin.enableServer=false',
    'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
    'secureClientPort=2281',
    'secureClientPortAddress={host}',
    ...stores('ssl', 'server.p12'),
    ...stores('ssl.quorum', 'server.p12'),
  ];
  const make = (sid: number) => (sid === 2 ? 'apache' : 'ours');
  const all = (...own: (readonly string[])[]) =>
    Promise.all(sids.map((sid) => ensemble.start(sid, make(sid), { sids, lines: [...lines, ...own[sid - 1]!] })));
  const [could, does, only] = [
    ['portUnification=true'],
    ['portUnification=true', 'sslQuorum=true'],
    ['sslQuorum=true'],
  ];
  try {
    // In the middle of it: some speak TLS already, and all listen to both.
    await all(could, could, does);
    await ensemble.serving(...sids);
    await ensemble.stop(2);
    await ensemble.start(2, 'apache', { sids, lines: [...lines, ...does] });
    await ensemble.serving(...sids);
    await ensemble.stop(...sids);
    await all(only, only, only);
    await ensemble.serving(...sids);
    const properties = [
      'client.secure=true',
      'clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
      ...stores('ssl', 'client.jks'),
    ].map((line) => `zookeeper.${line}`.split('=') as [string, string]);
    const { stdout, stderr } = await java(
      'org.apache.zookeeper.ZooKeeperMain',
      ['-server', `${ensemble.host(1)}:2281`, 'create', '/alice', 'x', 'auth::cdrwa'],
      { classpath: 'zk', properties: Object.fromEntries(properties) },
    );
    expect(stdout + stderr).toContain('Created /alice');
    const tls = {
      ...store('client.jks'),
      trusted: store('trust.jks').certificates,
      protocols: ['TLSv1.2'],
      checksHost: false,
    };
    const client = new ZooKeeperClient(createLiveHost({ id: 'client' }), {
      connectString: `${ensemble.host(2)}:2281`,
      sessionTimeoutMs: 8000,
      tls,
    });
    await client.sync('/');
    expect((await client.getAcl('/alice')).acl).toEqual([
      { perms: Perms.ALL, id: { scheme: 'x509', id: 'CN=alice,OU=a b,O=lab' } },
    ]);
    await client.close();
  } finally {
    await ensemble.stopAll();
  }
});
