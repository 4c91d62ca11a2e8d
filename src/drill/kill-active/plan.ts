/** One round of `halab kill-active` as a drill. */
import { mappedRoles, type ClusterMap } from '../../base/cluster-map.js';
import { shellWord } from '../../base/shell-word.js';
import type { Profile } from '../../config/profile.js';
import { rolesOf, type ClusterState } from '../../observe/cluster-state.js';
import { parseDrill, type Drill } from '../file/drill.js';
import type { KillTarget } from './result.js';

export const TARGETS = {
  active: { what: 'the active NameNode', alias: 'active', failsOver: true },
  zkfc: { what: "the active NameNode's ZKFC", alias: 'active-zkfc', failsOver: true },
  'zk-leader': { what: 'the ZooKeeper leader', alias: 'zk-leader', failsOver: false },
  jn: { what: 'a JournalNode', alias: undefined, failsOver: false },
  host: { what: "all roles on the active NameNode's host", alias: 'active-host', failsOver: true },
} as const satisfies Record<KillTarget, unknown>;

export interface RoundPlan {
  readonly target: KillTarget;
  readonly before: ClusterState;
  readonly active: string;
  /** The roles to kill. One that is already down is not among them, so that it is not started afterwards. */
  readonly victims: readonly string[];
  /** The standby that is most likely to take over. */
  readonly standby: string | undefined;
  /** With manual failover: the standby to promote. */
  readonly promote: string | undefined;
}

/** The steps have no timing of their own, because the round's supervisor releases each one. */
export function killDrill(map: ClusterMap, plan: RoundPlan, limitMs: number, profile: Profile): Drill {
  const { target, before, active, victims, promote } = plan;
  const { what, alias, failsOver } = TARGETS[target];
  const host = before.hosts.find(({ roles }) => roles.some(({ id }) => id === active));
  const isPartOfHost = target === 'host' && victims.length !== host?.roles.length;
  const hasEnsemble = rolesOf(before).some(({ mode }) => mode === 'leader' || mode === 'standalone');
  // Each write to ZooKeeper is work for three servers: every 3 ms, that takes a quarter of two cores from the takeover.
  const ensemble = `, ensemble: {every: ${target === 'zk-leader' || target === 'host' ? 3 : 25}ms}`;
  const manual = promote === undefined ? '' : `; failover is manual, so halab runs haadmin to promote ${promote}`;
  // The line of an expectation is part of its JUnit name.
  const lines = [
    `drill: kill-${target}`,
    `title: ${JSON.stringify(`SIGKILL to ${what}, under load${manual}`)}`,
    'lesson: ""',
    `profile: ${profile}`,
    `workload: {hdfs: {every: 2ms}${hasEnsemble ? ensemble : ''}}`,
    'heal: false',
    'steps:',
    `  - {name: kill, kill: ${JSON.stringify(alias === undefined || isPartOfHost ? victims : alias)}, as: killed}`,
    promote !== undefined && `  - {run: ${JSON.stringify(promotion(map, promote))}}`,
    '  - {start: $killed}',
    '  - {wait: 300ms}',
    'expect:',
    failsOver && `  - {event: BecameActive, within: ${limitMs}ms}`,
    `  - {outage: {atMost: ${limitMs}ms}}`,
    target === 'zk-leader' && `  - {outage: {atMost: ${limitMs}ms}, of: ensemble}`,
  ];
  return parseDrill(lines.filter((line) => line !== false).join('\n'), `halab kill-${target}`);
}

/** The old active is dead and needs no fencing. `-failover` would fence both NameNodes, and sshfence kills both. */
function promotion(map: ClusterMap, standby: string): string {
  const id = mappedRoles(map).find((role) => role.id === standby)?.nameNodeId ?? standby;
  return `hdfs haadmin -ns ${shellWord(map.nameservice)} -transitionToActive --forceactive ${shellWord(id)}`;
}
