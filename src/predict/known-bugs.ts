/** The known bugs that the releases of a prediction have, and that its files expose. */
import { LabError } from '../base/errors.js';
import { BUG_PRODUCTS, type BugProduct } from '../bugs/bug.js';
import { knownBugs } from '../bugs/catalogue.js';
import type { Site } from '../bugs/exposure.js';
import type { ReleaseBugs } from '../bugs/release-bugs.js';
import { reviewBugs } from '../bugs/review.js';
import { PRODUCTS } from '../cluster/plan/releases.js';
import { THE_LAB } from '../config/hadoop/for-lab.js';
import { isVersion, OWN_RUNTIME } from '../config/runtimes.js';
import { unreadKeysOf, versionOfChoice } from './release.js';
import type { Subject } from './subject.js';

/** A version or an installation of each product. The default is the topology's. */
export type ReleaseChoices = { readonly [Product in BugProduct]?: string | undefined };

/** Empty if no release is specified. Throws LabError `USAGE`. */
export function knownBugsOf(subject: Subject, choices: ReleaseChoices): readonly ReleaseBugs[] {
  const installed = BUG_PRODUCTS.flatMap((product) => {
    const version = chosenVersion(subject, choices, product);
    if (version === undefined) return [];
    return { product, version, sites: sitesOf(subject, product === 'hadoop' ? unreadKeysOf(version) : []) };
  });
  return installed.length === 0 ? [] : reviewBugs(knownBugs(), installed);
}

/** Undefined if no release is specified. Throws LabError `USAGE`. */
export function chosenVersion(subject: Subject, choices: ReleaseChoices, product: BugProduct): string | undefined {
  const choice = choices[product] ?? subject.runtimes[product] ?? OWN_RUNTIME;
  if (choice === OWN_RUNTIME) return undefined;
  const version = versionOfChoice(product, choice);
  if (isVersion(version) && /^\d+\.\d+(?:$|\.\d)/.test(version)) return version;
  const { name, example } = PRODUCTS[product];
  throw new LabError('USAGE', `"${choice}" is not a release of ${name}`, {
    remedy: `Specify a version such as ${example}, or the path of an installation.`,
  });
}

function sitesOf({ conf, services, servers, quorum }: Subject, unreadKeys: readonly string[]): readonly Site[] {
  return services.flatMap(({ id, nameNodeIds, journalKey, hasSharedDirectory }) =>
    nameNodeIds.map((nameNodeId) => ({
      // The lab has replaced the shared directory with JournalNodes, which the cluster does not have.
      conf: hasSharedDirectory ? conf.amended(new Map([[journalKey, '']]), THE_LAB, []) : conf,
      unreadKeys,
      nameservice: id,
      nameNodeId,
      zooKeepers: Math.max(servers.length, quorum.length),
    })),
  );
}
