/** Streams the entries of a JSON document, such as the response of a collector's search API. */
import { JSONParser, type ParsedElementInfo, TokenType } from '@streamparser/json';
import type { Chunks } from '../encoding.js';
import { LOG_LIMITS, sizeText } from '../limits.js';
import { EntryFinder, type EntrySink } from './entry.js';

const NEWLINE = 10;
/** What is not an entry stays in memory until the next entry. */
const MAX_GAP_BYTES = 4 * LOG_LIMITS.lineBytes;

type JsonObject = Readonly<Record<string, unknown>>;

/** An entry is an array element or a top-level value that has a message. */
export async function readJsonDocument(chunks: Chunks, sink: EntrySink): Promise<number> {
  const finder = new EntryFinder();
  const parser = new JSONParser({ separator: '' });
  /** The line on which the value at each depth began. */
  const starts: number[] = [];
  let line = 1;
  let depth = 0;
  let entryDepth = -1;
  let gapBytes = 0;
  parser.onToken = ({ token }): void => {
    if (token === TokenType.LEFT_BRACE || token === TokenType.LEFT_BRACKET) starts[depth++] = line;
    else if (token === TokenType.RIGHT_BRACE || token === TokenType.RIGHT_BRACKET) depth--;
  };
  parser.onValue = ({ value, parent, stack }: ParsedElementInfo): void => {
    if (typeof value !== 'object' || (parent !== undefined && !Array.isArray(parent))) return;
    if (value === null || ('field' in value && 'value' in value)) return;
    const entry = finder.find(Array.isArray(value) ? fieldsOfRow(value, stack.at(-1)?.value as JsonObject) : value);
    if (entry !== undefined) {
      sink.add(entry, starts[stack.length] ?? line);
      entryDepth = stack.length;
      gapBytes = 0;
    }
    if (parent !== undefined && stack.length <= entryDepth) parent.length = 0;
  };
  let isFirst = true;
  for await (const whole of chunks) {
    const chunk = isFirst && whole.toString('hex', 0, 3) === 'efbbbf' ? whole.subarray(3) : whole;
    isFirst = false;
    gapBytes += chunk.length;
    for (let start = 0; start < chunk.length;) {
      const end = chunk.indexOf(NEWLINE, start) + 1;
      const part = chunk.subarray(start, end || undefined);
      // A Markdown fence or a comment can surround the document.
      if (depth > 0 || !/^[`#/]/.test(part.toString('latin1', 0, 1))) parser.write(part);
      if (end > 0) line++;
      start = end || chunk.length;
    }
    if (gapBytes > MAX_GAP_BYTES) throw new Error(`${sizeText(MAX_GAP_BYTES)} of JSON without a log message`);
  }
  if (depth > 0) throw new Error('the JSON document is incomplete');
  return line;
}

/** Loki has `[time, line]`, CloudWatch a list of `{ field, value }`, and Splunk and SQL APIs a list of columns. */
function fieldsOfRow(row: readonly unknown[], owner: JsonObject | undefined): JsonObject | undefined {
  if (owner?.stream !== undefined) return { timestamp: row[0], line: row[1], labels: owner.stream };
  const columns = owner?.fields ?? owner?.columns ?? owner?.schema;
  if (Array.isArray(columns))
    return Object.fromEntries(columns.map((column, index) => [column?.name ?? column, row[index]]));
  return Object.fromEntries((row as readonly (JsonObject | null)[]).map((cell) => [cell?.field, cell?.value]));
}
