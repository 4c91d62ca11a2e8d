/**
 * A Hadoop resource file (`*-site.xml`) as an ordered list of properties: both spellings of a property, `<final>`,
 * `<source>`, comments, CDATA, xi:include with fallback. What a later file does to an earlier one is load.ts's
 * business. Mirrors the parser of org.apache.hadoop.conf.Configuration.
 */
import { dirname, isAbsolute, join } from 'node:path';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { LabError, messageOf } from '../../base/errors.js';
import { withJavaException } from '../../base/java-exception.js';
import { checkLimit, LIMITS } from '../../base/limits.js';
import { originOf, SAME_LINE, type Files, type LineMap } from '../files.js';
import { firstStrayIn, strayThatBreaks } from '../stray-characters.js';
import { FILL_IN, TEMPLATE } from '../template.js';
import { textIn } from '../text-file.js';
import { javaTrim } from '../properties.js';
import { plainProperties } from './plain-xml.js';
import { woodstoxError } from './woodstox.js';
import { checkXmlLimits, positionOf } from './xml-limits.js';
import { xmlFault } from './xml-faults.js';

export interface Property {
  readonly name: string;
  /** Undefined where the file gives none: such a property changes nothing but may be final. */
  readonly value: string | undefined;
  /** The values before the last, if the property has several. */
  readonly dropped?: readonly string[];
  readonly final: boolean;
  /** Its last <source>: in a daemon's /conf page, the resource that set it, or "programmatically". */
  readonly resource?: string;
  /** The file it stands in (an included one, where it is included). */
  readonly file: string;
  /** Where its element begins, counted from 1. */
  readonly line: number;
}

/** One node as the parser gives it: one element name, its children, and its attributes beside them. */
type Node = Record<string, unknown>;

const TEXT = '#text';
const ATTRIBUTES = ':@';

/** What a top-level file and everything that it includes have used of the limits. */
interface Usage {
  readonly root: string;
  includes: number;
  size: number;
}

function addSize(usage: Usage, size: number): void {
  usage.size += size;
  checkLimit('fileBytes', usage.size, `${usage.root} with its includes and entities`);
}

function addInclude(usage: Usage): void {
  checkLimit('includes', ++usage.includes, usage.root);
}

/** What holds for one file while it is read. */
interface Reading {
  readonly files: Files;
  readonly file: string;
  /** Where relative includes are looked for first, as Hadoop finds them on its class path. */
  readonly confDir: string;
  readonly depth: number;
  readonly usage: Usage;
  readonly lineOf: (node: Node) => number;
}

/**
 * Properties in the order of the file. Throws LabError `CONFIG_MISSING` if there is no such file, `BAD_CONFIG` naming
 * file and line if it is no well-formed XML, has another root element than `configuration`, or includes what cannot be
 * read.
 */
export function readPropertyFile(files: Files, file: string, confDir = dirname(file)): Property[] {
  return parseProperties(readXmlText(files, file), file, confDir, files);
}

function readXmlText(files: Files, file: string): string {
  const remedy = 'Specify the directory that contains this file with --config or HADOOP_CONF_DIR.';
  const origin = originOf(files, file);
  return textIn(files.read(file, { remedy }), origin.file, origin.lineOf);
}

export function parseProperties(text: string, file: string, confDir: string, files: Files): Property[] {
  const out: Property[] = [];
  collectFile(text, { files, file, confDir, depth: 0, usage: { root: file, includes: 0, size: 0 } }, out);
  return out;
}

function collectFile(text: string, source: Omit<Reading, 'lineOf'>, out: Property[]): void {
  addSize(source.usage, text.length);
  const { file, lineOf: lineMap } = originOf(source.files, source.file);
  const bare = withoutMarkAndReturns(text);
  const plain = plainProperties(bare);
  if (plain !== undefined) {
    const lineAt = lineCounter(bare, lineMap);
    for (const { name, value, at } of plain)
      if (javaTrim(name) !== '')
        out.push({ name: javaTrim(name), value: value || undefined, final: false, file, line: lineAt(at) });
    return;
  }
  const onExpansion = (size: number): void => addSize(source.usage, size);
  const { nodes, lineOf } = parseXml(withEntityFiles(text, source), file, onExpansion, lineMap);
  collect(nodes, { ...source, file, lineOf }, out);
}

const withoutMarkAndReturns = (text: string): string => text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');

