/** Keeps the logs of the labs below a directory open, so that they can be read after a lab has been removed. */
import { closeSync, fstatSync, mkdirSync, openSync, readdirSync, readSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

/** Deep enough for the labs of cluster/sandbox-fixture.ts. */
const DEPTH = 12;
const TAIL_LINES = 10;
const TAIL_BYTES = 16_384;
const LINE_WIDTH = 300;

/** Labs create and remove files all the time. */
function unlessGone(read) {
  try {
    return read();
  } catch (error) {
    if (!['ENOENT', 'ENOTDIR', 'EACCES'].includes(error.code)) throw error;
  }
}

function logsBelow(directory: string, depth: number): string[] {
  const entries = unlessGone(() => readdirSync(directory, { withFileTypes: true })) ?? [];
  if (entries.some(({ name }) => name === 'lab.json')) {
    const logs = join(directory, 'logs');
    return (unlessGone(() => readdirSync(logs)) ?? []).map((name) => join(logs, name));
  }
  return entries
    .filter((entry) => depth > 0 && entry.isDirectory() && !/^(node_modules$|\.commands-)/.test(entry.name))
    .flatMap(({ name }) => logsBelow(join(directory, name), depth - 1));
}

function lastBytes(fd: number, most = Infinity): Buffer {
  const { size } = fstatSync(fd);
  const bytes = Buffer.alloc(Math.min(size, most));
  return bytes.subarray(0, readSync(fd, bytes, 0, bytes.length, size - bytes.length));
}

function tailOf(fd: number) {
  const lines = lastBytes(fd, TAIL_BYTES).toString().trimEnd().split('\n');
  return lines.slice(-TAIL_LINES).map((line) => line.slice(0, LINE_WIDTH));
}

export class LabLogs {
  /** By inode, because a second lab may reuse a path. */
  readonly #open = new Map<number, { path: string; fd: number }>();
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Opens the logs that are new since the last call. */
  collect() {
    for (const path of logsBelow(this.#directory, DEPTH))
      unlessGone(() => {
        const stats = statSync(path);
        if (stats.isFile() && !this.#open.has(stats.ino)) this.#open.set(stats.ino, { path, fd: openSync(path, 'r') });
      });
  }

  /** The last lines of every log. */
  tails() {
    this.collect();
    return [...this.#open.values()]
      .flatMap(({ path, fd }) => [`==> ${basename(path)} of ${dirname(dirname(path))} <==`, ...tailOf(fd)])
      .join('\n');
  }

  /** Copies the whole logs to `target`, with their paths below this directory. */
  copyTo(target: string): void {
    this.collect();
    for (const { path, fd } of this.#open.values()) {
      // GitHub refuses an artifact with these characters in a name, and leaves out hidden directories.
      const copy = join(target, relative(this.#directory, path).replace(/[":<>|*?\r\n]|(?<=^|\/)\./g, '_'));
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, lastBytes(fd));
    }
  }

  /** Closes the logs of removed labs, or all logs. */
  close(which: 'removed' | 'all') {
    for (const [inode, { fd }] of this.#open) {
      if (which === 'removed' && fstatSync(fd).nlink > 0) continue;
      closeSync(fd);
      this.#open.delete(inode);
    }
  }
}
