/**
 * How far the scan of a volume's blocks has come: `current/BP-…/scanner.cursor`, as Hadoop writes it, so that a restart
 * goes on where it was. Mirrors the BlockIterator of FsVolumeImpl.
 */
import { messageOf } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { finalizedFolder, parseDataName, poolDirectory } from '../store/names.js';
import type { Volume } from '../store/volume.js';

interface Place {
  /** Milliseconds since 1970. */
  lastSavedMs: number;
  iterStartMs: number;
  /** `subdir0`, `subdir12`, `blk_1073741825`: what was looked at last. */
  curFinalizedDir: string | null;
  curFinalizedSubDir: string | null;
  curEntry: string | null;
  atEnd: boolean;
}

/** A directory is read again after this time. */
const STALE_MS = 15 * 60_000;
const SAVE_MS = 10 * 60_000;

export class BlockCursor {
  readonly #host: Host;
  readonly #root: string;
  #place: Place;
  #names: { readonly inFolder: string; readonly readMs: number; readonly names: readonly string[] } | undefined;
  #isSaved = true;

  private constructor(host: Host, root: string, place: Place | undefined) {
    this.#host = host;
    this.#root = root;
    this.#place = place ?? this.#beginning();
  }

  static async load(host: Host, volume: Volume, poolId: string): Promise<BlockCursor> {
    const root = poolDirectory(volume.path, poolId);
    const file = `${root}/scanner.cursor`;
    try {
      const text = await host.disk.readFile(file);
      return new BlockCursor(host, root, text === undefined ? undefined : parsed(text.toString()));
    } catch (error) {
      host.log.warn(`${file}: restarting the block scan: ${messageOf(error)}`);
      return new BlockCursor(host, root, undefined);
    }
  }

  get beganWallMs(): number {
    return this.#place.iterStartMs;
  }

  get isAtEnd(): boolean {
    return this.#place.atEnd;
  }

  rewind(): void {
    this.#place = this.#beginning();
  }

  #beginning(): Place {
    const nowMs = this.#host.clock.wallMs();
    const nowhere = { curFinalizedDir: null, curFinalizedSubDir: null, curEntry: null, atEnd: false };
    return { lastSavedMs: nowMs, iterStartMs: nowMs, ...nowhere };
  }

  /** Undefined: that was the last one. */
  async next(): Promise<bigint | undefined> {
    const place = this.#place;
    const finalized = `${this.#root}/current/finalized`;
    while (!place.atEnd) {
      if (place.curFinalizedSubDir !== null) {
        const folder = `${place.curFinalizedDir}/${place.curFinalizedSubDir}`;
        place.curEntry = after(await this.#blocksIn(`${finalized}/${folder}`), place.curEntry);
        const blockId = place.curEntry === null ? undefined : parseDataName(place.curEntry);
        // One in a folder that is not its own is for the scan of directories.
        if (blockId !== undefined && finalizedFolder(blockId) === folder) {
          this.#isSaved = false;
          return blockId;
        }
        if (place.curEntry !== null) continue;
      }
      const next =
        place.curFinalizedDir === null
          ? null
          : after(await this.#foldersIn(`${finalized}/${place.curFinalizedDir}`), place.curFinalizedSubDir);
      place.curFinalizedSubDir = next;
      if (next !== null) continue;
      place.curFinalizedDir = after(await this.#foldersIn(finalized), place.curFinalizedDir);
      place.atEnd = place.curFinalizedDir === null;
    }
    return undefined;
  }

  async #foldersIn(folder: string): Promise<readonly string[]> {
    return ((await this.#host.disk.list(folder)) ?? []).filter((name) => name.startsWith('subdir'));
  }

  async #blocksIn(folder: string): Promise<readonly string[]> {
    const { clock, disk } = this.#host;
    const nowMs = clock.nowMs();
    if (this.#names?.inFolder !== folder || nowMs - this.#names.readMs >= STALE_MS) {
      const names = ((await disk.list(folder)) ?? []).filter((name) => parseDataName(name) !== undefined);
      this.#names = { inFolder: folder, readMs: nowMs, names };
    }
    return this.#names.names;
  }

  /** `isDue`: only if the last time is long ago. One that has met no block is not worth a file. */
  async save(isDue = false): Promise<void> {
    const nowMs = this.#host.clock.wallMs();
    if (this.#isSaved || (isDue && nowMs - this.#place.lastSavedMs < SAVE_MS)) return;
    this.#isSaved = true;
    this.#place.lastSavedMs = nowMs;
    const file = `${this.#root}/scanner.cursor`;
    try {
      await this.#host.disk.writeFile(file, Buffer.from(JSON.stringify(this.#place)));
    } catch (error) {
      this.#host.log.warn(`${file} could not be saved: ${messageOf(error)}`);
    }
  }
}

/** The first name behind this one. */
function after(names: readonly string[], name: string | null): string | null {
  return names.find((other) => name === null || other > name) ?? null;
}

/** Throws for what Hadoop would not have written. */
function parsed(text: string): Place {
  const { lastSavedMs, iterStartMs, curFinalizedDir, curFinalizedSubDir, curEntry, atEnd } = JSON.parse(text) as Place;
  const isName = (name: string | null, pattern: RegExp): boolean => name === null || pattern.test(name);
  const isSound =
    Number.isFinite(lastSavedMs) &&
    Number.isFinite(iterStartMs) &&
    isName(curFinalizedDir, /^subdir\d+$/) &&
    isName(curFinalizedSubDir, /^subdir\d+$/) &&
    isName(curEntry, /^blk_-?\d+$/);
  if (!isSound) throw new Error(`unexpected ${text.slice(0, 200)}`);
  return { lastSavedMs, iterStartMs, curFinalizedDir, curFinalizedSubDir, curEntry, atEnd: atEnd === true };
}
