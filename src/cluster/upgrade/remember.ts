/** Carries the moves of a lab into the plan that `up` drafts from its options and files. */
import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { hadoopStorage } from '../directory/storage-dirs.js';
import type { DescribedFor } from '../host-conf/describe-host.js';
import type { Draft } from '../plan/draft.js';
import { nameNodesOfPlan, rolesOfPlan, type Lab, type Moves, type PlannedRole } from '../plan/plan.js';
import { productOf, releaseText, withRelease } from '../plan/releases.js';
import { currentRelease } from './releases.js';

export function nameDirsOf(lab: Lab, describedFor: DescribedFor): Moves['nameDirs'] {
  const directoriesOf = (role: PlannedRole): readonly string[] =>
    hadoopStorage(lab, role, describedFor(role).cluster.conf).map((directory) => relative(lab.dir, directory));
  return Object.fromEntries(nameNodesOfPlan(lab.plan).map((role) => [role.id, directoriesOf(role)]));
}

/** A role keeps its release if both that and the one in the draft took part in a move. */
export function keepMoves(lab: Lab, draft: Draft, describedFor: DescribedFor, warn: (text: string) => void): Draft {
  const { moves } = lab.plan;
  if (moves === undefined) return draft;
  const runtimeOptions = { ...draft.runtimeOptions };
  const kept = new Map<string, readonly string[]>();
  const keep = (role: PlannedRole): PlannedRole => {
    const product = productOf(role);
    if (product === 'kerby') return role;
    const release = currentRelease(rolesOfPlan(lab.plan).find(({ id, kind }) => id === role.id && kind === role.kind));
    const drafted = currentRelease(role);
    if (release === undefined || drafted === undefined || isDeepStrictEqual(release, drafted)) return role;
    const known = moves.releases[product];
    if (![release, drafted].every((it) => known.some((other) => isDeepStrictEqual(it, other)))) return role;
    const option = lab.plan.runtimeOptions?.[product];
    if (option === undefined) delete runtimeOptions[product];
    else runtimeOptions[product] = option;
    const text = `${releaseText({ product, ...release })} instead of ${drafted.version}`;
    kept.set(text, [...(kept.get(text) ?? []), role.id]);
    return withRelease(role, release);
  };
  const hosts = draft.hosts.map((host) => ({ ...host, roles: host.roles.map(keep) }));
  for (const [text, ids] of kept)
    warn(`${ids.join(', ')}: keeping ${text}; after an upgrade has begun, only \`halab restart\` moves a role`);
  const canMove = (id: string): boolean =>
    hosts.some(({ roles }) => roles.some((it) => it.id === id && currentRelease(it) !== undefined));
  const roles = Object.fromEntries(Object.entries(moves.roles).filter(([id]) => canMove(id)));
  return {
    ...draft,
    version: 3,
    hosts,
    runtimeOptions,
    moves: { ...moves, roles, nameDirs: nameDirsOf(lab, describedFor) },
  };
}
