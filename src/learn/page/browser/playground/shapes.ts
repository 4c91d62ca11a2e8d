/** The drawings of the picture's hosts, roles, links and client. */
import { svg } from '../dom.js';
import { setFittedText } from './fitted-text.js';
import { HOST_TITLE_HEIGHT, type Box, type Layout } from './layout.js';
import type { Look } from './parts.js';
import { crossOn, pathOf, type Route } from './routes.js';

export const KIND_NAMES = {
  zookeeper: 'ZooKeeper',
  zkfc: 'ZKFC',
  namenode: 'NameNode',
  journalnode: 'JournalNode',
  datanode: 'DataNode',
} as const;

const PADLOCK = 'M-6-1h12v9h-12zM-3.5-1v-3a3.5 3.5 0 0 1 7 0v3h-1.6v-3a1.9 1.9 0 0 0-3.8 0v3z';

export interface Shape {
  readonly kind: 'host' | 'role' | 'link';
  readonly children: readonly SVGElement[];
  /** The shape must be in the document. */
  readonly write?: (look: Look) => void;
}

/** A line of text: its class, and what it shows. */
type Line = readonly [className: string, textOf: (look: Look) => string];

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' ');

/** The lines that have a text are centred in the box. */
function lettering(box: Box, lines: readonly Line[], spacing: number): Required<Omit<Shape, 'kind'>> {
  const texts = lines.map(([className, textOf]) => ({
    textOf,
    element: svg('text', { class: className, x: box.x + box.width / 2 }),
  }));
  const write = (look: Look): void => {
    const count = texts.filter(({ textOf }) => textOf(look) !== '').length;
    for (const [index, { element, textOf }] of texts.entries()) {
      element.setAttribute('y', String(box.y + box.height / 2 + spacing * (index - (count - 1) / 2) + 4.8));
      setFittedText(element, textOf(look), box.width - 8);
    }
  };
  return { children: texts.map(({ element }) => element), write };
}

export function hostShape(name: string, box: Box, { isNarrow }: Layout): Shape {
  const title = { ...box, height: HOST_TITLE_HEIGHT };
  const { children, write } = lettering(title, [['', (look) => joined(isNarrow ? name : look.name, look.state)]], 0);
  const frames = [svg('rect', { class: 'frame', ...box, rx: 10 }), svg('rect', { class: 'target', ...title, rx: 10 })];
  return { kind: 'host', children: [...frames, ...children], write };
}

function roleLines({ y, height, width }: Box, { isNarrow, rows }: Layout): readonly Line[] {
  const kind = rows.find((row) => row.y > y)?.kind ?? 'datanode';
  const title: Line = ['title', ({ name, state }) => joined(name, state)];
  const detail: Line = ['', (look) => look.detail ?? ''];
  if (height < 30) return [title];
  if (!isNarrow) return [title, detail];
  const caption: Line = ['kind', () => KIND_NAMES[kind]];
  if (width > 80) return [caption, title, detail];
  return [caption, ['title', ({ name }) => name], ['', (look) => look.state || (look.detail ?? '')]];
}

export function roleShape(box: Box, layout: Layout): Shape {
  const { children, write } = lettering(box, roleLines(box, layout), layout.isNarrow ? 13.5 : 18);
  const transform = `translate(${box.x + box.width - 2} ${box.y + box.height / 2}) scale(${layout.isNarrow ? 0.8 : 1})`;
  const lock = svg('g', { class: 'lock', transform }, svg('circle', { r: 12 }), svg('path', { d: PADLOCK }));
  return { kind: 'role', children: [svg('rect', { class: 'target', ...box, rx: 8 }), ...children, lock], write };
}

export function clientShape(box: Box, { isNarrow }: Layout): Shape {
  const stacked: readonly Line[] = [
    ['title', ({ name }) => name],
    ['', ({ state }) => state],
    ['', ({ detail = '' }) => detail],
  ];
  const single: Line = ['title', ({ name, state, detail }) => joined(name, '·', state, detail)];
  const { children, write } = lettering(box, isNarrow ? [single] : stacked, 17);
  return {
    kind: 'role',
    children: [svg('rect', { class: 'target', ...box, rx: isNarrow ? 8 : 18 }), ...children],
    write,
  };
}

export function linkShape(route: Route, layout: Layout): Shape {
  const d = pathOf(route);
  const { x, y } = crossOn(route, layout);
  const cross = svg('path', { class: 'cross', d: `M${x - 4} ${y - 4}l8 8m0-8-8 8` });
  return { kind: 'link', children: [svg('path', { class: 'target', d }), svg('path', { class: 'wire', d }), cross] };
}
