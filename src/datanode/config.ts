/**
 * What a DataNode needs of a Hadoop configuration. Defaults are Hadoop 3.3.6's own; times in milliseconds. Mirrors
 * org.apache.hadoop.hdfs.server.datanode.{DNConf,StorageLocation} and DFSUtil.getNNServiceRpcAddressesForCluster.
 */
import { LabError } from '../base/errors.js';
import { endpointText, isWildcard } from '../base/host-port.js';
import type { Configuration } from '../config/hadoop/contract.js';
import type { ReadFile } from '../config/hadoop/groups.js';
import { ipcClientFrom, type IpcClientKeys } from '../config/hadoop/ipc-client.js';
import { ipcServerFrom, type IpcServerKeys } from '../config/hadoop/ipc-server.js';
import {
  listenHost,
  loneRpcKey,
  hasRpcAddress,
  nameNodeIds,
  nameNodesOf,
  nameserviceIds,
  parseHostPort,
  serviceAddressKey,
  suffixed,
} from '../config/hadoop/nameservice.js';
import { servicePolicy } from '../config/hadoop/service-policy.js';
import { webSettings } from '../config/hadoop/shown.js';
import { volumeOf } from '../config/hadoop/storage-keys.js';
import type { Endpoint } from '../host/host.js';
import { reservedFrom, type Reserved } from './store/reserved.js';
import { StorageTypeProto } from '../wire/hadoop/gen/hdfs.js';
import type { ServicePolicy } from '../wire/hadoop/rpc/service-authorization.js';
import type { DaemonSettings, LogDirectory } from '../wire/http/daemon-pages.js';

export interface StorageLocation {
  readonly path: string;
  readonly type: StorageTypeProto;
}

/** The NameNodes that a DataNode reports to under one nameservice: one without HA. */
export interface NameserviceAddresses {
  /** Undefined where the configuration names a NameNode and no nameservice. */
  readonly nameserviceId: string | undefined;
  readonly nameNodes: readonly { readonly nameNodeId: string | undefined; readonly rpc: Endpoint }[];
}

export interface DataNodeConfig {
  /** dfs.datanode.data.dir */
  readonly dataDirs: readonly StorageLocation[];
  /** dfs.datanode.address, where data comes and goes; dfs.datanode.http.address; dfs.datanode.ipc.address. */
  readonly transfer: Endpoint;
  readonly http: Endpoint;
  readonly ipc: Endpoint;
  /** dfs.datanode.hostname, or the host's own: what NameNodes and clients are told. */
  readonly hostName: string;
  readonly nameservices: readonly NameserviceAddresses[];
  /** The user that the process runs as: only it may shut the DataNode down. */
  readonly user: string;
  readonly heartbeatIntervalMs: number;
  readonly blockReportIntervalMs: number;
  readonly blockReportInitialDelayMs: number;
  /** dfs.blockreport.split.threshold: from so many blocks on, each storage is reported by itself. */
  readonly blockReportSplitThreshold: number;
  /** dfs.blockreport.incremental.intervalMsec: 0 sends what came at once. */
  readonly incrementalReportIntervalMs: number;
  /** dfs.datanode.failed.volumes.tolerated; -1: as long as one is left. */
  readonly failedVolumesTolerated: number;
  /** dfs.datanode.du.reserved: of each volume, kept for others. */
  readonly reserved: Reserved;
  /** dfs.datanode.synconclose */
  readonly syncOnClose: boolean;
  /** What takes longer than this with a disk or the next node is told in the log. */
  readonly slowIoWarningMs: number;
  /** dfs.client.socket-timeout: how long a peer may be silent; one hop more is given 5 s more. */
  readonly socketTimeoutMs: number;
  /** dfs.datanode.bp-ready.timeout: so long whoever wants a block waits for a DataNode that has just begun. */
  readonly poolReadyMs: number;
  /** dfs.datanode.restart.replica.expiration: so long after a restart for an upgrade writers find their blocks. */
  readonly restartExpiryMs: number;
  /** dfs.datanode.socket.reuse.keepalive: how long a connection waits for its next operation. */
  readonly keepAliveMs: number;
  /** dfs.datanode.max.transfer.threads */
  readonly maxTransfers: number;
  /** dfs.datanode.balance.bandwidthPerSec, bytes; dfs.datanode.balance.max.concurrent.moves. */
  readonly balanceBandwidth: number;
  readonly balanceMaxMoves: number;
  /** dfs.datanode.directoryscan.*: below 0 there is none. `msPerSecond`: so much of each second it works. */
  readonly directoryScan: { readonly intervalMs: number; readonly threads: number; readonly msPerSecond: number };
  /** dfs.block.scanner.volume.bytes.per.second, dfs.datanode.scan.period.hours; neither may be below 1. */
  readonly blockScan: { readonly bytesPerSecond: number; readonly periodMs: number };
  /** dfs.datanode.use.datanode.hostname */
  readonly connectByHostName: boolean;
  readonly ipcClient: IpcClientKeys;
  readonly ipcServer: IpcServerKeys;
  readonly web: DaemonSettings;
  /** Who may call; undefined: everybody. */
  readonly services: ServicePolicy | undefined;
  /** What the clients need that it is itself, for WebHDFS. */
  readonly conf: Configuration;
  /** The files as they are now. Undefined where there are none. */
  readonly reread: DataNodeConfigOptions['reread'];
}

