/** The failover panel: a title line and a fixed number of rows, and the page that has all that they leave out. */
import { faultLine } from '../../base/fault-text.js';
import type { FaultInForce } from '../../base/fault.js';
import { drillLines } from '../drill-view.js';
import { servicesByUrgency } from '../history/history.js';
import { isStopped, servingOf } from '../history/service.js';
import { indented, INDENT, rule } from '../protocol/layout.js';
import { readinessOf } from '../readiness.js';
import { modeOf, type Scene } from '../scene.js';
import { lineWidth, plainText, span, type Line, type Span } from '../text.js';
import { fitItems, GAP, spaced, textItem, type PanelItem } from './panel-items.js';
import { servicePanel, type ServicePanel } from './service-panel.js';

const NOT_RUNNING = 'The lab is not running. Start it with halab up.';
const PLAIN_TITLE = span('Failover', 'strong');
const MORE: Span = { ...span('c more', 'key'), hit: { key: 'c' } };
/** What a title leaves for its rule and for the mark. */
const RULE_WIDTH = 4 + MORE.text.length;
/** The same for any age, so that the title does not change as time passes. */
const AGE_WIDTH = 11;
/** From this many rows on, each phase has a bar. */
const CHART_ROWS = 11;

interface Panel {
  readonly title: Line;
  readonly age: string | undefined;
  readonly items: readonly PanelItem[];
}

/** The heading with the details that fit within `room` columns. The others become the first item. */
function withTitle(label: Line, { heading, details, age, items }: ServicePanel, room: number, width: number): Panel {
  let title = [...label, ...spaced(heading)];
  const rest = details.flatMap(({ topic, text }) => (text === false ? [] : [{ topic, text }]));
  while (rest[0] !== undefined && lineWidth([...title, GAP, rest[0].text]) <= room) {
    title = [...title, GAP, rest[0].text];
    rest.shift();
  }
  const line = spaced(rest.map(({ text }) => text));
  const overflow =
    rest[0] !== undefined && lineWidth(line) <= width
      ? [textItem(rest[0].topic, line, width)]
      : rest.map(({ topic, text }) => textItem(topic, [text], width));
  return { title, age, items: [...overflow, ...items] };
}

/** The most urgent nameservice has the title. Each of the others begins with a row for its own. */
function servicesPanel(scene: Scene, width: number): Panel {
  const { services } = scene.history;
  const [first, ...others] = servicesByUrgency(scene.history)
    .flatMap((name) => {
      const service = services.get(name);
      return service === undefined ? [] : [{ name, panel: servicePanel(scene, name, service, width) }];
    })
    .filter(({ panel }) => panel.heading.length + panel.items.length > 0)
    .sort((a, b) => Number(b.panel.isUrgent) - Number(a.panel.isUrgent));
  if (first === undefined) return { title: [PLAIN_TITLE], age: undefined, items: [] };
  const labelOf = (name: string): Line => (services.size > 1 ? [span(`${name}: `, 'strong')] : []);
  const { heading, age } = first.panel;
  const room = width - RULE_WIDTH - (age === undefined ? 0 : AGE_WIDTH);
  const main = withTitle(
    labelOf(first.name),
    { ...first.panel, heading: heading.length > 0 ? heading : [PLAIN_TITLE] },
    room,
    width,
  );
  // Roles that the nameservices share would be reported once for each.
  const stated = new Set(main.items.map(textOf));
  const further = others.flatMap(({ name, panel }): readonly PanelItem[] => {
    const { title, items } = withTitle(labelOf(name), panel, width, width);
    const own = items.filter((item) => item.topic !== 'phases' && !stated.has(textOf(item)));
    const header = panel.heading.length === 0 ? [] : [textItem(panel.isUrgent ? 'state' : 'remark', title, width)];
    return [...header, ...own.map((item): PanelItem => (panel.isUrgent ? item : { ...item, topic: 'aside' }))];
  });
  return { ...main, items: [...main.items, ...further] };
}

const textOf = ({ forms }: PanelItem): string => plainText(forms[0]?.flat() ?? []);

/** `drawn`: the faults that are on screen as links. */
function panelOf(scene: Scene, width: number, drawn: readonly FaultInForce[]): Panel {
  const { history, replay, drill, nowMs } = scene;
  const { status } = history;
  const stopped = textItem(
    'state',
    [span(status.dir === '' ? 'No state is known yet.' : NOT_RUNNING, 'strong')],
    width,
  );
  const panel = isStopped(history)
    ? { title: [PLAIN_TITLE], age: undefined, items: [stopped] }
    : servicesPanel(scene, width);
  const items: readonly PanelItem[] = [
    ...panel.items,
    ...status.faults
      .filter((fault) => !drawn.includes(fault))
      .map((fault) => textItem('fault', [span('▼ ', 'wait'), span(faultLine(fault, nowMs))], width)),
    ...(replay?.incident ? [textItem('drill', [span('Incident  ', 'key'), span(replay.incident)], width)] : []),
    ...(drill === undefined ? [] : [{ topic: 'drill', forms: [drillLines(drill, width, 1)] } as const]),
  ];
  return { ...panel, items };
}

/** What an empty panel suggests. */
function hintOf(scene: Scene): string {
  const { history } = scene;
  const active = servingOf(history, history.status.nameservice);
  if (modeOf(scene) !== 'live' || active === undefined || readinessOf(scene).verdict !== 'ready') return '';
  return `To see one, select ${active.id} and press k twice to kill it.`;
}

/** Exactly `rows` lines below the title. */
export function failoverPanel(
  scene: Scene,
  width: number,
  rows: number,
  drawn: readonly FaultInForce[],
): readonly Line[] {
  const { title, age, items } = panelOf(scene, width - INDENT, drawn);
  const { lines, isComplete } = fitItems(items, rows, rows >= CHART_ROWS);
  const shown = items.length === 0 && title[0] === PLAIN_TITLE ? [[span(hintOf(scene), 'dim')]] : lines;
  const right = [...(age === undefined ? [] : [span(age, 'dim')]), ...(isComplete ? [] : [MORE])];
  while (right.length > 0 && lineWidth([...title, ...right]) + INDENT + 2 + 2 * right.length > width) right.shift();
  const end = right.flatMap((part, index) => (index === 0 ? [part] : [span('  '), part]));
  return [rule(title, end, width), ...Array.from({ length: rows }, (_, row) => indented(shown[row] ?? []))];
}

/** The whole panel, followed by an empty line. Nothing if the panel is empty. */
export function failoverPage(scene: Scene, width: number): readonly Line[] {
  const { title, age, items } = panelOf(scene, width - INDENT, []);
  // The findings follow on the same page.
  const own = items.filter(({ topic }) => topic !== 'obstacle' && topic !== 'finding' && topic !== 'next');
  if (own.length === 0 && title.at(-1) === PLAIN_TITLE) return [];
  return [rule(title, [span(age ?? '', 'dim')], width), ...fitItems(own, Infinity, true).lines.map(indented), []];
}
