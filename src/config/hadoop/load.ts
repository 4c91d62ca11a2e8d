/**
 * Loads a Hadoop configuration directory: core-site.xml and hdfs-site.xml over Hadoop 3.3.6's defaults, in Hadoop's own
 * order (core-default, core-site, hdfs-default, hdfs-site), later over earlier unless final; then what the command line
 * says. A file that is not there is no error. Unknown keys are kept. Mirrors org.apache.hadoop.conf.Configuration as
 * HdfsConfiguration and GenericOptionsParser set it up.
 */
import { join } from 'node:path';
import { hasCode, LabError, messageOf } from '../../base/errors.js';
import { checkLimit, limitError } from '../../base/limits.js';
import type { Files } from '../files.js';
import { javaTrim } from '../properties.js';
import type { KeyType } from '../release-keys.js';
import { firstStrayIn } from '../stray-characters.js';
import type { Configuration } from './contract.js';
import { CODE_DEFAULTS } from './defaults.js';
import { currentName } from './deprecated.js';
import { expand, type Surroundings } from './expand.js';
import { CORE_DEFAULTS } from './gen/core-default.js';
import { HDFS_DEFAULTS } from './gen/hdfs-default.js';
import type { ImageEnv } from './image-env.js';
import { withoutIds } from './key-scopes.js';
import { isDuration, isNumberType, keyTypeOf, type NumberType } from './key-types.js';
import { RANGES } from './ranges.js';
import { NUMBER_SYNTAX, parseBoolean, parseList, parseNumber } from './values.js';
import { readPropertyFile, type Property } from './xml.js';
import { shownHadoopValue } from './shown.js';

/** One key as somebody set it. Defaults have none. */
interface Setting {
  /** As written. */
  readonly value: string;
  /** File and line, or what else it comes from. */
  readonly source: string;
  /** The name that was used, where that is a deprecated one. */
  readonly writtenAs: string;
  readonly final?: boolean;
  readonly resource?: string | undefined;
}

/** What a command line says of the configuration: Hadoop's generic options. */
export interface CommandLine {
  /** `-D key=value`, in their order. They stand above a final value. */
  readonly properties?: readonly (readonly [key: string, value: string])[];
  /** `-conf FILE`, in their order: read after hdfs-site.xml. One that is not there is passed over. */
  readonly files?: readonly string[];
  /** `-fs URI`; a bare `host:port` means hdfs. */
  readonly fs?: string;
  /** `-jt local|host:port` */
  readonly jt?: string;
}

/** A change to one key. Without a value, it removes the key. */
export interface Edit extends Omit<Setting, 'value'> {
  readonly value: string | undefined;
}

/** By the keys' current names. */
export type Edits = ReadonlyMap<string, Edit>;

export interface LoadOptions {
  /** What `${...}` may see besides the keys. */
  readonly around?: Surroundings;
  /** Set after the files, final or not: a lab's profile. */
  readonly overlay?: Readonly<Record<string, string>>;
  /** Name of the overlay in messages. */
  readonly overlaySource?: string;
  /** Applied after the overlay: what the own files of a lab's host change. */
  readonly edits?: Edits | undefined;
  readonly commandLine?: CommandLine;
  /** Another release's defaults. By default, those of Hadoop 3.3.6 apply. */
  readonly defaults?: ReleaseDefaults | undefined;
}

/** The keys that a release's two *-default.xml add to those of 3.3.6, or change. Null: declared without a value. */
export interface ReleaseDefaults {
  readonly core: Readonly<Record<string, string | null>>;
  readonly hdfs: Readonly<Record<string, string | null>>;
  /** Selects the types of the keys. */
  readonly version?: string;
}

/** The source of a value that was set with `-D`, `-fs` or `-jt`. */
export const COMMAND_LINE = 'the command line';

const NOTHING_AROUND: Surroundings = { env: {}, properties: {} };

