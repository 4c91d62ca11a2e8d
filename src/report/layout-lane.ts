/** One role's lane: its states as bars, its events as marks, and near by, their words. Pure. */
import type { Weight } from '../base/event-text.js';
import type { DrawnLane, Text } from './figure.js';
import { beside, Rows, textWidth, xOf, type Scale } from './place.js';
import type { Lane, Mark } from './story.js';
import { cut, momentText, rangeText } from './words.js';

const BAR = 14;
const WORDS_ROW = 13;
const MOST_WORD_ROWS = 5;
/** Marks nearer to each other than this are one. */
const NEAR = 4;

const WEIGHTS: readonly Weight[] = ['dim', 'plain', 'good', 'mark', 'wait', 'bad'];

export function layoutLane(
  lane: Lane,
  scale: Scale,
  place: { readonly x: number; readonly y: number; readonly close: boolean; readonly characters: number },
): DrawnLane {
  const { x, y, close } = place;
  const short = cut(lane.role, place.characters);
  const marks = lane.marks.filter(({ atMs }) => atMs >= scale.fromMs && atMs <= scale.toMs);
  const marked = close ? worded(marks, scale, y) : clustered(marks, scale, y);
  return {
    x: scale.left,
    y,
    width: scale.right - scale.left,
    height: BAR + 2 + (close ? marked.rows * WORDS_ROW + 4 : 8),
    role: lane.role,
    label: { x, y: y + 12, text: short, ...(short === lane.role ? {} : { title: lane.role }) },
    stretches: lane.stretches
      .filter(({ fromMs, toMs }) => toMs > scale.fromMs && fromMs < scale.toMs)
      .map(({ fromMs, toMs, state }) => {
        const start = xOf(scale, fromMs);
        const width = Math.max(1.5, xOf(scale, toMs) - start);
        const fits = textWidth(state) + 8 <= width;
        return {
          x: start,
          y: y + 1,
          width,
          height: BAR,
          state,
          text: fits ? { x: start + 5, y: y + 11.5, text: state } : undefined,
          title: `${lane.role} ${state}: ${rangeText(fromMs, toMs)}`,
        };
      }),
    marks: marked.marks,
    words: marked.words,
  };
}

interface Marked {
  readonly marks: DrawnLane['marks'];
  readonly words: readonly Text[];
  readonly rows: number;
}

const titleOf = ({ atMs, text }: Mark): string => `${momentText(atMs)} s: ${text}`;

function clustered(marks: readonly Mark[], scale: Scale, y: number): Marked {
  const clusters: { x: number; members: Mark[] }[] = [];
  for (const mark of marks) {
    const x = xOf(scale, mark.atMs);
    const last = clusters.at(-1);
    if (last !== undefined && x - last.x < NEAR) last.members.push(mark);
    else clusters.push({ x, members: [mark] });
  }
  return {
    rows: 0,
    words: [],
    marks: clusters.map(({ x, members }) => ({
      x,
      y: y + BAR + 5,
      weight: heaviest(members),
      title: [
        ...members.slice(0, 12).map(titleOf),
        ...(members.length > 12 ? [`… and ${members.length - 12} more`] : []),
      ].join('\n'),
    })),
  };
}

/**
 * Each mark in the first row where its words touch no others, one below the other as they came. Where there are too
 * many, the weightiest are chosen.
 */
function worded(marks: readonly Mark[], scale: Scale, y: number): Marked {
  const place = (rows: Rows, mark: Mark): { row: number; x: number } | undefined => {
    if (mark.short === '') return undefined;
    const x = xOf(scale, mark.atMs);
    const room = textWidth(mark.short);
    const at = beside(x, room, scale.left, scale.right, 5);
    const row = rows.place(Math.min(x - 3, at) - 2, Math.max(x + 3, at + room) + 5);
    return row === undefined ? undefined : { row, x: at };
  };
  const trial = new Rows(MOST_WORD_ROWS);
  const chosen = new Set(
    [...marks].sort((a, b) => weightOf(b) - weightOf(a)).filter((mark) => place(trial, mark) !== undefined),
  );
  const rows = new Rows(MOST_WORD_ROWS);
  const words: Text[] = [];
  const drawn = marks.map((mark) => {
    const placed = chosen.has(mark) ? place(rows, mark) : undefined;
    const row = placed?.row ?? 0;
    if (placed !== undefined) words.push({ x: placed.x, y: y + BAR + 11 + row * WORDS_ROW, text: mark.short });
    return { x: xOf(scale, mark.atMs), y: y + BAR + 7 + row * WORDS_ROW, weight: mark.weight, title: titleOf(mark) };
  });
  return { rows: Math.max(rows.used, marks.length > 0 ? 1 : 0), words, marks: drawn };
}

const heaviest = (marks: readonly Mark[]): Weight =>
  marks.reduce((most, mark) => (weightOf(mark) > weightOf(most) ? mark : most)).weight;

const weightOf = ({ weight }: Mark): number => WEIGHTS.indexOf(weight);
