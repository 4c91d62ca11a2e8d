/**
 * `-cp`, `-put`, `-get` and their other names: whole trees from one file system to another. A file comes under a name
 * of its own (`._COPYING_`) and is renamed when it is complete. Mirrors CommandWithDestination and CopyCommands.
 */
import { options, type Commands, type Options, type Shell, type Walk } from './command.js';
import { Destination } from './destination.js';
import { CommandFault, EXISTS, InternalFault, IO_ERROR, LineFault, PathFault } from './fault.js';
import { hasAcl, isDirectory, type Item } from './items.js';

const THREADS = ['t', 'q'];

/** t: times, o: owner and group, p: permission, a: ACL, x: extended attributes. */
type Attribute = 't' | 'o' | 'p' | 'a' | 'x';

interface How {
  readonly overwrite: boolean;
  readonly preserve: ReadonlySet<Attribute>;
  readonly verifyChecksum?: boolean;
  /** A local copy gets a file of its checksums beside it. */
  readonly writeChecksum?: boolean;
  /** In memory first, and one replica. */
  readonly lazyPersist?: boolean;
  /** Under its own name from the beginning. */
  readonly direct?: boolean;
  /** The sources are deleted. */
  readonly move?: boolean;
}

const TOP: ReadonlySet<Attribute> = new Set<Attribute>(['t', 'o', 'p']);
const NOTHING: ReadonlySet<Attribute> = new Set();

export const commands: Commands = {
  async cp(words, shell) {
    const preserve = popPreserve(words);
    const given = options(words, { least: 2, flags: ['f', 'd'], valued: THREADS });
    checkThreads(given);
    const destination = await Destination.remote(words, shell);
    return copy(destination, { preserve, overwrite: given.has('f'), direct: given.has('d') }, shell);
  },
  get,
  copyToLocal: get,
  put: (words, shell) => put(words, shell, false),
  copyFromLocal: (words, shell) => put(words, shell, false),
  moveFromLocal(words, shell) {
    if (words.includes('-t')) throw new LineFault('Illegal option -t');
    return put(words, shell, true);
  },
  moveToLocal() {
    throw new CommandFault("Option '-moveToLocal' is not implemented yet.");
  },
};

async function get(words: string[], shell: Shell): Promise<Walk> {
  const given = options(words, { least: 1, flags: ['crc', 'ignoreCrc', 'p', 'f'], valued: THREADS });
  checkThreads(given);
  const how = {
    overwrite: given.has('f'),
    preserve: given.has('p') ? TOP : NOTHING,
    writeChecksum: given.has('crc'),
    verifyChecksum: !given.has('ignoreCrc'),
  };
  return copy(await Destination.local(words, shell), how, shell);
}

async function put(words: string[], shell: Shell, move: boolean): Promise<Walk> {
  const given = options(words, { least: 1, flags: ['f', 'p', 'l', 'd'], valued: THREADS });
  checkThreads(given);
  const how: How = {
    move,
    overwrite: given.has('f'),
    preserve: given.has('p') ? TOP : NOTHING,
    lazyPersist: given.has('l'),
    direct: given.has('d'),
  };
  const destination = await Destination.remote(words, shell);
  const walk = copy(destination, how, shell);
  return {
    ...walk,
    async expand(word) {
      // Alone it is standard input, and no file of that name.
      if (word === '-' && words.length === 1)
        return [{ fs: destination.item.fs, shown: word, path: word, status: undefined }];
      return [await shell.items.local(word)];
    },
    async all(sources, each) {
      if (words.length !== 1 || words[0] !== '-') return walk.all!(sources, each);
      await write(shell.stdin, await destination.of(sources[0]!, 0), how);
    },
  };
}

/** One after the other goes as fast as the disks do; what is said of threads must still be numbers. */
function checkThreads(given: Options): void {
  for (const option of THREADS) {
    const typed = given.value(option);
    if (typed !== undefined && !/^[+-]?\d+$/.test(typed)) throw new LineFault(`For input string: "${typed}"`);
  }
}

