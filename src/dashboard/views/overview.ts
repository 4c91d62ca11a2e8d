/** The overview: roles, the failover panel, the timeline and the events, each with its share of the screen. */
import { faultLine } from '../../base/fault-text.js';
import { drillLines } from '../drill-view.js';
import { itemOf, type FeedItem } from '../history/feed.js';
import { matches } from '../list.js';
import { heading, sideBySide } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import { bodyHeight, type DashboardState } from '../state.js';
import { span, wrap, type Line } from '../text.js';
import { cards } from './cards.js';
import { eventLines } from './events.js';
import { failoverPanel } from './failover-panel.js';
import { roleTable } from './role-table.js';
import { roleDetails, type RolesBlock } from './roles.js';
import { timelineLines } from './timeline.js';

/** From these heights of the body on, sections have headings, and phases have bars. */
const ROOMY = 27;
const TALL = 41;

export interface Overview {
  readonly lines: readonly Line[];
  readonly columns: RolesBlock['columns'];
  /** How many events are above the screen when the list is at its end. */
  readonly olderEvents: number;
}

function shownEvents({ scene, showsAllEvents, filter }: DashboardState): readonly FeedItem[] {
  const items = showsAllEvents ? scene.history.feed.all.map(itemOf) : scene.history.feed.major;
  return filter === '' ? items : items.filter(({ roles, text }) => matches(`${roles.join(' ')} ${text}`, filter));
}

/** The roles' share depends only on the screen's size, so that they stay in place during a failover. */
export function overview(state: DashboardState): Overview {
  const { scene, role, size } = state;
  const { status } = scene.history;
  const [width, height] = [size.width, bodyHeight(size)];
  const isRoomy = height >= ROOMY;
  const roles =
    cards(scene, role, width, Math.ceil(height / 2)) ?? roleTable(scene, role, width, Math.floor((height + 1) * 0.38));
  const faults = status.faults
    .filter((fault) => !roles.drawn.includes(fault))
    .map((fault) => faultLine(fault, scene.nowMs));
  const nameNodes = rolesOfKind(status, 'namenode').length;
  const below = height - roles.lines.length;
  const panel = [
    ...failoverPanel(scene, width, height >= TALL),
    ...(faults.length === 0 ? [] : wrap([span('▼ ', 'bad'), span(faults.join('; '))], width).slice(0, 2)),
    ...(scene.replay?.incident
      ? wrap([span('Incident  ', 'key'), span(scene.replay.incident)], width).slice(0, 3)
      : []),
    ...(scene.drill === undefined ? [] : drillLines(scene.drill, width, 1)),
    ...(isRoomy ? [[]] : []),
  ].slice(0, Math.max(below - 3, 3));
  const rest = below - panel.length;
  const lanesRoom = Math.max(
    isRoomy ? Math.ceil(rest / 2) + 1 : 0,
    Math.min(nameNodes + 2, rest - (rest > 4 ? 2 : 1)),
    0,
  );
  const lanes = timelineLines(scene, width, lanesRoom);
  const items = shownEvents(state);
  const title = isRoomy ? [heading(width, state.showsAllEvents ? 'All events' : 'Events').line] : [];
  const room = Math.max(rest - lanes.length - title.length, 0);
  return {
    lines: [...roles.lines, ...panel, ...lanes, ...title, ...eventsPane(state, items, room)],
    columns: roles.columns,
    olderEvents: Math.max(items.length - room, 0),
  };
}

function eventsPane(state: DashboardState, items: readonly FeedItem[], room: number): readonly Line[] {
  const { width } = state.size;
  const end = Math.max(items.length - state.eventScroll, Math.min(room, items.length));
  const shown = items.slice(Math.max(end - room, 0), end);
  const events = eventLines(shown, width);
  if (items.length === 0) events.push([span(state.filter === '' ? 'No events yet.' : 'No event matches.', 'dim')]);
  if (width < 120 || room < 6) return events;
  const paneWidth = Math.floor(width / 3) - 2;
  return sideBySide(events, roleDetails(state.scene, state.role, paneWidth), width - paneWidth, room);
}
