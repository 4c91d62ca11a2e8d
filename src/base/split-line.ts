/**
 * Splits a command line into words as a shell does, although it may end in the middle of a word or a quote. Compose's
 * commands, a drill's `run` steps and zkCli's lines have other quoting rules, and so their own functions.
 */

const QUOTED = /'([^']*)'?|"((?:\\.|[^"\\])*)"?|\\(.?)/gs;
const WORD = new RegExp(`(?:${QUOTED.source}|[^\\s'"\\\\])+`, 'gs');

/** Removes the quoting. The last word is empty if the line ends with a space. */
export function splitLine(line: string): readonly string[] {
  const matches = [...line.matchAll(WORD)];
  const words = matches.map(([word]) =>
    word.replace(
      QUOTED,
      (_, single?: string, double?: string, escaped?: string) =>
        single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? escaped ?? '',
    ),
  );
  const last = matches.at(-1);
  return last !== undefined && last.index + last[0].length === line.length ? words : [...words, ''];
}
