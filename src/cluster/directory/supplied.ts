/** Finds the Hadoop and ZooKeeper data that the user has put into a lab, so that no wipe deletes its only copy. */
import { lstatSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { LabError, messageOf } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { entriesIn } from './old-lab.js';
import { isWithin, originsOf, type Origins } from './ownership.js';
import { moveToTrash } from './trash.js';

export interface Trashed {
  readonly from: string;
  readonly to: string;
}

/** An image, an edit log segment, or a snapshot or transaction log of ZooKeeper. */
const METADATA_FILE = /^((fsimage|edits)_(\w+_)?\d[\d-]*|(snapshot|log)\.[\da-f]+(\.gz|\.snappy)?)$/;
/** The directory that has such files, within a storage directory. */
const CONTENTS = /^(current|previous|version-2)\b/;

/**
 * Moves the storage directories in `paths` that the lab in `dir` is not known to have filled to the trash. Call it
 * before deleting `paths`. Throws LabError `DISK_FAILED`, after which they must not be deleted.
 */
export function trashSupplied(dir: string, paths: readonly string[], env: NodeJS.ProcessEnv): readonly Trashed[] {
  const origins = originsOf(dir);
  const found = [...new Set(paths.flatMap((path) => suppliedIn(path, path, origins)))];
  const outermost = found.filter((path) => !found.some((other) => other !== path && isWithin(other, path)));
  return outermost.map((from) => {
    let [at, reason] = [from, 'the only trash is among the deleted directories'];
    try {
      at = moveToTrash(from, dir, env);
    } catch (error) {
      reason = messageOf(error);
    }
    if (!paths.some((path) => isWithin(path, at))) return { from, to: at };
    throw new LabError('DISK_FAILED', `${at} may be your only copy, and cannot be moved to the trash: ${reason}`, {
      remedy: 'Move it out of the lab or delete it yourself, and repeat this command.',
    });
  });
}

/** No result is above `top`, and no link is followed. */
function suppliedIn(path: string, top: string, origins: Origins): readonly string[] {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  if (origins.given.some((given) => given === path || (path === top && isWithin(given, path)))) return [path];
  const entries = entriesIn(path);
  const isContents = CONTENTS.test(basename(path));
  const files = entries
    .filter((entry) => entry.isFile() && (METADATA_FILE.test(entry.name) || (isContents && entry.name === 'VERSION')))
    .map(({ name }) => join(path, name));
  const older = files.filter((file) => predates(file, origins.createdMs));
  const own = isContents && older.length > 0 ? [path === top ? path : dirname(path)] : older;
  // A DataNode's blocks are many, and the VERSION files above them have decided.
  const below = entries.filter((entry) => entry.isDirectory() && entry.name !== 'finalized');
  return [...own, ...below.flatMap(({ name }) => suppliedIn(join(path, name), top, origins))];
}

/** A plain copy has new times, but the ID of a block pool ends with the time of its format. */
function predates(file: string, createdMs: number): boolean {
  const { birthtimeMs, mtimeMs } = lstatSync(file);
  const text = basename(file) === 'VERSION' ? orElse(() => readFileSync(file, 'latin1'), '') : '';
  // The lab's own DataNodes join the user's block pool.
  const pool = text.includes('storageType=NAME_NODE') ? /^blockpoolID=BP-.*-(\d+)$/m.exec(text) : null;
  const formattedMs = Number(pool?.[1] ?? Infinity);
  // A file system without birth times reports 0.
  return Math.min(birthtimeMs || Infinity, mtimeMs, formattedMs) < createdMs;
}
