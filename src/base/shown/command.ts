/**
 * What may be shown of a shell command: its programs, operators and option names, and the arguments that are known to
 * be harmless. The text may be malformed or cut off, so it is scanned and not parsed.
 */
import { splitLine } from '../split-line.js';
import { argumentsOf, KEYWORDS, takesName, type ArgumentReader, type Position } from './arguments.js';
import { isHarmlessForm, REDACTED, shownUrl } from './forms.js';
import { shownValue } from './value.js';

const WORD =
  String.raw`(?:${REDACTED}|'[^']*'?|"(?:\\.|[^"\\])*"?|\\[^\n]|` +
  String.raw`\$\{[^}]*\}?|\$(?!\()|[^\s;&|()<>\x60'"\\$])+`;
const REDIRECTION = String.raw`\d?[<>]&[\d-]|<<<|\d?>>?|(?!${REDACTED})<`;
const TOKEN = new RegExp(
  String.raw`(?<space>(?:[^\S\n]|\\\n)+)|(?<document><<(?!<|${REDACTED.slice(1)}).*)|(?<redirection>${REDIRECTION})|` +
    String.raw`(?<word>${WORD})|(?<operator>\$\(|[;&|]+|.)`,
  'gs',
);
const PROGRAM = /^[\p{L}\d_./~${}+@:[\]!-]+$/u;
/** A host, a path, a number or an option, but not `user:password@host`. */
const NAME = /^(?!.*:.*@)[\p{L}\d_@.:/+~*${}%[\], -]*$/u;
const OPTION = /^(?:--?|-[A-Za-z]{1,3}|-\d|--[a-z]+(?:-[a-z]+)*)$/;
const SCRIPT = /^[\w./-]+\.(?:sh|py|pl|rb|jar|xml|cfg|ya?ml)$/;
/** `NAME=`, `--option=` or `-Dkey=`. Base64 ends with the only equals signs that it has. */
const ASSIGNED = /^((?:--[a-z-]+|(?:-D)?[A-Za-z_][\w.]*\+?)=)(?!=*$)(.*)$/s;
const MAX_NESTING = 8;

/** `line` with each argument that could be a secret replaced. Applying it again changes nothing. */
export const shownCommand = (line: string): string => scan(line, []);

/** `shownCommand` for the rest of a command, whose first word is not a program. */
export const shownContinuation = (line: string): string => shownCommand(`: ${line}`).slice(2);

/** `shownCommand` for a program and its arguments. The result has as many words. */
export function shownArguments(words: readonly string[]): readonly string[] {
  // A drill's variables are not literal text.
  const quoted = words.map((word) => (/^[\w${}:/.-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`));
  const shown = splitLine(shownCommand(quoted.join(' ')));
  return words.map((_word, index) => shown[index] ?? REDACTED);
}

/** The texts that `shownCommand` replaces, without their quotes, except those that the command is meant to print. */
export function hiddenIn(line: string): readonly string[] {
  const hidden: string[] = [];
  scan(line, hidden);
  return hidden;
}

interface Statement {
  readonly program: string;
  readonly read: ArgumentReader;
}

const UNKNOWN: Statement = { program: '', read: () => 'unknown' };

function scan(line: string, hidden: string[], depth = 0): string {
  // Hadoop splits a fence command at commas, so they stay.
  const hide = (text: string): string => {
    if (text !== REDACTED && !/(^|\/)(echo|printf)$/.test(statement?.program ?? ''))
      hidden.push(text, ...text.split(/[\s,:=&]+/));
    return text.replace(/[^,]+/g, REDACTED);
  };
  const outer: (Statement | undefined)[] = [];
  let statement: Statement | undefined;
  let isTarget = false;
  let inBackquotes = false;
  let shown = '';

  const word = (written: string): string => {
    const text = splitLine(written)[0] ?? '';
    if (isTarget) return shownArgument(written, text, 'unknown', '', hide);
    if (statement === undefined && /^\w+\+?=/.test(written))
      return /^[A-Z_]+=$/.test(written) ? written : shownArgument(written, text, 'unknown', '', hide);
    const position = statement?.read(text) ?? 'program';
    if (position === 'command' && depth < MAX_NESTING) {
      const inner = scan(text, hidden, depth + 1);
      return inner === text ? written : `'${inner.replaceAll("'", "'\\''")}'`;
    }
    if (position !== 'program') return shownArgument(written, text, position, statement?.program ?? '', hide);
    const isProgram = PROGRAM.test(text) && !text.startsWith('-');
    statement = isProgram ? { program: text, read: argumentsOf(text) } : UNKNOWN;
    return isProgram ? written : shownArgument(written, text, 'unknown', '', hide);
  };

  for (const { 0: token, index, groups = {} } of line.matchAll(TOKEN)) {
    if (groups.document !== undefined) return `${shown}<< ${hide(token.slice(2).trim())}`;
    if (groups.word !== undefined) {
      shown += word(token);
      isTarget = false;
      continue;
    }
    if (groups.redirection !== undefined) isTarget = !token.includes('&');
    else if (token === '$(' || (token === '`' && !inBackquotes)) {
      outer.push(statement);
      statement = undefined;
    } else if (token === ')' || token === '`') statement = outer.pop() ?? UNKNOWN;
    else if (groups.operator !== undefined && token !== '(') {
      // An unquoted password can contain an operator.
      const isInsideWord = token !== '\n' && shown.endsWith(REDACTED) && /\S/.test(line[index + token.length] ?? '');
      statement = isInsideWord ? UNKNOWN : undefined;
    }
    if (token === '`') inBackquotes = !inBackquotes;
    shown += token;
  }
  return shown;
}

function shownArgument(
  written: string,
  text: string,
  position: Position,
  program: string,
  hide: (text: string) => string,
): string {
  // Single quotes make a dollar sign part of the text.
  const isLiteral = /'.*\$|\\\$/s.test(written);
  const isHarmless = (part: string): boolean =>
    part === '' || KEYWORDS.has(part) || SCRIPT.test(part) || (isHarmlessForm(part) && !isLiteral);
  if (OPTION.test(text) || text.split(',').every(isHarmless) || /^[A-Z_]+=$/.test(text)) return written;
  const url = shownUrl(text, hide);
  if (url !== undefined) return url === text ? written : url;
  if (position === 'name' && NAME.test(text)) return written;
  const [, name, value = ''] = ASSIGNED.exec(text) ?? [];
  if (name !== undefined) {
    if (name.includes('.') && shownValue(name.replace(/^-D|=$/g, ''), value) === value) return written;
    const isName = position === 'name' ? program.endsWith('ssh') : takesName(program, name.slice(0, -1));
    return isHarmless(value) || (isName && /^[\w.:/-]+$/.test(value)) ? written : name + hide(value);
  }
  return /^-[A-Za-z]/.test(text) ? text.slice(0, 2) + hide(text.slice(2)) : hide(text);
}
