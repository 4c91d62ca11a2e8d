/**
 * What a QuorumPeer needs to know, as a frozen, validated object. `config/zookeeper/load.ts` builds it from
 * zoo.cfg, myid and system properties; tests and the simulator build it with `quorumPeerConfig`. Mirrors the keys of
 * org.apache.zookeeper.server.quorum.QuorumPeerConfig that decide anything here; what a key of zoo.cfg means, its
 * defaults and its errors are the builder's business.
 *
 * Not here, because not offered: elections other than FastLeaderElection (electionAlg=3).
 */
import { LabError } from '../base/errors.js';
import type { Endpoint } from '../base/endpoint.js';
import type { Voting } from '../base/quorum.js';
import type { RunningConfig } from '../base/running-config.js';
import { listenHost } from './hadoop/nameservice.js';
import { THROTTLE_DEFAULTS, type Throttles } from './throttle-config.js';
import type { AdminServerConfig, MetricsConfig } from './zookeeper/web-faces.js';

/** Where the others reach a server. */
export interface PeerAddress {
  readonly host: string;
  /** Where it listens for learners when it leads (2888). */
  readonly quorumPort: number;
  /** Where it listens for election connections (3888). */
  readonly electionPort: number;
}

/** One `server.N=host:quorumPort:electionPort[|...][:role][;[clientAddress:]clientPort]` line. */
export interface QuorumServer extends PeerAddress {
  readonly sid: number;
  /** Further addresses of the same server, for the day on which a network is lost. */
  readonly more?: readonly PeerAddress[];
  readonly type: 'participant' | 'observer';
  /** From `;clientPort` at the end of the line, if it is there. */
  readonly client: Endpoint | undefined;
}

export function addressesOf(server: QuorumServer): readonly PeerAddress[] {
  return server.more === undefined ? [server] : [server, ...server.more];
}

/** `group.N` and `weight.N`: a quorum is more than half of the votes in more than half of the groups. */
export interface VotingGroups {
  /** Server numbers by the group's. */
  readonly groups: ReadonlyMap<number, readonly number[]>;
  /** Votes by server number: of all that are in a group. */
  readonly weights: ReadonlyMap<number, number>;
}

/** The voters among `servers`, and their groups. */
export function configuredVoting(config: {
  readonly servers: readonly QuorumServer[];
  readonly groups?: VotingGroups | undefined;
}): Voting<QuorumServer> {
  const { groups, weights } = config.groups ?? {};
  return {
    voters: config.servers.filter(({ type }) => type === 'participant'),
    groups: groups && [...groups.values()].map((sids) => sids.map((sid) => ({ sid, weight: weights?.get(sid) ?? 1 }))),
  };
}

/** What a server reports of its configuration when it starts. */
export function runningConfigOf(config: QuorumPeerConfig): NonNullable<RunningConfig['zookeeper']> {
  const { voters, groups } = configuredVoting(config);
  return {
    voters: voters.map(({ sid }) => sid),
    isHierarchical: groups !== undefined,
    ...(groups && { groups }),
    tickMs: config.tickTimeMs,
  };
}

/** Who clients may be, and how they prove it: config/zookeeper/authentication.ts reads it. */
export interface AuthenticationConfig {
  /** Those that have a provider. */
  readonly schemes: readonly string[];
  /** Requests are taken only from those who have an identity of one of `enforcedSchemes`. */
  readonly isEnforced: boolean;
  readonly enforcedSchemes: readonly string[];
  /** Of the scheme digest, as node:crypto calls it. */
  readonly digestAlgorithm: string;
  /** Passwords by name; undefined: there is no SASL. */
  readonly saslUsers: ReadonlyMap<string, string> | undefined;
  readonly saslSuperUsers: readonly string[];
  /** What an ACL grants to the SASL user of this name, every SASL user has. */
  readonly anySaslUserIs: string | undefined;
  readonly allowSaslFailedClients: boolean;
  /** Undefined: a client may name any ensemble. */
  readonly ensembleNames: readonly string[] | undefined;
}

