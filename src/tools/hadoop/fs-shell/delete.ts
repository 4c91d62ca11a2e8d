/** `-rm`, `-rmr`, `-rmdir`, `-expunge`. Mirrors org.apache.hadoop.fs.shell.Delete. */
import { options, type Commands, type Shell, type Walk } from './command.js';
import { CommandFault, IO_ERROR, IS_DIRECTORY, NOT_DIRECTORY, NOT_EMPTY, PathFault } from './fault.js';
import { parsePath } from './fs-path.js';
import { childrenOf, isDirectory, statusAt, wholePath, type Item } from './items.js';
import { Trash } from './trash.js';

export const commands: Commands = {
  rm: (words, shell) => rm(words, shell),
  rmr(words, shell) {
    words.unshift('-r');
    return rm(words, shell);
  },
  rmdir(words) {
    const lenient = options(words, { least: 1, flags: ['-ignore-fail-on-non-empty'] }).has('-ignore-fail-on-non-empty');
    return {
      async visit({ fs, path, shown, status }) {
        if (!isDirectory(status)) throw new PathFault(shown, NOT_DIRECTORY);
        if ((await childrenOf(fs, path)).length > 0) {
          if (lenient) return;
          throw new PathFault(shown, NOT_EMPTY);
        }
        const { result } = await fs.call('delete', { src: path, recursive: false });
        if (!result) throw new PathFault(shown, IO_ERROR);
      },
    };
  },
  expunge(words, shell) {
    const given = options(words, { least: 0, most: 2, flags: ['immediate'], valued: ['fs'] });
    const named = given.value('fs') ?? '';
    return {
      async all() {
        const trash = new Trash(shell, await shell.fileSystems.of(parsePath(named || '/')));
        if (given.has('immediate')) {
          await trash.checkpoint();
          await trash.deleteCheckpoints('all');
        } else {
          await trash.deleteCheckpoints('old');
          await trash.checkpoint();
        }
      },
    };
  },
};

function rm(words: string[], shell: Shell): Walk {
  const given = options(words, { least: 1, flags: ['f', 'r', 'R', 'skipTrash', 'safely'] });
  const recursive = given.has('r') || given.has('R');
  const remove = async (item: Item): Promise<void> => {
    if (isDirectory(item.status) && !recursive) throw new PathFault(item.shown, IS_DIRECTORY);
    // Another word of the same line may have removed it.
    if (!given.has('skipTrash') && (await statusAt(item.fs, item.path)) === undefined)
      throw new CommandFault(`File does not exist: ${wholePath(item)}`);
    if (!given.has('skipTrash') && (await thrownAway(item, shell))) return;
    if (given.has('safely') && !(await confirmed(item, shell))) return;
    const { result } = await item.fs.call('delete', { src: item.path, recursive });
    if (!result) throw new PathFault(item.shown, IO_ERROR);
    shell.print(`Deleted ${item.shown}`);
  };
  return {
    visit: remove,
    ...(given.has('f') ? { expand: (word) => foundOrNothing(word, shell), missing: async () => {} } : {}),
  };
}

async function foundOrNothing(word: string, { items }: Shell): Promise<readonly Item[]> {
  try {
    return await items.expand(word);
  } catch (error) {
    if (error instanceof PathFault) return [];
    throw error;
  }
}

/** What a mount table shows goes into the trash of where it really is. */
async function thrownAway(item: Item, shell: Shell): Promise<boolean> {
  const real = { ...item, ...(await item.fs.resolve?.(item.path)) };
  return new Trash(shell, real.fs).take(real);
}

/** Asks before much is lost. */
async function confirmed({ fs, path }: Item, shell: Shell): Promise<boolean> {
  const limit = BigInt(shell.conf.getLong('hadoop.shell.safely.delete.limit.num.files'));
  if (limit <= 0n) return true;
  const { summary } = await fs.call('getContentSummary', { path });
  if (summary.fileCount <= limit) return true;
  if (await shell.confirm(`Proceed deleting ${summary.fileCount} files?`)) return true;
  shell.tell('Delete aborted at user request.\n');
  return false;
}
