/** Events as lines: the overview's list, and the recent events of one protocol below its view. */
import type { RoleStatus } from '../../cluster/status.js';
import { itemOf, rolesText, type FeedItem } from '../history/feed.js';
import { clockText } from '../protocol/format.js';
import { heading } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import type { DashboardState, ViewName } from '../state.js';
import { cell, span, textWidth, type Line, type Style } from '../text.js';

/** An event is in the past, and red is for what is broken now. */
const PAST_STYLES: Partial<Record<Style, Style>> = { bad: 'wait', wait: 'plain' };

export function eventLines(shown: readonly FeedItem[], width: number): Line[] {
  const rolesWidth = Math.min(Math.max(6, ...shown.map(({ roles }) => textWidth(rolesText(roles)))), 20);
  return shown.map(({ wallMs, roles, text, style, count }) => [
    span(`${clockText(wallMs).slice(0, width < 70 ? 8 : 12)} `, 'dim'),
    cell(rolesText(roles), rolesWidth, 'strong'),
    span(` ${text}`, PAST_STYLES[style] ?? style),
    span(count > 1 ? ` (${count} times)` : '', 'dim'),
  ]);
}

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
    : [[], heading(width, 'Recent events').line, ...eventLines(entries.map(itemOf), width)];
}
