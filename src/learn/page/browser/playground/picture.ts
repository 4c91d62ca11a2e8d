/** The picture of the hosts. Its parts are buttons behind one tab stop, and the arrow keys move between them. */
import type { Picture } from '../../../../dashboard/sim/picture.js';
import type { Language } from '../../../types.js';
import { html, setText, svg } from '../dom.js';
import { aimedAt, type DrawnLink } from './aim.js';
import { ClientLines } from './client-lines.js';
import { Countdown } from './countdown.js';
import { setFittedText } from './fitted-text.js';
import { CLIENT, layoutOf, type Layout, type Size } from './layout.js';
import { NARRATION_WORDS } from '../../narration-words.js';
import { clientLook, hostLook, linkLook, roleLook, type Look, type Tool } from './parts.js';
import { routeOf } from './routes.js';
import { clientShape, hostShape, KIND_NAMES, linkShape, roleShape, type Shape } from './shapes.js';
import { Traffic } from './traffic.js';
import { PLAYGROUND_WORDS, type PlaygroundWords } from './words.js';

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

interface Part extends Shape {
  readonly element: SVGElement;
  readonly title: SVGElement;
  look?: Look;
}

export class HostPicture {
  readonly element = html('div', { class: 'picture' });
  readonly #onCommand: (command: readonly string[]) => void;
  readonly #clientLines = new ClientLines();
  readonly #countdown = new Countdown();
  readonly #traffic = new Traffic();
  #parts = new Map<string, Part>();
  #links: readonly (DrawnLink & { readonly id: string })[] = [];
  #drawn: { readonly key: string; readonly layout: Layout } | undefined;
  /** The part that is the tab stop. */
  #current = 'nn1';

  constructor(onCommand: (command: readonly string[]) => void) {
    this.#onCommand = onCommand;
    // A picture that is redrawn under a resting pointer gets only `pointerover`.
    for (const type of ['pointermove', 'pointerover'] as const)
      this.element.addEventListener(type, (event) => event.pointerType !== 'touch' && this.#mark(this.#aim(event)));
    this.element.addEventListener('pointerleave', () => this.#mark(undefined));
  }

  show(picture: Picture, tool: Tool, room: Size, language: Language): void {
    // A page that is out of view has nothing to measure.
    if (room.width === 0 || !this.element.isConnected) return;
    const { hosts } = picture;
    const words = PLAYGROUND_WORDS[language];
    const key = JSON.stringify([room, language, hosts.map(({ roles }) => roles.map(({ id }) => id))]);
    if (key !== this.#drawn?.key) this.#drawn = { key, layout: this.#draw(layoutOf(hosts, room), words) };
    const { layout } = this.#drawn;
    for (const host of hosts) {
      this.#update(host.name, hostLook(picture, host, words), words);
      for (const role of host.roles) this.#update(role.id, roleLook(picture, role, tool, words), words);
    }
    this.#links = layout.links.map((ends) => {
      const [id, look] = [ends.join('-'), linkLook(picture, ends, words)];
      this.#update(id, look, words);
      return { id, tone: look.tone, route: routeOf(layout, ...ends) ?? [] };
    });
    this.#update(CLIENT, clientLook(picture, words), words);
    this.#clientLines.show(picture, layout, words);
    this.#countdown.show(picture, layout, NARRATION_WORDS[language]);
    this.#traffic.show(picture, layout);
  }

  #draw(layout: Layout, words: PlaygroundWords): Layout {
    const hadFocus = this.element.contains(document.activeElement);
    this.#parts = new Map();
    const hosts = [...layout.hosts].map(([name, box]) => this.#add(name, hostShape(name, box, layout)));
    const roles = [...layout.roles].map(([id, box]) =>
      this.#add(id, id === CLIENT ? clientShape(box, layout) : roleShape(box, layout)),
    );
    const links = layout.links.map((link) =>
      this.#add(link.join('-'), linkShape(routeOf(layout, ...link) ?? [], layout)),
    );
    const captions = (layout.isNarrow ? [] : layout.rows).flatMap(({ kind, x, y }) => [
      { x, text: KIND_NAMES[kind], element: svg('text', { class: 'caption name', x, y: y - 2 }) },
      { x, text: words.duties[kind], element: svg('text', { class: 'caption', x, y: y + 13 }) },
    ]);
    const layers = [
      ...captions.map(({ element }) => element),
      ...hosts,
      ...links,
      this.#countdown.line,
      this.#clientLines.element,
      ...roles,
      this.#traffic.element,
      this.#clientLines.labels,
      this.#countdown.element,
    ];
    const frame = { viewBox: `0 0 ${layout.width} ${layout.height}`, class: layout.isNarrow ? 'narrow' : '' };
    const labels = { role: 'toolbar', 'aria-label': words.picture, 'aria-description': words.pictureKeys };
    this.element.replaceChildren(svg('svg', { ...frame, ...labels }, ...layers));
    for (const { element, text, x } of captions) setFittedText(element, text, layout.width - x);
    this.#select(this.#parts.has(this.#current) ? this.#current : CLIENT, hadFocus);
    return layout;
  }

  #add(id: string, shape: Shape): SVGElement {
    const title = svg('title');
    const element = svg('g', { role: 'button', tabindex: -1, 'data-id': id }, title, ...shape.children);
    const part: Part = { ...shape, element, title };
    element.addEventListener('click', (event) => {
      // A click that no pointer made, such as a screen reader's, has no position.
      const meant = (shape.kind === 'link' && event.detail > 0 && this.#aim(event)) || id;
      this.#select(meant, meant !== id);
      this.#activate(meant);
    });
    element.addEventListener('keydown', (event) => {
      const ids = [...this.#parts.keys()];
      const step = STEPS[event.key];
      if (step !== undefined) this.#select(ids.at((ids.indexOf(id) + step) % ids.length) ?? id, true);
      else if (event.key === 'Enter' || event.key === ' ') this.#activate(id);
      else return;
      event.preventDefault();
    });
    this.#parts.set(id, part);
    return element;
  }

  #activate(id: string): void {
    const look = this.#parts.get(id)?.look;
    if (look !== undefined) this.#onCommand(look.command);
  }

  /** Returns the link that a click here would mean. */
  #aim({ clientX, clientY }: MouseEvent): string | undefined {
    const toScreen = this.element.querySelector('svg')?.getScreenCTM();
    if (!toScreen || this.#drawn === undefined) return undefined;
    const point = new DOMPoint(clientX, clientY).matrixTransform(toScreen.inverse());
    return aimedAt(point, this.#links, this.#drawn.layout)?.id;
  }

  /** The other links let the pointer through, so that the highlight and the tooltip are those of the aimed one. */
  #mark(aimed: string | undefined): void {
    for (const { id } of this.#links)
      this.#parts.get(id)?.element.toggleAttribute('data-aside', aimed !== undefined && id !== aimed);
  }

  #select(id: string, takesFocus: boolean): void {
    this.#parts.get(this.#current)?.element.setAttribute('tabindex', '-1');
    this.#current = id;
    const element = this.#parts.get(id)?.element;
    element?.setAttribute('tabindex', '0');
    if (takesFocus) element?.focus();
  }

  #update(id: string, look: Look, words: PlaygroundWords): void {
    const part = this.#parts.get(id);
    if (part === undefined || JSON.stringify(look) === JSON.stringify(part.look)) return;
    part.look = look;
    part.element.setAttribute('class', `${part.kind} ${look.tone}`);
    part.write?.(look);
    const description = [look.name, look.state, look.detail].filter(Boolean).join(', ');
    setText(part.title, words.onClick(description, words.verbs[look.verb]));
  }
}
