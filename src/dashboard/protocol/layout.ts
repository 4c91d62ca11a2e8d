/** The building blocks of the protocol views: headings, notes, tables, bars and detail pages. */
import { cell, fit as fitTo, lineWidth, span, wrap, type Line, type Span, type Style } from '../text.js';
import type { ViewRow } from '../views/view.js';

const BLANK: ViewRow = { line: [] };

/** Stands for a value that is unknown or does not apply. */
const NONE: Span = span('-', 'dim');

/** Joins the sections that are not empty with blank rows. */
export function sections(...parts: readonly (readonly ViewRow[])[]): readonly ViewRow[] {
  return parts.filter((rows) => rows.length > 0).flatMap((rows, index) => (index === 0 ? rows : [BLANK, ...rows]));
}

/** A section's title and summary. Summary items that do not fit are left out, starting with the last. */
export function heading(width: number, title: string, ...summary: readonly (Span | undefined)[]): ViewRow {
  let line: Line = [span(title, 'strong')];
  for (const item of summary.filter((each) => each !== undefined)) {
    const longer = [...line, span(line.length === 1 ? '  ' : ' · ', 'dim'), item];
    if (line.length > 1 && lineWidth(longer) > width) break;
    line = longer;
  }
  const rest = width - lineWidth(line) - 1;
  return { line: rest > 1 ? [...line, span(` ${'─'.repeat(rest)}`, 'dim')] : line };
}

/** The content of the overview's regions and the titles of its separators begin in this column. */
export const INDENT = 2;

export const indented = (line: Line): Line => [span(' '.repeat(INDENT)), ...line];

/** A separator of exactly `width` columns with text at both ends. The left text gives way. */
export function rule(left: Line, right: Line, width: number): Line {
  const end = lineWidth(right) === 0 ? [] : [span(' '), ...right];
  const start = cut([span('─ ', 'dim'), ...left], width - lineWidth(end) - 3);
  return [...start, span(` ${'─'.repeat(Math.max(width - lineWidth([...start, ...end]) - 1, 0))}`, 'dim'), ...end];
}

/** A sentence, wrapped to the width. */
export function note(width: number, text: string, style: Style = 'dim'): readonly ViewRow[] {
  return wrap([span(text, style)], width).map((line) => ({ line }));
}

export type Content = string | bigint | number | Span | Line | undefined;

export interface Column<Item> {
  readonly title: string;
  readonly value: (item: Item) => Content;
  readonly align?: 'right';
  /** If the table is too wide, columns are dropped in descending order of this. Columns without it always stay. */
  readonly optional?: number;
  /** For a last column of free text: the width below which it counts as too wide. */
  readonly minWidth?: number;
}

function lineOf(content: Content): Line {
  if (content === undefined) return [NONE];
  if (typeof content !== 'object') return [span(String(content))];
  return 'text' in content ? [content] : content;
}

/** Cuts a line that is too long, and leaves a shorter one unpadded. */
export const cut = (line: Line, width: number): Line => (lineWidth(line) > width ? fitTo(line, width) : line);

const GAP = 2;

/** A header row and one row per item. Columns are as wide as their content. */
export function table<Item>(
  width: number,
  columns: readonly Column<Item>[],
  items: readonly Item[],
  rowOf: (item: Item) => Omit<ViewRow, 'line'> = () => ({}),
): readonly ViewRow[] {
  let shown = columns.map((column) => {
    const cells = [[span(column.title, 'dim')], ...items.map((item) => lineOf(column.value(item)))];
    return { ...column, cells, width: Math.max(...cells.map(lineWidth)) };
  });
  const needed = (): number =>
    shown.reduce((sum, column) => sum + Math.min(column.width, column.minWidth ?? Infinity) + GAP, -GAP);
  while (needed() > width) {
    const rank = Math.max(...shown.map(({ optional = 0 }) => optional));
    if (rank === 0) break;
    shown = shown.filter(({ optional }) => optional !== rank);
  }
  const lineAt = (row: number): Line =>
    shown.flatMap(({ cells, width: columnWidth, align }, index) => {
      const content = cells[row] ?? [];
      const padding = span(' '.repeat(columnWidth - lineWidth(content)));
      const isLast = index === shown.length - 1;
      const padded = align === 'right' ? [padding, ...content] : isLast ? content : [...content, padding];
      return isLast ? padded : [...padded, span(' '.repeat(GAP))];
    });
  return [
    { line: cut(lineAt(0), width) },
    ...items.map((item, index) => ({ ...rowOf(item), line: cut(lineAt(index + 1), width) })),
  ];
}

/** A gauge of `width` columns that is filled to `share`, from 0 to 1. */
export function bar(share: number, width: number, style: Style): Line {
  const filled = Math.round(Math.min(1, Math.max(0, share)) * width);
  return [span('█'.repeat(filled), style), span('░'.repeat(width - filled), 'dim')];
}

/** A label, its value, and what it means. A field without a value is left out. */
export type Field = readonly [label: string, value: string | bigint | number | undefined, meaning?: string];

/** A detail page: a title, aligned fields, and paragraphs that explain them. */
export function detailPage(
  width: number,
  title: string,
  fields: readonly Field[],
  ...paragraphs: readonly string[]
): readonly Line[] {
  const known = fields.filter(([, value]) => value !== undefined);
  const labelWidth = Math.max(0, ...known.map(([label]) => label.length)) + GAP;
  const lines = known.flatMap(([label, value, meaning]) => {
    const texts = String(value).split('\n');
    const parts = texts.map((text, index): Line => {
      const isExplained = meaning !== undefined && index === texts.length - 1;
      return isExplained ? [span(text), span(`  ${meaning}`, 'dim')] : [span(text)];
    });
    return parts
      .flatMap((part) => wrap(part, width - labelWidth))
      .map((line, index): Line => [cell(index === 0 ? label : '', labelWidth, 'dim'), ...line]);
  });
  const prose = paragraphs.flatMap((text) => [[], ...wrap([span(text)], Math.min(width, 100))]);
  return [...wrap([span(title, 'strong')], width), [], ...lines, ...prose];
}

/** Two panes of `height` lines with a rule between them. The right one starts at `column`. */
export const sideBySide = (
  left: readonly Line[],
  right: readonly Line[],
  column: number,
  height: number,
): readonly Line[] =>
  Array.from({ length: height }, (_, row) => [
    ...fitTo(left[row] ?? [], column - 3),
    span(' │ ', 'dim'),
    ...(right[row] ?? []),
  ]);

/** Replaces the sections that polling cannot fill. */
export const notPolled = (width: number, what: string): readonly ViewRow[] =>
  note(width, `${what} are not read from a real cluster. halab explain analyzes its logs.`);