export interface DataNodeConfigOptions {
  readonly user: string;
  /** The name of the host that it runs on. */
  readonly hostName: string;
  /** What to bind to where the configuration says 0.0.0.0: a lab's host has an address of its own. */
  readonly address?: string;
  readonly reread?: () => Promise<Configuration>;
  readonly site?: LogDirectory & { readonly readFile: ReadFile };
}

/** Throws LabError BAD_CONFIG naming file and key. */
export function dataNodeConfigFrom(conf: Configuration, options: DataNodeConfigOptions): DataNodeConfig {
  const dataDirs = storageLocations(conf);
  const failedVolumesTolerated = conf.getInt('dfs.datanode.failed.volumes.tolerated');
  if (failedVolumesTolerated < -1 || failedVolumesTolerated >= dataDirs.length) {
    throw bad(
      conf,
      'dfs.datanode.failed.volumes.tolerated',
      `Invalid value configured for dfs.datanode.failed.volumes.tolerated - ${failedVolumesTolerated}. ` +
        `Value configured is either less than -1 or >= to the number of configured volumes (${dataDirs.length}).`,
      'set it below the number of directories in dfs.datanode.data.dir',
    );
  }
  const endpoint = (key: string, port: number): Endpoint => {
    const found = parseHostPort(conf.get(key) ?? `0.0.0.0:${port}`, port, `${conf.sourceOf(key)}: ${key}`);
    return { host: listenHost(found.host, options.address), port: found.port };
  };
  return Object.freeze({
    dataDirs,
    transfer: endpoint('dfs.datanode.address', 9866),
    http: endpoint('dfs.datanode.http.address', 9864),
    ipc: endpoint('dfs.datanode.ipc.address', 9867),
    hostName: conf.getText('dfs.datanode.hostname') || options.hostName,
    nameservices: nameservicesOf(conf),
    user: options.user,
    heartbeatIntervalMs: conf.getTimeMs('dfs.heartbeat.interval'),
    blockReportIntervalMs: conf.getLong('dfs.blockreport.intervalMsec'),
    blockReportInitialDelayMs: conf.getTimeMs('dfs.blockreport.initialDelay'),
    blockReportSplitThreshold: conf.getLong('dfs.blockreport.split.threshold'),
    incrementalReportIntervalMs: conf.getLong('dfs.blockreport.incremental.intervalMsec'),
    failedVolumesTolerated,
    reserved: reservedFrom(conf),
    syncOnClose: conf.getBoolean('dfs.datanode.synconclose'),
    slowIoWarningMs: conf.getLong('dfs.datanode.slow.io.warning.threshold.ms'),
    socketTimeoutMs: conf.getLimitMs('dfs.client.socket-timeout'),
    poolReadyMs: conf.getTimeMs('dfs.datanode.bp-ready.timeout'),
    restartExpiryMs: conf.getLong('dfs.datanode.restart.replica.expiration') * 1000,
    keepAliveMs: conf.getInt('dfs.datanode.socket.reuse.keepalive'),
    maxTransfers: conf.getInt('dfs.datanode.max.transfer.threads'),
    balanceBandwidth: conf.getSize('dfs.datanode.balance.bandwidthPerSec'),
    balanceMaxMoves: conf.getInt('dfs.datanode.balance.max.concurrent.moves'),
    directoryScan: directoryScanOf(conf),
    blockScan: {
      bytesPerSecond: conf.getLong('dfs.block.scanner.volume.bytes.per.second'),
      periodMs: (conf.getLong('dfs.datanode.scan.period.hours') || SCAN_PERIOD_HOURS) * 3_600_000,
    },
    connectByHostName: conf.getBoolean('dfs.datanode.use.datanode.hostname'),
    ipcClient: Object.freeze(ipcClientFrom(conf)),
    ipcServer: ipcServerFrom(conf),
    web: webSettings(conf, options.site),
    services: servicePolicy(conf, options.site?.readFile),
    conf,
    reread: options.reread,
  });
}

function bad(conf: Configuration, key: string, problem: string, remedy: string): LabError {
  return new LabError('BAD_CONFIG', `${conf.sourceOf(key)}: ${key}: ${problem}`, { remedy, data: { key } });
}

