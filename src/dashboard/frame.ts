/** The whole screen as styled lines of an exact size: header, verdict, tabs, view, status line and keys. */
import { servicesOf } from '../observe/cluster-state.js';
import { rateOf } from './history/load.js';
import { isHung, isUnknown } from './history/reach.js';
import { claimantsOf, isServing, isStale, isStopped } from './history/service.js';
import { roleIn } from './history/status.js';
import { hintsOf } from './keys.js';
import { hasSidePane, isList, listOf, selectedRole, type List } from './list.js';
import { shownStep } from './next-step.js';
import { ageText, timersText } from './protocol/format.js';
import { bar, heading, indented, INDENT, rule, sideBySide } from './protocol/layout.js';
import { rolesOfKind } from './protocol/roles.js';
import { readinessOf } from './readiness.js';
import { releaseSummaries } from './releases.js';
import { wasSuspended, type Scene } from './scene.js';
import { bodyHeight, viewsOf, type DashboardState } from './state.js';
import { fit, graphemesOf, keyHints, lineWidth, span, spread, textWidth, wrap, type Line, type Span } from './text.js';
import { recentEvents } from './views/events.js';
import { overview } from './views/overview.js';
import { verdictLine } from './views/readiness.js';
import { simHeader, simStatus } from './views/sim.js';

/** Every NameNode of the nameservice that claims to be active, and what its clients get. */
function claimsOf(scene: Scene, nameservice: string, label: string): Line {
  const { history } = scene;
  const isBlocked = readinessOf(scene).findings.some(
    (each) => each.nameservice === nameservice && each.blocksWrites && each.id !== 'no-active',
  );
  const claimants = claimantsOf(history, nameservice).filter((role) => !isUnknown(role));
  const stale = claimants.filter((role) => isStale(history, role));
  const current = claimants
    .filter((role) => !stale.includes(role))
    .map((role) => {
      if (isHung(role, history.status.faults)) return span(`  ✕ ${role.id} ACTIVE, HUNG`, 'bad');
      if (!isServing(history, role)) return span(`  ✕ ${role.id} NOT ANSWERING`, 'bad');
      return isBlocked || role.safeMode
        ? span(`  ✕ ${role.id} ACTIVE, NO WRITES`, 'bad')
        : span(`  ● ${role.id} ACTIVE`, 'good');
    });
  const isUnsure =
    scene.replay?.incident !== undefined || rolesOfKind(history.status, 'namenode', nameservice).some(isUnknown);
  const none = isUnsure ? span(`  ? ${label}ACTIVE UNKNOWN`, 'wait') : span(`  ✕ ${label}NO ACTIVE`, 'bad');
  return [...stale.map(({ id }) => span(`  ▒ ${id} STALE`, 'wait')), ...(current.length > 0 ? current : [none])];
}

const isGood = (claims: Line): boolean => claims.some(({ style }) => style === 'good');

/** Who is active in each nameservice. If that takes more than `room` columns, the healthy ones are only counted. */
function actives(scene: Scene, room: number): Line {
  const services = servicesOf(scene.history.status);
  const lines = services.map(({ nameservice }) =>
    claimsOf(scene, nameservice, services.length > 1 ? `${nameservice}: ` : ''),
  );
  if (services.length === 1 || lineWidth(lines.flat()) <= room) return lines.flat();
  const serving = lines.filter(isGood).length;
  const failed = lines.flat().filter(({ style }) => style !== 'good');
  return [span(`  ● ${serving} of ${lines.length} ACTIVE`, failed.length > 0 ? 'wait' : 'good'), ...failed];
}

/** The average of the last second would outlast the NameNode that acknowledged those writes. */
function writeRate(scene: Scene): number {
  const { history, nowMs } = scene;
  const isServed = [...history.services].some(([name, { acks }]) => acks && isGood(claimsOf(scene, name, '')));
  return isServed ? Math.round(rateOf(history.writes, nowMs)) : 0;
}

