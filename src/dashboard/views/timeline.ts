/** The overview's lanes: each role's states, the client load and the faults. They grow from the left, then scroll. */
import type { RoleStatus } from '../../cluster/status.js';
import { servicesByUrgency } from '../history/history.js';
import type { LaneChange, LaneState, Mark } from '../history/lanes.js';
import { countIn } from '../history/load.js';
import { isStopped } from '../history/service.js';
import { clockText } from '../protocol/format.js';
import { INDENT, rule } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import { wasSuspended, type Scene } from '../scene.js';
import { cell, lineWidth, plainText, span, textWidth, type Line, type Span } from '../text.js';

/** In the order of precedence within one column, so that a gap shorter than a column is not lost. */
const LOOK: Readonly<Record<LaneState, readonly [sign: Span, meaning: string]>> = {
  down: [span('✕', 'bad'), 'down'],
  paused: [span('░', 'wait'), 'paused'],
  stale: [span('▒', 'wait'), 'stale or silent'],
  cutOff: [span('○', 'wait'), 'unreachable'],
  starting: [span('·', 'wait'), 'starting'],
  leading: [span('█', 'good'), 'active'],
  observer: [span('~'), 'observer'],
  following: [span('─'), 'standby'],
};

const BLANK = span(' ');
const AXIS = span('─', 'dim');
const IN_FORCE = span('━', 'wait');
const FAULT = span('▼', 'wait');
const REPAIR = span('▲', 'good');
const SUSPENDED = span('?', 'dim');
const PRECEDENCE = Object.keys(LOOK) as readonly LaneState[];
const TICK = '┴';
const TICK_COLUMNS = 20;

type Entry = readonly [sign: Span, meaning: string];

const MARKS: readonly Entry[] = [
  [FAULT, 'fault'],
  [IN_FORCE, 'fault in force'],
  [REPAIR, 'repair'],
];
const ENTRIES: readonly Entry[] = [
  ...[LOOK.leading, LOOK.following, LOOK.down, LOOK.paused, LOOK.stale, LOOK.cutOff, LOOK.observer, LOOK.starting],
  ...MARKS,
  [SUSPENDED, 'suspended'],
];
const entryLine = ([sign, meaning]: Entry): Line => [sign, span(` ${meaning}`, 'dim')];

/** Each sign and what it means. */
export const LEGEND: readonly Line[] = ENTRIES.map(entryLine);
const ALWAYS_EXPLAINED = 2;

export interface Timeline {
  /** The title with the legend, and the lanes. */
  readonly lines: readonly Line[];
  /** The times, the faults and the repairs. */
  readonly axis: Line;
  /** The part of the legend for which the title has no room. */
  readonly restOfLegend: readonly Line[];
}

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

/** A role, or the client load. */
export type Lane = RoleStatus | 'load';

/** Each NameNode, and the load, which logs do not show. */
export const mainLanes = ({ history, replay }: Scene): readonly Lane[] => [
  ...rolesOfKind(history.status, 'namenode'),
  ...(replay?.incident === undefined ? (['load'] as const) : []),
];

/** At most `room` lanes. Of the main ones, observers give way first, then the load, and then the calm nameservices. */
export function lanesOf(scene: Scene, room: number): readonly Lane[] {
  const { history } = scene;
  const main = mainLanes(scene);
  if (main.length > room) {
    const urgent = servicesByUrgency(history).flatMap((name) => rolesOfKind(history.status, 'namenode', name));
    const rankOf = (lane: Lane): number =>
      lane === 'load' ? main.length : lane.haState === 'OBSERVER' ? main.length + 1 : urgent.indexOf(lane);
    const kept = main.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, Math.max(room, 0));
    return main.filter((lane) => kept.includes(lane));
  }
  const lanes = [...main];
  for (const kind of ['zkfc', 'journalnode', 'zookeeper'] as const) {
    const roles = rolesOfKind(history.status, kind);
    if (lanes.length + roles.length <= room) lanes.push(...roles);
  }
  return lanes;
}