export const AUTHENTICATION_DEFAULTS: AuthenticationConfig = Object.freeze({
  schemes: Object.freeze(['ip', 'digest']),
  isEnforced: false,
  enforcedSchemes: Object.freeze([]),
  digestAlgorithm: 'sha1',
  saslUsers: undefined,
  saslSuperUsers: Object.freeze([]),
  anySaslUserIs: undefined,
  allowSaslFailedClients: false,
  ensembleNames: undefined,
});

/** Keys and certificates, as PEM: config/zookeeper/tls.ts reads them. */
export interface TlsConfig {
  /** Undefined: a client without a name. */
  readonly key: string | undefined;
  readonly certificates: readonly string[];
  /** Undefined: those that everybody trusts. */
  readonly trusted: readonly string[] | undefined;
  readonly protocols: readonly string[];
  /** Undefined: Node's own list. */
  readonly ciphers: string | undefined;
  /** Whether those that connect have to show a certificate. */
  readonly clientAuth: 'need' | 'want' | 'none';
  /** Whether the other's certificate has to name its host. */
  readonly checksHost: boolean;
}

/** How servers log in to each other by SASL. */
export interface QuorumAuthConfig {
  /** What we say when we connect; undefined: we do not log in. */
  readonly login: { readonly user: string; readonly password: string } | undefined;
  /** Passwords by name, of those that connect. */
  readonly users: ReadonlyMap<string, string>;
  /** Nobody else is let in. */
  readonly isRequired: boolean;
}

/** As the names of the files end. */
export type SnapshotCompression = 'none' | 'gz' | 'snappy';

