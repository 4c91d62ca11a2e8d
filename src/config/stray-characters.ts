/**
 * Characters that look like nothing, or like ASCII, and arrive by pasting or from an input method. Java trims none of
 * them, so Hadoop and ZooKeeper keep them as part of a key or value.
 */

const BLANK = /(?! )[\p{Z}\u0085]/gu;
const ZERO_WIDTH = /\p{Cf}/gu;
const FULL_WIDTH = /[\uff01-\uff5e]/gu;
const STRAY = new RegExp([BLANK, ZERO_WIDTH, FULL_WIDTH].map(({ source }) => source).join('|'), 'u');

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
  text
    .replace(BLANK, ' ')
    .replace(ZERO_WIDTH, '')
    .replace(FULL_WIDTH, (character) => character.normalize('NFKC'));

export function firstStrayIn(text: string): StrayCharacter | undefined {
  const character = STRAY.exec(text)?.[0];
  if (character === undefined) return undefined;
  const code = `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
  const meant = withoutStrays(character);
  const [kind, remedy] =
    meant === ''
      ? ['a zero-width character', `delete the character ${code}`]
      : meant === ' '
        ? ['a Unicode space', `delete the character ${code}, or replace it with an ordinary space`]
        : [`a full-width "${meant}"`, `replace the character ${code} with "${meant}"`];
  return { character, name: `${NAMES[character] ?? kind} (${code})`, remedy };
}
