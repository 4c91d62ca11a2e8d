/**
 * Where the picture puts things: a column for each host, a row for each kind of role, and the client outside the hosts.
 * Lengths are in the picture's own units, which grow with the room that it has.
 */
import type { Picture } from '../../../../dashboard/sim/picture.js';

export type PictureHost = Picture['hosts'][number];
export type PictureRole = PictureHost['roles'][number];
export type Kind = Exclude<PictureRole['kind'], 'kdc'>;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

export interface Layout extends Size {
  /** The distance between two hosts. */
  readonly column: number;
  /** There is no room beside the hosts, so the client is above them and each role names its kind. */
  readonly isNarrow: boolean;
  readonly hosts: ReadonlyMap<string, Box>;
  /** Also has the client. */
  readonly roles: ReadonlyMap<string, Box>;
  readonly rows: readonly (Point & { readonly kind: Kind })[];
  readonly nameNodes: readonly string[];
  /** The height at which the client's lines cross the hosts. */
  readonly laneY: number;
  readonly links: readonly (readonly [string, string])[];
}

export const CLIENT = 'client';
export const HOST_TITLE_HEIGHT = 26;

/** Top to bottom, with the least room above each row, which a countdown needs, and the row's height. */
const ROWS: readonly (readonly [Kind, number, number])[] = [
  ['zookeeper', 44, 46],
  ['zkfc', 60, 46],
  ['namenode', 62, 54],
  ['journalnode', 52, 46],
  ['datanode', 10, 26],
];
const MARGIN = 9;
const CAPTION_WIDTH = 122;
const CLIENT_WIDTH = 118;
const LEAST_COLUMN = 136;
/** The narrow picture's least width, and its room for the client and for the client's lines. */
const NARROW = { width: 350, top: 40, left: 14 };

function linksOf(hosts: readonly PictureHost[]): Layout['links'] {
  const between = (upper: readonly string[], lower: readonly string[]): Layout['links'] =>
    upper.flatMap((a) => lower.map((b) => [a, b] as const));
  const servers = idsOf(hosts, 'zookeeper');
  return [
    ...servers.flatMap((id, index) => between([id], servers.slice(index + 1))),
    ...between(servers, idsOf(hosts, 'zkfc')),
    ...hosts.flatMap((host) => between(idsOf([host], 'zkfc'), idsOf([host], 'namenode'))),
    ...between(idsOf(hosts, 'namenode'), idsOf(hosts, 'journalnode')),
  ];
}

const idsOf = (hosts: readonly PictureHost[], kind: Kind): readonly string[] =>
  hosts.flatMap(({ roles }) => roles.filter((role) => role.kind === kind).map(({ id }) => id));

/** `room` is in pixels. */
export function layoutOf(hosts: readonly PictureHost[], room: Size): Layout {
  const wide = CLIENT_WIDTH + CAPTION_WIDTH + hosts.length * LEAST_COLUMN;
  const isNarrow = room.width < 0.85 * wide;
  const [top, left, right] = isNarrow ? [NARROW.top, NARROW.left, 0] : [1, CLIENT_WIDTH, CAPTION_WIDTH];
  const used = ROWS.filter(([kind]) => idsOf(hosts, kind).length > 0);
  const least = used.reduce((sum, [, gap, height]) => sum + gap + height, top + HOST_TITLE_HEIGHT + MARGIN + 1);
  const scale = Math.min(room.width / (isNarrow ? NARROW.width : wide), room.height / least);
  const [width, height] = [room.width / scale, room.height / scale];
  const stretch = 1 + (height - least) / used.reduce((sum, [, gap]) => sum + gap, 0);
  const column = (width - left - right) / hosts.length;
  const boxWidth = Math.min(column - (column < 90 ? 10 : isNarrow ? 20 : 32), 168);
  const roles = new Map<string, Box>();
  const rows: (Point & { kind: Kind })[] = [];
  let [y, laneY] = [top + HOST_TITLE_HEIGHT, 0];
  for (const [kind, gap, rowHeight] of used) {
    if (kind === 'namenode') laneY = y + gap * stretch - 44;
    y += gap * stretch;
    for (const [index, host] of hosts.entries())
      for (const id of idsOf([host], kind))
        roles.set(id, { x: left + (index + 0.5) * column - boxWidth / 2, y, width: boxWidth, height: rowHeight });
    rows.push({ kind, x: width - right + 6, y: y + rowHeight / 2 });
    y += rowHeight;
  }
  const above = { x: 1, y: 1, width: width - 3, height: NARROW.top - 9 };
  roles.set(CLIENT, isNarrow ? above : { x: 2, y: laneY - 32, width: CLIENT_WIDTH - 20, height: 64 });
  const gutter = isNarrow ? 2 : 4;
  const boxes = hosts.map(({ name }, index): [string, Box] => [
    name,
    { x: left + index * column + gutter, y: top, width: column - 2 * gutter, height: y + MARGIN - top },
  ]);
  const [nameNodes, links] = [idsOf(hosts, 'namenode'), linksOf(hosts)];
  return { width, height, column, isNarrow, hosts: new Map(boxes), roles, rows, nameNodes, laneY, links };
}
