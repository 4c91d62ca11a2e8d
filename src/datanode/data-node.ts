/**
 * A DataNode: volumes, replicas, a port for data, one for RPC, one for HTTP, and a block pool for each nameservice.
 * Nothing of it is global: a process may run many. Mirrors org.apache.hadoop.hdfs.server.datanode.DataNode.
 */
import { hasCode, messageOf } from '../base/errors.js';
import { endpointText, isWildcard } from '../base/host-port.js';
import { newUuid } from '../base/uuid.js';
import { HADOOP_VERSION } from '../base/versions.js';
import type { Host } from '../host/host.js';
import type { RunningRole } from '../host/role.js';
import type { DatanodeRegistrationProto } from '../wire/hadoop/gen/datanode-protocol.js';
import type { NamespaceInfoProto } from '../wire/hadoop/gen/hdfs-server.js';
import type { DatanodeIDProto } from '../wire/hadoop/gen/hdfs.js';
import { createRpcClient, type RpcClient } from '../wire/hadoop/rpc/client.js';
import { createRpcServer, type RpcServer } from '../wire/hadoop/rpc/server.js';
import { daemonPages } from '../wire/http/daemon-pages.js';
import { forgedRequestAnswer } from '../wire/http/forged-requests.js';
import type { Bean } from '../wire/http/jmx.js';
import { processBeans } from '../wire/http/process-beans.js';
import { rpcBeans } from '../wire/http/rpc-beans.js';
import {
  createHttpServer,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type HttpServer,
} from '../wire/http/server.js';
import { dataNodeBeans } from './beans.js';
import { nameservicesOf, type DataNodeConfig, type StorageLocation } from './config.js';
import { BlockPool } from './pool/block-pool.js';
import { Commands } from './pool/commands.js';
import type { DataNodeParts } from './pool/parts.js';
import { clientDatanodeCalls, type DataNodeAdmin } from './rpc/client-datanode-calls.js';
import { interDatanodeCalls } from './rpc/inter-datanode-calls.js';
import { ioException } from './refusal.js';
import { BlockScanner } from './scan/block-scanner.js';
import { DirectoryScanner } from './scan/directory-scanner.js';
import { BlockStore } from './store/block-store.js';
import { loadPool } from './store/load.js';
import { announceRestart } from './store/restart.js';
import { isPoolId } from './store/names.js';
import type { Replica } from './store/replica.js';
import { DATANODE_LAYOUT_VERSION } from './store/version-file.js';
import { Volume } from './store/volume.js';
import { openVolumes, VolumeWatch, type OpenedVolumes } from './store/volumes.js';
import { BalanceThrottle } from './transfer/balance-throttle.js';
import { Counters } from './transfer/counters.js';
import type { TransferNode } from './transfer/node.js';
import { TransferServer } from './transfer/server.js';

/** DatanodeProtocol's error codes. */
const DISK_ERROR = 1;
const FATAL_DISK_ERROR = 3;
/** An administrator's command to shut down is answered first. */
const SHUTDOWN_DELAY_MS = 1000;

/**
 * Resolves once its ports are open; NameNodes are sought from then on. Rejects LabError ADDRESS_IN_USE, LOCKED,
 * CORRUPT, DISK_FAILED, naming address or directory.
 */
export async function startDataNode(host: Host, config: DataNodeConfig): Promise<RunningRole> {
  const node = new DataNode(host, config, await openVolumes(host, config));
  try {
    await node.start();
  } catch (error) {
    await node.stop();
    throw error;
  }
  return { kind: 'datanode', stop: () => node.stop() };
}

class DataNode implements TransferNode, DataNodeParts, DataNodeAdmin {
  readonly host: Host;
  readonly config: DataNodeConfig;
  readonly store: BlockStore;
  readonly balance: BalanceThrottle;
  readonly commands: Commands;
  readonly counters = new Counters();
  readonly startedMs: number;
  readonly #startedWallMs: number;
  readonly #uuid: string;
  readonly #watch: VolumeWatch;
  readonly #rpcClient: RpcClient;
  #pools: readonly BlockPool[];
  #lastOpened: Promise<void> = Promise.resolve();
  readonly #transfer: TransferServer;
  readonly #directoryScanner = new DirectoryScanner(this);
  readonly #blockScanner = new BlockScanner(this);
  readonly #pages: HttpHandler;
  #ipc: RpcServer | undefined;
  #http: HttpServer | undefined;
  #stopping: Promise<void> | undefined;

