/**
 * A SecondaryNameNode: for a NameNode without HA it makes one image of the last one and the edits since, soon after its
 * start, then every dfs.namenode.checkpoint.period, or sooner after dfs.namenode.checkpoint.txns; `-checkpoint`
 * does it once. When one is due is StandbyCheckpointer's business. It has no web page. Mirrors
 * org.apache.hadoop.hdfs.server.namenode.SecondaryNameNode.
 */
import { hasCode, LabError, messageOf, unreachable } from '../../base/errors.js';
import { Driver, type Carried } from '../../base/machine.js';
import type { Host } from '../../host/host.js';
import type { RunningRole } from '../../host/role.js';
import { SEGMENT_HEADER_SIZE } from '../../wire/edits/segment/header.js';
import { namenodeProtocol } from '../../wire/hadoop/protocols/namenode.js';
import { createRpcClient } from '../../wire/hadoop/rpc/client.js';
import type { RpcClient } from '../../wire/hadoop/rpc/client.js';
import { checkpointPollMsOf, type NameNodeConfig } from '../config.js';
import { replay } from '../edit-log/replay.js';
import { downloadEdits, downloadImage, uploadImage, type UploadResult } from '../image/image-transfer.js';
import { loadImage } from '../image/load-image.js';
import { NameDirectories } from '../image/name-directories.js';
import { saveImage } from '../image/save-image.js';
import { StandbyCheckpointer, type CheckpointerEffect, type CheckpointerInput } from '../image/standby-checkpointer.js';
import type { NamespaceInfo } from '../image/storage-info.js';
import { Namespace } from '../namespace/namespace.js';

export interface SecondaryConfig {
  /** The NameNode that it helps. */
  readonly nameNode: NameNodeConfig;
  /** dfs.namenode.checkpoint.dir */
  readonly imageDirs: readonly string[];
}

export class SecondaryNameNode {
  readonly #host: Host;
  readonly #config: SecondaryConfig;
  readonly #rpc: RpcClient;
  readonly #directories: NameDirectories;

  constructor(host: Host, config: SecondaryConfig) {
    this.#host = host;
    this.#config = config;
    const { limits, ipcClient } = config.nameNode;
    this.#rpc = createRpcClient(host, { user: limits.superUser, ...ipcClient });
    this.#directories = new NameDirectories(host, config.imageDirs, []);
    // As in Apache, a secondary tries a failed directory again at every checkpoint.
    this.#directories.restoresFailed = true;
  }

  /** Rejects LabError `LOCKED`. */
  async open(): Promise<void> {
    await this.#directories.lock();
    await this.#directories.removeUnfinished();
  }

  async close(): Promise<void> {
    this.#rpc.close();
    await this.#directories.unlock();
  }