/** What 0 means, for the sake of old configurations. */
const SCAN_PERIOD_HOURS = 504;

function directoryScanOf(conf: Configuration): DataNodeConfig['directoryScan'] {
  const key = 'dfs.datanode.directoryscan.interval';
  const seconds = Math.trunc(conf.getTimeMs(key) / 1000);
  if (seconds === 0)
    throw bad(conf, key, 'bound must be positive', 'set it to a second or more, or below 0 for no scan');
  const msPerSecond = conf.getInt('dfs.datanode.directoryscan.throttle.limit.ms.per.sec');
  return {
    intervalMs: seconds * 1000,
    threads: conf.getInt('dfs.datanode.directoryscan.threads'),
    msPerSecond: msPerSecond > 0 ? msPerSecond : 1000,
  };
}

/** `[SSD]file:///a,/b`: a tag gives the storage type, DISK without one. */
export function storageLocations(conf: Configuration): readonly StorageLocation[] {
  const key = 'dfs.datanode.data.dir';
  const found = new Map<string, StorageLocation>();
  for (const text of conf.getList(key)) {
    const { tag, uri, path: written } = volumeOf(text);
    const type = StorageTypeProto[(tag || 'DISK').toUpperCase() as keyof typeof StorageTypeProto];
    if (type === undefined || type === StorageTypeProto.PROVIDED)
      throw bad(conf, key, `unrecognized storage type in ${text}`, 'use DISK, SSD, ARCHIVE, RAM_DISK or NVDIMM');
    const path = written.replace(/(?<=.)\/+$/, '');
    if (!path.startsWith('/')) throw bad(conf, key, `"${uri}" is not an absolute path`, 'write an absolute path');
    found.set(path, Object.freeze({ path, type }));
  }
  if (found.size === 0) throw bad(conf, key, 'names no directory', 'name at least one absolute path');
  return Object.freeze([...found.values()]);
}

export function nameservicesOf(conf: Configuration): readonly NameserviceAddresses[] {
  const internal = conf.getList('dfs.internal.nameservices');
  const wanted = internal.length > 0 ? internal : nameserviceIds(conf);
  const unknown = wanted.find((id) => !nameserviceIds(conf).includes(id));
  if (unknown !== undefined)
    throw bad(conf, 'dfs.internal.nameservices', `Unknown nameservice: ${unknown}`, 'add it to dfs.nameservices');
  return (wanted.length === 0 ? [''] : wanted).map((id) => {
    const ids = nameNodeIds(conf, id);
    const isComplete =
      ids.length === 0 ? loneRpcKey(conf, id) !== undefined : ids.every((each) => hasRpcAddress(conf, id, each));
    if (!isComplete && /^hdfs:\/\/[^/]/.test(conf.get('fs.defaultFS') ?? ''))
      return { nameserviceId: id || undefined, nameNodes: withDefaultAddress(conf, id, ids) };
    if (ids.length === 0 && !isComplete)
      throw bad(
        conf,
        suffixed('dfs.namenode.rpc-address', id),
        'Incorrect configuration: namenode address dfs.namenode.servicerpc-address or dfs.namenode.rpc-address is ' +
          'not configured.',
        'set it to the host:port of the NameNode, or fs.defaultFS to hdfs://host:port',
      );
    const nameNodes = (ids.length === 0 ? [undefined] : ids).map((nameNodeId, index) => {
      const key = serviceAddressKey(conf, id, nameNodeId);
      const address =
        key === undefined ? undefined : parseHostPort(conf.get(key)!, 8020, `${conf.sourceOf(key)}: ${key}`);
      if (address !== undefined && !isWildcard(address.host)) return { nameNodeId, rpc: address };
      const { rpc } = nameNodesOf(conf, id)[index]!;
      return { nameNodeId, rpc: { host: rpc.host, port: address?.port ?? rpc.port } };
    });
    return { nameserviceId: id || undefined, nameNodes };
  });
}

/** As in Apache, a NameNode without an address is looked for at that of fs.defaultFS, even if that is a nameservice. */
function withDefaultAddress(
  conf: Configuration,
  id: string,
  ids: readonly string[],
): NameserviceAddresses['nameNodes'] {
  const nameNodes = (ids.length === 0 ? [undefined] : ids).map((nameNodeId) => {
    const key = serviceAddressKey(conf, id, nameNodeId) ?? 'fs.defaultFS';
    return { nameNodeId, rpc: parseHostPort(conf.get(key) ?? '', 8020, `${conf.sourceOf(key)}: ${key}`) };
  });
  return nameNodes.filter(
    ({ rpc }, at) => at === nameNodes.findIndex((other) => endpointText(other.rpc) === endpointText(rpc)),
  );
}
