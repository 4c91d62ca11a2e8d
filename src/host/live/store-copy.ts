/**
 * Read access to a LevelDB store through a private copy. LevelDB admits one process at a time and rewrites files when
 * it opens them; with copies, any number of readers work at once and the original may be read-only.
 */
import { copyFile, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { diskError, systemCode } from './errors.js';
import { openLevelStore, type Store } from './store.js';

/** How often a copy is attempted while another process compacts the store. */
const ATTEMPTS = 5;

const DATA_FILE = /^(CURRENT|MANIFEST-\d+|\d+\.(log|ldb|sst))$/;

/** `close` removes the copy. Rejects LabError `NOT_FOUND`, `CORRUPT`, `DISK_FULL` or `DISK_FAILED`. */
export async function openStoreCopy(path: string): Promise<Pick<Store, 'entries' | 'close'>> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const copy = await mkdtemp(join(tmpdir(), 'halab-store-')).catch((error: unknown) => {
      throw new LabError('DISK_FAILED', diskError(error, tmpdir()).message, {
        remedy: 'A recording is read from a temporary copy. Set TMPDIR to a writable directory.',
      });
    });
    let store: Store | undefined;
    const close = async (): Promise<void> => {
      await store?.close();
      await rm(copy, { recursive: true, force: true });
    };
    try {
      if (await copyUnchanged(path, copy)) store = await openLevelStore(copy, path);
    } catch (error) {
      throw diskError(error, path);
    } finally {
      if (store === undefined) await close();
    }
    if (store !== undefined) return { entries: store.entries, close };
  }
  throw new LabError('DISK_FAILED', `${path}: another process keeps changing it`, { remedy: 'Try again later.' });
}

/** Returns false if the set of files changed meanwhile: the copy may then mix two states of the store. */
async function copyUnchanged(from: string, to: string): Promise<boolean> {
  const list = async (): Promise<string[]> => (await readdir(from)).filter((name) => DATA_FILE.test(name)).sort();
  const names = await list();
  try {
    for (const name of names) await copyFile(join(from, name), join(to, name));
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return false;
    throw error;
  }
  return (await list()).join() === names.join();
}
