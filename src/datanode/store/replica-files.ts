/** The two files of a replica change their place with its state, and their name with its generation stamp. */
import { messageOf } from '../../base/errors.js';
import { trimFile } from '../../host/files.js';
import type { Host } from '../../host/host.js';
import { META_HEADER_BYTES, metaLength, parseMetaHeader } from './meta-file.js';
import { dataName, metaName } from './names.js';
import { ReplicaState, type Replica } from './replica.js';

export class ReplicaFiles {
  readonly #host: Host;
  readonly #folders = new Set<string>();

  constructor(host: Host) {
    this.#host = host;
  }

  /** The meta file first: a block without one counts for nothing. `durable`: a loss of power does not take it back. */
  async move(replica: Replica, state: ReplicaState, stamp = replica.generationStamp, durable = false): Promise<void> {
    let arrived!: () => void;
    replica.moving = new Promise((resolve) => {
      arrived = resolve;
    });
    const { disk } = this.#host;
    const { dataPath, metaPath } = replica;
    const folder = replica.folder(state);
    const newData = `${folder}/${dataName(replica.blockId)}`;
    const newMeta = `${folder}/${metaName(replica.blockId, stamp)}`;
    try {
      const moves = newData !== dataPath;
      if (moves && state === ReplicaState.FINALIZED) await this.#make(folder);
      if (newMeta !== metaPath) await disk.rename(metaPath, newMeta, { lazy: !durable || moves });
      if (moves) await disk.rename(dataPath, newData, { lazy: !durable });
      replica.astray = undefined;
      replica.generationStamp = stamp;
      replica.state = state;
      replica.original = undefined;
    } catch (error) {
      // Who looked for a file where it no longer is would make an empty one, and later put that in its place.
      replica.astray = {
        dataPath: await this.#which(dataPath, newData),
        metaPath: await this.#which(metaPath, newMeta),
      };
      throw error;
    } finally {
      replica.moving = undefined;
      arrived();
    }
  }

  /** Of a file's two names the one that it has: a rename may be done, and fail in its sync. */
  async #which(before: string, after: string): Promise<string> {
    const isGone = await this.#host.disk.stat(before).then(
      (found) => found === undefined,
      () => false,
    );
    return isGone ? after : before;
  }

  async #make(folder: string): Promise<void> {
    if (this.#folders.has(folder)) return;
    await this.#host.disk.makeDirectory(folder);
    this.#folders.add(folder);
  }

  /** What somebody else has written to them is durable. */
  async sync({ dataPath, metaPath }: Replica): Promise<void> {
    await Promise.all([dataPath, metaPath].map((path) => trimFile(this.#host.disk, path, Infinity)));
  }

  /** Both are there, and as long as they should be. */
  async areWhole({ dataPath, metaPath, onDisk }: Replica): Promise<boolean> {
    const { disk } = this.#host;
    const sizeOf = async (path: string): Promise<number> => (await disk.stat(path))?.size ?? -1;
    try {
      const checksum = parseMetaHeader(await disk.readRange(metaPath, 0, META_HEADER_BYTES), metaPath);
      return (await sizeOf(dataPath)) >= onDisk && (await sizeOf(metaPath)) >= metaLength(checksum, onDisk);
    } catch {
      return false;
    }
  }

  async remove(replica: Replica): Promise<void> {
    for (const path of [replica.dataPath, replica.metaPath]) {
      try {
        await this.#host.disk.remove(path, { lazy: true });
      } catch (error) {
        this.#host.log.warn(`${path} could not be deleted: ${messageOf(error)}`);
      }
    }
  }
}
