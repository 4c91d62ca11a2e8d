/** Text in the picture, which cannot wrap and must not depend on the widths of the reader's fonts. */
import { setText } from '../dom.js';

/** Shrinks a text that is wider than `room`, and returns its width. The element must be in the document. */
export function setFittedText(element: SVGElement, text: string, room: number): number {
  setText(element, text);
  element.style.fontSize = '';
  const width = (element as SVGTextElement).getComputedTextLength();
  if (width > room)
    element.style.fontSize = `${(Number.parseFloat(getComputedStyle(element).fontSize) * room) / width}px`;
  return Math.min(width, room);
}
