/** What a role of a lab keeps on its disk: found, wiped, damaged. The way to the configuration is the role's own. */
import { closeSync, cpSync, openSync, readdirSync, renameSync, rmSync, statSync, writeSync } from 'node:fs';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { dataInUse, pairsToCopy } from '../../base/fault-check.js';
import { diskError } from '../../host/live/errors.js';
import { newestSegment, noSegments } from '../../journal/names.js';
import { hadoopDirOf } from '../process/environment.js';
import { readHadoop } from '../plan/hadoop-conf.js';
import { isOccupied, isOwned } from '../directory/ownership.js';
import { trashSupplied } from '../directory/supplied.js';
import { recordOutside } from '../state/outside-record.js';
import { writeLabEvent } from '../process/lab-events.js';
import { readPidFile } from '../process/pid-file.js';
import { envOf, type Lab, type PlannedRole } from '../plan/plan.js';
import { labScripts } from '../state/script-choice.js';
import { pidFile } from '../state/state-dir.js';
import { hadoopStorage, zooKeeperStorage } from '../directory/storage-dirs.js';
import { readOwnHadoop, readZooOf } from '../host-conf/describe-host.js';

const LOCK_FILE = 'in_use.lock';

/** On this machine. Rejects LabError `UNSUPPORTED` for a role that keeps nothing, `BAD_LAB` for foreign files. */
export async function directoriesOf(lab: Lab, role: PlannedRole): Promise<readonly string[]> {
  if (role.kind === 'zkfc') throw new LabError('UNSUPPORTED', `${role.id} stores no data on disk`);
  if (role.kind === 'kdc') throw new LabError('UNSUPPORTED', `disk faults cannot be applied to the keys of ${role.id}`);
  const options = { profile: lab.plan.profile, inLab: true, scripts: labScripts(lab.dir) };
  const own = await readOwnHadoop(lab, role.host, options.scripts);
  const directories =
    role.kind === 'zookeeper'
      ? zooKeeperStorage(lab, role, readZooOf(lab, role)).map((at) => join(at, 'version-2'))
      : hadoopStorage(lab, role, own ?? (await readHadoop(hadoopDirOf(lab, role.host), options)));
  const foreign = directories.find((directory) => isOccupied(directory) && !isOwned(lab.dir, directory));
  if (foreign !== undefined)
    throw new LabError('BAD_LAB', `${foreign} was not created by the lab, or links to a place outside it`, {
      remedy: 'The lab changes only its own files. Change or remove this directory yourself.',
    });
  return directories;
}

type Notice = (text: string) => void;

function saveSupplied(lab: Lab, directories: readonly string[], notice?: Notice): void {
  for (const { from, to } of trashSupplied(lab.dir, directories, envOf(lab))) {
    const text = `moved ${from}, which you may have supplied, to ${to}`;
    recordOutside(lab.dir, text, 'trashed');
    notice?.(text);
  }
}

/** Resolves with the directories that are gone. Rejects LabError `ALREADY_RUNNING`, `UNSUPPORTED`. */
export async function wipeRole(lab: Lab, role: PlannedRole, notice?: Notice): Promise<readonly string[]> {
  if (readPidFile(pidFile(lab.dir, role.id)).kind === 'alive') throw dataInUse(role.id);
  const directories = await directoriesOf(lab, role);
  saveSupplied(lab, directories, notice);
  for (const directory of directories) rmSync(directory, { recursive: true, force: true });
  return directories;
}

/** Resolves with the replaced directories. Rejects LabError `ALREADY_RUNNING`, `USAGE`, `NOT_FOUND`, `UNSUPPORTED`. */
export async function copyRole(
  lab: Lab,
  from: PlannedRole,
  to: PlannedRole,
  notice?: Notice,
): Promise<readonly string[]> {
  if (readPidFile(pidFile(lab.dir, to.id)).kind === 'alive') throw dataInUse(to.id);
  const pairs = pairsToCopy(
    { ...from, directories: await directoriesOf(lab, from) },
    { ...to, directories: await directoriesOf(lab, to) },
    (directory) => filesBelow(directory).some(({ name }) => name !== LOCK_FILE),
  );
  for (const [source, target] of pairs) {
    // The old data stays until the copy is complete.
    const copy = `${target}.copy`;
    try {
      rmSync(copy, { recursive: true, force: true });
      cpSync(source, copy, { recursive: true, preserveTimestamps: true, filter: (it) => !it.endsWith(LOCK_FILE) });
      saveSupplied(lab, [target], notice);
      rmSync(target, { recursive: true, force: true });
      renameSync(copy, target);
    } catch (error) {
      rmSync(copy, { recursive: true, force: true });
      throw error instanceof LabError ? error : diskError(error, target);
    }
  }
  return pairs.map(([, target]) => target);
}

/** So many bytes in the middle of a file. */
const DAMAGE_BYTES = 64;
const DATA: Readonly<Partial<Record<PlannedRole['kind'], RegExp>>> = {
  zookeeper: /^(log|snapshot)\./,
  journalnode: /^edits_/,
  // Its own edits are there twice: the JournalNodes have them.
  namenode: /^fsimage_(rollback_)?\d+$/,
  // Not its checksums.
  datanode: /^blk_\d+$/,
};

/** Damages the newest file of data; resolves with its path. Rejects LabError `NOT_FOUND`, `UNSUPPORTED`. */
export async function corruptRole(lab: Lab, role: PlannedRole): Promise<readonly string[]> {
  const directories = await directoriesOf(lab, role);
  const newest = directories
    .flatMap(filesBelow)
    .filter(({ name, size }) => DATA[role.kind]!.test(name) && size > 0)
    .sort((a, b) => b.changedMs - a.changedMs)[0];
  if (newest === undefined)
    throw new LabError('NOT_FOUND', `${directories.join(', ')}: there is no data file to corrupt`);
  const length = Math.min(DAMAGE_BYTES, newest.size);
  try {
    const descriptor = openSync(newest.path, 'r+');
    try {
      writeSync(descriptor, randomBytes(length), 0, length, Math.floor((newest.size - length) / 2));
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    throw diskError(error, newest.path);
  }
  writeLabEvent(lab, { type: 'StorageCorrupted', target: role.id, file: newest.name });
  return [newest.path];
}

/**
 * Removes the newest finalized segment of edits of a JournalNode, as a hand that clears up would; resolves with its
 * path. Rejects LabError `NOT_FOUND`, `UNSUPPORTED`.
 */
export async function dropSegment(lab: Lab, role: PlannedRole): Promise<readonly string[]> {
  if (role.kind !== 'journalnode') throw noSegments(role.id);
  const directories = await directoriesOf(lab, role);
  const paths = directories.flatMap(filesBelow).map(({ path }) => path);
  const newest = newestSegment(paths, directories);
  try {
    rmSync(newest);
  } catch (error) {
    throw diskError(error, newest);
  }
  return [newest];
}

interface Found {
  readonly name: string;
  readonly path: string;
  readonly size: number;
  readonly changedMs: number;
}

function filesBelow(directory: string): readonly Found[] {
  try {
    return readdirSync(directory, { withFileTypes: true, recursive: true })
      .filter((entry) => entry.isFile())
      .map(({ name, parentPath }) => {
        const path = join(parentPath, name);
        const { size, mtimeMs } = statSync(path);
        return { name, path, size, changedMs: mtimeMs };
      });
  } catch {
    return [];
  }
}
