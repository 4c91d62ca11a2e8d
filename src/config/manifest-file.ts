/** Reads the configuration files that one Kubernetes manifest embeds, from YAML or JSON. */
import { isAlias, isMap, isNode, isScalar, isSeq, type Scalar, type YAMLMap } from 'yaml';
import { hasCode, LabError } from '../base/errors.js';
import { checkLimit } from '../base/limits.js';
import type { LineMap } from './files.js';
import { IMAGE_VARIABLE, settingOf, settingsIn } from './hadoop/image-env.js';
import type { Property } from './hadoop/xml.js';
import { scalarLines } from './scalar-lines.js';
import { FILL_IN, TEMPLATE } from './template.js';
import { composeYaml, scalarText } from './yaml.js';

export const SITE_FILES: readonly string[] = ['core-site.xml', 'hdfs-site.xml'];
export const WORKERS_FILES: readonly string[] = ['workers', 'slaves'];
/** Files that the lab reads from a directory, but not from a manifest. */
export const UNREAD_FILES: readonly string[] = ['hadoop-env.sh', 'hadoop-policy.xml', 'zookeeper-env.sh', 'java.env'];
const NAMES = [...SITE_FILES, 'zoo.cfg', ...WORKERS_FILES, ...UNREAD_FILES];

/** An entry of a ConfigMap, as a pod that mounts it would find it. */
export interface Content {
  readonly bytes: Buffer;
  readonly lineOf: LineMap;
  /** Another entry of the same ConfigMap. */
  sibling(name: string): Content | undefined;
}

export interface EmbeddedFile {
  readonly name: string;
  /** The manifest, and the line of the entry's key. */
  readonly file: string;
  readonly line: number;
  /** Helm or a similar tool has yet to render the manifest. */
  readonly isTemplate: boolean;
  /** Set if the manifest has the variables from which an image writes this site file, instead of its text. */
  readonly variables?: readonly Property[];
  /** Throws LabError `BAD_CONFIG` or `TOO_LARGE` if the entry's document could not be parsed. */
  content(): Content;
}

