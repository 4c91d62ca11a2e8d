/** What must be on this machine before one of Apache's daemons can start. */
import { dirname } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import type { Progress } from '../runtime.js';
import { chooseJava, rangeOf, type JavaChoice } from './java-choice.js';
import { findJavas, type Java, type Javas } from './java.js';
import { fetchRelease } from './maven.js';
import { releaseText, type Release } from '../../plan/releases.js';
import { releaseOf } from './release.js';

/** The releases that these roles run, each once. */
function releasesOf(roles: readonly PlannedRole[]): readonly Release[] {
  const all = roles.flatMap((role) => releaseOf(role) ?? []);
  return [...new Map(all.map((release) => [JSON.stringify(release), release])).values()];
}

const choiceFor = (javas: Javas, release: Release): JavaChoice =>
  chooseJava(javas, rangeOf(release), releaseText(release));

/** Reports each release that does not run on the default Java. Rejects LabError `UNSUPPORTED` if one has no Java. */
export async function checkJavas(lab: Pick<Lab, 'env'>, roles: readonly PlannedRole[], how: Progress): Promise<void> {
  const javas = await findJavas(envOf(lab));
  const choices = releasesOf(roles).map((release) => ({ release, ...choiceFor(javas, release) }));
  for (const { release, java, reason } of choices)
    if (reason !== undefined)
      how.notice?.(`${releaseText(release)} runs on Java ${java.version} (${java.path}), because ${reason}`);
}

/**
 * Fetches what the roles need, unless a release has no Java. Resolves with the Java of each release. Rejects LabError
 * `UNSUPPORTED`, or as `fetchRelease` does.
 */
export async function provideReleases(
  lab: Pick<Lab, 'env'>,
  roles: readonly PlannedRole[],
  progress: Progress,
): Promise<(release: Release) => Java> {
  const env = envOf(lab);
  const javas = await findJavas(env);
  const javaFor = (release: Release): Java => choiceFor(javas, release).java;
  for (const [release, { path }] of releasesOf(roles).map((each) => [each, javaFor(each)] as const)) {
    // Maven keeps the default Java if there is one, because that may have the certificates of the user's mirror.
    const forMaven = 'path' in javas.byDefault ? env : { ...env, JAVA_HOME: dirname(dirname(path)) };
    if (release.dir === undefined) await fetchRelease(release, forMaven, progress);
  }
  return javaFor;
}

/** Throws LabError `BAD_PATH` if Java or Hadoop would split or expand the lab's directory, and so leave it. */
export function checkDirectory(dir: string): void {
  const found = /[:,%]|\$\{|\p{Cc}/u.exec(dir)?.[0];
  if (found !== undefined)
    throw new LabError('BAD_PATH', `${dir}: Apache's daemons cannot use a directory with ${JSON.stringify(found)}`, {
      remedy: 'Choose another directory with --dir.',
    });
}
