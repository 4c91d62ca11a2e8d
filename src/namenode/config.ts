/** What a NameNode needs of a Hadoop configuration. Defaults are Hadoop 3.3.6's own; times in milliseconds. */
import { isWildcard } from '../base/host-port.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { groupsFrom, type GroupsOf } from '../config/hadoop/groups.js';
import { ipcClientFrom, type IpcClientKeys } from '../config/hadoop/ipc-client.js';
import { ipcServerFrom, type IpcServerKeys } from '../config/hadoop/ipc-server.js';
import {
  checkIdentity,
  getSuffixed,
  keySet,
  listenHost,
  loneRpcKey,
  nameNodeIds,
  nameNodesOf,
  parseHostPort,
  suffixed,
} from '../config/hadoop/nameservice.js';
import { servicePolicy } from '../config/hadoop/service-policy.js';
import { shownProperties, type ShownProperty } from '../config/hadoop/shown.js';
import type { Endpoint } from '../host/host.js';
import { quorumJournalConfigFrom } from '../journal/writer/config.js';
import type { QuorumJournalConfig } from '../journal/writer/config.js';
import type { ChecksumTypeProto } from '../wire/hadoop/gen/hdfs.js';
import { blockConfigFrom, type BlockConfig } from './blocks/config.js';
import { checksumTypeOf } from '../hdfs-client/data-config.js';
import { namespaceLimitsFrom, type NamespaceLimits } from './namespace/limits.js';
import { resourceConfigFrom, type ResourceConfig } from './resources.js';
import type { ServicePolicy } from '../wire/hadoop/rpc/service-authorization.js';
import { noSite, type Site } from './site.js';
import { bad, listed, storageConfigFrom, type StorageConfig } from './storage-config.js';
import { trashConfigFrom, type TrashConfig } from './trash-emptier.js';
import { CALL_LOG_PROPERTY } from '../base/call-log.js';

/** Another NameNode of the nameservice. */
export interface PeerNameNode {
  readonly nameNodeId: string;
  /** Its service RPC address if it has one, else its RPC address. */
  readonly rpc: Endpoint;
  readonly http: Endpoint;
}

export interface NameNodeConfig extends StorageConfig {
  /** Undefined: a NameNode without HA. */
  readonly nameserviceId: string | undefined;
  readonly nameNodeId: string | undefined;
  readonly rpc: Endpoint;
  readonly serviceRpc: Endpoint | undefined;
  readonly http: Endpoint;
  /** Where the sockets are bound, if *-bind-host says otherwise than the addresses above. */
  readonly bind: {
    readonly rpc: Endpoint;
    readonly serviceRpc: Endpoint | undefined;
    /** dfs.namenode.lifeline.rpc-address: a port for ZKFCs alone, which asks for health. */
    readonly lifelineRpc: Endpoint | undefined;
    readonly http: Endpoint;
  };
  readonly peers: readonly PeerNameNode[];
  /** dfs.namenode.edits.dir.minimum: it ends when fewer of the others are left. */
  readonly minimumEditsDirs: number;
  readonly quorumJournal: QuorumJournalConfig;
  readonly limits: NamespaceLimits;
  readonly resources: ResourceConfig;
  readonly trash: TrashConfig;
  readonly automaticFailover: boolean;
  readonly allowStaleReads: boolean;
  /** dfs.namenode.state.context.enabled */
  readonly stateContext: boolean;
  readonly notBecomeActiveInSafeMode: boolean;
  readonly restoresFailedStorage: boolean;
  readonly tailEditsPeriodMs: number;
  /** dfs.ha.tail-edits.period.backoff-max, where it is longer; 0: the period stays when there is nothing to read. */
  readonly tailEditsBackoffMaxMs: number;
  readonly tailInProgress: boolean;
  /** Negative: never asks the active to roll. */
  readonly logRollPeriodMs: number;
  readonly logRollRpcTimeoutMs: number;
  readonly standbyCheckpoints: boolean;
  readonly checkpointPeriodMs: number;
  readonly checkpointTxns: number;
  readonly checkpointCheckPeriodMs: number;
  readonly checkpointsRetained: number;
  readonly extraEditsRetained: number;
  readonly extraSegmentsRetained: number;
  readonly leaseHardLimitMs: number;
  readonly leaseRecheckMs: number;
  /** The active rolls by itself beyond this many transactions (checkpoint.txns times the multiplier). */
  readonly autoRollThreshold: number;
  readonly autoRollCheckMs: number;
  readonly blocks: BlockConfig;
  readonly site: Site;
  readonly imageTransferTimeoutMs: number;
  readonly ipcServer: IpcServerKeys;
  /** dfs.namenode.support.allow.format */
  readonly allowFormat: boolean;
  /** dfs.reformat.disabled */
  readonly reformatDisabled: boolean;
  /** dfs.namenode.list.*.num.responses: what one call may list. */
  readonly pages: { readonly openFiles: number; readonly cachePools: number; readonly cacheDirectives: number };
  /** dfs.namenode.inotify.max.events.per.rpc */
  readonly maxEventsPerRpc: number;
  /** How other NameNodes are reached. */
  readonly ipcClient: IpcClientKeys;
  /** Answers of getServerDefaults. */
  readonly serverDefaults: {
    readonly blockSize: number;
    readonly bytesPerChecksum: number;
    readonly checksumType: ChecksumTypeProto;
    readonly writePacketSize: number;
    readonly replication: number;
    readonly fileBufferSize: number;
    readonly encryptDataTransfer: boolean;
  };
  readonly groupsOf: GroupsOf;
  /** Who may call; undefined: everybody. */
  readonly services: ServicePolicy | undefined;
  /** Undefined: nobody wants hdfs-audit.log. */
  readonly audit: Audit | undefined;
  /** Records that a client's call has arrived. Defined only during a client test. */
  readonly callLog: (() => void) | undefined;
  /** dfs.namenode.top.*; undefined: not counted. */
  readonly top: { readonly minutes: readonly number[]; readonly users: number } | undefined;
  /** hadoop.security.groups.cache.secs: how long a user's groups are taken for what they were. */
  readonly groupsKeptMs: number;
  /** The files as they are now. Undefined where there are none. */
  readonly reread: NameNodeConfigOptions['reread'];
  readonly properties: ReadonlyMap<string, string>;
  /** For GET /conf. */
  readonly shown: () => readonly ShownProperty[];
}