export function timeline(scene: Scene, width: number, shown: readonly Lane[], axisLabel: string): Timeline {
  const { history, nowMs, replay, watched, drill, writer } = scene;
  const { lanes, marks } = history;
  const labelWidth = Math.max(6, ...shown.map((each) => (each === 'load' ? 0 : textWidth(each.id)))) + INDENT + 1;
  const beganMs = Math.min(nowMs, ...[...lanes.values()].map(([change]) => change?.fromMs ?? nowMs));
  // A history that is shorter than the screen is drawn at a finer scale.
  const steps = ((replay?.toMs ?? nowMs) - beganMs) / history.edits.stepMs;
  const zoom = [4, 2].find((each) => steps * each < width - labelWidth - 1) ?? 1;
  const stepMs = history.edits.stepMs / zoom;
  const last = Math.floor(nowMs / stepMs);
  const first = Math.max(Math.floor(beganMs / stepMs), last - Math.max(width - labelWidth, 1) + 1);
  const columns = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const lane = (label: string, signs: readonly Span[], margin = '  '): Line => {
    const line = [span(margin, 'dim'), cell(label, labelWidth - INDENT, 'strong')];
    for (const { text, style } of signs) {
      const before = line.at(-1);
      if (before?.style === style) line[line.length - 1] = { style, text: before.text + text };
      else line.push({ text, style });
    }
    return line;
  };
  const observed = (signs: readonly Span[]): readonly Span[] =>
    signs.map((sign, at) => (wasSuspended(scene, (first + at) * stepMs, (first + at + 1) * stepMs) ? SUSPENDED : sign));
  const roleLane = ({ id }: RoleStatus): Line => {
    const signs = signsOf(lanes.get(id) ?? [], stepMs, first, columns.length);
    // A lab's roles record their own events meanwhile.
    return lane(id, watched ? observed(signs) : signs);
  };
  const hasWrites = writer !== undefined || history.isRecording;
  const counted = hasWrites ? history.writes : history.edits;
  // The current bucket is still filling, and would look like a drop in the load.
  const counts = columns
    .filter((at) => (at + 1) * stepMs <= nowMs - (nowMs % counted.stepMs))
    .map((at) => countIn(counted, at * stepMs, (at + 1) * stepMs));
  const most = Math.max(0, ...counts);
  const load = observed(counts.map((count) => span(' ▁▂▃▄▅▆▇'.charAt(Math.ceil((count / most) * 7)), 'mark')));
  const idle = span(
    watched || drill || hasWrites || isStopped(history) ? 'none seen' : 'none; w starts a writer',
    'dim',
  );
  const isFromLogs = replay?.incident !== undefined;
  const hasLoad = most > 0 || (hasWrites && load.includes(SUSPENDED));
  const drawn = shown.map((each) =>
    each === 'load' ? lane(hasWrites ? 'writes' : 'edits', hasLoad ? load : [idle]) : roleLane(each),
  );
  const faults = isFromLogs || watched ? [] : columns.map((at) => faultSign(marks, at * stepMs, (at + 1) * stepMs));
  const clockAt = (column: number): string => clockText((first + column) * stepMs).slice(0, stepMs < 50 ? 10 : 8);
  const axis = axisSigns(faults, width - labelWidth, clockAt);
  const [title = [], ...restOfLegend] = legendLines([...drawn.flat(), ...axis], width);
  const labelled = lane(axisLabel, axis, axisLabel === '' ? '  ' : '─ ');
  // If the marks leave no room for a time, that of the first column replaces the label.
  const start = cell(`${clockAt(0).slice(0, 8)}${TICK}`, labelWidth, 'dim', 'right');
  return {
    lines: [rule(title, [], width), ...drawn],
    axis: axis.some(({ text }) => text === TICK) ? labelled : [start, ...axis],
    restOfLegend,
  };
}

/** A fault or repair within the period, or else whether a fault is in force. */
function faultSign(marks: readonly Mark[], fromMs: number, toMs: number): Span {
  const mark = marks.findLast(({ atMs }) => atMs < toMs);
  if (mark === undefined || mark.atMs < fromMs) return mark?.isBroken ? IN_FORCE : AXIS;
  return mark.kind === 'fault' ? FAULT : REPAIR;
}

/** The faults' signs with times between them. A time moves to the right rather than touch a fault or a repair. */
function axisSigns(faults: readonly Span[], count: number, clockAt: (column: number) => string): readonly Span[] {
  const signs = Array.from({ length: Math.max(count, 0) }, (_, column) => faults[column] ?? AXIS);
  const length = clockAt(0).length + 1;
  const isFree = (at: number): boolean =>
    signs.slice(Math.max(at - 1, 0), at + length + 1).every((sign) => sign !== FAULT && sign !== REPAIR);
  const ticks: number[] = [];
  for (let at = 0; at + length <= count; at++) {
    const previous = ticks.at(-1) ?? -TICK_COLUMNS;
    const isDue = Math.floor(at / TICK_COLUMNS) > Math.floor(previous / TICK_COLUMNS) && at > previous + length;
    if (isDue && isFree(at)) ticks.push(at);
  }
  for (const at of ticks)
    signs.splice(at, length, ...[...`${TICK}${clockAt(at)}`].map((character) => span(character, 'dim')));
  return signs;
}

/** The title with the meaning of every sign that is on screen: in shorter words if need be, and then in more lines. */
function legendLines(drawn: Line, width: number): readonly Line[] {
  const text = plainText(drawn);
  const used = ENTRIES.filter(([sign], at) => at < ALWAYS_EXPLAINED || text.includes(sign.text));
  const faults = used.flatMap(([sign]) => (sign === FAULT || sign === IN_FORCE ? sign.text : [])).join('');
  const brief = used.flatMap((entry): readonly Entry[] => {
    const [sign] = entry;
    if (sign === FAULT || sign === IN_FORCE)
      return faults.startsWith(sign.text) ? [[{ ...sign, text: faults }, 'fault']] : [];
    return [entry === LOOK.stale ? [sign, 'stale'] : entry];
  });
  const room = width - INDENT - 3;
  const laidOut = (entries: readonly Entry[], gap: string): readonly Line[] => {
    const lines: Span[][] = [[span('Timeline', 'strong')]];
    for (const entry of entries.map(entryLine)) {
      const last = lines.at(-1) ?? [];
      if (lineWidth([...last, ...entry]) + gap.length <= room) last.push(span(gap), ...entry);
      else lines.push([...entry]);
    }
    return lines;
  };
  const spacious = laidOut(brief, '  ');
  return [laidOut(used, '  '), spacious, laidOut(brief, ' ')].find(({ length }) => length === 1) ?? spacious;
}
