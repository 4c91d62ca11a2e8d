/** Fits statements into a fixed number of rows: whole, in a shorter form, or not at all. */
import type { Remedy } from '../../readiness/readiness.js';
import { cut } from '../protocol/layout.js';
import { lineWidth, span, spread, wrap, type Line, type Span } from '../text.js';

/** What a panel can state, the most important first. */
const PRIORITY = [
  'state',
  'setback',
  'wait',
  'client',
  'cause',
  'holdup',
  'next',
  'drill',
  'obstacle',
  'timer',
  'stale',
  'operator',
  'phases',
  'remark',
  'finding',
  'aside',
  'fault',
] as const;

export type Topic = (typeof PRIORITY)[number];

export type NextStep = Pick<Remedy, 'nextStep' | 'command'>;

export interface PanelItem {
  readonly topic: Topic;
  /** The step that the item prints. */
  readonly step?: NextStep | undefined;
  /** The full form, and then ever shorter ones. */
  readonly forms: readonly (readonly Line[])[];
  /** The beginning of the full form, for rows that no whole form can use. */
  readonly partial?: (rows: number) => readonly Line[];
  /** The first that fits replaces the full form. */
  readonly charts?: readonly (readonly Line[])[];
}

export interface Fitted {
  readonly lines: readonly Line[];
  readonly isComplete: boolean;
}

export const GAP: Span = span('   ');

export const spaced = (parts: readonly Span[]): Line =>
  parts.flatMap((part, index) => (index === 0 ? [part] : [GAP, part]));

/** Wrapped text. Its short form is `brief`, or else the text cut with an ellipsis. A partial form keeps `end`. */
export function textItem(topic: Topic, line: Line, width: number, brief = line, end: Line = []): PanelItem {
  const lines = wrap(line, width);
  const partial = (rows: number): readonly Line[] => {
    const rest = lines.slice(rows - 1).flatMap((each) => [...each, span(' ')]);
    return [...lines.slice(0, rows - 1), spread(rest, end, width)];
  };
  return { topic, forms: [lines, ...(lineWidth(line) > width ? [[cut(brief, width)]] : [])], partial };
}

/** As many items as possible get their shortest form, and then a longer one. They keep their order. */
export function fitItems(items: readonly PanelItem[], rows: number): Fitted {
  const ranked = items.toSorted((a, b) => PRIORITY.indexOf(a.topic) - PRIORITY.indexOf(b.topic));
  const chosen = new Map<PanelItem, readonly Line[]>();
  let left = rows;
  const choose = (item: PanelItem, forms: PanelItem['forms']): void => {
    const room = left + (chosen.get(item)?.length ?? 0);
    const form = forms.find(({ length }) => length <= room);
    if (form === undefined) return;
    chosen.set(item, form);
    left = room - form.length;
  };
  const isMinor = ({ topic }: PanelItem): boolean => PRIORITY.indexOf(topic) >= PRIORITY.indexOf('aside');
  for (const tier of [ranked.filter((item) => !isMinor(item)), ranked.filter(isMinor)]) {
    for (const item of tier) choose(item, item.forms.slice(-1));
    for (const item of tier) choose(item, item.forms);
  }
  for (const item of ranked) {
    const rows = left + (chosen.get(item)?.length ?? 0);
    if (left > 0 && item.partial && chosen.get(item) !== item.forms[0]) choose(item, [item.partial(rows)]);
  }
  const isComplete = items.every((item) => chosen.get(item) === item.forms[0]);
  for (const item of ranked) choose(item, item.charts ?? []);
  return {
    lines: items.flatMap((item) => chosen.get(item) ?? []),
    isComplete,
  };
}