export interface NameNodeConfigOptions {
  /** Absent or empty: the configuration names none. */
  readonly nameserviceId?: string;
  readonly nameNodeId?: string;
  /** The user the process runs as: owner of the file system and its superuser. */
  readonly user: string;
  /** What to bind to where the configuration says 0.0.0.0: a lab's host has an address of its own. */
  readonly address?: string;
  /** Absent: what the configuration names there is missing. */
  readonly site?: Site;
  readonly reread?: () => Promise<Configuration>;
}

const SERVICE_RPC = 'dfs.namenode.servicerpc-address';

/** Throws LabError BAD_CONFIG naming file and key. */
export function nameNodeConfigFrom(conf: Configuration, options: NameNodeConfigOptions): NameNodeConfig {
  const ns = options.nameserviceId || undefined;
  const nn = options.nameNodeId || undefined;
  checkIdentity(conf, ns, nn);
  const rpc = rpcAddress(conf, ns, nn);
  const serviceRpc = optionalAddress(conf, SERVICE_RPC, ns, nn, 8021);
  const lifelineRpc = optionalAddress(conf, 'dfs.namenode.lifeline.rpc-address', ns, nn, 8050);
  const httpConfigured = optionalAddress(conf, 'dfs.namenode.http-address', ns, nn, 9870) ?? {
    host: '0.0.0.0',
    port: 9870,
  };
  const httpIsDefault = conf.sourceOf(keySet(conf, 'dfs.namenode.http-address', ns, nn)) === 'default';
  const http = isWildcard(httpConfigured.host)
    ? { host: options.address ?? rpc.host, port: httpConfigured.port }
    : httpConfigured;
  const bind = (key: string, address: Endpoint): Endpoint => bound(conf, key, ns, nn, address, options.address);
  const storage = storageConfigFrom(conf, ns, nn);
  const checkpointTxns = conf.getLong('dfs.namenode.checkpoint.txns');
  const tailEditsPeriodMs = conf.getTimeMs('dfs.ha.tail-edits.period');
  const backoffMaxMs = conf.getTimeMs('dfs.ha.tail-edits.period.backoff-max');
  return Object.freeze({
    nameserviceId: ns,
    nameNodeId: nn,
    rpc,
    serviceRpc,
    http,
    bind: {
      rpc: bind('dfs.namenode.rpc-bind-host', rpc),
      serviceRpc: serviceRpc === undefined ? undefined : bind('dfs.namenode.servicerpc-bind-host', serviceRpc),
      lifelineRpc: lifelineRpc === undefined ? undefined : bind('dfs.namenode.lifeline.rpc-bind-host', lifelineRpc),
      // A wildcard that somebody wrote is meant; the default's is not: it would open the port to the network.
      http: bind('dfs.namenode.http-bind-host', httpIsDefault ? http : httpConfigured),
    },
    peers: peersOf(conf, ns, nn),
    ...storage,
    minimumEditsDirs: conf.getInt('dfs.namenode.edits.dir.minimum'),
    quorumJournal: quorumJournalConfigFrom(conf),
    limits: namespaceLimitsFrom(conf, options.user),
    resources: resourceConfigFrom(conf, {
      edits: storage.editsDirs,
      required: [...storage.requiredEditsDirs, ...checkedVolumes(conf)],
    }),
    trash: trashConfigFrom(conf),
    automaticFailover: conf.getBoolean(keySet(conf, 'dfs.ha.automatic-failover.enabled', ns)),
    stateContext: conf.getBoolean('dfs.namenode.state.context.enabled'),
    allowStaleReads: conf.getBoolean('dfs.ha.allow.stale.reads'),
    notBecomeActiveInSafeMode: conf.getBoolean('dfs.ha.nn.not-become-active-in-safemode'),
    restoresFailedStorage: conf.getBoolean('dfs.namenode.name.dir.restore'),
    tailEditsPeriodMs,
    tailEditsBackoffMaxMs: backoffMaxMs < tailEditsPeriodMs ? 0 : backoffMaxMs,
    tailInProgress: conf.getBoolean('dfs.ha.tail-edits.in-progress'),
    logRollPeriodMs: conf.getTimeMs('dfs.ha.log-roll.period'),
    logRollRpcTimeoutMs: Math.min(
      conf.getTimeMs('dfs.ha.log-roll.rpc.timeout'),
      conf.getTimeMs('dfs.ha.tail-edits.rolledits.timeout'),
    ),
    standbyCheckpoints: conf.getBoolean('dfs.ha.standby.checkpoints'),
    checkpointPeriodMs: conf.getTimeMs('dfs.namenode.checkpoint.period'),
    checkpointTxns,
    checkpointCheckPeriodMs: conf.getTimeMs('dfs.namenode.checkpoint.check.period'),
    checkpointsRetained: conf.getInt('dfs.namenode.num.checkpoints.retained'),
    extraEditsRetained: conf.getLong('dfs.namenode.num.extra.edits.retained'),
    extraSegmentsRetained: conf.getInt('dfs.namenode.max.extra.edits.segments.retained'),
    leaseHardLimitMs: conf.getLong('dfs.namenode.lease-hard-limit-sec') * 1000,
    leaseRecheckMs: conf.getLong('dfs.namenode.lease-recheck-interval-ms'),
    autoRollThreshold: checkpointTxns * conf.getDecimal('dfs.namenode.edit.log.autoroll.multiplier.threshold'),
    autoRollCheckMs: conf.getInt('dfs.namenode.edit.log.autoroll.check.interval.ms'),
    blocks: blockConfigFrom(conf),
    site: options.site ?? noSite,
    imageTransferTimeoutMs: conf.getLimitMs('dfs.image.transfer.timeout'),
    allowFormat: conf.getBoolean('dfs.namenode.support.allow.format'),
    reformatDisabled: conf.getBoolean('dfs.reformat.disabled'),
    pages: Object.freeze({
      openFiles: conf.getInt('dfs.namenode.list.openfiles.num.responses'),
      cachePools: conf.getInt('dfs.namenode.list.cache.pools.num.responses'),
      cacheDirectives: conf.getInt('dfs.namenode.list.cache.directives.num.responses'),
    }),
    maxEventsPerRpc: conf.getInt('dfs.namenode.inotify.max.events.per.rpc'),
    ipcServer: ipcServerFrom(conf),
    ipcClient: Object.freeze(ipcClientFrom(conf)),
    serverDefaults: Object.freeze({
      blockSize: conf.getSize('dfs.blocksize'),
      bytesPerChecksum: conf.getInt('dfs.bytes-per-checksum'),
      checksumType: checksumType(conf),
      writePacketSize: conf.getInt('dfs.client-write-packet-size'),
      replication: conf.getInt('dfs.replication'),
      fileBufferSize: conf.getInt('io.file.buffer.size'),
      encryptDataTransfer: conf.getBoolean('dfs.encrypt.data.transfer'),
    }),
    groupsOf: groupsFrom(conf, (options.site ?? noSite).readFile),
    services: servicePolicy(conf, (options.site ?? noSite).readFile),
    groupsKeptMs: conf.getInt('hadoop.security.groups.cache.secs') * 1000,
    audit: auditFrom(conf, options.site ?? noSite),
    callLog: conf.systemProperty(CALL_LOG_PROPERTY) === undefined ? undefined : options.site?.openCallLog?.(),
    top: topFrom(conf),
    reread: options.reread,
    // Made when somebody asks: eight hundred keys, each expanded.
    get properties() {
      return conf.entries();
    },
    shown: () => shownProperties(conf),
  });
}