export interface QuorumPeerConfig extends Throttles {
  /** 'standalone' when zoo.cfg names no servers (or one only): no election, no ports but the client's. */
  readonly mode: 'quorum' | 'standalone';
  /** `myid`. 1 in standalone mode (Apache's own sessions start from server id 1 there). */
  readonly sid: number;
  /** All servers, in the order of sid; empty in standalone mode. */
  readonly servers: readonly QuorumServer[];
  /** Undefined: one vote each, and a majority of all is a quorum. */
  readonly groups: VotingGroups | undefined;
  /** The zxid with which these servers became the ensemble; 0: somebody wrote them down. */
  readonly version: bigint;
  /** Clients may change who is in the ensemble. */
  readonly reconfigEnabled: boolean;
  /** One server alone is no ensemble, and none can become it. */
  readonly standaloneEnabled: boolean;
  /** Where a follower takes observers, which it carries to the leader; 0: it takes none. */
  readonly observerMasterPort: number;
  /** `readonlymode.enabled`: without a quorum it serves reads to clients that allow it. */
  readonly readOnlyEnabled: boolean;
  /** zoo.cfg, absolute: beside it stands who is in the ensemble when that changes; undefined: nowhere. */
  readonly file: string | undefined;
  /** Address clients connect to, host `0.0.0.0` when zoo.cfg names none; undefined: it serves none. */
  readonly client: Endpoint | undefined;
  /** The same, with TLS. */
  readonly secureClient: Endpoint | undefined;
  /** For clients that speak TLS: on `secureClient`, and with `clientPortUnification` on `client` as well. */
  readonly clientTls: TlsConfig | undefined;
  readonly clientPortUnification: boolean;
  /** `zookeeper.X509AuthenticationProvider.superUser`: whose certificate opens everything. */
  readonly x509SuperUser: string | undefined;
  /** Between servers: who connects speaks it if `connects`; who listens takes nothing else unless `alsoPlain`. */
  readonly quorumTls: (TlsConfig & { readonly connects: boolean; readonly alsoPlain: boolean }) | undefined;
  readonly tickTimeMs: number;
  /** Ticks a learner may take to connect and synchronise. */
  readonly initLimit: number;
  /** Ticks a learner may lag behind. */
  readonly syncLimit: number;
  /** Who is elected gives up after so long if a server that voted for it looks for a leader again; below 0: not. */
  readonly epochPatienceMs: number;
  /** Ticks for connecting to the leader; 0: initLimit. */
  readonly connectToLearnerMasterLimit: number;
  /** `zookeeper.leaderConnectDelayDuringRetryMs`: a learner knocks at its leader's port for four times as long. */
  readonly leaderRetryMs: number;
  readonly dataDir: string;
  /** Equal to dataDir when zoo.cfg does not set it. */
  readonly dataLogDir: string;
  /** Transactions between two snapshots (before Apache's random half is taken off). */
  readonly snapCount: number;
  /** The same in bytes of transactions; 0: no limit. */
  readonly snapSizeLimitBytes: number;
  /** Transactions kept in memory for DIFF (`zookeeper.commitLogCount`). */
  readonly commitLogCount: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** Connections an address may hold; 0: no limit. */
  readonly maxClientCnxns: number;
  readonly fourLetterWordWhitelist: readonly string[];
  readonly autopurge: {
    readonly snapRetainCount: number;
    /** 0: never. */
    readonly purgeIntervalHours: number;
  };
  /** Observers write the log and snapshots as followers do. */
  readonly syncEnabled: boolean;
  readonly quorumListenOnAllIPs: boolean;
  /** Longest packet accepted, bytes (`jute.maxbuffer`). */
  readonly juteMaxBuffer: number;
  /** `zookeeper.jute.maxbuffer.extrasize`: by so much longer may be what comes from other servers, or from the disk. */
  readonly juteExtraBytes: number;
  /** `zookeeper.leaderServes`. */
  readonly leaderServes: boolean;
  /**
   * localSessionsEnabled, localSessionsUpgradingEnabled: sessions are known to the ensemble (none), to their own server
   * only, or to the ensemble from their first ephemeral node on.
   */
  readonly localSessions: 'none' | 'only' | 'upgraded';
  /** `zookeeper.extendedTypesEnabled`: nodes with a time to live. */
  readonly extendedTypesEnabled: boolean;
  /** `zookeeper.emulate353TTLNodes`: also those that 3.5.3 made. */
  readonly emulate353TtlNodes: boolean;
  /** `zookeeper.DigestAuthenticationProvider.superDigest`: `super:base64(sha1(super:password))`. */
  readonly superDigest: string | undefined;
  readonly authentication: AuthenticationConfig;
  /** Undefined: servers do not authenticate. */
  readonly quorumAuth: QuorumAuthConfig | undefined;
  /** `zookeeper.enforceQuota`: hard limits of `/zookeeper/quota` refuse what exceeds them. */
  readonly enforceQuota: boolean;
  /** `zookeeper.skipACL`: no ACL is checked. */
  readonly skipAcl: boolean;
  /** `zookeeper.enableEagerACLCheck`: also by the server whose client asks, before the leader hears of it. */
  readonly eagerAclCheck: boolean;
  /** `zookeeper.audit.enable` */
  readonly audit: boolean;
  /** `zookeeper.maxCnxns`: connections to the whole server; 0: no limit. */
  readonly maxCnxns: number;
  /** `zookeeper.nio.sessionlessCnxnTimeout`: a connection that gets no session is closed after this time. */
  readonly sessionlessTimeoutMs: number;
  /** `zookeeper.digest.enabled`: transactions and snapshots carry the tree's digest, and it is compared. */
  readonly digestEnabled: boolean;
  /** `zookeeper.closeSessionTxn.enabled`: a session's end names the nodes that go with it. */
  readonly closeSessionTxnEnabled: boolean;
  /** `zookeeper.quorumCnxnTimeoutMs`: the time for a handshake at the election port; 0: `syncLimit` ticks. */
  readonly quorumCnxnTimeoutMs: number;
  /** `zookeeper.forceSync`: off, the log is not synced before a transaction is acknowledged. */
  readonly forceSync: boolean;
  /** `zookeeper.preAllocSize`: by so much a file of the log is made longer before it is needed. */
  readonly preAllocBytes: number;
  /** `fsync.warningthresholdms`: a sync of the log that takes longer is told of. */
  readonly fsyncWarningMs: number;
  /** `zookeeper.txnLogSizeLimitInKb`: a file of the log that has grown beyond this is followed by another. */
  readonly txnLogSizeLimitBytes: number;
  /** `zookeeper.snapshot.compression.method`: of the snapshots that are written; all are read. */
  readonly snapshotCompression: SnapshotCompression;
  /** `zookeeper.snapshotSizeFactor`: how much of the log on disk a learner is sent, as part of a snapshot's size. */
  readonly snapshotSizeFactor: number;
  /** `zookeeper.db.autocreate`: a server of an ensemble may begin with nothing, and vote. */
  readonly autoCreateDb: boolean;
  /** `zookeeper.snapshot.trust.empty`: a log without any snapshot is played from its beginning. */
  readonly trustEmptySnapshot: boolean;
  /** `zookeeper.cnxTimeout`: how long an election connection may take to be made. */
  readonly cnxTimeoutMs: number;
  /** `zookeeper.fastleader.minNotificationInterval`: how soon votes are told again; then ever later. */
  readonly minNotificationIntervalMs: number;
  /** `zookeeper.fastleader.maxNotificationInterval`: up to this. */
  readonly maxNotificationIntervalMs: number;
  /** `zookeeper.multiAddress.enabled`: whether a server may have several addresses. */
  readonly multiAddressEnabled: boolean;
  /** The same where a server has several addresses, and another one can be tried. */
  readonly reachabilityTimeoutMs: number;
  /** `zookeeper.electionPortBindRetry`: how often it is tried to open the election port; 0: until it works. */
  readonly electionPortTries: number;
  /** `znode.container.checkIntervalMs`: how often empty containers and nodes past their time to live are looked for. */
  readonly containerCheckIntervalMs: number;
  /** `znode.container.maxPerMinute` */
  readonly containersPerMinute: number;
  /** `znode.container.maxNeverUsedIntervalMs`: a container that never had a child goes after so long; 0: it stays. */
  readonly containerUnusedMs: number;
  /** Undefined: no AdminServer. */
  readonly admin: AdminServerConfig | undefined;
  /** Undefined: no metrics are exported. */
  readonly metrics: MetricsConfig | undefined;
  /** For messages: the file this was read from, or 'defaults'. */
  readonly source: string;
}

