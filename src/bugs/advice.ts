/** What `predict`, `check` and `explain` report of a bug in one release. */
import { PRODUCTS } from '../cluster/plan/releases.js';
import { conditionOf } from '../conditions/catalogue.js';
import type { Condition } from '../conditions/condition.js';
import { compareVersions } from '../config/runtimes.js';
import type { Bug } from './bug.js';
import { costTexts } from './cost.js';

/** The first release after `version` that has the fix. Without a version, the one after all affected releases. */
export function fixAfter({ releases: { affected, fixed } }: Bug, version: string | undefined): string | null {
  const since =
    version ??
    affected
      .map(({ first }) => first)
      .sort(compareVersions)
      .at(-1) ??
    '';
  const fixes = fixed.map(({ first }) => first).sort(compareVersions);
  return fixes.find((fix) => compareVersions(fix, since) > 0) ?? null;
}

export function conditionOfBug(bug: Bug, fixedIn: string | null): Condition {
  const { id, product, description, workaround } = bug;
  const values = { bug: id, effect: description, release: `${PRODUCTS[product].name} ${fixedIn}` };
  const general = conditionOf(fixedIn === null ? 'known-bug' : 'known-bug/fixed', values);
  if (workaround === undefined) return general;
  // The cost is part of the same remedy, so that no report can print the workaround without it.
  return { ...general, remedies: [[workaround.text, ...costTexts(workaround.cost)].join(' '), ...general.remedies] };
}

/** Removes the commit and the build date that ZooKeeper, and a JournalNode's bean, append to the version. */
export const bareVersion = (reported: string): string =>
  reported
    .replace(/,.*/s, '')
    .trim()
    .replace(/^(\d+\.\d+\.\d+)-+(?:[\da-f]{40}|\d{7})$|-+[\da-f]{40}$/, '$1');
