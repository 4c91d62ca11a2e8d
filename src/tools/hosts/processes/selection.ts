/** What the process commands share: their options, and selection by user, pattern and signal. */
import { constants, userInfo } from 'node:os';
import { LabError, messageOf } from '../../../base/errors.js';
import { orElse } from '../../../base/or-else.js';
import { optionTokens } from '../option-tokens.js';
import type { HostProcess } from './host-processes.js';

export function unsupported(what: string): LabError {
  return new LabError('USAGE', `${what} is not supported on a lab host`, {
    remedy: "`ps -ef` and `jps` list the host's processes.",
  });
}

export interface StrictOptions {
  /** By long name. A flag has the empty string. */
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** As in procps, an unknown option or a missing value is an error, and the last of a repeated option counts. */
export function readStrictOptions(args: readonly string[], syntax: string): StrictOptions {
  const { options, operands } = optionTokens(args, syntax);
  const values = new Map<string, string>();
  for (const { name, rawName, value, type } of options) {
    if (type === undefined) throw unsupported(`the option ${rawName}`);
    if (type === 'string' && value === undefined) throw new LabError('USAGE', `${rawName} needs a value`);
    values.set(name, value ?? '');
  }
  return { values, operands: operands.map(({ value }) => value) };
}

export const listOf = (text: string): readonly string[] => text.split(/[\s,]+/).filter((item) => item !== '');

/** The lab's one user stands for these, as in lab/hosts-bin/sudo. */
const SERVICE_USERS = ['hadoop', 'hdfs', 'root', 'zookeeper'];

export function isOfUsers({ uid }: HostProcess, users: string): boolean {
  const own = [...SERVICE_USERS, orElse(() => userInfo().username, '')];
  return listOf(users).some((user) => user === String(uid) || (uid === process.getuid?.() && own.includes(user)));
}

const CLASSES: Readonly<Record<string, string>> = {
  alnum: 'A-Za-z0-9',
  alpha: 'A-Za-z',
  blank: ' \\t',
  digit: '0-9',
  lower: 'a-z',
  punct: '!-/:-@[-`{-~',
  space: '\\s',
  upper: 'A-Z',
  xdigit: '0-9A-Fa-f',
};

/** A POSIX extended regular expression. */
export function patternOf(text: string, { ignoreCase = false, isWhole = false } = {}): RegExp {
  const source = text
    .replace(/\[:(\w+):\]/g, (whole, name: string) => {
      if (CLASSES[name] === undefined) throw unsupported(`the class ${whole}`);
      return CLASSES[name];
    })
    .replace(/\\[<>]/g, '\\b');
  try {
    // POSIX allows a leading asterisk, which people write as if it were a wildcard.
    const body = source.replace(/^\*/, '');
    return new RegExp(isWhole ? `^(?:${body})$` : body, ignoreCase ? 'i' : '');
  } catch (error) {
    throw new LabError('USAGE', messageOf(error));
  }
}

function signalNumber(name: string): number | undefined {
  const signals: Readonly<Record<string, number>> = { ...constants.signals };
  return /^\d+$/.test(name) ? Number(name) : signals[`SIG${name.toUpperCase().replace(/^SIG/, '')}`];
}

/** Separates `-9`, `-KILL` or `-SIGKILL` from the other arguments. */
export function takeSignal(args: readonly string[]): { readonly signal?: string; readonly rest: readonly string[] } {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  // In lower case, `-io` is two options.
  const at = args
    .slice(0, end)
    .findIndex((word) => /^-(?!io$)/.test(word) && signalNumber(word.slice(1)) !== undefined);
  const word = args[at];
  return word === undefined ? { rest: args } : { signal: word.slice(1), rest: args.toSpliced(at, 1) };
}

/** Returns the processes that received the signal. One may have exited since the table was read. */
export function signalAll(processes: readonly HostProcess[], name: string): readonly HostProcess[] {
  const signal = signalNumber(name);
  if (signal === undefined) throw new LabError('USAGE', `unknown signal ${name}`);
  return processes.filter(({ pid }) => orElse(() => process.kill(pid, signal), false));
}
