/** How far an upgrade has come, from the moves in the plan and the NameNodes' disks. */
import { join } from 'node:path';
import { mappedServices, serves } from '../../base/cluster-map.js';
import { compareVersions } from '../../config/runtimes.js';
import {
  nameNodesOfPlan,
  rolesOfPlan,
  type Lab,
  type Move,
  type Moves,
  type PlannedRole,
  type UpgradeStatus,
} from '../plan/plan.js';
import { productOf } from '../plan/releases.js';
import { isBehind, isStillPrepared, readNameNodeDisk, type NameNodeDisk } from './name-directories.js';
import { currentRelease } from './releases.js';

/** The disks of the NameNodes of one nameservice. */
export interface ServiceDisks {
  readonly nameservice: string;
  readonly disks: readonly NameNodeDisk[];
}

/** Those of each nameservice that the role serves. A ZooKeeper server takes no part in a rolling upgrade. */
export function disksFor(lab: Lab, role: PlannedRole, nameDirs: Moves['nameDirs']): readonly ServiceDisks[] {
  if (role.kind === 'zookeeper') return [];
  const read = ({ id }: PlannedRole): NameNodeDisk =>
    readNameNodeDisk(
      id,
      (nameDirs[id] ?? []).map((directory) => join(lab.dir, directory)),
    );
  return mappedServices(lab.plan)
    .filter(({ nameservice }) => serves(role, nameservice))
    .map(({ nameservice }) => ({
      nameservice,
      disks: nameNodesOfPlan(lab.plan)
        .filter((nameNode) => serves(nameNode, nameservice))
        .map(read),
    }));
}

/** Whether the upgrade under which a role was moved is not finalized in this nameservice. */
export const isUnfinalized = ({ rollbackImages }: Move, { nameservice, disks }: ServiceDisks): boolean =>
  isStillPrepared(disks, rollbackImages[nameservice] ?? []);

/** A NameNode that missed the finalization still has the old layout, and exits without the option. */
export function startArguments(lab: Lab, role: PlannedRole): readonly string[] {
  const { moves } = lab.plan;
  const move = moves?.roles[role.id];
  if (moves === undefined || move === undefined || role.kind !== 'namenode') return [];
  const isUpgrading = disksFor(lab, role, moves.nameDirs).some(
    (service) =>
      isUnfinalized(move, service) || isBehind(service.disks, role.id, move.rollbackImages[service.nameservice] ?? []),
  );
  return isUpgrading ? ['-rollingUpgrade', 'started'] : [];
}

/** Hadoop's is in progress until it is finalized, and ZooKeeper's while its servers have different releases. */
export function upgradesOf(lab: Lab): readonly UpgradeStatus[] {
  const { moves } = lab.plan;
  if (moves === undefined) return [];
  return (['hadoop', 'zookeeper'] as const).flatMap((product) => {
    const roles = rolesOfPlan(lab.plan).flatMap((role) => {
      const version = currentRelease(role)?.version;
      return version !== undefined && productOf(role) === product
        ? [{ role, version, move: moves.roles[role.id] }]
        : [];
    });
    const [newest] = roles
      .slice()
      .sort((a, b) => compareVersions(b.version, a.version))
      .flatMap(({ role, version, move }) => {
        if (move === undefined) return [];
        const isOpen =
          product === 'zookeeper'
            ? roles.some((other) => compareVersions(other.version, version) < 0)
            : disksFor(lab, role, moves.nameDirs).some((service) => isUnfinalized(move, service));
        return isOpen ? [{ from: move.from.version, to: version }] : [];
      });
    if (newest === undefined) return [];
    const ids = (isMoved: boolean): readonly string[] =>
      roles.filter(({ version }) => (version === newest.to) === isMoved).map(({ role }) => role.id);
    return [{ product, ...newest, moved: ids(true), remaining: ids(false) }];
  });
}
