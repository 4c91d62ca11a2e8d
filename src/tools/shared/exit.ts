/** The exit codes of `halab`. */
import { hasCode } from '../../base/errors.js';

/** `halab check` uses UNKNOWN for every error, because 1 and 2 are verdicts there. */
export const Exit = { OK: 0, FAILED: 1, USAGE: 2, UNKNOWN: 3 } as const;

export const exitCodeFor = (error: unknown): number =>
  hasCode(error, 'USAGE', 'UNKNOWN_TARGET') ? Exit.USAGE : Exit.FAILED;
