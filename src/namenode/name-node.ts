/**
 * A NameNode: `startNameNode` and what comes before it, `formatNameNode`, `bootstrapStandby` and
 * `initializeSharedEdits`.
 *
 * Start: directories locked, newest image loaded, shared edits read, RPC ports open, then standby (with HA) or active
 * (without). The HTTP port is open before the image is loaded, so that probes see `initializing`. Mirrors
 * org.apache.hadoop.hdfs.server.namenode.NameNode.
 */
import type { Host } from '../host/host.js';
import type { RunningRole } from '../host/role.js';
import { createHttpServer } from '../wire/http/server.js';
import type { HttpServer } from '../wire/http/server.js';
import { clientNamenodeProtocol } from '../wire/hadoop/protocols/client-namenode.js';
import { bindProtocol, createRpcServer } from '../wire/hadoop/rpc/server.js';
import type { RpcServer } from '../wire/hadoop/rpc/server.js';
import type { Handlers } from '../wire/hadoop/rpc/spec.js';
import { HostLists } from './blocks/host-lists.js';
import type { NameNodeConfig } from './config.js';
import { runningConfigOf } from './running-config.js';
import { NameNodeCore } from './core.js';
import type { ClientPorts } from './held-states.js';
import { NameDirectories } from './image/name-directories.js';
import { loadNewestImage } from './image/load-namespace.js';
import { fillNew } from './image/new-directories.js';
import { audited } from './rpc/audit.js';
import { clientCalls } from './rpc/client-calls.js';
import { datanodeCalls, lifelineCalls } from './rpc/datanode-calls.js';
import { Gate } from './rpc/gate.js';
import { haCalls } from './rpc/ha-calls.js';
import { localCalls } from './rpc/local-calls.js';
import { loggedCalls } from './rpc/logged-calls.js';
import { namenodeCalls } from './rpc/namenode-calls.js';
import { reconfigurationCalls } from './rpc/reconfiguration-calls.js';
import { refreshCalls } from './rpc/refresh-calls.js';
import { userMappingsCalls } from './rpc/user-mappings-calls.js';
import { WebFace } from './web/web-face.js';

export { bootstrapStandby } from './tools/bootstrap-standby.js';
export { formatNameNode } from './tools/format.js';
export { importCheckpoint } from './tools/import-checkpoint.js';
export { initializeSharedEdits } from './tools/initialize-shared-edits.js';
export { metadataVersion } from './tools/metadata-version.js';
export { rollBackUpgrade } from './tools/roll-back.js';
export { rollBackNameNode, upgradeNameNode, upgradeOlder } from './tools/upgrade.js';
export { newClusterId } from './image/storage-info.js';

export interface RunningNameNode extends RunningRole {
  readonly kind: 'namenode';
  /** The namespace in memory, for inspection. */
  readonly namespace: Pick<NameNodeCore['namespace'], 'root'>;
  /** The last transaction that it has written or applied. */
  readonly lastTxid: bigint;
}

/**
 * Resolves once the ports are open and the first state is entered. Without HA there is no standby to be, and who was
 * just upgraded is the only one: active before anyone asks. Rejects LabError naming directory, port or key.
 */
