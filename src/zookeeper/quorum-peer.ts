/**
 * A ZooKeeper server, whole: its history is loaded, its ports are opened, and it joins its ensemble, or serves alone
 * when zoo.cfg names no servers. Here the server half (server/, tree/) and the peer half (election/, zab/, storage/)
 * meet. Mirrors org.apache.zookeeper.server.quorum.QuorumPeerMain and ZooKeeperServerMain.
 */
import type { Endpoint } from '../base/endpoint.js';
import { LabError } from '../base/errors.js';
import { endpointText } from '../base/host-port.js';
import type { Host } from '../host/host.js';
import type { RunningRole } from '../host/role.js';
import { runningConfigOf, type QuorumPeerConfig } from '../config/quorum-peer-config.js';
import { WebFaces } from './admin/web-faces.js';
import type { Consensus } from './contract.js';
import { authenticatedNet } from './quorum-auth.js';
import { rejoin, type Rejoining } from './rejoin.js';
import { createZooKeeperServer } from './server/zookeeper-server.js';
import type { ZooKeeperServer } from './server/zookeeper-server.js';
import type { History } from './storage/history.js';
import { MemberFiles } from './storage/member-files.js';
import { SnapshotSchedule } from './storage/snapshot-schedule.js';
import { Storage } from './storage/storage.js';
import { EnsemblePeer } from './zab/ensemble-peer.js';
import { Standalone } from './zab/standalone.js';

export interface RunningQuorumPeer extends RunningRole {
  readonly kind: 'zookeeper';
  readonly server: ZooKeeperServer;
  readonly consensus: Consensus;
  /** The end of the transaction log, for inspection. */
  readonly history: Pick<History, 'after' | 'floor' | 'lastCommitted' | 'lastZxid'>;
}

/**
 * Resolves when the ports are open and history is loaded; the ensemble forms afterwards. Rejects LabError
 * ADDRESS_IN_USE, ADDRESS_NOT_AVAILABLE, LOCKED, CORRUPT, BAD_CONFIG, each naming the port, directory or file.
 */
export async function startQuorumPeer(on: Host, config: QuorumPeerConfig): Promise<RunningQuorumPeer> {
  const host = withIpv6(on);
  if (config.mode === 'standalone')
    host.log.warn('Either no config or no quorum defined in config, running in standalone mode');
  else for (const line of [`Starting quorum peer, myid=${config.sid}`, ...tlsLines(config)]) host.log.info(line);
  await checkMyId(host, config);
  let running: Parts | undefined;
  let rejoining: Rejoining | undefined;
  const run = (parts: Parts): void => {
    running = parts;
    const { storage, consensus, server, snapshots } = parts;
    if (consensus instanceof EnsemblePeer)
      storage.onLogFailure = (error) => {
        host.log.error(`Severe unrecoverable error, from thread : SyncThread:${config.sid}: ${error.message}`);
        snapshots.stop();
        const left = consensus.withdraw(error.message);
        const close = (): Promise<void> => left.then(() => parts.close(() => storage.discard()));
        const reopen = async (): Promise<void> => {
          host.trace?.({ type: 'MemoryDiscarded' });
          run(await openParts(host, config, false));
        };
        rejoining = rejoin(host, config, { close, reopen });
      };
    rejoining = undefined;
    snapshots.start();
    consensus.start(server, snapshots);
  };
  const first = await openParts(host, config, true);
  const { audit } = first.server;
  const { host: address, port } = config.client ?? { host: 'none', port: 0 };
  host.emit({ type: 'RoleStarted', kind: 'zookeeper', address, port, config: { zookeeper: runningConfigOf(config) } });
  run(first);
  audit?.server('serverStart', 'success');
  let stopping: Promise<void> | undefined;
  const stop = async (): Promise<void> => {
    await rejoining?.cancel();
    await running!.close();
  };
  return {
    kind: 'zookeeper',
    get server() {
      return running!.server;
    },
    get consensus() {
      return running!.consensus;
    },
    get history() {
      return running!.storage.history;
    },
    stop: () => (stopping ??= stop()),
    shutdownHook: () => audit?.server('serverStop', 'invoked'),
  };
}

/** Everything that depends on what was loaded from disk. All of it is replaced after a write error. */
interface Parts {
  readonly storage: Storage;
  readonly consensus: Standalone | EnsemblePeer;
  readonly server: ZooKeeperServer;
  readonly snapshots: SnapshotSchedule;
  /** Only the first call has an effect. */
  close(closeStorage?: () => Promise<void>): Promise<void>;
}