/** A Configuration, and what its reader should be told though nothing failed. */
export interface LoadedConfiguration extends Configuration {
  readonly dir: string;
  /** Those of core-site.xml and hdfs-site.xml that are there. */
  readonly files: readonly string[];
  /** The properties as they were read. */
  readonly sites: ImageEnv;
  readonly warnings: readonly string[];
  /** Keys and values that somebody set, expanded, under their current names. */
  settings(): ReadonlyMap<string, string>;
  /** The value with its white space, as Java's `Configuration.get` returns it, and without variables expanded. */
  untrimmed(key: string): string | undefined;
  /** In a saved /conf page, what set the key: `hdfs-default.xml`, `programmatically`. */
  resourceOf(key: string): string | undefined;
  /** The name under which somebody set a key, where that is a deprecated one; else the key. */
  writtenAs(key: string): string;
  /** The same under a command line of its own, whose `files` are read only with `from`. */
  saying(commandLine: CommandLine, from?: Files): LoadedConfiguration;
  /** The same with what `source` sets above everything, and says of it; `properties`: system properties. */
  amended(
    settings: ReadonlyMap<string, string>,
    source: string,
    warnings: readonly string[],
    properties?: Readonly<Record<string, string>>,
  ): LoadedConfiguration;
}

/** Reads `dir`/core-site.xml and `dir`/hdfs-site.xml, as far as they are there. */
export function sitesIn(dir: string, from: Files): ImageEnv {
  const paths = ['core-site.xml', 'hdfs-site.xml'].map((name) => join(dir, name));
  const files = paths.filter(from.has);
  const [core = [], hdfs = []] = paths.map((path) => (files.includes(path) ? readPropertyFile(from, path, dir) : []));
  return { core, hdfs, files };
}

/** A Configuration from keys alone, over the defaults: for tests and the simulator. */
export function configurationOf(
  values: Readonly<Record<string, string>>,
  source = 'given',
  defaults?: ReleaseDefaults,
): LoadedConfiguration {
  const settings = new Map<string, Setting>();
  for (const [key, value] of Object.entries(values)) settings.set(currentName(key), { value, source, writtenAs: key });
  return new Loaded(source, { files: [], core: [], hdfs: [] }, [], settings, NOTHING_AROUND, defaults);
}

export function configurationIn(
  dir: string,
  from: Files,
  options: LoadOptions,
  sites: ImageEnv = sitesIn(dir, from),
): LoadedConfiguration {
  const { core, hdfs } = sites;
  const settings = new Map<string, Setting>();
  const finals = new Map<string, string>();
  const warnings: string[] = [];
  const { defaults } = options;

  const apply = (properties: readonly Property[]): void => {
    for (const { name: writtenAs, value, final, file, line, dropped, resource } of properties) {
      const name = currentName(writtenAs);
      const source = `${file}: line ${line}`;
      if (dropped !== undefined)
        warnings.push(
          `${source}: ${writtenAs} has more than one <value>: Hadoop keeps the last and drops ` +
            dropped.map((text) => `"${shownHadoopValue(name, text.trim())}"`).join(', '),
        );
      if (value !== undefined) {
        const owner = finals.get(name);
        if (owner !== undefined) {
          if (settings.get(name)?.value !== value)
            warnings.push(`${source}: ${writtenAs} has no effect: ${owner} made it final`);
          continue;
        }
        settings.set(name, { value, source, writtenAs, final, resource });
      }
      if (final && !finals.has(name)) finals.set(name, file);
    }
  };
  apply(core);
  for (const [name, { value, source }] of settings) {
    const declared = valueIn(defaults?.hdfs ?? {}, name) ?? valueIn(HDFS_DEFAULTS, name);
    if (declared === undefined || finals.has(name)) continue;
    if (value !== declared) {
      warnings.push(
        `${source}: ${name} has no effect there: hdfs-default.xml comes after core-site.xml; set it in hdfs-site.xml`,
      );
    }
    settings.delete(name);
  }
  apply(hdfs);
  for (const { value, source, writtenAs } of settings.values()) {
    const standard = booleanDefaultOf(currentName(writtenAs), defaults);
    if (standard === undefined || parseBoolean(value) !== undefined || /\$|^[ \t\r\n]*$/.test(value)) continue;
    warnings.push(
      `${source}: ${writtenAs}: "${javaTrim(value)}" is neither true nor false; using the default, ${standard}`,
    );
  }
  const source = options.overlaySource ?? 'overlay';
  for (const [writtenAs, value] of Object.entries(options.overlay ?? {}))
    settings.set(currentName(writtenAs), { value, source, writtenAs });
  for (const [name, { value, ...edit }] of options.edits ?? [])
    if (value === undefined) settings.delete(name);
    else settings.set(name, { ...edit, value });

  for (const file of options.commandLine?.files ?? []) if (from.has(file)) apply(readPropertyFile(from, file, dir));
  say(settings, options.commandLine ?? {});
  const around = options.around ?? NOTHING_AROUND;
  checkSubstitutions(dir, settings, around);
  return new Loaded(dir, sites, warnings, settings, around, defaults);
}

