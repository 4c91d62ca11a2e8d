/**
 * A table in columns as Hadoop's tools print it: each as wide as its longest cell and one more, texts wrapped where the
 * whole would be wider than a terminal. Mirrors org.apache.hadoop.tools.TableListing.
 */
export interface TableColumn {
  readonly title?: string;
  readonly right?: true;
  /** Its cells may take several lines. */
  readonly wraps?: true;
}

export interface TableOptions {
  readonly headers?: boolean;
  readonly width?: number;
}

/** Below this no column is made narrower. */
const NARROWEST = 10;

/** Each row ends with a line end. */
export function tableListing(
  columns: readonly TableColumn[],
  rows: readonly (readonly string[])[],
  { headers = true, width: most = Infinity }: TableOptions = {},
): string {
  const titles = columns.map(({ title = '' }) => title);
  const widths = columns.map((_, at) => Math.max(...[titles, ...rows].map((row) => row[at]!.length + 1)));
  let width = (columns.length - 1) * 2 + widths.reduce((sum, each) => sum + each, 0);
  while (width > most) {
    const at = columns.findIndex((column, index) => column.wraps === true && widths[index]! > NARROWEST);
    if (at < 0) break;
    widths[at]! -= 1;
    width -= 1;
  }
  return [...(headers ? [titles] : []), ...rows]
    .map((row) => {
      const cells = columns.map(({ wraps }, at) =>
        wraps === true ? wrapped(row[at]!, widths[at]!).split('\n') : [row[at]!],
      );
      const lines = Array.from({ length: Math.max(...cells.map((cell) => cell.length)) }, (_, line) =>
        columns
          .map(({ right }, at) => {
            const text = cells[at]![line] ?? '';
            return right === true && line < cells[at]!.length ? text.padStart(widths[at]!) : text.padEnd(widths[at]!);
          })
          .join(' '),
      );
      return `${lines.join('\n')}\n`;
    })
    .join('');
}

/** At blanks, if there are any; of those at a break one is lost. Mirrors StringUtils.wrap. */
export function wrapped(text: string, width: number): string {
  const lines: string[] = [];
  let at = 0;
  while (text.length - at > width) {
    if (text[at] === ' ') {
      at++;
      continue;
    }
    const blank = text.lastIndexOf(' ', width + at);
    const end = blank >= at ? blank : width + at;
    lines.push(text.slice(at, end));
    at = blank >= at ? blank + 1 : end;
  }
  return [...lines, text.slice(at)].join('\n');
}
