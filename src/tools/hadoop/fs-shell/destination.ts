/**
 * Where `-mv`, `-cp`, `-put` and `-get` end: the last word of the line, what it must be, and what each source becomes
 * there. Mirrors CommandWithDestination.
 */
import type { Shell } from './command.js';
import { EXISTS, IO_ERROR, MISSING, NOT_DIRECTORY, PathFault } from './fault.js';
import { childNamed, isDirectory, nameOf, parentExists, statusAt, uriOf, wholePath, type Item } from './items.js';

export class Destination {
  /** Changes on the way down into directories. */
  #item: Item;

  constructor(item: Item) {
    this.#item = item;
  }

  /** The last word, or where the user is if there is but one. */
  static async remote(words: string[], { items }: Shell): Promise<Destination> {
    if (words.length < 2) return new Destination(await items.literal('.'));
    const word = words.pop()!;
    const found = await items.expand(word);
    if (found.length > 1) throw new PathFault(word, 'Too many matches');
    return new Destination(found[0]!);
  }

  static async local(words: string[], { items }: Shell): Promise<Destination> {
    return new Destination(await items.local(words.length < 2 ? '.' : words.pop()!, 'write'));
  }

  get item(): Item {
    return this.#item;
  }

  /** Before the first source. */
  async check(sources: readonly Item[], overwrite: boolean): Promise<void> {
    const { status, shown } = this.#item;
    if (sources.length > 1) {
      if (status === undefined) throw new PathFault(shown, MISSING);
      if (!isDirectory(status)) throw new PathFault(shown, NOT_DIRECTORY);
    } else if (status !== undefined) {
      if (!isDirectory(status) && !overwrite) throw new PathFault(shown, EXISTS);
    } else if (!(await parentExists(this.#item))) {
      throw new PathFault(shown, MISSING, { whole: uriOf(this.#item) });
    }
  }

  /** A directory cannot go into itself. */
  async checkInside(source: Item): Promise<void> {
    if (!isDirectory(source.status) || source.fs !== this.#item.fs) return;
    const target = await this.of(source, 0);
    if (target.path === source.path) throw new PathFault(source.shown, 'are identical', { target: wholePath(target) });
    if (target.path.startsWith(source.path.endsWith('/') ? source.path : `${source.path}/`))
      throw new PathFault(source.shown, 'is a subdirectory of itself', { target: target.shown });
  }

  async of(source: Item, depth: number): Promise<Item> {
    const item = this.#item;
    if (depth > 0 || isDirectory(item.status)) return childNamed(item, nameOf(source.path));
    if (!/(^|\/)\.{0,2}$/.test(item.shown)) return item;
    throw new PathFault(item.shown, item.status === undefined ? MISSING : NOT_DIRECTORY);
  }

  /** Makes the directory that `source` becomes, and goes into it for as long as `work` takes. */
  async inside(source: Item, depth: number, work: (made: Item) => Promise<void>): Promise<void> {
    const before = this.#item;
    try {
      this.#item = await madeDirectory(await this.of(source, depth));
      await work(this.#item);
    } finally {
      this.#item = before;
    }
  }
}

async function madeDirectory(item: Item): Promise<Item> {
  if (item.status !== undefined) {
    if (!isDirectory(item.status)) throw new PathFault(item.shown, NOT_DIRECTORY);
    return item;
  }
  const { result } = await item.fs.call('mkdirs', { src: item.path, ...item.fs.newDirectory });
  if (!result) throw new PathFault(item.shown, IO_ERROR, { operation: 'mkdir' });
  return { ...item, status: await statusAt(item.fs, item.path) };
}
