/** A lab with `--set` or a shape runs from a copy of the user's files, which has to follow their edits. */
import { systemCode } from '../host/live/errors.js';
import type { Lab } from './plan/plan.js';

/** Call it before a role reads the lab's files. Rejects LabError if the user's files cannot be read. */
export async function followOriginals(lab: Lab): Promise<void> {
  if (lab.plan.shape?.topology !== undefined) (await import('./shaped-lab.js')).refreshCopy(lab);
}

/** For clients and reviews, which go on with the last valid copy. The next start of a role reports the error. */
export const followValidOriginals = (lab: Lab): Promise<void> =>
  followOriginals(lab).catch((error: unknown) => (systemCode(error) === undefined ? Promise.reject(error) : undefined));
