/** The releases of Hadoop whose defaults a prediction can assume. */
import { LabError } from '../base/errors.js';
import { lineOf, versionIn } from '../cluster/runtime/apache/release.js';
import { RELEASE_DEFAULTS } from '../config/hadoop/gen/release-defaults.js';
import type { ReleaseDefaults } from '../config/hadoop/load.js';
import { isVersion, OWN_RUNTIME } from '../config/runtimes.js';

export interface Release {
  /** The release from whose jars the defaults were taken. */
  readonly version: string;
  /** Undefined for the release that halab's own roles implement. */
  readonly defaults: ReleaseDefaults | undefined;
}

export const RELEASES: readonly [Release, ...Release[]] = [
  { version: '3.3.6', defaults: undefined },
  ...Object.entries(RELEASE_DEFAULTS).map(([version, defaults]) => ({ version, defaults })),
];

/** `choice` is a version such as 3.4 or 3.4.1, or an installation, as for `halab up`. Throws LabError `USAGE`. */
export function releaseOf(choice: string | undefined): Release {
  if (choice === undefined || choice === OWN_RUNTIME) return RELEASES[0];
  const version = isVersion(choice) || !choice.includes('/') ? choice : versionIn('hadoop', choice);
  const found = RELEASES.find((release) => isVersion(version) && lineOf(release.version) === lineOf(version));
  if (found !== undefined) return found;
  const lines = RELEASES.map((release) => lineOf(release.version));
  throw new LabError('USAGE', `the defaults of Hadoop "${version}" are not known`, {
    remedy: `Specify ${lines.slice(0, -1).join(', ')} or ${lines.at(-1)}, or the path of an installation.`,
  });
}

/** Whether the release declares a key that Hadoop 3.3.6 does not, or gives it another default. */
export function declares({ defaults }: Release, key: string): boolean {
  return defaults !== undefined && (Object.hasOwn(defaults.core, key) || Object.hasOwn(defaults.hdfs, key));
}
