/** Numbers of a command line: `5`, `-5`, `10k`, `2T`. Mirrors StringUtils.TraditionalBinaryPrefix.string2long. */
import { LineFault } from '../fs-shell/fault.js';

const PREFIXES = 'kmgtpe';
const MAX = 2n ** 63n - 1n;

/** No number at all: java.lang.NumberFormatException. */
export class NoNumber extends LineFault {}

/** Throws LineFault, NoNumber among them. */
export function javaLong(typed: string): bigint {
  const text = typed.trim();
  const last = text.slice(-1);
  if (last === '') throw new LineFault('Index -1 out of bounds for length 0');
  if (/\d/.test(last)) return parseLong(text);
  const prefix = PREFIXES.indexOf(last.toLowerCase());
  if (prefix < 0) {
    throw new LineFault(
      `Invalid size prefix '${last}' in '${text}'. Allowed prefixes are k, m, g, t, p, e(case insensitive)`,
    );
  }
  const value = parseLong(text.slice(0, -1));
  const unit = 1n << BigInt(10 * (prefix + 1));
  if (value > MAX / unit || value < -(MAX + 1n) / unit) throw new LineFault(`${text} does not fit in a Long`);
  return value * unit;
}

function parseLong(text: string): bigint {
  const value = /^[+-]?\d+$/.test(text) ? BigInt(text.replace(/^\+/, '')) : undefined;
  if (value === undefined || value > MAX || value < -MAX - 1n) throw new NoNumber(`For input string: "${text}"`);
  return value;
}
