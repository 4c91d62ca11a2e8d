/** The failover panel: a title line and a few rows, and the page that has all that they leave out. */
import type { Account } from '../../account/state.js';
import type { FaultInForce } from '../../base/fault.js';
import { normalLagText } from '../../readiness/normal-lag.js';
import { drillLines } from '../drill-view.js';
import type { Service } from '../history/clients.js';
import { servicesByUrgency } from '../history/history.js';
import { isStopped, servingOf } from '../history/service.js';
import { indented, INDENT, rule } from '../protocol/layout.js';
import { normalLagsOf, readinessOf } from '../readiness.js';
import { modeOf, type Scene } from '../scene.js';
import { pastOf, subjectOf, type Subject } from '../subject.js';
import { lineWidth, plainText, span, textWidth, type Line, type Span } from '../text.js';
import { buildingItems } from './building.js';
import { faultLines } from './fault-names.js';
import { fitItems, GAP, spaced, textItem, type NextStep, type PanelItem } from './panel-items.js';
import { PROBLEM, servicePanel, type ServicePanel } from './service-panel.js';

const NOT_RUNNING = 'The lab is not running. Start it with halab up.';
const PLAIN_TITLE = span('Failover', 'strong');
const MORE: Span = { ...span('c more', 'key'), hit: { key: 'c' } };
/** What a title leaves for its rule and for the mark. */
const RULE_WIDTH = 4 + MORE.text.length;
/** The same for any age, so that the title does not change as time passes. */
const AGE_WIDTH = 11;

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

/** What is stated about one nameservice. */
interface Part {
  readonly name: string;
  readonly subject: Subject;
  readonly panel: ServicePanel;
}

type Choice = (scene: Scene, name: string, account: Account) => Subject | undefined;

const isPast = ({ subject }: Part): boolean => subject.kind === 'finished' || subject.kind === 'outage';

/** The urgent nameservices come first, and then the latest news. The first decides between the present and the past. */
function partsOf(scene: Scene, choose: Choice, width: number): readonly Part[] {
  const partOf = (name: string, service: Service | undefined): readonly Part[] => {
    const subject = service && choose(scene, name, service.account);
    return service && subject ? [{ name, subject, panel: servicePanel(scene, name, service, subject, width) }] : [];
  };
  const parts = servicesByUrgency(scene.history)
    .flatMap((name) => partOf(name, scene.history.services.get(name)))
    .filter(({ panel, subject }) => panel.heading.length + panel.items.length + subject.faults.length > 0)
    .sort((a, b) => Number(b.panel.isUrgent) - Number(a.panel.isUrgent) || b.subject.sinceMs - a.subject.sinceMs || 0);
  return parts.filter((part) => isPast(part) === isPast(parts[0] ?? part));
}