  /** What it holds is begun anew. */
  async forget(): Promise<void> {
    for (const dir of this.#directories.imageDirs) await this.#host.disk.remove(`${dir}/current`);
  }

  /** How far the NameNode is, and its newest image. */
  async look(): Promise<{ readonly txid: bigint; readonly imageTxid: bigint }> {
    const { rpc } = this.#config.nameNode;
    const [current, image] = await Promise.all([
      this.#rpc.call(namenodeProtocol, 'getTransactionId', rpc, {}),
      this.#rpc.call(namenodeProtocol, 'getMostRecentCheckpointTxId', rpc, {}),
    ]);
    return { txid: current.txId, imageTxid: image.txId };
  }

  /** Resolves with the image's size, and whether the NameNode took it. */
  async checkpoint(): Promise<{ readonly bytes: number; readonly result: UploadResult }> {
    const { nameNode } = this.#config;
    const { rpc, http, limits, ipcClient, imageTransferTimeoutMs, checkpointsRetained } = nameNode;
    const transfer = { connectTimeoutMs: ipcClient.connectTimeoutMs, timeoutMs: imageTransferTimeoutMs };
    const { signature } = await this.#rpc.call(namenodeProtocol, 'rollEditLog', rpc, {});
    const { storageInfo, blockPoolId, mostRecentCheckpointTxId, curSegmentTxId } = signature;
    const info: NamespaceInfo = {
      layoutVersion: storageInfo.layoutVersion | 0,
      namespaceId: storageInfo.namespceID | 0,
      clusterId: storageInfo.clusterID,
      cTime: storageInfo.cTime,
      blockPoolId,
    };
    await this.#belongTo(info);
    const { clock } = this.#host;
    const namespace = new Namespace(limits, { nowMs: () => clock.nowMs(), wallMs: () => clock.wallMs() });
    loadImage(namespace, (await downloadImage(this.#host, http, mostRecentCheckpointTxId, info, transfer)).bytes);
    const { manifest } = await this.#rpc.call(namenodeProtocol, 'getEditLogManifest', rpc, {
      sinceTxId: mostRecentCheckpointTxId + 1n,
    });
    for (const { startTxId, endTxId } of manifest.logs) {
      if (startTxId >= curSegmentTxId) break;
      const { bytes } = await downloadEdits(this.#host, http, { first: startTxId, last: endTxId }, info, transfer);
      replay(namespace, bytes, `edits ${startTxId}-${endTxId}`, SEGMENT_HEADER_SIZE);
    }
    if (namespace.lastTxid !== curSegmentTxId - 1n)
      throw new LabError(
        'EDITS_GAP',
        `the NameNode's edits end at ${namespace.lastTxid}, not before ${curSegmentTxId}`,
      );
    const image = saveImage(namespace, info.namespaceId);
    await this.#directories.writeImage(image.txid, image.bytes, image.md5);
    const result = await uploadImage(this.#host, http, image, info, transfer);
    await this.#directories.purgeImages(checkpointsRetained);
    this.#host.log.info(`Checkpoint done. New Image Size: ${image.bytes.length}, at the NameNode: ${result}`);
    return { bytes: image.bytes.length, result };
  }

  /** What is there must be of the same namespace: images of two would be mixed up. An older Hadoop's goes. */
  async #belongTo(info: NamespaceInfo): Promise<void> {
    const [dir] = this.#directories.imageDirs;
    if (!(await this.#directories.hasData(dir!))) return this.#directories.format(info);
    const held = await this.#directories.readInfo().catch((error: unknown) => {
      if (hasCode(error, 'UNSUPPORTED_LAYOUT')) return undefined;
      throw error;
    });
    if (held === undefined) return this.#directories.format(info);
    if (held.namespaceId !== info.namespaceId || held.clusterId !== info.clusterId)
      throw new LabError(
        'INCONSISTENT',
        `Inconsistent checkpoint fields: ${dir} is of namespace ${held.namespaceId}, not ${info.namespaceId}`,
        { remedy: 'empty dfs.namenode.checkpoint.dir: the NameNode has been formatted since' },
      );
  }
}

/** Resolves at once: a NameNode that is not there yet is asked again. Rejects LabError `LOCKED`. */
export async function startSecondaryNameNode(host: Host, config: SecondaryConfig): Promise<RunningRole> {
  const { checkpointPeriodMs, checkpointTxns } = config.nameNode;
  const secondary = new SecondaryNameNode(host, config);
  await secondary.open();
  const failed = (error: unknown): void => host.log.error(`Exception in doCheckpoint: ${messageOf(error)}`);
  const carryOut = (effect: Carried<CheckpointerEffect>): void => {
    switch (effect.type) {
      case 'look':
        void secondary.look().then((seen) => driver.feed({ type: 'seen', ...seen }), failed);
        return;
      case 'save':
        void secondary
          .checkpoint()
          .catch(failed)
          .then(() => driver.feed({ type: 'saved' }));
        return;
      case 'offerRollback':
        // Without HA the NameNode makes its own.
        return;
      case 'say':
        // Hadoop's says nothing of it.
        return;
      default:
        unreachable(effect);
    }
  };
  const machine = new StandbyCheckpointer({
    checkPeriodMs: checkpointPollMsOf(config.nameNode),
    periodMs: checkpointPeriodMs,
    txns: checkpointTxns,
    atOnce: true,
  });
  const driver = new Driver<CheckpointerInput, CheckpointerEffect>(machine, { clock: host.clock, carryOut });
  driver.feed({ type: 'start' });
  return {
    kind: 'secondarynamenode',
    async stop() {
      driver.feed({ type: 'stop' });
      await secondary.close();
    },
  };
}
