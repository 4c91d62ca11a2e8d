/**
 * Where everything of a timeline goes: pure numbers. Names stand in a column at the left; from top to bottom come the
 * scale, named pieces of time, faults, what was done, the client's strip, and a lane a role, grouped by host. No two
 * texts overlap: what finds no room is told by the mark's title alone.
 */
import type { Box, DrawnLane, Figure, Text } from './figure.js';
import { layoutClient } from './layout-client.js';
import { layoutLane } from './layout-lane.js';
import { layoutSpans, type NamedSpan } from './layout-spans.js';
import { beside, Rows, SMALL_TEXT, textWidth, ticksOf, xOf, type Scale } from './place.js';
import type { Lane, Story } from './story.js';
import { cut, momentText, rangeText } from './words.js';

export interface View {
  readonly fromMs: number;
  readonly toMs: number;
  /** What the scale counts from. */
  readonly zeroMs: number;
  readonly spans: readonly NamedSpan[];
  /** Words beside marks, and only the lanes on which something happens. */
  readonly close: boolean;
}

const WIDTH = 860;
const RIGHT = 12;
const ROW = 17;
const GAP = 8;

export function layoutFigure(story: Story, view: View): Figure {
  const lanes = view.close ? story.lanes.filter((lane) => isBusy(lane, view)) : story.lanes;
  const names = nameColumns(lanes);
  const left = names.left;
  const right = WIDTH - RIGHT;
  const scale: Scale = { fromMs: view.fromMs, toMs: view.toMs, left, right };
  const top = 26;
  let y = top + 4;

  const spans = layoutSpans(view.spans, scale, y);
  if (spans.height > 0) y += spans.height + GAP;
  const faults = layoutBands(story, view, scale, y);
  y += faults.height;
  const flags = layoutFlags(story, view, scale, y);
  y += flags.height;
  const client = layoutClient(story.client, scale, y);
  if (client !== undefined) y += client.height + GAP;

  const drawn: DrawnLane[] = [];
  const hosts: { text: Text; lineY: number }[] = [];
  let host: string | undefined;
  for (const lane of lanes) {
    if (lane.host !== host) {
      y += GAP;
      host = lane.host;
      const short = cut(host, names.hostCharacters);
      hosts.push({
        text: { x: 0, y: y + 12, text: short, ...(short === host ? {} : { title: host }) },
        lineY: y - GAP / 2,
      });
    }
    const placed = layoutLane(lane, scale, { x: names.roleX, y, close: view.close, characters: names.roleCharacters });
    drawn.push(placed);
    y += placed.height;
  }
  const height = y + 4;
  return {
    width: WIDTH,
    height,
    left,
    right,
    top,
    ticks: ticksOf(scale, view.zeroMs).filter((tick, index, all) => index < all.length - 1 || tick.x < right - 20),
    spans: spans.items,
    cutsX: view.close
      ? [...new Set(view.spans.flatMap((span) => [xOf(scale, span.fromMs), xOf(scale, span.toMs)]))]
      : [],
    bands: faults.items.map(({ roles, ...band }) => ({
      ...band,
      shades: drawn
        .filter(({ role }) => roles.has(role))
        .map((lane) => ({ x: band.x, y: lane.y, width: band.width, height: lane.height })),
    })),
    flags: flags.items,
    client,
    hosts,
    lanes: drawn,
  };
}

function isBusy(lane: Lane, { fromMs, toMs }: View): boolean {
  const within = (ms: number): boolean => ms > fromMs && ms < toMs;
  return (
    lane.kind === 'namenode' ||
    lane.kind === 'zkfc' ||
    lane.marks.some(({ atMs }) => within(atMs)) ||
    lane.stretches.some((stretch) => within(stretch.fromMs))
  );
}

/** Names get the room they need, within bounds: long ones are cut, with the whole as a title. */
function nameColumns(lanes: readonly Lane[]): {
  left: number;
  roleX: number;
  hostCharacters: number;
  roleCharacters: number;
} {
  const hostCharacters = 12;
  const roleCharacters = 14;
  // Host names are bold.
  const room = (names: readonly string[], characters: number, size: number): number =>
    Math.ceil(Math.max(30, ...names.map((name) => textWidth(cut(name, characters), size)))) + 10;
  const roleX = room(
    lanes.map(({ host }) => host),
    hostCharacters,
    13,
  );
  const left = roleX + room([...lanes.map(({ role }) => role), 'client'], roleCharacters, 12);
  return { hostCharacters, roleCharacters, roleX, left };
}

interface PlacedBand extends Box {
  readonly family: Figure['bands'][number]['family'];
  readonly text: Text;
  readonly title: string;
  readonly roles: ReadonlySet<string>;
}

function layoutBands(
  story: Story,
  view: View,
  scale: Scale,
  y: number,
): { items: readonly PlacedBand[]; height: number } {
  const rows = new Rows(Infinity);
  const items = story.bands
    .filter(({ fromMs, toMs }) => toMs > view.fromMs && fromMs < view.toMs)
    .map((band) => {
      const x = xOf(scale, band.fromMs);
      const width = Math.max(2, xOf(scale, band.toMs) - x);
      const most = Math.floor((scale.right - scale.left) / (SMALL_TEXT * 0.7));
      const text = cut(band.text, most);
      const room = textWidth(text);
      const textX = room + 8 <= width ? x + 4 : beside(x + width, room, scale.left, scale.right);
      const row = rows.place(Math.min(x, textX) - 2, Math.max(x + width, textX + room) + 4)!;
      const top = y + row * ROW;
      return {
        x,
        y: top,
        width,
        height: ROW - 3,
        family: band.family,
        roles: band.roles,
        title: `${band.text}: ${rangeText(band.fromMs, band.toMs)}`,
        text: { x: textX, y: top + 10.5, text },
      };
    });
  return { items, height: items.length === 0 ? 0 : rows.used * ROW + GAP };
}

function layoutFlags(story: Story, view: View, scale: Scale, y: number): { items: Figure['flags']; height: number } {
  const rows = new Rows(4);
  const items = story.flags
    .filter(({ atMs }) => atMs >= view.fromMs && atMs <= view.toMs)
    .map(({ atMs, text }) => {
      const x = xOf(scale, atMs);
      const short = cut(text, 40);
      const room = textWidth(short);
      const at = beside(x, room, scale.left, scale.right);
      const row = rows.place(Math.min(x, at) - 3, Math.max(x, at + room) + 6);
      return {
        x,
        y: y + (row ?? rows.used) * 14,
        title: `${momentText(atMs)} s: ${text}`,
        text:
          row === undefined
            ? undefined
            : { x: at, y: y + 11 + row * 14, text: short, ...(short === text ? {} : { title: text }) },
      };
    });
  return { items, height: items.length === 0 ? 0 : rows.used * 14 + 4 };
}