/** The first nameservice has the title. Each of the others begins with a row for its own. */
function servicesPanel(scene: Scene, parts: readonly Part[], width: number): Panel {
  const { services } = scene.history;
  const [first, ...others] = parts.filter(({ panel }) => panel.heading.length + panel.items.length > 0);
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
function panelOf(scene: Scene, parts: readonly Part[], width: number, drawn: readonly FaultInForce[]): Panel {
  const { history, replay } = scene;
  const { status } = history;
  const faults = status.faults.filter((fault) => parts.some(({ subject }) => subject.faults.includes(fault)));
  // The result of a drill says nothing about what has happened since.
  const drill = (scene.drill?.endedMs ?? Infinity) < (parts[0]?.subject.sinceMs ?? 0) ? undefined : scene.drill;
  const stopped = textItem(
    'state',
    [span(status.dir === '' ? 'No state is known yet.' : NOT_RUNNING, 'strong')],
    width,
  );
  const instead = buildingItems(scene, width) ?? (isStopped(history) ? [stopped] : undefined);
  const panel = instead ? { title: [PLAIN_TITLE], age: undefined, items: instead } : servicesPanel(scene, parts, width);
  const items: readonly PanelItem[] = [
    ...panel.items,
    ...faultItems(
      scene,
      faults.filter((fault) => !drawn.includes(fault)),
      width,
    ),
    ...(replay?.incident ? [textItem('drill', [span('Incident  ', 'key'), span(replay.incident)], width)] : []),
    ...(drill === undefined ? [] : [{ topic: 'drill', forms: [drillLines(drill, width, 1)] } as const]),
  ];
  return { ...panel, items };
}

/** The steps that the panel prints, from the top. */
export function panelSteps(scene: Scene, width: number): readonly NextStep[] {
  const room = width - INDENT;
  return panelOf(scene, partsOf(scene, subjectOf, room), room, []).items.flatMap(({ step }) => step ?? []);
}

/** What an empty panel suggests. */
function hintsOf(scene: Scene, width: number): readonly string[] {
  const { history } = scene;
  const active = servingOf(history, history.status.nameservice);
  if (modeOf(scene) !== 'live' || active === undefined || readinessOf(scene).verdict !== 'ready') return [];
  const lagging = normalLagsOf(scene);
  const lag = lagging.length > 0 ? [normalLagText(lagging)] : [];
  return [
    `To see one, select ${active.id} and press k twice to kill it.`,
    ...lag.filter((text) => textWidth(text) <= width),
  ];
}

export interface FailoverPanel {
  /** The rows below the title that all its statements take. */
  readonly needs: number;
  /** The title, and at most `rows` lines below it. */
  draw(rows: number): readonly Line[];
}

export function failoverPanel(scene: Scene, width: number, drawn: readonly FaultInForce[]): FailoverPanel {
  const { title, age, items } = panelOf(scene, partsOf(scene, subjectOf, width - INDENT), width - INDENT, drawn);
  const hints = items.length === 0 && title[0] === PLAIN_TITLE ? hintsOf(scene, width - INDENT) : [];
  const draw = (rows: number): readonly Line[] => {
    const { lines, isComplete } = fitItems(items, rows);
    const shown = hints.length === 0 ? lines : hints.slice(0, rows).map((hint) => [span(hint, 'dim')]);
    const right = [...(age === undefined ? [] : [span(age, 'dim')]), ...(isComplete ? [] : [MORE])];
    while (right.length > 0 && lineWidth([...title, ...right]) + INDENT + 2 + 2 * right.length > width) right.shift();
    const end = right.flatMap((part, index) => (index === 0 ? [part] : [span('  '), part]));
    return [rule(title, end, width), ...shown.map(indented)];
  };
  return { needs: items.reduce((sum, { forms }) => sum + (forms[0]?.length ?? 0), 0), draw };
}

/** The whole panel, and below its own title the subject that the panel has not chosen. Nothing if both are empty. */
export function failoverPage(scene: Scene, width: number): readonly Line[] {
  const room = width - INDENT;
  const chosen = partsOf(scene, subjectOf, room);
  const panel = panelOf(scene, chosen, room, []);
  if (!chosen.some(isPast)) {
    const past = partsOf(scene, pastOf, room);
    // What a failover has left behind is part of the present.
    const { items, ...rest } = servicesPanel(scene, past, room);
    const own = items.filter(({ topic }) => ['cause', 'holdup', 'phases', 'operator'].includes(topic));
    return [panel, { ...rest, items: own }].flatMap((each) => section(each, width));
  }
  const faults = scene.history.status.faults.filter((fault) =>
    chosen.every(({ subject }) => !subject.faults.includes(fault)),
  );
  const items = faultItems(scene, faults, room);
  const others = items.length === 0 ? [] : [{ title: [span('Other faults', 'strong')], age: undefined, items }];
  return [panel, ...others].flatMap((each) => section(each, width));
}

const faultItems = (scene: Scene, faults: readonly FaultInForce[], width: number): readonly PanelItem[] =>
  faultLines(scene, faults).map((line) => textItem('fault', [span('▼ ', 'wait'), span(line)], width));

function section({ title, age, items }: Panel, width: number): readonly Line[] {
  // The findings follow on the same page.
  const own = items.filter(({ topic }) => topic !== 'obstacle' && topic !== 'finding' && topic !== 'next');
  if (own.length === 0 && (title.at(-1) === PLAIN_TITLE || title.includes(PROBLEM))) return [];
  return [rule(title, [span(age ?? '', 'dim')], width), ...fitItems(own, Infinity).lines.map(indented), []];
}
