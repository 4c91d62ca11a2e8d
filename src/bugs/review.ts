/** The known bugs that a release has and that a cluster's settings expose, for `predict` and `check`. */
import type { RoleKind } from '../base/events.js';
import { compareVersions } from '../config/runtimes.js';
import { conditionOfBug, fixAfter } from './advice.js';
import type { Bug, BugProduct } from './bug.js';
import { exposureText, isExposed, type Site } from './exposure.js';
import type { ExposedBug, ReleaseBugs } from './release-bugs.js';
import { nearestRange, parseRelease, statusOf } from './releases.js';

/** Installed is the software of one daemon, or of all daemons of a product. */
export interface Installed {
  readonly product: BugProduct;
  readonly version: string | null;
  readonly role?: { readonly id: string; readonly kind: RoleKind };
  readonly sites: readonly Site[];
}

const LINE = /^\d+\.\d+$/;

/** Returns one entry for each release, because daemons differ during an upgrade. */
export function reviewBugs(catalogue: readonly Bug[], installed: readonly Installed[]): readonly ReleaseBugs[] {
  const keyOf = ({ product, version }: Installed): string => `${product} ${version}`;
  const releases = new Map(installed.map((each) => [keyOf(each), each]));
  return [...releases].map(([key, { product, version }]) => {
    const same = installed.filter((each) => keyOf(each) === key);
    const own = catalogue.filter((bug) => bug.product === product);
    const bugs = own.flatMap((bug) => {
      const release = version === null ? undefined : affectedRelease(bug, version);
      const sites = same.filter((each) => isConcerned(bug, each, installed)).flatMap((each) => each.sites);
      const exposed = sites.filter((site) => isExposed(bug.exposedBy, site));
      return release === undefined || exposed.length === 0 ? [] : exposedBug(bug, release, exposed);
    });
    const roles = same.flatMap(({ role }) => role?.id ?? []);
    return { product, version, basis: basisOf(own, version ?? ''), roles, bugs };
  });
}

function basisOf(bugs: readonly Bug[], version: string): ReleaseBugs['basis'] {
  if (LINE.test(version)) return 'line';
  if (parseRelease(version)?.isVendor === true) return 'vendor';
  const isListed = bugs.every((bug) => statusOf(bug, version) !== 'unknown');
  return isListed && parseRelease(version) !== undefined ? 'release' : 'unlisted';
}

/** The affected release that `version` is, or is most like. */
function affectedRelease(bug: Bug, version: string): string | undefined {
  const { affected, fixed, unaffected } = bug.releases;
  const isUpTo = (release: string, limit: string): boolean => compareVersions(release, limit) <= 0;
  if (LINE.test(version)) {
    const [start, end] = [`${version}.0`, `${version}.999`];
    const range = affected.findLast(({ first, last = first }) => isUpTo(first, end) && isUpTo(start, last));
    return range && (isUpTo(range.first, start) ? start : range.first);
  }
  const number = parseRelease(version)?.number;
  if (number === undefined) return undefined;
  const nearest = nearestRange([...affected, ...fixed, ...unaffected], number);
  return nearest !== undefined && affected.includes(nearest) ? number : undefined;
}

/** A bug is in the kinds of daemon that log its signature. If none of those reports a version, any daemon counts. */
function isConcerned({ signature }: Bug, { role }: Installed, all: readonly Installed[]): boolean {
  const logsIt = (kind: RoleKind | undefined): boolean => signature.some(({ by }) => by === kind);
  return logsIt(role?.kind) || !all.some((each) => logsIt(each.role?.kind));
}

function exposedBug(bug: Bug, release: string, sites: readonly Site[]): ExposedBug {
  const fixedIn = fixAfter(bug, release);
  return {
    id: bug.id,
    title: bug.title,
    harm: bug.harm,
    scope: bug.scope,
    fixedIn,
    exposedBy: bug.exposedBy.map(exposureText),
    nameservices: [...new Set(sites.map(({ nameservice }) => nameservice))],
    condition: conditionOfBug(bug, fixedIn),
    workaroundCost: bug.workaround?.cost ?? null,
  };
}
