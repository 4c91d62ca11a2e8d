/** `-ls`, `-lsr`. Mirrors org.apache.hadoop.fs.shell.Ls. */
import { modeText } from '../../../base/mode-text.js';
import { HdfsFileStatusProto_FileType as FileType } from '../../../wire/hadoop/gen/hdfs.js';
import { javaMinute } from '../../../base/java-date.js';
import { options, type Commands, type Shell, type Walk } from './command.js';
import { childItem, childrenOf, hasAcl, isDirectory, type Item } from './items.js';
import { sizeText } from './sizes.js';

/** Columns of a recursive listing are as wide as these many entries need, and those before them. */
const GROUP = 100;

export const commands: Commands = {
  ls: (words, shell) => ls(words, shell),
  lsr(words, shell) {
    words.unshift('-R');
    return ls(words, shell);
  },
};

function ls(words: string[], shell: Shell): Walk {
  const given = options(words, { least: 0, flags: ['C', 'd', 'h', 'q', 'R', 'r', 't', 'S', 'u', 'e'] });
  if (words.length === 0) words.push('.');
  const recursive = given.has('R') && !given.has('d');
  const ordered = given.has('t') || given.has('S') || given.has('r');
  const lines = new Lines({
    human: given.has('h'),
    printable: given.has('q'),
    accessTime: given.has('u'),
    policy: given.has('e'),
  });
  const show = async (items: readonly Item[]): Promise<void> => {
    if (!given.has('C')) await lines.measure(items);
    for (const item of items) {
      await shell.trying(async () => {
        shell.print(given.has('C') ? item.shown : await lines.line(item));
        if (recursive && isDirectory(item.status)) await showInside(item);
      });
    }
  };
  const showInside = async (item: Item): Promise<void> => {
    const children = (await childrenOf(item.fs, item.path)).map((status) => childItem(item, status));
    if (!recursive && children.length > 0) {
      if (!given.has('C')) shell.print(`Found ${children.length} items`);
      const order = given.has('t') ? (given.has('u') ? 'access' : 'change') : given.has('S') ? 'size' : 'name';
      sort(children, order, given.has('r'));
    }
    const size = recursive && !ordered ? GROUP : Math.max(1, children.length);
    for (let at = 0; at < children.length; at += size) await show(children.slice(at, at + size));
  };
  return {
    async argument(item) {
      if (isDirectory(item.status) && !given.has('d')) await showInside(item);
      else await show([item]);
    },
  };
}

type Order = 'name' | 'change' | 'access' | 'size';

function keyOf({ status }: Item, order: Order): bigint {
  const { modification_time, access_time, length } = status!;
  return order === 'change' ? modification_time : order === 'access' ? access_time : length;
}

/** They come in the order of their names, and those that are equal stay in it. */
function sort(items: Item[], order: Order, reverse: boolean): void {
  if (order !== 'name') items.sort((a, b) => Number(keyOf(b, order) - keyOf(a, order)) * (reverse ? -1 : 1));
  else if (reverse) items.reverse();
}

interface LineOptions {
  readonly human: boolean;
  readonly printable: boolean;
  readonly accessTime: boolean;
  readonly policy: boolean;
}

/** Columns only grow, over all that one command shows. */
class Lines {
  readonly #options: LineOptions;
  #replication = 3;
  #size = 10;
  #owner = 0;
  #group = 0;
  #policy = 0;

  constructor(given: LineOptions) {
    this.#options = given;
  }

  async measure(items: readonly Item[]): Promise<void> {
    this.#policy = 0;
    for (const item of items) {
      const { block_replication = 0, length, owner, group } = item.status!;
      this.#replication = Math.max(this.#replication, String(block_replication).length);
      this.#size = Math.max(this.#size, String(length).length);
      this.#owner = Math.max(this.#owner, owner.length);
      this.#group = Math.max(this.#group, group.length);
      if (this.#options.policy) this.#policy = Math.max(this.#policy, (await policyOf(item)).length);
    }
  }

  async line(item: Item): Promise<string> {
    const { human, printable, accessTime, policy } = this.#options;
    const status = item.status!;
    const directory = isDirectory(status);
    const isFile = status.fileType === FileType.IS_FILE;
    const named = (text: string, width: number): string => (width === 0 ? '' : `${text.padEnd(width)} `);
    return (
      `${directory ? 'd' : '-'}${modeText(status.permission.perm)}${hasAcl(status) ? '+' : ' '}` +
      `${(isFile ? String(status.block_replication ?? 0) : '-').padStart(this.#replication)} ` +
      named(status.owner, this.#owner) +
      named(status.group, this.#group) +
      (policy ? named(await policyOf(item), this.#policy) : '') +
      `${sizeText(status.length, human).padStart(this.#size)} ` +
      `${javaMinute(accessTime ? status.access_time : status.modification_time)} ` +
      (printable ? item.shown.replace(/\p{C}/gu, '?') : item.shown)
    );
  }
}

async function policyOf({ fs, path }: Item): Promise<string> {
  return (await fs.call('getContentSummary', { path })).summary.erasureCodingPolicy ?? '';
}
