/**
 * How Hadoop reads a value: integers, decimals, booleans, durations with a unit, comma-separated lists. Each
 * returns undefined for text that is none, so that the caller can say which file and key it stands in.
 */
import { javaTrim } from '../properties.js';
import type { NumberType } from './key-types.js';

/** Parses trimmed text. A size is returned in bytes, and a duration in milliseconds. */
export function parseNumber(text: string, type: NumberType): number | undefined {
  switch (type) {
    case 'int':
      return parseInteger(withAsciiDigits(text), 32);
    case 'long':
      return parseInteger(withAsciiDigits(text), 64);
    case 'size':
      return parseSize(withAsciiDigits(text));
    case 'decimal':
      return parseDecimal(text);
    case 'milliseconds':
      return parseDuration(withAsciiDigits(text), 'ms', 1);
    case 'seconds':
      return parseDuration(withAsciiDigits(text), 's', 1);
    case 'whole-seconds':
      return parseDuration(withAsciiDigits(text), 's', 1000);
  }
}

/** What an error message asks for. */
export const NUMBER_SYNTAX: Readonly<Record<NumberType, string>> = {
  'int': 'a whole number of 32 bits',
  'long': 'a whole number',
  'size': 'a number of bytes, or a number with k, m or g',
  'decimal': 'a number',
  'milliseconds': 'a time such as 20s',
  'seconds': 'a time such as 20s',
  'whole-seconds': 'a time such as 20s',
};

/** Java's parsers of integers accept the digits of every script, such as the full-width ones of an input method. */
function withAsciiDigits(text: string): string {
  return text.replace(/(?=[\u0080-\uffff])\p{Nd}/gu, (digit) => {
    // Unicode keeps the digits of a script together, from zero to nine.
    let value = 0;
    while (/\p{Nd}/u.test(String.fromCharCode(digit.charCodeAt(0) - value - 1))) value++;
    return String(value);
  });
}

const within = (bits: 32 | 64, value: bigint): number | undefined =>
  BigInt.asIntN(bits, value) === value ? Number(value) : undefined;

/** Decimal or 0x hexadecimal, as far as Java's int or long goes. */
function parseInteger(text: string, bits: 32 | 64): number | undefined {
  if (!/^(-?0x[\da-f]+|[+-]?\d+)$/i.test(text)) return undefined;
  const size = BigInt(text.replace(/^[+-]/, ''));
  return within(bits, text.startsWith('-') ? -size : size);
}

/** Bytes, where k m g t p e are binary. */
function parseSize(text: string): number | undefined {
  const [, digits, prefix = ''] = /^([+-]?\d+)([kmgtpe]?)$/i.exec(text) ?? [];
  const shift = 10 * ' kmgtpe'.indexOf(prefix.toLowerCase() || ' ');
  return digits === undefined ? undefined : within(64, BigInt(digits) << BigInt(shift));
}

/** As Java reads one: an `f` or `d` may follow. */
function parseDecimal(text: string): number | undefined {
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?[fd]?$/i.test(text) ? Number.parseFloat(text) : undefined;
}

export function parseBoolean(text: string): boolean | undefined {
  const lower = javaTrim(text).toLowerCase();
  return lower === 'true' ? true : lower === 'false' ? false : undefined;
}

const UNIT_MS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/** Milliseconds, truncated to a multiple of `stepMs` as by Hadoop's conversion. */
function parseDuration(text: string, bareUnit: string, stepMs: number): number | undefined {
  const [, digits, unit = bareUnit] = /^([+-]?\d+)(ns|us|ms|s|m|h|d)?$/.exec(text.toLowerCase()) ?? [];
  const count = digits === undefined ? undefined : parseInteger(digits, 64);
  if (count === undefined) return undefined;
  const ms = count * UNIT_MS[unit]!;
  return ms - (ms % stepMs);
}

export function parseList(text: string): string[] {
  return text
    .split(/[,\n]/)
    .map(javaTrim)
    .filter((entry) => entry !== '');
}