/** Refuses variables that make a small file large. Other problems with a value are reported when it is read. */
function checkSubstitutions(dir: string, settings: ReadonlyMap<string, Setting>, around: Surroundings): void {
  const lookup = (key: string): string | undefined =>
    settings.get(currentName(key))?.value ?? defaultOf(currentName(key));
  let total = 0;
  for (const { value, source, writtenAs } of settings.values()) {
    try {
      total += expand(value, lookup, around).length - value.length;
    } catch (error) {
      if (hasCode(error, 'TOO_LARGE')) throw limitError('substitutedBytes', `${source}: ${writtenAs}`);
    }
    checkLimit('fileBytes', total, `${dir} with its variables substituted`);
  }
}

function say(settings: Map<string, Setting>, { properties = [], fs, jt }: CommandLine): void {
  const set = (writtenAs: string, value: string): void => {
    settings.set(currentName(writtenAs), { value, source: COMMAND_LINE, writtenAs });
  };
  if (fs !== undefined) set('fs.defaultFS', defaultFsOf(fs));
  if (jt !== undefined) {
    if (jt === 'local') set('mapreduce.framework.name', jt);
    set('yarn.resourcemanager.address', jt);
  }
  for (const [key, value] of properties) set(javaTrim(key), value);
}

/** What `-fs` may leave out, as FileSystem.fixName puts it in. */
function defaultFsOf(text: string): string {
  return text === 'local' ? 'file:///' : text.includes('/') ? text : `hdfs://${text}`;
}

function defaultOf(name: string, release?: ReleaseDefaults): string | undefined {
  const changed = release && (valueIn(release.hdfs, name) ?? valueIn(release.core, name));
  return changed ?? valueIn(HDFS_DEFAULTS, name) ?? valueIn(CORE_DEFAULTS, name) ?? valueIn(CODE_DEFAULTS, name);
}

/** What Hadoop uses for a value that is neither true nor false, even if a key with a shorter suffix is set. */
function booleanDefaultOf(name: string, release?: ReleaseDefaults): boolean | undefined {
  return parseBoolean(defaultOf(name, release) ?? defaultOf(withoutIds(name), release) ?? '');
}

function valueIn(table: ReleaseDefaults['core'], name: string): string | undefined {
  return Object.hasOwn(table, name) ? (table[name] ?? undefined) : undefined;
}

class Loaded implements LoadedConfiguration {
  readonly dir: string;
  readonly files: readonly string[];
  readonly sites: ImageEnv;
  readonly warnings: readonly string[];
  readonly #settings: ReadonlyMap<string, Setting>;
  readonly #around: Surroundings;
  readonly #defaults: ReleaseDefaults | undefined;
  #set: ReadonlyMap<string, string> | undefined;
  #raw: ReadonlyMap<string, string> | undefined;
  #expanded: ReadonlyMap<string, string> | undefined;

