/**
 * The only file that knows blessed: puts a frame on the terminal and hands keys over. blessed is loaded when a terminal
 * is there, so lines and pictures never pay for it.
 */
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import type { BlessedProgram } from 'blessed';
import type { Painter, PainterListener } from './screen.js';
import { capabilitiesOf, terminalText } from './terminal-text.js';

const CSI = '\u001b[';
/** The alternate screen, no cursor, no wrapping at the margin, and mouse buttons in SGR encoding. */
const ENTER = ['?1049h', '?25l', '?7l', '?1000h', '?1006h', '2J'].map((mode) => CSI + mode).join('');
const LEAVE = ['?1006l', '?1000l', '?7h', '?25h', '?1049l'].map((mode) => CSI + mode).join('');

const ESC = '\u001b';
const MOUSE_REPORT = String.raw`${ESC}\[<[\d;]+[mM]`;
/** Esc before a letter, a digit, white space or Backspace is how a terminal sends that key with Alt. */
const ESCAPE_KEY = String.raw`${ESC}(?![[a-zA-Z\d\s\b\x7f]|${ESC}(?:O|\[[^<]))`;
/** blessed drops the other keys of a read that has a mouse report, and drops Esc together with the next key. */
const DECODED_ALONE = new RegExp(`(${MOUSE_REPORT}|${ESCAPE_KEY})`);

/** Reports the keys and clicks in the `data` events of `terminal`. Returns a function that stops this. */
export function decodeInput(terminal: EventEmitter, listener: Omit<PainterListener, 'onResize'>): () => void {
  // The package's index would load all of its widgets.
  const createProgram: (options: object) => BlessedProgram = createRequire(import.meta.url)('blessed/lib/program.js');
  const input = new EventEmitter();
  // blessed only decodes input here. It misreads current terminfo files, so it is kept away from them.
  const program = createProgram({ tput: false, terminal: 'xterm', input });
  program.on('keypress', (character: string | undefined, key: { full?: string; name?: string } | undefined) => {
    // A carriage return is reported twice, as `enter` and as `return`.
    if (key?.name === 'return') return;
    const name = character !== undefined && /^[^\p{Cc} ]$/u.test(character) ? character : key?.full;
    if (name !== undefined) listener.onKey(name);
  });
  program.on('mouse', ({ action, x, y }: { action: string; x: number; y: number }) => {
    if (action === 'mousedown') listener.onClick(x, y);
    else if (action === 'wheelup' || action === 'wheeldown') listener.onKey(action);
  });
  const onData = (data: Buffer): void => {
    for (const part of data.toString('latin1').split(DECODED_ALONE))
      if (part !== '') input.emit('data', Buffer.from(part, 'latin1'));
  };
  terminal.on('data', onData);
  return () => {
    terminal.off('data', onData);
    program.destroy();
  };
}

export async function openPainter(
  listener: PainterListener,
  capabilities = capabilitiesOf(process.env),
): Promise<Painter> {
  const { stdin, stdout } = process;
  const stopDecoding = decodeInput(stdin, listener);
  stdin.setRawMode(true).resume();
  let isReleased = false;
  let shown: readonly string[] = [];
  const onResize = (): void => {
    shown = [];
    listener.onResize();
  };
  const restore = (): void => {
    if (!isReleased) stdout.write(LEAVE);
  };
  stdout.on('resize', onResize).write(ENTER);
  process.on('exit', restore);
  return {
    size: () => ({ width: stdout.columns || 80, height: stdout.rows || 24 }),
    paint(lines) {
      const rows = lines.map((line) => terminalText(line, capabilities));
      const changes = rows.map((text, row) => (text === shown[row] ? '' : `${CSI}${row + 1}H${text}`)).join('');
      shown = rows;
      if (changes !== '') stdout.write(changes);
    },
    release() {
      restore();
      isReleased = true;
      stdin.setRawMode(false).pause();
      return () => {
        stdin.setRawMode(true).resume();
        isReleased = false;
        shown = [];
        stdout.write(`${CSI}0m${ENTER}`);
      };
    },
    close() {
      stdout.off('resize', onResize);
      process.off('exit', restore);
      // Leaving raw mode fails if the terminal has closed, which must not stop the caller's cleanup.
      const ignore = (): void => {};
      stdin.on('error', ignore);
      stopDecoding();
      if (stdin.isRaw) stdin.setRawMode(false);
      stdin.pause().off('error', ignore);
      restore();
    },
  };
}
