/** The Logs view: one role's log, or all logs merged in time order. */
import type { LogLevel, LogLine } from '../../cluster/process/logs.js';
import { clockText } from '../protocol/format.js';
import { indented, INDENT, note } from '../protocol/layout.js';
import type { ViewInput } from '../protocol/view-input.js';
import { cell, lineWidth, span, wrap, type Line, type Style } from '../text.js';
import type { ViewRow } from './view.js';

export interface LogFilter {
  /** Undefined for all roles. */
  readonly role: string | undefined;
  /** The lowest level that is shown. */
  readonly level: LogLevel;
}

const RANKS: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };
const STYLES: Readonly<Record<LogLevel, Style>> = { debug: 'dim', info: 'plain', warn: 'wait', error: 'bad' };

/** Rows are not cut, so that the text filter sees the whole message. */
export function logsView({ logs, width, inspection }: ViewInput, filter: LogFilter): readonly ViewRow[] {
  const lines = logs.filter(
    ({ role, level }) => (filter.role === undefined || role === filter.role) && RANKS[level] >= RANKS[filter.level],
  );
  if (lines.length === 0) {
    const whose = filter.role === undefined ? '' : ` from ${filter.role}`;
    const limit = inspection === undefined ? ' A recording keeps only warnings and errors.' : '';
    return note(width, `No log lines${whose} at level ${filter.level.toUpperCase()} or above.${limit}`);
  }
  const roleWidth = lines.reduce((widest, { role }) => Math.max(widest, role.length), 0) + 1;
  const repeats = new Map<string, number>();
  return lines.map((line) => {
    const { role, wallMs, level, text, continued } = line;
    const stamp = `${role} ${wallMs}`;
    const repeat = repeats.get(stamp) ?? 0;
    repeats.set(stamp, repeat + 1);
    const time = `${clockText(wallMs).slice(0, width < 70 ? 8 : 12)} `;
    const prefix = [
      span(continued ? ' '.repeat(time.length) : time, 'dim'),
      cell(role, roleWidth, continued ? 'dim' : 'mark'),
      continued ? cell('│', 6, 'dim') : cell(level.toUpperCase(), 6, level === 'info' ? 'dim' : STYLES[level]),
    ];
    return {
      id: `${stamp} ${repeat}`,
      line: [...prefix, span(text, STYLES[level])],
      wrapped: (columns: number) => wrappedRow(prefix, line, columns),
      details: () => recordOf(lines, line, width),
    };
  });
}

/** A message that would get fewer columns beside its prefix goes below it. */
const LEAST_MESSAGE_WIDTH = 30;

/** Every frame needs the height of thousands of lines. */
const wrappedMessages = new WeakMap<LogLine, { readonly width: number; readonly lines: readonly Line[] }>();

function wrappedMessage(line: LogLine, width: number): readonly Line[] {
  const known = wrappedMessages.get(line);
  if (known?.width === width) return known.lines;
  const lines = wrap([span(line.text, STYLES[line.level])], width);
  wrappedMessages.set(line, { width, lines });
  return lines;
}

function wrappedRow(prefix: Line, line: LogLine, width: number): readonly Line[] {
  const indent = lineWidth(prefix);
  if (width - indent < LEAST_MESSAGE_WIDTH) return [prefix, ...wrappedMessage(line, width - INDENT).map(indented)];
  const [first = [], ...rest] = wrappedMessage(line, width - indent);
  const margin = span(' '.repeat(indent));
  return [[...prefix, ...first], ...rest.map((part) => [margin, ...part])];
}

/** The whole record that `selected` is part of, wrapped. */
function recordOf(lines: readonly LogLine[], selected: LogLine, width: number): readonly Line[] {
  const { role, wallMs, level } = selected;
  const own = lines.filter((line) => line.role === role);
  const at = own.indexOf(selected);
  const start = own.findLastIndex(({ continued }, each) => each === 0 || (each <= at && !continued));
  const end = own.findIndex(({ continued }, each) => each > at && !continued);
  const texts = own.slice(start, end < 0 ? undefined : end).flatMap(({ text }) => text.split('\n'));
  return [
    [span(`${role}  ${clockText(wallMs)}  `, 'strong'), span(level.toUpperCase(), STYLES[level])],
    [],
    ...texts.flatMap((text) => wrap([span(text.replace(/^\t/, '  '))], width)),
  ];
}
