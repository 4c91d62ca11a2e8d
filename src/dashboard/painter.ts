/**
 * The only file that knows blessed: puts a frame on the terminal and hands keys over. blessed is loaded when a terminal
 * is there, so lines and pictures never pay for it.
 */
import { rowText, type Line, type Style } from './text.js';

export interface Painter {
  readonly width: number;
  readonly height: number;
  paint(lines: readonly Line[]): void;
  /** Names as blessed gives them: `up`, `down`, `k`, `S-r`, `escape`, ... */
  onKey(listener: (key: string) => void): void;
  onResize(listener: () => void): void;
  /** Gives the terminal back as it was. */
  close(): void;
}

/**
 * SGR parameters, which blessed reads from its content. Its tags stay off: it interprets `{center}` and `{|}` even
 * when their braces were escaped.
 */
const SGR: Record<Style, readonly number[]> = {
  plain: [],
  dim: [90],
  strong: [1],
  good: [32],
  wait: [33],
  bad: [31, 1],
  mark: [36],
  key: [35, 1],
  selected: [7],
};

export function blessedText(line: Line): string {
  return line
    .map(({ text, style }) =>
      style === 'plain' ? rowText(text) : `\u001b[${SGR[style].join(';')}m${rowText(text)}\u001b[0m`,
    )
    .join('');
}

export async function openPainter(title: string): Promise<Painter> {
  const { default: blessed } = await import('blessed');
  const screen = blessed.screen({ smartCSR: true, fullUnicode: true, title: rowText(title), autoPadding: false });
  const box = blessed.box({ parent: screen, top: 0, left: 0, width: '100%', height: '100%', tags: false, wrap: false });
  return {
    get width() {
      return screen.width as number;
    },
    get height() {
      return screen.height as number;
    },
    paint(lines) {
      box.setContent(lines.map(blessedText).join('\n'));
      screen.render();
    },
    onKey(listener) {
      screen.on('keypress', (character: string | undefined, key: { full?: string; name?: string } | undefined) => {
        // Signs such as + have no name.
        const name = key?.full ?? key?.name ?? character;
        if (name !== undefined) listener(name);
      });
    },
    onResize(listener) {
      screen.on('resize', listener);
    },
    close() {
      screen.destroy();
    },
  };
}
