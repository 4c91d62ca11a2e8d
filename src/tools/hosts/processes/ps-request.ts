/** The command line of ps, in the three styles that procps accepts: `-ef`, `aux` and `--no-headers`. */
import { LabError } from '../../../base/errors.js';
import type { HostProcess } from './host-processes.js';
import { isOfUsers, listOf, unsupported } from './selection.js';

export interface Column {
  readonly key: string;
  /** Undefined for the usual one. */
  readonly header: string | undefined;
}

export interface PsRequest {
  readonly selects: (process: HostProcess) => boolean;
  /** The pids that are given as such. */
  readonly pids: readonly number[];
  readonly columns: readonly Column[];
  readonly hasHeader: boolean;
  /** A column's key, after `-` for descending order. */
  readonly sortBy: string | undefined;
}

const FORMATS = {
  plain: 'pid tty=TTY time comm=CMD',
  bsd: 'pid tty=TTY stat time args=COMMAND',
  full: 'user=UID pid ppid c stime tty=TTY time args=CMD',
  // One line for each process, which is that of its main thread.
  threads: 'pid pid=LWP tty=TTY time comm=CMD',
  fullThreads: 'user=UID pid ppid pid=LWP c nlwp stime tty=TTY time args=CMD',
  long: 'f s uid pid ppid c pri ni addr sz wchan tty=TTY time comm=CMD',
  longFull: 'f s user=UID pid ppid c pri ni addr sz wchan stime tty=TTY time args=CMD',
  user: 'user pid %cpu %mem vsz rss tty=TTY stat stime=START time args=COMMAND',
} as const;

const columnsOf = (text: string): readonly Column[] =>
  listOf(text).map((item) => {
    const [key = '', header] = item.split('=');
    return { key: key.replace(/:\d+$/, ''), header };
  });

type Selector = (value: string) => (process: HostProcess) => boolean;

const by =
  (field: 'pid' | 'ppid' | 'name'): Selector =>
  (value) =>
  (each) =>
    listOf(value).includes(String(each[field]));
const byUser: Selector = (value) => (each) => isOfUsers(each, value);

const PID_OPTIONS = ['-p', 'p', '-q', 'q', '--pid'];

/** Options that take a value and select by it. One without a dash has the BSD style. */
const SELECTORS: Readonly<Record<string, Selector>> = {
  ...Object.fromEntries(PID_OPTIONS.map((option) => [option, by('pid')])),
  ...Object.fromEntries(['-u', '-U', 'U', '--user', '--User'].map((option) => [option, byUser])),
  '--ppid': by('ppid'),
  '-C': by('name'),
};
const COLUMN_OPTIONS = ['-o', 'o', '--format'];
const SORT_OPTIONS = ['k', '--sort'];
const WIDTH_OPTIONS = ['--cols', '--columns', '--width'];
const WITH_VALUE = [...Object.keys(SELECTORS), ...COLUMN_OPTIONS, ...SORT_OPTIONS, ...WIDTH_OPTIONS];
/** Lines are never cut, and there is no tree. */
const WITHOUT_EFFECT = ['-w', 'w', 'f', '-H', '--forest', 'e', '-a', 'a'];
const ALL = ['-e', '-A', '-x', 'x'];
const NO_HEADER = ['h', '-h', '--no-headers', '--no-header', '--no-heading'];
const FLAGS = [...WITHOUT_EFFECT, ...ALL, ...NO_HEADER, '-f', '-F', '-l', '-L', 'u'];

function* optionsOf(args: readonly string[]): Generator<readonly [option: string, value: string]> {
  const words = [...args];
  const next = (option: string): string => {
    const value = words.shift();
    if (value === undefined) throw new LabError('USAGE', `${option} needs a value`);
    return value;
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (/^\d[\d,\s]*$/.test(word)) yield ['p', word];
    else if (word.startsWith('--')) {
      const [, option = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
      yield [option, value ?? (WITH_VALUE.includes(option) ? next(option) : '')];
    } else {
      // procps reads `-aux` as `aux`.
      const dash = word.startsWith('-') && !/^-w*a\w*(ux|xu)/.test(word) ? '-' : '';
      const letters = [...word.replace(/^-/, '')];
      while (letters.length > 0) {
        const option = dash + letters.shift();
        yield [option, WITH_VALUE.includes(option) ? letters.splice(0).join('') || next(option) : ''];
      }
    }
  }
}

function formatOf(has: (...options: readonly string[]) => boolean, isBsd: boolean): string {
  if (has('-L')) return has('-f', '-F') ? FORMATS.fullThreads : FORMATS.threads;
  if (has('-l')) return has('-f', '-F') ? FORMATS.longFull : FORMATS.long;
  return has('-f', '-F') ? FORMATS.full : has('u') ? FORMATS.user : isBsd ? FORMATS.bsd : FORMATS.plain;
}

/** Throws LabError `USAGE`. */
export function psRequest(args: readonly string[]): PsRequest {
  const options = [...optionsOf(args)];
  const unknown = options.find(([option]) => !WITH_VALUE.includes(option) && !FLAGS.includes(option));
  if (unknown !== undefined) throw unsupported(`the option ${unknown[0]}`);
  const valuesOf = (names: readonly string[]): readonly string[] =>
    options.flatMap(([option, value]) => (names.includes(option) ? [value] : []));
  const has = (...names: readonly string[]): boolean => valuesOf(names).length > 0;
  const tests = options.flatMap(([option, value]) => SELECTORS[option]?.(value) ?? []);
  const chosen = valuesOf(COLUMN_OPTIONS).flatMap(columnsOf);
  const isBsd = options.some(([option]) => !option.startsWith('-') || option === '-x');
  const columns = chosen.length > 0 ? chosen : columnsOf(formatOf(has, isBsd));
  return {
    // Without a selection, ps lists the processes of a terminal, which a daemon has not.
    selects: (each) => has(...ALL) || (tests.length === 0 ? !each.isRole : tests.some((test) => test(each))),
    pids: valuesOf(PID_OPTIONS).flatMap(listOf).map(Number),
    columns,
    hasHeader: !has(...NO_HEADER) && columns.some(({ header }) => header !== ''),
    sortBy: listOf(valuesOf(SORT_OPTIONS).join())[0],
  };
}
