/** Checks a count that a caller has given. */
import { LabError } from '../base/errors.js';
import { checkOptionLimit, type LimitName } from '../base/limits.js';

/** Throws LabError `USAGE` naming `option`. */
export function wholeNumber(option: string, given: number | string, least: number, limit?: LimitName): number {
  const value = Number(given);
  if (!Number.isSafeInteger(value) || value < least)
    throw new LabError('USAGE', `${option} ${given}: not a whole number of at least ${least}`);
  if (limit !== undefined) checkOptionLimit(limit, value, `${option} ${given}`);
  return value;
}
