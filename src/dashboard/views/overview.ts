/** The overview: roles, the failover panel, the timeline and the events, each with its share of the screen. */
import { rolesOf } from '../../observe/cluster-state.js';
import { drillLines } from '../drill-view.js';
import { rolesText, type FeedItem } from '../history/feed.js';
import { matches } from '../list.js';
import { clockText } from '../protocol/format.js';
import type { DashboardState } from '../state.js';
import { fit as fitTo, span, wrap, type Line } from '../text.js';
import { failoverPanel } from './failover-panel.js';
import { faultText, roleDetails, rolesLines } from './roles.js';
import { timelineLines } from './timeline.js';

const PANE_WIDTH = 38;

export function feedLine({ wallMs, roles, text, style, count }: FeedItem): Line {
  return [
    span(clockText(wallMs), 'dim'),
    span(` ${rolesText(roles).padEnd(6)} `, 'strong'),
    span(text, style === 'wait' ? 'plain' : style),
    span(count > 1 ? ` (${count} times)` : '', 'dim'),
  ];
}

export function shownEvents({ scene, showsAllEvents, filter }: DashboardState): readonly FeedItem[] {
  const items = showsAllEvents ? scene.history.feed.all : scene.history.feed.major;
  return filter === '' ? items : items.filter(({ roles, text }) => matches(`${roles.join(' ')} ${text}`, filter));
}

/** At most `height` lines. */
export function overview(state: DashboardState, width: number, height: number): readonly Line[] {
  const { scene } = state;
  const { status } = scene.history;
  const faults = status.faults.map((fault) => faultText(fault, scene.nowMs)).join('; ');
  const panel = [
    ...failoverPanel(scene, width),
    ...(faults === '' ? [] : [[span('▼ ', 'bad'), span(faults)]]),
    ...(scene.drill === undefined ? [] : drillLines(scene.drill, width, 1)),
  ].slice(0, Math.max(height - 6, 3));
  const nameNodes = rolesOf(status).filter(({ kind }) => kind === 'namenode').length;
  const gap = height >= 32 ? [[]] : [];
  const rest = height - panel.length - gap.length * 2;
  const lanesWanted = height >= 32 ? Math.floor(rest / 2) - 2 : Math.min(nameNodes + (height >= 18 ? 2 : 1), rest - 4);
  const lanes = timelineLines(scene, width, Math.max(lanesWanted, 0));
  const free = rest - lanes.length;
  const roles = rolesLines(scene, state.role, width, Math.max(Math.ceil(free * 0.65), Math.min(free - 1, 7)));
  return [...roles, ...panel, ...gap, ...lanes, ...gap, ...eventsPane(state, width, free - roles.length)];
}

function eventsPane(state: DashboardState, width: number, room: number): readonly Line[] {
  if (room <= 0) return [];
  const items = shownEvents(state);
  const end = Math.max(items.length - state.eventScroll, Math.min(room, items.length));
  const events = items.slice(Math.max(end - room, 0), end).map(feedLine);
  if (width < 120 || room < 6) return events;
  const details = roleDetails(state.scene, state.role).flatMap((line) => wrap(line, PANE_WIDTH - 3));
  return Array.from({ length: room }, (_, row) => [
    ...fitTo(events[row] ?? [], width - PANE_WIDTH),
    span(' │ ', 'dim'),
    ...(details[row] ?? []),
  ]);
}