/** Apache 3.8.4's defaults for everything but identity, addresses and directories. */
export const QUORUM_PEER_DEFAULTS = Object.freeze({
  groups: undefined,
  version: 0n,
  reconfigEnabled: false,
  standaloneEnabled: true,
  observerMasterPort: 0,
  readOnlyEnabled: false,
  file: undefined,
  tickTimeMs: 3000,
  initLimit: 10,
  syncLimit: 5,
  epochPatienceMs: -1,
  connectToLearnerMasterLimit: 0,
  leaderRetryMs: 100,
  snapCount: 100_000,
  snapSizeLimitBytes: 4 * 1024 ** 3,
  commitLogCount: 500,
  maxClientCnxns: 60,
  fourLetterWordWhitelist: Object.freeze(['srvr']) as readonly string[],
  autopurge: Object.freeze({ snapRetainCount: 3, purgeIntervalHours: 0 }),
  syncEnabled: true,
  quorumListenOnAllIPs: false,
  juteMaxBuffer: 0xfffff,
  juteExtraBytes: 0xfffff,
  leaderServes: true,
  localSessions: 'none',
  extendedTypesEnabled: false,
  emulate353TtlNodes: false,
  superDigest: undefined,
  authentication: AUTHENTICATION_DEFAULTS,
  quorumAuth: undefined,
  secureClient: undefined,
  clientTls: undefined,
  clientPortUnification: false,
  x509SuperUser: undefined,
  quorumTls: undefined,
  enforceQuota: false,
  skipAcl: false,
  eagerAclCheck: false,
  audit: false,
  maxCnxns: 0,
  sessionlessTimeoutMs: 10_000,
  ...THROTTLE_DEFAULTS,
  digestEnabled: true,
  closeSessionTxnEnabled: true,
  quorumCnxnTimeoutMs: 0,
  forceSync: true,
  preAllocBytes: 0,
  fsyncWarningMs: 1000,
  txnLogSizeLimitBytes: Number.POSITIVE_INFINITY,
  snapshotCompression: 'none',
  snapshotSizeFactor: 0.33,
  autoCreateDb: true,
  trustEmptySnapshot: false,
  cnxTimeoutMs: 5000,
  minNotificationIntervalMs: 200,
  maxNotificationIntervalMs: 60_000,
  multiAddressEnabled: false,
  reachabilityTimeoutMs: 1000,
  containerCheckIntervalMs: 60_000,
  containersPerMinute: 10_000,
  containerUnusedMs: 0,
  electionPortTries: 3,
  admin: undefined,
  metrics: undefined,
  source: 'defaults',
});

