/** Finds Windows line ends behind a failed command. Bash's own messages for them do not name the cause. */
import { readFileSync, statSync } from 'node:fs';
import { orElse } from '../base/or-else.js';

const LARGEST_SCRIPT_BYTES = 1024 * 1024;

function isCrlfScript(path: string): boolean {
  const stat = statSync(path);
  if (!stat.isFile() || stat.size > LARGEST_SCRIPT_BYTES) return false;
  const text = readFileSync(path, 'utf8');
  // Other interpreters accept a CR, except in the first line of a file that is executed.
  const isShell = /\.(ba)?sh$/.test(path) || /^\uFEFF?#!.*sh\b/.test(text);
  return isShell ? text.includes('\r\n') : (stat.mode & 0o100) !== 0 && /^#!.*\r\n/.test(text);
}

/** A script is found by its name in the command line, or in the messages of a script that called it. */
export function findCrlf(line: string, output: string): string | undefined {
  if (/\r(\n|$)/.test(line)) return 'the command';
  const words = [...`${line}\n${output}`.matchAll(/"([^"\n]+)"|'([^'\n]+)'|[^\s;&|()<>:'"]+/g)];
  const names = new Set(words.map(([bare, double, single]) => double ?? single ?? bare));
  const script = [...names].find((name) => orElse(() => isCrlfScript(name), false));
  return script ?? (/\\r['’]: /.test(output) ? 'a script that it runs' : undefined);
}