export async function startNameNode(
  host: Host,
  config: NameNodeConfig,
  first: 'ACTIVE' | 'STANDBY' = config.haEnabled ? 'STANDBY' : 'ACTIVE',
): Promise<RunningNameNode> {
  const directories = new NameDirectories(host, config.imageDirs, config.editsDirs);
  directories.restoresFailed = config.restoresFailedStorage;
  const open: { close(): Promise<void> }[] = [];
  const undo = async (): Promise<void> => {
    for (const server of open.reverse()) await server.close();
    await directories.unlock();
  };
  let core: NameNodeCore;
  try {
    const info = await directories.readInfo();
    await directories.lock();
    await fillNew(host, directories, info);
    await directories.removeUnfinished();
    await directories.readSeenTxid(); // read again when it counts; what is wrong with it is said now
    const web = new WebFace(host, config);
    const http: HttpServer = await createHttpServer(host, config.bind.http, web.serve);
    open.push(http);
    core = new NameNodeCore(host, config, directories, info);
    core.blocks.administration.follow(await firstHostLists(host, config));
    await loadNewestImage(core);
    await core.proxyUsers.refresh();
    web.attach(core);
    if (first === 'STANDBY') await loadSharedEdits(core);
    core.blocks.start();
    const gate = new Gate(core);
    if (first === 'ACTIVE') await core.ha.transitionTo(first);
    const ports = clientPorts(core, gate, web);
    open.push(ports);
    await core.held.start(ports);
    host.emit({
      type: 'RoleStarted',
      kind: 'namenode',
      address: config.rpc.host,
      port: config.rpc.port,
      config: runningConfigOf(config),
    });
    if (first === 'STANDBY') await core.ha.transitionTo(first);
  } catch (error) {
    await undo();
    throw error;
  }
  let stopping: Promise<void> | undefined;
  return {
    kind: 'namenode',
    namespace: core.namespace,
    get lastTxid() {
      return core.writer.lastTxid;
    },
    stop() {
      stopping ??= (async () => {
        core.lifetime.ending();
        for (const server of open.reverse()) await server.close();
        await core.ha.stop();
        core.tailer.close();
        core.blocks.stop();
        core.safeMode.stop();
        await core.sharedEdits.close();
        await directories.unlock();
      })();
      return stopping;
    },
  };
}

async function loadSharedEdits({ sharedEdits, tailer }: NameNodeCore): Promise<void> {
  try {
    await sharedEdits.resolveJournalNodes();
    await tailer.loadEdits();
  } catch (error) {
    await sharedEdits.close();
    throw error;
  }
}

/** The RPC ports and WebHDFS. */
function clientPorts(core: NameNodeCore, gate: Gate, web: WebFace): ClientPorts {
  const { host, config, held, lifetime } = core;
  const calls = clientCalls(core, gate);
  const close = async (): Promise<void> => {
    const servers = core.rpcServers;
    core.rpcServers = [];
    web.detach();
    for (const server of servers.toReversed()) await server.close();
  };
  return {
    async open() {
      if (core.rpcServers.length > 0 || lifetime.isEnding) return;
      web.attach(core);
      web.serveClients(localCalls(audited(core, calls, 'webhdfs')));
      core.rpcServers = await openRpc(host, core, gate, loggedCalls(core, held.queueing(audited(core, calls, 'rpc'))));
      for (const [name, at] of [
        ['RPC', config.rpc],
        ['service RPC', config.serviceRpc],
      ] as const)
        if (at !== undefined) host.log.info(`NameNode ${name} up at: ${at.host}:${at.port}`);
      if (lifetime.isEnding) await close();
    },
    close,
  };
}

async function openRpc(
  host: Host,
  core: NameNodeCore,
  gate: Gate,
  calls: Handlers<typeof clientNamenodeProtocol>,
): Promise<RpcServer[]> {
  const { config } = core;
  const protocols = [
    bindProtocol(clientNamenodeProtocol, calls),
    haCalls(core, gate),
    namenodeCalls(core, gate),
    userMappingsCalls(gate),
    ...refreshCalls(core, gate),
    reconfigurationCalls(core, gate),
    datanodeCalls(core, gate),
    lifelineCalls(core, gate),
  ];
  const options = {
    protocols,
    ...config.ipcServer,
    proxyUsers: core.proxyUsers,
    services: config.services,
  };
  const alignment = config.stateContext ? core.stateContext : undefined;
  const servers: RpcServer[] = [];
  const { lifelineRpc } = config.bind;
  if (lifelineRpc) host.log.info(`Lifeline RPC server is binding to ${lifelineRpc.host}:${lifelineRpc.port}`);
  for (const more of [config.bind.serviceRpc, config.bind.lifelineRpc])
    if (more !== undefined) servers.push(await createRpcServer(host, more, options));
  servers.push(await createRpcServer(host, config.bind.rpc, { ...options, alignment }));
  return servers;
}

/** A file that is missing counts as empty: a configuration may have come here without its lists. */
function firstHostLists(host: Host, { blocks, site }: NameNodeConfig): Promise<HostLists> {
  const readFile = (path: string): string => {
    const text = site.readFile(path);
    if (text === undefined) host.log.warn(`${path}: no such file; it counts as an empty list`);
    return text ?? '';
  };
  return HostLists.read(blocks.hostFiles, readFile).resolved(host.net);
}
