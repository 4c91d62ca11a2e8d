/** Whether a role may move to another release, as Apache's guide to rolling upgrades has it. It does no I/O. */
import { compareVersions } from '../../config/runtimes.js';
import { rolesOfPlan, type Plan } from '../plan/plan.js';
import { lineOf } from '../plan/releases.js';
import type { Change } from './changes.js';
import { isPrepared, lastActive } from './name-directories.js';
import { isUnfinalized, type ServiceDisks } from './progress.js';
import { currentRelease } from './releases.js';

export interface Refusal {
  /** `unprepared`: no rollback image. `finalized`: too late to go back. `older`: its data is not from that release. */
  readonly reason: 'unprepared' | 'finalized' | 'older';
  readonly nameservice: string;
  /** The NameNode whose disk decided. Undefined if none is formatted. */
  readonly nameNode: string | undefined;
}

/** `services` are those that the role serves, of which a ZooKeeper server has none. Undefined if it may move. */
export function refusalOf(plan: Plan, change: Change, services: readonly ServiceDisks[]): Refusal | undefined {
  for (const service of services) {
    const reason = reasonOf(plan, change, service);
    if (reason !== undefined)
      return { reason, nameservice: service.nameservice, nameNode: lastActive(service.disks)?.id };
  }
  return undefined;
}

function reasonOf(plan: Plan, { role, from, to }: Change, service: ServiceDisks): Refusal['reason'] | undefined {
  const line = lineOf(to.version);
  const direction = compareVersions(line, lineOf(from.version));
  if (direction === 0) return undefined;
  if (direction > 0)
    return isPrepared(service.disks) || upgradedLine(plan, service) === line ? undefined : 'unprepared';
  const move = plan.moves?.roles[role.id];
  if (move === undefined || compareVersions(line, lineOf(move.from.version)) < 0) return 'older';
  return isUnfinalized(move, service) ? undefined : 'finalized';
}

/** The minor release to which an upgrade has taken the namespace. Roles that were left behind may follow. */
function upgradedLine(plan: Plan, { nameservice, disks }: ServiceDisks): string | undefined {
  const nameNode = rolesOfPlan(plan).find(({ id }) => id === lastActive(disks)?.id);
  const release = currentRelease(nameNode);
  if (nameNode === undefined || release === undefined) return undefined;
  const images = plan.moves?.roles[nameNode.id]?.rollbackImages[nameservice] ?? [];
  return images.length > 0 ? lineOf(release.version) : undefined;
}
