/** Events as lines: the overview's list, and the recent events of one protocol below its view. */
import type { RoleStatus } from '../../cluster/status.js';
import { itemOf, rolesText, type FeedItem } from '../history/feed.js';
import { clockText } from '../protocol/format.js';
import { heading } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import type { DashboardState, ViewName } from '../state.js';
import { cell, lineWidth, span, textWidth, wrap, type Line, type Style } from '../text.js';

/** An event is in the past, and red is for what is broken now. */
const PAST_STYLES: Partial<Record<Style, Style>> = { bad: 'wait', wait: 'plain' };

/** Of the width of an event. */
const MOST_ROLES_SHARE = 0.4;

/** The time and the roles of each event, and its text. A longer name of roles pushes its own text to the right. */
function eventParts(shown: readonly FeedItem[], width: number): readonly (readonly [start: Line, text: Line])[] {
  const names = shown.map(({ roles }) => rolesText(roles));
  const rolesWidth = Math.min(Math.max(6, ...names.map(textWidth)), Math.floor(width * MOST_ROLES_SHARE));
  return shown.map(({ wallMs, text, style, count }, at) => {
    const name = names[at] ?? '';
    const time = span(`${clockText(wallMs).slice(0, width < 70 ? 8 : 12)} `, 'dim');
    return [
      [time, cell(name, Math.max(rolesWidth, textWidth(name)), 'strong'), span(' ')],
      [span(text, PAST_STYLES[style] ?? style), span(count > 1 ? ` (${count} times)` : '', 'dim')],
    ];
  });
}

/** The lines of each event. A long text continues below its beginning. */
export const wrappedEvents = (shown: readonly FeedItem[], width: number): readonly (readonly Line[])[] =>
  eventParts(shown, width).map(([start, text]) => {
    const indent = lineWidth(start);
    return wrap(text, width - indent).map((line, at) => [...(at === 0 ? start : [span(' '.repeat(indent))]), ...line]);
  });

/** The kind of role that each protocol view is about. */
export const REPORTERS: Partial<Record<ViewName, RoleStatus['kind']>> = {
  ZooKeeper: 'zookeeper',
  Journal: 'journalnode',
  ZKFC: 'zkfc',
  Znodes: 'zookeeper',
};

/** At most `room` lines; none if the view has no events of its own or there is little room. */
export function recentEvents({ scene, view }: DashboardState, width: number, room: number): readonly Line[] {
  const kind = REPORTERS[view];
  if (kind === undefined || room < 6) return [];
  const ids = rolesOfKind(scene.history.status, kind).map(({ id }) => id);
  const entries = scene.history.feed.all.filter(({ role }) => ids.includes(role)).slice(2 - room);
  return entries.length === 0
    ? []
    : [
        [],
        heading(width, 'Recent events').line,
        ...eventParts(entries.map(itemOf), width).map((parts) => parts.flat()),
      ];
}
