/** `-getmerge`, `-appendToFile`: several files become one. Mirrors CopyCommands.{Merge, AppendToFile}. */
import { options, type Commands } from './command.js';
import { Destination } from './destination.js';
import { CommandFault, IS_DIRECTORY, MISSING, PathFault } from './fault.js';
import { childItem, childrenOf, isDirectory, type Item } from './items.js';
import type { Sink } from '../../../hdfs-client/file-data.js';

export const commands: Commands = {
  async getmerge(words, shell) {
    const given = options(words, { least: 2, flags: ['nl', 'skip-empty-file'] });
    const target = await shell.items.local(words.pop()!, 'write');
    if (isDirectory(target.status)) throw new PathFault(target.shown, IS_DIRECTORY);
    const sources: Item[] = [];
    let missing = false;
    return {
      async visit(item) {
        if (!isDirectory(item.status)) sources.push(item);
        else {
          const children = (await childrenOf(item.fs, item.path)).map((status) => childItem(item, status));
          sources.push(...children.filter(({ status }) => !isDirectory(status)));
        }
      },
      async missing({ shown }) {
        missing = true;
        throw new PathFault(shown, MISSING);
      },
      async all(_items, each) {
        await each();
        if (missing) return;
        const sink = await (await target.fs.data()).create(target.path, { writeChecksum: true });
        for (const source of sources) {
          const empty = source.status!.length === 0n;
          if (!empty) await pour(source, sink);
          if (given.has('nl') && !(empty && given.has('skip-empty-file'))) await sink.write(Buffer.from('\n'));
        }
        await sink.close();
      },
    };
  },
  async appendToFile(words, shell) {
    if (words.length < 2) throw new CommandFault('missing destination argument');
    const newBlock = options(words, { least: 2, flags: ['n'] }).has('n');
    const { item: target } = await Destination.remote(words, shell);
    let fromStdin = false;
    return {
      async expand(word) {
        if (word !== '-') return [await shell.items.local(word)];
        fromStdin = true;
        return [];
      },
      async all(items) {
        const files = await target.fs.data();
        if (target.status === undefined) await (await files.create(target.path, { overwrite: false })).close();
        const sink = await files.append(target.path, { newBlock });
        try {
          if (fromStdin && items.length > 0)
            throw new CommandFault('stdin (-) must be the sole input argument when present');
          if (fromStdin) for await (const bytes of shell.stdin) await sink.write(bytes);
          for (const item of items) {
            // As Java's Files says it.
            if (item.status === undefined) throw new CommandFault(item.path);
            await pour(item, sink);
          }
        } finally {
          await sink.close();
        }
      },
    };
  },
};

async function pour(source: Item, sink: Sink): Promise<void> {
  const file = await (await source.fs.data()).open(source.path);
  try {
    for await (const bytes of file.read()) {
      const written = sink.write(bytes);
      if (written !== undefined) await written;
    }
  } finally {
    file.close();
  }
}