function popPreserve(words: string[]): ReadonlySet<Attribute> {
  const end = words.indexOf('--');
  const at = words.findIndex((word) => word.startsWith('-p'));
  if (at < 0 || (end >= 0 && end < at)) return NOTHING;
  const letters = words.splice(at, 1)[0]!.slice(2).toLowerCase();
  if (letters === '') return TOP;
  const odd = [...letters].find((letter) => !'topax'.includes(letter));
  if (odd !== undefined) throw new InternalFault(`java.util.NoSuchElementException: No attribute for ${odd}`);
  return new Set([...letters] as Attribute[]);
}

function copy(destination: Destination, how: How, shell: Shell): Walk {
  return {
    recursive: true,
    async all(items, each) {
      await destination.check(items, how.overwrite);
      await each();
    },
    async argument(item, visit) {
      await destination.checkInside(item);
      await visit(item);
    },
    async visit(item, depth) {
      const directory = isDirectory(item.status);
      if (directory && how.move !== true) return;
      const target = await destination.of(item, depth);
      // What is moved is not merged with what is there.
      if (how.move === true && isDirectory(target.status)) throw new PathFault(target.shown, EXISTS);
      if (directory) return;
      const file = await (await item.fs.data()).open(item.path, { verifyChecksum: how.verifyChecksum ?? true });
      try {
        await write(file.read(), target, how);
      } finally {
        file.close();
      }
      await preserve(item, target, how.preserve);
    },
    async inside(item, depth, children) {
      await destination.inside(item, depth, async (made) => {
        await children();
        await preserve(item, made, how.preserve);
      });
    },
    async leave(item, depth) {
      if (how.move !== true) return;
      // A remote `mv` does the same.
      if (item.fs.isMachines?.(item.path)) {
        if (depth === 0) shell.warn(`${item.shown} is your machine's, so it was copied and kept`);
        return;
      }
      const { result } = await item.fs.call('delete', { src: item.path, recursive: false });
      if (!result) throw new PathFault(item.shown, IO_ERROR, { operation: 'remove' });
    },
  };
}

async function write(source: AsyncIterable<Buffer>, target: Item, how: How): Promise<void> {
  const { fs, path, shown, status } = target;
  if (status !== undefined && (isDirectory(status) || !how.overwrite)) throw new PathFault(shown, EXISTS);
  const under = how.direct === true ? '' : '._COPYING_';
  const { lazyPersist = false, writeChecksum = false } = how;
  const sink = await (await fs.data()).create(`${path}${under}`, { lazyPersist, writeChecksum });
  try {
    for await (const bytes of source) {
      const written = sink.write(bytes);
      if (written !== undefined) await written;
    }
    await sink.close();
    if (under === '') return;
    if (status !== undefined && !(await fs.call('delete', { src: path, recursive: false })).result)
      throw new PathFault(shown, IO_ERROR, { operation: 'delete' });
    if (!(await fs.call('rename', { src: `${path}${under}`, dst: path })).result)
      throw new PathFault(`${shown}${under}`, IO_ERROR, { operation: 'rename', target: shown });
  } catch (error) {
    sink.abort();
    // What is told is why, not that the rest could not be removed either.
    if (under !== '') await fs.call('delete', { src: `${path}${under}`, recursive: false }).catch(() => undefined);
    throw error;
  }
}

async function preserve(source: Item, target: Item, attributes: ReadonlySet<Attribute>): Promise<void> {
  const { fs, path: src } = target;
  const status = source.status!;
  if (attributes.has('t'))
    await fs.call('setTimes', { src, mtime: status.modification_time, atime: status.access_time });
  if (attributes.has('o')) await fs.call('setOwner', { src, username: status.owner, groupname: status.group });
  if (attributes.has('p') || attributes.has('a'))
    await fs.call('setPermission', { src, permission: { perm: status.permission.perm & 0o1777 } });
  if (attributes.has('a') && hasAcl(status)) {
    const { wholeAcl } = await import('./acl.js');
    await fs.call('setAcl', { src, aclSpec: [...(await wholeAcl(source))] });
  }
  if (attributes.has('x')) {
    const { attributesOf, setAttribute } = await import('./xattr.js');
    for (const attribute of await attributesOf(source)) await setAttribute(target, attribute);
  }
}
