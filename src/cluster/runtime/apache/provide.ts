/** What must be on this machine before one of Apache's daemons can start. */
import { LabError } from '../../../base/errors.js';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import type { Progress } from '../runtime.js';
import { checkJava, findJava, type Java } from './java.js';
import { fetchRelease } from './maven.js';
import type { Release } from '../../plan/releases.js';
import { releaseOf } from './release.js';

/** The releases that these roles run, each once. */
function releasesOf(roles: readonly PlannedRole[]): readonly Release[] {
  const all = roles.flatMap((role) => releaseOf(role) ?? []);
  return [...new Map(all.map((release) => [JSON.stringify(release), release])).values()];
}

/** Checks Java and fetches what the roles need. Rejects LabError `UNSUPPORTED`, or as `fetchRelease` does. */
export async function provideReleases(
  lab: Pick<Lab, 'env'>,
  roles: readonly PlannedRole[],
  progress: Progress,
): Promise<Java> {
  const env = envOf(lab);
  const java = await findJava(env);
  const releases = releasesOf(roles);
  for (const release of releases) checkJava(java, release);
  for (const release of releases) if (release.dir === undefined) await fetchRelease(release, env, progress);
  return java;
}

/** Throws LabError `BAD_PATH` if Java or Hadoop would split or expand the lab's directory, and so leave it. */
export function checkDirectory(dir: string): void {
  const found = /[:,%]|\$\{|\p{Cc}/u.exec(dir)?.[0];
  if (found !== undefined)
    throw new LabError('BAD_PATH', `${dir}: Apache's daemons cannot use a directory with ${JSON.stringify(found)}`, {
      remedy: 'Choose another directory with --dir.',
    });
}
