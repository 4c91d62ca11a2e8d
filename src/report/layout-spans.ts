/** The named spans of a timeline: a bar each, with its label inside it, or else below it on a leader line. */
import type { Figure } from './figure.js';
import { textWidth, xOf, type Scale } from './place.js';

export interface NamedSpan {
  readonly fromMs: number;
  readonly toMs: number;
  readonly text: string;
  readonly title: string;
}

const BAR_HEIGHT = 15;
const ROW_HEIGHT = 13;
const LEADER_GAP = 4;
/** As many as a failover has phases, so each phase can have its own. */
const MOST_ROWS = 7;

interface Label {
  readonly leaderX: number;
  readonly width: number;
}

interface PlacedLabel extends Label {
  readonly x: number;
  readonly row: number;
}

export function layoutSpans(
  spans: readonly NamedSpan[],
  scale: Scale,
  y: number,
): { items: Figure['spans']; height: number } {
  const bars = spans
    .filter(({ fromMs, toMs }) => toMs >= scale.fromMs && fromMs <= scale.toMs)
    .map(({ fromMs, toMs, text, title }) => {
      const x = xOf(scale, fromMs);
      const exactWidth = xOf(scale, toMs) - x;
      const label = { leaderX: x + exactWidth / 2, width: textWidth(text) };
      const box = { x, y, width: Math.max(1.5, exactWidth), height: BAR_HEIGHT, title };
      return { box, text, label, fits: label.width + 8 <= box.width };
    });
  const placed = placeLabels(
    bars.flatMap(({ label, fits }) => (fits ? [] : label)),
    scale,
  );
  const items = bars.map(({ box, text, label, fits }) => {
    if (fits) return { ...box, leaderX: undefined, text: { x: label.leaderX - label.width / 2, y: y + 11, text } };
    const at = placed.get(label);
    const below = at && { x: at.x, y: y + BAR_HEIGHT + 12 + at.row * ROW_HEIGHT, text };
    return { ...box, leaderX: at?.leaderX, text: below };
  });
  const rows = Math.max(0, ...[...placed.values()].map(({ row }) => row + 1));
  return { items, height: items.length === 0 ? 0 : BAR_HEIGHT + rows * ROW_HEIGHT };
}

/**
 * The first labels point to the right and the others to the left, each group as a staircase. The split is the last one
 * at which no line crosses a label. Failing that, lines may cross labels, so that up to MOST_ROWS labels always fit.
 */
function placeLabels(labels: readonly Label[], scale: Scale): ReadonlyMap<Label, PlacedLabel> {
  if (labels.length > MOST_ROWS) return staircases(labels, labels.length, scale, true);
  for (let split = labels.length; split >= 0; split--) {
    const placed = staircases(labels, split, scale, true);
    if (placed.size === labels.length) return placed;
  }
  return staircases(labels, labels.length, scale, false);
}

function staircases(
  labels: readonly Label[],
  split: number,
  { left, right }: Scale,
  avoidsLines: boolean,
): ReadonlyMap<Label, PlacedLabel> {
  const placed = new Map<Label, PlacedLabel>();
  const place = (label: Label, pointsRight: boolean): void => {
    const [after, before] = [label.leaderX + LEADER_GAP, label.leaderX - LEADER_GAP - label.width];
    const x = after + label.width <= right && (pointsRight || before < left) ? after : Math.max(left, before);
    const free = Array.from({ length: MOST_ROWS }, (_, row) => ({ ...label, x, row })).find((candidate) =>
      placed.values().every((other) => {
        const isCrossed = crosses(candidate, other) || crosses(other, candidate);
        return !overlap(candidate, other) && !(avoidsLines && isCrossed);
      }),
    );
    if (free !== undefined) placed.set(label, free);
  };
  for (const label of labels.slice(0, split).toReversed()) place(label, true);
  for (const label of labels.slice(split)) place(label, false);
  return placed;
}

const overlap = (a: PlacedLabel, b: PlacedLabel): boolean =>
  a.row === b.row && a.x < b.x + b.width + 2 * LEADER_GAP && b.x < a.x + a.width + 2 * LEADER_GAP;

/** Whether the line of `a` passes through the text of `b`. */
const crosses = (a: PlacedLabel, b: PlacedLabel): boolean =>
  a.row >= b.row && a.leaderX > b.x - 2 && a.leaderX < b.x + b.width + 2;
