/** The table of keys is true: what it says works is read, what it says is refused is refused, the rest warns. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import type { QuorumPeerConfig } from '../../src/config/quorum-peer-config.js';
import { loadZooConfig, systemProperties } from '../../src/config/zoo.js';
import { ZOOKEEPER_KEYS, type ZooKeeperKey } from '../../src/config/zookeeper/keys.js';
import { storePath } from './stores/stores.js';
import { keysPage } from './keys-page.js';

const root = mkdtempSync(join(tmpdir(), 'halab-keys-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));
mkdirSync(join(root, 'data', 'version-2'), { recursive: true });
writeFileSync(join(root, 'data', 'myid'), '1');
writeFileSync(join(root, 'dynamic'), 'server.1=a:5:6\nserver.2=b:5:6\n');

const login = (section: string, user: string): string =>
  `${section} { org.apache.zookeeper.server.auth.DigestLoginModule required user_${user}="x" username="${user}"; };\n`;
writeFileSync(
  join(root, 'jaas'),
  ['Server', 'QuorumServer', 'QuorumLearner'].map((one) => login(one, 'super')).join('') + login('Other', 'eve'),
);
writeFileSync(join(root, 'jaas2'), login('Server', 'bob'));

function load(lines: readonly string[], flags = '') {
  const keys = lines.map((line) => line.split('=', 1)[0]);
  const base = [
    `metricsProvider.className=${PROMETHEUS}`,
    'dataDir=/data',
    'clientPort=2181',
    'initLimit=5',
    'syncLimit=5',
    'server.1=a:1:2',
    'server.2=b:1:2',
  ];
  const dynamic = keys.includes('dynamicConfigFile');
  // One server alone is where standaloneEnabled makes a difference.
  if (keys.includes('standaloneEnabled')) base.pop();
  const kept = base.filter((line) => !keys.includes(line.split('=', 1)[0]) && !(dynamic && line.startsWith('server.')));
  const file = join(root, 'zoo.cfg');
  writeFileSync(file, [...kept, ...lines, ''].join('\n'));
  return loadZooConfig(file, {
    root,
    properties: systemProperties({ SERVER_JVMFLAGS: `-Djava.security.auth.login.config=${root}/jaas ${flags}` }),
  });
}

const PROMETHEUS = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

const storesOf = (of: string): readonly string[] => [
  `${of}.keyStore.location=${storePath('client.jks')}`,
  `${of}.keyStore.password=secret`,
  `${of}.trustStore.location=${storePath('trust.jks')}`,
  `${of}.trustStore.password=secret`,
];
const NETTY = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';
/** What has to be there for a key of TLS to mean something: between servers, or for clients. */
const tlsAround = (key: string): readonly string[] =>
  /quorum|admin|^portUnification/i.test(key)
    ? ['sslQuorum=true', ...storesOf('ssl.quorum')]
    : [NETTY, 'secureClientPort=2281', ...storesOf('ssl')];
type Samples = Readonly<Record<string, readonly [value: string, field: keyof QuorumPeerConfig | 'refusal']>>;

function samplesOfStores(of: string, field: keyof QuorumPeerConfig): Samples {
  return {
    [`${of}.keyStore.location`]: [storePath('server.p12'), field],
    [`${of}.keyStore.password`]: ['guess', 'refusal'],
    [`${of}.keyStore.passwordPath`]: [join(root, 'nosuch'), 'refusal'],
    [`${of}.trustStore.location`]: [storePath('client.jks'), field],
    [`${of}.trustStore.password`]: ['guess', 'refusal'],
    [`${of}.trustStore.passwordPath`]: [join(root, 'nosuch'), 'refusal'],
    [`${of}.clientAuth`]: ['none', field],
    [`${of}.hostnameVerification`]: ['false', field],
    [`${of}.ciphersuites`]: ['TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256,TLS_AES_128_GCM_SHA256', field],
    [`${of}.protocol`]: ['TLSv1.3', field],
    [`${of}.enabledProtocols`]: ['TLSv1.3', field],
  };
}

