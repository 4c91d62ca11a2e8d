/** The dashboard's painter in the page: rows of cells out, keys and clicks in. */
import type { Size } from '../../../../dashboard/state.js';
import type { Cell, Input } from '../../protocol.js';
import { html } from '../dom.js';

const ROWS = 26;
/** The dashboard's narrowest layout. A phone gets a smaller font instead of fewer columns. */
const LEAST_COLUMNS = 60;
const FONT_PX = 13;
/** A wide screen gets a larger font instead of more columns. */
const MOST_COLUMNS = 132;

const KEY_NAMES: Readonly<Record<string, string>> = {
  ' ': 'space',
  ArrowUp: 'up',
  ArrowDown: 'down',
  ArrowLeft: 'left',
  ArrowRight: 'right',
  Backspace: 'backspace',
  End: 'end',
  Enter: 'enter',
  Escape: 'escape',
  Home: 'home',
  PageDown: 'pagedown',
  PageUp: 'pageup',
};

function cellElement({ text, style, columns, isClickable }: Cell): HTMLElement {
  const element = html('span', { class: isClickable ? `${style} hit` : style }, text);
  element.style.width = `${columns}ch`;
  return element;
}

export class Terminal {
  readonly #screen = html('div', { class: 'screen' });
  readonly element = html('div', { class: 'terminal', role: 'application', tabindex: 0 }, this.#screen);
  readonly #send: (input: Input) => void;
  #painted: readonly string[] = [];
  #columns = LEAST_COLUMNS;
  /** Tab completes on the command line. Anywhere else it leaves the dashboard, so the focus is never trapped. */
  #isPrompting = false;

  constructor(send: (input: Input) => void) {
    this.#send = send;
    this.#screen.append(...Array.from({ length: ROWS }, () => html('div')));
    this.element.addEventListener('keydown', (event) => {
      const key = this.#keyOf(event);
      if (key === undefined) return;
      event.preventDefault();
      this.#press(key);
    });
    this.element.addEventListener('paste', ({ clipboardData }) => {
      if (this.#isPrompting) this.#type(clipboardData?.getData('text') ?? '');
    });
    this.#screen.addEventListener('click', ({ clientX, clientY }) => {
      const { x, y, width, height } = this.#screen.getBoundingClientRect();
      const [column, row] = [((clientX - x) / width) * this.#columns, ((clientY - y) / height) * ROWS];
      send({ type: 'click', column: Math.floor(column), row: Math.floor(row) });
    });
  }

  /** Chooses the font size and the number of columns for the element's width. It must be in the document. */
  fit(): Size {
    const { style } = this.#screen;
    Object.assign(style, { fontSize: `${FONT_PX}px`, width: '100ch' });
    const fitting = ((this.element.clientWidth - 16) * 100) / this.#screen.offsetWidth;
    this.#columns = Math.min(Math.max(Math.floor(fitting), LEAST_COLUMNS), MOST_COLUMNS);
    style.fontSize = `${(FONT_PX * fitting) / this.#columns}px`;
    style.width = `${this.#columns}ch`;
    return { width: this.#columns, height: ROWS };
  }

  /** `isCurrent`: the rows reflect every key that was sent. */
  paint(rows: readonly (readonly Cell[])[], isCurrent: boolean): void {
    const painted = rows.map((cells) => JSON.stringify(cells));
    for (const [index, row] of [...this.#screen.children].entries())
      if (painted[index] !== this.#painted[index]) row.replaceChildren(...(rows[index] ?? []).map(cellElement));
    this.#painted = painted;
    if (isCurrent)
      this.#isPrompting = rows.some(([first]) => first?.text === ':' && first.style === 'key' && !first.isClickable);
  }

  /** Types a line at the `:` prompt, and runs it. */
  enter(line: string): void {
    // Ctrl-C closes an open prompt, and otherwise does nothing in a page.
    for (const key of ['C-c', ':']) this.#press(key);
    this.#type(line);
    this.#press('enter');
  }

  #type(text: string): void {
    for (const character of text.slice(0, 1000).replace(/\s/g, ' ')) this.#press(KEY_NAMES[character] ?? character);
  }

  #press(key: string): void {
    if (key === ':' || key === 'enter' || key === 'escape') this.#isPrompting = key === ':';
    this.#send({ type: 'key', key });
  }

  #keyOf(event: KeyboardEvent): string | undefined {
    const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
    if (key === 'Tab') return this.#isPrompting && !shiftKey ? 'tab' : undefined;
    if (ctrlKey && key === 'u' && this.#isPrompting) return 'C-u';
    // AltGr, which some layouts need for [ and ], is reported as Ctrl and Alt.
    if (metaKey || (ctrlKey && !altKey) || (altKey && key.length > 1)) return undefined;
    return KEY_NAMES[key] ?? ([...key].length === 1 ? key : undefined);
  }
}
