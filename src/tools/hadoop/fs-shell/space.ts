/** `-df`, `-du`, `-dus`. Mirrors FsUsage. */
import { options, type Command, type Commands, type Shell } from './command.js';
import { childItem, childrenOf, isDirectory } from './items.js';
import { sizeText } from './sizes.js';

const DF_HEADER = ['Filesystem', 'Size', 'Used', 'Available', 'Use%', 'Mounted on'];
const DU_HEADER = ['SIZE', 'DISK_SPACE_CONSUMED_WITH_ALL_REPLICAS', 'FULL_PATH_NAME'];

export const commands: Commands = {
  df(words, shell) {
    const given = options(words, { least: 0, flags: ['h'] });
    if (words.length === 0) words.push('/');
    const rows: string[][] = [];
    // Where something is mounted is told of mount tables alone.
    let columns = DF_HEADER.length;
    const size = (value: bigint): string => sizeText(value, given.has('h'));
    return {
      async visit({ fs, path }) {
        const whole = { fs, at: '/', target: fs.uri === 'file:' ? 'file:///' : fs.uri };
        if (fs.mounts === undefined) columns = 5;
        for (const { fs: mounted, at, target } of (await fs.mounts?.(path)) ?? [whole]) {
          const { capacity, used, remaining } = await mounted.call('getFsStats', {});
          const share = (100 * Number(used)) / Number(capacity);
          const percent = `${Number.isNaN(share) ? 'NaN' : share.toFixed(0)}%`;
          rows.push([target, size(capacity), size(used), size(remaining), percent, at]);
        }
      },
      async all(_items, each) {
        await each();
        const all = [DF_HEADER, ...rows].map((row) => row.slice(0, columns));
        if (rows.length > 0) table(all, 'right', shell);
      },
    };
  },
  du: (words, shell) => du(words, shell),
  dus(words, shell) {
    words.unshift('-s');
    return du(words, shell);
  },
};

function du(words: string[], shell: Shell): ReturnType<Command> {
  const given = options(words, { least: 0, flags: ['h', 's', 'v', 'x'] });
  if (words.length === 0) words.push('.');
  const rows: string[][] = [];
  return {
    async argument(item, visit) {
      if (given.has('s') || !isDirectory(item.status)) return visit(item);
      for (const status of await childrenOf(item.fs, item.path)) await visit(childItem(item, status));
    },
    async visit({ fs, path, shown }) {
      const { summary } = await fs.call('getContentSummary', { path });
      const less = (value: bigint | undefined): bigint => (given.has('x') ? (value ?? 0n) : 0n);
      rows.push([
        sizeText(summary.length - less(summary.snapshotLength), given.has('h')),
        sizeText(summary.spaceConsumed - less(summary.snapshotSpaceConsumed), given.has('h')),
        shown,
      ]);
    },
    async all(_items, each) {
      await each();
      if (rows.length > 0) table(given.has('v') ? [DU_HEADER, ...rows] : rows, 'left', shell);
    },
  };
}

/** `right`: the numbers of df, which begin behind the first column. A last column on the left is as long as it is. */
function table(rows: readonly (readonly string[])[], align: 'left' | 'right', { print }: Shell): void {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  for (const row of rows) {
    const cells = row.map((cell, column) => {
      if (align === 'right' && column > 0 && column < 5) return cell.padStart(widths[column]!);
      return column === row.length - 1 ? cell : cell.padEnd(widths[column]!);
    });
    print(cells.join('  '));
  }
}
