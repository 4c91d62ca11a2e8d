/** Splits arguments into options and operands. The caller decides what an unknown option or a value means. */
import { parseArgs, type ParseArgsConfig } from 'node:util';

export interface GivenOption {
  /** The long name of a known option. */
  readonly name: string;
  /** As it was written. */
  readonly rawName: string;
  readonly value: string | undefined;
  /** Undefined if the option is unknown. */
  readonly type: 'boolean' | 'string' | undefined;
  readonly index: number;
}

export interface OptionTokens {
  readonly options: readonly GivenOption[];
  readonly operands: readonly { readonly value: string; readonly index: number }[];
}

/** `syntax` has entries such as `full,f`, `signal=` and `user,u=`, in which `=` marks an option with a value. */
export function optionTokens(args: readonly string[], syntax: string): OptionTokens {
  const known: NonNullable<ParseArgsConfig['options']> = {};
  for (const [, name = '', short, takesValue] of syntax.matchAll(/([\w-]+)(?:,(\w))?(=?)/g)) {
    const letter = short ?? (name.length === 1 ? name : undefined);
    known[name] = { type: takesValue ? 'string' : 'boolean', ...(letter !== undefined && { short: letter }) };
  }
  const { tokens } = parseArgs({ args: [...args], options: known, strict: false, tokens: true });
  return {
    options: tokens
      .filter((token) => token.kind === 'option')
      .map(({ name, rawName, value, index }) => ({ name, rawName, value, index, type: known[name]?.type })),
    operands: tokens.filter((token) => token.kind === 'positional'),
  };
}
