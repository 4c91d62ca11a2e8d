/** Builds terminal text. Every string is escaped before it is coloured, so user text cannot command the terminal. */
import { printable } from '../base/printable.js';
import { unicodeWidth, wrapText } from '../base/unicode-text.js';

export interface TextStyle {
  /** Columns; Infinity disables wrapping. */
  readonly width: number;
  readonly color: boolean;
  readonly unicode: boolean;
}

export const PLAIN_STYLE: TextStyle = { width: Infinity, color: false, unicode: true };

const SGR = { plain: '', strong: '1', good: '1;32', bad: '1;31', warn: '1;33', accent: '36' } as const;
export type Tone = keyof typeof SGR;
export type Span = string | readonly [text: string, tone: Tone];

/** Keeps a number and its unit on one line while the text is wrapped. */
const GLUE = '\u00a0';

export class TextPage {
  readonly style: TextStyle;
  readonly #lines: string[] = [];

  constructor(style: TextStyle) {
    this.style = style;
  }

  /** Adds spans without wrapping them, as a command that is to be copied needs. */
  line(...spans: readonly Span[]): void {
    this.#lines.push(this.#paint(spans).trimEnd());
  }

  /** Adds text that wraps at word boundaries, with its later lines indented to the end of `lead`. */
  paragraph(lead: Span, ...spans: readonly Span[]): void {
    const first = this.#paint([lead]);
    const indent = /^[ -~]*$/.test(first) ? first.length : unicodeWidth(first);
    const room = Math.max(20, this.style.width - indent);
    const text = this.#paint(spans);
    const wrapped =
      room === Infinity ? text : wrapText(text.replace(/(\d) (m?s)\b/g, `$1${GLUE}$2`), room).replaceAll(GLUE, ' ');
    for (const [index, line] of wrapped.split('\n').entries())
      this.#lines.push(`${index === 0 ? first : ' '.repeat(indent)}${line}`.trimEnd());
  }

  /** Adds an empty line, unless the page is empty or ends with one. */
  gap(): void {
    if (this.#lines.length > 0 && this.#lines.at(-1) !== '') this.#lines.push('');
  }

  /** A bar of `fraction` times `cells` columns. It is never empty. */
  bar(fraction: number, cells: number): string {
    if (!this.style.unicode) return '#'.repeat(Math.round(fraction * cells)) || '|';
    const eighths = Math.max(1, Math.round(fraction * cells * 8));
    return '█'.repeat(eighths >> 3) + ' ▏▎▍▌▋▊▉'.charAt(eighths & 7).trim();
  }

  toString(): string {
    return this.#lines.join('\n').trimEnd();
  }

  #paint(spans: readonly Span[]): string {
    const painted = spans.map((span) => {
      const [raw, tone] = typeof span === 'string' ? [span, 'plain' as const] : span;
      const text = this.style.unicode ? printable(raw) : printable(raw).replaceAll('→', '->').replaceAll('…', '...');
      return this.style.color && tone !== 'plain' ? `\u001b[${SGR[tone]}m${text}\u001b[0m` : text;
    });
    return painted.join('');
  }
}