/** Throws LabError `BAD_CONFIG` if it is not well-formed, `TOO_LARGE`. `onExpansion` gets what entities add. */
export function parseXml(
  text: string,
  file: string,
  onExpansion?: (size: number) => void,
  lineMap = SAME_LINE,
): { readonly nodes: readonly Node[]; lineOf: Reading['lineOf'] } {
  const bare = withoutMarkAndReturns(text);
  if (bare.trim() === '') {
    const error = new LabError('BAD_CONFIG', `${file}: line ${lineMap(1)}: the file is empty`, {
      remedy: 'write at least <configuration></configuration>',
    });
    throw withJavaException(error, woodstoxError(bare)?.exception, ` (${file})`);
  }
  const expansion = checkXmlLimits(bare, file, lineMap);
  onExpansion?.(expansion);
  // The validator does not look inside the declaration, where blogs often have typographic quotation marks.
  const declared = firstStrayIn(/^<\?xml\s[^>]*>/.exec(bare)?.[0] ?? '');
  if (declared) throw badXml(file, lineMap(1), `the XML declaration contains ${declared.name}`, '', declared.remedy);
  const verdict = XMLValidator.validate(bare, { allowBooleanAttributes: false });
  if (verdict !== true) {
    const { openComment } = woodstoxError(bare) ?? {};
    if (openComment !== undefined)
      throw badXml(
        file,
        lineMap(...positionOf(bare, openComment)),
        'a comment is not closed',
        bare,
        'End it with -->.',
      );
    const stray = strayThatBreaks(bare, (plain) => XMLValidator.validate(plain) === true);
    const { problem, mend } = stray
      ? { problem: `the markup contains ${stray.name}`, mend: stray.remedy }
      : saidOf(verdict.err.msg);
    throw badXml(file, lineMap(verdict.err.line, verdict.err.col), problem, bare, mend);
  }
  const fault = xmlFault(bare);
  if (fault !== undefined) throw badXml(file, lineMap(...positionOf(bare, fault.at)), fault.what, bare);
  const parser = new XMLParser({
    preserveOrder: true,
    ignoreAttributes: false,
    attributeNamePrefix: '',
    trimValues: false,
    parseTagValue: false,
    parseAttributeValue: false,
    ignoreDeclaration: true,
    ignorePiTags: true,
    removeNSPrefix: true,
    // Also those by number.
    htmlEntities: true,
    captureMetaData: true,
    // checkXmlLimits has enforced our limits, with better messages; the parser's own must not be lower.
    maxNestedTags: LIMITS.nesting.max + 1,
    processEntities: {
      enabled: true,
      maxEntitySize: LIMITS.fileBytes.max,
      maxExpandedLength: LIMITS.fileBytes.max,
      maxEntityCount: LIMITS.fileBytes.max,
    },
  });
  const lineAt = lineCounter(bare, lineMap);
  try {
    return { nodes: parser.parse(bare) as Node[], lineOf: (node) => lineAt(startOf(node)) };
  } catch (error) {
    throw new LabError('BAD_CONFIG', `${file}: unsupported XML: ${messageOf(error)}`, {
      remedy: 'Use plain <property> elements with a <name> and a <value>.',
      data: { file },
      cause: error,
    });
  }
}

/** The parser's words for what people do most: properties without the element around them, a line of text above all. */
function saidOf(problem: string): { readonly problem: string; readonly mend?: string } {
  if (problem.startsWith('Multiple possible root nodes'))
    return { problem: 'multiple root elements: a single <configuration> must contain all properties' };
  const text = /^char '(.)' is not expected/.exec(problem)?.[1];
  if (text === '&') return { problem: 'an & that begins no entity such as &amp;', mend: 'write &amp; for & in a text' };
  if (/^Invalid space after '<'|is an invalid name/.test(problem))
    return { problem: 'a < that begins no element', mend: 'write &lt; for < in a text' };
  return { problem: text === undefined ? problem : `text that is in no element, beginning with "${text}"` };
}

function badXml(file: string, line: number, problem: string, text = '', mend = 'Fix the XML at this line.'): LabError {
  const error = new LabError('BAD_CONFIG', `${file}: line ${line}: ${problem}`, {
    remedy: TEMPLATE.test(text) ? FILL_IN : mend,
    data: { file, line },
  });
  return withJavaException(error, text === '' ? undefined : woodstoxError(text)?.exception, ` (${file}: line ${line})`);
}

