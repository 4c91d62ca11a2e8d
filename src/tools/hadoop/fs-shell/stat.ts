/** `-stat`. Mirrors org.apache.hadoop.fs.shell.Stat. */
import { javaSecond } from '../../../base/java-date.js';
import { modeText } from '../../../base/mode-text.js';
import { options, type Commands } from './command.js';
import { isDirectory, nameOf, type Item } from './items.js';

export const commands: Commands = {
  stat(words, { print }) {
    const recursive = options(words, { least: 1, flags: ['R'] }).has('R');
    const format = words[0]!.includes('%') ? words.shift()! : '%y';
    options(words, { least: 1, flags: ['R'] });
    return {
      recursive,
      async visit(item) {
        print(format.replace(/%(.?)/gs, (_, letter: string) => field(letter, item)));
      },
    };
  },
};

function field(letter: string, item: Item): string {
  const status = item.status!;
  const { perm } = status.permission;
  switch (letter) {
    case 'a':
      return (perm & 0o1777).toString(8);
    case 'A':
      return modeText(perm);
    case 'b':
      return String(status.length);
    case 'F':
      return isDirectory(status) ? 'directory' : 'regular file';
    case 'g':
      return status.group;
    case 'n':
      return nameOf(item.path);
    case 'o':
      return String(status.blocksize ?? 0);
    case 'r':
      return String(status.block_replication ?? 0);
    case 'u':
      return status.owner;
    case 'x':
      return javaSecond(status.access_time, 'UTC');
    case 'X':
      return String(BigInt.asIntN(64, status.access_time));
    case 'y':
      return javaSecond(status.modification_time, 'UTC');
    case 'Y':
      return String(BigInt.asIntN(64, status.modification_time));
    default:
      return letter;
  }
}
