/**
 * Start-up: the newest image that can be read. One that cannot is passed over for the next, with a warning, as long as
 * the edits since then are to be had. Mirrors FSImage.loadFSImage.
 */
import { LabError, messageOf } from '../../base/errors.js';
import type { NameNodeCore } from '../core.js';
import { LocalJournal } from '../edit-log/local-journal.js';
import { loadImage } from './load-image.js';
import { IMAGE_REMEDY } from './name-directories.js';

/** Rejects NO_IMAGE, or the fault of the oldest image tried. */
export async function loadNewestImage(core: NameNodeCore): Promise<void> {
  const { directories, namespace, host } = core;
  let failure: unknown;
  for (const { path, txid } of await directories.images()) {
    try {
      const bytes = await directories.readImage(path);
      const loaded = loadImage(namespace, bytes);
      if (loaded.namespaceId !== core.info.namespaceId) {
        throw new LabError(
          'INCONSISTENT',
          `${path} belongs to namespace ${loaded.namespaceId}, but its directory belongs to ` +
            `${core.info.namespaceId}`,
          { remedy: IMAGE_REMEDY },
        );
      }
      host.log.info(`Loaded image for txid ${txid} from ${path}`);
      core.image = { path, bytes: bytes.length, loadedMs: host.clock.nowMs() };
      core.checkpoints.loaded(txid, (await host.disk.stat(path))?.modifiedMs);
      await core.rollingUpgrade.loaded();
      // Shared edits cannot be older than the blocks; without them, an upgrade rolled back has put its edits aside.
      const journals = directories.editsDirs.map((dir) => new LocalJournal(host, dir));
      const discarded = await Promise.all(journals.map((journal) => journal.hasDiscarded(txid + 1n)));
      core.safeMode.loaded(core.haEnabled || discarded.includes(true));
      return;
    } catch (error) {
      // The reader of images knows no paths.
      failure =
        error instanceof LabError && !error.message.includes(path)
          ? new LabError(error.code, `${path}: ${error.message}`, {
              remedy: error.remedy ?? IMAGE_REMEDY,
              cause: error,
            })
          : error;
      host.log.error(`Failed to load image from ${path}: ${messageOf(error)}`);
    }
  }
  if (failure !== undefined) throw failure;
  throw new LabError('NO_IMAGE', `No valid image files found in ${directories.imageDirs.join(', ')}`, {
    remedy: IMAGE_REMEDY,
  });
}
