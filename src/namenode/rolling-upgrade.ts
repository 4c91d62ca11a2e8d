/**
 * A rolling upgrade as this NameNode knows it: since when it is under way, and whether there is an image to go back to.
 * With HA a standby makes that image, of exactly the moment at which the upgrade began, and gives it to the others;
 * without HA the NameNode makes its own. Mirrors the rolling upgrade of FSNamesystem.
 */
import { messageOf } from '../base/errors.js';
import type { Host } from '../host/host.js';
import type { EditOp } from '../wire/edits/ops/ops.js';
import type { RollingUpgradeInfoProto } from '../wire/hadoop/gen/client-namenode-protocol.js';
import type { RollingUpgradeStatusProto } from '../wire/hadoop/gen/hdfs.js';
import type { EditLogWriter } from './edit-log/edit-log-writer.js';
import type { Checkpoints } from './image/checkpoints.js';
import type { NameDirectories } from './image/name-directories.js';
import { saveImage, type SavedImage } from './image/save-image.js';
import type { NamespaceInfo } from './image/storage-info.js';
import type { Namespace } from './namespace/namespace.js';

export interface RollingUpgradeParts {
  readonly host: Host;
  readonly info: NamespaceInfo;
  readonly directories: NameDirectories;
  readonly namespace: Namespace;
  readonly checkpoints: Checkpoints;
  readonly writer: EditLogWriter;
  readonly haEnabled: boolean;
}

/** Alone, a NameNode saves the image before it logs the start: these edits are between the two. */
const BETWEEN = 2n;

export class RollingUpgrade {
  readonly #parts: RollingUpgradeParts;
  /** Of the image to go back to. */
  #rollbackTxid: bigint | undefined = undefined;
  /** The edits that begin the upgrade are applied, but not yet all of their segment. */
  #isImageDue = false;
  /** The last one that came to its end since this process began. */
  #finalized: { readonly startTime: number; readonly finalizeTime: number } | undefined = undefined;
  /** Called with each image to go back to that was made here. */
  onRollbackImage: (image: SavedImage) => void = () => undefined;

  constructor(parts: RollingUpgradeParts) {
    this.#parts = parts;
    parts.namespace.replayed = (op) => this.#replayed(op);
  }

  get isUnderWay(): boolean {
    return this.#parts.namespace.kept.rollingUpgradeStart !== undefined;
  }

  /** An image that is saved now would be all that a restart knows of the upgrade, and that is not enough. */
  get lacksImage(): boolean {
    return this.isUnderWay && this.#rollbackTxid === undefined;
  }

  /** Undefined: there is none under way. */
  get current(): RollingUpgradeInfoProto | undefined {
    const { namespace, info } = this.#parts;
    const { rollingUpgradeStart } = namespace.kept;
    if (rollingUpgradeStart === undefined) return undefined;
    return {
      status: { blockPoolId: info.blockPoolId, finalized: false },
      startTime: BigInt(rollingUpgradeStart),
      finalizeTime: 0n,
      createdRollbackImages: this.#rollbackTxid !== undefined,
    };
  }