/** Files that entities stand for (`<!ENTITY name SYSTEM "file">`), put in where those are named. */
function withEntityFiles(text: string, { files, file, confDir, usage }: Omit<Reading, 'lineOf'>): string {
  let whole = text;
  for (const [declaration, name, , href] of text.matchAll(/<!ENTITY\s+([^\s%]+)\s+SYSTEM\s+(["'])(.*?)\2\s*>/g)) {
    addInclude(usage);
    const found = placesOf(href!, file, confDir).find(files.has);
    if (found === undefined) {
      const origin = originOf(files, file);
      const line = origin.lineOf(...positionOf(text, text.indexOf(declaration)));
      throw badXml(origin.file, line, `the entity ${name} refers to ${href}, which does not exist`);
    }
    const content = readXmlText(files, found);
    whole = whole.replace(declaration, '').replaceAll(`&${name};`, () => {
      addSize(usage, content.length);
      return content;
    });
  }
  return whole;
}

const startOf = (node: Node): number | undefined =>
  (node[XMLParser.getMetaDataSymbol() as never] as { startIndex?: number } | undefined)?.startIndex;

/** Elements are asked for in the order of the file, so that each line end is counted once. */
function lineCounter(text: string, lineMap: LineMap): (start?: number) => number {
  let at = 0;
  let line = 1;
  let lineStart = 0;
  return (start = at) => {
    at = Math.max(at, start);
    for (let end = text.indexOf('\n', lineStart); end >= 0 && end < at; end = text.indexOf('\n', lineStart))
      [line, lineStart] = [line + 1, end + 1];
    return lineMap(line, at - lineStart + 1);
  };
}

export function elementName(node: Node): string | undefined {
  return Object.keys(node).find((key) => key !== ATTRIBUTES && key !== TEXT);
}

export function childrenOf(node: Node): Node[] {
  const name = elementName(node);
  return name === undefined ? [] : (node[name] as Node[]);
}

export function attributesOf(node: Node): Record<string, string> {
  return (node[ATTRIBUTES] as Record<string, string> | undefined) ?? {};
}

export function textOf(node: Node): string {
  return childrenOf(node)
    .map((child) => (child[TEXT] as string | undefined) ?? '')
    .join('');
}

function collect(nodes: readonly Node[], reading: Reading, out: Property[]): void {
  for (const node of nodes) {
    const name = elementName(node);
    if (name === 'property') {
      const property = propertyOf(node, reading);
      if (property !== undefined) out.push(property);
    } else if (name === 'include') {
      include(node, reading, out);
    } else {
      // Hadoop looks at no other element's name, not even at that of the outermost.
      collect(childrenOf(node), reading, out);
    }
  }
}

function propertyOf(node: Node, { file, lineOf }: Reading): Property | undefined {
  const line = lineOf(node);
  const attributes = attributesOf(node);
  let name = attributes['name'];
  let value = attributes['value'];
  const dropped: string[] = [];
  let resource: string | undefined;
  let final = attributes['final'] === 'true';
  for (const child of childrenOf(node)) {
    const text = textOf(child);
    switch (elementName(child)) {
      case 'name':
        if (text.length > 0) name = javaTrim(text);
        break;
      // An empty element sets nothing, as in Hadoop.
      case 'value':
        if (text.length === 0) break;
        if (value !== undefined) dropped.push(value);
        value = text;
        break;
      case 'final':
        final = text === 'true';
        break;
      case 'source':
        resource = text.trim();
        break;
      default:
        break; // <description> and <tag> say nothing about the value
    }
  }
  if (name === undefined || name === '') return undefined;
  return { name, value, final, file, line, ...(dropped.length > 0 && { dropped }), ...(resource && { resource }) };
}

function include(node: Node, reading: Reading, out: Property[]): void {
  const href = attributesOf(node)['href'];
  if (href === undefined) return;
  const { files, file, confDir, depth, usage } = reading;
  addInclude(usage);
  const tried = placesOf(href, file, confDir);
  const found = tried.find(files.has);
  if (found !== undefined) {
    checkLimit('includeDepth', depth + 1, `${file}: line ${reading.lineOf(node)}: the include of ${found}`);
    collectFile(readXmlText(files, found), { files, file: found, confDir, depth: depth + 1, usage }, out);
    return;
  }
  const fallback = childrenOf(node).find((child) => elementName(child) === 'fallback');
  if (fallback === undefined) {
    const where = `${file}: line ${reading.lineOf(node)}`;
    const what = tried[0] === undefined ? `${href}, and only files are included` : `${tried[0]}, which does not exist`;
    throw new LabError('BAD_CONFIG', `${where}: includes ${what}, and gives no <xi:fallback>`, {
      remedy: 'create the included file, or add an <xi:fallback/> to the xi:include',
      data: { file, line: reading.lineOf(node) },
    });
  }
  collect(childrenOf(fallback), reading, out);
}

/** Returns the text unchanged if a `%` in it does not start a valid escape. */
function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Where an include may be: below the configuration directory, else beside the file that includes it. */
function placesOf(href: string, file: string, confDir: string): string[] {
  if (/^(?!file:)[a-z][a-z0-9+.-]+:/i.test(href)) return [];
  const path = href.startsWith('file:') ? percentDecoded(href.replace(/^file:(\/\/)?/, '')) : href;
  return isAbsolute(path) ? [path] : [join(confDir, path), join(dirname(file), path)];
}
