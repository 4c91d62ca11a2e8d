/** The I/O around StandbyCheckpointer: saves the image and hands it to the other NameNodes. */
import { LabError, messageOf, unreachable } from '../../base/errors.js';
import { endpointText } from '../../base/host-port.js';
import type { HaState } from '../../base/events.js';
import { Driver, type Carried } from '../../base/machine.js';
import type { Host } from '../../host/host.js';
import type { BlockManager } from '../blocks/block-manager.js';
import { checkpointPollMsOf, type NameNodeConfig } from '../config.js';
import type { StandbyService } from '../ha/ha-context-shell.js';
import type { Namespace } from '../namespace/namespace.js';
import type { Checkpoints } from './checkpoints.js';
import type { ImageKind } from './name-directories.js';
import { downloadRollbackImage, uploadImage, type TransferOptions } from './image-transfer.js';
import type { SavedImage } from './save-image.js';
import { StandbyCheckpointer, type CheckpointerEffect, type CheckpointerInput } from './standby-checkpointer.js';
import type { NamespaceInfo } from './storage-info.js';

export interface CheckpointerParts {
  readonly host: Host;
  readonly config: NameNodeConfig;
  readonly info: NamespaceInfo;
  readonly namespace: Namespace;
  readonly blocks: Pick<BlockManager, 'map' | 'writing'>;
  readonly checkpoints: Checkpoints;
  readonly ha: { readonly state: HaState };
  readonly rollingUpgrade: {
    onRollbackImage: (image: SavedImage) => void;
    readonly lacksImage: boolean;
    rollbackSaved(txid: bigint): void;
  };
}

export class StandbyCheckpointerShell implements StandbyService {
  readonly #parts: CheckpointerParts;
  readonly #driver: Driver<CheckpointerInput, CheckpointerEffect>;
  /** What a rolling upgrade could go back to, until another NameNode has it. */
  #rollback: SavedImage | undefined = undefined;

  constructor(parts: CheckpointerParts) {
    this.#parts = parts;
    const { host, config } = parts;
    this.#driver = new Driver(
      new StandbyCheckpointer({
        checkPeriodMs: checkpointPollMsOf(config),
        periodMs: config.checkpointPeriodMs,
        txns: config.checkpointTxns,
      }),
      { clock: host.clock, carryOut: (effect) => this.#carryOut(effect) },
    );
    parts.rollingUpgrade.onRollbackImage = (image) => {
      this.#rollback = image;
      this.#driver.feed({ type: 'rollbackSaved' });
    };
  }

  start(): void {
    if (!this.#parts.config.standbyCheckpoints) return;
    this.#driver.feed({ type: 'start' });
    // The edits that were read during start-up may have produced one.
    if (this.#rollback !== undefined && this.#parts.ha.state === 'INITIALIZING')
      this.#driver.feed({ type: 'rollbackSaved' });
  }

  stop(): Promise<void> {
    this.#driver.feed({ type: 'stop' });
    return Promise.resolve();
  }

  #carryOut(effect: Carried<CheckpointerEffect>): void {
    switch (effect.type) {
      case 'look': {
        const { namespace, blocks, checkpoints, ha } = this.#parts;
        // An observer is there for readers, and gets its images from a standby.
        if (ha.state === 'OBSERVER') return;
        // Of a file that was deleted meanwhile, and that a snapshot keeps, it never ends.
        const isTruncating = [...blocks.writing].some(
          ([slot, { truncate }]) => truncate !== undefined && namespace.leases.ofFile(blocks.map.fileOf(slot)),
        );
        this.#driver.feed({ type: 'seen', txid: namespace.lastTxid, imageTxid: checkpoints.lastTxid, isTruncating });
        return;
      }
      case 'save':
        void this.#save();
        return;
      case 'offerRollback':
        void this.#offerRollback();
        return;
      case 'say':
        this.#parts.host.log.info(effect.text);
        return;
      default:
        unreachable(effect);
    }
  }

  async #save(): Promise<void> {
    const { host, checkpoints, namespace, rollingUpgrade } = this.#parts;
    let hasImage = false;
    try {
      if (rollingUpgrade.lacksImage) await this.#fetchRollback();
      // Nobody has one any more: like Hadoop, better go back to this moment than to none.
      const kind = rollingUpgrade.lacksImage ? 'IMAGE_ROLLBACK' : 'IMAGE';
      const image = await checkpoints.save(kind);
      hasImage = true;
      if (kind === 'IMAGE_ROLLBACK') rollingUpgrade.rollbackSaved(image.txid);
      await this.#upload(image, kind);
      host.log.info('Checkpoint finished successfully.');
    } catch (error) {
      host.log.error(`Exception in doCheckpoint: ${messageOf(error)}`);
      if (!hasImage) host.emit({ type: 'CheckpointFailed', txid: namespace.lastTxid, reason: messageOf(error) });
    } finally {
      this.#driver.feed({ type: hasImage ? 'saved' : 'notSaved' });
    }
  }

  /** It was the active when the upgrade began, and no longer when the image to go back to was there. */
  async #fetchRollback(): Promise<void> {
    const { host, config, checkpoints, rollingUpgrade } = this.#parts;
    for (const { http, nameNodeId } of config.peers) {
      try {
        const image = await downloadRollbackImage(host, http, this.#transfer);
        if (image === undefined) continue;
        await checkpoints.keep(image, 'IMAGE_ROLLBACK');
        rollingUpgrade.rollbackSaved(image.txid);
        return;
      } catch (error) {
        host.log.warn(`${nameNodeId} has no rollback image: ${messageOf(error)}`);
      }
    }
  }

  get #transfer(): TransferOptions {
    const { ipcClient, imageTransferTimeoutMs: timeoutMs } = this.#parts.config;
    return { connectTimeoutMs: ipcClient.connectTimeoutMs, timeoutMs };
  }

  async #offerRollback(): Promise<void> {
    let isTaken = this.#rollback === undefined;
    try {
      if (this.#rollback !== undefined) isTaken = await this.#upload(this.#rollback, 'IMAGE_ROLLBACK');
    } catch (error) {
      this.#parts.host.log.error(`Exception in doCheckpoint: ${messageOf(error)}`);
    }
    if (isTaken) this.#rollback = undefined;
    this.#driver.feed({ type: 'rollbackOffered', isTaken });
  }

  /** True: another NameNode has it now, or had it before. */
  async #upload(image: SavedImage, kind: ImageKind): Promise<boolean> {
    const { host, config, info } = this.#parts;
    const failures: string[] = [];
    let isTaken = false;
    for (const peer of config.peers) {
      const startedMs = host.clock.nowMs();
      try {
        const result = await uploadImage(host, peer.http, image, info, { ...this.#transfer, kind });
        isTaken ||= result !== 'NOT_ACTIVE_NAMENODE_FAILURE';
        const seconds = Math.max(1, host.clock.nowMs() - startedMs) / 1000;
        host.log.info(
          result === 'SUCCESS'
            ? `Uploaded image with txid ${image.txid} to namenode at http://${endpointText(peer.http)} in ` +
                `${seconds} seconds`
            : `Image upload rejected by the other NameNode: ${result}`,
        );
      } catch (error) {
        failures.push(`${peer.nameNodeId}: ${messageOf(error)}`);
      }
    }
    if (failures.length > 0 && (kind === 'IMAGE' || !isTaken))
      throw new LabError('IMAGE_TRANSFER', failures.join('\n'));
    return isTaken;
  }
}
