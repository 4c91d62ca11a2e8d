/**
 * What a command of `hdfs dfs` is: it reads the words behind its name and gives back a Walk, which says what to do with
 * each path. The way from words to paths, down into directories and past what goes wrong is walk.ts's, and the same for
 * all. Mirrors org.apache.hadoop.fs.shell.{Command, CommandFormat}.
 */
import type { Configuration } from '../../../config/hadoop/contract.js';
import type { Host } from '../../../host/host.js';
import { LineFault } from './fault.js';
import type { FileSystems } from './file-systems.js';
import type { Item, Items } from './items.js';

/** Everything a command may touch. */
export interface Shell {
  /** The command's name, without its dash. */
  readonly name: string;
  readonly host: Host;
  readonly conf: Configuration;
  readonly user: string;
  readonly fileSystems: FileSystems;
  readonly items: Items;
  readonly stdin: AsyncIterable<Buffer>;
  /** A line. */
  print(line: string): void;
  /** Bytes as they are; a promise if whoever reads them must catch up first. */
  write(bytes: Uint8Array | string): void | Promise<void>;
  /** On standard error. */
  tell(line: string): void;
  /** A question that is answered with yes or no. */
  confirm(question: string): Promise<boolean>;
  /** `name: message`, which fails nothing. */
  warn(message: string): void;
  /** A line as Hadoop's log would have it, for what people look for on their screen. */
  log(className: string, message: string): void;
  /** Tells what goes wrong, and goes on; the exit code will be 1. */
  trying(work: () => Promise<void>): Promise<void>;
  readonly failed: boolean;
  /** The exit code where nothing has gone wrong. */
  exitCode: number;
}

export interface Walk {
  /** Down into directories. */
  readonly recursive?: boolean;
  /** From a word to what it means; otherwise by its pattern. */
  expand?(word: string): Promise<readonly Item[]>;
  /** Around all arguments, or instead of them. */
  all?(items: Item[], each: () => Promise<void>): Promise<void>;
  /** Nothing is there; otherwise that is told. */
  missing?(item: Item): Promise<void>;
  /** Instead of visiting what an argument stands for; `visit` does that. */
  argument?(item: Item, visit: (item: Item) => Promise<void>): Promise<void>;
  /** Each path: the arguments have depth 0. */
  visit?(item: Item, depth: number): Promise<void>;
  /** Around the children of a directory. */
  inside?(item: Item, depth: number, children: () => Promise<void>): Promise<void>;
  /** After a path and all below it. */
  leave?(item: Item, depth: number): Promise<void>;
}

/** `words` are those behind the name; what is left in them afterwards are paths. Throws LineFault and CommandFault. */
export type Command = (words: string[], shell: Shell) => Walk | Promise<Walk>;

export type Commands = Readonly<Record<string, Command>>;

export interface Format {
  readonly least: number;
  readonly most?: number;
  readonly flags?: readonly string[];
  /** Options that take a word. */
  readonly valued?: readonly string[];
  /** Other options are left among the words. */
  readonly lenient?: true;
}

export interface Options {
  has(flag: string): boolean;
  value(option: string): string | undefined;
}

/** Takes the options away from the head of `words`. Throws LineFault. */
export function options(words: string[], format: Format): Options {
  const { least, most = Infinity, flags = [], valued = [], lenient } = format;
  const found = new Set<string>();
  const values = new Map<string, string>();
  for (let at = 0; at < words.length;) {
    const word = words[at]!;
    if (!word.startsWith('-') || word === '-') break;
    const option = word.slice(1);
    if (word === '--') {
      words.splice(at, 1);
      break;
    }
    if (flags.includes(option)) {
      found.add(option);
      words.splice(at, 1);
    } else if (valued.includes(option)) {
      words.splice(at, 1);
      const next = words[at];
      if (next !== undefined && words.length > least && !next.startsWith('-')) {
        values.set(option, next);
        words.splice(at, 1);
      } else values.set(option, '');
    } else if (lenient === true) at++;
    else throw new LineFault(`Illegal option ${word}`, 'UnknownOptionException');
  }
  const wrong = (how: string, kind: string, expected: number): LineFault =>
    new LineFault(`${how} arguments: expected ${expected} but got ${words.length}`, `${kind}ArgumentsException`);
  if (words.length < least) throw wrong('Not enough', 'NotEnough', least);
  if (words.length > most) throw wrong('Too many', 'TooMany', most);
  return { has: (flag) => found.has(flag), value: (option) => values.get(option) };
}

/** Takes an option and its word out of `words`, wherever they are. Mirrors StringUtils.popOptionWithArgument. */
export function popValue(option: string, words: string[]): string | undefined {
  const end = words.indexOf('--');
  const at = words.indexOf(option);
  if (at < 0 || (end >= 0 && end < at)) return undefined;
  if (at + 1 >= words.length) throw new LineFault(`option ${option} requires 1 argument.`);
  return words.splice(at, 2)[1];
}

/** Takes a flag out of `words`. Mirrors StringUtils.popOption. */
export function popFlag(option: string, words: string[]): boolean {
  const end = words.indexOf('--');
  const at = words.indexOf(option);
  if (at < 0 || (end >= 0 && end < at)) return false;
  words.splice(at, 1);
  return true;
}

/** The first word that is no option. Mirrors StringUtils.popFirstNonOption. */
export function popWord(words: string[]): string | undefined {
  const at = words.findIndex((word) => !word.startsWith('-'));
  return at < 0 ? undefined : words.splice(at, 1)[0];
}
