/** The client's line to each NameNode, labelled with what came of its latest attempt there. */
import type { Contact } from '../../../../dashboard/sim/picture-writer.js';
import type { Picture } from '../../../../dashboard/sim/picture.js';
import { svg } from '../dom.js';
import { setFittedText } from './fitted-text.js';
import { CLIENT, type Layout } from './layout.js';
import { pathOf, pointOn, routeOf } from './routes.js';
import type { PlaygroundWords } from './words.js';

const LABEL_WIDTH = 66;
const TONES: Readonly<Record<Contact, string>> = {
  acknowledged: 'good',
  pending: 'wait',
  silent: 'wait',
  standby: 'soft',
  rejected: 'bad',
  refused: 'bad',
};

export class ClientLines {
  readonly element = svg('g', { class: 'calls', 'aria-hidden': 'true' });
  /** They belong above the moving messages. */
  readonly labels = svg('g', { class: 'calls', 'aria-hidden': 'true' });
  #drawn: { readonly key: string; readonly layout: Layout } | undefined;

  show({ writer }: Picture, layout: Layout, words: PlaygroundWords): void {
    const key = JSON.stringify(writer?.contacts ?? {});
    if (key === this.#drawn?.key && layout === this.#drawn.layout) return;
    this.#drawn = { key, layout };
    this.element.replaceChildren();
    this.labels.replaceChildren();
    for (const id of layout.nameNodes) {
      const route = routeOf(layout, CLIENT, id) ?? [];
      const contact = writer?.contacts[id];
      const className = `call ${contact === undefined ? 'idle' : TONES[contact]}`;
      this.element.append(svg('g', { class: className }, svg('path', { class: 'wire', d: pathOf(route) })));
      if (contact === undefined) continue;
      const { x, y } = pointOn(route, 1);
      const label = svg('text', { x, y: y - 15 });
      const head = svg('path', { class: 'head', d: `M${x - 6} ${y - 8}h12l-6 9z` });
      this.labels.append(svg('g', { class: className, 'data-to': id }, head, label));
      const width = setFittedText(label, words.contacts[contact], Math.min(layout.column - 14, LABEL_WIDTH)) + 10;
      label.before(svg('rect', { x: x - width / 2, y: y - 28, width, height: 18, rx: 9 }));
    }
  }
}
