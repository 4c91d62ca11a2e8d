/** Builds elements. Strings always become text nodes, so lesson text is never parsed as markup. */
import { textParts } from '../../player/labels.js';

type Attributes = Readonly<Record<string, string | number>>;
type Child = Node | string | false | undefined;

function filled<E extends Element>(element: E, attributes: Attributes, children: readonly Child[]): E {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children.filter((child) => child !== false && child !== undefined));
  return element;
}

export const html = <Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] => filled(document.createElement(tag), attributes, children);

export const svg = (tag: string, attributes: Attributes = {}, ...children: readonly Child[]): SVGElement =>
  filled(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

export function button(attributes: Attributes, onClick: () => void, ...children: readonly Child[]): HTMLButtonElement {
  const element = html('button', { type: 'button', ...attributes }, ...children);
  element.addEventListener('click', onClick);
  return element;
}

/** Words in backticks become code. */
export const prose = (source: string): readonly Child[] =>
  textParts(source).map(({ text, isCode }) => (isCode ? html('code', {}, text) : text));

export const paragraph = (text: string, className = ''): HTMLElement => html('p', { class: className }, ...prose(text));

/** A browser would break a line after the hyphen of an option. */
const unbrokenWords = (line: string): readonly Child[] =>
  line.split(/( +)/).map((part) => (part.includes('-') ? html('span', { class: 'word' }, part) : part));

/** The style sheet draws the prompts, so that they are not copied with the commands. */
export const commandBlock = (commands: readonly { readonly host?: string; readonly line: string }[]): HTMLElement =>
  html(
    'pre',
    {},
    ...commands.map(({ host, line }) =>
      html('div', { 'data-prompt': host ? `[${host}]$` : '$' }, ...unbrokenWords(line)),
    ),
  );

/** No lesson has an empty id, so this names none. */
export const LIST_HASH = '#/lessons';

export const lessonHash = (id: string): string => `#${encodeURIComponent(id)}`;

/** Leaves an unchanged text alone, so that a screen reader does not repeat it and a selection survives. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

export const prefersStillness = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Afterwards the focus is on the element that had it, or on the one that `redraw` put in its place. */
export function keepingFocus(redraw: () => void): void {
  const focused = document.activeElement;
  const key = ['name', 'data-id'].find((name) => focused?.hasAttribute(name));
  redraw();
  const next =
    focused?.isConnected || !key ? focused : document.querySelector(`[${key}="${focused?.getAttribute(key)}"]`);
  if (next instanceof HTMLElement || next instanceof SVGElement) next.focus({ preventScroll: true });
}