export interface Audit {
  readonly write: (line: string) => void;
  /** Commands without a line. */
  readonly quiet: readonly string[];
  /** hadoop.caller.context.*: how much is told of what a client says that it does this for; absent: nothing. */
  readonly context?: { readonly longest: number; readonly longestSignature: number };
}

/** hdfs.audit.logger, which HDFS_AUDIT_LOGGER sets: `INFO,RFAAUDIT`. By default nobody listens. */
function auditFrom(conf: Configuration, site: Site): Audit | undefined {
  const [level = '', ...appenders] = (conf.systemProperty('hdfs.audit.logger') ?? '').split(',').map((s) => s.trim());
  const isWanted = /^(INFO|DEBUG|TRACE|ALL)$/i.test(level) && appenders.some((name) => !/^(NullAppender)?$/.test(name));
  const write = isWanted ? site.appendLog?.('hdfs-audit.log') : undefined;
  const quiet = /^INFO$/i.test(level) ? conf.getList('dfs.namenode.audit.log.debug.cmdlist') : [];
  if (write === undefined || !conf.getBoolean('hadoop.caller.context.enabled')) return write && { write, quiet };
  const longest = conf.getInt('hadoop.caller.context.max.size');
  const longestSignature = conf.getInt('hadoop.caller.context.signature.max.size');
  return { write, quiet, context: { longest, longestSignature } };
}

