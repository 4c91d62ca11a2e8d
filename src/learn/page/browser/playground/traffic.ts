/**
 * The messages in the picture. A hop takes well under a virtual millisecond, so each message is drawn for a fixed real
 * time, and a route shows only a few at once. While time is paused, the latest messages stay in view as arrows.
 */
import type { SimMessage } from '../../../../arena/sim-messages.js';
import type { Picture } from '../../../../dashboard/sim/picture.js';
import { prefersStillness, svg } from '../dom.js';
import { CLIENT, type Layout, type Point } from './layout.js';
import { pointOn, routeOf, type Route } from './routes.js';

const FLIGHT_MS = 900;
/** Above this speed, the drawn messages would be a random sample that only costs time. */
const FASTEST_SHOWN = 20;
/** The least real time between two messages on one route. */
const SPACING_MS = 450;
/** A paused picture shows the messages of this much virtual time. */
const RECENT_MS = 5;
/** How far along its route a message that does not move is drawn. A blocked one gets half as far. */
const RESTING_PART = 0.6;
/** Two neighbours in a row have no room for a label between them, so it is drawn this far above. */
const LIFT = 32;
const FLIGHT_PARTS = Array.from({ length: 25 }, (_, index) => index / 24);

const isNamed = ({ heartbeat, label }: SimMessage): boolean => !heartbeat && label !== 'reply';
const placeOn = (route: Route, { blocked }: SimMessage, part: number): ReturnType<typeof pointOn> =>
  pointOn(route, blocked ? part / 2 : part);
const translation = ({ x, y }: Point): string => `translate(${x}px, ${y}px)`;

/** The client's lines show its replies, and a heartbeat is drawn only along a link. */
const isShown = ({ from, to, heartbeat, label }: SimMessage, { links }: Layout): boolean =>
  from === CLIENT || to === CLIENT
    ? label !== 'reply'
    : !heartbeat || links.some((link) => link.includes(from) && link.includes(to));

function mark(message: SimMessage, shape: SVGElement, label: SVGElement | false): SVGElement {
  const className = `message${message.heartbeat ? ' heartbeat' : ''}${message.blocked ? ' bad' : ''}`;
  return svg('g', { class: className }, shape, label);
}

const isBetweenNeighbours = (route: Route): boolean => route.every(({ y }) => y === route[0]?.y);

const labelOf = ({ label }: SimMessage, route: Route): SVGElement =>
  svg('text', isBetweenNeighbours(route) ? { y: 4 - LIFT } : { class: 'beside', x: 9, y: 4 }, label);

/** Whether a label at `a` could cover one at `b`. */
const areClose = (a: Point, b: Point): boolean => Math.abs(a.y - b.y) < 14 && Math.abs(a.x - b.x) < 130;

export class Traffic {
  readonly #moving = svg('g');
  readonly #still = svg('g');
  readonly element = svg('g', { class: 'traffic', 'aria-hidden': 'true' }, this.#moving, this.#still);
  readonly #lastStartMs = new Map<string, number>();
  #lastId = Infinity;

  show({ messages: all, time }: Picture, layout: Layout): void {
    const seenId = this.#lastId;
    this.#lastId = all.at(-1)?.id ?? 0;
    const messages = all.filter((message) => isShown(message, layout));
    this.#still.replaceChildren();
    if (time.paused || time.seekingMs !== undefined) this.#moving.replaceChildren();
    if (time.seekingMs !== undefined || document.hidden) return;
    const recent = messages.filter(({ arrivesMs }) => arrivesMs > time.atMs - RECENT_MS);
    if (time.paused) this.#drawStill(recent, layout);
    else if (time.speed <= FASTEST_SHOWN)
      for (const message of messages) if (message.id > seenId) this.#launch(message, layout, time.speed < 1);
  }

  /** One arrow between each two roles: the latest message that has a name, or else the latest. */
  #drawStill(messages: readonly SimMessage[], layout: Layout): void {
    const ranked = [...messages.filter((each) => !isNamed(each)), ...messages.filter(isNamed)];
    const labels: Point[] = [];
    for (const message of new Map(ranked.map((each) => [[each.from, each.to].sort().join(), each])).values()) {
      const route = routeOf(layout, message.from, message.to);
      if (route === undefined) continue;
      const at = placeOn(route, message, RESTING_PART);
      const arrow = svg('path', { d: 'M-4-5 6 0-4 5z', transform: `rotate(${at.angle})` });
      const labelAt = { x: at.x, y: at.y - (isBetweenNeighbours(route) ? LIFT : 0) };
      const hasLabel = isNamed(message) && message.from !== CLIENT && !labels.some((other) => areClose(labelAt, other));
      if (hasLabel) labels.push(labelAt);
      const element = mark(message, arrow, hasLabel && labelOf(message, route));
      element.style.transform = translation(at);
      // No arrow may cover a label.
      this.#still[hasLabel ? 'append' : 'prepend'](element);
    }
  }

  /** At full speed, a whole failover is in the air at once, so only slow motion has labels. */
  #launch(message: SimMessage, layout: Layout, isSlow: boolean): void {
    const route = routeOf(layout, message.from, message.to);
    const key = `${message.from} ${message.to} ${message.heartbeat}`;
    const isStill = prefersStillness();
    const isCrowded = performance.now() - (this.#lastStartMs.get(key) ?? -Infinity) < SPACING_MS;
    if (route === undefined || isCrowded || (isStill && message.heartbeat)) return;
    this.#lastStartMs.set(key, performance.now());
    const parts = isStill ? [RESTING_PART, RESTING_PART] : FLIGHT_PARTS;
    const transform = parts.map((part) => translation(placeOn(route, message, part)));
    const dot = svg('circle', { r: isNamed(message) ? 5 : 3 });
    const element = this.#moving.appendChild(mark(message, dot, isSlow && isNamed(message) && labelOf(message, route)));
    element.animate({ transform }, { duration: FLIGHT_MS, fill: 'both' }).onfinish = () => element.remove();
  }
}
