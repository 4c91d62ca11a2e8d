/**
 * Styled text: what a frame is made of. A painter (blessed), the SVG and the plain lines each turn it into their own
 * form, so that a screen is tested as text.
 */
import { printableLine } from '../base/printable.js';
import { unicodeWidth } from '../base/unicode-text.js';

/** A closed set of meanings; painters choose the colours. */
export const STYLES = ['plain', 'dim', 'strong', 'good', 'wait', 'bad', 'mark', 'key', 'selected'] as const;
export type Style = (typeof STYLES)[number];

/** What a mouse click on a span does: press a key, or select a row or role. */
export type Hit = { readonly key: string } | { readonly select: string };

export interface Span {
  readonly text: string;
  readonly style: Style;
  readonly hit?: Hit;
}

export type Line = readonly Span[];

/** Text for one row of a screen: line ends and tabs become spaces, other control characters are escaped. */
export const rowText = (text: string): string =>
  NARROW.test(text) ? text : printableLine(text.replace(/(\r?\n|\t)[ \t]*/g, ' '));

export function span(text: string, style: Style = 'plain'): Span {
  return { text: rowText(text), style };
}

/** The characters without their styles. */
export function plainText(line: Line): string {
  return line.map(({ text }) => text).join('');
}

/** ASCII and the dashboard's own glyphs: one column per code unit, so that most text needs no segmentation. */
const NARROW = /^[ -~·×±–—‘’“”…›←-↔\u2500-\u25cf✓✕]*$/;

/** Common Chinese characters and punctuation: two columns per code unit. */
const WIDE = /[\u3001-\u3011\u4e00-\u9fff\uff01-\uff5e]/g;

/** Whether the text can be measured and split without Unicode's tables. */
export const hasKnownWidth = (text: string): boolean => NARROW.test(text.replace(WIDE, ''));

let segmenter: Intl.Segmenter | undefined;

export function graphemesOf(text: string): readonly string[] {
  if (hasKnownWidth(text)) return [...text];
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** The number of terminal columns. */
export function textWidth(text: string): number {
  if (NARROW.test(text)) return text.length;
  const columns = text.replace(WIDE, '  ');
  return NARROW.test(columns) ? columns.length : unicodeWidth(text);
}

export function lineWidth(line: Line): number {
  return line.reduce((sum, { text }) => sum + textWidth(text), 0);
}

/** The longest beginning of `text` that fits into `width` columns. */
function head(text: string, width: number): string {
  if (NARROW.test(text)) return text.slice(0, Math.max(width, 0));
  let kept = '';
  let left = width;
  for (const grapheme of graphemesOf(text)) {
    left -= textWidth(grapheme);
    if (left < 0) break;
    kept += grapheme;
  }
  return kept;
}

/** Exactly `width` columns: cut with an ellipsis, or filled with blanks. */
export function fit(line: Line, width: number): Line {
  const isCut = lineWidth(line) > width;
  const out: Span[] = [];
  let left = width;
  for (const part of line) {
    const isLast = isCut && textWidth(part.text) >= left;
    const text = !isLast ? part.text : left > 0 ? `${head(part.text, left - 1)}…` : '';
    if (text !== '') out.push(isLast ? { ...part, text } : part);
    left -= textWidth(text);
    if (isLast) break;
  }
  if (left > 0) out.push(span(' '.repeat(left)));
  return out;
}

/** One cell of a table, cut or filled to its width; numbers align right. */
export function cell(text: string, width: number, style: Style = 'plain', align: 'left' | 'right' = 'left'): Span {
  const shown = rowText(text);
  const blanks = width - textWidth(shown);
  if (blanks < 0) return span(plainText(fit([span(shown)], width)), style);
  return span(align === 'left' ? shown + ' '.repeat(blanks) : ' '.repeat(blanks) + shown, style);
}

/** Breaks a line at blanks into lines of at most `width` columns. A word that is longer than that is split. */
export function wrap(line: Line, width: number): readonly Line[] {
  if (lineWidth(line) <= width || width < 2) return [line];
  const lines: Line[] = [];
  let current: Span[] = [];
  let used = 0;
  const endLine = (): void => {
    lines.push(current.at(-1)?.text.trim() === '' ? current.slice(0, -1) : current);
    [current, used] = [[], 0];
  };
  for (const part of line)
    for (let word of part.text.match(/ +|[^ ]+/g) ?? []) {
      if (used > 0 && used + textWidth(word) > width) endLine();
      if (used === 0 && lines.length > 0 && word.startsWith(' ')) continue;
      while (textWidth(word) > width) {
        const text = head(word, width) || word;
        lines.push([{ ...part, text }]);
        word = word.slice(text.length);
      }
      current.push({ ...part, text: word });
      used += textWidth(word);
    }
  if (used > 0) endLine();
  return lines;
}

/** Both ends of a line. The left part gives way to the right part. */
export const spread = (left: Line, right: Line, width: number): Line => [
  ...fit(left, Math.max(width - lineWidth(right), 0)),
  ...right,
];

/** What a click on this cell does. Both numbers count from 0. */
export function hitAt(frame: readonly Line[], column: number, row: number): Hit | undefined {
  let end = 0;
  return frame[row]?.find(({ text }) => {
    end += textWidth(text);
    return end > column;
  })?.hit;
}

export interface KeyHint {
  readonly key: string;
  readonly label: string;
  readonly word: string;
}

/** A footer of clickable hints. Those that do not fit are dropped from the end, but the last one always stays. */
export function keyHints(hints: readonly KeyHint[], width: number): Line {
  const parts = hints.map(({ key, label, word }) => [
    span('  '),
    ...[span(label, 'key'), span(` ${word}`, 'dim')].map((part) => ({ ...part, hit: { key } })),
  ]);
  while (parts.length > 1 && lineWidth(parts.flat().slice(1)) > width) parts.splice(-2, 1);
  return parts.flat().slice(1);
}