  /** What DataNodes are told; undefined: nothing. */
  get status(): RollingUpgradeStatusProto | undefined {
    if (!this.isUnderWay && this.#finalized === undefined) return undefined;
    return { blockPoolId: this.#parts.info.blockPoolId, finalized: !this.isUnderWay };
  }

  /** An image was loaded. One that was saved during an upgrade knows of it for as long as there is a way back. */
  async loaded(): Promise<void> {
    const { directories, namespace } = this.#parts;
    const found = (await directories.images()).find(({ kind }) => kind === 'IMAGE_ROLLBACK');
    this.#rollbackTxid = found?.txid;
    if (found === undefined) namespace.kept.rollingUpgradeStart = undefined;
  }

  /** With HA. Resolves once it is durable and the standby can read of it. */
  async start(): Promise<RollingUpgradeInfoProto> {
    this.#logStart();
    const started = this.current!;
    await this.#parts.writer.log.roll();
    return started;
  }

  /** Without HA: `save` makes the image to go back to, and nothing has changed since when it resolves. */
  async startAlone(save: () => Promise<void>): Promise<RollingUpgradeInfoProto> {
    const { checkpoints, writer } = this.#parts;
    await save();
    this.#rollbackTxid = checkpoints.lastTxid;
    const txid = this.#logStart();
    await new Promise<void>((resolve) => writer.log.whenSynced(txid, resolve));
    return this.current!;
  }

  #logStart(): bigint {
    const { namespace, host } = this.#parts;
    const time = host.clock.wallMs();
    namespace.kept.rollingUpgradeStart = time;
    const txid = namespace.log({ type: 'OP_ROLLING_UPGRADE_START', time });
    this.#begun(txid);
    return txid;
  }

  /** Resolves once it is durable and there is no way back. */
  async finalize(): Promise<RollingUpgradeInfoProto> {
    const { namespace, host, writer, info, haEnabled } = this.#parts;
    const startTime = namespace.kept.rollingUpgradeStart!;
    const finalizeTime = host.clock.wallMs();
    namespace.kept.rollingUpgradeStart = undefined;
    const txid = namespace.log({ type: 'OP_ROLLING_UPGRADE_FINALIZE', time: finalizeTime });
    this.#finalized = { startTime, finalizeTime };
    if (haEnabled) await writer.log.roll();
    else await new Promise<void>((resolve) => writer.log.whenSynced(txid, resolve));
    await this.#giveUpRollback(txid);
    return {
      status: { blockPoolId: info.blockPoolId, finalized: true },
      startTime: BigInt(startTime),
      finalizeTime: BigInt(finalizeTime),
      createdRollbackImages: false,
    };
  }

  #replayed(op: EditOp): void {
    const { namespace, haEnabled } = this.#parts;
    switch (op.type) {
      case 'OP_ROLLING_UPGRADE_START':
        this.#begun(namespace.lastTxid);
        this.#isImageDue = haEnabled && this.#rollbackTxid === undefined;
        return;
      case 'OP_END_LOG_SEGMENT':
        this.segmentEnded();
        return;
      case 'OP_ROLLING_UPGRADE_FINALIZE':
        this.#isImageDue = false;
        this.#finalized = { startTime: 0, finalizeTime: op.time };
        void this.#giveUpRollback(namespace.lastTxid);
        return;
      default:
    }
  }

  /** An image from before belongs to an upgrade whose end was not seen through. */
  #begun(txid: bigint): void {
    if (this.#rollbackTxid === undefined || this.#rollbackTxid + BETWEEN >= txid) return;
    void this.#giveUpRollback(txid - BETWEEN - 1n);
  }

  /** All of a segment is applied: whoever goes back drops whole segments, so only here may the image end. */
  segmentEnded(): void {
    if (!this.#isImageDue) return;
    this.#isImageDue = false;
    const { namespace, info, checkpoints, host } = this.#parts;
    host.log.info('Triggering a rollback fsimage for rolling upgrade.');
    const image = saveImage(namespace, info.namespaceId);
    checkpoints.keep(image, 'IMAGE_ROLLBACK').then(
      () => {
        this.rollbackSaved(image.txid);
        this.onRollbackImage(image);
      },
      (error: unknown) => host.log.error(`The rollback image could not be saved: ${messageOf(error)}`),
    );
  }

  /** It is on disk. Too late, it is an image like others. */
  rollbackSaved(txid: bigint): void {
    if (this.isUnderWay) this.#rollbackTxid = txid;
    else void this.#giveUpRollback(txid);
  }

  async #giveUpRollback(upTo: bigint): Promise<void> {
    const { checkpoints, directories, host } = this.#parts;
    this.#rollbackTxid = undefined;
    try {
      await checkpoints.inTurn(() => directories.renameRollbackImages(upTo));
    } catch (error) {
      host.log.warn(`Unable to rename checkpoint: ${messageOf(error)}`);
    }
  }
}
