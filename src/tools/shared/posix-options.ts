/**
 * The options of Hadoop's tools that leave their reading to commons-cli's PosixParser: short ones with one dash, long
 * ones with two, values behind them, beside them (`-pXML`) or after `=`.
 */
export interface PosixOption {
  readonly short: string;
  readonly long?: string;
  /** `many`: takes all words up to the next option, of which the first counts. */
  readonly takes?: 'one' | 'many';
  readonly required?: true;
}

export interface PosixLine {
  /** The first value of each option that was given, by its short name; '' for those that take none. */
  readonly values: ReadonlyMap<string, string>;
  readonly args: readonly string[];
}

/** In commons-cli's words. */
export class OptionFault extends Error {}

/** Throws OptionFault. */
export function posixOptions(known: readonly PosixOption[], argv: readonly string[]): PosixLine {
  const find = (token: string): PosixOption | undefined => {
    const name = token.replace(/^--?/, '');
    return known.find(({ short, long }) => short === name || long === name);
  };
  const tokens = argv.flatMap((word) => flattened(word, find));
  const values = new Map<string, string>();
  const args: string[] = [];
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at]!;
    if (token === '--') {
      args.push(...tokens.slice(at + 1));
      break;
    }
    if (!token.startsWith('-') || token === '-') {
      args.push(token);
      continue;
    }
    const option = find(token);
    if (option === undefined) throw new OptionFault(`Unrecognized option: ${token}`);
    const { short, takes } = option;
    if (takes === undefined) {
      values.set(short, '');
      continue;
    }
    let count = 0;
    while (at + 1 < tokens.length && (takes === 'many' || count === 0)) {
      const next = tokens[at + 1]!;
      if (next.startsWith('-') && find(next) !== undefined) break;
      if (!values.has(short)) values.set(short, next.replace(/^"/, '').replace(/"$/, ''));
      at++;
      count++;
    }
    if (count === 0) throw new OptionFault(`Missing argument for option: ${short}`);
  }
  const missing = known.filter(({ short, required }) => required === true && !values.has(short));
  if (missing.length > 0)
    throw new OptionFault(
      `Missing required option${missing.length === 1 ? '' : 's'}: ${missing.map(({ short }) => short).join(', ')}`,
    );
  return { values, args };
}

function flattened(word: string, find: (token: string) => PosixOption | undefined): readonly string[] {
  if (word.startsWith('--')) {
    const equals = word.indexOf('=');
    const name = equals < 0 ? word : word.slice(0, equals);
    return equals < 0 || find(name) === undefined ? [word] : [name, word.slice(equals + 1)];
  }
  if (!word.startsWith('-') || word.length <= 2 || find(word) !== undefined) return [word];
  // Several short ones in one word; what follows one that takes a value is the value.
  const tokens: string[] = [];
  for (let at = 1; at < word.length; at++) {
    const option = find(word[at]!);
    if (option === undefined) return at === 1 ? [word] : [...tokens, word.slice(at)];
    tokens.push(`-${word[at]}`);
    if (option.takes !== undefined && at + 1 < word.length) return [...tokens, word.slice(at + 1)];
  }
  return tokens;
}
