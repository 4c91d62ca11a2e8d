/** Which link a point of the picture means. Links cross, and their targets are much wider than their lines. */
import type { Layout, Point } from './layout.js';
import type { LinkTone } from './parts.js';
import { crossOn, distanceTo, type Route } from './routes.js';

/** A link is preferred to one that is nearer by less than the difference, because it stands out more. */
const PROMINENCE: Readonly<Record<LinkTone, number>> = { idle: 0, used: 1.5, session: 3, writes: 3, wait: 4, bad: 4 };
const CROSS_RADIUS = 6;

export interface DrawnLink {
  readonly route: Route;
  readonly tone: LinkTone;
}

export function aimedAt<Link extends DrawnLink>(
  point: Point,
  links: readonly Link[],
  layout: Layout,
): Link | undefined {
  const scoreOf = ({ route, tone }: Link): number => {
    const cross = crossOn(route, layout);
    const isOnCross = tone === 'bad' && Math.hypot(cross.x - point.x, cross.y - point.y) <= CROSS_RADIUS;
    return (isOnCross ? 0 : distanceTo(route, point)) - PROMINENCE[tone];
  };
  return links.map((link) => ({ link, score: scoreOf(link) })).sort((a, b) => a.score - b.score)[0]?.link;
}