  constructor(host: Host, config: DataNodeConfig, { volumes, failures }: OpenedVolumes) {
    this.host = host;
    // Some of it may change while this runs.
    this.config = { ...config };
    this.startedMs = host.clock.nowMs();
    this.#startedWallMs = host.clock.wallMs();
    this.store = new BlockStore(host, volumes);
    this.balance = new BalanceThrottle(host.clock, config.balanceBandwidth, config.balanceMaxMoves);
    this.#uuid = volumes.find((volume) => volume.datanodeUuid !== undefined)?.datanodeUuid ?? newUuid(host.random);
    this.#watch = new VolumeWatch(host, this.config, this.store, failures, (message, isFatal) =>
      this.#volumeFailed(message, isFatal),
    );
    // Actors have their own patience: a connection is tried once at a time.
    this.#rpcClient = createRpcClient(host, {
      ...config.ipcClient,
      user: config.user,
      connectRetries: 0,
      connectRetriesOnTimeouts: 0,
    });
    this.commands = new Commands(this, { rpc: this.#rpcClient });
    this.#pools = config.nameservices.map((nameservice) => new BlockPool(this, this.#rpcClient, nameservice));
    this.#transfer = new TransferServer(this);
    this.#pages = daemonPages(
      host,
      config.web,
      () => this.#beans(),
      (request) => this.#ownPage(request),
    );
  }

  async start(): Promise<void> {
    const { host, config } = this;
    await this.#transfer.listen();
    this.#http = await createHttpServer(host, config.http, (request) => this.#serve(request));
    this.#ipc = await createRpcServer(host, config.ipc, {
      protocols: [clientDatanodeCalls(this, this), interDatanodeCalls(this)],
      ...config.ipcServer,
      services: config.services,
    });
    const { host: address, port } = this.#transfer.endpoint;
    host.emit({ type: 'RoleStarted', kind: 'datanode', address, port });
    host.log.info(`Opened streaming server at ${endpointText(this.#transfer.endpoint)}`);
    for (const pool of this.#pools) pool.start();
    this.#directoryScanner.start();
  }

  stop(): Promise<void> {
    this.#stopping ??= (async () => {
      for (const pool of this.#pools) pool.stop();
      this.#directoryScanner.stop();
      await this.#blockScanner.stop();
      await this.#transfer.close();
      await this.#ipc?.close();
      await this.#http?.close();
      this.#rpcClient.close();
      for (const volume of this.store.volumes) await volume.close();
    })();
    return this.#stopping;
  }

  // --- for block pools

  async openPool(info: NamespaceInfoProto): Promise<void> {
    if (!isPoolId(info.blockPoolID)) throw ioException(`Invalid block pool id: ${info.blockPoolID}`);
    await this.#openPoolOn(this.store.volumes, info);
  }

  /** One pool after the other: of several nameservices that answer at once, the first gives new volumes their ids. */
  #openPoolOn(volumes: readonly Volume[], info: NamespaceInfoProto): Promise<void> {
    this.#lastOpened = this.#lastOpened.catch(() => undefined).then(() => this.#open(volumes, info));
    return this.#lastOpened;
  }

  async #open(volumes: readonly Volume[], { blockPoolID: poolId, storageInfo }: NamespaceInfoProto): Promise<void> {
    const { clusterID: clusterId, namespceID: namespaceId, cTime } = storageInfo;
    const layoutVersion = DATANODE_LAYOUT_VERSION;
    for (const volume of volumes) {
      const storageUuid = `DS-${newUuid(this.host.random)}`;
      await volume.adopt({ layoutVersion, clusterId, datanodeUuid: this.#uuid, storageUuid });
      await volume.openPool({ layoutVersion, poolId, namespaceId: namespaceId | 0, cTime });
    }
    const found = await Promise.all(volumes.map((volume) => loadPool(this.host, volume, poolId)));
    this.store.addPool(poolId, found.flat());
    this.host.log.info(`Block pool ${poolId} has ${found.flat().length} replicas`);
    void this.#blockScanner.open(volumes, poolId);
  }

  registrationFor({ storageInfo }: NamespaceInfoProto): DatanodeRegistrationProto {
    const { host: address, port } = this.#transfer.endpoint;
    return {
      datanodeID: {
        // NameNodes put the address that they see in place of this.
        ipAddr: isWildcard(address) ? '0.0.0.0' : address,
        hostName: this.config.hostName,
        datanodeUuid: this.#uuid,
        xferPort: port,
        infoPort: this.#http!.endpoint.port,
        infoSecurePort: 0,
        ipcPort: this.#ipc!.endpoint.port,
      },
      storageInfo: { ...storageInfo, layoutVersion: DATANODE_LAYOUT_VERSION >>> 0 },
      keys: {
        isBlockTokenEnabled: false,
        keyUpdateInterval: 0n,
        tokenLifeTime: 0n,
        currentKey: { keyId: 0, expiryDate: 0n, keyBytes: Buffer.alloc(0) },
        allKeys: [],
      },
      softwareVersion: HADOOP_VERSION,
    };
  }

  async lookAtVolumes(): Promise<void> {
    for (const volume of this.store.volumes) {
      try {
        await volume.look();
      } catch (error) {
        this.host.log.warn(`${volume}: ${messageOf(error)}`);
        await this.#watch.check(volume);
      }
    }
  }

  load(): ReturnType<DataNodeParts['load']> {
    return {
      xmitsInProgress: this.commands.transfers,
      xceiverCount: this.#transfer.active + this.counters.responders + this.counters.recoveries,
      failedVolumes: this.#watch.failed,
      volumeFailureSummary: this.#watch.summary,
      cacheCapacity: 0n,
      cacheUsed: 0n,
    };
  }

  poolLeft(): void {
    if (this.#pools.some((pool) => pool.actors.length > 0)) return;
    this.host.exit(0, 'Exiting Datanode: all NameNodes have rejected it');
  }

  // --- for transfers

  #poolOf(poolId: string): BlockPool | undefined {
    return this.#pools.find((pool) => pool.poolId === poolId);
  }

  receiving(replica: Replica): void {
    this.#poolOf(replica.poolId)?.receiving(replica);
  }

  received(replica: Replica, deleteHint?: string): void {
    this.#poolOf(replica.poolId)?.received(replica, deleteHint);
  }

  deleted(replica: Replica): void {
    this.#poolOf(replica.poolId)?.deleted(replica);
  }

  identityIn(poolId: string): DatanodeIDProto {
    return this.#poolOf(poolId)!.registration.datanodeID;
  }

  reportBad({ poolId, blockId, generationStamp }: Replica, on: DatanodeIDProto): void {
    this.#poolOf(poolId)?.accuse({
      b: { poolId, blockId, generationStamp },
      offset: 0n,
      locs: [{ id: on }],
      corrupt: false,
      blockToken: { identifier: Buffer.alloc(0), password: Buffer.alloc(0), kind: '', service: '' },
      isCached: [],
      storageTypes: [],
      storageIDs: [],
      blockTokens: [],
    });
  }

  suspect(error: unknown): void {
    if (hasCode(error, 'DISK_FAILED', 'NOT_FOUND'))
      for (const volume of this.store.volumes) void this.#watch.check(volume);
  }

  suspectReplica(replica: Replica): void {
    this.#blockScanner.suspect(replica);
  }

  isSelf(node: DatanodeIDProto): boolean {
    return node.datanodeUuid === this.#uuid;
  }

  #volumeFailed(message: string, isFatal: boolean): void {
    this.#blockScanner.leave();
    this.host.log.warn(`DataNode.handleDiskError on: [${message}] Keep Running? ${!isFatal}`);
    for (const pool of this.#pools)
      for (const actor of pool.actors) {
        if (pool.poolId === undefined) continue;
        const errorCode = isFatal ? FATAL_DISK_ERROR : DISK_ERROR;
        actor.call('errorReport', { registartion: pool.registration, errorCode, msg: message }).catch(() => undefined);
        actor.report(false);
      }
    if (isFatal) this.host.clock.after(SHUTDOWN_DELAY_MS, () => this.host.exit(1, message));
  }

  // --- for administrators

  /** Mirrors DataNode.refreshVolumes. */
  async changeVolumes(locations: readonly StorageLocation[]): Promise<void> {
    const { host, config, store } = this;
    const isWanted = (volume: Volume): boolean => locations.some(({ path }) => path === volume.path);
    const faults: string[] = [];
    for (const location of locations) {
      const known = store.volumes.find(({ path }) => path === location.path);
      if (known !== undefined && known.type !== location.type) throw new Error('Changing storage type is not allowed.');
    }
    for (const location of locations.filter(({ path }) => !store.volumes.some((volume) => volume.path === path))) {
      let volume: Volume | undefined;
      try {
        volume = await Volume.open(host, location, config.reserved);
        for (const { info } of this.#pools) if (info !== undefined) await this.#openPoolOn([volume], info);
        store.add(volume);
      } catch (error) {
        // With what was found on it.
        if (volume !== undefined) store.add(volume);
        if (volume !== undefined) await store.drop(volume);
        faults.push(`FAILED TO ADD: ${location.path}: ${messageOf(error)}`);
      }
    }
    if (!store.volumes.some(isWanted)) throw new Error(['Attempt to remove all volumes.', ...faults].join('\n'));
    for (const volume of store.volumes.filter((one) => !isWanted(one))) await store.drop(volume);
    Object.assign(config, { dataDirs: locations });
    this.#watch.forgive();
    this.#blockScanner.leave();
    this.triggerReport(false, undefined);
    if (faults.length > 0) throw new Error(faults.join('\n'));
  }

  /** Mirrors BlockPoolManager.refreshNamenodes. */
  async refreshNameNodes(): Promise<void> {
    const conf = (await this.config.reread?.()) ?? this.config.conf;
    const nameservices = nameservicesOf(conf);
    Object.assign(this.config, { conf, nameservices });
    const before = this.#pools;
    this.#pools = nameservices.map((nameservice) => {
      const known = before.find(({ nameserviceId }) => nameserviceId === nameservice.nameserviceId);
      known?.refresh(nameservice);
      return known ?? new BlockPool(this, this.#rpcClient, nameservice);
    });
    for (const pool of this.#pools) if (!before.includes(pool)) pool.start();
    for (const pool of before) {
      if (this.#pools.includes(pool)) continue;
      pool.stop();
      if (pool.poolId !== undefined) this.store.closePool(pool.poolId);
    }
  }

  triggerReport(isIncremental: boolean, nameNode: string | undefined): void {
    for (const pool of this.#pools)
      for (const actor of pool.actors)
        if (nameNode === undefined || nameNode === actor.name) actor.report(isIncremental);
  }

  async stopWriters(): Promise<void> {
    for (const poolId of this.store.poolIds)
      for (const replica of [...this.store.replicas(poolId)]) await replica.writer?.stop();
  }

  shutDown(forUpgrade: boolean): void {
    this.host.log.info(`shutdownDatanode command received (upgrade=${forUpgrade}). Shutting down Datanode...`);
    if (forUpgrade) {
      const untilMs = this.host.clock.wallMs() + this.config.restartExpiryMs;
      announceRestart(this.host, this.store, untilMs).catch((error: unknown) => {
        this.host.log.warn(`writers will be unable to resume their replicas: ${messageOf(error)}`);
      });
    }
    this.host.clock.after(SHUTDOWN_DELAY_MS, () => this.host.exit(0, 'shutdownDatanode'));
  }

  async #serve(request: HttpRequest): Promise<HttpResponse> {
    const { host, config } = this;
    if (!request.path.startsWith('/webhdfs/v1')) return this.#pages(request);
    const refusal = forgedRequestAnswer(config.conf, request);
    if (refusal !== undefined) return refusal;
    const { serveWebHdfs } = await import('./web/webhdfs.js');
    return serveWebHdfs({ host, conf: config.conf, nameservices: config.nameservices }, request);
  }

  #ownPage({ path }: HttpRequest): HttpResponse | undefined {
    const isReport = path === '/blockScannerReport';
    if (path !== '/' && !isReport) return undefined;
    const body = isReport
      ? this.#blockScanner.report
      : `DataNode ${this.config.hostName}: see /jmx and /blockScannerReport for its status\n`;
    return { status: 200, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body };
  }

  #beans(): readonly Bean[] {
    const { host, config } = this;
    const beans = dataNodeBeans(this, this.#pools, this.#watch, {
      datanodeUuid: this.#uuid,
      startedWallMs: this.#startedWallMs,
      ports: { rpc: this.#ipc!.endpoint.port, http: this.#http!.endpoint.port, data: this.#transfer.endpoint.port },
      transfers: this.commands.transfers,
      receivers: this.#transfer.active,
      operations: this.#transfer.rates,
    });
    const rpc = rpcBeans('DataNode', 'ClientDatanodeProtocol', config.hostName, this.#ipc!);
    return [...beans, ...rpc, ...processBeans('DataNode', config.hostName, host, this.#startedWallMs)];
  }
}
