/**
 * Splits the text of a Compose command into words, and expands nothing. Compose's rules are not a shell's
 * (base/split-line.ts): within double quotes, a backslash escapes every character. An unmatched quote is dropped.
 */
export const splitComposeCommand = (text: string): readonly string[] =>
  (text.match(/(?:'[^']*'|"(?:\\.|[^\\"])*"|\\.|[^\s'"\\])+/gs) ?? []).map((word) =>
    word.replace(
      /'([^']*)'|"((?:\\.|[^\\"])*)"|\\(.)/gs,
      (_whole, single?: string, double?: string, escaped = '') => single ?? double?.replace(/\\(.)/gs, '$1') ?? escaped,
    ),
  );
