/** How Hadoop parses the value of each key, according to the calls in Apache's bytecode (release-keys.ts). */
import { HADOOP_RELEASE_KEYS, minorOf, type KeyType } from '../release-keys.js';
import { withoutIds } from './key-scopes.js';

/** The release that halab's roles follow. */
const OWN_VERSION = '3.3.6';

const DURATION_TYPES = ['milliseconds', 'seconds', 'whole-seconds'] as const;
const NUMBER_TYPES = ['int', 'long', 'size', 'decimal', ...DURATION_TYPES] as const;

export type NumberType = (typeof NUMBER_TYPES)[number];

export const isNumberType = (type: KeyType | undefined): type is NumberType => NUMBER_TYPES.some((it) => it === type);

/** Whether a value may have a unit of time, as in `10s`. */
export const isDuration = (type: KeyType | undefined): boolean => DURATION_TYPES.some((it) => it === type);

/**
 * The type of a key, which may have ids as a suffix. A later `version` may have changed it. An earlier one is ignored:
 * its integers count in the units of 3.3.6, and gen/release-gaps.ts lists the keys in which it accepts no unit.
 */
export function keyTypeOf(key: string, version = OWN_VERSION): KeyType | undefined {
  const typeIn = (release: string): KeyType | undefined =>
    HADOOP_RELEASE_KEYS.typeIn(release, key) ?? HADOOP_RELEASE_KEYS.typeIn(release, withoutIds(key));
  const later = minorOf(version) > minorOf(OWN_VERSION) ? typeIn(version) : undefined;
  // The generator misses a call whose key a later compiler concatenates with invokedynamic.
  return later === undefined || later === 'number' ? typeIn(OWN_VERSION) : later;
}
