/** Reads a command line of tar. Pure. */

/** An option with its value, if it takes one, or an operand. */
export type TarWord =
  | { readonly option: string; readonly value?: string | undefined }
  | { readonly option?: undefined; readonly value: string };

const SHORT_NAMES: Readonly<Record<string, string>> = {
  '--directory': '-C',
  '--extract': '-x',
  '--file': '-f',
  '--get': '-x',
  '--list': '-t',
};
const WITH_VALUE = /^(-[bCfgIKLNTVX]|--(exclude|group|mode|owner|strip[a-z-]*|transform))$/;

/** The first word may be letters without a hyphen, whose values follow it in order. */
export function readTarWords(argv: readonly string[]): readonly TarWord[] {
  const [rest, words] = [[...argv], [] as TarWord[]];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const isOldStyle = words.length === 0 && /^[^-]/.test(word);
    if (word.startsWith('--')) {
      const [name = '', value] = word.split(/=(.*)/s);
      const option = SHORT_NAMES[name] ?? word;
      words.push({ option, value: WITH_VALUE.test(option) ? (value ?? rest.shift()) : undefined });
    } else if (isOldStyle || /^-./.test(word)) {
      const letters = [...word.replace(/^-/, '')];
      while (letters.length > 0) {
        const option = `-${letters.shift()}`;
        const take = (): string | undefined => (isOldStyle ? '' : letters.splice(0).join('')) || rest.shift();
        words.push({ option, value: WITH_VALUE.test(option) ? take() : undefined });
      }
    } else words.push({ value: word });
  }
  return words;
}
