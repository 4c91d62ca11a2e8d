/**
 * The configuration of the server that runs here, from zoo.cfg, myid and system properties: Apache 3.8.4's rules and
 * defaults, with errors that name file, line and key. What the server does with it is zookeeper/'s business. Mirrors
 * the second half of QuorumPeerConfig.parseProperties, and the places where ZooKeeper's classes read their properties.
 */
import { join, resolve } from 'node:path';
import { isWildcard } from '../../base/host-port.js';
import type { Endpoint } from '../../base/endpoint.js';
import { belowRoot } from '../../base/below-root.js';
import { LabError } from '../../base/errors.js';
import { withJavaException } from '../../base/java-exception.js';
import { javaTrim } from '../properties.js';
import {
  quorumPeerConfig,
  QUORUM_PEER_DEFAULTS,
  type QuorumPeerConfig,
  type QuorumServer,
  type SnapshotCompression,
} from '../quorum-peer-config.js';
import { authenticationOf, quorumAuthOf } from './authentication.js';
import type { SystemProperties } from './jvm-flags.js';
import { securityOf } from './secure-ports.js';
import { Settings } from './settings.js';
import { throttlesOf } from './throttles.js';
import { bad, badFile, boolean, integer, placeOf } from './values.js';
import { adminServerOf, metricsOf } from './web-faces.js';
import type { ZooFile } from './zoo-file.js';

/** Apache's exit code for what is wrong before a server runs: ExitCode.UNEXPECTED_ERROR. */
const UNEXPECTED_ERROR = 1;

const HIGHEST_SID_WITH_TTL = 254;

export interface LoadedZoo {
  readonly config: QuorumPeerConfig;
  readonly warnings: readonly string[];
}

/** As loadZooConfig, of a file that has been read, for a server whose number is known; looks at no directory. */
export function zooConfigOf(zoo: ZooFile, myid: number, properties?: SystemProperties): LoadedZoo {
  return configOf(zoo, new Settings(zoo, properties), myid, '');
}

export function configOf(zoo: ZooFile, settings: Settings, myid: number | undefined, root: string): LoadedZoo {
  const int = (key: string, fallback: number): number => {
    const found = zoo.properties.get(key);
    return found === undefined ? fallback : integer(found);
  };
  const flag = (key: string, fallback: boolean): boolean => {
    const found = zoo.properties.get(key);
    return found === undefined ? fallback : boolean(found);
  };

  const distributed = isDistributed(zoo, flag('standaloneEnabled', true));
  const limits = timesOf(zoo, int);
  const client = clientOf(zoo, myid);
  if (distributed) checkEnsemble(zoo, root, myid, int);
  const several = zoo.servers.find(({ more }) => more !== undefined);
  const multiAddressEnabled = settings.flag('zookeeper.multiAddress.enabled', false);
  if (several !== undefined && !multiAddressEnabled)
    throw badFile(
      zoo.file,
      `server.${several.sid} has several addresses, but multiAddress is disabled`,
      'Add -Dzookeeper.multiAddress.enabled=true to SERVER_JVMFLAGS. It has no effect in zoo.cfg.',
    );
  if (distributed && myid! > HIGHEST_SID_WITH_TTL && settings.flag('zookeeper.extendedTypesEnabled', false))
    throw new LabError('BAD_CONFIG', `${zoo.file}: extendedTypesEnabled: my id ${myid} is too high for it`, {
      remedy: `Use a server id of at most ${HIGHEST_SID_WITH_TTL}. With higher ids, session ids are mistaken for TTLs.`,
      data: { exitCode: 2 },
    });
  const dataLogDir = zoo.properties.get('dataLogDir')?.value ?? zoo.dataDir;
  const peerType = zoo.properties.get('peerType');
  const [said, role] = [peerType?.value, zoo.servers.find(({ sid }) => sid === myid)?.type].map((type) =>
    (type ?? 'participant').toUpperCase(),
  );
  const warnings = [...zoo.warnings];
  if (said !== role)
    warnings.push(
      `${peerType === undefined ? zoo.file : placeOf(peerType)}: Peer type from servers list (${role}) doesn't match ` +
        `peerType (${said}). Defaulting to servers list.`,
    );

  const config = quorumPeerConfig({
    sid: distributed ? myid! : 1,
    servers: distributed ? zoo.servers : [],
    groups: zoo.groups,
    version: zoo.version,
    multiAddressEnabled,
    reconfigEnabled: flag('reconfigEnabled', false),
    observerMasterPort: Math.max(0, int('observerMasterPort', 0)),
    standaloneEnabled: flag('standaloneEnabled', true),
    file: resolve(zoo.file),
    client,
    dataDir: zoo.dataDir,
    dataLogDir,
    ...limits,
    initLimit: int('initLimit', QUORUM_PEER_DEFAULTS.initLimit),
    syncLimit: int('syncLimit', QUORUM_PEER_DEFAULTS.syncLimit),
    connectToLearnerMasterLimit: int('connectToLearnerMasterLimit', 0),
    maxClientCnxns: int('maxClientCnxns', QUORUM_PEER_DEFAULTS.maxClientCnxns),
    quorumListenOnAllIPs: flag('quorumListenOnAllIPs', false),
    localSessions: !flag('localSessionsEnabled', false)
      ? 'none'
      : flag('localSessionsUpgradingEnabled', false)
        ? 'upgraded'
        : 'only',
    autopurge: {
      snapRetainCount: Math.max(3, int('autopurge.snapRetainCount', 3)),
      purgeIntervalHours: Math.max(0, int('autopurge.purgeInterval', 0)),
    },
    authentication: authenticationOf(zoo, settings),
    ...securityOf(zoo, settings, distributed),
    ...throttlesOf(settings),
    quorumAuth: distributed ? quorumAuthOf(zoo, settings) : undefined,
    admin: adminServerOf(zoo, settings, distributed),
    metrics: metricsOf(zoo),
    ...propertiesOf(settings, flag('syncEnabled', true)),
    source: zoo.file,
  });
  return { config, warnings: [...warnings, ...settings.warnings] };
}

