/** The panel beside the picture: the phases of a failover as they pass, or how the cluster works before the first. */
import { html, setText, svg } from '../dom.js';
import type { NarrationWords } from '../../narration-words.js';
import type { Narration } from '../../narration.js';

function legend({ legend: names }: NarrationWords): HTMLElement {
  const items = Object.entries(names).map(([name, text]) => {
    const sample = svg(
      'svg',
      { viewBox: '0 0 18 10', 'aria-hidden': 'true' },
      svg('path', { class: 'wire', d: 'M0 5h18' }),
    );
    return html('li', { class: `key-${name}` }, sample, text);
  });
  return html('ul', { class: 'legend' }, ...items);
}

export class NarrationPanel {
  readonly element = html('section', { class: 'card phases', tabindex: 0 });
  readonly #length = html('span', { class: 'length' });
  readonly #stepLength = html('span', { class: 'length' });
  readonly #left = html('b');
  #drawn = '';

  /** The running times change in place, so that a reader's selection and position survive. */
  show(narration: Narration, words: NarrationWords): void {
    const { length, steps, wait } = narration;
    const still = steps.map((step) => (step.state === 'current' ? step.sentence : step));
    const key = JSON.stringify({
      ...narration,
      length: '',
      steps: still,
      wait: [wait?.sentence, wait?.countdown?.key],
    });
    if (key !== this.#drawn) this.#draw(narration, words);
    this.#drawn = key;
    setText(this.#length, length);
    setText(this.#stepLength, steps.find(({ state }) => state === 'current')?.length ?? '');
    setText(this.#left, wait?.countdown?.text ?? '');
  }

  #draw({ tone, title, cause, holdups, steps, wait, result, warnings }: Narration, words: NarrationWords): void {
    const timer = wait?.countdown && html('span', {}, this.#left, ' ', html('code', {}, wait.countdown.key));
    const waiting = wait && html('p', { class: 'waiting' }, wait.sentence, ' ', timer);
    const row = (className: string, name: string, sentence: string, length?: HTMLElement): HTMLElement =>
      html('li', { class: className }, length, html('b', {}, name), ' ', sentence);
    const rows = steps.map(({ state, name, length, sentence, keys }) => {
      const isCurrent = state === 'current';
      const item = row(state, name, sentence, isCurrent ? this.#stepLength : html('span', { class: 'length' }, length));
      if (isCurrent) item.ariaCurrent = 'step';
      item.append(...keys.map((key) => html('code', {}, key)), (isCurrent && waiting) || '');
      return item;
    });
    const delays = holdups.map((holdup) => row('holdup', words.holdup, holdup));
    const basics = words.basics.map(([term, sentence]) => html('li', {}, html('b', {}, term), ' ', sentence));
    const notes = [
      !steps.some(({ state }) => state === 'current') && waiting,
      result !== undefined && html('p', { class: `outcome ${tone}` }, result),
      ...warnings.map((warning) => html('p', { class: 'warning' }, warning)),
    ];
    this.element.ariaLabel = title;
    this.element.replaceChildren(
      html('h2', { class: tone }, html('span', {}, title), ' ', this.#length),
      cause === undefined
        ? html('ul', { class: 'basics' }, ...basics)
        : html('ol', {}, row('cause', words.cause, cause), ...delays, ...rows),
      html('div', {}, ...notes),
      legend(words),
    );
  }
}
