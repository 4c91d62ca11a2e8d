/** Releases of Hadoop that a caller chooses before there is a lab. */
import { absoluteChoice } from '../../../config/runtimes.js';
import type { ApacheRuntime, Lab, PlannedRole } from '../../plan/plan.js';
import { provideReleases } from '../apache/provide.js';
import { runtimeFrom } from '../apache/release.js';
import type { Progress } from '../runtime.js';

/** `choice` is a version or a directory. Throws LabError `USAGE`. */
export const hadoopRelease = (choice: string): ApacheRuntime =>
  runtimeFrom('hadoop', absoluteChoice(choice, process.cwd()));

/** Checks Java and fetches what these roles need to run each release. */
export async function fetchForRoles(
  place: Pick<Lab, 'env'>,
  roles: readonly PlannedRole[],
  releases: readonly ApacheRuntime[],
  progress: Progress,
): Promise<void> {
  const all = releases.flatMap((runtime) => roles.map((role) => ({ ...role, runtime })));
  await provideReleases(place, all, progress);
}