function header(scene: Scene, width: number): Line {
  const { history, nowMs, replay, watched, writer } = scene;
  const { name, profile, startedAt } = history.status;
  const isMeasured = !wasSuspended(scene, nowMs - 1000 - history.writes.stepMs, nowMs);
  const load = [
    ...((writer && isMeasured) || replay?.client ? [span(`  ${writeRate(scene)} writes/s`)] : []),
    ...(writer ? [span(`  ${writer.lost} lost`, writer.lost > 0 ? 'bad' : 'plain')] : []),
  ];
  const right = [...actives(scene, width - lineWidth(load)), ...load];
  if (scene.sim !== undefined) return simHeader(scene.sim, history.status, right, width);
  const left = [
    span(replay ? 'replay ' : 'halab ', 'key'),
    span(name, 'strong'),
    span(`  ${watched ? 'read-only' : replay?.incident === undefined ? timersText(profile) : 'from logs'}`, 'dim'),
  ];
  if (!replay && !watched && startedAt !== undefined && !isStopped(history))
    left.push(span(`  up ${ageText(nowMs, startedAt)}`, 'dim'));
  // A recording knows only the releases with which its lab began.
  const style = history.status.upgrades === undefined ? 'dim' : 'wait';
  const releases = (replay ? [] : releaseSummaries(history.status)).map((text) => span(`  ${text}`, style));
  const fits = (...more: Line): boolean => lineWidth([...left, ...more, ...right]) <= width;
  const least = style === 'wait' ? releases.slice(-1) : [];
  while (left.length > 2 && !fits(...least)) left.pop();
  return spread([...left, ...releases.filter((each) => fits(each)).slice(0, 1)], right, width);
}

function tabs({ view, scene }: DashboardState, width: number): Line {
  const isNarrow = width < 89;
  const line = viewsOf(scene).flatMap((name, index): Span[] => {
    const short = name === 'ZooKeeper' ? 'ZK' : width < 70 && name !== view ? name.slice(0, 4) : name;
    const label = isNarrow ? short : name;
    return [
      { ...span(`${index + 1} ${label}`, name === view ? 'selected' : 'plain'), hit: { key: `${index + 1}` } },
      span(isNarrow ? ' ' : '  '),
    ];
  });
  return spread(line.slice(0, -1), [{ ...span(width < 76 ? '?' : '? help', 'key'), hit: { key: '?' } }], width);
}

/** The selected row's details go below a list that leaves at least this many lines. */
const LEAST_PANE_HEIGHT = 12;

function listLines(state: DashboardState, { rows, at, first, isText }: List): readonly Line[] {
  if (rows.length === 0) return [[span(state.filter === '' ? ' Loading…' : ' No row matches.', 'dim')]];
  const [width, height] = [state.size.width, bodyHeight(state.size)];
  const lines = rows.slice(first, first + height).map(({ line, id }, index): Line => {
    const marked = [first + index === at && !isText ? span('>', 'selected') : span(' '), ...line];
    return id.startsWith('#') ? marked : marked.map((part) => ({ ...part, hit: { select: id } }));
  });
  const details = rows[at]?.details;
  const room = height - lines.length;
  const above = (pane: readonly Line[]): readonly Line[] => [...lines, ...pane.map((line) => [span(' '), ...line])];
  const half = Math.floor(width / 2);
  if (state.page !== undefined) return lines;
  if (hasSidePane(state))
    return sideBySide(above(recentEvents(state, half - 2, room)), details?.() ?? [], half + 2, height);
  if (details !== undefined && room >= LEAST_PANE_HEIGHT)
    return above([[], heading(width - 1, 'Details').line, ...details()]);
  return state.filter === '' ? above(recentEvents(state, width - 1, room)) : lines;
}

/** A long line scrolls, so that its end stays visible. */
function promptLine({ kind, text }: NonNullable<DashboardState['prompt']>, width: number): Line {
  const shown = graphemesOf(text).slice(-width);
  while (shown.length > 0 && textWidth(shown.join('')) > width - 2) shown.shift();
  return [span(kind, 'key'), span(shown.join('')), span(' ', 'selected')];
}

