/**
 * path.ts's `resolve` with a memory. Calls come in runs for the files of one directory, and in a deep tree the way
 * there is most of what a call costs. Whoever takes a directory out of the tree has it `forget`.
 */
import type { Inode, InodeDirectory } from './inode.js';
import { resolve, type ResolvedPath } from './path.js';

/** A directory with a shorter path is found sooner than it is remembered. */
const LEAST_LENGTH = 40;
const MOST_KNOWN = 256;

export class Resolver {
  readonly #inodeById: (id: number) => Inode | undefined;
  /** Directories by their paths. */
  readonly #known = new Map<string, ResolvedPath>();

  constructor(inodeById: (id: number) => Inode | undefined) {
    this.#inodeById = inodeById;
  }

  resolve(root: InodeDirectory, path: string): ResolvedPath {
    const slash = path.lastIndexOf('/');
    const name = slash < LEAST_LENGTH ? '' : path.slice(slash + 1);
    const way = name === '' || name === '.snapshot' ? undefined : this.#wayTo(root, path.slice(0, slash));
    if (way === undefined) return resolve(root, path, this.#inodeById);
    const child = (way.inodes[way.components.length] as InodeDirectory).child(name);
    return { path, components: [...way.components, name], inodes: [...way.inodes, child], inSnapshot: false };
  }

  forget(): void {
    if (this.#known.size > 0) this.#known.clear();
  }

  /** Undefined unless this is the plain path of a directory of the present. */
  #wayTo(root: InodeDirectory, path: string): ResolvedPath | undefined {
    const known = this.#known.get(path);
    if (known !== undefined || path.startsWith('/.reserved')) return known;
    const way = resolve(root, path, this.#inodeById);
    if (way.path !== path || way.inSnapshot || way.inodes[way.components.length]?.kind !== 'directory')
      return undefined;
    if (this.#known.size >= MOST_KNOWN) this.forget();
    this.#known.set(path, way);
    return way;
  }
}
