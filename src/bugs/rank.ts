/** The order in which bugs are listed, and which of them share one line. */

/** The worst is first. */
export const HARMS = ['data-loss', 'outage', 'redundancy', 'slowdown'] as const;
export type Harm = (typeof HARMS)[number];

export const HARM_TEXTS: Readonly<Record<Harm, string>> = {
  'data-loss': 'data loss',
  'outage': 'outage',
  'redundancy': 'less redundancy',
  'slowdown': 'slowdown',
};

/**
 * `every-cluster`: the default settings expose the bug, and no release fixes it. `rolling-upgrade`: it needs one.
 * `specific`: it depends on the release or the settings.
 */
export type BugScope = 'specific' | 'every-cluster' | 'rolling-upgrade';

export interface Ranked {
  readonly id: string;
  readonly harm: Harm;
  readonly scope: BugScope;
}

const FOLDED_SCOPES: Readonly<Record<Exclude<BugScope, 'specific'>, string>> = {
  'every-cluster': 'in every cluster',
  'rolling-upgrade': 'with a rolling upgrade',
};

interface ListView {
  readonly isVerbose: boolean;
  readonly isUpgrading?: boolean;
}

/** Sorts by harm. The `listed` bugs get a line each, and the `folded` ones share one. */
export function rankBugs<T extends Ranked>(
  bugs: readonly T[],
  { isVerbose, isUpgrading = false }: ListView,
): { readonly listed: readonly T[]; readonly folded: readonly T[] } {
  const ranked = bugs.toSorted((a, b) => HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm));
  const isListed = ({ scope }: T): boolean =>
    isVerbose || scope === 'specific' || (scope === 'rolling-upgrade' && isUpgrading);
  return { listed: ranked.filter(isListed), folded: ranked.filter((bug) => !isListed(bug)) };
}

/** Such as `2 in every cluster (a, b) and 1 with a rolling upgrade (c): see --verbose.` */
export function foldedText(folded: readonly Ranked[]): string {
  const groups = Object.entries(FOLDED_SCOPES).flatMap(([scope, text]) => {
    const ids = folded.filter((bug) => bug.scope === scope).map(({ id }) => id);
    return ids.length === 0 ? [] : `${ids.length} ${text} (${ids.join(', ')})`;
  });
  return `${groups.join(' and ')}: see --verbose.`;
}
