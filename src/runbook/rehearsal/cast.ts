/** Which hosts and roles of a lab the words of a runbook mean. */
import type { Arena } from '../../arena/arena.js';
import { assert } from '../../base/errors.js';
import { hostOf, type Lab, type PlannedRole, rolesOfPlan } from '../../cluster/plan/plan.js';
import type { HostGroup } from '../vocabulary.js';
import type { Site } from './site.js';

export type Cast = Readonly<Record<HostGroup | 'observers', readonly string[]>>;

/** Assigns the groups once, from the state in which the rehearsal begins. */
export async function castOf(site: Site, lab: Lab, arena: Arena): Promise<Cast> {
  const hostsOf = (roles: readonly Pick<PlannedRole, 'host'>[]): readonly string[] =>
    roles.map(({ host }) => hostOf(lab.plan, host).name);
  const without = (hosts: readonly string[], left: readonly string[]): readonly string[] =>
    hosts.filter((host) => !left.includes(host));
  const active = hostsOf(await arena.resolve(['active']));
  const namenodes = hostsOf(site.roles('namenode'));
  const journalnodes = hostsOf(site.service.journal.nodes);
  const journalnode = journalnodes.filter((_, index) => index === site.affectedJournalNode);
  const datanodes = hostsOf(rolesOfPlan(lab.plan).filter(({ kind }) => kind === 'datanode'));
  const zookeepers = hostsOf(rolesOfPlan(lab.plan).filter(({ kind }) => kind === 'zookeeper'));
  const { affectedZooKeeper } = site;
  const zookeeper = affectedZooKeeper === undefined ? zookeepers.slice(0, 1) : hostsOf([affectedZooKeeper]);
  const others = without(namenodes, active);
  return {
    'any': active,
    'active': active,
    'standby': others.slice(0, 1),
    'observers': others.slice(others.length - site.observers),
    'namenode': active,
    'namenodes': namenodes,
    'other-namenodes': others,
    'journalnode': journalnode,
    'good-journalnode': journalnodes.slice(0, 1),
    'journalnodes': journalnodes,
    'other-journalnodes': without(journalnodes, journalnode),
    'datanode': datanodes.slice(0, 1),
    'datanodes': datanodes,
    'zookeeper': zookeeper,
    'other-zookeepers': without(zookeepers, zookeeper),
    'new': [site.newHost],
    'all': [...new Set([...journalnodes, ...namenodes, ...datanodes])],
  };
}

export function roleOn(lab: Lab, host: string | undefined, kind: PlannedRole['kind']): PlannedRole {
  const role = rolesOfPlan(lab.plan).find((each) => each.host === host && each.kind === kind);
  assert(role !== undefined, `${host} has a ${kind}`);
  return role;
}