function statusLine(state: DashboardState, list: List | undefined): Line {
  const { prompt, message, filter, scene, view, logFilter, size } = state;
  if (prompt !== undefined) return promptLine(prompt, size.width);
  if (message !== undefined) return scene.sim === undefined ? [message] : simStatus(state, [message], size.width);
  const notes = [
    filter === '' ? '' : `filter: ${filter}`,
    view === 'Logs' ? `level: ${logFilter.level}  role: ${logFilter.role ?? 'all'}` : '',
    view === 'Logs' && !state.page ? (state.cursor === undefined ? 'following' : 'End follows again') : '',
    view === 'Logs' && state.wrapsLogs ? 'wrapped' : '',
    view === 'Overview' && state.showsAllEvents ? 'showing all events' : '',
    view === 'Overview' && state.eventScroll > 0 ? `${state.eventScroll} events back` : '',
    scene.watched && view === 'Overview' ? `Reading ${scene.watched.endpoints.length} endpoints; 6 lists them` : '',
    state.isVisiting ? 'Esc returns to your lab' : '',
  ];
  const hidden = list === undefined ? 0 : list.rows.length - list.first - bodyHeight(size);
  const more = `${list?.first ? ` ↑ ${list.first} more` : ''}${hidden > 0 ? ` ↓ ${hidden} more` : ''}`;
  const noted = span(notes.filter((note) => note !== '').join('  '), 'dim');
  const left =
    scene.sim === undefined
      ? [...position(scene, size.width), noted]
      : simStatus(state, noted.text === '' ? [] : [noted], size.width - more.length);
  return spread(left, [span(more, 'dim')], size.width);
}

function position({ replay, nowMs }: Scene, width: number): Line {
  if (replay === undefined) return [];
  const { fromMs, toMs, paused, speed } = replay;
  const seconds = (ms: number): string => ((ms - fromMs) / 1000).toFixed(2);
  return [
    ...bar((nowMs - fromMs) / Math.max(toMs - fromMs, 1), Math.floor(width / 4), 'mark'),
    span(` ${seconds(nowMs)} of ${seconds(toMs)} s  ${speed}x  ${paused ? 'paused  ' : ''}`),
  ];
}

function footer(state: DashboardState, list: List | undefined): Line {
  const { prompt, message, scene, size } = state;
  if (prompt === undefined) {
    const role = roleIn(scene.history.status, selectedRole(state, list));
    return keyHints(hintsOf(state, role, shownStep(state)?.command !== undefined), size.width);
  }
  const keys = prompt.kind === ':' ? 'Enter runs, Tab completes, ↑ recalls' : 'Enter keeps the filter';
  return [message ?? span(`${keys}, Esc cancels`, 'dim')];
}

/** An open question is never cut. It takes the status line, and as many lines above it as it needs. */
function statusLines(state: DashboardState, list: List | undefined): readonly Line[] {
  const { pending, message, size } = state;
  if (pending === undefined || message === undefined) return [statusLine(state, list)];
  const question = wrap([message], size.width);
  if (pending.advice === undefined) return question.length > 1 ? question : [statusLine(state, list)];
  const advice = wrap([span(pending.advice)], size.width - INDENT).map(indented);
  return [rule([span('Next step', 'strong')], [span('Esc cancels', 'dim')], size.width), ...advice, ...question];
}

/** Exactly `height` lines of exactly `width` columns. */
export function renderFrame(state: DashboardState): readonly Line[] {
  const { width, height } = state.size;
  const list = isList(state) ? listOf(state) : undefined;
  const body = list === undefined ? overview(state).lines : listLines(state, list);
  const status = statusLines(state, list).slice(-1 - bodyHeight(state.size));
  return [
    header(state.scene, width),
    verdictLine(state.scene, width),
    tabs(state, width),
    ...Array.from({ length: bodyHeight(state.size) + 1 - status.length }, (_, row) => body[row] ?? []),
    ...status,
    footer(state, list),
  ]
    .slice(0, height)
    .map((line) => fit(line, width));
}
