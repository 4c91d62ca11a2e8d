/** Parses user-written YAML within the input limits. Topology files, drill files and fault lists share it. */
import { Composer, isAlias, isMap, isNode, isScalar, isSeq, Lexer, LineCounter, Parser } from 'yaml';
import type { CST, Document, Node, Scalar } from 'yaml';
import { assert, hasCode, LabError } from '../base/errors.js';
import { checkLimit, limitError, LIMITS } from '../base/limits.js';

export interface ParsedYaml {
  /** Every alias has been replaced by the node that it refers to. */
  readonly document: Document;
  readonly lines: LineCounter;
}

/** Builds the caller's error for a syntax problem. */
export type YamlErrorFactory = (line: number, problem: string, remedy: string) => LabError;

/**
 * Options for every YAML document that halab writes. Strings such as `yes`, `on` and `1_000` are quoted, because
 * YAML 1.1 readers, Kubernetes among them, would take them for booleans or numbers.
 */
export const YAML_OUTPUT = { compat: 'yaml-1.1', aliasDuplicateObjects: false, lineWidth: 0 } as const;

const NO_BREAK_SPACE = /[\u00a0\u2007\u202f]/g;

/**
 * Parses `text` and returns what `read` makes of it. Throws what `invalid` builds, what `read` throws, and LabError
 * `TOO_LARGE`.
 *
 * Text pasted from a web page has no-break spaces where YAML needs spaces. They are also valid inside a string, so
 * they are replaced only if the text is invalid as written.
 */
export function readYaml<T>(text: string, file: string, invalid: YamlErrorFactory, read: (yaml: ParsedYaml) => T): T {
  checkLimit('yamlBytes', text.length, file);
  const source = text
    .replace(/\r\n?/g, '\n')
    .replace(/[ \u00a0\u2007\u202f]+/g, (spaces, at: number, whole: string) =>
      (whole[at + spaces.length] ?? '\n') === '\n' ? spaces.replace(NO_BREAK_SPACE, ' ') : spaces,
    );
  try {
    return read(parse(source, file, invalid));
  } catch (error) {
    const spaced = source.replace(NO_BREAK_SPACE, ' ');
    if (spaced === source || !(error instanceof LabError) || hasCode(error, 'TOO_LARGE')) throw error;
    return read(parse(spaced, file, invalid));
  }
}

/** The text of a scalar. Digits stay as written: YAML would turn 022 into 22 and round 9223372036854775807. */
export function scalarText({ value, source }: Scalar): string {
  return typeof value === 'number' && source !== undefined && /^-?\d+$/.test(source) ? source : String(value);
}

function parse(source: string, file: string, invalid: YamlErrorFactory): ParsedYaml {
  if (source.trimStart().startsWith('```'))
    throw invalid(1, 'the file starts with a Markdown code fence', 'Remove the lines that start with ```.');
  const lines = new LineCounter();
  // The library's check for duplicate keys takes quadratic time; resolveAliases does it instead.
  const composer = new Composer({ uniqueKeys: false });
  const documents = composer.compose(tokens(source, file, lines), true, source.length);
  const lineAt = (offset: number): number => lines.linePos(offset).line;
  let document: Document | undefined;
  for (const next of documents) {
    const [error] = next.errors;
    if (error !== undefined) throw invalid(lineAt(error.pos[0]), error.message, 'Fix the YAML at this line.');
    if (document === undefined) document = next;
    else if (!isScalar(next.contents) || next.contents.value !== null)
      throw invalid(lineAt(next.range[0]), 'a second YAML document starts here', 'Put each document in its own file.');
  }
  assert(document !== undefined, 'the composer yields a document even for empty input');
  resolveAliases(document, file, (node) => lineAt(node.range?.[0] ?? 0), invalid);
  return { document, lines };
}

/**
 * Composes one document of a larger file, in which it starts at `firstLine`. Its aliases and syntax errors are left to
 * the caller. Throws LabError `TOO_LARGE` for excessive nesting.
 */
export function composeYaml(
  source: string,
  file: string,
  firstLine: number,
): { readonly document: Document; lineAt(offset: number): number } {
  const lines = new LineCounter();
  const composer = new Composer({ uniqueKeys: false });
  const [document] = composer.compose(tokens(source, file, lines, firstLine), true, source.length);
  assert(document !== undefined, 'the composer yields a document even for empty input');
  return { document, lineAt: (offset) => firstLine - 1 + lines.linePos(offset).line };
}

/** Stops at excessive nesting before the recursive composer sees it. */
function* tokens(source: string, file: string, lines: LineCounter, firstLine = 1): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(source)) {
    for (const token of parser.next(lexeme)) {
      yield token;
      // Only the first syntax error is reported.
      if (token.type === 'error') return;
    }
    // The stack also holds the document and the current scalar.
    if (parser.stack.length - 2 > LIMITS.nesting.max)
      throw limitError('nesting', `${file}: line ${firstLine - 1 + lines.linePos(parser.offset).line}`);
  }
  yield* parser.end();
}

/** A node with its size and depth after alias expansion. */
interface Measured {
  readonly node: unknown;
  readonly size: number;
  readonly depth: number;
}

/** Replaces aliases by their targets, rejects duplicate keys and enforces the limits on the expanded document. */
function resolveAliases(
  document: Document,
  file: string,
  lineOf: (node: Node) => number,
  invalid: YamlErrorFactory,
): void {
  /** The value is undefined while the anchored node is still being visited. */
  const anchors = new Map<string, Measured | undefined>();
  const visit = (node: unknown): Measured => {
    if (!isNode(node)) return { node, size: 0, depth: 0 };
    if (isAlias(node)) {
      const target = anchors.get(node.source);
      if (target !== undefined) return target;
      throw anchors.has(node.source)
        ? invalid(lineOf(node), `the alias *${node.source} is inside its own anchor`, 'Remove the alias.')
        : invalid(
            lineOf(node),
            `the alias *${node.source} has no anchor`,
            `Define &${node.source} above it, or quote the text.`,
          );
    }
    if (node.anchor !== undefined) anchors.set(node.anchor, undefined);
    let size = 1 + (isScalar(node) ? scalarText(node).length : 0);
    let depth = 0;
    const child = (each: unknown): unknown => {
      const found = visit(each);
      size += found.size;
      depth = Math.max(depth, found.depth + 1);
      const where = (): string => `${file}: line ${lineOf(isNode(each) ? each : node)}`;
      if (size > LIMITS.expandedYamlBytes.max) throw limitError('expandedYamlBytes', where());
      if (depth > LIMITS.nesting.max) throw limitError('nesting', where());
      return found.node;
    };
    if (isSeq(node)) node.items = node.items.map(child);
    else if (isMap(node)) {
      const keys = new Set<string>();
      for (const pair of node.items) {
        pair.key = child(pair.key);
        pair.value = child(pair.value);
        if (!isScalar(pair.key)) continue;
        const key = scalarText(pair.key);
        if (keys.has(key)) throw invalid(lineOf(pair.key), `duplicate key ${key}`, 'Remove one of the two.');
        keys.add(key);
      }
    }
    const measured = { node, size, depth };
    if (node.anchor !== undefined) anchors.set(node.anchor, measured);
    return measured;
  };
  visit(document.contents);
}
