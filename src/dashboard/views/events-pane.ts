/** The bottom of the overview: the events and, on a large screen, the details of the selected role. */
import { itemOf, type FeedItem } from '../history/feed.js';
import { matches } from '../list.js';
import { INDENT, sideBySide } from '../protocol/layout.js';
import type { DashboardState } from '../state.js';
import { span, type Line } from '../text.js';
import { wrappedEvents } from './events.js';
import { roleDetails } from './roles.js';
import type { Claim } from './shares.js';

export interface EventsPane {
  readonly lines: readonly Line[];
  /** By how many events the list can be scrolled back. */
  olderEvents(): number;
}

function shownEvents({ scene, showsAllEvents, filter }: DashboardState): readonly FeedItem[] {
  const items = showsAllEvents ? scene.history.feed.all.map(itemOf) : scene.history.feed.major;
  return filter === '' ? items : items.filter(({ roles, text }) => matches(`${roles.join(' ')} ${text}`, filter));
}

const hasDetails = ({ size }: DashboardState, rows: number): boolean => size.width >= 120 && rows >= 6;

/** Events scroll, so they borrow no rows. A filter does not change their claim. */
export function eventsClaim(state: DashboardState, share: number): Claim {
  const { major } = state.scene.history.feed;
  const isFull = major.length >= share || hasDetails(state, share) || state.showsAllEvents;
  const rows = isFull ? share : wrappedEvents(major, state.size.width - INDENT).flat().length || 1;
  return { share, fills: Math.min(rows, share), needs: 0 };
}

/** The last `rows` lines. An event that is longer than that shows its beginning. */
function lastLines(events: readonly (readonly Line[])[], rows: number): readonly Line[] {
  const last = events.at(-1) ?? [];
  if (last.length <= rows) return events.flat().slice(-rows);
  const rest = last.slice(rows - 1).flatMap((line, at) => (at === 0 ? line : [span(' '), ...line.slice(1)]));
  return [...last.slice(0, rows - 1), rest];
}

export function eventsPane(state: DashboardState, rows: number): EventsPane {
  const items = shownEvents(state);
  const width = state.size.width - INDENT;
  const paneWidth = hasDetails(state, rows) ? Math.floor(width / 3) - 2 : 0;
  const upTo = (end: number): readonly (readonly Line[])[] =>
    wrappedEvents(items.slice(Math.max(end - rows, 0), end), paneWidth === 0 ? width : width - paneWidth - 3);
  const onFirstPage = (): number => {
    let used = 0;
    return upTo(rows).filter(({ length }, at) => {
      used += length;
      return used <= rows || at === 0;
    }).length;
  };
  const olderEvents = (): number => items.length - onFirstPage();
  const end = items.length - state.eventScroll;
  const none = [span(state.filter === '' ? 'No events yet.' : 'No event matches.', 'dim')];
  const lines = items.length === 0 ? [none] : lastLines(upTo(end >= rows ? end : Math.max(end, onFirstPage())), rows);
  if (paneWidth === 0) return { lines, olderEvents };
  const details = roleDetails(state.scene, state.role, paneWidth, rows);
  return { lines: sideBySide(lines, details, width - paneWidth, rows), olderEvents };
}