/** What ZooKeeper's classes read as system properties. */
function propertiesOf(settings: Settings, syncEnabled: boolean): Partial<QuorumPeerConfig> {
  const readOnlyEnabled = settings.flag('readonlymode.enabled', false);
  const juteMaxBuffer = settings.integer('jute.maxbuffer', QUORUM_PEER_DEFAULTS.juteMaxBuffer);
  const { electionPortTries } = QUORUM_PEER_DEFAULTS;
  const tries = settings.integer('zookeeper.electionPortBindRetry', electionPortTries);
  const interval = (bound: 'min' | 'max', usualMs: number): number =>
    Math.max(1, settings.integer(`zookeeper.fastleader.${bound}NotificationInterval`, usualMs));
  return {
    snapCount: Math.max(2, settings.integer('zookeeper.snapCount', QUORUM_PEER_DEFAULTS.snapCount)),
    // Fewer than the default is not taken either.
    commitLogCount: Math.max(
      QUORUM_PEER_DEFAULTS.commitLogCount,
      settings.decimal('zookeeper.commitLogCount', QUORUM_PEER_DEFAULTS.commitLogCount),
    ),
    fourLetterWordWhitelist: fourLetterWords(settings.get('zookeeper.4lw.commands.whitelist'), readOnlyEnabled),
    syncEnabled: settings.flag('zookeeper.observer.syncEnabled', syncEnabled),
    epochPatienceMs: settings.integer('zookeeper.leader.maxTimeToWaitForEpoch', QUORUM_PEER_DEFAULTS.epochPatienceMs),
    leaderRetryMs: settings.integer('zookeeper.leaderConnectDelayDuringRetryMs', QUORUM_PEER_DEFAULTS.leaderRetryMs),
    leaderServes: settings.get('zookeeper.leaderServes') !== 'no',
    juteMaxBuffer,
    juteExtraBytes: Math.max(1024, settings.integer('zookeeper.jute.maxbuffer.extrasize', juteMaxBuffer)),
    extendedTypesEnabled: settings.flag('zookeeper.extendedTypesEnabled', false),
    emulate353TtlNodes: settings.flag('zookeeper.emulate353TTLNodes', false),
    superDigest: settings.get('zookeeper.DigestAuthenticationProvider.superDigest'),
    enforceQuota: settings.flag('zookeeper.enforceQuota', false),
    eagerAclCheck: settings.flag('zookeeper.enableEagerACLCheck', false),
    skipAcl: settings.get('zookeeper.skipACL') === 'yes',
    audit: settings.flag('zookeeper.audit.enable', false),
    maxCnxns: settings.integer('zookeeper.maxCnxns', 0),
    sessionlessTimeoutMs: Math.max(
      1,
      settings.integer('zookeeper.nio.sessionlessCnxnTimeout', QUORUM_PEER_DEFAULTS.sessionlessTimeoutMs),
    ),
    cnxTimeoutMs: settings.number('zookeeper.cnxTimeout', QUORUM_PEER_DEFAULTS.cnxTimeoutMs),
    minNotificationIntervalMs: interval('min', QUORUM_PEER_DEFAULTS.minNotificationIntervalMs),
    maxNotificationIntervalMs: interval('max', QUORUM_PEER_DEFAULTS.maxNotificationIntervalMs),
    reachabilityTimeoutMs: settings.number(
      'zookeeper.multiAddress.reachabilityCheckTimeoutMs',
      QUORUM_PEER_DEFAULTS.reachabilityTimeoutMs,
    ),
    electionPortTries: tries < 0 ? electionPortTries : tries,
    containerCheckIntervalMs: Math.max(
      1,
      settings.integer('znode.container.checkIntervalMs', QUORUM_PEER_DEFAULTS.containerCheckIntervalMs),
    ),
    containersPerMinute: Math.max(
      1,
      settings.integer('znode.container.maxPerMinute', QUORUM_PEER_DEFAULTS.containersPerMinute),
    ),
    containerUnusedMs: Math.max(0, settings.long('znode.container.maxNeverUsedIntervalMs', 0)),
    digestEnabled: settings.flag('zookeeper.digest.enabled', true),
    closeSessionTxnEnabled: settings.flag('zookeeper.closeSessionTxn.enabled', true),
    quorumCnxnTimeoutMs: Math.max(0, settings.integer('zookeeper.quorumCnxnTimeoutMs', 0)),
    forceSync: settings.get('zookeeper.forceSync') !== 'no',
    snapSizeLimitBytes:
      1024 * settings.long('zookeeper.snapSizeLimitInKb', QUORUM_PEER_DEFAULTS.snapSizeLimitBytes / 1024),
    txnLogSizeLimitBytes: limit(1024 * settings.long('zookeeper.txnLogSizeLimitInKb', 0)),
    preAllocBytes: Math.max(0, 1024 * settings.decimal('zookeeper.preAllocSize', QUORUM_PEER_DEFAULTS.preAllocBytes)),
    fsyncWarningMs: settings.long(
      'zookeeper.fsync.warningthresholdms',
      settings.long('fsync.warningthresholdms', QUORUM_PEER_DEFAULTS.fsyncWarningMs),
    ),
    readOnlyEnabled,
    autoCreateDb: settings.flag('zookeeper.db.autocreate', true),
    snapshotSizeFactor: settings.share('zookeeper.snapshotSizeFactor', QUORUM_PEER_DEFAULTS.snapshotSizeFactor),
    snapshotCompression: compression(settings.get('zookeeper.snapshot.compression.method')),
    trustEmptySnapshot: settings.flag('zookeeper.snapshot.trust.empty', false),
  };
}

