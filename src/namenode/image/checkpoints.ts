/**
 * The images on disk: what the newest one holds, saving another, and dropping what is no longer kept. When one is due
 * is StandbyCheckpointer's business. Mirrors FSImage.saveNamespace and NNStorageRetentionManager.
 */
import type { Host } from '../../host/host.js';
import type { NameNodeConfig } from '../config.js';
import type { EditLogWriter } from '../edit-log/edit-log-writer.js';
import type { SharedEdits } from '../edit-log/shared-edits.js';
import type { Namespace } from '../namespace/namespace.js';
import type { ImageKind, NameDirectories } from './name-directories.js';
import { saveImage } from './save-image.js';
import type { SavedImage } from './save-image.js';
import type { NamespaceInfo } from './storage-info.js';

export interface CheckpointParts {
  readonly host: Host;
  readonly config: NameNodeConfig;
  readonly info: NamespaceInfo;
  readonly directories: NameDirectories;
  readonly namespace: Namespace;
  readonly sharedEdits: SharedEdits;
  readonly writer: EditLogWriter;
}

/** An image that need not be saved again. */
export interface Fresh {
  readonly timeWindowS: bigint;
  readonly txGap: bigint;
}

export class Checkpoints {
  readonly #parts: CheckpointParts;
  #lastTxid = 0n;
  #lastWallMs = 0;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(parts: CheckpointParts) {
    this.#parts = parts;
  }

  /** Of the newest image. */
  get lastTxid(): bigint {
    return this.#lastTxid;
  }

  get lastWallMs(): number {
    return this.#lastWallMs;
  }

  /** The NameNode starts from this image, saved then: an old one is soon replaced. */
  loaded(txid: bigint, savedWallMs = this.#parts.host.clock.wallMs()): void {
    this.#lastTxid = txid;
    this.#lastWallMs = savedWallMs;
  }

  /** An image is on disk. */
  async saved(txid: bigint): Promise<void> {
    const { host } = this.#parts;
    if (txid > this.#lastTxid) this.#lastTxid = txid;
    this.#lastWallMs = host.clock.wallMs();
    host.emit({ type: 'CheckpointSaved', txid });
    await this.#purge();
  }

  /** Once nothing is being saved. */
  async settled(): Promise<void> {
    await this.#turn;
  }

  /** One image at a time. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /**
   * Without HA no standby saves images: a start does, after an old one or many edits. Mirrors
   * FSImage.needsResaveBasedOnStaleCheckpoint.
   */
  async saveIfStale(): Promise<void> {
    const { host, config, namespace } = this.#parts;
    const edits = namespace.lastTxid - this.#lastTxid;
    const isOld = host.clock.wallMs() - this.#lastWallMs > config.checkpointPeriodMs;
    if (edits > BigInt(config.checkpointTxns) || (isOld && edits > 0n)) await this.save('IMAGE');
  }

  /** Saves the namespace of the moment at which it has its turn into every image directory. */
  save(kind: ImageKind): Promise<SavedImage> {
    return this.inTurn(() => this.#save(kind));
  }

  /** One that was made before. */
  keep(image: SavedImage, kind: ImageKind): Promise<void> {
    return this.inTurn(() => this.#keep(image, kind));
  }

  async #save(kind: ImageKind): Promise<SavedImage> {
    const { namespace, info } = this.#parts;
    const image = saveImage(namespace, info.namespaceId);
    await this.#keep(image, kind);
    return image;
  }

  async #keep({ txid, bytes, md5 }: SavedImage, kind: ImageKind): Promise<void> {
    await this.#parts.directories.writeImage(txid, bytes, md5, kind);
    await this.saved(txid);
  }

  /**
   * The image of exactly one segment's end. Whoever calls sees to it that nothing changes until it is `settled`;
   * `check` throws where that is no longer so once it has its turn. Nothing is done where the newest image is at most
   * so many seconds and so many transactions old; both 0: always.
   */
  saveNamespace(fresh: Fresh, check: () => void, kind: ImageKind = 'IMAGE'): Promise<void> {
    return this.inTurn(async () => {
      check();
      await this.#saveNamespace(fresh, kind);
    });
  }

  async #saveNamespace({ timeWindowS, txGap }: Fresh, kind: ImageKind): Promise<void> {
    const { namespace, writer, host } = this.#parts;
    if (timeWindowS > 0n || txGap > 0n) {
      const ageMs = host.clock.wallMs() - this.#lastWallMs;
      if (ageMs <= Number(timeWindowS) * 1000 && this.#lastTxid >= writer.lastTxid - txGap) return;
    }
    if (writer.isOpen) namespace.lastTxid = (await writer.log.roll()) - 1n;
    await this.#save(kind);
    if (writer.isOpen) namespace.lastTxid = writer.log.lastTxid;
  }

  /**
   * Keeps the newest images, edits back to the oldest of them, and of those before it as many transactions as
   * dfs.namenode.num.extra.edits.retained says, in at most dfs.namenode.max.extra.edits.segments.retained segments.
   */
  async #purge(): Promise<void> {
    const { config, directories, writer, sharedEdits } = this.#parts;
    const needed = (await directories.purgeImages(config.checkpointsRetained)) + 1n;
    const extra = needed - BigInt(config.extraEditsRetained);
    let from = extra > 0n ? extra : 0n;
    // Each segment has a first and a last transaction of its own.
    if (needed - from > 2 * config.extraSegmentsRetained) {
      const local = (await writer.localSegments()).filter(({ lastTxid }) => lastTxid >= from);
      const shared = writer.isOpen ? await sharedEdits.journal?.segmentsFrom(from).catch(() => []) : [];
      const starts = [...new Set([...local.map(({ firstTxid }) => firstTxid), ...(shared ?? [])])]
        .filter((txid) => txid < needed)
        .sort((a, b) => Number(a - b));
      const tooMany = starts.length - config.extraSegmentsRetained;
      if (tooMany > 0) from = starts[tooMany] ?? needed;
    }
    if (from === 0n) return;
    for (const journal of writer.journalsInService) await journal.purge(from);
    if (writer.isOpen) sharedEdits.journal?.purge(from);
  }
}
