/** `-cat`, `-text`, `-checksum`, `-head`, `-tail`. Mirrors Display, Head and Tail. */
import { sleep } from '../../../host/host.js';
import { options, type Commands, type Shell } from './command.js';
import { IS_DIRECTORY, LineFault, PathFault } from './fault.js';
import { isDirectory, statusAt, type Item } from './items.js';

const PIECE = 1024;
const FOLLOW_MS = 5000;

export const commands: Commands = {
  cat(words, shell) {
    const verifyChecksum = !options(words, { least: 1, flags: ['ignoreCrc'] }).has('ignoreCrc');
    return {
      async visit(item) {
        await show(item, shell, { verifyChecksum });
      },
    };
  },
  text(words, shell) {
    const verifyChecksum = !options(words, { least: 1, flags: ['ignoreCrc'] }).has('ignoreCrc');
    return {
      async visit(item) {
        if (isDirectory(item.status)) throw new PathFault(item.shown, IS_DIRECTORY);
        const { plainText } = await import('./plain-text.js');
        const file = await (await item.fs.data()).open(item.path, { verifyChecksum });
        try {
          for await (const bytes of plainText(item.path, file)) await shell.write(bytes);
        } finally {
          file.close();
        }
      },
    };
  },
  checksum(words, { print }) {
    const withBlockSize = options(words, { least: 1, flags: ['v'] }).has('v');
    return {
      async visit({ fs, path, shown, status }) {
        if (isDirectory(status)) throw new PathFault(shown, IS_DIRECTORY);
        const found = await (await fs.data()).checksum(path);
        const text = found === undefined ? 'NONE' : `${found.algorithm}\t${found.bytes.toString('hex')}`;
        print(`${shown}\t${text}${withBlockSize ? `\tBlockSize=${status!.blocksize ?? 0n}` : ''}`);
      },
    };
  },
  head(words, shell) {
    options(words, { least: 1, most: 1 });
    return {
      expand: async (word) => [await shell.items.literal(word)],
      async visit(item) {
        await show(item, shell, { to: PIECE });
      },
    };
  },
  tail(words, shell) {
    const given = options(words, { least: 1, most: 1, flags: ['f'], valued: ['s'] });
    const typed = given.value('s') ?? '';
    if (given.has('f') && typed !== '' && !/^[+-]?\d+$/.test(typed))
      throw new LineFault(`For input string: "${typed}"`);
    const pauseMs = Number(typed) > 0 ? Number(typed) : FOLLOW_MS;
    return {
      expand: async (word) => [await shell.items.literal(word)],
      async visit(item) {
        const lengthNow = async (): Promise<number> => Number((await statusAt(item.fs, item.path))?.length ?? 0n);
        let from = Math.max(0, (await lengthNow()) - PIECE);
        from = await show(item, shell, { from });
        while (given.has('f')) {
          await sleep(shell.host.clock, pauseMs);
          const length = await lengthNow();
          from = from > length ? length : await show(item, shell, { from });
        }
      },
    };
  },
};

interface Part {
  readonly from?: number;
  readonly to?: number;
  readonly verifyChecksum?: boolean;
}

/** Resolves with where it ended. */
async function show(item: Item, shell: Shell, { from = 0, to, verifyChecksum = true }: Part): Promise<number> {
  if (isDirectory(item.status)) throw new PathFault(item.shown, IS_DIRECTORY);
  const file = await (await item.fs.data()).open(item.path, { verifyChecksum });
  let at = from;
  try {
    for await (const bytes of file.read(from, to)) {
      at += bytes.length;
      const written = shell.write(bytes);
      if (written !== undefined) await written;
    }
  } finally {
    file.close();
  }
  return at;
}
