/** `-createSnapshot`, `-deleteSnapshot`, `-renameSnapshot`. Mirrors SnapshotCommands. */
import type { Commands, Shell, Walk } from './command.js';
import { LineFault, NOT_DIRECTORY, PathFault } from './fault.js';
import { isDirectory, wholePath, type Item } from './items.js';

export const commands: Commands = {
  createSnapshot(words, shell) {
    if (words.length === 0) throw new LineFault('<snapshotDir> is missing.');
    if (words.length > 2) throw new LineFault('Too many arguments.');
    const name = words.length === 2 ? words.pop()! : undefined;
    return onDirectory(shell, async ({ fs, path: snapshotRoot }) => {
      const { snapshotPath } = await fs.call('createSnapshot', { snapshotRoot, snapshotName: name });
      return `Created snapshot ${snapshotPath}`;
    });
  },
  deleteSnapshot(words, shell) {
    if (words.length !== 2) throw new LineFault('Incorrect number of arguments.');
    const snapshotName = words.pop()!;
    return onDirectory(shell, async (item) => {
      await item.fs.call('deleteSnapshot', { snapshotRoot: item.path, snapshotName });
      return `Deleted snapshot ${snapshotName} under ${wholePath(item)}`;
    });
  },
  renameSnapshot(words, shell) {
    if (words.length !== 3) throw new LineFault('Incorrect number of arguments.');
    const snapshotNewName = words.pop()!;
    const snapshotOldName = words.pop()!;
    return onDirectory(shell, async (item) => {
      await item.fs.call('renameSnapshot', { snapshotRoot: item.path, snapshotOldName, snapshotNewName });
      return `Renamed snapshot ${snapshotOldName} to ${snapshotNewName} under ${wholePath(item)}`;
    });
  },
};

function onDirectory(shell: Shell, work: (item: Item) => Promise<string>): Walk {
  return {
    async visit(item) {
      if (!isDirectory(item.status)) throw new PathFault(item.shown, NOT_DIRECTORY);
    },
    async all(items, each) {
      await each();
      if (!shell.failed) shell.print(await work(items[0]!));
    },
  };
}
