/**
 * Paths of a command line with what is there: patterns expanded, each found entry shown as it was asked for. Mirrors
 * PathData and Globber.
 */
import { listDirectory } from '../../../hdfs-client/list-directory.js';
import { HdfsFileStatusProto_FileType as FileType, type HdfsFileStatusProto } from '../../../wire/hadoop/gen/hdfs.js';
import { CommandFault, MISSING, PathFault } from './fault.js';
import type { FileSystem, FileSystems } from './file-systems.js';
import { absolute, childOf, parsePath, shownAs } from './fs-path.js';
import { expandBraces, isGlob, nameMatcher, unquoted } from './glob.js';

export interface Item {
  readonly fs: FileSystem;
  /** For people. */
  readonly shown: string;
  /** For the NameNode. */
  readonly path: string;
  /** Undefined: nothing is there. */
  readonly status: HdfsFileStatusProto | undefined;
}

export function isDirectory(status: HdfsFileStatusProto | undefined): boolean {
  return status?.fileType === FileType.IS_DIR;
}

const ACL_FLAG = 1;

export function hasAcl(status: HdfsFileStatusProto): boolean {
  return ((status.flags ?? 0) & ACL_FLAG) !== 0;
}

/** The last name of a path; of the root there is none. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** With its file system in front. */
export function wholePath(item: Item): string {
  return `${item.fs.uri}${item.path}`;
}

/** The same as a URI, which has room for an authority. */
export function uriOf(item: Item): string {
  return item.fs.uri === 'file:' ? `file://${item.path}` : wholePath(item);
}

export function parentOf(path: string): string {
  return path.slice(0, Math.max(1, path.lastIndexOf('/')));
}

export async function statusAt(fs: FileSystem, path: string): Promise<HdfsFileStatusProto | undefined> {
  return (await fs.call('getFileInfo', { src: path })).fs;
}

export async function parentExists(item: Item): Promise<boolean> {
  // What names a directory has no parent but itself.
  if (/(^|\/)\.{0,2}$/.test(item.shown) && item.shown !== '/') return false;
  return (await statusAt(item.fs, parentOf(item.path))) !== undefined;
}

export async function childrenOf(fs: FileSystem, path: string): Promise<readonly HdfsFileStatusProto[]> {
  const found = await listDirectory((request) => fs.call('getListing', request), path);
  if (found === undefined) throw new CommandFault(`File ${fs.uri}${path} does not exist.`);
  return found;
}

export function childItem(item: Item, status: HdfsFileStatusProto): Item {
  const name = status.path.toString('utf8');
  return { fs: item.fs, shown: childOf(item.shown, name), path: childOf(item.path, name), status };
}

/** The child that a command puts into a directory. */
export async function childNamed(item: Item, name: string): Promise<Item> {
  const path = childOf(item.path, name);
  return { fs: item.fs, shown: childOf(item.shown, name), path, status: await statusAt(item.fs, path) };
}

export class Items {
  readonly #fileSystems: FileSystems;
  readonly #home: string;

  constructor(fileSystems: FileSystems, home: string) {
    this.#fileSystems = fileSystems;
    this.#home = home;
  }

  /** One item by its plain name, be it there or not, shown as it was typed. */
  async literal(word: string, fs?: FileSystem): Promise<Item> {
    const typed = parsePath(word);
    const owner = fs ?? (await this.#fileSystems.of(typed));
    const path = absolute(typed, owner.workingDirectory ?? this.#home);
    return { fs: owner, path, status: await statusAt(owner, path), shown: word };
  }

  /** A file of this machine, be it there or not. */
  async local(word: string, access: 'read' | 'write' = 'read'): Promise<Item> {
    const disk = await this.#fileSystems.local();
    const path = fromUri(word);
    return this.literal(disk.locate?.(path, access) ?? path, disk);
  }

  /**
   * What a word of the command line means: what a pattern fits, in order; otherwise one item, be it there or not.
   * Rejects PathFault where a pattern fits nothing, LineFault where the word is no path.
   */
  async expand(word: string): Promise<readonly Item[]> {
    const typed = parsePath(word);
    const fs = await this.#fileSystems.of(typed);
    const home = fs.workingDirectory ?? this.#home;
    if (!isGlob(typed.path)) {
      const path = absolute({ ...typed, path: unquoted(typed.path) }, home);
      const status = await statusAt(fs, path);
      // What is there is shown by its plain name, what is not as it was typed.
      return [{ fs, path, status, shown: status === undefined ? unquoted(word) : shownAs(typed, path, home) }];
    }
    const found: Item[] = [];
    for (const pattern of expandBraces(typed.path)) {
      for (const { path, status } of await this.#matches(fs, absolute({ ...typed, path: pattern }, home)))
        found.push({ fs, path, status, shown: shownAs(typed, path, home) });
    }
    if (found.length === 0) throw new PathFault(word, MISSING);
    return found.sort((a, b) => (a.shown < b.shown ? -1 : a.shown > b.shown ? 1 : 0));
  }

  async #matches(fs: FileSystem, pattern: string): Promise<{ path: string; status: HdfsFileStatusProto }[]> {
    const parts = pattern.split('/').filter((name) => name !== '');
    let found: { path: string; status?: HdfsFileStatusProto | undefined }[] = [{ path: '/' }];
    for (const [index, part] of parts.entries()) {
      if (!isGlob(part)) {
        found = found.map(({ path }) => ({ path: childOf(path, unquoted(part)) }));
        continue;
      }
      const fits = nameMatcher(part);
      const next: typeof found = [];
      for (const { path, status } of found) {
        if (!isDirectory(status ?? (await statusAt(fs, path)))) continue;
        for (const child of await childrenOf(fs, path)) {
          const name = child.path.toString('utf8');
          // Nothing lies below a file, and to ask for it would be an error.
          if (index < parts.length - 1 && child.fileType === FileType.IS_FILE) continue;
          const isLink = child.fileType === FileType.IS_SYMLINK;
          if (fits.test(name)) next.push({ path: childOf(path, name), status: isLink ? undefined : child });
        }
      }
      found = next;
    }
    const there: { path: string; status: HdfsFileStatusProto }[] = [];
    for (const { path, status = await statusAt(fs, path) } of found)
      if (status !== undefined) there.push({ path, status });
    return there;
  }
}

/** Hadoop reads names of local files as URIs: `my%20file` is `my file`. What is no URI is a plain name here. */
function fromUri(word: string): string {
  if (/[\s"<>\\^`{|}]/.test(word)) return word;
  try {
    return decodeURIComponent(word);
  } catch {
    return word;
  }
}