/** Any other method is none. */
function compression(method: string | undefined): SnapshotCompression {
  return (['gz', 'snappy'] as const).find((one) => one === method?.toLowerCase()) ?? 'none';
}

/** 0 or less: none. */
function limit(number: number): number {
  return number > 0 ? number : Number.POSITIVE_INFINITY;
}

/** `srvr`, which zkServer.sh asks, is answered whatever the list says; `*` is all. */
function fourLetterWords(text: string | undefined, readOnlyEnabled: boolean): readonly string[] {
  // By isro clients of a read-only server look for a better one.
  const always = readOnlyEnabled ? ['srvr', 'isro'] : ['srvr'];
  const words = (text ?? '')
    .split(',')
    .map(javaTrim)
    .filter((word) => word !== '');
  return [...words, ...always.filter((word) => !words.includes(word))];
}

/** Whether the servers are an ensemble; throws where observers have none to observe. */
function isDistributed(zoo: ZooFile, standaloneEnabled: boolean): boolean {
  const participants = zoo.servers.filter((server) => server.type === 'participant').length;
  if (participants === 0 && !standaloneEnabled)
    throw badFile(
      zoo.file,
      'standaloneEnabled=false and no server.N line of a participant',
      'add server.N lines, or remove standaloneEnabled',
    );
  if (participants <= 1 && standaloneEnabled && zoo.servers.length > participants)
    throw badFile(zoo.file, 'observers need an ensemble to observe', 'add server.N lines of participants');
  return participants > 1 || (participants === 1 && !standaloneEnabled);
}

/** The tick of a file and the sessions that its server grants. Throws LabError `BAD_CONFIG`. */
export function sessionLimits(zoo: ZooFile): ReturnType<typeof timesOf> {
  return timesOf(zoo, (key, fallback) => {
    const found = zoo.properties.get(key);
    return found === undefined ? fallback : integer(found);
  });
}

