/**
 * Characters that look like nothing, or like ASCII, and arrive by pasting or from an input method. Java trims none of
 * them, so Hadoop and ZooKeeper keep them as part of a key or value.
 */

const BLANK = /(?! )[\p{Z}\u0085]/gu;
const ZERO_WIDTH = /\p{Cf}/gu;
const FULL_WIDTH = /[\uff01-\uff5e]/gu;
/** Punctuation that an input method or a word processor puts in the place of ASCII, and that NFKC does not map. */
const PUNCTUATION: readonly (readonly [pattern: RegExp, meant: string, name: string])[] = [
  [/\u3002/gu, '.', 'an ideographic full stop'],
  [/\u3001/gu, ',', 'an ideographic comma'],
  [/[\u2010-\u2015\u2212]/gu, '-', 'a typographic dash'],
  [/[\u201c\u201d]/gu, '"', 'a typographic quotation mark'],
];
const PATTERNS = [BLANK, ZERO_WIDTH, FULL_WIDTH, ...PUNCTUATION.map(([pattern]) => pattern)];
const STRAY = new RegExp(PATTERNS.map(({ source }) => source).join('|'), 'u');

const NAMES: Readonly<Record<string, string>> = {
  '\u00a0': 'a no-break space',
  '\u202f': 'a narrow no-break space',
  '\u3000': 'a full-width space',
  '\u200b': 'a zero-width space',
  '\ufeff': 'a byte order mark',
};

export interface StrayCharacter {
  readonly character: string;
  /** `a no-break space (U+00A0)` */
  readonly name: string;
  readonly remedy: string;
}

/** The text that its author meant: with ASCII for blanks and full-width forms, and without zero-width characters. */
export const withoutStrays = (text: string): string =>
  PUNCTUATION.reduce((before, [pattern, meant]) => before.replace(pattern, meant), text)
    .replace(BLANK, ' ')
    .replace(ZERO_WIDTH, '')
    .replace(FULL_WIDTH, (character) => character.normalize('NFKC'));

export function firstStrayIn(text: string): StrayCharacter | undefined {
  const character = STRAY.exec(text)?.[0];
  if (character === undefined) return undefined;
  const code = `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
  const meant = withoutStrays(character);
  const punctuation = PUNCTUATION.find(([pattern]) => character.search(pattern) === 0)?.[2];
  const [kind, remedy] =
    meant === ''
      ? ['a zero-width character', `delete the character ${code}`]
      : meant === ' '
        ? ['a Unicode space', `delete the character ${code}, or replace it with an ordinary space`]
        : [punctuation ?? `a full-width "${meant}"`, `replace the character ${code} with "${meant}"`];
  return { character, name: `${NAMES[character] ?? kind} (${code})`, remedy };
}

/** A text has few kinds, and each one costs a parse. */
const MOST_KINDS = 20;

/** The character because of which `text` is invalid, if it would be valid in ASCII. Comments may have others. */
export function strayThatBreaks(text: string, isValid: (text: string) => boolean): StrayCharacter | undefined {
  const strays = new RegExp(STRAY, 'gu');
  const kinds = [...new Set(text.match(strays))].slice(0, MOST_KINDS);
  if (kinds.length === 0 || !isValid(withoutStrays(text))) return undefined;
  const keeping = (kind: string): string => text.replace(strays, (it) => (it === kind ? it : withoutStrays(it)));
  return firstStrayIn(kinds.find((kind) => !isValid(keeping(kind))) ?? '');
}
