/** Which releases of Hadoop and ZooKeeper read a key, and as which type, according to their jars. */
import { HADOOP_KEY_CHANGES, ZOOKEEPER_KEY_CHANGES } from './gen/release-keys.js';

/**
 * The getter that reads a key. For Hadoop's Configuration:
 * - `int`, `long`, `size`, `decimal`: getInt, getLong, getLongBytes, and getFloat or getDouble.
 * - `milliseconds`, `seconds`: getTimeDuration, with the unit of a bare number.
 * - `whole-seconds`: getTimeDuration with a result in seconds, so that `1500ms` is one second.
 * - `set`: getTrimmedStringCollection, which drops repeated items.
 * - `untrimmed`: only the plain get.
 * - `number` is a key with a numeric default whose reader was not identified. `text` is any other key.
 */
export type KeyType =
  | ('int' | 'long' | 'decimal' | 'size' | 'milliseconds' | 'seconds' | 'whole-seconds' | 'number')
  | ('boolean' | 'enum' | 'address' | 'class' | 'set' | 'untrimmed' | 'text');

type Changes = Readonly<Record<string, Partial<Record<KeyType | 'removed', string>>>>;

/** A release that added a key, changed its type, or removed it. */
interface Change {
  readonly version: string;
  readonly type: KeyType | undefined;
}

/** Orders the minor releases. A role asks for hundreds of keys at its start, which is too often for a collator. */
export function minorOf(version: string): number {
  const [major = 0, minor = 0] = version.split('.', 2).map((part) => Number.parseInt(part, 10));
  return 1000 * major + minor;
}

/** The keys of one product. The generated lists are parsed on first use. */
class ReleaseKeys {
  readonly #changes: Changes;
  #parsed: Map<string, Change[]> | undefined;

  constructor(changes: Changes) {
    this.#changes = changes;
  }

  get #histories(): ReadonlyMap<string, readonly Change[]> {
    if (this.#parsed !== undefined) return this.#parsed;
    const histories = new Map<string, Change[]>();
    for (const [version, lists] of Object.entries(this.#changes))
      for (const [name, keys] of Object.entries(lists)) {
        const change = { version, type: name === 'removed' ? undefined : (name as KeyType) };
        for (const key of keys.trim().split(/\s+/)) histories.set(key, [...(histories.get(key) ?? []), change]);
      }
    this.#parsed = histories;
    return histories;
  }

  /** The keys of all releases. */
  names(): readonly string[] {
    return [...this.#histories.keys()];
  }

  /** Every type that the key has in some release. Empty if no release has it. */
  typesOf(key: string): readonly KeyType[] {
    return (this.#histories.get(key) ?? []).flatMap(({ type }) => type ?? []);
  }

  /** The key's type in the minor release of `version`. Undefined if that release lacks it. */
  typeIn(version: string, key: string): KeyType | undefined {
    const isReached = (change: Change): boolean => minorOf(change.version) <= minorOf(version);
    return this.#histories.get(key)?.findLast(isReached)?.type;
  }

  /** The first release that has the key. Undefined if none has it, or if the oldest one does. */
  since(key: string): string | undefined {
    const version = this.#histories.get(key)?.[0]?.version;
    return version === Object.keys(this.#changes)[0] ? undefined : version;
  }
}

export const HADOOP_RELEASE_KEYS = new ReleaseKeys(HADOOP_KEY_CHANGES);

/** The names are those of system properties, which begin with `zookeeper.`. The oldest release is 3.8.4. */
export const ZOOKEEPER_RELEASE_KEYS = new ReleaseKeys(ZOOKEEPER_KEY_CHANGES);
