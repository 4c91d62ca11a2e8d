/**
 * What clients and administrators ask a DataNode: ClientDatanodeProtocol. `hdfs dfsadmin` leads here:
 * -triggerBlockReport, -getDatanodeInfo, -getBalancerBandwidth, -getVolumeReport, -shutdownDatanode, -evictWriters.
 */
import { Reconfiguration } from '../../config/hadoop/reconfiguration.js';
import { HADOOP_VERSION } from '../../base/versions.js';
import { clientDatanodeProtocol } from '../../wire/hadoop/protocols/client-datanode.js';
import { reconfigurationHandlers } from '../../wire/hadoop/protocols/reconfiguration.js';
import { JavaException, remoteException } from '../../wire/hadoop/rpc/exceptions.js';
import { bindProtocol, type BoundProtocol } from '../../wire/hadoop/rpc/server.js';
import type { RpcCall } from '../../wire/hadoop/rpc/spec.js';
import { storageLocations, type StorageLocation } from '../config.js';
import { ioException } from '../refusal.js';
import { blockText } from '../../hdfs-client/blocks/options.js';
import { deletePool } from '../store/delete-pool.js';
import type { TransferNode } from '../transfer/node.js';
import { answer } from './answer.js';

export interface DataNodeAdmin {
  readonly startedMs: number;
  /** Disks were put in, or are to be taken out. Rejects with what is wrong. */
  changeVolumes(locations: readonly StorageLocation[]): Promise<void>;
  /** `nameNode`: host:port, or all. */
  triggerReport(isIncremental: boolean, nameNode: string | undefined): void;
  /** The files name other NameNodes than before. Rejects with what is wrong with them. */
  refreshNameNodes(): Promise<void>;
  stopWriters(): Promise<void>;
  /** `forUpgrade`: it will be back soon, and writers are asked to wait. */
  shutDown(forUpgrade: boolean): void;
}

export function clientDatanodeCalls(node: TransferNode, admin: DataNodeAdmin): BoundProtocol {
  const { host, store, balance, config } = node;
  const onlySuperuser = ({ user }: RpcCall<never>): void => {
    if (user !== config.user) throw remoteException(JavaException.ACCESS_CONTROL, 'Permission denied.');
  };
  const notOffered = (what: string): never => {
    throw remoteException(JavaException.UNSUPPORTED_OPERATION, `${what} is not supported by this DataNode`);
  };
  const reconfiguration = new Reconfiguration(
    {
      'dfs.datanode.balance.max.concurrent.moves': (conf) => {
        const moves = conf.getInt('dfs.datanode.balance.max.concurrent.moves');
        if (moves <= 0) throw new Error('balancer max concurrent movers must be larger than 0');
        balance.maxMoves = moves;
      },
      'dfs.datanode.data.dir': (conf) => admin.changeVolumes(storageLocations(conf)),
      'dfs.datanode.max.transfer.threads': (conf) =>
        Object.assign(config, { maxTransfers: conf.getInt('dfs.datanode.max.transfer.threads') }),
      'dfs.blockreport.initialDelay': (conf) =>
        Object.assign(config, { blockReportInitialDelayMs: conf.getTimeMs('dfs.blockreport.initialDelay') }),
      'dfs.blockreport.intervalMsec': (conf) =>
        Object.assign(config, { blockReportIntervalMs: conf.getLong('dfs.blockreport.intervalMsec') }),
      'dfs.blockreport.split.threshold': (conf) =>
        Object.assign(config, { blockReportSplitThreshold: conf.getLong('dfs.blockreport.split.threshold') }),
    },
    { reread: config.reread, before: (name) => config.conf.get(name), wallMs: () => host.clock.wallMs() },
  );
  return bindProtocol(clientDatanodeProtocol, {
    ...reconfigurationHandlers(reconfiguration, onlySuperuser),
    getReplicaVisibleLength: ({ block }, call) => {
      const replica = store.get(block);
      if (replica.generationStamp < block.generationStamp)
        throw ioException(
          `replica.getGenerationStamp() < block.getGenerationStamp(), block=${blockText(block)}, replica=${replica}`,
        );
      call.reply({ length: BigInt(replica.visible) });
    },
    getDatanodeInfo: (_, call) =>
      call.reply({
        localInfo: {
          softwareVersion: HADOOP_VERSION,
          configVersion: 'core-3.0.0,hdfs-1',
          uptime: BigInt(Math.round((host.clock.nowMs() - admin.startedMs) / 1000)),
        },
      }),
    getVolumeReport: (_, call) =>
      call.reply({
        volumeInfo: store.volumes.map((volume) => ({
          path: volume.path,
          storageType: volume.type,
          usedSpace: BigInt(volume.used),
          freeSpace: BigInt(volume.available),
          reservedSpace: BigInt(volume.reserved),
          reservedSpaceForReplicas: BigInt(volume.reservedForReplicas),
          numBlocks: BigInt(volume.blocks),
        })),
      }),
    getBalancerBandwidth: (_, call) => call.reply({ bandwidth: BigInt(Math.round(balance.bandwidth)) }),
    triggerBlockReport: ({ incremental, nnAddress }, call) => {
      onlySuperuser(call as RpcCall<never>);
      admin.triggerReport(incremental, nnAddress);
      call.reply({});
    },
    evictWriters: (_, call) => {
      onlySuperuser(call as RpcCall<never>);
      void admin.stopWriters();
      call.reply({});
    },
    shutdownDatanode: ({ forUpgrade }, call) => {
      onlySuperuser(call as RpcCall<never>);
      call.reply({});
      admin.shutDown(forUpgrade);
    },
    refreshNamenodes: (_, call) => {
      onlySuperuser(call as RpcCall<never>);
      answer(call, async () => {
        await admin.refreshNameNodes();
        return {};
      });
    },
    deleteBlockPool: ({ blockPool, force }, call) => {
      onlySuperuser(call as RpcCall<never>);
      answer(call, async () => {
        await deletePool(host.disk, store, blockPool, force);
        return {};
      });
    },
    getBlockLocalPathInfo: () => notOffered('getBlockLocalPathInfo (dfs.block.local-path-access.user)'),
  });
}
