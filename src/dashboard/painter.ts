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

/** Grey needs 16 colours: with fewer, blessed turns it into black, which is invisible on a dark background. */
function parametersOf(style: Style, colors: number): readonly number[] {
  if (style === 'dim' && colors < 16) return [];
  return SGR[style].filter((parameter) => colors > 0 || parameter < 30);
}

/** `colors`: how many the terminal has; 0 leaves only bold and reverse video. */
export function blessedText(line: Line, colors = 256): string {
  return line
    .map(({ text, style }) => {
      const parameters = parametersOf(style, colors);
      return parameters.length === 0 ? rowText(text) : `\u001b[${parameters.join(';')}m${rowText(text)}\u001b[0m`;
    })
    .join('');
}

/**
 * The terminfo entry to use for TERM. blessed misreads entries with 32-bit numbers, which the 256-colour ones have, so
 * each terminal gets the basic entry of its family.
 */
function basicTerminal(term: string): string {
  if (/^(linux|vt\d+|ansi|dumb)$/.test(term)) return term;
  return /^(screen|tmux)/.test(term) ? 'screen' : 'xterm';
}

export async function openPainter(title: string): Promise<Painter> {
  const { default: blessed } = await import('blessed');
  const term = process.env['TERM'] ?? '';
  // blessed prints errors for extended terminfo capabilities that it cannot compile, and the dashboard uses none.
  const program = blessed.program({ terminal: basicTerminal(term), extended: false } as Parameters<
    typeof blessed.program
  >[0]);
  const screen = blessed.screen({
    program,
    smartCSR: true,
    fullUnicode: true,
    title: rowText(title),
    autoPadding: false,
  });
  const { tput } = screen as unknown as { tput: { colors: number } };
  if (term.endsWith('256color')) tput.colors = 16;
  const colors = process.env['NO_COLOR'] ? 0 : tput.colors;
  const box = blessed.box({ parent: screen, top: 0, left: 0, width: '100%', height: '100%', tags: false, wrap: false });
  return {
    get width() {
      return screen.width as number;
    },
    get height() {
      return screen.height as number;
    },
    paint(lines) {
      box.setContent(lines.map((line) => blessedText(line, colors)).join('\n'));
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
