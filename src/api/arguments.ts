/** Checks of arguments, for callers that no type checker has seen. */
import { LabError } from '../base/errors.js';
import { checkOptionLimit, type LimitName } from '../base/limits.js';

/** Throws LabError `USAGE` naming `option`. */
export function wholeNumber(option: string, given: number | string, least: number, limit?: LimitName): number {
  const value = Number(given);
  if (!Number.isSafeInteger(value) || value < least)
    throw new LabError('USAGE', `${option} ${given}: expected an integer of at least ${least}`);
  if (limit !== undefined) checkOptionLimit(limit, value, `${option} ${given}`);
  return value;
}

/** Throws LabError `USAGE` naming `what` and the choices. */
export function checkChoice<Choice extends string>(what: string, given: Choice, choices: readonly Choice[]): Choice {
  if (choices.includes(given)) return given;
  throw new LabError('USAGE', `Unknown ${what} ${given}.`, { remedy: `Use one of ${choices.join(', ')}.` });
}
