/** The callout on the role that is waiting: the time that is left, and the timer's configuration key. */
import type { Picture } from '../../../../dashboard/sim/picture.js';
import { svg } from '../dom.js';
import { setFittedText } from './fitted-text.js';
import type { Box, Layout } from './layout.js';
import type { NarrationWords } from '../../narration-words.js';
import { countdownOf } from '../../narration.js';
import { pathOf, routeOf } from './routes.js';

const HEIGHT = 40;
const TAIL = 5;
const PADDING = 10;

function place(element: SVGElement, attributes: Readonly<Record<string, number | string>>): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
}

export class Countdown {
  /** From the waiting role to the one that it awaits. It belongs below the roles. */
  readonly line = svg('path', { class: 'awaiting' });
  readonly #frame = svg('rect', { class: 'frame', height: HEIGHT, rx: 8 });
  readonly #tail = svg('path');
  readonly #bar = svg('rect', { class: 'bar', height: 3, rx: 1.5 });
  readonly #left = svg('text', { class: 'left' });
  readonly #key = svg('text', { class: 'key' });
  readonly element = svg('g', { class: 'countdown', 'aria-hidden': 'true' });
  #drawn: { readonly key: string; readonly layout: Layout; readonly width: number } | undefined;

  show({ failover: { wait } }: Picture, layout: Layout, words: NarrationWords): void {
    const { role = '', target = '' } = wait ?? {};
    const [box, countdown] = [layout.roles.get(role), wait && countdownOf(wait, words)];
    // ZooKeeper does not call the ZKFC whose session it times.
    const route = wait?.kind === 'session' || role === target ? undefined : routeOf(layout, role, target);
    place(this.line, { d: route === undefined ? '' : pathOf(route) });
    if (wait === undefined || box === undefined || countdown === undefined) {
      this.#drawn = undefined;
      this.element.replaceChildren();
      return;
    }
    const text = words.callout(words.timers[wait.kind], countdown.text);
    const key = JSON.stringify([role, text, countdown.key]);
    if (key !== this.#drawn?.key || layout !== this.#drawn.layout) {
      this.element.dataset.role = role;
      const width = this.#draw(box, layout, layout.nameNodes.includes(role), [text, countdown.key]);
      this.#drawn = { key, layout, width };
    }
    place(this.#bar, { width: (1 - countdown.part) * this.#drawn.width });
  }

  /** The client's lines are above a NameNode, so its callout is below it. Returns the width of a full bar. */
  #draw(role: Box, layout: Layout, isBelow: boolean, [text, key]: readonly [string, string]): number {
    this.element.replaceChildren(this.#frame, this.#tail, this.#bar, this.#left, this.#key);
    const room = layout.width - 2 * PADDING - 4;
    // The width is rounded up, so that it does not change with every digit.
    const least = Math.min(Math.ceil(setFittedText(this.#left, text, room) / 40) * 40, room);
    const inner = Math.max(least, setFittedText(this.#key, key, room));
    const [width, middle] = [inner + 2 * PADDING, role.x + role.width / 2];
    const x = Math.max(2, Math.min(middle - width / 2, layout.width - width - 2));
    const y = isBelow ? role.y + role.height + TAIL : role.y - TAIL - HEIGHT;
    place(this.#frame, { x, y, width });
    place(this.#tail, { d: `M${middle - 7} ${isBelow ? y : y + HEIGHT}h14l-7 ${isBelow ? -TAIL - 2 : TAIL + 2}z` });
    place(this.#left, { x: x + width / 2, y: y + 16.5 });
    place(this.#key, { x: x + width / 2, y: y + 30.5 });
    place(this.#bar, { x: x + PADDING, y: y + HEIGHT - 5.5 });
    return inner;
  }
}