/** For each key that works: a value, and the part of the configuration that it changes. */
const SAMPLES: Samples = {
  dataDir: ['/data/.', 'dataDir'],
  dataLogDir: ['/log', 'dataLogDir'],
  clientPort: ['2182', 'client'],
  clientPortAddress: ['127.0.0.9', 'client'],
  'server.*': ['a:3:4', 'servers'],
  'group*': ['1:2', 'groups'],
  'weight*': ['2', 'groups'],
  dynamicConfigFile: [join(root, 'dynamic'), 'servers'],
  tickTime: ['100', 'tickTimeMs'],
  initLimit: ['6', 'initLimit'],
  syncLimit: ['6', 'syncLimit'],
  'leader.maxTimeToWaitForEpoch': ['6', 'epochPatienceMs'],
  connectToLearnerMasterLimit: ['6', 'connectToLearnerMasterLimit'],
  minSessionTimeout: ['6', 'minSessionTimeoutMs'],
  maxSessionTimeout: ['60001', 'maxSessionTimeoutMs'],
  maxClientCnxns: ['6', 'maxClientCnxns'],
  standaloneEnabled: ['false', 'mode'],
  localSessionsEnabled: ['true', 'localSessions'],
  localSessionsUpgradingEnabled: ['true', 'localSessions'],
  reconfigEnabled: ['true', 'reconfigEnabled'],
  observerMasterPort: ['2191', 'observerMasterPort'],
  version: ['7', 'version'],
  electionAlg: ['1', 'refusal'],
  peerType: ['leader', 'refusal'],
  quorumListenOnAllIPs: ['true', 'quorumListenOnAllIPs'],
  syncEnabled: ['false', 'syncEnabled'],
  'observer.syncEnabled': ['false', 'syncEnabled'],
  'autopurge.snapRetainCount': ['6', 'autopurge'],
  'autopurge.purgeInterval': ['6', 'autopurge'],
  snapCount: ['6', 'snapCount'],
  commitLogCount: ['600', 'commitLogCount'],
  '4lw.commands.whitelist': ['*', 'fourLetterWordWhitelist'],
  leaderServes: ['no', 'leaderServes'],
  extendedTypesEnabled: ['true', 'extendedTypesEnabled'],
  'DigestAuthenticationProvider.superDigest': ['super:x', 'superDigest'],
  enforceQuota: ['true', 'enforceQuota'],
  skipACL: ['yes', 'skipAcl'],
  enableEagerACLCheck: ['true', 'eagerAclCheck'],
  'audit.enable': ['true', 'audit'],
  maxCnxns: ['6', 'maxCnxns'],
  'nio.sessionlessCnxnTimeout': ['600', 'sessionlessTimeoutMs'],
  forceSync: ['no', 'forceSync'],
  flushDelay: ['6', 'flush'],
  maxWriteQueuePollTime: ['6', 'flush'],
  maxBatchSize: ['6', 'flush'],
  'digest.enabled': ['false', 'digestEnabled'],
  'closeSessionTxn.enabled': ['false', 'closeSessionTxnEnabled'],
  quorumCnxnTimeoutMs: ['600', 'quorumCnxnTimeoutMs'],
  snapSizeLimitInKb: ['7', 'snapSizeLimitBytes'],
  'snapshot.trust.empty': ['true', 'trustEmptySnapshot'],
  txnLogSizeLimitInKb: ['7', 'txnLogSizeLimitBytes'],
  preAllocSize: ['7', 'preAllocBytes'],
  'fsync.warningthresholdms': ['7', 'fsyncWarningMs'],
  cnxTimeout: ['600', 'cnxTimeoutMs'],
  'zookeeper.multiAddress.enabled': ['false', 'refusal'],
  'multiAddress.reachabilityCheckTimeoutMs': ['600', 'reachabilityTimeoutMs'],
  'fastleader.minNotificationInterval': ['600', 'minNotificationIntervalMs'],
  'fastleader.maxNotificationInterval': ['600', 'maxNotificationIntervalMs'],
  electionPortBindRetry: ['6', 'electionPortTries'],
  'znode.container.checkIntervalMs': ['600', 'containerCheckIntervalMs'],
  'znode.container.maxPerMinute': ['600', 'containersPerMinute'],
  'znode.container.maxNeverUsedIntervalMs': ['600', 'containerUnusedMs'],
  'snapshot.compression.method': ['gz', 'snapshotCompression'],
  snapshotSizeFactor: ['0.5', 'snapshotSizeFactor'],
  'db.autocreate': ['false', 'autoCreateDb'],
  emulate353TTLNodes: ['true', 'emulate353TtlNodes'],
  'datadir.autocreate': ['false', 'refusal'],
  'readonlymode.enabled': ['true', 'readOnlyEnabled'],
  'jute.maxbuffer': ['4096', 'juteMaxBuffer'],
  'jute.maxbuffer.extrasize': ['4096', 'juteExtraBytes'],
  'authProvider.*': ['org.apache.zookeeper.server.auth.SASLAuthenticationProvider', 'authentication'],
  'DigestAuthenticationProvider.enabled': ['false', 'authentication'],
  'DigestAuthenticationProvider.digestAlg': ['SHA-256', 'authentication'],
  'enforce.auth.enabled': ['true', 'refusal'],
  'enforce.auth.schemes': ['digest', 'authentication'],
  sessionRequireClientSASLAuth: ['true', 'refusal'],
  allowSaslFailedClients: ['true', 'authentication'],
  'java.security.auth.login.config': [join(root, 'jaas2'), 'authentication'],
  'sasl.serverconfig': ['Other', 'authentication'],
  'SASLAuthenticationProvider.superPassword': ['y', 'authentication'],
  superUser: ['bob', 'authentication'],
  'superUser.*': ['bob', 'authentication'],
  letAnySaslUserDoX: ['bob', 'authentication'],
  ensembleAuthName: ['x', 'authentication'],
  'quorum.auth.enableSasl': ['true', 'quorumAuth'],
  'quorum.auth.learnerRequireSasl': ['true', 'quorumAuth'],
  'quorum.auth.serverRequireSasl': ['true', 'quorumAuth'],
  'quorum.auth.learner.saslLoginContext': ['Other', 'quorumAuth'],
  'quorum.auth.server.saslLoginContext': ['Other', 'quorumAuth'],
  ...Object.fromEntries(
    [
      ...['globalOutstandingLimit', 'request_throttle_max_requests', 'request_throttle_stall_time'],
      ...['throttled_op_wait_time', 'largeRequestThreshold', 'largeRequestMaxBytes'],
    ].map((name) => [name, ['6', 'requestThrottle'] as const]),
  ),
  request_throttle_drop_stale: ['false', 'requestThrottle'],
  request_stale_connection_check: ['false', 'requestThrottle'],
  request_stale_latency_check: ['true', 'requestThrottle'],
  'leader.maxConcurrentSnapSyncs': ['6', 'observerThrottle'],
  'leader.maxConcurrentDiffSyncs': ['6', 'observerThrottle'],
  'observer.reconnectDelayMs': ['6', 'observerThrottle'],
  'observer.election.DelayMs': ['6', 'observerThrottle'],
  leaderConnectDelayDuringRetryMs: ['6', 'leaderRetryMs'],
  ...Object.fromEntries(
    [
      ...['tokens', 'fill_time', 'fill_count', 'freeze_time', 'drop_increase', 'drop_decrease', 'decrease_ratio'],
      ...['global_session_weight', 'renew_session_weight', 'local_session_weight'],
    ].map((name) => [`connection_throttle_${name}`, ['7', 'connectionThrottle'] as const]),
  ),
  connection_throttle_weight_enabled: ['true', 'connectionThrottle'],
  'admin.forceHttps': ['true', 'admin'],
  'admin.portUnification': ['true', 'admin'],
  secureClientPort: ['6', 'secureClient'],
  secureClientPortAddress: ['127.0.0.9', 'secureClient'],
  'client.portUnification': ['true', 'clientPortUnification'],
  sslQuorum: ['false', 'quorumTls'],
  portUnification: ['true', 'quorumTls'],
  'X509AuthenticationProvider.superUser': ['x', 'x509SuperUser'],
  ...samplesOfStores('ssl', 'clientTls'),
  ...samplesOfStores('ssl.quorum', 'quorumTls'),
  'admin.enableServer': ['false', 'admin'],
  'admin.serverAddress': ['127.0.0.9', 'admin'],
  'admin.serverPort': ['6', 'admin'],
  'admin.commandURL': ['/6', 'admin'],
  'admin.idleTimeout': ['6', 'admin'],
  'metricsProvider.className': ['org.apache.zookeeper.metrics.impl.NullMetricsProvider', 'metrics'],
  'metricsProvider.httpHost': ['127.0.0.9', 'metrics'],
  'metricsProvider.httpPort': ['6', 'metrics'],
  'metricsProvider.exportJvmInfo': ['false', 'metrics'],
};

