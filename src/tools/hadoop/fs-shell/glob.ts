/** Patterns of names: `*`, `?`, `[a-c]`, `[^a]`, `{a,b}`, `\` before any of them. Mirrors GlobPattern, GlobExpander. */
import { CommandFault } from './fault.js';

/** A quoted character is none of a pattern. */
export function isGlob(text: string): boolean {
  return /[*?[{]/.test(text.replace(/\\./g, ''));
}

export function unquoted(text: string): string {
  return text.replace(/\\(.)/g, '$1');
}

/** One pattern for each alternative in braces that span more than one name: `{a/b,c}` is `a/b` and `c`. */
export function expandBraces(pattern: string, from = 0): readonly string[] {
  const cuts = bracesWithSlash(pattern, from);
  if (cuts === undefined) return [pattern];
  const [start, end] = [cuts[0]!, cuts.at(-1)!];
  return cuts.slice(1).flatMap((cut, index) => {
    const choice = pattern.slice(cuts[index]! + 1, cut);
    return expandBraces(`${pattern.slice(0, start)}${choice}${pattern.slice(end + 1)}`, start);
  });
}

/** Where the first such braces open, have their own commas, and close. */
function bracesWithSlash(pattern: string, from: number): readonly number[] | undefined {
  let cuts: number[] = [];
  let depth = 0;
  let slash = false;
  for (let at = from; at < pattern.length; at++) {
    const char = pattern[at];
    if (char === '\\') at++;
    else if (char === '{') {
      if (depth++ === 0) [cuts, slash] = [[at], false];
    } else if (depth === 0) continue;
    else if (char === '/') slash = true;
    else if (char === ',' && depth === 1) cuts.push(at);
    else if (char === '}' && --depth === 0 && slash) return [...cuts, at];
  }
  return undefined;
}

/** `[a-c]`, `[^a]`, `[!a]`; a bracket that comes first is one of the set. */
const SET = /^\[([!^]|(?![!^]))(\](?:\\.|[^\\[\]])*|(?:\\.|[^\\[\]])+)\]/s;

/** For one name of a path. Throws CommandFault for what is no pattern. */
export function nameMatcher(pattern: string): RegExp {
  let out = '';
  let inBraces = 0;
  for (let at = 0; at < pattern.length; at++) {
    const char = pattern[at]!;
    if (char === '\\') {
      if (++at === pattern.length) throw illegal('Missing escaped character', pattern, at);
      out += literal(pattern[at]!);
    } else if (char === '*') {
      // One star is as good as many, which would take their time.
      if (!out.endsWith('.*')) out += '.*';
    } else if (char === '?') out += '.';
    else if (char === '{') {
      inBraces++;
      out += '(?:';
    } else if (char === '}' && inBraces > 0) {
      inBraces--;
      out += ')';
    } else if (char === ',' && inBraces > 0) out += '|';
    else if (char === '[') {
      const set = SET.exec(pattern.slice(at));
      if (set === null) throw illegal('Unclosed character class', pattern, pattern.length);
      const [whole, not, body] = set;
      out += `[${not === '' ? '' : '^'}${body!.replace(/\\(.)|\]/gs, (_, quoted = ']') => literal(quoted))}]`;
      at += whole.length - 1;
    } else out += literal(char);
  }
  if (inBraces > 0) throw illegal('Unclosed group', pattern, pattern.length);
  try {
    return new RegExp(`^${out}$`, 's');
  } catch {
    throw illegal('Bad character class', pattern, pattern.length);
  }
}

function illegal(problem: string, pattern: string, at: number): CommandFault {
  return new CommandFault(`Illegal file pattern: error parsing regexp: ${problem} at pos ${at}: \`${pattern}\``);
}

function literal(char: string): string {
  return char.replace(/[-.*+?^${}()|[\]\\/]/, '\\$&');
}