  constructor(
    dir: string,
    sites: ImageEnv,
    warnings: readonly string[],
    settings: ReadonlyMap<string, Setting>,
    around: Surroundings,
    defaults?: ReleaseDefaults,
  ) {
    this.dir = dir;
    this.files = sites.files;
    this.sites = sites;
    this.warnings = warnings;
    this.#settings = settings;
    this.#around = around;
    this.#defaults = defaults;
  }

  get(key: string): string | undefined {
    const text = this.#expand(key);
    return text && javaTrim(text);
  }

  getText(key: string): string | undefined {
    return this.typeOf(key) === 'untrimmed' ? this.#expand(key) : this.get(key);
  }

  typeOf(key: string): KeyType | undefined {
    return keyTypeOf(currentName(key), this.#defaults?.version);
  }

  systemProperty(name: string): string | undefined {
    return this.#around.properties[name];
  }

  getInt(key: string): number {
    return this.#number(key, 'int');
  }

  getLong(key: string): number {
    return this.#number(key, 'long');
  }

  getBoolean(key: string): boolean {
    const fallback = booleanDefaultOf(currentName(key), this.#defaults);
    return this.#parsed(key, (text) => parseBoolean(text) ?? fallback, 'true or false');
  }

  getSize(key: string): number {
    return this.#number(key, 'size');
  }

  getDecimal(key: string): number {
    // Not by the key's type: a client reads fs.trash.interval as a float, and a NameNode as a long.
    return this.#parsed(key, (text) => parseNumber(text, 'decimal'), NUMBER_SYNTAX.decimal);
  }

  getTimeMs(key: string): number {
    const type = this.typeOf(key);
    const isTooLarge = type === 'int' && /^\d{10,}$/.test(this.get(key) ?? '');
    const what = isDuration(type) || isTooLarge ? undefined : 'a whole number of milliseconds, without a unit';
    return this.#number(key, 'long', what);
  }

  getLimitMs(key: string): number {
    const limitMs = this.getTimeMs(key);
    return limitMs > 0 ? limitMs : Infinity;
  }

  getList(key: string): readonly string[] {
    const items = parseList(this.get(key) ?? '');
    return this.typeOf(key) === 'set' ? [...new Set(items)] : items;
  }

  sourceOf(key: string): string {
    return this.#settings.get(currentName(key))?.source ?? 'default';
  }

  untrimmed(key: string): string | undefined {
    return this.#written(currentName(key));
  }

  resourceOf(key: string): string | undefined {
    return this.#settings.get(currentName(key))?.resource;
  }

  isFinal(key: string): boolean {
    return this.#settings.get(currentName(key))?.final === true;
  }

  writtenAs(key: string): string {
    return this.#settings.get(currentName(key))?.writtenAs ?? key;
  }

  saying(commandLine: CommandLine, from?: Files): LoadedConfiguration {
    const { files = [], properties = [], fs, jt } = commandLine;
    const read = files.flatMap((file) => (from?.has(file) ? readPropertyFile(from, file, this.dir) : []));
    // Simulated roles share one configuration, and with it the lists of all keys that it has built.
    if (read.length + properties.length === 0 && fs === undefined && jt === undefined) return this;
    const settings = new Map(this.#settings);
    for (const { name, value, final, file, line } of read)
      if (value !== undefined && !settings.get(currentName(name))?.final)
        settings.set(currentName(name), { value, source: `${file}: line ${line}`, writtenAs: name, final });
    say(settings, commandLine);
    return new Loaded(this.dir, this.sites, this.warnings, settings, this.#around, this.#defaults);
  }

  amended(
    amendments: ReadonlyMap<string, string>,
    source: string,
    warnings: readonly string[],
    properties: Readonly<Record<string, string>> = {},
  ): LoadedConfiguration {
    if (amendments.size === 0 && Object.keys(properties).length === 0) return this;
    const settings = new Map(this.#settings);
    for (const [name, value] of amendments) settings.set(name, { value, source, writtenAs: name });
    const around = { ...this.#around, properties: { ...this.#around.properties, ...properties } };
    return new Loaded(this.dir, this.sites, [...this.warnings, ...warnings], settings, around, this.#defaults);
  }

  entries(): ReadonlyMap<string, string> {
    // Each WebHDFS request looks into them.
    return (this.#expanded ??= this.#sorted([...Object.keys(CODE_DEFAULTS), ...this.#declared()], (name) =>
      this.#getOrWritten(name, 'getText'),
    ));
  }

  rawEntries(): ReadonlyMap<string, string> {
    // A ZKFC asks for them whenever it fences.
    return (this.#raw ??= this.#sorted(this.#declared(), (name) => this.#written(name)!));
  }

  settings(): ReadonlyMap<string, string> {
    return (this.#set ??= new Map([...this.#settings.keys()].map((name) => [name, this.#getOrWritten(name)])));
  }

  #declared(): string[] {
    return [...Object.keys(CORE_DEFAULTS), ...Object.keys(HDFS_DEFAULTS), ...this.#settings.keys()];
  }

  #sorted(names: readonly string[], valueOf: (name: string) => string): Map<string, string> {
    const current = new Set(names.filter((name) => currentName(name) === name));
    return new Map([...current].sort().map((name) => [name, valueOf(name)]));
  }

  #expand(key: string): string | undefined {
    const text = this.#written(currentName(key));
    if (text === undefined) return undefined;
    try {
      return expand(text, (other) => this.#written(currentName(javaTrim(other))), this.#around);
    } catch (error) {
      throw this.#bad(key, messageOf(error));
    }
  }

  /** Parses the value as Hadoop's call for this key does. `otherwise` is the type of a key that the table lacks. */
  #number(key: string, otherwise: NumberType, what?: string): number {
    const declared = this.typeOf(key);
    const type = isNumberType(declared) ? declared : otherwise;
    return this.#parsed(key, (text) => parseNumber(text, type), what ?? NUMBER_SYNTAX[type]);
  }

  #written(name: string): string | undefined {
    return this.#settings.get(name)?.value ?? defaultOf(name, this.#defaults);
  }

  /** For whoever shows all keys: one that leads back to itself must not hide the others. */
  #getOrWritten(name: string, getter: 'get' | 'getText' = 'get'): string {
    try {
      return this[getter](name)!;
    } catch {
      return this.#written(name)!;
    }
  }

  #parsed<T>(key: string, parse: (text: string) => T | undefined, what: string): T {
    const text = this.get(key);
    if (text === undefined) {
      throw new LabError('BAD_CONFIG', `${this.dir}: ${key} is not set and has no default`, {
        remedy: `set ${key} to ${what} in hdfs-site.xml`,
        data: { key },
      });
    }
    const value = parse(text);
    if (value === undefined) {
      const stray = firstStrayIn(text);
      const reason = stray === undefined ? '' : `: it contains ${stray.name}`;
      throw this.#bad(key, `"${text}" is not ${what}${reason}`, stray?.remedy ?? `set it to ${what}`);
    }
    const [least = -Infinity, most = Infinity] = RANGES[currentName(key)] ?? [];
    if (typeof value === 'number' && (value < least || value > most)) {
      const [bound, size] = value < least ? [least, 'minimum'] : [most, 'maximum'];
      throw this.#bad(key, `"${text}" is rejected by Hadoop: ${bound} is the ${size}`, `set it to ${bound}`);
    }
    return value;
  }

  #bad(key: string, problem: string, remedy?: string): LabError {
    const setting = this.#settings.get(currentName(key));
    const name = setting?.writtenAs ?? key;
    return new LabError('BAD_CONFIG', `${setting?.source ?? this.dir}: ${name}: ${problem}`, {
      remedy: remedy ?? `Correct ${name} in that file.`,
      data: { key: name },
    });
  }
}