/** What has to stand beside a key for it to make a difference. */
const QUORUM_AUTH = ['quorum.auth.enableSasl=true', 'quorum.auth.learnerRequireSasl=true'];
const BESIDE: Readonly<Record<string, readonly string[]>> = {
  'zookeeper.multiAddress.enabled': ['server.1=a:2888:3888|b:2888:3888'],
  'quorum.auth.learnerRequireSasl': QUORUM_AUTH.slice(0, 1),
  'quorum.auth.serverRequireSasl': QUORUM_AUTH,
  'quorum.auth.learner.saslLoginContext': QUORUM_AUTH,
  'quorum.auth.server.saslLoginContext': QUORUM_AUTH,
  standaloneEnabled: ['standaloneEnabled=true'],
  localSessionsUpgradingEnabled: ['localSessionsEnabled=true'],
  'weight*': ['group.1=1:2'],
  connection_throttle_global_session_weight: ['connection_throttle_weight_enabled=true'],
  connection_throttle_renew_session_weight: ['connection_throttle_weight_enabled=true'],
  connection_throttle_local_session_weight: ['connection_throttle_weight_enabled=true'],
};

const inFile = ({ where }: ZooKeeperKey): boolean => where !== 'property';
const byFlag = ({ where }: ZooKeeperKey): boolean => where !== 'zoo.cfg';
const concrete = ({ key }: ZooKeeperKey): string => key.replace(/\.?\*$/, '.1');
const property = (entry: ZooKeeperKey): string => (entry.where === 'both' ? 'zookeeper.' : '') + concrete(entry);
const of = (state: ZooKeeperKey['state']) => ZOOKEEPER_KEYS.filter((entry) => entry.state === state);
const named = (entry: ZooKeeperKey) => [`${entry.key} (${entry.where})`, entry] as const;

