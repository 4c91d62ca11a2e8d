/**
 * The file system as Disk: durable renames and replacements, append files, locks; `root` is where `/`
 * is.
 */
import { linkSync, readdirSync, renameSync, statSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { belowRoot } from '../../base/below-root.js';
import type { Disk } from '../host.js';
import { openAppendFile } from './append-file.js';
import type { DiskTrouble } from './disk-trouble.js';
import { diskError, systemCode } from './errors.js';
import { takeLock } from './lock-file.js';
import { OpenFile, pace, syncDirectory, withFile } from './open-file.js';

/** A directory of so many bytes has some hundred names at most. */
const SMALL_DIRECTORY_BYTES = 16 * 1024;

/** What tells no size, as in /proc, has content all the same. */
function whole(file: OpenFile, path: string): Promise<Buffer> {
  const size = file.size();
  return size === 0 ? readFile(path) : file.read(0, size);
}

const look = (path: string) => statSync(path, { throwIfNoEntry: false });

export function liveDisk({ root = '' }: { root?: string | undefined }, trouble?: DiskTrouble): Disk {
  const real = (path: string): string => belowRoot(root, path);

  /** Runs `work` on the real path; errors name the role's own. */
  async function on<T>(path: string, work: (real: string) => Promise<T>): Promise<T> {
    try {
      await pace();
      return await work(real(path));
    } catch (error) {
      throw diskError(error, path);
    }
  }

  /** As `on`, for what changes the disk. */
  const changing = <T>(path: string, grows: boolean, work: (real: string) => Promise<T>): Promise<T> =>
    trouble?.isHere !== true
      ? on(path, work)
      : on(path, async (at) => {
          await trouble.beforeWrite(grows);
          return work(at);
        });

  /** As `on`, for what looks at a file: what waits for a sync in memory is there as well. */
  const looking = <T>(path: string, work: (real: string) => Promise<T>): Promise<T> =>
    trouble?.isHere !== true
      ? on(path, work)
      : on(path, async (at) => {
          await trouble.settle(at);
          return work(at);
        });

  const orAbsent = async <T>(work: () => T | Promise<T>): Promise<T | undefined> => {
    try {
      return await work();
    } catch (error) {
      if (['ENOENT', 'ENOTDIR'].includes(systemCode(error) ?? '')) return undefined;
      throw error;
    }
  };

  /** Its directory is there nearly always: it is made only when it turns out to be missing. */
  const inDirectory = async <T>(at: string, work: () => Promise<T>): Promise<T> => {
    try {
      return await work();
    } catch (error) {
      if (systemCode(error) !== 'ENOENT') throw error;
      await mkdir(dirname(at), { recursive: true });
      return work();
    }
  };

  return Object.freeze<Disk>({
    openAppend: (path, options) =>
      changing(path, false, (at) => inDirectory(at, () => openAppendFile(at, path, trouble, options))),

    readFile: (path) => looking(path, (at) => orAbsent(() => withFile(at, 'r', (file) => whole(file, at)))),

    readRange: (path, offset, length) =>
      looking(path, (at) =>
        withFile(at, 'r', (file) => file.read(offset, Math.max(0, Math.min(length, file.size() - offset)))),
      ),

    openRead: (path) =>
      looking(path, async (at) => {
        const file = new OpenFile(at, 'r');
        return {
          size: file.size(),
          read: (offset, length) => file.read(offset, length).catch((error) => Promise.reject(diskError(error, path))),
          close: () => file.close(),
        };
      }),

    writeFile: (path, bytes) =>
      changing(path, true, async (at) => {
        const temporary = `${at}.tmp`;
        try {
          await inDirectory(at, () =>
            withFile(temporary, 'w', async (file) => {
              await file.write(bytes, 0);
              if (trouble?.isHere === true) await trouble.beforeSync();
              await file.sync();
            }),
          );
          renameSync(temporary, at);
        } catch (error) {
          // On a full disk, half a file is in the way of what would still fit.
          await rm(temporary, { force: true }).catch(() => {});
          throw error;
        }
        await syncDirectory(dirname(at));
      }),

    list: (path) =>
      on(path, (at) =>
        orAbsent(async () => {
          const size = look(at)?.size;
          if (size === undefined) return undefined;
          return (size <= SMALL_DIRECTORY_BYTES ? readdirSync(at) : await readdir(at)).sort();
        }),
      ),

    stat: (path) =>
      looking(path, async (at) => {
        const found = await orAbsent(() => look(at));
        if (found === undefined) return undefined;
        return found.isDirectory()
          ? { kind: 'directory' as const, size: 0 }
          : { kind: 'file' as const, size: found.size, modifiedMs: Math.floor(found.mtimeMs) };
      }),

    makeDirectory: (path) =>
      changing(path, false, async (at) => {
        await mkdir(at, { recursive: true });
        await syncDirectory(dirname(at));
      }),

    rename: (from, to, options) =>
      changing(from, false, async (at) => {
        const target = real(to);
        renameSync(at, target);
        if (options?.lazy === true) return;
        await syncDirectory(dirname(target));
        if (dirname(at) !== dirname(target)) await syncDirectory(dirname(at));
      }),

    link: (from, to, options) =>
      changing(from, false, async (at) => {
        const target = real(to);
        linkSync(at, target);
        if (options?.lazy !== true) await syncDirectory(dirname(target));
      }),

    remove: (path, options) =>
      changing(path, false, async (at) => {
        await rm(at, { recursive: true, force: true });
        if (options?.lazy !== true) await orAbsent(() => syncDirectory(dirname(at)));
      }),

    space: (path) =>
      on(path, async (at) => {
        const { bsize, blocks, bfree, bavail } = await statfs(at);
        const capacityBytes = bsize * blocks;
        if (trouble?.isFull === true) return { capacityBytes, usedBytes: capacityBytes, availableBytes: 0 };
        return { capacityBytes, usedBytes: bsize * (blocks - bfree), availableBytes: bsize * bavail };
      }),

    lock: (path) => changing(path, false, (at) => inDirectory(at, () => takeLock(at, path))),
  });
}
