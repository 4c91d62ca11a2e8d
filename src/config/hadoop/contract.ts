/** The interface through which roles, clients and tools read Hadoop's keys. */
import type { KeyType } from '../release-keys.js';

/**
 * A loaded Hadoop configuration: `*-site.xml` over Hadoop 3.3.6's defaults, deprecated names mapped, `${...}` expanded
 * when a value is read. Every getter throws LabError `BAD_CONFIG` that names the file, line, key and value when the
 * value does not parse. The getters of numbers parse a value as Hadoop's own call for that key does (key-types.ts).
 */
export interface Configuration {
  /**
   * Trimmed value of the user's files or the default; undefined if neither has the key. Deprecated names answer for new
   * ones.
   */
  get(key: string): string | undefined;
  /** As `get`, but with its white space where Hadoop does not trim the key. */
  getText(key: string): string | undefined;
  /** How the assumed release of Hadoop reads the key. */
  typeOf(key: string): KeyType | undefined;
  getInt(key: string): number;
  /** The greatest, by which people say "never", are not exact. */
  getLong(key: string): number;
  getBoolean(key: string): boolean;
  /** Bytes. */
  getSize(key: string): number;
  getDecimal(key: string): number;
  /** A duration, which may have a unit (ns us ms s m h d), or an integer that counts milliseconds. */
  getTimeMs(key: string): number;
  /** Of a wait that 0 makes endless, as for Java's sockets: Infinity then. */
  getLimitMs(key: string): number;
  /** Comma-separated, trimmed, without empties. */
  getList(key: string): readonly string[];
  /** What a `-D` of hadoop-env.sh or of the environment gives the JVM of a command, and Java's own properties. */
  systemProperty(name: string): string | undefined;
  /** Where the value comes from: file and line, or `default`. For error messages. */
  sourceOf(key: string): string;
  /** No file may say otherwise of it. */
  isFinal(key: string): boolean;
  /** All that is set or defaulted, as `getText` returns it; a value that cannot be expanded as it is written. */
  entries(): ReadonlyMap<string, string>;
  /** All that is set or that Hadoop's own files declare, as it is written: what Hadoop hands to a fencing script. */
  rawEntries(): ReadonlyMap<string, string>;
}
