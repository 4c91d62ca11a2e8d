/** The releases that roles run or move to, as their runtimes know them. */
import { LabError } from '../../base/errors.js';
import { absoluteChoice } from '../../config/runtimes.js';
import type { ApacheRuntime, Lab, PlannedRole } from '../plan/plan.js';
import { PRODUCTS, withRelease, type Product } from '../plan/releases.js';
import type { Progress } from '../runtime/runtime.js';
import { byRuntime, runtimeChosenBy, runtimeOf } from '../runtime/select.js';

/** Undefined if the role cannot be upgraded. */
export const currentRelease = (role: PlannedRole | undefined): ApacheRuntime | undefined =>
  role && runtimeOf(role).releases?.of(role);

/** `choice` is a version or a directory. Throws LabError `USAGE`. */
export function chosenRelease(product: Product, choice: string): ApacheRuntime {
  const { releases } = runtimeChosenBy(choice);
  if (choice === '' || releases === undefined)
    throw new LabError('USAGE', `--${product} needs a version or a directory of ${PRODUCTS[product].name}`, {
      remedy: "A role can move only between Apache's releases.",
    });
  return releases.resolve(product, absoluteChoice(choice, process.cwd()));
}

/** Checks that these roles can run on this machine, and fetches their releases. */
export async function fetchReleases(
  place: Pick<Lab, 'env'>,
  roles: readonly PlannedRole[],
  progress: Progress,
): Promise<void> {
  for (const [{ releases }, its] of byRuntime(roles)) await releases?.provide(place, its, progress);
}

/** The same for these roles on each of the releases, before there is a lab. */
export async function fetchForRoles(
  place: Pick<Lab, 'env'>,
  roles: readonly PlannedRole[],
  releases: readonly ApacheRuntime[],
  progress: Progress,
): Promise<void> {
  const all = releases.flatMap((release) => roles.map((role) => withRelease(role, release)));
  await fetchReleases(place, all, progress);
}