/** Loads the history and opens the ports. `isStart`: a failure ends the process. */
async function openParts(host: Host, config: QuorumPeerConfig, isStart: boolean): Promise<Parts> {
  const members = await MemberFiles.open(host, config);
  const storage = await Storage.open(host, config);
  const consensus =
    config.mode === 'standalone'
      ? new Standalone(host, config.sid, storage)
      : new EnsemblePeer(amongServers(host, config), config, storage, members);
  const server = createZooKeeperServer(host, config, consensus);
  const faces = new WebFaces(host, config, server, consensus);
  const snapshots = new SnapshotSchedule(host, config, storage, server);
  let closing: Promise<void> | undefined;
  const close: Parts['close'] = (closeStorage = () => storage.close()) =>
    (closing ??= (async () => {
      snapshots.stop();
      await faces.close();
      await consensus.stop();
      await server.close();
      await closeStorage();
    })());
  try {
    await faces.open();
    // One alone takes its port first, as there: whoever asks meanwhile hears that it does not serve yet.
    if (config.mode === 'standalone') await server.listen();
    await storage.load(server).catch((error: unknown) => {
      host.log.error('Unable to load database on disk');
      throw error;
    });
    if (consensus instanceof EnsemblePeer) {
      await consensus.open();
      await server.listen();
    }
  } catch (error) {
    if (isStart) {
      host.log.error('Unexpected exception, exiting abnormally');
      server.audit?.server('serverStart', 'failure');
    }
    await close();
    throw error;
  }
  return { storage, consensus, server, snapshots, close };
}

/** As a Java server, which is also reached by IPv6 where it listens at 0.0.0.0. */
function withIpv6(host: Host): Host {
  const { net } = host;
  return {
    ...host,
    net: {
      ...net,
      listen: (endpoint, accept, options) =>
        endpoint.host === '0.0.0.0'
          ? // A machine may have none; and what else is wrong is said with the address that was asked for.
            net.listen({ ...endpoint, host: '::' }, accept, options).catch(() => net.listen(endpoint, accept, options))
          : net.listen(endpoint, accept, options),
    },
  };
}

/** The host as election and broadcast see it: TLS and log-in are no business of theirs. */
function amongServers(host: Host, config: QuorumPeerConfig): Host {
  const { quorumAuth, quorumTls } = config;
  const { net } = host;
  const refused = (from: Endpoint, why: string): void => host.log.warn(`${endpointText(from)}: no TLS: ${why}`);
  const encrypted: Host =
    quorumTls === undefined
      ? host
      : {
          ...host,
          net: {
            ...net,
            listen: (endpoint, accept) => net.listen(endpoint, accept, { tls: { ...quorumTls, refused } }),
            connect: (endpoint, options, handler) =>
              net.connect(endpoint, quorumTls.connects ? { ...options, tls: quorumTls } : options, handler),
          },
        };
  return quorumAuth === undefined ? encrypted : { ...encrypted, net: authenticatedNet(encrypted, quorumAuth) };
}

/** Two servers with one number would vote twice. Rejects LabError BAD_CONFIG. */
async function checkMyId(host: Host, config: QuorumPeerConfig): Promise<void> {
  if (config.mode === 'standalone') return;
  const path = `${config.dataDir}/myid`;
  const bytes = await host.disk.readFile(path);
  if (bytes === undefined) return;
  const text = bytes.toString('latin1').trim();
  // Zeros in front are no other number.
  if (Number(text) === config.sid) return;
  throw new LabError(
    'BAD_CONFIG',
    `${path} contains ${JSON.stringify(text.slice(0, 40))}, but this server is server.${config.sid}`,
    {
      remedy: `write ${config.sid} into ${path}, or give this server a dataDir of its own`,
    },
  );
}

/** As there: whoever moves an ensemble to TLS, one server after the other, looks for these lines. */
function tlsLines({ quorumTls }: QuorumPeerConfig): readonly string[] {
  const { connects = false, alsoPlain = false } = quorumTls ?? {};
  return [
    `Using ${connects ? 'TLS encrypted' : 'insecure (non-TLS)'} quorum communication`,
    `Port unification ${alsoPlain ? 'enabled' : 'disabled'}`,
    ...(quorumTls === undefined ? [] : [`Creating ${alsoPlain ? 'TLS-enabled' : 'TLS-only'} quorum server socket`]),
  ];
}
