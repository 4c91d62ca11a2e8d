/** The lanes of the overview: each role's states, the client load and the faults, with the present at the right. */
import { durationText } from '../../base/duration.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { LaneChange, LaneState } from '../history/lanes.js';
import type { Scene } from '../scene.js';
import { cell, span, textWidth, type Line, type Span } from '../text.js';

/** In the order of precedence within one column, so that a gap shorter than a column is not lost. */
const LOOK: Readonly<Record<LaneState, readonly [sign: Span, meaning: string]>> = {
  down: [span('✕', 'bad'), 'down'],
  paused: [span('░', 'wait'), 'paused'],
  stale: [span('▒', 'wait'), 'active but unusable'],
  cutOff: [span('○', 'wait'), 'unreachable'],
  starting: [span('·', 'wait'), 'starting'],
  leading: [span('█', 'good'), 'active'],
  observer: [span('~'), 'observer'],
  following: [span('─'), 'standby'],
};

const BLANK = span(' ');

function signAt(changes: readonly LaneChange[], fromMs: number, toMs: number): Span {
  const within = changes.filter((each, at) => each.fromMs < toMs && (changes[at + 1]?.fromMs ?? Infinity) > fromMs);
  const state = (Object.keys(LOOK) as LaneState[]).find((each) => within.some((change) => change.state === each));
  return state === undefined ? BLANK : LOOK[state][0];
}

/** At most `room` lines. NameNodes come first; with room to spare, the other roles and a legend are added. */
export function timelineLines({ history, nowMs, writer }: Scene, width: number, room: number): readonly Line[] {
  const { stepMs } = history.writes;
  const roles = rolesOf(history.status).filter(({ kind }) => kind !== 'datanode');
  const labelWidth = Math.max(6, ...roles.map(({ id }) => textWidth(id))) + 1;
  const count = Math.max(width - labelWidth, 1);
  const columns = Array.from({ length: count }, (_, index) => Math.floor(nowMs / stepMs) - count + 1 + index);
  const lane = (label: string, sign: (column: number) => Span): Line => {
    const line = [cell(label, labelWidth, 'strong')];
    for (const { text, style } of columns.map(sign)) {
      const last = line.at(-1);
      if (last?.style === style) line[line.length - 1] = { style, text: last.text + text };
      else line.push({ text, style });
    }
    return line;
  };
  const roleLanes = (...kinds: string[]): readonly Line[] =>
    kinds
      .flatMap((kind) => roles.filter((role) => role.kind === kind))
      .map(({ id }) => lane(id, (at) => signAt(history.lanes.get(id) ?? [], at * stepMs, (at + 1) * stepMs)));
  const hasWrites = writer !== undefined || history.isRecording;
  const { buckets } = hasWrites ? history.writes : history.edits;
  const most = Math.max(1, ...columns.map((at) => buckets.get(at) ?? 0));
  const load = lane(hasWrites ? 'writes' : 'edits', (at) =>
    span(' ▁▂▃▄▅▆▇'.charAt(Math.ceil(((buckets.get(at) ?? 0) / most) * 7)), 'mark'),
  );
  const faults = lane('faults', (at) => {
    const last = history.marks.findLast(({ atMs }) => atMs < (at + 1) * stepMs);
    if (last === undefined || last.atMs < at * stepMs) return last?.isBroken ? span('─', 'bad') : BLANK;
    return last.kind === 'fault' ? span('▼', 'bad') : span('▲', 'good');
  });
  const main = [...roleLanes('namenode'), load, faults];
  const legend = [
    span(`${durationText(stepMs)} per column  `, 'dim'),
    ...Object.values(LOOK).flatMap(([sign, meaning]) => [sign, span(` ${meaning}  `, 'dim')]),
  ];
  const others = room >= roles.length + 3 ? roleLanes('zkfc', 'journalnode', 'zookeeper') : [];
  return [...main, ...others, legend].slice(0, room);
}
