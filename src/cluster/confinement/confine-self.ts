/** Applies a confinement. It knows nothing of labs, so that the launcher starts quickly. */
import { LabError, messageOf } from '../../base/errors.js';
import { type PortRange, restrictSelf } from '../../host/live/landlock.js';
import { grantedPaths, type Trees } from './trees.js';

export interface Confinement extends Trees {
  readonly abi: number;
  /** Undefined if the user has agreed that commands may leave the lab, or if the kernel cannot restrict ports. */
  readonly ports: readonly PortRange[] | undefined;
}

/** Confines this process and all that it starts, for good. Throws LabError `UNCONFINED`. */
export function confineSelf(confinement: Confinement): void {
  try {
    restrictSelf(confinement.abi, { paths: grantedPaths(confinement), ports: confinement.ports });
  } catch (error) {
    throw new LabError('UNCONFINED', `The kernel did not confine the lab's shell: ${messageOf(error)}`, {
      remedy: 'Leave any lab shells that enclose this one, or add --unconfined.',
    });
  }
}