/** A value of the right type that asks for something. */
function asking({ asks, type }: ZooKeeperKey): string {
  const values = type === 'text' || type === undefined ? ['x', 'true', 'false', '7'] : ['7', 'true', 'false'];
  const fits = (value: string) =>
    type === 'boolean' ? !/7/.test(value) : type === undefined || type === 'text' || value === '7';
  return values.find((value) => fits(value) && asks?.(value) !== false)!;
}

test('no key stands twice', () => {
  const names = ZOOKEEPER_KEYS.map(({ key, where }) => `${key} ${where}`);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

describe('what works', () => {
  test.each(of('works').map(named))('%s changes what a server is told', (_name, entry) => {
    const [value, field] = SAMPLES[entry.key]!;
    const around = BESIDE[entry.key] ?? (/ssl|secure|nification|https/i.test(entry.key) ? tlsAround(entry.key) : []);
    const beside = around.filter((line) => !line.startsWith(`${entry.key}=`));
    const tries: (() => QuorumPeerConfig)[] = [];
    if (inFile(entry)) tries.push(() => load([...beside, `${concrete(entry)}=${value}`]).config);
    if (byFlag(entry)) tries.push(() => load(beside, `-D${property(entry)}=${value}`).config);
    for (const one of tries) {
      if (field === 'refusal') {
        if (entry.key === 'datadir.autocreate')
          rmSync(join(root, 'data', 'version-2'), { recursive: true, force: true });
        expect(one).toThrow();
        mkdirSync(join(root, 'data', 'version-2'), { recursive: true });
      } else expect(one()[field]).not.toEqual(load(around).config[field]);
    }
  });

  test('and the servers read it', () => {
    const folder = fileURLToPath(new URL('../../src/zookeeper/', import.meta.url));
    const text = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => readFileSync(join(folder, name), 'utf8'))
      .join('\n');
    const read = (field: string) =>
      new RegExp(`[cC]onfig\\.${field}\\b|\\{[^}]*\\b${field}\\b[^}]*\\} = [\\w.#]*[cC]onfig\\b`).test(text);
    const fields = [...new Set(Object.values(SAMPLES).map(([, field]) => field))].filter(
      (field) => field !== 'refusal',
    );
    expect(fields.filter((field) => !read(field))).toEqual([]);
  });
});

test.each(of('refused').map(named))('refused: %s', (_name, entry) => {
  const value = asking(entry);
  if (inFile(entry)) expect(() => load([`${concrete(entry)}=${value}`])).toThrow(entry.note);
  if (byFlag(entry)) expect(() => load([], `-D${property(entry)}=${value}`)).toThrow(entry.note);
});

test.each(of('no meaning here').map(named))('without meaning: %s', (_name, entry) => {
  const value = asking(entry);
  const warning = expect.stringContaining(entry.note);
  if (inFile(entry)) expect(load([`${concrete(entry)}=${value}`]).warnings).toContainEqual(warning);
  if (byFlag(entry)) expect(load([], `-D${property(entry)}=${value}`).warnings).toContainEqual(warning);
});

test('the page of keys is that of the table', async () => {
  await expect(keysPage()).toMatchFileSnapshot('../../src/KEYS.md');
});
