/** Parsers for option values. Commander prints their messages after "argument 'x' is invalid." */
import { InvalidArgumentError } from 'commander';
import { timeLimitMs } from '../base/duration.js';

/** Returns milliseconds, whether or not `text` has a unit. 0 selects the default. */
export function milliseconds(text: string): string {
  try {
    const value = Number(text) === 0 ? 0 : timeLimitMs(text, '', 'ms');
    if (value < 2 ** 31) return String(value);
  } catch {
    // Commander reports it with the option's name.
  }
  throw new InvalidArgumentError('Expected a number of milliseconds, or a duration such as 5s.');
}

export function count(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('Expected a whole number above 0.');
  return Number(text);
}

export function property(text: string, before: Readonly<Record<string, string>> = {}): Record<string, string> {
  const [, key, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (key === undefined || value === undefined) throw new InvalidArgumentError('Expected KEY=VALUE.');
  return { ...before, [key]: value };
}