function topFrom(conf: Configuration): NameNodeConfig['top'] {
  if (!conf.getBoolean('dfs.namenode.top.enabled')) return undefined;
  const key = 'dfs.namenode.top.windows.minutes';
  const minutes = conf.getList(key).map(Number);
  if (minutes.length === 0 || minutes.some((each) => !(Number.isInteger(each) && each > 0)))
    throw bad(conf, key, `"${conf.get(key)}" is not a list of minutes`, 'write 1,5,25');
  return { minutes, users: conf.getInt('dfs.namenode.top.num.users') };
}

/** How often a checkpointer checks. Hadoop truncates a period below a second to 0, and then polls without a pause. */
export const checkpointPollMsOf = (config: NameNodeConfig): number =>
  Math.max(100, Math.min(config.checkpointCheckPeriodMs, config.checkpointPeriodMs));

function checksumType(conf: Configuration): ChecksumTypeProto {
  const [type, key] = [checksumTypeOf(conf), 'dfs.checksum.type'];
  if (type === undefined)
    throw bad(conf, key, `"${conf.get(key)}" is not a checksum type`, 'use CRC32C, CRC32 or NULL');
  return type;
}

function rpcAddress(conf: Configuration, ns: string | undefined, nn: string | undefined): Endpoint {
  const key = nn === undefined ? loneRpcKey(conf, ns ?? '') : keySet(conf, 'dfs.namenode.rpc-address', ns, nn);
  const text = key === undefined ? undefined : conf.get(key);
  if (key !== undefined && text) return parseHostPort(text, 8020, `${conf.sourceOf(key)}: ${key}`);
  throw bad(
    conf,
    suffixed('dfs.namenode.rpc-address', ns, nn),
    'is not set',
    'set it to the host:port of this NameNode',
  );
}

function optionalAddress(
  conf: Configuration,
  key: string,
  ns: string | undefined,
  nn: string | undefined,
  port: number,
): Endpoint | undefined {
  const where = keySet(conf, key, ns, nn);
  const text = conf.get(where);
  return text === undefined || text === '' ? undefined : parseHostPort(text, port, `${conf.sourceOf(where)}: ${where}`);
}

function bound(
  conf: Configuration,
  key: string,
  ns: string | undefined,
  nn: string | undefined,
  address: Endpoint,
  own: string | undefined,
): Endpoint {
  return { host: listenHost(getSuffixed(conf, key, ns, nn) || address.host, own), port: address.port };
}

function peersOf(conf: Configuration, ns: string | undefined, nn: string | undefined): PeerNameNode[] {
  if (ns === undefined || nameNodeIds(conf, ns).length === 0) return [];
  return nameNodesOf(conf, ns)
    .filter((other) => other.nameNodeId !== nn)
    .map((other) => ({
      nameNodeId: other.nameNodeId,
      // HAUtil.getConfForOtherNodes removes the plain key, which is this NameNode's own.
      rpc: (keySet(conf, SERVICE_RPC, ns, other.nameNodeId) !== SERVICE_RPC && other.serviceRpc) || other.rpc,
      http: other.http,
    }));
}

/** Directories that must have free space, in addition to the edits directories. */
export function checkedVolumes(conf: Configuration): readonly string[] {
  return listed(conf, 'dfs.namenode.resource.checked.volumes');
}
