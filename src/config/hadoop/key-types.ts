/** How Hadoop parses the value of each key. The table is generated from the calls in Apache's bytecode. */
import { KEYS_BY_TYPE } from './gen/key-types.js';
import { withoutIds } from './key-scopes.js';

/**
 * The getters of org.apache.hadoop.conf.Configuration that return a number:
 * - `int`, `long`, `size`, `decimal`: getInt, getLong, getLongBytes, and getFloat or getDouble.
 * - `milliseconds`, `seconds`: getTimeDuration, with the unit of a bare number.
 * - `whole-seconds`: getTimeDuration with a result in seconds, so that `1500ms` is one second.
 */
export type NumberType = 'int' | 'long' | 'size' | 'decimal' | 'milliseconds' | 'seconds' | 'whole-seconds';

/** `set` is getTrimmedStringCollection, which drops repeated items. `untrimmed` is a plain get. */
export type KeyType = NumberType | 'boolean' | 'set' | 'untrimmed';

/** By the key without ids. */
export type KeyTypes = Readonly<Record<string, KeyType>>;

const TYPES: ReadonlyMap<string, KeyType> = new Map(
  Object.entries(KEYS_BY_TYPE).flatMap(([type, keys]) => keys.map((key) => [key, type as KeyType] as const)),
);

/**
 * The type of a key, which may have a suffix, in Hadoop 3.3.6 or in the release that has `changed` some. Undefined for
 * trimmed text, and for a key that Hadoop parses in several ways.
 */
export function keyTypeOf(key: string, changed: KeyTypes = {}): KeyType | undefined {
  const declared = (name: string): KeyType | undefined =>
    Object.hasOwn(changed, name) ? changed[name] : TYPES.get(name);
  return declared(key) ?? declared(withoutIds(key));
}

export const isNumberType = (type: KeyType | undefined): type is NumberType =>
  type !== undefined && type !== 'boolean' && type !== 'set' && type !== 'untrimmed';

/** Whether a value may have a unit of time, as in `10s`. */
export const isDuration = (type: KeyType | undefined): boolean => type?.endsWith('seconds') === true;
