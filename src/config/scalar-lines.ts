/** Maps positions in the value of a YAML scalar to lines of the YAML file, whatever the scalar's style. */
import { CST, type Scalar } from 'yaml';
import type { LineMap } from './files.js';

/** Indentation, folding and chomping change only white space, so the other characters identify a position. */
const VISIBLE = /[^ \t\r\n\ufeff]/g;

/** `source` is the text that `scalar` was parsed from, and `firstLine` the line on which the scalar starts. */
export function scalarLines(scalar: Scalar.Parsed, source: string, firstLine: number): LineMap {
  const value = String(scalar.value);
  const visible = new RegExp(VISIBLE);
  /** The source lines that contribute to the value, and the offset in the value at which each one's part ends. */
  const parts: { readonly line: number; readonly end: number }[] = [];
  for (const [index, part] of decodedLines(scalar, source).entries()) {
    const count = part.match(VISIBLE)?.length ?? 0;
    for (let seen = 0; seen < count; seen++) visible.test(value);
    if (count > 0) parts.push({ line: firstLine + index, end: visible.lastIndex });
  }
  const starts = [0, ...Array.from(value.matchAll(/\r\n?|\n/g), (found) => found.index + found[0].length)];
  return (line, column = 1) => {
    const offset = Math.min((starts[line - 1] ?? value.length) + column - 1, (starts[line] ?? Infinity) - 1);
    let [low, high] = [0, parts.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((parts[middle]?.end ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return parts[low]?.line ?? firstLine;
  };
}

/** Each source line of the scalar, without the header or the quotes, and with its escapes decoded. */
function decodedLines({ type, range }: Scalar.Parsed, source: string): readonly string[] {
  const written = source.slice(range[0], range[1]);
  if (type === 'PLAIN') return written.split('\n');
  if (type === 'BLOCK_LITERAL' || type === 'BLOCK_FOLDED') return ['', ...written.split('\n').slice(1)];
  const quote = written.charAt(0);
  const token = {
    type: quote === '"' ? 'double-quoted-scalar' : 'single-quoted-scalar',
    offset: 0,
    indent: 0,
  } as const;
  return written
    .slice(1, -1)
    .split('\n')
    .map((line) => CST.resolveAsScalar({ ...token, source: `${quote}${line}\n${quote}` }).value);
}
