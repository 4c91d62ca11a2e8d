/** The lines between the parts of the picture. */
import { CLIENT, type Box, type Layout, type Point } from './layout.js';

/** At least two points, joined by straight segments. */
export type Route = readonly Point[];

const ARC_HEIGHT = 44;
const CURVE_PARTS = 12;
const CORNER = 9;

function curve(from: Point, bend: Point, to: Point): Route {
  return Array.from({ length: CURVE_PARTS + 1 }, (_, index) => {
    const part = index / CURVE_PARTS;
    const mix = (axis: keyof Point): number =>
      (1 - part) ** 2 * from[axis] + 2 * part * (1 - part) * bend[axis] + part ** 2 * to[axis];
    return { x: mix('x'), y: mix('y') };
  });
}

/** Each NameNode has its own track. The farther ones lie outside, so that no two cross. */
function clientRoute({ nameNodes, laneY, isNarrow }: Layout, client: Box, nameNode: Box, index: number): Route {
  const offset = ((nameNodes.length - 1) / 2 - index) * Math.min(10, 16 / (nameNodes.length - 1));
  const [x, y] = [nameNode.x + nameNode.width * 0.2, laneY + offset];
  const end = [...curve({ x: x - CORNER, y }, { x, y }, { x, y: y + CORNER }), { x, y: nameNode.y }];
  if (!isNarrow) return [{ x: client.x + client.width, y }, ...end];
  const left = 8 - offset * 0.6;
  const turn = curve({ x: left, y: y - CORNER }, { x: left, y }, { x: left + CORNER, y });
  return [{ x: left, y: client.y + client.height }, ...turn, ...end];
}

/** Within a row, a route arcs over the roles in between. Otherwise it joins the edges that face each other. */
export function routeOf(layout: Layout, fromId: string, toId: string): Route | undefined {
  if (toId === CLIENT) return fromId === CLIENT ? undefined : routeOf(layout, toId, fromId)?.toReversed();
  const [a, b] = [layout.roles.get(fromId), layout.roles.get(toId)];
  if (a === undefined || b === undefined) return undefined;
  if (fromId === CLIENT)
    return layout.nameNodes.includes(toId) ? clientRoute(layout, a, b, layout.nameNodes.indexOf(toId)) : undefined;
  const [ax, bx] = [a.x + a.width / 2, b.x + b.width / 2];
  const line = (fromX: number, fromY: number, toX: number, toY: number): Route => [
    { x: fromX, y: fromY },
    { x: toX, y: toY },
  ];
  if (a.y < b.y) return line(ax, a.y + a.height, bx, b.y);
  if (b.y < a.y) return line(ax, a.y, bx, b.y + b.height);
  if (Math.abs(bx - ax) > 1.5 * layout.column)
    return curve({ x: ax, y: a.y }, { x: (ax + bx) / 2, y: a.y - ARC_HEIGHT }, { x: bx, y: b.y });
  const y = a.y + a.height / 2;
  return ax < bx ? line(a.x + a.width, y, b.x, y) : line(a.x, y, b.x + b.width, y);
}

export const pathOf = (route: Route): string => `M${route.map(({ x, y }) => `${x} ${y}`).join('L')}`;

/** Where a cut link has its cross: between two hosts, where it cannot seem to cut a link within one. */
export function crossOn(route: Route, { column }: Layout): Point {
  const span = Math.abs(pointOn(route, 1).x - pointOn(route, 0).x);
  return pointOn(route, Math.min(0.5, column / 2 / span));
}

export function distanceTo(route: Route, { x, y }: Point): number {
  const distances = route.slice(1).map((to, index) => {
    const from = route[index] ?? to;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const share = Math.max(0, Math.min(((x - from.x) * dx + (y - from.y) * dy) / (dx ** 2 + dy ** 2 || 1), 1));
    return Math.hypot(from.x + dx * share - x, from.y + dy * share - y);
  });
  return Math.min(...distances);
}

/** The point at that share of the route's length, with the direction there in degrees. */
export function pointOn(route: Route, part: number): Point & { readonly angle: number } {
  const segments = route.slice(1).map((to, index) => {
    const from = route[index] ?? to;
    return { from, dx: to.x - from.x, dy: to.y - from.y, length: Math.hypot(to.x - from.x, to.y - from.y) };
  });
  let left = part * segments.reduce((sum, { length }) => sum + length, 0);
  for (const [index, { from, dx, dy, length }] of segments.entries()) {
    if (left <= length || index === segments.length - 1) {
      const share = length === 0 ? 0 : left / length;
      return { x: from.x + dx * share, y: from.y + dy * share, angle: (Math.atan2(dy, dx) * 180) / Math.PI };
    }
    left -= length;
  }
  return { x: 0, y: 0, angle: 0 };
}