/** Sums of 32 bits, as Java's: a tick of 25 days is too long for 20 of them. */
function timesOf(
  zoo: ZooFile,
  int: (key: string, fallback: number) => number,
): Pick<QuorumPeerConfig, 'tickTimeMs' | 'minSessionTimeoutMs' | 'maxSessionTimeoutMs'> {
  const tickTimeMs = int('tickTime', QUORUM_PEER_DEFAULTS.tickTimeMs);
  const tick = zoo.properties.get('tickTime');
  if (tickTimeMs <= 0)
    throw bad(tick!, `is ${tickTimeMs}`, 'Specify the tick length in milliseconds, for example 2000.');
  const min = int('minSessionTimeout', -1);
  const max = int('maxSessionTimeout', -1);
  const minSessionTimeoutMs = min === -1 ? Math.imul(tickTimeMs, 2) : min;
  const maxSessionTimeoutMs = max === -1 ? Math.imul(tickTimeMs, 20) : max;
  if (minSessionTimeoutMs > maxSessionTimeoutMs)
    throw badFile(
      zoo.file,
      `minSessionTimeout (${minSessionTimeoutMs}) is larger than maxSessionTimeout (${maxSessionTimeoutMs})`,
      'make minSessionTimeout the smaller one; where they are not set they are 2 and 20 times tickTime',
    );
  return { tickTimeMs, minSessionTimeoutMs, maxSessionTimeoutMs };
}

/** clientPort and clientPortAddress, or what stands behind the semicolon of the own line; undefined: no clients. */
export function clientOf(zoo: ZooFile, myid: number | undefined): Endpoint | undefined {
  const address = zoo.properties.get('clientPortAddress');
  if (zoo.clientPort === undefined && address !== undefined)
    throw bad(address, 'set, but clientPort is not', 'add a line clientPort=2181');
  const own = zoo.servers.find(({ sid }) => sid === myid);
  if (zoo.clientPort === undefined) return own?.client;
  const host = (address?.value ?? '0.0.0.0').replace(/^\[(.*)\]$/, '$1');
  const client: Endpoint = { host, port: zoo.clientPort };
  if (own?.client === undefined) return client;
  checkSameClient(zoo, client, own);
  return own.client;
}

/** Two different answers to one question are refused. Names may be addresses of each other: only ports tell then. */
function checkSameClient(zoo: ZooFile, client: Endpoint, own: QuorumServer): void {
  const there = own.client!;
  const wild = isWildcard(client.host);
  const hostsDiffer = !wild && client.host !== there.host && (isLiteral(client.host) || isWildcard(there.host));
  if (client.port === there.port && !hostsDiffer) return;
  throw bad(
    zoo.properties.get('clientPort')!,
    `clients connect to ${client.host}:${client.port}, but server.${own.sid} specifies ${there.host}:${there.port}`,
    'Specify the client port once: remove clientPort and clientPortAddress, or the part after the semicolon.',
  );
}

function isLiteral(host: string): boolean {
  return host.includes(':') || /^[\d.]+$/.test(host);
}

function checkEnsemble(
  zoo: ZooFile,
  root: string,
  myid: number | undefined,
  int: (key: string, fallback: number) => number,
): void {
  for (const key of ['initLimit', 'syncLimit']) {
    const ticks = int(key, 0);
    if (ticks === 0) throw badFile(zoo.file, `${key} is not set`, `add a line ${key}=${key === 'initLimit' ? 10 : 5}`);
    if (ticks < 0) throw bad(zoo.properties.get(key)!, `is ${ticks}`, 'write a number of ticks');
  }
  const numbers = zoo.servers.map((server) => server.sid).join(', ');
  if (myid === undefined) {
    const error = new LabError(
      'MYID_MISSING',
      `${zoo.file}: ${join(belowRoot(root, zoo.dataDir), 'myid')} file is missing`,
      {
        remedy: `write this server's number into it, one of ${numbers}`,
        data: { dataDir: belowRoot(root, zoo.dataDir), exitCode: 2 },
      },
    );
    throw withJavaException(error, 'java.lang.IllegalArgumentException: myid file is missing');
  }
  if (!zoo.servers.some(({ sid }) => sid === myid))
    throw new LabError(
      'BAD_CONFIG',
      `${zoo.file}: My id ${myid} not in the peer list ${numbers} (${zoo.dataDir}/myid)`,
      {
        remedy: `write this server's number into ${zoo.dataDir}/myid, or add a line server.${myid}=host:2888:3888`,
        data: { exitCode: UNEXPECTED_ERROR },
      },
    );
}
