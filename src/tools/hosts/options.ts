/** Reads the options of docker and the service managers. They may be repeated, and the caller reports unknown ones. */
import { namesOfEntry, type Entry } from '../../base/accepted.js';
import { optionTokens } from './option-tokens.js';

export interface Options {
  readonly operands: readonly string[];
  /** As they were written. */
  readonly unknown: readonly string[];
  /** Those that were given and that a lab does not apply. */
  readonly warned: readonly string[];
  /** These take an option's long name. */
  has(name: string): boolean;
  all(name: string): readonly string[];
  last(name: string): string | undefined;
}

/** With `isCommandNext`, the options end at the first operand. */
export function readOptions(args: readonly string[], known: Entry, isCommandNext = false): Options {
  const { options, operands } = optionTokens(args, Object.values(known).join(' '));
  const end = (isCommandNext ? operands[0]?.index : undefined) ?? args.length;
  const given = options.filter(({ index }) => index < end);
  // Go's parser also accepts `-t=5`.
  const all = (name: string): readonly string[] =>
    given.flatMap((token) => (token.name === name ? (token.value ?? '').replace(/^=/, '') : []));
  const has = (name: string): boolean => (all(name).at(-1) ?? 'false') !== 'false';
  return {
    operands: isCommandNext ? args.slice(end) : operands.map(({ value }) => value),
    unknown: given.flatMap(({ type, rawName }) => (type === undefined ? rawName : [])),
    warned: namesOfEntry(known, 'warned').flatMap((name) => (has(name) ? `--${name}` : [])),
    has,
    all,
    last: (name) => all(name).at(-1),
  };
}
