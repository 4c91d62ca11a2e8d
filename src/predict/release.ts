/** The releases of Hadoop whose defaults a prediction can assume. */
import { LabError } from '../base/errors.js';
import { parseRelease } from '../bugs/releases.js';
import { lineOf, type Product } from '../cluster/plan/releases.js';
import { isBefore, versionIn } from '../cluster/runtime/apache/release.js';
import { RELEASE_DEFAULTS } from '../config/hadoop/gen/release-defaults.js';
import { RELEASE_GAPS, type ReleaseGaps } from '../config/hadoop/gen/release-gaps.js';
import type { ReleaseDefaults } from '../config/hadoop/load.js';
import { HADOOP_NAMES } from '../config/hadoop/names.js';
import { HADOOP_RELEASE_KEYS } from '../config/release-keys.js';
import { isVersion, OWN_RUNTIME } from '../config/runtimes.js';

export interface Release {
  /** The release from whose jars the defaults were taken. */
  readonly version: string;
  /** Undefined for the release that halab's own roles implement. */
  readonly defaults: ReleaseDefaults | undefined;
  /** What it lacks of that release. Undefined unless it is older. */
  readonly gaps: ReleaseGaps | undefined;
}

const OWN: Release = { version: '3.3.6', defaults: undefined, gaps: undefined };

/** Oldest first. */
export const RELEASES: readonly Release[] = [
  OWN,
  ...Object.entries(RELEASE_DEFAULTS).map(([version, defaults]) => ({
    version,
    defaults,
    gaps: RELEASE_GAPS[version],
  })),
].sort((a, b) => (isBefore(a.version, b.version) ? -1 : 1));

/** A choice with a slash is an installation. */
export const versionOfChoice = (product: Product, choice: string): string =>
  choice.includes('/') ? versionIn(product, choice) : choice;

/** `choice` is a version such as 3.4 or 3.4.1, or an installation, as for `halab up`. Throws LabError `USAGE`. */
export function releaseOf(choice: string | undefined): Release {
  if (choice === undefined || choice === OWN_RUNTIME) return OWN;
  const version = versionOfChoice('hadoop', choice);
  const found = RELEASES.find((release) => isVersion(version) && lineOf(release.version) === lineOf(version));
  if (found !== undefined) return found;
  // A vendor's number need not be that of any line whose defaults it has.
  const nearest = isVersion(version) && parseRelease(version)?.isVendor === true ? nearestRelease(version) : undefined;
  if (nearest !== undefined) return nearest;
  const lines = RELEASES.map((release) => lineOf(release.version));
  throw new LabError('USAGE', `the defaults of Hadoop "${version}" are not known`, {
    remedy: `Specify ${lines.slice(0, -1).join(', ')} or ${lines.at(-1)}, or the path of an installation.`,
  });
}

/** The release of the same line, or else of the next line, or else the newest. */
export const nearestRelease = (version: string | undefined): Release | undefined =>
  version === undefined
    ? undefined
    : (RELEASES.find((release) => !isBefore(lineOf(release.version), lineOf(version))) ?? RELEASES.at(-1));

/** The keys that a version is known to lack. A vendor can have backported any of them. */
export const unreadKeysOf = (version: string | undefined): readonly string[] =>
  parseRelease(version ?? '')?.isVendor === true ? [] : (nearestRelease(version)?.gaps?.keys ?? []);

/** Whether the release reads a key. `key` has no suffix. */
export function hasKey({ version, gaps }: Release, key: string): boolean {
  if (HADOOP_NAMES.has(key)) return gaps?.keys.includes(key) !== true;
  return HADOOP_RELEASE_KEYS.typeIn(version, key) !== undefined;
}
