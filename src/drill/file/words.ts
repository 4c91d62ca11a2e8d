/** The small words of a drill file: times, sizes, chances, texts to look for, targets, configuration keys. */
import { HADOOP_KEYS } from '../../config/hadoop/keys.js';
import { judgeKey } from '../../config/hadoop/misspelt.js';
import { findFileKey, meantFileKey, ZOOKEEPER_KEYS } from '../../config/zookeeper/keys.js';
import { nearestWord } from '../../base/nearest.js';
import { refuse, type Place } from './reading.js';
import { mapOf, object, oneOrMore, may, scalar, turned, type Shape } from './shape.js';

const TIME = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/;
const UNIT_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 } as const;

function milliseconds(text: string): number | undefined {
  if (text === '0') return 0;
  const [, amount, unit] = TIME.exec(text) ?? [];
  return amount === undefined ? undefined : Math.round(Number(amount) * UNIT_MS[unit as keyof typeof UNIT_MS]);
}

const timeSchema = { anyOf: [{ type: 'string', pattern: TIME.source }, { const: 0 }] };

/** Milliseconds. */
export const time = scalar('a duration such as 2s or 500ms', timeSchema, milliseconds);

/** The inverse of `time` and `offset`. */
export const timeWord = (ms: number): string =>
  Math.abs(ms) < 1000 ? `${Math.round(ms)}ms` : `${Math.round(ms) / 1000}s`;

/** Milliseconds, either way. */
export const offset = scalar(
  'an offset such as 5m or -5m',
  { type: 'string', pattern: '^[+-]?\\d+(?:\\.\\d+)?(ms|s|m|h)$' },
  (text) => {
    const value = milliseconds(text.replace(/^[+-]/, ''));
    return value === undefined || !text.startsWith('-') ? value : -value;
  },
);

export const text = scalar('a string', { type: ['string', 'number', 'boolean'] }, (value) => value);

export const flag = scalar('true or false', { type: 'boolean' }, (_text, value) =>
  typeof value === 'boolean' ? value : undefined,
);

/** Only written to say so: `never: true`. */
export const yes = scalar('true', { const: true }, (_text, value) => (value === true ? true : undefined));

export function count(least: number, most = Number.MAX_SAFE_INTEGER): Shape<number> {
  const range = most === Number.MAX_SAFE_INTEGER ? `of at least ${least}` : `from ${least} to ${most}`;
  return scalar(`an integer ${range}`, { type: 'integer', minimum: least, maximum: most }, (_text, value) =>
    typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most ? value : undefined,
  );
}

/** 0..1 */
export const chance = scalar(
  'a percentage such as 20%',
  { type: 'string', pattern: '^(100|\\d{1,2}(\\.\\d+)?)%$' },
  (value) => (/^(100|\d{1,2}(\.\d+)?)%$/.test(value) ? Number(value.slice(0, -1)) / 100 : undefined),
);

const RATE = /^(\d+(?:\.\d+)?)(B|kB|MB)$/;
const RATE_BYTES = { B: 1, kB: 1000, MB: 1_000_000 } as const;

/** Bytes a second. */
export const rate = scalar(
  'a rate in bytes per second, such as 64kB',
  { type: 'string', pattern: RATE.source },
  (value) => {
    const [, amount, unit] = RATE.exec(value) ?? [];
    return amount === undefined ? undefined : Number(amount) * RATE_BYTES[unit as keyof typeof RATE_BYTES];
  },
);

/** A text to look for: part of what is there, or `/a regular expression/`. */
export interface Pattern {
  readonly written: string;
  matches(text: string): boolean;
}

export function patternOf(source: string): Pattern {
  const [, body, flags] = /^\/(.*)\/([ims]*)$/s.exec(source) ?? [];
  if (body === undefined) return { written: source, matches: (found) => found.includes(source) };
  const expression = new RegExp(body, flags);
  return { written: source, matches: (found) => expression.test(found) };
}

export const pattern: Shape<Pattern> = turned(
  scalar('a string or a /regular expression/', text.schema, (value) => value),
  (source, place, node) => {
    try {
      return patternOf(source);
    } catch (error) {
      return refuse(place, node, (error as Error).message, 'Fix the regular expression.');
    }
  },
);

/** What a target may be, as far as a file alone can say: the rest is the arena's to know. */
const TARGET = /^\$?[A-Za-z0-9*][A-Za-z0-9_.:*-]*$/;
const target = scalar(
  'a target (a role, a host, a kind of role, an alias such as active, or a variable such as $active)',
  { type: 'string', pattern: TARGET.source },
  (value) => (TARGET.test(value) ? value : undefined),
);

export const targets = oneOrMore(target);
export const oneTarget = target;

const value = scalar('a value', { type: ['string', 'number', 'boolean'] }, (written) => written);

type Table = readonly { readonly key: string }[];
type Settings = readonly (readonly [key: string, value: string])[];

/**
 * A mapping of configuration keys. A misspelt key is refused if it resembles one in `table`, which a lab documents.
 * The others only get the lab's warning, because drill files of earlier releases may contain them.
 */
function keysOf(what: string, table: Table, meantBy: (key: string) => string | undefined): Shape<Settings> {
  const names = table.map(({ key }) => key).filter((key) => !key.endsWith('*'));
  const check = (key: string, place: Place, node: unknown): void => {
    const meant = place.reading.lineOf(node) === undefined ? undefined : meantBy(key);
    const remedy = 'Use a configuration key that Hadoop or ZooKeeper defines.';
    if (meant && nearestWord(key, names)) refuse(place, node, `unknown key ${key}; did you mean ${meant}?`, remedy);
  };
  return mapOf({ what, check }, value);
}

const zooFileKeys = ZOOKEEPER_KEYS.filter(({ where }) => where !== 'property');

/** A key that nobody knows is let through, as Hadoop and ZooKeeper do, unless it looks like one of theirs misspelt. */
export const overrides = object('a mapping with hadoop, zoo and unset', {
  hadoop: may(
    keysOf('Hadoop configuration keys', HADOOP_KEYS, (key) => judgeKey(key).meant),
    'Keys of core-site.xml and hdfs-site.xml. They override the files and the profile.',
  ),
  zoo: may(
    keysOf('zoo.cfg keys', zooFileKeys, (key) => (findFileKey(key) ? undefined : meantFileKey(key))),
    'Keys of zoo.cfg. They override the file and the profile.',
  ),
  unset: may(oneOrMore(text), 'Keys to remove from the Hadoop configuration files.'),
});
