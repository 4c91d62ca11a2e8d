/**
 * Paths of clients: what is a valid one, and the inodes along one. Mirrors DFSUtilClient.isValidName,
 * FSDirectory.resolvePath and INodesInPath, `/.reserved/.inodes/ID` included.
 */
import { HadoopError } from './errors.js';
import { ROOT_INODE_ID, isWithin, pathOf } from './inode.js';
import type { Inode, InodeDirectory, InodeFile } from './inode.js';
import { dotSnapshot } from './snapshot-view.js';

/** HdfsServerConstants.MAX_PATH_LENGTH (characters) and MAX_PATH_DEPTH (levels). */
export const MAX_PATH_LENGTH = 8000;
export const MAX_PATH_DEPTH = 1000;

/**
 * A path and what of it exists: `inodes[0]` is the root, `inodes[i + 1]` belongs to `components[i]`, undefined from the
 * first that is missing.
 */
export interface ResolvedPath {
  readonly path: string;
  readonly components: readonly string[];
  readonly inodes: readonly (Inode | undefined)[];
  /** The path leads through a `.snapshot`: its inodes are views. */
  readonly inSnapshot: boolean;
}

/** The inode at the end of the path; a `.snapshot` is none. */
export function lastInode(resolved: ResolvedPath): Inode | undefined {
  const inode = listedInode(resolved);
  return inode?.id === 0 ? undefined : inode;
}

/** The same for those that show a `.snapshot`, too. */
export function listedInode(resolved: ResolvedPath): Inode | undefined {
  return resolved.inodes[resolved.inodes.length - 1];
}

/** The file at the end of the path; throws as INodeFile.valueOf does. */
export function lastFile(resolved: ResolvedPath, path = resolved.path): InodeFile {
  const inode = lastInode(resolved);
  if (inode === undefined) throw new HadoopError('FileNotFoundException', `File does not exist: ${path}`);
  if (inode.kind !== 'file') throw new HadoopError('FileNotFoundException', `Path is not a file: ${path}`);
  return inode;
}

/** The inode before the last; undefined for the root or if it is missing. */
export function parentInode(resolved: ResolvedPath): Inode | undefined {
  return resolved.inodes.length < 2 ? undefined : resolved.inodes[resolved.inodes.length - 2];
}

export function parentPath(resolved: ResolvedPath): string {
  return prefixPath(resolved.components, resolved.components.length - 1);
}

/** The path of the first `count` components. */
export function prefixPath(components: readonly string[], count: number): string {
  let path = '';
  for (let i = 0; i < count; i++) path += `/${components[i]}`;
  return path === '' ? '/' : path;
}

/** A name that may be created. */
export function isValidName(path: string): boolean {
  if (path.charCodeAt(0) !== 47) return false;
  if (path.includes(':') || path.includes('//')) return false;
  if (!path.includes('/.')) return true;
  const components = path.split('/');
  const underInodes = components.length > 4 && components[1] === '.reserved' && components[2] === '.inodes';
  return components.every((part) => part !== '.' && (part !== '..' || underInodes));
}

export function isExactReserved(path: string): boolean {
  return path === '/.reserved' || path === '/.reserved/';
}

/** Below `/.reserved/raw`, attributes of the raw namespace are seen, and only the superuser changes anything. */
export function isRaw(path: string): boolean {
  return path.includes('.reserved') && /^\/+\.reserved\/+raw(\/|$)/.test(path);
}

export function isReserved(path: string): boolean {
  return path.startsWith('/.reserved/');
}

/** As INode.getPathComponents: repeated and trailing slashes do not count. */
export function splitPath(path: string): string[] {
  if (path.charCodeAt(0) !== 47) throw new HadoopError('AssertionError', `Absolute path required, but got '${path}'`);
  const parts: string[] = [];
  for (let start = 1, end = 0; start < path.length; start = end + 1) {
    end = path.indexOf('/', start);
    if (end < 0) end = path.length;
    if (end > start) parts.push(path.slice(start, end));
  }
  return parts;
}

/** Replaces `/.reserved/.inodes/ID` and `/.reserved/raw` in front. */
function expandReserved(
  root: InodeDirectory,
  components: string[],
  inodeById: (id: number) => Inode | undefined,
): string[] {
  if (components[0] !== '.reserved' || components.length < 2) return components;
  if (components[1] === 'raw') return components.slice(2);
  if (components[1] !== '.inodes' || components.length < 3) return components;
  const path = `/${components.join('/')}`;
  if (!/^\d+$/.test(components[2]!)) throw new HadoopError('FileNotFoundException', `Invalid inode path: ${path}`);
  const id = Number(components[2]);
  if (id === ROOT_INODE_ID && components.length === 3) return [];
  const inode = inodeById(id);
  if (inode === undefined || !isWithin(inode, root))
    throw new HadoopError('FileNotFoundException', `File for given inode path does not exist: ${path}`);
  if (components[3] === '..') return inode.parent === undefined ? [] : splitPath(pathOf(inode.parent));
  return [...splitPath(pathOf(inode)), ...components.slice(3)];
}

/**
 * Walks from the root as far as directories and names go; a file in the middle ends the walk (see
 * permissions.checkTraverse).
 */
export function resolve(
  root: InodeDirectory,
  path: string,
  inodeById: (id: number) => Inode | undefined,
): ResolvedPath {
  const written = splitPath(path);
  const components = expandReserved(root, written, inodeById);
  const inodes: (Inode | undefined)[] = [root];
  let at: Inode | undefined = root;
  let inSnapshot = false;
  for (let i = 0; i < components.length; i++) {
    if (at?.kind !== 'directory') at = undefined;
    else if (!inSnapshot && components[i] === '.snapshot') {
      at = dotSnapshot(at);
      inSnapshot = at !== undefined;
    } else at = at.child(components[i]!);
    inodes.push(at);
    // The directory itself is passed as it was then: who might see it may still see the snapshot.
    if (inSnapshot && at !== undefined && components[i - 1] === '.snapshot') inodes[i - 1] = at;
  }
  const isPlain = components === written && !path.includes('//') && !path.endsWith('/');
  return { path: isPlain ? path : prefixPath(components, components.length), components, inodes, inSnapshot };
}

/** `createParent` was not asked for: the parent must be there. */
export function verifyParentDirectory(resolved: ResolvedPath): void {
  const { inodes, components } = resolved;
  if (components.length < 2) return;
  const parent = inodes[inodes.length - 2];
  const path = prefixPath(components, components.length - 1);
  if (parent === undefined) throw new HadoopError('FileNotFoundException', `Parent directory doesn't exist: ${path}`);
  if (parent.kind !== 'directory')
    throw new HadoopError('ParentNotDirectoryException', `Parent path is not a directory: ${path}`);
}