type Given = Pick<QuorumPeerConfig, 'sid' | 'servers' | 'client' | 'dataDir'> & Partial<QuorumPeerConfig>;

/**
 * Completes a configuration with Apache's defaults (session limits are 2 and 20 ticks), checks it and freezes it.
 * Throws LabError `BAD_CONFIG`.
 */
export function quorumPeerConfig(given: Given): QuorumPeerConfig {
  const tickTimeMs = given.tickTimeMs ?? QUORUM_PEER_DEFAULTS.tickTimeMs;
  const config: QuorumPeerConfig = {
    ...QUORUM_PEER_DEFAULTS,
    mode: given.servers.length > 0 ? 'quorum' : 'standalone',
    dataLogDir: given.dataDir,
    minSessionTimeoutMs: 2 * tickTimeMs,
    maxSessionTimeoutMs: 20 * tickTimeMs,
    ...given,
    servers: Object.freeze([...given.servers].sort((a, b) => a.sid - b.sid)),
  };
  const bad = (what: string, remedy: string): LabError =>
    new LabError('BAD_CONFIG', `${config.source}: ${what}`, { remedy });
  if (config.mode === 'quorum') {
    const sids = config.servers.map((server) => server.sid);
    if (new Set(sids).size !== sids.length)
      throw bad('two server.N lines have the same N', 'give every server a number of its own');
    if (!sids.includes(config.sid)) {
      throw bad(
        `My id ${config.sid} not in the peer list ${sids.join(', ')} (${config.dataDir}/myid)`,
        `write this server's number into ${config.dataDir}/myid, or add a line server.${config.sid}=host:2888:3888`,
      );
    }
    if (!config.servers.some((server) => server.type === 'participant'))
      throw bad('every server is an observer', 'make at least one a participant');
    if (config.initLimit <= 0) throw bad('initLimit is not set', 'set initLimit, for example initLimit=10');
    if (config.syncLimit <= 0) throw bad('syncLimit is not set', 'set syncLimit, for example syncLimit=5');
  }
  if (!(config.tickTimeMs > 0))
    throw bad(`tickTime is ${config.tickTimeMs}`, 'set tickTime, for example tickTime=2000');
  if (config.minSessionTimeoutMs > config.maxSessionTimeoutMs) {
    throw bad('minSessionTimeout is larger than maxSessionTimeout', 'make minSessionTimeout the smaller one');
  }
  return Object.freeze(config);
}

/**
 * The same on a host of a lab, whose address is given: a wildcard means the host's own address, and
 * `quorumListenOnAllIPs` has nothing to add.
 */
export function confinedTo(address: string | undefined, config: QuorumPeerConfig): QuorumPeerConfig {
  if (address === undefined) return config;
  const here = <Face extends { readonly endpoint: Endpoint }>(face: Face | undefined): Face | undefined =>
    face && { ...face, endpoint: { ...face.endpoint, host: listenHost(face.endpoint.host, address) } };
  return {
    ...config,
    quorumListenOnAllIPs: false,
    client: config.client && { ...config.client, host: listenHost(config.client.host, address) },
    secureClient: config.secureClient && {
      ...config.secureClient,
      host: listenHost(config.secureClient.host, address),
    },
    admin: here(config.admin),
    metrics: here(config.metrics),
    servers: config.servers.map((server) =>
      server.sid === config.sid ? { ...server, host: listenHost(server.host, address) } : server,
    ),
  };
}
