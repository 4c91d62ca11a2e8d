/** The options of a lab's rsync. Any other is refused. */
import { parseArgs } from 'node:util';
import { LabError } from '../../../base/errors.js';
import { ruleOf, type Rule } from './filter.js';

/** The options without a value that have rsync's effect, with their letters. */
const FLAGS = {
  'recursive': 'r',
  'links': 'l',
  'copy-links': 'L',
  'perms': 'p',
  'times': 't',
  'update': 'u',
  'checksum': 'c',
  'dry-run': 'n',
  'verbose': 'v',
  'quiet': 'q',
  'existing': '',
  'ignore-existing': '',
  'delete': '',
  'delete-excluded': '',
} as const;

export type Flag = keyof typeof FLAGS;

/** The options that stand for others. */
const IMPLIED: Readonly<Record<string, readonly Flag[]>> = {
  'archive': ['recursive', 'links', 'perms', 'times'],
  // A copy is over before there is progress to show, so these only name the files.
  'progress': ['verbose'],
  'P': ['verbose'],
  'delete-excluded': ['delete', 'delete-excluded'],
  ...Object.fromEntries(
    ['del', 'delete-before', 'delete-during', 'delete-delay', 'delete-after'].map((name) => [name, ['delete']]),
  ),
};

/** All files belong to one user, nothing crosses a network, and missing parents are always created. */
const WITHOUT_EFFECT = {
  'owner': 'o',
  'group': 'g',
  'numeric-ids': '',
  'compress': 'z',
  'whole-file': 'W',
  'partial': '',
  'human-readable': 'h',
  'mkpath': '',
} as const;

/** The values with which these options have no effect either. */
const HARMLESS_VALUES: Readonly<Record<string, RegExp>> = {
  'rsh': /^(\S*\/)?ssh( |$)/,
  'rsync-path': /^(sudo )?(\S*\/)?rsync$/,
  'timeout': /^\d+$/,
};

const LETTERS = { ...FLAGS, ...WITHOUT_EFFECT, archive: 'a', rsh: 'e', filter: 'f' };
const PATTERNS = ['exclude', 'include', 'exclude-from', 'include-from'];
const WITH_VALUE = [...Object.keys(HARMLESS_VALUES), 'filter', ...PATTERNS];

export interface RsyncOptions {
  readonly flags: ReadonlySet<Flag>;
  readonly rules: readonly Rule[];
}

const unsupported = (option: string): LabError =>
  new LabError('USAGE', `a lab's rsync does not support ${option}, so nothing was copied`, {
    remedy: `Leave it out. These have an effect: --${['archive', ...Object.keys(FLAGS), ...PATTERNS].join(', --')}.`,
  });

/** `readFile` reads the file of `--exclude-from`. Throws LabError `USAGE`. */
export function rsyncOptions(args: readonly string[], readFile: (path: string) => string): RsyncOptions {
  const letters = new Map(Object.entries(LETTERS));
  const options = Object.fromEntries(
    [...letters.keys(), ...WITH_VALUE].map((name) => {
      const short = letters.get(name);
      return [name, { type: WITH_VALUE.includes(name) ? 'string' : 'boolean', ...(short && { short }) } as const];
    }),
  );
  const flags = new Set<Flag>();
  const rules: Rule[] = [];
  const add = (text: string, includes: boolean): void => {
    if (text === '!') rules.length = 0;
    else if (text !== '') rules.push(ruleOf(text, includes));
  };
  for (const token of parseArgs({ args: [...args], options, strict: false, tokens: true }).tokens) {
    if (token.kind !== 'option') continue;
    const { name, rawName, value } = token;
    const implied = Object.hasOwn(IMPLIED, name) ? IMPLIED[name] : undefined;
    if (value === undefined) {
      if (implied !== undefined) for (const flag of implied) flags.add(flag);
      else if (Object.hasOwn(FLAGS, name)) flags.add(name as Flag);
      else if (!Object.hasOwn(WITHOUT_EFFECT, name)) throw unsupported(rawName);
    } else if (name === 'exclude' || name === 'include') add(value, name === 'include');
    else if (name === 'exclude-from' || name === 'include-from') {
      const lines = readFile(value).split(/[\r\n]/);
      for (const line of lines) if (!/^[#;]/.test(line)) add(line, name === 'include-from');
    } else if (name === 'filter' && /^[-+] /.test(value)) add(value, false);
    else if (!Object.hasOwn(HARMLESS_VALUES, name) || !HARMLESS_VALUES[name]?.test(value))
      throw unsupported(`${rawName} ${value}`);
  }
  if (flags.has('delete') && !flags.has('recursive'))
    throw new LabError('USAGE', '--delete does not work without --recursive (-r)');
  return { flags, rules };
}
