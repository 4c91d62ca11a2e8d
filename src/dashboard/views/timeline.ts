/** The overview's lanes: each role's states, the client load and the faults. They grow from the left, then scroll. */
import type { RoleStatus } from '../../cluster/status.js';
import { servicesByUrgency } from '../history/history.js';
import type { LaneChange, LaneState } from '../history/lanes.js';
import { countIn } from '../history/load.js';
import { isStopped } from '../history/service.js';
import { clockText } from '../protocol/format.js';
import { rolesOfKind } from '../protocol/roles.js';
import type { Scene } from '../scene.js';
import { cell, lineWidth, plainText, span, textWidth, type Line, type Span } from '../text.js';

/** In the order of precedence within one column, so that a gap shorter than a column is not lost. */
const LOOK: Readonly<Record<LaneState, readonly [sign: Span, meaning: string]>> = {
  down: [span('✕', 'bad'), 'down'],
  paused: [span('░', 'wait'), 'paused'],
  stale: [span('▒', 'wait'), 'stale or silent active'],
  cutOff: [span('○', 'wait'), 'unreachable'],
  starting: [span('·', 'wait'), 'starting'],
  leading: [span('█', 'good'), 'active'],
  observer: [span('~'), 'observer'],
  following: [span('─'), 'standby'],
};

const BLANK = span(' ');
const FAULT = span('▼', 'bad');
const REPAIR = span('▲', 'good');
const PRECEDENCE = Object.keys(LOOK) as readonly LaneState[];
const TICK_COLUMNS = 20;

/** Each sign of a lane and what it means. */
export const LEGEND: readonly Line[] = [
  ...Object.values(LOOK).reverse(),
  [FAULT, 'fault'] as const,
  [REPAIR, 'repair'] as const,
].map(([sign, meaning]) => [sign, span(` ${meaning}  `, 'dim')]);

/** One sign for each of `count` columns from `first`. */
function signsOf(changes: readonly LaneChange[], stepMs: number, first: number, count: number): readonly Span[] {
  const ranks = new Array<number>(count).fill(Infinity);
  for (const [index, { fromMs, state }] of changes.entries()) {
    const end = Math.min(Math.ceil((changes[index + 1]?.fromMs ?? Infinity) / stepMs) - first, count);
    for (let at = Math.max(Math.floor(fromMs / stepMs) - first, 0); at < end; at++)
      ranks[at] = Math.min(ranks[at] ?? Infinity, PRECEDENCE.indexOf(state));
  }
  const looks = Object.values(LOOK);
  return ranks.map((rank) => looks[rank]?.[0] ?? BLANK);
}

/** At most `room` lines. NameNodes come first; with room to spare, a time axis, a legend and other roles are added. */
export function timelineLines(
  { history, nowMs, replay, watched, drill, writer }: Scene,
  width: number,
  room: number,
): readonly Line[] {
  const { status, lanes, marks } = history;
  const nameNodes = servicesByUrgency(history).flatMap((name) => rolesOfKind(status, 'namenode', name));
  const others: RoleStatus[] = [];
  for (const kind of ['zkfc', 'journalnode', 'zookeeper'] as const) {
    const roles = rolesOfKind(status, kind);
    if (nameNodes.length + others.length + roles.length + 4 <= room) others.push(...roles);
  }
  const labelWidth = Math.max(6, ...[...nameNodes, ...others].map(({ id }) => textWidth(id))) + 1;
  const beganMs = Math.min(nowMs, ...[...lanes.values()].map(([change]) => change?.fromMs ?? nowMs));
  // A history that is shorter than the screen is drawn at a finer scale.
  const steps = ((replay?.toMs ?? nowMs) - beganMs) / history.edits.stepMs;
  const zoom = [4, 2].find((each) => steps * each < width - labelWidth - 1) ?? 1;
  const stepMs = history.edits.stepMs / zoom;
  const last = Math.floor(nowMs / stepMs);
  const first = Math.max(Math.floor(beganMs / stepMs), last - Math.max(width - labelWidth, 1) + 1);
  const columns = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const lane = (label: string, signs: readonly Span[]): Line => {
    const line = [cell(label, labelWidth, 'strong')];
    for (const { text, style } of signs) {
      const before = line.at(-1);
      if (before?.style === style) line[line.length - 1] = { style, text: before.text + text };
      else line.push({ text, style });
    }
    return line;
  };
  const roleLane = ({ id }: RoleStatus): Line => lane(id, signsOf(lanes.get(id) ?? [], stepMs, first, columns.length));
  const hasWrites = writer !== undefined || history.isRecording;
  const counted = hasWrites ? history.writes : history.edits;
  // The current bucket is still filling, and would look like a drop in the load.
  const counts = columns
    .filter((at) => (at + 1) * stepMs <= nowMs - (nowMs % counted.stepMs))
    .map((at) => countIn(counted, at * stepMs, (at + 1) * stepMs));
  const most = Math.max(0, ...counts);
  const load = counts.map((count) => span(' ▁▂▃▄▅▆▇'.charAt(Math.ceil((count / most) * 7)), 'mark'));
  const idle = span(
    watched || drill || hasWrites || isStopped(history) ? 'none seen' : 'none; w starts a writer',
    'dim',
  );
  const faults = columns.map((at) => {
    const mark = marks.findLast(({ atMs }) => atMs < (at + 1) * stepMs);
    if (mark === undefined || mark.atMs < at * stepMs) return mark?.isBroken ? span('─', 'bad') : BLANK;
    return mark.kind === 'fault' ? FAULT : REPAIR;
  });
  const isFromLogs = replay?.incident !== undefined;
  const main = [
    ...nameNodes.map(roleLane),
    ...(isFromLogs ? [] : [lane(hasWrites ? 'writes' : 'edits', most > 0 ? load : [idle])]),
    ...(isFromLogs || watched
      ? []
      : [lane('faults', faults.every((sign) => sign === BLANK) ? [span('none', 'dim')] : faults)]),
  ];
  if (room < main.length + 2) return main.slice(0, room);
  const ticks = Array.from({ length: Math.floor((width - labelWidth) / TICK_COLUMNS) }, (_, index) =>
    cell(`└${clockText((first + index * TICK_COLUMNS) * stepMs).slice(0, stepMs < 50 ? 10 : 8)}`, TICK_COLUMNS, 'dim'),
  );
  const all = [...main, ...others.map(roleLane)];
  const drawn = plainText(all.flat());
  const legend = [[span('Timeline  ', 'strong')], ...LEGEND.filter(([sign]) => sign && drawn.includes(sign.text))];
  while (legend.length > 1 && lineWidth(legend.flat()) > width) legend.pop();
  const rule = span('─'.repeat(Math.max(width - lineWidth(legend.flat()), 0)), 'dim');
  return [[...legend.flat(), rule], ...all, lane('', ticks)];
}
