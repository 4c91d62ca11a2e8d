/** Takes a command from its words to each path, in the order of Hadoop's Command.run and with its ends. */
import type { Shell, Walk } from './command.js';
import { MISSING, PathFault } from './fault.js';
import { childItem, childrenOf, isDirectory, type Item } from './items.js';

export async function walkAll(words: readonly string[], walk: Walk, shell: Shell): Promise<void> {
  const expand = walk.expand ?? ((word: string) => shell.items.expand(word));
  const items: Item[] = [];
  for (const word of words) await shell.trying(async () => void items.push(...(await expand(word))));
  const each = async (): Promise<void> => {
    for (const item of items) await shell.trying(() => argument(item, walk, shell));
  };
  await (walk.all === undefined ? each() : walk.all(items, each));
}

async function argument(item: Item, walk: Walk, shell: Shell): Promise<void> {
  const visit = (found: Item): Promise<void> => shell.trying(() => visitTree(found, 0, walk, shell));
  if (item.status === undefined) {
    if (walk.missing === undefined) throw new PathFault(item.shown, MISSING);
    await walk.missing(item);
  } else if (walk.argument === undefined) await visit(item);
  else await walk.argument(item, visit);
}

async function visitTree(item: Item, depth: number, walk: Walk, shell: Shell): Promise<void> {
  await walk.visit?.(item, depth);
  if (walk.recursive === true && isDirectory(item.status)) {
    const children = async (): Promise<void> => {
      for (const status of await childrenOf(item.fs, item.path))
        await shell.trying(() => visitTree(childItem(item, status), depth + 1, walk, shell));
    };
    await (walk.inside === undefined ? children() : walk.inside(item, depth, children));
  }
  await walk.leave?.(item, depth);
}