/** A topology can have a host named `kind`, but not at the top level and not with such a value. */
const OBJECT = /^(- +)?["']?(apiVersion|kind)["']? *:|(^|[{,])[ \t-]*["']?kind["']? *: *["']?[A-Z]/m;

export const hasObject = (text: string): boolean => OBJECT.test(text);

/** One of NAMES as a key, unless its value is a number or a collection, as in another program's `workers: 4`. */
const KEY = new RegExp(
  `(?<![\\w.-])(${NAMES.join('|').replaceAll('.', '\\.')})["']?\\s*:(?! *"?\\d+"?,?$| *[[{][^{])`,
  'gm',
);

/** The files that the text may embed, judged without parsing it. */
export function namesMentioned(text: string): ReadonlySet<string> {
  const names = new Set<string>();
  for (const [, name = ''] of text.matchAll(KEY)) names.add(name);
  for (const [, site = ''] of text.matchAll(new RegExp(IMAGE_VARIABLE, 'g'))) names.add(siteFile(site));
  return names;
}

const siteFile = (site: string): string => `${site.toLowerCase()}-site.xml`;

/** YAML reserves its document markers in every context. kubectl also accepts one JSON object after another. */
const BETWEEN_DOCUMENTS = /^(?=\ufeff?---(?:\s|$))|(?<=^\.\.\.[ \t]*\n)|(?<=\}\n)(?=\{\s*")/m;

/**
 * `text` has `\n` line endings. Only the documents that mention a file are parsed, so the others need not be valid.
 * Throws LabError `TOO_LARGE`.
 */
export function embeddedFiles(text: string, file: string): readonly EmbeddedFile[] {
  const found: EmbeddedFile[] = [];
  let line = 1;
  let isManifest: boolean | undefined;
  for (const source of text.split(BETWEEN_DOCUMENTS)) {
    const names = namesMentioned(source);
    try {
      for (const each of names.size > 0 ? filesOf(source, file, line) : []) found.push(each);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      const content = (): never => {
        throw error;
      };
      const isTemplate = TEMPLATE.test(source);
      isManifest ??= hasObject(text);
      // An unparsed `workers` is more likely another program's setting than Hadoop's file.
      for (const name of isManifest ? names : [])
        if (!WORKERS_FILES.includes(name)) found.push({ name, file, line, isTemplate, content });
    }
    checkLimit('includes', found.length, `${file}: embedded files`);
    line += source.split('\n').length - 1;
  }
  // As in an image, a file overrides the variables.
  return [...found.filter(({ variables }) => variables), ...found.filter(({ variables }) => !variables)];
}

/** A template can have complete files, with actions only in its metadata or around its entries. */
function filesOf(source: string, file: string, line: number): readonly EmbeddedFile[] {
  try {
    return new ManifestDocument(source, file, line).files();
  } catch (error) {
    if (!hasCode(error, 'BAD_CONFIG') || !TEMPLATE.test(source)) throw error;
    const plain = withoutOuterActions(source);
    const files = TEMPLATE.test(plain) ? [] : new ManifestDocument(plain, file, line).files();
    if (files.length === 0) throw error;
    return files.map((each) => ({ ...each, isTemplate: true }));
  }
}

/** Empties each line with a template's action that precedes the first file, or that no line of a file follows. */
function withoutOuterActions(source: string): string {
  const lines = source.split('\n');
  const indentOf = (text = ''): number => text.search(/\S/);
  const first = lines.findIndex((text) => namesMentioned(text).size > 0);
  const isOuter = (text: string): boolean => indentOf(text) <= indentOf(lines[first]);
  let precedesContent = false;
  for (const [index, text] of [...lines.entries()].reverse()) {
    const isAction = TEMPLATE.test(text) && namesMentioned(text).size === 0;
    if (isAction && (index < first || (isOuter(text) && !precedesContent))) lines[index] = '';
    else if (text.trim() !== '') precedesContent = !isOuter(text);
  }
  return lines.join('\n');
}

/** A mapping's entry whose value is a scalar. */
interface Entry {
  readonly key: Scalar.Parsed;
  readonly value: Scalar.Parsed;
  readonly isBase64: boolean;
}

/** The entries of one mapping, or of all the data fields of one ConfigMap or Secret. */
interface Group {
  readonly entries: Map<string, Entry>;
  readonly isData: boolean;
}

const DATA_FIELDS = ['data', 'binaryData', 'stringData'];

class ManifestDocument {
  readonly #source: string;
  readonly #file: string;
  readonly #lineAt: (offset: number) => number;
  readonly #anchors = new Map<string, unknown>();
  readonly #groups: Group[] = [];
  readonly #variables = { core: [] as Property[], hdfs: [] as Property[] };
  readonly #contents = new Map<Entry, Content>();
  /** The text of the entries so far. An alias counts each time. */
  #size = 0;

  /** Throws LabError `BAD_CONFIG`, `TOO_LARGE`. */
  constructor(source: string, file: string, firstLine: number) {
    this.#source = source;
    this.#file = file;
    const { document, lineAt } = composeYaml(source, file, firstLine);
    this.#lineAt = lineAt;
    const [error] = document.errors;
    if (error !== undefined) throw this.#invalid(error.pos[0], error.message);
    this.#visit(document.contents);
  }

  files(): readonly EmbeddedFile[] {
    const common = { file: this.#file, isTemplate: false };
    const ofVariables = Object.entries(this.#variables).flatMap(([site, variables]): EmbeddedFile[] => {
      const line = variables[0]?.line;
      if (line === undefined) return [];
      const content = (): Content => ({ bytes: Buffer.alloc(0), lineOf: () => line, sibling: () => undefined });
      return [{ ...common, name: siteFile(site), line, variables, content }];
    });
    const seen = new Map(NAMES.map((name) => [name, new Set<Scalar>()]));
    const embedded = this.#groups.flatMap((group) =>
      [...group.entries].flatMap(([name, entry]): EmbeddedFile[] => {
        // An alias repeats a file that has been read.
        const values = seen.get(name);
        if (values === undefined || values.has(entry.value) || !isFile(name, entry, group)) return [];
        values.add(entry.value);
        const line = this.#lineAt(entry.key.range[0]);
        return [{ ...common, name, line, content: () => this.#content(entry, group) }];
      }),
    );
    return [...ofVariables, ...embedded];
  }

  /** Returns the node, or the target of an alias. Aliases are not expanded, so each node is visited once. */
  #visit(node: unknown, into?: Group, isBase64 = false): unknown {
    if (isAlias(node)) {
      if (this.#anchors.has(node.source)) return this.#anchors.get(node.source);
      throw this.#invalid(node.range?.[0] ?? 0, `the alias *${node.source} has no anchor`);
    }
    if (isNode(node) && node.anchor !== undefined) this.#anchors.set(node.anchor, node);
    if (isSeq(node)) for (const item of node.items) this.#visit(item);
    else if (isMap(node)) this.#visitMap(node, into ?? this.#group(false), isBase64);
    return node;
  }

  #visitMap(map: YAMLMap, group: Group, isBase64: boolean): void {
    let data: Group | undefined;
    const isSecret = map.get('kind') === 'Secret';
    for (const pair of map.items) {
      const key = this.#visit(pair.key);
      const name = isScalar(key) ? scalarText(key) : '';
      if (DATA_FIELDS.includes(name)) data ??= this.#group(true);
      const isEncoded = name === 'binaryData' || (isSecret && name === 'data');
      const value = this.#visit(pair.value, DATA_FIELDS.includes(name) ? data : undefined, isEncoded);
      if (!isScalar(key) || !isScalar(value) || value.value === null) continue;
      const entry = { key, value, isBase64 } as Entry;
      this.#size += name.length + textOf(entry.value).length;
      checkLimit('fileBytes', this.#size, `${this.#file} with its aliases expanded`);
      group.entries.set(name, entry);
      this.#addVariables(name, entry, value !== pair.value);
    }
  }

  #group(isData: boolean): Group {
    const group = { entries: new Map<string, Entry>(), isData };
    this.#groups.push(group);
    return group;
  }

  /** A variable is an entry of its own, or a line of an embedded env file. */
  #addVariables(name: string, entry: Entry, isRepeated: boolean): void {
    const variable = settingOf(name);
    if (variable !== undefined) {
      const [file, line] = [this.#file, this.#lineAt(entry.key.range[0])];
      const value = bytesOf(entry).toString();
      this.#variables[variable.site].push({ name: variable.name, value, final: false, file, line });
    } else if (!isRepeated && !entry.isBase64 && IMAGE_VARIABLE.test(textOf(entry.value))) {
      const settings = settingsIn(textOf(entry.value), this.#file);
      const lineOf = this.#lines(entry);
      for (const site of ['core', 'hdfs'] as const)
        for (const each of settings[site]) this.#variables[site].push({ ...each, line: lineOf(each.line) });
    }
  }

  #content(entry: Entry, group: Group): Content {
    const sibling = (name: string): Content | undefined => {
      const other = group.entries.get(name);
      return other && this.#content(other, group);
    };
    const content = this.#contents.get(entry) ?? { bytes: bytesOf(entry), lineOf: this.#lines(entry), sibling };
    this.#contents.set(entry, content);
    return content;
  }

  #lines({ value, isBase64 }: Entry): LineMap {
    const line = this.#lineAt(value.range[0]);
    return isBase64 || typeof value.value !== 'string' ? () => line : scalarLines(value, this.#source, line);
  }

  #invalid(offset: number, problem: string): LabError {
    const [file, line] = [this.#file, this.#lineAt(offset)];
    return new LabError('BAD_CONFIG', `${file}: line ${line}: ${problem}`, {
      remedy: TEMPLATE.test(this.#source) ? FILL_IN : 'Fix the manifest at this line.',
      data: { file, line },
    });
  }
}

/** A number or a boolean stays as written. */
const textOf = ({ value, source }: Scalar.Parsed): string => (typeof value === 'string' ? value : source);

const bytesOf = ({ value, isBase64 }: Entry): Buffer => Buffer.from(textOf(value), isBase64 ? 'base64' : 'utf8');

/** Other programs use the same keys for settings, paths and checksums: `workers: auto`. */
function isFile(name: string, entry: Entry, { entries, isData }: Group): boolean {
  const text = entry.isBase64 ? bytesOf(entry).toString() : textOf(entry.value);
  if (/^\d*$/.test(text.trim())) return false;
  if (/\n|^\s*</.test(text)) return true;
  if (!isData) return false;
  return !WORKERS_FILES.includes(name) || /[\s,.]/.test(text) || SITE_FILES.some((site) => entries.has(site));
}
