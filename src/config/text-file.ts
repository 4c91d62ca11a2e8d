/** Text files as people save them: in the encoding of their byte order mark, else in the one that they declare. */
import { LabError } from '../base/errors.js';
import { SAME_LINE } from './files.js';

/** UTF-8 where nothing else is said. Throws LabError `BAD_CONFIG` naming the line that is in another encoding. */
export function textIn(bytes: Buffer, file: string, lineOf = SAME_LINE): string {
  const declared = /^\s*<\?xml[^>]*\sencoding=["']([^"']+)/.exec(bytes.toString('latin1', 0, 200))?.[1];
  const encoding = markedEncoding(bytes) ?? declared ?? 'utf-8';
  const bad = (line: number, problem: string): LabError =>
    new LabError('BAD_CONFIG', `${file}: line ${line}: ${problem}`, {
      remedy: 'save the file as UTF-8, or write its own encoding into its first line',
      data: { file, line },
    });
  let decoder: InstanceType<typeof TextDecoder>;
  try {
    decoder = new TextDecoder(encoding, { fatal: true });
  } catch {
    throw bad(lineOf(1), `unknown encoding "${encoding}"`);
  }
  try {
    return decoder.decode(bytes);
  } catch {
    const lines = bytes.toString('latin1').split('\n');
    const wrong = lines.findIndex((line) => !isIn(decoder, Buffer.from(line, 'latin1')));
    throw bad(lineOf(wrong + 1), `there are bytes that are not ${encoding}`);
  }
}

/** Decodes like textIn, but replaces invalid bytes instead of throwing, and turns every line ending into `\n`. */
export function lenientTextIn(bytes: Buffer): string {
  return new TextDecoder(markedEncoding(bytes) ?? 'utf-8').decode(bytes).replace(/\r\n?/g, '\n');
}

function markedEncoding(bytes: Buffer): string | undefined {
  return { feff: 'utf-16be', fffe: 'utf-16le' }[bytes.subarray(0, 2).toString('hex')];
}

function isIn(decoder: InstanceType<typeof TextDecoder>, bytes: Buffer): boolean {
  try {
    decoder.decode(bytes);
    return true;
  } catch {
    return false;
  }
}
